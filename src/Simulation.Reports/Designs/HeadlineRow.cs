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
    /// <summary>The metric's description, from the first design that has it.</summary>
    public HeadlineOutcome Metric { get; } = Values.OfType<HeadlineOutcome>().First();

    /// <summary>The display text in each design.</summary>
    public IReadOnlyList<Cell> Cells { get; } = [.. Values.Select(ToCell)];

    /// <summary>The range of the seeds in each design, or null where they are close.</summary>
    public IReadOnlyList<string?> Ranges => [.. Values.Select(value => value?.Range)];

    /// <summary>Whether any design has a nonzero number or a string value.</summary>
    public bool HasContent =>
        Values.Any(value => value is { Text: not null } or { Range: not null } or { Value: not (null or 0) });

    /// <summary>Whether any design has a value.</summary>
    public bool IsMeasured => Cells.Any(cell => cell.Text != Figures.Nothing);

    /// <summary>Whether the designs that have the metric show different values.</summary>
    public bool Differs =>
        HasContent && Values.OfType<HeadlineOutcome>().DistinctBy(value => ToCell(value).Text).Count() > 1;

    /// <summary>Whether the metric counts a correctness problem that occurred in some design.</summary>
    public bool IsProblem =>
        Values.Any(value => value is { IsAnomaly: true } and ({ Value: > 0 } or { Range: not null }));

    /// <summary>Returns the metrics of a report in order of first appearance.</summary>
    public static IReadOnlyList<HeadlineRow> Of(Report report) => report.HeadlineRows ??= Compute(report);

    private static HeadlineRow[] Compute(Report report)
    {
        Func<RunResult, IEnumerable<HeadlineOutcome>> headlinesOf = LossView.HeadlinesOf(report);
        bool isDefault = report.Runs.All(run => run.Headlines.All(one => one.TableRow is null));
        IEnumerable<HeadlineOutcome> ValuesOf(RunResult run) =>
            headlinesOf(run)
                .UnionBy(run.TableHeadlines, one => one.Key, StringComparer.Ordinal)
                .Select(one => isDefault ? InDefaultTable(one) : one);

        Dictionary<string, HeadlineOutcome> Summarize(Design design)
        {
            ILookup<string, HeadlineOutcome> seeds = design
                .Seeds.SelectMany(ValuesOf)
                .ToLookup(one => one.Key, StringComparer.Ordinal);
            return ValuesOf(design.Runs[0])
                .ToDictionary(
                    one => one.Key,
                    one => WithOtherSeeds(one, [.. seeds[one.Key]]),
                    StringComparer.Ordinal
                );
        }

        Dictionary<string, HeadlineOutcome>[] byDesign = [.. report.Designs.Select(Summarize)];
        return
        [
            .. from key in byDesign.SelectMany(design => design.Keys).Distinct(StringComparer.Ordinal)
            let values = Array.ConvertAll(byDesign, design => design.GetValueOrDefault(key))
            where Array.Exists(values, one => one is { CouldNotEnd: false })
            select new HeadlineRow(values),
        ];
    }

    private static HeadlineOutcome InDefaultTable(HeadlineOutcome value) =>
        value with
        {
            Value = value.DecidingValue ?? value.Value,
        };

    /// <summary>Returns whether a metric is a script's check that did not always hold.</summary>
    public static bool IsFailedCheck(HeadlineOutcome? outcome) =>
        outcome is { IsOfScript: true, Unit: MetricUnit.Ratio, Value: < 1 };

    /// <summary>
    /// Writes a number as the bound that it is for the real product, or as unknown if it says nothing.
    /// </summary>
    public static string Qualify(string text, double value, MetricUnit unit, RealValue real)
    {
        bool isAll = unit == MetricUnit.Ratio && value >= 1;
        return real switch
        {
            RealValue.Same => text,
            RealValue.MayBeHigher when value > 0 => isAll ? text : ">= " + text,
            RealValue.MayBeLower when !isAll => value == 0 ? text : "<= " + text,
            _ => ClientView.Unknown,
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

    /// <summary>Formats a count or a mean. Small ones keep their fraction, so that only zero is shown as 0.</summary>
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

    /// <summary>
    /// Returns the shown seed's value with the range of all. A model is observed only if it held in all.
    /// </summary>
    private static HeadlineOutcome WithOtherSeeds(HeadlineOutcome shown, HeadlineOutcome[] seeds)
    {
        ObservedModels? observed = shown.Observed is null
            ? null
            : ObservedConsistency.Common(seeds.Select(seed => seed.Observed!));
        return shown with
        {
            Observed = observed,
            Text = observed?.ToString() ?? shown.Text,
            Range =
                observed is null && ToCell(shown).Text != ClientView.Unknown
                    ? SeedRanges.Of(seeds.Where(one => ToCell(one).Text != ClientView.Unknown), one =>
                        ToCell(one).Text
                    )
                    : null,
            HasFailed = seeds.Any(seed => seed.HasFailed),
        };
    }

    private static Cell ToCell(HeadlineOutcome? outcome) =>
        outcome switch
        {
            { Text: not null, Unit: MetricUnit.Duration } when outcome.Real.HasFlag(RealValue.MayBeLower) =>
                new(ClientView.Unknown),
            { Text: { } text } => new(text),
            { Value: { } value } => Cell.BadIf(
                (outcome.IsAnomaly && value > 0) || IsFailedCheck(outcome),
                Qualify(
                    outcome is { IsTotal: true, Unit: MetricUnit.Count } ? FormatCount(value)
                        : outcome is { IsExpected: false, Claim.Metric: "throughput" }
                            ? FormatCount(value) + "/s"
                        : Format(value, outcome.Unit),
                    value,
                    outcome.Unit,
                    outcome.Real | (outcome.IsLowerBound ? RealValue.MayBeHigher : RealValue.Same)
                )
            ),
            _ => new(Figures.Nothing),
        };
}
