using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Products;

/// <summary>The conditions under which a run meets a known gap of a database product.</summary>
internal static class StoreGaps
{
    private const long Gigabyte = 1_000_000_000;

    /// <summary>A generous estimate of the time that a restarted Redis needs to load its data.</summary>
    /// <remarks>
    /// Redis 7.0.15 used 4, 12 and 48 s of CPU for each gigabyte of a snapshot with rows of 1,010, 110 and 20 bytes.
    /// </remarks>
    private static readonly SimDuration RedisLoadingPerGigabyte = 60.Seconds;

    /// <summary>CockroachDB's default <c>server.time_until_store_dead</c>.</summary>
    private static readonly SimDuration StoreDeadAfter = 300.Seconds;

    public static ModelGap InnoDbLocks { get; } =
        ModelGap.Approximation(
            "Gap locks, the order of InnoDB's lock queues, and its choice of a deadlock victim."
        );

    public static ModelGap PredicateLocks { get; } =
        ModelGap.Conditional(
            "Predicate locks on whole pages, which cause more serialization failures. Standbys serve plain snapshots "
                + "even at serializable, which PostgreSQL refuses. A snapshot never shows two rows with one key.",
            new(
                "A PostgreSQL standby refuses serializable transactions. The model served them from a snapshot.",
                "Read from the primary, or use 'isolation: repeatable-read'",
                GapClaims.GoodService,
                run =>
                    run.Product is { } product && product.Written("isolation") == "serializable"
                        ? run.FirstTimeOf(Circumstance.StandbyRead)
                        : null
            )
        );

    public static ModelGap Connections { get; } =
        ModelGap.Conditional(
            "TCP keepalives. A crashed client's transaction is rolled back within 5 s, and a client that is paused or "
                + "cut off keeps its locks.",
            new(
                "A machine that fails closes no connection, so the real server keeps its transactions' locks "
                    + "until a timeout or TCP keepalive ends them. The model released them within 5 s.",
                "Set 'lease' to 5s or less, or cut the node off with a partition",
                GapClaims.GoodService,
                run => run.FirstTimeOf(Circumstance.ClientNodeDown)
            )
        );

    public static GapCondition CockroachReplacement { get; } =
        new(
            "CockroachDB replaces the replicas of a node that has been down for five minutes. The model does not, so "
                + "the next failure can take its quorum.",
            "End the first outage before the next one",
            GapClaims.Outage,
            FailureAfterReplacement
        );

    public static GapCondition RedisClusterWipe { get; } =
        new(
            "A wiped Redis Cluster master that returns before a failover has a new node ID, so its slots are "
                + "unavailable until an operator reassigns them. In the model it serves them again.",
            "Keep the node down for longer than cluster-node-timeout",
            GapClaims.GoodService,
            run => PrimaryRestarts(run, cause => cause == Wipe.Kind).Min()
        );

    public static GapCondition SentinelFailover { get; } =
        new(
            "SENTINEL FAILOVER can lose writes, whereas the model waits for the replica to catch up.",
            "Remove the move-leaders fault",
            GapClaims.Durability,
            run => FirstFault(run, kind => kind.Name == "move-leaders")
        );

    public static GapCondition VitessBuffering { get; } =
        new(
            "The model buffers statements during an unplanned failover, which Vitess does not guarantee.",
            "Set 'enable_buffer: false'",
            GapClaims.GoodService,
            run =>
                run.Product!.Flag("enable_buffer") && run.Events.Any(one => one.Name == "failover")
                    ? FirstUnplannedOutage(run)
                    : null
        )
        {
            EndsAt = run =>
                run.Events.Where(one => one.Name == "failover").Max(one => (SimTime?)one.Time)
                + run.Product!.Duration("buffer_window"),
        };

    public static GapCondition CassandraEachQuorum { get; } =
        new(
            "Cassandra does not retry an EACH_QUORUM read on another replica, so reads time out until gossip "
                + "detects a failure. The model retries them.",
            "Read at QUORUM or LOCAL_QUORUM",
            GapClaims.GoodService,
            run => run.Workloads.Any(one => ReadsAtEachQuorum(run, one)) ? FirstUnplannedOutage(run) : null
        )
        {
            EndsAt = LastDetection,
        };

    public static GapCondition CockroachClock { get; } =
        new(
            "A CockroachDB node shuts down if its clock differs by 400 ms from those of half of the others. "
                + "In the model it kept running.",
            "Use a smaller offset",
            GapClaims.GoodService,
            run =>
                run.ClockFaults.Where(one =>
                        one.OwnNodes > 0 && one.OwnNodes < run.OwnNodeCount && ExceedsMaxOffset(one.Options)
                    )
                    .Min(one => (SimTime?)one.Start)
        );

    public static GapCondition CitusRecovery { get; } =
        new(
            "A worker failed with a prepared transaction. Citus finishes it in its next recovery round, "
                + "whereas the model can release its locks as soon as the worker is back.",
            "Lower citus.recover_2pc_interval to 5 s",
            GapClaims.GoodService,
            run =>
                run.Product!.Duration(Citus.RecoveryInterval) is var interval
                && (interval > 5.Seconds || interval <= SimDuration.Zero)
                    ? run.FirstTimeOf(Circumstance.PreparedAtFailover)
                    : null
        )
        {
            EndsAt = run =>
                run.Product!.Duration(Citus.RecoveryInterval) is { Nanoseconds: > 0 } interval
                    ? run.TimesOf(Circumstance.PreparedAtFailover)?.Last + interval
                    : null,
            AffectsOnlyWork = true,

            // The locks also hold up a shard move.
            Names = ["move-time", "freeze-time"],
        };

    public static GapCondition RedisLoading { get; } =
        new(
            "A restarted Redis refuses requests while it loads its data, which is more than 1 GB here. In "
                + "the model that took no time.",
            "Keep the master down until it has been replaced",
            GapClaims.GoodService,
            run =>
                SettingsOf(run).PrimaryBackup.Persistence != Persistence.None
                && PrimaryRestarts(run, cause => cause != Wipe.Kind).Min() is { } time
                && run.CountPreloadedBytes() > Gigabyte
                    ? time
                    : null
        )
        {
            EndsAt = run =>
                PrimaryRestarts(run, cause => cause != Wipe.Kind).Max()
                + RedisLoadingPerGigabyte.Scale(run.CountPreloadedBytes(), Gigabyte),
        };

    public static GapCondition RedisReplicaMigration { get; } =
        new(
            "Redis Cluster moves a spare replica to a master that has lost its own. The model does not, so "
                + "successive failures can take a whole shard.",
            "End each outage before the next one",
            GapClaims.Outage,
            FailureAfterMigration
        );

    /// <summary>Returns the outages that are not restarts.</summary>
    public static IEnumerable<ReplicaOutage> UnplannedOutages(ComponentRun run) =>
        run.Outages.Where(one => one.Cause != Restart.Kind && one.Cause != RollingRestart.Kind);

    /// <summary>Returns when the real product has noticed the last failure, which is assumed to take 30 s.</summary>
    /// <remarks>Cassandra's FailureDetector waits 8 * ln(10), or about 18, mean heartbeat intervals.</remarks>
    public static SimTime? LastDetection(ComponentRun run) =>
        UnplannedOutages(run).Max(one => (SimTime?)one.Start) + 30.Seconds;

    private static SimTime? FirstUnplannedOutage(ComponentRun run) =>
        UnplannedOutages(run).Min(one => (SimTime?)one.Start);

    private static bool ExceedsMaxOffset(object fault) =>
        ((fault as ClockSkewOptions)?.Offset ?? (fault as ClockJumpOptions)?.By) is { } offset
        && Math.Abs(offset.Nanoseconds) > 400.Milliseconds.Nanoseconds;

    /// <summary>
    /// Returns the first outage that follows enough detected ones to leave a master without replicas.
    /// </summary>
    private static SimTime? FailureAfterMigration(ComponentRun run)
    {
        int replicas = run.Product!.WrittenCount("replication.factor") - 1 ?? 1;
        SimDuration detection = run.Product.Duration("cluster-node-timeout");
        ReplicaOutage[] outages = replicas > 1 ? [.. run.Outages] : [];
        return outages
            .Where(next =>
                outages.Count(one => one.Start + detection < next.Start && !(one.End <= next.Start))
                >= replicas
            )
            .Min(next => (SimTime?)next.Start);
    }

    public static GroupSettings SettingsOf(ComponentRun run) =>
        ((IReplicatedOptions)run.Options).GroupSettings;

    public static bool HasWriteConcernOne(ComponentRun run)
    {
        bool isDefault =
            SettingsOf(run) is
            { Protocol: PrimaryBackupStore.Name, PrimaryBackup.Mode: ReplicationMode.Async };
        return run.Workloads.Any(one =>
            one.HasWrites && (one.WriteAck is null ? isDefault : one.WriteAck == OperationLevel.One)
        );
    }

    public static bool ReadsAllReplicas(ComponentRun run, WorkloadRun workload) =>
        workload.ReadLevel is { } level
            ? level.Kind == LevelKind.All
            : SettingsOf(run).Quorum.ReadLevel == QuorumLevel.All;

    private static bool ReadsAtEachQuorum(ComponentRun run, WorkloadRun workload) =>
        workload.ReadLevel is { } level
            ? level.Kind == LevelKind.EachMajority
            : SettingsOf(run).Quorum.ReadLevel == QuorumLevel.EachMajority;

    /// <summary>Returns the first outage during that of a dead node, if a spare node could have replaced it.</summary>
    private static SimTime? FailureAfterReplacement(ComponentRun run)
    {
        int voters = run.Product!.Choice("survive") == "region" ? 5 : 3;
        ReplicaOutage[] outages = [.. run.Outages];
        return (
            from dead in outages
            let replaced = dead.Start + StoreDeadAfter
            where run.NodeCount > voters && !(dead.End <= replaced)
            from next in outages
            where next.Start > replaced && !(dead.End <= next.Start)
            select (SimTime?)next.Start
        ).Min();
    }

    private static IEnumerable<SimTime?> PrimaryRestarts(ComponentRun run, Func<FaultKind, bool> isCause) =>
        run
            .Outages.Where(one => one is { IsOfReturningPrimary: true, Cause: { } cause } && isCause(cause))
            .Select(one => one.End);

    private static SimTime? FirstFault(ComponentRun run, Func<FaultKind, bool> matches) =>
        run.Faults.Where(one => matches(one.Kind)).Min(one => (SimTime?)one.Start);
}
