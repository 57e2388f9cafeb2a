using Simulation.Components.Products;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.GapCondition;

namespace Simulation.Stores.Products;

/// <summary>The conditions under which a real product would have sent a request to another server.</summary>
internal static class RoutingGaps
{
    /// <summary>Source: Spanner documentation, "Timestamp bounds".</summary>
    private static readonly SimDuration SpannerStalenessMin = 10.Seconds;

    private static readonly string[] Staleness = ["stale_reads", "staleness"];

    /// <summary>Source: CockroachDB, <c>kv.dist_sender.proxy.enabled</c>, which is on since version 24.1.</summary>
    public static ModelGap CockroachProxy { get; } =
        ModelGap.Conditional(
            "With 'isolation', requests between nodes through a follower, if only the path to the leaseholder is cut.",
            new GapCondition(
                "CockroachDB sends a request through a follower if it cannot reach the leaseholder. In the model, "
                    + "such requests failed.",
                "Treat these failures as an upper bound",
                GapClaims.Outage,
                run => run.FirstTimeOf(Circumstance.LeaderBehindFollower)
            )
            {
                EndsAt = run => run.TimesOf(Circumstance.LeaderBehindFollower)?.Last,
            }
        );

    /// <summary>The phases of a failover are fitted to Amazon's published totals, which include the TTL.</summary>
    public static ModelGap Endpoint { get; } =
        ModelGap.Approximation(
            "The endpoint's DNS name. To model clients that cache it for longer than its TTL, add a traffic-router."
        );

    /// <summary>Source: Jedis, ClusterCommandExecutor. Only MOVED or a lost connection renews a map.</summary>
    public static GapCondition StaleSlotMap { get; } =
        Assumed(
            "slot-map",
            "clients reload the slot map after CLUSTERDOWN",
            "The clients found the new master after a cut-off one had answered CLUSTERDOWN. A client that keeps "
                + "its slot map then, as Jedis does, fails on that shard until the partition heals.",
            "Check when your client reloads the map",
            run => run.Met(Circumstance.RefusedAfterReplacement)
        );

    /// <summary>Source: Patroni documentation, "Standby cluster".</summary>
    public static GapCondition SharedDcs { get; } =
        Assumed(
            "shared-dcs",
            "all regions share one DCS",
            "All regions share one DCS, so the running primary handed over its role. A promoted standby cluster has "
                + "its own DCS, so both primaries would keep accepting writes.",
            "To test that, use a generic database and a partition",
            run =>
                run.RegionCount > 1
                && run.Faults.Any(fault => fault.Kind.Requires == StoreAbilities.OperatorPromotion)
                && run.FirstEvent(PrimaryBackupStore.HandedOver) is not null
        );

    public static ModelGap MongoChaining { get; } =
        ModelGap.Conditional(
            "Chained replication. A secondary that is cut off only from the primary falls behind.",
            When(
                "A MongoDB secondary that cannot reach the primary replicates through another secondary. In the model "
                    + "it fell behind.",
                "If your replica set disables chaining, set 'chainingAllowed: false'",
                GapClaims.LowerBounds,
                run =>
                    run.Met(Circumstance.StandbyBehindStandby)
                    && run.Met(Circumstance.StandbyRead)
                    && !run.Product!.IsSet("chainingAllowed")
            ) with
            {
                Names = Staleness,
            }
        );

    /// <summary>Source: Vitess, FilterStatsByReplicationLag.</summary>
    public static ModelGap VitessLag { get; } =
        ModelGap.Conditional(
            "VTGate's choice of the replicas with a low lag.",
            While(
                "VTGate avoids a replica that lags by over 30 s if two others do not. The model kept reading from it.",
                "Set 'reads.max-staleness: 30s'",
                GapClaims.LowerBounds,
                Circumstance.LaggingStandbyRead
            ) with
            {
                Names = Staleness,
            }
        );

    /// <summary>Patroni uses a watchdog only if the machine has the device, and runs without one otherwise.</summary>
    public static ModelGap PatroniWatchdog { get; } =
        ModelGap.Conditional(
            "A primary without a watchdog, which accepts writes after a long pause until Patroni demotes it.",
            When(
                "Without a watchdog, a primary that was replaced during a pause serves stale reads and accepts "
                    + "writes that are lost, until Patroni demotes it. In the model it served nothing.",
                "If your nodes have a watchdog, which resets the machine, use a crash instead",
                GapClaims.Durability,
                run => !IsSynchronous(run) && run.Outages.Any(outage => IsReplacedDuringPause(run, outage))
            )
        );

    public static ModelGap SynchronousPatroniWatchdog { get; } =
        ModelGap.Conditional(
            "The reads that a synchronous primary without a watchdog serves after a long pause.",
            When(
                "Without a watchdog, a primary that was replaced during a pause serves stale reads until Patroni "
                    + "demotes it. In the model it served none.",
                "If your nodes have a watchdog, which resets the machine, use a crash instead",
                GapClaims.FreshReads,
                run => IsSynchronous(run) && run.Outages.Any(outage => IsReplacedDuringPause(run, outage))
            ) with
            {
                Names = Staleness,
            }
        );

    public static ModelGap ResumedClusterMaster { get; } =
        ModelGap.Conditional(
            "The requests that a master serves after a long pause.",
            When(
                "A master that is replaced because of a pause can serve stale reads and lose writes when it resumes, "
                    + "until it hears of its successor or cluster-node-timeout passes. In the model it did not.",
                "Partition the master instead to see such losses",
                GapClaims.Durability,
                run =>
                    run.Outages.Any(outage =>
                        IsReplacedDuringPause(
                            run,
                            outage with
                            {
                                End = outage.End + run.Product!.Duration("cluster-node-timeout"),
                            }
                        )
                    )
            )
        );

    public static GapCondition WritableSource { get; } =
        Assumed(
            "source-fencing",
            "a replaced source stops writing once it is reachable",
            "A replaced MySQL source that orchestrator could not reach stays writable until a hook or an operator "
                + "stops it. In the model it stepped down as soon as it was reachable.",
            "Set 'primary-backup.demoted-after' to their delay",
            run =>
                StoreGaps.SettingsOf(run).PrimaryBackup.DemotedAfter == SimDuration.Zero
                && HasLateDemotion(run)
        );

    public static GapCondition SpannerStaleness { get; } =
        Assumed(
            "follower-staleness",
            "followers serve a staleness of 1 s without the leader",
            "The model's followers serve a read with a max-staleness of 1s without contacting the leader. Spanner "
                + "recommends at least 10 s for that, so a real read with a lower bound can also wait for the "
                + "leader's region.",
            "Set 'reads.max-staleness: 10s'",
            run =>
                run.RegionCount > 1
                && run.Workloads.Any(one => one.HasReads && one.MaxStaleness < SpannerStalenessMin)
        );

    public static GapCondition AuroraRebuild { get; } =
        While(
            "After a regional failover, Aurora's other regions serve no reads until they are rebuilt, which takes "
                + "minutes to hours. In the model they kept serving.",
            "Read from the primary after a failover",
            GapClaims.GoodService,
            Circumstance.RemoteReadAfterFailover
        ) with
        {
            Affects = one => one.HasReads,
        };

    private static bool IsSynchronous(ComponentRun run) => run.Product!.Choice("synchronous_mode") != "false";

    private static bool IsPromotion(Happening happening) =>
        happening.Name
            is PrimaryBackupStore.Promoted
                or PrimaryBackupStore.HandedOver
                or PrimaryBackupStore.FailedBack;

    private static bool IsReplacedDuringPause(ComponentRun run, ReplicaOutage outage) =>
        outage.WasLeading
        && outage.Cause == Pause.Kind
        && outage.End < run.End
        && run.Events.Any(one => IsPromotion(one) && one.Time > outage.Start && one.Time < outage.End);

    /// <summary>Returns whether a running primary stepped down only after another had replaced it.</summary>
    private static bool HasLateDemotion(ComponentRun run)
    {
        string? primary = null;
        foreach (Happening happening in run.Events)
        {
            if (
                happening.Name == PrimaryBackupStore.SteppedDown
                && (primary ?? happening.Node) != happening.Node
            )
            {
                return true;
            }

            primary = IsPromotion(happening) ? happening.Node : primary;
        }

        return false;
    }
}
