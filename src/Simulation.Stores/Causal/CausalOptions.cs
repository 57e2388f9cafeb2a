using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Causal;

/// <summary>Options for causal stores and stores with session guarantees.</summary>
internal sealed record CausalOptions
{
    [Option("The session guarantees that the store provides with 'consistency: session'.")]
    public IReadOnlyList<SessionGuarantee> Guarantees { get; init; } =
    [
        SessionGuarantee.ReadYourWrites,
        SessionGuarantee.MonotonicReads,
        SessionGuarantee.MonotonicWrites,
        SessionGuarantee.WritesFollowReads,
    ];

    [Option("How often a replica syncs the writes received from other replicas to disk.", Min = "1ms")]
    public SimDuration SyncInterval { get; init; } = 100.Milliseconds;

    [Option(
        "How often a replica sends its version vector to the next peer, which replies with any missing "
            + "writes.",
        Min = "1ms"
    )]
    [Decision]
    public SimDuration AntiEntropyInterval { get; init; } = 200.Milliseconds;

    [Option("A deliberate bug for testing the checkers: none, drop-token or skip-dependencies.")]
    public PlantedCausalBug Planted { get; init; } = PlantedCausalBug.None;
}

/// <summary>A deliberate bug in the causal store, used to show that a checker detects it.</summary>
internal enum PlantedCausalBug
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>
    /// Replicas return no session token, so they never wait for a session's earlier reads and writes.
    /// </summary>
    DropToken,

    /// <summary>Writes become visible on arrival, even before their dependencies.</summary>
    SkipDependencies,
}
