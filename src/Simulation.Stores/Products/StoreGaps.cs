using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Stores.PrimaryBackup;
using Simulation.Components.Stores.Quorum;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Products;

/// <summary>The conditions under which a run meets a known gap of a database product.</summary>
internal static class StoreGaps
{
    /// <summary>CockroachDB's default <c>server.time_until_store_dead</c>.</summary>
    private static readonly SimDuration StoreDeadAfter = 300.Seconds;

    public static ModelGap InnoDbLocks { get; } =
        ModelGap.Approximation(
            "Gap locks, the order of InnoDB's lock queues, and its choice of a deadlock victim."
        );

    public static ModelGap PredicateLocks { get; } =
        ModelGap.Approximation(
            "Predicate locks on whole pages, which cause more serialization failures. Standbys serve plain snapshots "
                + "even at serializable, which PostgreSQL refuses. A snapshot never shows two rows with one key."
        );

    public static ModelGap Connections { get; } =
        ModelGap.Approximation(
            "TCP keepalives. A crashed client's transaction is rolled back within 5 s, and a client that is paused or "
                + "cut off keeps its locks."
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
            run => PrimaryRestart(run, cause => cause == Wipe.Kind)
        );

    public static GapCondition SentinelFailover { get; } =
        new(
            "SENTINEL FAILOVER can lose writes, whereas the model waits for the replica to catch up.",
            "Remove the move-leaders fault",
            GapClaims.Durability,
            run => FirstFault(run, kind => kind.Name == "move-leaders")
        );

    public static GapCondition MongoJournal { get; } =
        new(
            "With w: 1, a MongoDB primary that restarts after a crash loses the writes that it had not journaled. "
                + "The model keeps them.",
            "Write 'w: majority'",
            GapClaims.Durability,
            // The only accepted value of j is true.
            run => !run.Product!.IsSet("j") && HasWriteConcernOne(run) ? CrashWithLog(run) : null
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
        );

    public static GapCondition CassandraEachQuorum { get; } =
        new(
            "Cassandra does not retry an EACH_QUORUM read on another replica, so reads time out until gossip "
                + "detects a failure. The model retries them.",
            "Read at QUORUM or LOCAL_QUORUM",
            GapClaims.GoodService,
            run => run.Workloads.Any(one => ReadsAtEachQuorum(run, one)) ? FirstUnplannedOutage(run) : null
        );

    private static GroupSettings SettingsOf(ComponentRun run) =>
        ((IReplicatedOptions)run.Options).GroupSettings;

    private static bool HasWriteConcernOne(ComponentRun run)
    {
        bool isDefault =
            SettingsOf(run) is
            { Protocol: PrimaryBackupStore.Name, PrimaryBackup.Mode: ReplicationMode.Async };
        return run.Workloads.Any(one =>
            one.HasWrites && (one.WriteAck is null ? isDefault : one.WriteAck == OperationLevel.One)
        );
    }

    private static bool ReadsAtEachQuorum(ComponentRun run, WorkloadRun workload) =>
        workload.ReadLevel is { } level
            ? level.Kind == LevelKind.EachMajority
            : SettingsOf(run).Quorum.ReadLevel == QuorumLevel.EachMajority;

    private static SimTime? FirstUnplannedOutage(ComponentRun run) =>
        run
            .Outages.Where(one => one.Cause != Restart.Kind && one.Cause != RollingRestart.Kind)
            .Min(one => (SimTime?)one.Start);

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

    private static SimTime? CrashWithLog(ComponentRun run) =>
        SettingsOf(run).PrimaryBackup.Persistence == Persistence.None
            ? null
            : PrimaryRestart(
                run,
                cause => cause != Wipe.Kind && cause != Restart.Kind && cause != RollingRestart.Kind
            );

    private static SimTime? PrimaryRestart(ComponentRun run, Func<FaultKind, bool> isCause) =>
        run
            .Outages.Where(one => one is { IsOfReturningPrimary: true, Cause: { } cause } && isCause(cause))
            .Min(one => one.End);

    private static SimTime? FirstFault(ComponentRun run, Func<FaultKind, bool> matches) =>
        run.Faults.Where(one => matches(one.Kind)).Min(one => (SimTime?)one.Start);
}
