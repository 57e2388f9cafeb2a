using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>wipe</c> fault.</summary>
internal sealed record WipeOptions : NodeTarget
{
    [Option(
        "The delay before a node restarts with an empty disk. If off, the node restarts when the fault "
            + "ends."
    )]
    public SimDuration? RestartAfter { get; init; } = 5.Seconds;
}

/// <summary>A fault that restarts nodes with empty disks.</summary>
internal static class Wipe
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<WipeOptions>(
            "wipe",
            "Stops nodes and restarts them with empty disks, as if the machines were replaced.",
            options => Create(options)
        ) with
        {
            Class = FaultClass.Node,
            Swarm = new(draw => draw.Milliseconds("restart-after", 200, 2_000).AtTheVictim())
            {
                LosesData = true,
                IsAmnesia = true,
            },
        };

    private static Crash Create(WipeOptions options) =>
        new(
            options,
            new CrashBehavior(options.RestartAfter, LosesUnsynced: true, "node wiped", "nodes wiped")
            {
                Wipes = true,
            }
        );
}
