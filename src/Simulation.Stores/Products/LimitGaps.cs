using Simulation.Components.Products;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.GapCondition;

namespace Simulation.Stores.Products;

/// <summary>The conditions under which a run exceeds a limit of a real product, or only that of its model.</summary>
internal static class LimitGaps
{
    /// <summary>etcd's default <c>quota-backend-bytes</c>.</summary>
    private const long EtcdQuotaBytes = 2L << 30;

    /// <summary>VTGate's default <c>buffer_size</c>.</summary>
    private const int VitessBufferSize = 1000;

    private const int MongoVotersMax = 7;

    private const string BurstRule =
        "DynamoDB keeps up to 300 s of unused capacity for bursts, which the model does not.";
    private const string BurstRemedy = "To model that, set 'capacity' to the rate of the burst";

    public static GapCondition DynamoBurst { get; } =
        new($"{BurstRule} That would have covered this overload.", BurstRemedy, GapClaims.Outage, run =>
            HasUsedCredit(run) && !run.Met(Circumstance.BurstBeyondCredit)
                ? run.FirstTimeOf(Circumstance.BurstOnCredit)
                : null
        )
        {
            EndsAt = run => run.TimesOf(Circumstance.BurstBacklog)?.Last,
        };

    public static GapCondition DynamoLongBurst { get; } =
        When(
            $"{BurstRule} That would have delayed this overload.",
            "Measure only the end of the overload",
            GapClaims.Outage,
            run => HasUsedCredit(run) && run.Met(Circumstance.BurstBeyondCredit)
        );

    public static GapCondition DynamoEarlyBurst { get; } =
        Assumed(
            "burst-credit",
            "no burst capacity from before the run",
            "DynamoDB keeps up to 300 s of unused capacity for bursts. If the table had spare capacity before the "
                + "run, that would have covered or delayed this overload.",
            BurstRemedy,
            run =>
                run.Met(Circumstance.ThrottledWithoutEarlierCredit)
                || (run.Met(Circumstance.BurstOnEarlierCredit) && IsOverloaded(run) && !HasUsedCredit(run))
        );

    public static GapCondition DynamoConflict { get; } =
        When(
            "In the STRONG mode, DynamoDB refuses a write while another region is writing the same item. The model "
                + "accepted both.",
            "Write each key in only one region, or allow for the retries",
            GapClaims.UpperBounds,
            run => run.Product!.Choice(DynamoDb.Mode) == "STRONG" && HasWritesOfTwoRegions(run)
        ) with
        {
            Names = ["availability", "served", "error_rate", "refused"],
            Affects = one => one.HasWrites,
        };

    public static GapCondition CosmosSplit { get; } =
        new(
            "A split of a Cosmos DB partition divides its throughput. In the model, each part got the whole "
                + "'capacity'.",
            "Check that you raise the provisioned throughput with each split",
            GapClaims.GoodService,
            run => run.FirstEvent("range-split")
        )
        {
            AffectsOnlyWork = true,
        };

    public static GapCondition EtcdQuota { get; } =
        Statement(
            "etcd-quota",
            "By default, etcd refuses writes once its keys and their history exceed 2 GiB. The model has no quota.",
            "Check your quota-backend-bytes and auto-compaction-retention",
            run =>
                run.Workloads.Any(one => one.HasWrites)
                && run.CountPreloadedBytes() + run.Workloads.Sum(WrittenBytesOf)
                    > EtcdQuotaBytes * (run.Product!.WrittenCount("shards") ?? 1)
        );

    public static GapCondition MongoVoters { get; } =
        When(
            "A MongoDB replica set has at most 7 voters. In the model, all of its members voted.",
            "Set 'votes' and 'priority' to 0 for the others",
            GapClaims.Service,
            run =>
                run is { OwnNodeCount: > MongoVotersMax, Product: { } product }
                && (product.WrittenCount("shards") ?? 1) == 1
                && !Array.Exists(["votes", "replication.factor", "replicas"], product.IsSet)
        );

    public static ModelGap MongoFlowControl { get; } =
        ModelGap.Conditional(
            "Flow control, which throttles writes while the majority lags.",
            new GapCondition(
                "MongoDB's flow control throttles even w: 1 writes while a majority lags by 10 s. The model did not.",
                "If your replica set disables it, set 'enableFlowControl: false'",
                GapClaims.GoodService,
                run =>
                    StoreGaps.HasWriteConcernOne(run) && !run.Product!.IsSet("enableFlowControl")
                        ? run.FirstTimeOf(Circumstance.MajorityBehind)
                        : null
            )
            {
                EndsAt = run => run.TimesOf(Circumstance.MajorityBehind)?.Last,
                Affects = one => one.HasWrites,
            }
        );

    public static ModelGap RdsFlowControl { get; } =
        ModelGap.Conditional(
            "Flow control, which throttles the writer while a reader lags.",
            While(
                "RDS throttles the writer while a reader lags by 2 minutes. The model did not.",
                "Lower the rate of writes",
                GapClaims.GoodService,
                Circumstance.StandbyFarBehind
            )
        );

    public static ModelGap CassandraSyncLag { get; } =
        ModelGap.Conditional(
            "The blocking of writes while a periodic sync is overdue.",
            While(
                "A Cassandra replica stops acknowledging writes if its last complete sync began 1.5 periods ago. In "
                    + "the model it continued.",
                "Set 'commitlog_sync: batch' to make writes wait for the disk",
                GapClaims.GoodService,
                Circumstance.SyncOverdue
            )
        );

    /// <summary>Source: Vitess, go/vt/vtgate/buffer/flags.go.</summary>
    public static ModelGap VitessBuffer { get; } =
        ModelGap.Conditional(
            "The limits on the size and the frequency of VTGate's buffering.",
            When(
                "VTGate does not buffer a shard's second failover within a minute. The model did.",
                "Keep the failovers a minute apart",
                GapClaims.GoodService,
                run => run.Product!.Flag("enable_buffer") && HasRepeatedHandover(run)
            ),
            When(
                "A VTGate buffers at most 1,000 statements. The model held more.",
                "Check your buffer_size and your number of VTGates",
                GapClaims.GoodService,
                run =>
                    run.Product!.Flag("enable_buffer")
                    && HandoversOf(run).Any(one => CountWaiting(run, one.Time) > VitessBufferSize)
            )
        );

    private static bool HasUsedCredit(ComponentRun run) =>
        run.Met(Circumstance.BurstOnCredit) && IsOverloaded(run);

    /// <summary>With 'queue', an overload is a long queue, and replicas can share the reads.</summary>
    private static bool IsOverloaded(ComponentRun run) =>
        run.Met(Circumstance.Overloaded) || run.Product!.IsSet("partition.automatic");

    private static long WrittenBytesOf(WorkloadRun workload) =>
        workload.ValueBytes == 0 ? 0 : workload.ValueBytes * workload.Requests.LongCount(IsSuccessfulWrite);

    private static bool IsSuccessfulWrite(ClientRequest request) =>
        request is { IsRead: false, SucceededAt: not null };

    /// <summary>Returns whether clients in two regions wrote one key at the same time.</summary>
    private static bool HasWritesOfTwoRegions(ComponentRun run) =>
        run
            .Workloads.SelectMany(one => one.Requests)
            .Where(one => IsSuccessfulWrite(one) && one.Key is not null)
            .OrderBy(one => one.Start)
            .GroupBy(one => one.Key, StringComparer.Ordinal)
            .Any(writes =>
                writes
                    .Zip(writes.Skip(1))
                    .Any(pair =>
                        pair.First.Region != pair.Second.Region && pair.Second.Start < pair.First.SucceededAt
                    )
            );

    private static IEnumerable<Happening> HandoversOf(ComponentRun run) =>
        run.Events.Where(one => one.Name == PrimaryBackupStore.HandedOver);

    /// <summary>Returns the shard of an event whose process has been a primary, or else null.</summary>
    private static string? ShardOf(ComponentRun run, Happening happening) =>
        run
            .LeaderChanges.Where(one => one.Process.Name == happening.Process)
            .Select(one => one.Process.GroupName)
            .FirstOrDefault();

    private static bool HasRepeatedHandover(ComponentRun run) =>
        HandoversOf(run)
            .GroupBy(one => ShardOf(run, one), StringComparer.Ordinal)
            .Any(shard =>
                shard.Zip(shard.Skip(1)).Any(pair => pair.Second.Time - pair.First.Time < 1.Minutes)
            );

    private static int CountWaiting(ComponentRun run, SimTime time) =>
        run
            .Workloads.SelectMany(one => one.Requests)
            .Count(one => one.Start < time && time <= one.SucceededAt);
}
