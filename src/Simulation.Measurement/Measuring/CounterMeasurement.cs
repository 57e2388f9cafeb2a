using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures message counts, events, rollbacks and cost in a window.</summary>
internal static class CounterMeasurement
{
    /// <summary>
    /// Returns whether any expectation needs message counts over time, which are recorded only on demand.
    /// </summary>
    public static bool NeedsMessageCounts(IEnumerable<Expectation> expectations) =>
        expectations.Any(expectation =>
            expectation is Expectation.Compare compare
            && (CountsMessages(compare.Metric) || (compare.Divisor is { } divisor && CountsMessages(divisor)))
        );

    private static bool CountsMessages(MetricCall call) =>
        MetricCatalog.Find(call.Metric)?.CountsMessages == true;

    /// <summary>Returns how often an event occurred in a window, or null if events were not recorded.</summary>
    public static int? CountEvents(RunFacts facts, string name, Window window) =>
        facts.EventsNamed(name)?.Count(happening => window.Contains(happening.Time));

    /// <summary>Counts leader elections.</summary>
    public static MetricReading MeasureElections(RunFacts facts, Window window) =>
        CountEvents(facts, RaftStore.LeaderElected, window) is { } count
            ? new MetricReading.Total(count)
            : new MetricReading.Untold(UnknownReasons.EventsNotRecorded);

    /// <summary>Counts the messages that nodes sent, or only those that the network dropped.</summary>
    public static MetricReading.Total? MeasureMessages(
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
            .Where(one => filters.All(filter => Matches(one.node, filter)))
            .Select(one => one.index);
        return new MetricReading.Total(
            window.Parts.Sum(part =>
                areDropped
                    ? counts.DroppedIn(nodes, part.Start, part.End)
                    : counts.SentIn(nodes, part.Start, part.End)
            )
        );
    }

    /// <summary>Counts the acknowledged writes that replicas rolled back.</summary>
    public static MetricReading MeasureRolledBack(RunEvidence run, MetricQuery question)
    {
        if (run.Facts.Audit is null && AuditMeasurement.ComponentOf(question) is null)
        {
            GroundTruth?[] truths = [.. run.RecordsOf(question).Select(record => record.Truth)];
            return truths.Contains(null)
                ? new MetricReading.Untold(
                    run.RecordsOf(question).First(record => record.Truth is null).WhyNoTruth
                )
                : CountRollbacks(truths.OfType<GroundTruth>(), question.Window);
        }

        if (AuditMeasurement.WhyUnavailable(run.Facts, question) is { } missing)
        {
            return new MetricReading.Untold(missing);
        }

        AuditedStore[] stores = [.. AuditMeasurement.StoresOf(run.Facts.Audit!, question)];
        MetricReading.Total total = CountRollbacks(stores.Select(store => store.Truth), question.Window);
        return stores.Select(store => store.UnknownBecause).OfType<string>().FirstOrDefault() is { } reason
            ? new MetricReading.AtLeast(total, reason)
            : total;
    }

    private static MetricReading.Total CountRollbacks(IEnumerable<GroundTruth> stores, Window window) =>
        new(
            stores
                .Distinct()
                .SelectMany(truth => truth.RolledBack)
                .Where(rollback => rollback.Time >= window.Start && rollback.Time < window.End)
                .Sum(rollback => (long)rollback.Writes)
        );

    /// <summary>Extrapolates the monthly cost from a window.</summary>
    /// <param name="facts">The run's recorded data.</param>
    /// <param name="window">
    /// The window. If it covers everything after the warm-up, the cost is the one in the report.
    /// </param>
    /// <param name="part">Selects the value to return.</param>
    public static MetricReading.Total? MeasureCost(
        RunFacts facts,
        Window window,
        Func<CostOutcome, long> part
    )
    {
        bool isWhole = facts.Records.All(record => record.Start == window.Start && record.End == window.End);
        return (isWhole ? facts.Cost : facts.CostIn?.Invoke(window)) is { } cost
            ? new MetricReading.Total(part(cost))
            : null;
    }

    private static bool Matches(NodeOutcome node, (string Key, string Value) filter) =>
        filter.Key switch
        {
            "node" => node.Name == filter.Value,
            "region" => node.Place.Region == filter.Value,
            _ => true,
        };
}
