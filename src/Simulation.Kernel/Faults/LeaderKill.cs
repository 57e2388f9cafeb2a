using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>leader-kill</c> fault.</summary>
internal sealed record LeaderKillOptions : NodeTarget
{
    [Option(
        "The delay after the crash before the node restarts. If off, the node restarts when the fault "
            + "ends."
    )]
    public SimDuration? RestartAfter { get; init; }

    [Option(CrashOptions.LoseUnsyncedSummary)]
    public bool LoseUnsynced { get; init; } = true;
}

/// <summary>A fault that crashes the current leader.</summary>
internal static class LeaderKill
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<LeaderKillOptions>(
            "leader-kill",
            "Crashes one node that currently has the leader or primary role.",
            options => Create(options)
        ) with
        {
            Class = FaultClass.Store,
            Swarm = new(draw => draw),
        };

    private static Crash Create(LeaderKillOptions options) =>
        new(
            options with
            {
                Roles = ["leader", "primary"],
                Mode = TargetMode.One,
            },
            new CrashBehavior(options.RestartAfter, options.LoseUnsynced, "leader killed", "leaders killed")
        );
}
