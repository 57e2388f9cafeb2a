using Simulation.Kernel.Metrics;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Variations;
using Simulation.Results.Running;

namespace Simulation.Experiments.Variations;

/// <summary>Finds the headline metrics that a change makes worse, given runs with the same seeds.</summary>
internal sealed class HeadlineChanges(IReadOnlyList<RunSummary> before, IReadOnlyList<RunSummary> after)
{
    /// <summary>The relative difference below which a worse value is not worth reporting.</summary>
    private const double DifferenceMin = 0.1;

    /// <summary>Returns the metrics that are worse with every seed, with the first seed's values.</summary>
    public IEnumerable<Price> Prices() =>
        from now in after[0].Headlines
        join old in before[0].Headlines on now.Key equals old.Key
        where now.Observed is null ? IsWorse(now) : IsWeaker(now.Key)
        where Format(old) != Format(now)
        select new Price(now.Label, Format(old), Format(now));

    /// <summary>Returns a caveat for each kind of wrong data that only the change has, and no check limits.</summary>
    public IEnumerable<string> NewAnomalies()
    {
        foreach (
            HeadlineOutcome headline in after[0]
                .Headlines.Where(one => one is { IsAnomaly: true, IsExpected: false })
        )
        {
            // With one or two seeds, the design as written may only have been lucky.
            double[] counts = [.. ValuesOf(after, headline.Key).Where(count => count > 0)];
            if (counts.Length > 2 && ValuesOf(before, headline.Key).All(count => count <= 0))
            {
                yield return $"has {headline.Label} (up to {HeadlineRow.Format(counts.Max(), headline.Unit)}), "
                    + "which the design as written does not";
            }
        }

        string[] anomalies =
        [
            .. after
                .SelectMany(one => one.Anomalies)
                .Except(before.SelectMany(one => one.Anomalies), StringComparer.Ordinal),
        ];
        if (
            anomalies.Length > 0
            && after[0].Headlines.Any(one => one.Observed is not null && IsWeaker(one.Key))
        )
        {
            yield return $"allows new isolation anomalies: {Prose.List(anomalies)}";
        }
    }

    private static string Format(HeadlineOutcome headline) =>
        headline.Text
        ?? (headline.Value is { } value ? HeadlineRow.Format(value, headline.Unit) : Figures.Nothing);

    private static HeadlineOutcome? Find(RunSummary run, string key) =>
        run.Headlines.FirstOrDefault(one => one.Key == key);

    private static IEnumerable<double> ValuesOf(IEnumerable<RunSummary> runs, string key) =>
        runs.Select(run => Find(run, key)?.Value).OfType<double>();

    private bool IsWorse(HeadlineOutcome headline)
    {
        // An availability is compared by its failures, so that 99% is much worse than 99.9%.
        double Harm(double value) =>
            headline.Claim.Better != Better.Higher ? value
            : headline.Unit == MetricUnit.Ratio ? 1 - value
            : -value;

        double[] old = [.. ValuesOf(before, headline.Key).Select(Harm)];
        double[] now = [.. ValuesOf(after, headline.Key).Select(Harm)];
        return (headline.IsAnomaly || headline.Claim.Better != Better.Neither)
            && old.Length > 0
            && now.Length > 0
            && now.Zip(old).All(seed => seed.First > seed.Second)
            && now.Average() - old.Average() > DifferenceMin * Math.Abs(old.Average());
    }

    /// <summary>Returns whether most seeds lose a consistency model that was observed as written.</summary>
    private bool IsWeaker(string key) =>
        before
            .Zip(after)
            .Count(pair =>
                (Find(pair.First, key)?.Observed, Find(pair.Second, key)?.Observed) is ({ } old, { } now)
                && ObservedConsistency.IsWeaker(now, old)
            )
        > before.Count / 2;
}
