using Simulation.Checkers.Convergence;
using Simulation.Checkers.Durability;
using Simulation.Checkers.Staleness;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Running;

/// <summary>Analyzes each history and store of a run once, however many workloads share it.</summary>
internal sealed class SharedMeasurements
{
    private readonly Dictionary<object, StaleRead[]> _reads = [];
    private readonly Dictionary<object, QueryStalenessResult> _queries = [];
    private readonly Dictionary<(GroundTruth, SimTime, string), SimDuration?> _convergence = [];
    private readonly Dictionary<(object, GroundTruth?, string), WriteFates> _fates = [];

    /// <summary>Returns the stale reads of all workloads in a history.</summary>
    public StaleRead[] StaleReadsOf(WorkloadRecord run) =>
        Once(_reads, run.Whole.Operations, () =>
            [
                .. StaleReads
                    .Find(run.Whole, () => run.Truth is { } truth ? run.ByOperation(truth) : null)
                    .Stale,
                .. MissedAdds.Find(run.Whole),
            ]
        );

    /// <summary>Returns the stale queries of all workloads in a history.</summary>
    public QueryStalenessResult QueriesOf(History whole) =>
        Once(_queries, whole.Operations, () => QueryStaleness.Find(whole));

    /// <summary>Returns the time that a store's live replicas took to converge, or null if they did not.</summary>
    public SimDuration? ConvergenceOf(ShardRecord shard, SimTime from) =>
        Once(_convergence, (shard.Truth, from, string.Join(',', shard.LiveReplicas)), () =>
            ConvergenceTime.Measure(shard.Truth, from, shard.LiveReplicas).Longest
        );

    /// <summary>Returns the fates of a store's writes. Their counts include those of earlier workloads.</summary>
    public WriteFates FatesOf(WorkloadRecord run) =>
        Once(
            _fates,
            (
                run.Whole.Operations,
                run.Truth,
                $"{string.Join(',', run.LiveReplicas)} {string.Join(',', run.SurvivingReplicas)}"
            ),
            () => run.FatesIn(run.Truth ?? new GroundTruth())
        );

    private static TValue Once<TKey, TValue>(Dictionary<TKey, TValue> known, TKey key, Func<TValue> compute)
        where TKey : notnull => known.TryGetValue(key, out TValue? value) ? value : known[key] = compute();
}
