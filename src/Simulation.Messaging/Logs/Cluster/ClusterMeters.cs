using Simulation.Kernel;
using Simulation.Kernel.Metrics;

namespace Simulation.Messaging.Logs.Cluster;

/// <summary>
/// The metrics of a cluster. Each change is counted once, when the first controller applies it.
/// </summary>
/// <param name="component">The component's name.</param>
/// <param name="first">The initial metadata.</param>
/// <param name="partitions">The number of topic partitions, which precede the internal ones.</param>
internal sealed class ClusterMeters(World world, string component, ClusterImage first, int partitions)
{
    private readonly LevelSeries _inSyncSeries = world.Metrics.Levels(component, "in-sync");
    private readonly LevelSeries _leaderlessSeries = world.Metrics.Levels(component, "leaderless");
    private readonly CountSeries _elections = world.Metrics.Counts(component, "elections");
    private long _version = first.Version - 1;
    private int _inSyncCount = first.Partitions.Take(partitions).Sum(state => state.InSync.Count);
    private int _leaderlessCount;

    /// <summary>The metrics that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.Level(
            "in-sync",
            MetricUnit.Count,
            "In-sync replicas, summed over all partitions (log mode)."
        ),
        ComponentMetric.Level(
            "leaderless",
            MetricUnit.Count,
            "Offline partitions, which have no leader (log mode)."
        ),
        ComponentMetric.Count(
            "elections",
            MetricUnit.Count,
            "Leader elections of partitions or of the queue."
        ),
    ];

    /// <summary>Records the initial state.</summary>
    public void Begin() => Record(first, first);

    /// <summary>Records a change that a controller has applied.</summary>
    public void Record(ClusterImage before, ClusterImage after)
    {
        if (after.Version <= _version)
        {
            return;
        }

        _version = after.Version;
        int elections = 0;
        foreach (
            int partition in after
                .Partitions.ChangedSince(before.Partitions)
                .TakeWhile(index => index < partitions)
        )
        {
            PartitionState old = before.Partitions[partition];
            PartitionState state = after.Partitions[partition];
            _inSyncCount += state.InSync.Count - old.InSync.Count;
            _leaderlessCount += (state.HasLeader ? 0 : 1) - (old.HasLeader || !old.IsCreated ? 0 : 1);
            elections += old.IsCreated && state.HasLeader && state.LeaderEpoch != old.LeaderEpoch ? 1 : 0;
        }

        _inSyncSeries.Set(_inSyncCount);
        _leaderlessSeries.Set(_leaderlessCount);
        _elections.Add(elections);
    }
}
