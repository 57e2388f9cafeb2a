using Simulation.Components.Products;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Products;

/// <summary>
/// The conditions under which a run meets a known gap in how a product partitions and moves its data.
/// </summary>
internal static class ShardingGaps
{
    /// <summary>CockroachDB's default <c>range_max_bytes</c>.</summary>
    private const long RangeBytesMax = 512L << 20;

    private const string SetShards = "Write 'kind: database' and set 'shards' to the number of nodes";

    public static GapCondition MongoThreshold { get; } =
        new(
            "MongoDB's balancer moves nothing while the shards differ by less than 384 MiB. The model "
                + "evened them out anyway, as an operator can with moveRange.",
            "Preload more data",
            GapClaims.LowerBounds,
            run => run.FirstTimeOf(Circumstance.BelowBalanceThreshold)
        )
        {
            Names = ["bytes-moved", "keys-moved", "keys_moved", "parts-moved", "orphaned-bytes", "move-time"],
        };

    public static GapCondition RangeFence { get; } =
        new(
            "CockroachDB moves a replica with a Raft snapshot while the range keeps serving. The model "
                + "blocked its writes for more than 500 ms.",
            "Keep long transactions and failovers apart from the move",
            GapClaims.Outage,
            run => run.FirstTimeOf(Circumstance.LongFence)
        )
        {
            Names = ["freeze-time"],
        };

    public static GapCondition SlowedCommands { get; } =
        new(
            "redis-cli makes several round trips for each slot, so a slower network delays a move in "
                + "proportion. The model ignores faults when it times them.",
            "Set the latency on a link of the topology",
            GapClaims.UpperBounds,
            SlowNetworkDuringMove
        )
        {
            Names = ["move-time"],
        };

    public static GapCondition DynamoSharedQueue { get; } =
        new(
            "DynamoDB throttles reads and writes separately. In the model they waited in one queue.",
            "Remove 'queue' and 'coalesce'",
            GapClaims.Outage,
            run =>
                run.FirstTimeOf(Circumstance.Overloaded) is { } time
                && !run.Product!.IsSet("partition.automatic")
                && (run.Product.IsSet("queue") || run.Product.IsSet("coalesce"))
                && run.Workloads.Any(one => one.HasWrites)
                && run.Workloads.Any(one => one.HasReads)
                    ? time
                    : null
        );

    public static ModelGap SerialCopies { get; } =
        ModelGap.Conditional(
            "A move copies between one pair of shards at a time, and 'move.rate' is the total of the "
                + "product's parallel copies.",
            new(
                "The real product copies between several pairs of shards at once. The model copies one at a "
                    + "time, so a single link or disk limited the move.",
                "Lower 'move.rate' to what one link and disk sustain",
                GapClaims.LowerBounds,
                run => run.FirstTimeOf(Circumstance.CopyLimitedByHardware)
            )
            {
                Names = ["move-time"],
            }
        );

    public static ModelGap MapKeepers { get; } =
        ModelGap.Conditional(
            "A move also needs a Raft group that stores the shard map, which the real product does not "
                + "have.",
            new(
                "A move waited for the Raft group that stores the model's shard map. The real product has no "
                    + "such group.",
                "Keep a majority of the map keepers running",
                GapClaims.LowerBounds,
                run => run.FirstTimeOf(Circumstance.MoveWithoutMapKeeper)
            )
            {
                Names = ["move-time", "freeze-time", "resharding-done"],
            }
        );

    public static ModelGap FixedRanges { get; } =
        ModelGap.Conditional(
            "The data is one range unless 'shards' is set, and a range that splits stays on its nodes. The "
                + "real product splits ranges by size and load, and spreads them and their leaders over all "
                + "nodes.",
            new(
                "A leader was overloaded, and there are fewer ranges than nodes. The real product splits a busy "
                    + "range and spreads the parts over all nodes.",
                SetShards,
                GapClaims.Outage,
                run =>
                    run.FirstTimeOf(Circumstance.Overloaded) is { } time
                    && ShardsOf(run) < run.OwnNodeCount
                    && run.Workloads.Any(one => !one.HasOneKey)
                        ? time
                        : null
            ),
            new GapCondition(
                "The real product spreads this much data over many ranges, so every failed node takes some "
                    + "leaders with it. The model has one range.",
                SetShards,
                GapClaims.GoodService,
                // If the failed node was the leader, one range is the worst case.
                run =>
                    ShardsOf(run) == 1
                    && StoreGaps
                        .UnplannedOutages(run)
                        .Where(one => !one.WasLeading)
                        .Min(one => (SimTime?)one.Start)
                        is { } time
                    && run.CountPreloadedBytes() > RangeBytesMax
                        ? time
                        : null
            )
            {
                EndsAt = StoreGaps.LastDetection,
            }
        );

    private static int ShardsOf(ComponentRun run) => run.Product!.WrittenCount("shards") ?? 1;

    private static SimTime? SlowNetworkDuringMove(ComponentRun run) =>
        run
            .Faults.Where(fault =>
                fault.Kind.Name is "latency" or "one-way-slow" or "packet-loss"
                && run.Events.Any(one => one.Name == "resharding-done" && one.Time > fault.Start)
            )
            .Min(fault => (SimTime?)fault.Start);
}
