using System.Globalization;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Reports.Documents;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>One headline metric in every design.</summary>
/// <param name="Values">The value in each design, averaged over seeds. Null if the design lacks the metric.</param>
internal sealed record HeadlineRow(IReadOnlyList<HeadlineOutcome?> Values)
{
    /// <summary>The total length up to which the differing string values of several seeds are listed.</summary>
    private const int JoinedTextLengthMax = 30;

    /// <summary>The metric's description, from the first design that has it.</summary>
    public HeadlineOutcome Metric { get; } = Values.OfType<HeadlineOutcome>().First();

    /// <summary>The display text in each design.</summary>
    public IReadOnlyList<Cell> Cells { get; } = [.. Values.Select(ToCell)];

    /// <summary>Whether any design has a nonzero number or a string value.</summary>
    public bool HasContent => Values.Any(value => value is { Text: not null } or { Value: not (null or 0) });

    /// <summary>Whether any design has a value.</summary>
    public bool IsMeasured => Cells.Any(cell => cell.Text != Figures.Nothing);

    /// <summary>Whether the designs that have the metric show different values.</summary>
    public bool Differs =>
        HasContent && Values.OfType<HeadlineOutcome>().DistinctBy(value => ToCell(value).Text).Count() > 1;

    /// <summary>Whether the metric counts a correctness problem that occurred in some design.</summary>
    public bool IsProblem => Values.Any(value => value is { IsAnomaly: true, Value: > 0 });

    /// <summary>Returns the metrics of a report in order of first appearance.</summary>
    public static IReadOnlyList<HeadlineRow> Of(Report report) => report.HeadlineRows ??= Compute(report);

    private static HeadlineRow[] Compute(Report report)
    {
        Func<RunResult, IEnumerable<HeadlineOutcome>> headlinesOf = LossView.HeadlinesOf(report);

        bool isDefault = report.Runs.All(run => run.Headlines.All(one => one.TableRow is null));
        ILookup<string, HeadlineOutcome>[] byDesign =
        [
            .. report.Designs.Select(design =>
                design
                    .Runs.SelectMany(run =>
                        headlinesOf(run).UnionBy(run.TableHeadlines, one => one.Key, StringComparer.Ordinal)
                    )
                    .Select(one => isDefault ? InDefaultTable(one) : one)
                    .ToLookup(one => one.Key, StringComparer.Ordinal)
            ),
        ];
        return
        [
            .. byDesign
                .SelectMany(design => design.Select(seeds => seeds.Key))
                .Distinct(StringComparer.Ordinal)
                .Where(key => !byDesign.SelectMany(design => design[key]).All(one => one.CouldNotEnd))
                .Select(key =>
                    Create([
                        .. byDesign.Select(
                            (design, index) =>
                                WithPooledLatency(Pool([.. design[key]]), report.Designs[index])
                        ),
                    ])
                ),
        ];
    }

    private static HeadlineOutcome InDefaultTable(HeadlineOutcome value) =>
        value with
        {
            Value = value.DecidingValue ?? value.Value,

            // The table has the availability beside a latency, which shows that doubt better than a mark.
            IsInDoubt = value.IsInDoubt && !value.IsDoubtOfFailures,
        };

    private static HeadlineRow Create(HeadlineOutcome?[] values)
    {
        if (!values.OfType<HeadlineOutcome>().All(IsObservedConsistency))
        {
            return new HeadlineRow(values);
        }

        string?[] texts = ObservedConsistency.Shorten([.. values.Select(value => value?.Observed)]);
        return new HeadlineRow([
            .. values.Zip(texts, (value, text) => value is null ? null : value with { Text = text }),
        ]);
    }

    /// <summary>Returns whether a metric is the strongest model that a history satisfied.</summary>
    public static bool IsObservedConsistency(HeadlineOutcome outcome) => outcome.Observed is not null;

    /// <summary>Returns whether a metric is a script's check that did not always hold.</summary>
    public static bool IsFailedCheck(HeadlineOutcome? outcome) =>
        outcome is { IsOfScript: true, Unit: MetricUnit.Ratio, Value: < 1 };

    /// <summary>Explains the mark of values in doubt, or returns an empty string if some rows have none.</summary>
    public static string LegendOf(IEnumerable<HeadlineRow> rows) =>
        rows.SelectMany(row => row.Values).Any(one => one is { IsInDoubt: true, Value: not null })
            ? "'?' marks a value in doubt. A check of it may be unknown."
            : "";

    /// <summary>Replaces the mean of a client latency percentile with the percentile of all requests.</summary>
    private static HeadlineOutcome? WithPooledLatency(HeadlineOutcome? mean, Design design)
    {
        if (
            design.Runs.Count == 1
            || mean
                is not {
                    Value: not null,
                    Claim:
                    {
                        Metric: "latency",
                        Percentile: 50 or 99,
                        Divisor: null,
                        IsPartial: false,
                        Workload: { } workload
                    }
                }
        )
        {
            return mean;
        }

        WindowOutcome whole = WindowPool.Join(ClientView.WholeRun, ClientView.OutcomesOf(design, workload));
        return mean with
        {
            Value = (mean.Claim.Percentile is 50 ? whole.LatencyP50 : whole.LatencyP99)?.Nanoseconds,
        };
    }

    /// <summary>Formats a number in a unit. A percentage is rounded down, so that 100% is exact.</summary>
    public static string Format(double value, MetricUnit unit) =>
        unit switch
        {
            MetricUnit.Duration when value >= 1_000e9 => FormatNumber(Math.Round(value / 60e9)) + " min",
            MetricUnit.Duration => Figures.Length(new SimDuration((long)value)),
            MetricUnit.Ratio when value is > 0.99 and < 1 => FormatNumber(
                Math.Floor((value * 10_000) + 1e-9) / 100,
                "0.00"
            ) + "%",
            MetricUnit.Ratio when value is > 0 and < 0.001 => "<0.1%",
            MetricUnit.Ratio => FormatNumber(Math.Floor((value * 1_000) + 1e-9) / 10, "0.0") + "%",
            MetricUnit.Rate => FormatNumber(value) + "/s",
            MetricUnit.Bytes => Figures.Size((long)value),
            MetricUnit.Money => Figures.Amount(new Money((long)value)),
            _ => FormatNumber(value),
        };

    /// <summary>Formats a mean count. Small ones keep their fraction, so that only zero is shown as 0.</summary>
    public static string FormatCount(double mean) =>
        FormatNumber(
            mean >= 10 ? Math.Round(mean)
            : mean >= 1 ? Math.Round(mean, 1)
            : mean > 0 ? Math.Max(mean, 0.0001)
            : 0
        );

    private static string FormatNumber(double value, string? format = null) =>
        value.ToString(
            format
                ?? (
                    value >= 100 ? "#,0"
                    : value >= 0.1 ? "0.##"
                    : "0.####"
                ),
            CultureInfo.InvariantCulture
        );

    private static HeadlineOutcome? Pool(HeadlineOutcome[] seeds)
    {
        string[] texts =
        [
            .. seeds.Select(seed => seed.Text).OfType<string>().Distinct(StringComparer.Ordinal),
        ];
        double[] numbers = [.. seeds.Select(seed => seed.Value).OfType<double>()];
        ObservedModels? observed = seeds is [{ Observed: not null }, ..]
            ? ObservedConsistency.Common(seeds.Select(seed => seed.Observed!))
            : null;
        return seeds.Length == 0
            ? null
            : seeds[0] with
            {
                Observed = observed,
                Text =
                    texts.Length == 0 ? null
                    : observed is not null ? observed.ToString()
                    : texts.Length == 1 || texts.Sum(text => text.Length) <= JoinedTextLengthMax
                        ? string.Join(" / ", texts)
                    : "varies by seed",
                Value = texts.Length > 0 || numbers.Length == 0 ? null : numbers.Average(),
                IsLowerBound = seeds.Any(seed => seed.IsLowerBound),
                IsInDoubt = seeds.Any(seed => seed.IsInDoubt),
                HasFailed = seeds.Any(seed => seed.HasFailed),
            };
    }

    private static Cell ToCell(HeadlineOutcome? outcome) =>
        outcome switch
        {
            { Text: { } text } => new(text),
            { Value: 0, IsLowerBound: true } => new(ClientView.Unknown),
            { Value: { } value } => Cell.BadIf(
                (outcome.IsAnomaly && value > 0) || IsFailedCheck(outcome),
                (outcome.IsLowerBound ? ">= " : "")
                    + (
                        outcome is { IsTotal: true, Unit: MetricUnit.Count } ? FormatCount(value)
                        : outcome is { IsExpected: false, Claim.Metric: "throughput" }
                            ? FormatCount(value) + "/s"
                        : Format(value, outcome.Unit)
                    )
                    + (outcome.IsInDoubt ? "?" : "")
            ),
            _ => new(Figures.Nothing),
        };
}
