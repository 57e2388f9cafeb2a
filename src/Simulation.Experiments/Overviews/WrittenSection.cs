using Simulation.Kernel.Metrics;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Overviews;

/// <summary>Builds the rows of the runs with the file's own load and faults.</summary>
internal sealed class WrittenSection(IReadOnlyList<ScenarioCell> cells)
{
    private const int FaultsMax = 6;

    private readonly Metric[] _metrics =
    [
        .. cells.Any(cell => cell.Workloads.Any(one => one.IsClosedLoop))
            ?
            [
                new(
                    "throughput",
                    "throughput",
                    new("throughput"),
                    new("throughput", Subjects.Service, MetricUnit.Rate)
                ),
            ]
            : Array.Empty<Metric>(),
        new("p50", "p50 latency", new("p50(latency)"), RealBound.Latency),
        new("p99", "p99 latency", new("p99(latency)"), RealBound.Latency),
        new("availability", "requests served", new("availability"), RealBound.Availability),
        .. cells
            .SelectMany(cell =>
                cell.Faults.Select(one => one.Id)
                    .Except([.. cell.AutomationIds, .. cell.InstantFaultIds], StringComparer.Ordinal)
            )
            .Distinct(StringComparer.Ordinal)
            .Take(FaultsMax)
            .Select(id => new Metric(
                $"served during {id}",
                $"served during fault '{id}'",
                new("served", id),
                RealBound.Availability with
                {
                    Metric = "served",
                }
            )),
        new(
            "aborted",
            "aborted transactions",
            new("aborted"),
            new("aborted", Subjects.Service, MetricUnit.Count)
        )
        {
            NeedsValue = true,
        },
        new("stale_reads", "stale reads", new("stale_reads"), RealBound.StaleReads),
        new("lost_writes", "lost writes (worst seed)", new("lost_writes"), RealBound.LostWrites)
        {
            IsWorst = true,
        },
    ];

    /// <summary>The metrics that the runs must measure.</summary>
    public IEnumerable<MetricRequest> Requests => _metrics.Select(one => one.Request);

    public OverviewSection Of(OverviewDesigns designs)
    {
        int seeds = designs.All[0].Runs.Count;
        bool hasFaults = cells.Any(cell => cell.Faults.Count > cell.AutomationIds.Count());
        return new(
            "As written",
            (hasFaults ? "with the file's load and faults" : "with the file's load")
                + (seeds > 1 ? $", median of {seeds} seeds" : ""),
            [
                .. from metric in _metrics
                let row = designs.All.Select(design => CellOf(metric, design.Runs)).ToArray()
                where
                    row.Any(cell =>
                        cell != OverviewCell.Absent && (!metric.NeedsValue || cell.Value is > 0.0)
                    )
                select new OverviewRow(metric.Key, metric.Label, row),
            ]
        )
        {
            Notes =
            [
                .. designs.Notes(
                    designs.All.Select(design =>
                        design.Runs.Select(run => run.UnmetPrecondition).OfType<string>().Take(1)
                    )
                ),
                .. SameConditions.Of(designs.Compared, FaultTouch.Of(designs.Compared))
                    is { IsSame: false } conditions
                    ? conditions.Messages
                    : [],
                .. ComparisonText.Warnings(
                    designs.Compared,
                    designs
                        .All.SelectMany(design => design.Runs)
                        .SelectMany(run => run.StartUps, (_, one) => (one.Workload, one.Measure))
                        .Distinct()
                ),
            ],
        };
    }

    private static OverviewCell CellOf(Metric metric, IReadOnlyList<MeasuredRun> runs)
    {
        (MetricValue Found, double Value)[] seeds =
        [
            .. from run in runs
            let found = run.Written!.ValueOf(metric.Request)
            let value = found.Value ?? found.AtLeast
            where value is not null
            orderby value
            select (found, value.GetValueOrDefault()),
        ];
        if (seeds is [])
        {
            return OverviewCell.Absent;
        }

        (MetricValue chosen, double number) = seeds[metric.IsWorst ? ^1 : (seeds.Length - 1) / 2];
        MetricUnit unit = metric.Bound.Unit;
        RealValue real =
            metric.Bound.Find(
                workload: null,
                chosen.Evidence ?? Evidence.WholeRun,
                runs.SelectMany(run => run.MetricDoubts)
            )
            | (
                seeds.Count(one => one.Found.Value is not null) < runs.Count
                    ? RealValue.MayBeHigher
                    : RealValue.Same
            );
        string plain =
            unit == MetricUnit.Count ? Figures.Count((long)number) : HeadlineRow.Format(number, unit);
        string text = HeadlineRow.Qualify(plain, number, unit, real);
        return text == plain
            ? new(OverviewCell.Measured, number, Cell.BadIf(metric.IsWorst && number > 0, text))
            : OverviewCell.Unknown with
            {
                Shown = new(text, Tone.Doubtful),
            };
    }

    /// <summary>One row.</summary>
    /// <param name="Key">The metric as <c>--metric</c> takes it.</param>
    private sealed record Metric(string Key, string Label, MetricRequest Request, RealBound Bound)
    {
        /// <summary>Whether the row shows the worst seed instead of the median.</summary>
        public bool IsWorst { get; init; }

        /// <summary>Whether the row is left out if it is zero in every design.</summary>
        public bool NeedsValue { get; init; }
    }
}
