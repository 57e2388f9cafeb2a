using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Chain;

/// <summary>Options for chain replication and CRAQ.</summary>
internal sealed record ChainOptions : IValidatedOptions
{
    [Option("The number of nodes that run the configuration master, chosen by 'placement'.", Min = "1")]
    public int Masters { get; init; } = 3;

    [Option("How often neighbours in the chain exchange heartbeats.", Min = "1ms")]
    [AlsoWritten("heartbeat")]
    public SimDuration HeartbeatInterval { get; init; } = 50.Milliseconds;

    [Option("How long a neighbour may be unresponsive before it is removed from the chain.", Min = "10ms")]
    [Decision]
    public SimDuration SuspectAfter { get; init; } = 500.Milliseconds;

    [Option(
        "How long a replica may serve requests after it last read the configuration. After a replica is "
            + "removed, the chain waits this long before it commits again.",
        Min = "10ms"
    )]
    [Decision]
    public SimDuration Lease { get; init; } = 500.Milliseconds;

    [Option(
        "The extra time that replicas wait for a lease to expire, to allow for clock drift.",
        Min = "0ms"
    )]
    public SimDuration ClockErrorMax { get; init; } = 10.Milliseconds;

    [Option("The number of updates after which a replica takes a snapshot.", Min = "1")]
    public int SnapshotAfter { get; init; } = 10_000;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (HeartbeatInterval * 3 > SuspectAfter)
        {
            yield return ("heartbeat-interval", "must be at most a third of suspect-after");
        }

        if (HeartbeatInterval * 3 > Lease)
        {
            yield return (
                "heartbeat-interval",
                "must be at most a third of lease, because heartbeats renew the lease"
            );
        }
    }
}
