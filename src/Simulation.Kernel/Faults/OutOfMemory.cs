using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>out-of-memory</c> fault.</summary>
internal sealed record OutOfMemoryOptions : NodeTarget
{
    [Option("The delay before a supervisor restarts the processes.")]
    public SimDuration RestartAfter { get; init; } = 2.Seconds;
}

/// <summary>A fault that kills a node's processes like the OOM killer. The machine stays up.</summary>
internal static class OutOfMemory
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<OutOfMemoryOptions>(
            "out-of-memory",
            "Kills the processes of the selected nodes like the OOM killer. Their writes still reach "
                + "the disk.",
            options => Create(options)
        ) with
        {
            Class = FaultClass.Node,
            Swarm = new(draw => draw.Milliseconds("restart-after", 200, 3_000).AtOneNode()),
        };

    private static Crash Create(OutOfMemoryOptions options) =>
        new(
            options,
            new CrashBehavior(options.RestartAfter, LosesUnsynced: false, "node killed", "nodes killed")
        );
}
