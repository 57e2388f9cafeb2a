using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.DataTier.StorageEngines;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>
/// The size of the data that exists before the run, and the disks that a move uses. It is also the event that cleans
/// up a former owner. Large key spaces are sampled, so the cost does not depend on the size.
/// </summary>
internal sealed class StoredData(
    ComponentDeployment deployment,
    ReshardingPlan plan,
    ReshardingMetrics metrics
) : SimEvent
{
    private readonly DatabaseStorage? _storage = DatabaseStorage.Of(deployment.World, deployment.Name);
    private readonly PreloadedKeys[] _preloaded =
    [
        .. PreloadedData.In(deployment.World)?.KeysOf(deployment.Name) ?? [],
    ];
    private (double Keys, double Bytes)[] _byPartition = [];
    private RangeTable? _measuredRanges;

    private List<string> SortedSample =>
        field ??= [
            .. _preloaded
                .SelectMany(space => space.SampleIn(deployment.Name))
                .Select(one => one.Key)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>
    /// Returns the preloaded keys of some partitions, and their part of the table or else their size.
    /// </summary>
    public (long Keys, long Bytes) Of(ShardMap map, IEnumerable<int> parts)
    {
        if (_byPartition.Length == 0 || !ReferenceEquals(_measuredRanges, map.Ranges))
        {
            (_byPartition, _measuredRanges) = (Measure(map), map.Ranges);
        }

        (double keys, double bytes) = (0, 0);
        foreach (int part in parts)
        {
            (keys, bytes) = (keys + _byPartition[part].Keys, bytes + _byPartition[part].Bytes);
        }

        return ((long)Math.Round(keys), (long)Math.Round(bytes));
    }

    /// <summary>Returns the median of a range's sampled preloaded keys, or null if it has fewer than two.</summary>
    public string? MedianKeyOf(KeyRange range)
    {
        int CountBefore(string key)
        {
            int index = SortedSample.BinarySearch(key, StringComparer.Ordinal);
            return index < 0 ? ~index : index;
        }

        int first = CountBefore(range.First);
        int end = range.End is null ? SortedSample.Count : CountBefore(range.End);
        return end - first < 2 ? null : SortedSample[(first + end) / 2];
    }

    public bool IsPreloaded(string key) => Array.Exists(_preloaded, space => space.Keys.IndexOf(key) >= 0);

    /// <summary>Returns the size of the exported rows that <see cref="Of"/> does not include.</summary>
    public long WrittenBytes(MovedRows rows) => rows.Versions.Sum(row => WrittenBytes(row.Key, row.Bytes));

    /// <summary>Returns the size of one row with some payload, or 0 if <see cref="Of"/> includes the row.</summary>
    public long WrittenBytes(string key, long payloadBytes) =>
        _storage is null && !IsPreloaded(key) ? plan.RecordSize?.Bytes ?? payloadBytes : 0;

    /// <inheritdoc cref="SliceRoute.UseDisk"/>
    public SimDuration UseDisk(Node node, long bytes) =>
        _storage is not null ? _storage.DiskOf(node).Transfer(bytes)
        : node.Device.WriteRate is null ? SimDuration.Zero
        : node.Device.ReserveSync(bytes) - deployment.World.Loop.Now;

    /// <summary>Counts the bytes that a former owner keeps until its product deletes them.</summary>
    public void ScheduleCleanUp(long bytes)
    {
        metrics.OrphanedBytes.Add(plan.Rules.CleanUpDelay == SimDuration.Zero ? 0 : bytes);
        if (
            plan.Rules.CleanUpDelay is { Nanoseconds: > 0 } delay
            && deployment.World.Loop.Now + delay < deployment.LoadEnd
        )
        {
            deployment.World.Loop.After(delay, this, tag: bytes);
        }
    }

    /// <inheritdoc/>
    public override void Fire(object? message, object? sender, long tag) => metrics.OrphanedBytes.Add(-tag);

    private (double Keys, double Bytes)[] Measure(ShardMap map)
    {
        var sizes = new (double Keys, double Bytes)[map.PartitionCount];
        foreach (PreloadedKeys space in _preloaded)
        {
            foreach ((string key, double weight) in space.SampleIn(deployment.Name))
            {
                ref (double Keys, double Bytes) size = ref sizes[map.PartitionOf(key)];
                size = (
                    size.Keys + weight,
                    size.Bytes + (weight * (plan.RecordSize?.Bytes ?? Payload.Of(key, space.Value)))
                );
            }
        }

        return _storage is null
            ? sizes
            :
            [
                .. sizes.Zip(TableFractions(map), (size, fraction) =>
                    (size.Keys, fraction * _storage.Options.Data.Bytes)
                ),
            ];
    }

    /// <summary>Returns each partition's part of the table. A range has that of the workloads' keys.</summary>
    private IEnumerable<double> TableFractions(ShardMap map)
    {
        double[] weights = new double[map.PartitionCount];
        foreach (
            (string key, double weight) in map.Ranges is null
                ? []
                : deployment.TableLoads.SelectMany(load => load.Plan.Keys.Sample())
        )
        {
            weights[map.PartitionOf(key)] += weight;
        }

        double total = weights.Sum();
        return weights.Select(weight => total > 0 ? weight / total : 1.0 / weights.Length);
    }
}
