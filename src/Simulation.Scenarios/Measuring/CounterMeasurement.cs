using Simulation.Components.Stores.Raft;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Facts;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Measuring;

/// <summary>Answers how often the network and the replicas did something, in the part of the run and of the
/// world that an expectation is about.</summary>
internal static class CounterMeasurement
{
    /// <summary>Whether an expectation asks for what the network counts by time only where it is told
    /// to.</summary>
    public static bool IsAsked(IEnumerable<Expectation> expectations) =>
        expectations.Any(expectation =>
            expectation is Expectation.Compare compare
            && (IsCounted(compare.Metric) || (compare.Divisor is { } divisor && IsCounted(divisor)))
        );

    private static bool IsCounted(MetricCall call) => MetricCatalog.Find(call.Metric)?.CountsMessages == true;

    /// <summary>How often an event happened in a window; null where nobody told of events.</summary>
    public static int? Happenings(RunFacts facts, string name, Window window) =>
        facts.Happenings?.Count(happening =>
            happening.Name == name && happening.Time >= window.Start && happening.Time < window.End
        );

    /// <summary>How often a leader was elected.</summary>
    public static Measurement Elections(RunFacts facts, Window window) =>
        Happenings(facts, RaftStore.LeaderElected, window) is { } count
            ? new Measurement.Total(count)
            : new Measurement.Untold(Unseen.Events);

    /// <summary>The messages that nodes gave to the network, or of those the ones that it lost.</summary>
    public static Measurement.Total? Messages(
        RunFacts facts,
        IReadOnlyList<(string Key, string Value)> filters,
        Window window,
        bool areDropped
    )
    {
        if (facts.Messages is not { } counts)
        {
            return null;
        }

        IEnumerable<int> nodes = facts
            .Nodes.Select((node, index) => (node, index))
            .Where(one => filters.All(filter => IsOf(one.node, filter)))
            .Select(one => one.index);
        return new Measurement.Total(
            areDropped
                ? counts.DroppedIn(nodes, window.Start, window.End)
                : counts.SentIn(nodes, window.Start, window.End)
        );
    }

    /// <summary>Acknowledged writes that replicas took back.</summary>
    public static Measurement RolledBack(
        RunFacts facts,
        IReadOnlyList<(string Key, string Value)> filters,
        Window window
    )
    {
        WorkloadRecord[] asked =
        [
            .. facts.Records.Where(record =>
                filters.All(filter => filter.Key != "workload" || filter.Value == record.History.Name)
            ),
        ];
        return asked.Any(record => record.Truth is null) ? new Measurement.Untold(Unseen.Replicas)
            : asked.Any(record => record.HasUntrackedWrites) ? new Measurement.Untold(Unseen.OtherStores)
            : new Measurement.Total(
                asked
                    .SelectMany(record => new[] { record.Truth, record.Origin })
                    .OfType<Histories.GroundTruth>()
                    .Distinct()
                    .SelectMany(truth => truth.RolledBack)
                    .Where(taken => taken.Time >= window.Start && taken.Time < window.End)
                    .Sum(taken => (long)taken.Writes)
            );
    }

    /// <summary>What a month costs, if every hour were as the window.</summary>
    /// <param name="facts">What the run left behind.</param>
    /// <param name="window">The window; of all after the warm-up the cost is that of the report.</param>
    /// <param name="part">What is asked of it.</param>
    public static Measurement.Total? Cost(RunFacts facts, Window window, Func<CostOutcome, long> part)
    {
        bool isWhole = facts.Records.All(record => record.Start == window.Start && record.End == window.End);
        return (isWhole ? facts.Cost : facts.CostIn?.Invoke(window)) is { } cost
            ? new Measurement.Total(part(cost))
            : null;
    }

    private static bool IsOf(NodeOutcome node, (string Key, string Value) filter) =>
        filter.Key switch
        {
            "node" => node.Name == filter.Value,
            "region" => node.Place.Region == filter.Value,
            _ => true,
        };
}
