using Simulation.Components.Products;

namespace Simulation.DataTier.Sharding;

/// <summary>Partitions that move from one shard to another.</summary>
internal sealed record ShardTransfer(int Source, int Target, IReadOnlyList<int> Parts);

/// <summary>The transfers that one new map switches together.</summary>
/// <param name="Epoch">The epoch in which the batch is attempted. The next one switches or cancels it.</param>
internal sealed record MoveBatch(long Epoch, IReadOnlyList<ShardTransfer> Transfers)
{
    public IEnumerable<int> Sources => Transfers.Select(one => one.Source).Distinct();

    public IEnumerable<int> Targets => Transfers.Select(one => one.Target).Distinct();

    /// <summary>Returns all transfers that a ledger's change still needs.</summary>
    public static MoveBatch Remaining(MapLedger ledger) =>
        new(
            ledger.Map.Epoch,
            [
                .. from part in Enumerable.Range(0, ledger.Targets.Count)
                where ledger.Targets[part] != ledger.Map.OwnerOf(part)
                group part by (Source: ledger.Map.OwnerOf(part), Target: ledger.Targets[part]) into parts
                orderby parts.Key
                select new ShardTransfer(parts.Key.Source, parts.Key.Target, [.. parts]),
            ]
        );

    /// <summary>Returns the beginning of this batch that a product moves at once.</summary>
    public MoveBatch Limit(ShardMap map, MoveRules rules, StoredData sizes)
    {
        if (rules.RewritesSources)
        {
            return this;
        }

        double partsMax = map.Ranges is null ? Math.Ceiling(map.PartitionCount * rules.BatchFraction) : 1;
        List<int> parts = [];
        long bytes = 0;
        foreach (int part in Transfers[0].Parts)
        {
            bytes += sizes.Of(map, [part]).Bytes;
            if (parts.Count >= partsMax || (parts.Count > 0 && bytes > rules.BatchBytes))
            {
                break;
            }

            parts.Add(part);
        }

        return this with
        {
            Transfers = [Transfers[0] with { Parts = parts }],
        };
    }

    public IEnumerable<ShardTransfer> From(int source) => Transfers.Where(one => one.Source == source);

    /// <summary>Returns the partitions of a source that are copied and fenced.</summary>
    public IEnumerable<int> ScopeOf(int source, ShardMap map, MoveRules rules) =>
        rules.RewritesSources ? map.PartitionsOf(source) : From(source).SelectMany(one => one.Parts);

    public bool IsSwitchedIn(ShardMap map) => map.OwnerOf(Transfers[0].Parts[0]) == Transfers[0].Target;

    /// <summary>Returns the next epoch's map, in which the targets own the partitions.</summary>
    public ShardMap Switch(ShardMap map) =>
        Transfers.Aggregate(map, (next, transfer) => next.Assign(transfer.Parts, transfer.Target)) with
        {
            Epoch = Epoch + 1,
            ImportEpochs = map.ImportEpochs.SetItems(
                Targets.Select(target => KeyValuePair.Create(target, Epoch))
            ),
        };
}
