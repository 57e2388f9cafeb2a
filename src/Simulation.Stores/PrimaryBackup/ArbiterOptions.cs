using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Options for <c>arbiter:</c>, which select who decides a failover.</summary>
internal sealed record ArbiterOptions
{
    [Option(
        "Who decides a failover: a majority of the replicas and witnesses (members), a replicated store in "
            + "which the primary renews a lease, as with Patroni (lease), or processes that probe the "
            + "primary, as with Redis Sentinel (monitors)."
    )]
    public ArbiterKind By { get; init; }

    [Option(
        "Where the arbiter runs: on the nodes in 'runs-on' (nodes), on three added nodes in different zones "
            + "of the first primary's region, or of three regions if the store spans that many (provider), "
            + "or on the primaries of all shards, as in Redis "
            + "Cluster (primaries). There, a primary that hears no majority of them refuses all requests."
    )]
    public ArbiterLocation Location { get; init; }

    [Option(
        "The nodes, zones, regions or clouds that host the arbiter, with one member per node.",
        Names = NameKind.Place,
        Default = "up to five nodes of the store, with added nodes if it has fewer than three"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "The time between two renewals of the lease or two probes. 'election-timeout' and "
            + "'step-down-after' count from the first one that is missed.",
        Min = "1ms"
    )]
    public SimDuration Interval { get; init; } = 1.Seconds;

    [Option(
        "The number of monitors that must find the primary down. A majority must still authorize the failover.",
        Min = "1",
        Default = "a majority"
    )]
    public int? Quorum { get; init; }

    [Option("Whether monitors leave an unresponsive primary in place while a standby still hears it.")]
    public bool AsksStandbys { get; init; }

    [Option(
        "Whether a primary that cannot renew its lease continues while all standbys respond, as with "
            + "Patroni's failsafe_mode."
    )]
    public bool Failsafe { get; init; }

    [Option(
        "Whether all shards refuse requests while a majority of the primaries finds one of them down, as "
            + "with Redis's cluster-require-full-coverage."
    )]
    public bool FullCoverage { get; init; }
}

/// <summary>Who decides a failover.</summary>
internal enum ArbiterKind
{
    /// <summary>A majority of the replicas and witnesses.</summary>
    Members,

    /// <summary>A replicated store in which the primary renews a lease.</summary>
    Lease,

    /// <summary>Processes that probe the primary.</summary>
    Monitors,
}

/// <summary>Where an arbiter runs.</summary>
internal enum ArbiterLocation
{
    /// <summary>On nodes of the topology.</summary>
    Nodes,

    /// <summary>On nodes of the cloud provider, which are added to the topology.</summary>
    Provider,

    /// <summary>On the primaries of all shards.</summary>
    Primaries,
}
