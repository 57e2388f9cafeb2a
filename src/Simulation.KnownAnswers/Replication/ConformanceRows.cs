using static Simulation.KnownAnswers.Replication.ConformanceCell;
using static Simulation.KnownAnswers.Replication.ConformanceFault;

namespace Simulation.KnownAnswers.Replication;

/// <summary>The expected results of <see cref="ProductConformance"/>. An outage below 1 s counts as none.</summary>
internal static class ConformanceRows
{
    private const string Assumed = "assumed where the vendor gives no figure";
    private const string PatroniModes = "\"Replication modes\"";
    private const string PatroniTimers = "\"Dynamic Configuration Settings\"";
    private const string UserGuide = "the user guide";
    private const string SentinelGuide = "\"High availability with Redis Sentinel\"";
    private const string ClusterSpecification = "\"Redis cluster specification\"";
    private const string Orchestrator = "\"Topology recovery\"";
    private const string SemiSync = "\"Configuring Semisynchronous Replication\"";
    private const string WriteConcern = "\"Write Concern\"";
    private const string FailureModes = "\"Failure modes\"";
    private const string Measured = "measured on real servers";

    public static IReadOnlyList<ConformanceRow> All { get; } =
    [
        new(
            "patroni",
            "product: patroni",
            2,
            new(PrimaryCrash, 20, 40, PatroniTimers),
            new(StandbyCrash, 0, 1, PatroniModes),
            new(IsolatedPrimary, 10, 21, PatroniTimers),
            new(Handover, 0, 10, Assumed) { LosesNothing = true },
            new(GracefulStop, 0, 10, Assumed) { LosesNothing = true },
            new(LostArbiter, 10, 21, PatroniTimers)
        )
        {
            HostsArbiter = true,
        },
        new(
            "patroni synchronous",
            "product: patroni, synchronous_mode: true",
            2,
            new(PrimaryCrash, 20, 40, PatroniTimers) { LosesNothing = true },
            new(StandbyCrash, 20, 30, Measured),
            new(IsolatedPrimary, 0, 1, PatroniModes),
            new(Handover, 0, 10, Assumed) { LosesNothing = true },
            new(LostArbiter, 10, 21, PatroniTimers)
        )
        {
            HostsArbiter = true,
        },
        new(
            "rds-multi-az",
            "product: rds-multi-az",
            2,
            new(PrimaryCrash, 60, 120, UserGuide) { LosesNothing = true },
            new(StandbyCrash, 0, 60, Assumed),
            new(IsolatedPrimary, 0, 1, Assumed),
            new(Handover, 60, 120, UserGuide) { LosesNothing = true },
            new(LostArbiter, 60, WholeFault, Assumed)
        ),
        new(
            "rds-multi-az-cluster",
            "product: rds-multi-az-cluster",
            3,
            new(PrimaryCrash, 0, 35, UserGuide) { LosesNothing = true },
            new(StandbyCrash, 0, 1, UserGuide),
            new(IsolatedPrimary, 0, 1, UserGuide),
            new(Handover, 0, 35, UserGuide) { LosesNothing = true },
            new(LostArbiter, 60, WholeFault, Assumed)
        ),
        new(
            "aurora",
            "product: aurora",
            2,
            new(PrimaryCrash, 0, 60, UserGuide) { MedianSeconds = 30, LosesNothing = true },
            new(StandbyCrash, 0, 1, UserGuide),
            new(IsolatedPrimary, 0, 1, UserGuide),
            new(Handover, 0, 60, Assumed) { LosesNothing = true },
            new(LostArbiter, 60, WholeFault, Assumed)
        ),
        .. TwoTierRows.All,
        new(
            "mysql-orchestrator",
            "product: mysql-orchestrator",
            3,
            new(PrimaryCrash, 4, 25, "\"MySQL High Availability at GitHub\"")
            {
                MedianSeconds = 13,
                LosesNothing = true,
            },
            new(StandbyCrash, 0, 1, SemiSync),
            new(IsolatedPrimary, 60, WholeFault, SemiSync),
            new(Handover, 0, 10, Orchestrator) { LosesNothing = true },
            new(LostArbiter, 60, WholeFault, Orchestrator)
        )
        {
            HostsArbiter = true,
        },
        .. ShardedSqlRows.All,
        new(
            "redis-sentinel",
            "product: redis-sentinel",
            3,
            new(PrimaryCrash, 30, 40, SentinelGuide),
            new(StandbyCrash, 0, 1, SentinelGuide),
            new(IsolatedPrimary, 60, WholeFault, Measured),
            new(Handover, 0, 5, Assumed),
            new(GracefulStop, 30, 40, SentinelGuide) { LosesNothing = true },
            new(LostArbiter, 60, WholeFault, Measured)
        )
        {
            HostsArbiter = true,
        },
        new(
            "redis-cluster",
            "product: redis-cluster",
            6,
            new(PrimaryCrash, 15, 22, Measured),
            new(StandbyCrash, 0, 1, ClusterSpecification),
            // The last acknowledged write may precede the 15 s by one write interval.
            new(IsolatedPrimary, 14.9, 23, ClusterSpecification),
            new(Handover, 0, 1, Assumed) { LosesNothing = true },
            new(GracefulStop, 15, 22, Measured) { LosesNothing = true },
            new(LostArbiter, 14.9, 23, ClusterSpecification)
        ),
        new(
            "kubernetes-eviction",
            "product: kubernetes-eviction",
            3,
            new ConformanceCell(PrimaryCrash, 700, 750, "Kubernetes, the sum of the default timers")
        ),
        new(
            "mongodb",
            "product: mongodb",
            3,
            new(PrimaryCrash, 8, 38, Measured) { LosesNothing = true, MedianSeconds = 36 },
            new(StandbyCrash, 0, 1, WriteConcern),
            new(IsolatedPrimary, 0, 1, WriteConcern),
            new(Handover, 0, 3, Measured) { LosesNothing = true },
            new(GracefulStop, 0, 3, Measured) { LosesNothing = true }
        ),
        new(
            "mongodb w: 1",
            "product: mongodb, w: 1",
            3,
            new(PrimaryCrash, 8, 24, Measured),
            new(IsolatedPrimary, 8, 12, Measured),
            new(GracefulStop, 0, 3, Measured) { LosesNothing = true }
        ),
        .. ConsensusRows.All,
        new(
            "etcd",
            "product: etcd",
            3,
            new(PrimaryCrash, 0.9, 4, "\"Tuning\"") { LosesNothing = true },
            new(StandbyCrash, 0, 1, FailureModes),
            new(IsolatedPrimary, 0, 1, FailureModes),
            new(Handover, 0, 1, Assumed) { LosesNothing = true },
            new(GracefulStop, 0, 1, Assumed) { LosesNothing = true }
        ),
        .. CassandraRows.All,
    ];
}
