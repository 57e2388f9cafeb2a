using Simulation.Components;
using Simulation.Components.Products;
using Simulation.DataTier.Sharding.Partitioning;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// Plans the final owner of each partition for all changes of an operation, so that no key moves twice.
/// </summary>
/// <param name="survey">The load, which must have been collected if a change depends on it.</param>
internal sealed class MovePlanner(IProcessContext context, Resharder resharder, LoadSurvey survey)
{
    public static bool DependsOnLoad(ReshardingRequest change, ShardMap map) =>
        change.Kind == ShardChange.Split || (change.Kind == ShardChange.Add && map.Ranges is not null);

    /// <summary>Returns the ledger with the operation's members and targets.</summary>
    public MapLedger Plan(ReshardingOperation operation, MapLedger begun) =>
        operation.First switch
        {
            { Kind: ShardChange.Halve, IsInPlace: true } split => (
                begun with
                {
                    Members = [.. begun.Members, split.NewShard],
                }
            ).ForRangeSplit(split.Key!, split.NewShard),
            { Kind: ShardChange.Halve } split => begun.ForRangeSplit(split.Key!, split.NewShard),
            { Kind: ShardChange.Join } join => begun.ForRangeMerge(join.Key!),
            _ => PlanShards(operation.Changes, begun),
        };

    /// <summary>Plans each split as if the earlier ones had finished, and then all other changes at once.</summary>
    private MapLedger PlanShards(IReadOnlyList<ReshardingRequest> changes, MapLedger begun)
    {
        ILookup<bool, ReshardingRequest> byLoad = changes.ToLookup(one => DependsOnLoad(one, begun.Map));
        MapLedger planned = begun;
        foreach (ReshardingRequest split in byLoad[true])
        {
            planned = AsIfMoved(planned)
                .ForSplit(
                    split.Kind == ShardChange.Split ? split.Shard : -1,
                    split.NewShard,
                    planned.Map.PartitionCount == begun.Map.PartitionCount
                        ? survey.PartitionLoads
                        : RangeLoadsOf(planned.Map),
                    survey.KeyLoads
                );
        }

        ILookup<ShardChange, int> shards = byLoad[false].ToLookup(one => one.Kind, one => one.Shard);
        int[] members =
        [
            .. planned.Members.Union(shards[ShardChange.Add]).Except(shards[ShardChange.Remove]).Order(),
        ];
        if (shards.Count > 0 && members.Length > 0)
        {
            planned = Rebalance(AsIfMoved(planned), members);
        }

        return planned with
        {
            Map = WithBoundariesOf(planned.Map, begun.Map),
        };
    }

    private MapLedger Rebalance(MapLedger ledger, int[] members)
    {
        if (
            resharder.Plan is
            { Partition.By: PartitionRule.Directory, Rules: { BalanceThreshold: { } threshold } rules }
        )
        {
            long[] bytes =
            [
                .. ledger.Map.Slots.Select((_, slot) => resharder.Sizes.Of(ledger.Map, [slot]).Bytes),
            ];
            int[] targets = SizeBalancer.Rebalance(
                ledger.Map.Slots,
                bytes,
                members,
                rules.BatchBytes,
                threshold
            );
            if (bytes.Sum() >= threshold && !targets.SequenceEqual(ledger.Map.Slots))
            {
                return ledger with { Members = members, Targets = targets };
            }

            if (members.Length > ledger.Members.Count)
            {
                CircumstanceLog.Record(context.Address, Circumstance.BelowBalanceThreshold);
            }
        }

        return ledger.ForMembers(members, resharder.Plan.Partition);
    }

    private long[] RangeLoadsOf(ShardMap map)
    {
        long[] loads = new long[map.PartitionCount];
        foreach ((string key, long load) in survey.KeyLoads)
        {
            loads[map.PartitionOf(key)] += load;
        }

        return loads;
    }

    private static MapLedger AsIfMoved(MapLedger ledger) =>
        ledger with
        {
            Map = MoveBatch.Remaining(ledger).Switch(ledger.Map),
        };

    /// <summary>Returns the current map with its ranges split like those of the planned one.</summary>
    private static ShardMap WithBoundariesOf(ShardMap planned, ShardMap current) =>
        planned.PartitionCount == current.PartitionCount
            ? current
            : current with
            {
                Epoch = current.Epoch + 1,
                Ranges = Enumerable
                    .Range(1, planned.PartitionCount - 1)
                    .Aggregate(current.Ranges!, (table, part) => table.SplitAt(planned.Ranges![part].First)),
            };
}
