using Simulation.Kernel.Nodes;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>One metric over time in every design, for the first seed and with a common step.</summary>
/// <param name="Metric">The metric's description, from the first design that has it.</param>
/// <param name="StepSeconds">The duration that each value covers.</param>
/// <param name="Values">The values of each design. Empty for a design that lacks the metric.</param>
/// <param name="Targets">The target values of each design. Empty for a design without a target.</param>
/// <param name="Events">The listed events of the metric's component in each design.</param>
internal sealed record SeriesView(
    SeriesOutcome Metric,
    double StepSeconds,
    IReadOnlyList<IReadOnlyList<double?>> Values,
    IReadOnlyList<IReadOnlyList<double?>> Targets,
    IReadOnlyList<IReadOnlyList<Happening>> Events
)
{
    private const int PointsMax = 600;
    private const int HarmsMax = 4;

    /// <summary>The chart's title, which explains the dashed lines if there are any.</summary>
    public string Title =>
        Targets.Any(target => target.Count > 0) ? Metric.Title + " (dashed: desired)" : Metric.Title;

    /// <summary>The known values of all lines.</summary>
    public IEnumerable<double> Known => Values.Concat(Targets).SelectMany(line => line).OfType<double>();

    /// <summary>Whether the chart would show only one horizontal line.</summary>
    public bool IsFlat => Known.Distinct().Take(2).Count() < 2;

    /// <summary>Whether an expectation uses the metric.</summary>
    public bool IsExpected { get; private init; }

    /// <summary>How well the chart shows or explains the effect of the faults. A higher value is better.</summary>
    private int Relevance { get; init; }

    /// <summary>
    /// Returns the charts of the harmed workloads, then those that the scenario asks for, then those that a fault
    /// changed. Flat ones are last. A flat chart is left out unless an expectation uses its metric.
    /// </summary>
    public static IReadOnlyList<SeriesView> Of(Report report, ResultsView results)
    {
        HashSet<string?> expected =
        [
            .. results.All.Where(row => row.Metric.IsExpected).Select(row => row.Metric.SeriesKey),
        ];
        SeriesView? Find(string key) =>
            Create(report, run => run.Series.FirstOrDefault(one => one.Key == key));
        IEnumerable<SeriesView> harms = WorkloadHarm
            .Of(report)
            .Where(harm => harm.IsHarmed)
            .Take(HarmsMax)
            .Select(harm =>
                harm.RowIn(report)?.Metric.SeriesKey is { } key ? Find(key) : Create(report, harm.SeriesIn)
            )
            .OfType<SeriesView>()
            .Select(view => view with { Relevance = int.MaxValue });
        IEnumerable<SeriesView> others = results
            .All.OrderByDescending(row => row.Metric.IsExpected || row.Metric.IsOfScript)
            .ThenByDescending(row => row.Metric.SeriesKey is { } key && Disturbance.Affects(report, key))
            .Select(row => row.Metric.SeriesKey)
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .Select(Find)
            .OfType<SeriesView>()
            .Select(view => view with { Relevance = view.RelevanceIn(report) });
        return
        [
            .. harms
                .Concat(others)
                .DistinctBy(view => view.Metric.Title, StringComparer.Ordinal)
                .Select(view => view with { IsExpected = expected.Contains(view.Metric.Key) })
                .Where(view => view.Known.Any() && (view.IsExpected || !view.IsFlat))
                .OrderBy(view => view.IsFlat),
        ];
    }

    /// <summary>Returns the first chart, and that of the next harmed workload or one that may explain it.</summary>
    public static SeriesView[] Leads(IReadOnlyList<SeriesView> all) =>
        [
            .. all.Take(1),
            .. all.Skip(1).Where(one => !one.IsFlat).OrderByDescending(one => one.Relevance).Take(1),
        ];

    private static SeriesView? Create(Report report, Func<RunResult, SeriesOutcome?> find)
    {
        RunResult[] runs = [.. report.Designs.Select(design => design.Runs[0])];
        SeriesOutcome?[] series = [.. runs.Select(find)];
        if (series.OfType<SeriesOutcome>().MinBy(one => one.Step.Nanoseconds) is not { } finest)
        {
            return null;
        }

        double step = Math.Max(
            finest.Step.TotalSeconds,
            runs.Max(run => run.Duration.TotalSeconds) / PointsMax
        );
        return new SeriesView(
            finest,
            step,
            [.. series.Select(one => Resample(one?.Values ?? [], one?.Step.TotalSeconds ?? step, step))],
            [.. series.Select(one => Resample(one?.Target ?? [], one?.Step.TotalSeconds ?? step, step))],
            [
                .. runs.Select(run =>
                    run.ListedEvents.FirstOrDefault(one => one.Component == finest.Component)?.Events ?? []
                ),
            ]
        );
    }

    /// <summary>Changes the step of a series, which is needed if the designs ran for different durations.</summary>
    private static double?[] Resample(IReadOnlyList<double?> values, double from, double to) =>
        [
            .. Enumerable
                .Range(0, (int)Math.Round(values.Count * from / to))
                .Select(index => values[Math.Min((int)((index + 0.5) * to / from), values.Count - 1)]),
        ];

    /// <summary>Prefers a chart that the faults disturbed, then a component's, then one that a cause names.</summary>
    private int RelevanceIn(Report report)
    {
        bool isCause = report
            .Runs.SelectMany(run => run.Causes)
            .Any(one => one.Component == Metric.Component);
        return (Disturbance.Affects(report, Metric.Key) ? 4 : 0)
            + (Metric.Component.Length > 0 ? 2 : 0)
            + (isCause ? 1 : 0);
    }
}
