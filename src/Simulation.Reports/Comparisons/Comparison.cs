using Simulation.Kernel.Randomness;
using Simulation.Kernel.Tracing;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Results.Statistics;

namespace Simulation.Reports.Comparisons;

/// <summary>A design and its runs.</summary>
/// <param name="Label">The design's name in the comparison.</param>
/// <param name="Runs">One run per seed. There must be at least one.</param>
internal sealed record ComparedDesign(string Label, IReadOnlyList<MeasuredRun> Runs);

/// <summary>One design's samples and statistics for a metric.</summary>
/// <param name="Design">The design's label.</param>
/// <param name="Values">One sample for each run that measured the metric.</param>
/// <param name="Mean">The mean, or null without samples.</param>
/// <param name="Interval">The 95% confidence interval of the mean, or null with fewer than two
/// samples.</param>
/// <param name="Contrast">The comparison with the baseline. Null for the baseline itself, or if either has no
/// samples.</param>
internal sealed record ComparedValue(
    string Design,
    IReadOnlyList<double> Values,
    double? Mean,
    Interval? Interval,
    Contrast? Contrast
)
{
    /// <summary>Why there is no value or no conclusion, as a sentence. Null if there is nothing to explain.</summary>
    internal string? Reason { get; init; }
}

/// <summary>One metric of one workload across all designs.</summary>
/// <param name="Workload">The workload's name, or an empty string for a metric of the whole run.</param>
/// <param name="Measure">The metric.</param>
/// <param name="Values">The statistics, in the order of the designs.</param>
internal sealed record ComparedMeasure(string Workload, Measure Measure, IReadOnlyList<ComparedValue> Values)
{
    /// <summary>The metric's name, followed by its workload if it has one.</summary>
    internal string FullName => Workload.Length == 0 ? Measure.Title : $"{Measure.Title} of {Workload}";

    /// <summary>Formats the confidence interval of a value.</summary>
    public string Between(ComparedValue value) =>
        value.Interval is { } interval
            ? $"{Measure.Show(interval.Low)} .. {Measure.Show(interval.High)}"
            : Figures.Nothing;
}

/// <summary>A statistical comparison of designs with a baseline, paired by seed.</summary>
internal sealed class Comparison
{
    private const string FewerAnswers = "Availability is worse, and latency covers only successful requests.";

    /// <summary>Compares designs.</summary>
    /// <param name="title">The heading of the comparison.</param>
    /// <param name="designs">At least two designs with distinct labels.</param>
    /// <param name="baseline">The index of the baseline design.</param>
    public Comparison(string title, IReadOnlyList<ComparedDesign> designs, int baseline)
    {
        Title = Subject = title;
        Designs = designs = WithScriptChecks(WithMissedWrites(designs));
        Baseline = designs[baseline].Label;
        Seeds = [.. designs.SelectMany(design => design.Runs).Select(run => run.Seed).Distinct()];
        Faults = FaultTouch.Of(designs);
        Conditions = SameConditions.Of(designs, Faults);
        string ids = string.Join(',', designs.SelectMany(design => design.Runs).Select(run => run.Id));
        RandomStream random = new(Trace.Hash(ids));
        Measures =
        [
            .. designs
                .SelectMany(design => design.Runs)
                .SelectMany(run =>
                    run.Values.Select(value => (value.Workload, value.Measure))
                        .Concat(run.Gaps.Select(gap => (gap.Workload, gap.Measure)))
                )
                .Distinct()
                .GroupBy(pair => pair.Workload, StringComparer.Ordinal)
                .SelectMany(group =>
                    Measure
                        .All.Where(measure => group.Any(pair => ReferenceEquals(pair.Measure, measure)))
                        .Union(group.Select(pair => pair.Measure))
                        .Select(measure =>
                            CompareMetric(group.Key, measure, random.Split($"{group.Key}/{measure.Name}"))
                        )
                ),
        ];
    }

    /// <summary>The heading of the comparison.</summary>
    public string Title { get; }

    /// <summary>The title without the cell, which all comparisons of one command share.</summary>
    internal string Subject { get; init; }

    /// <summary>The compared designs, including the baseline.</summary>
    public IReadOnlyList<ComparedDesign> Designs { get; }

    /// <summary>The label of the baseline design.</summary>
    public string Baseline { get; }

    /// <summary>The distinct seeds of all runs.</summary>
    public IReadOnlyList<ulong> Seeds { get; }

    /// <summary>Whether all designs ran with the same seeds, load and faults.</summary>
    public SameConditions Conditions { get; }

    /// <summary>The effect of each fault on each design.</summary>
    public IReadOnlyList<FaultTouch> Faults { get; }

    /// <summary>The statistics of each workload and metric.</summary>
    public IReadOnlyList<ComparedMeasure> Measures { get; }

    /// <summary>The verdicts on the expectations, by design.</summary>
    internal IReadOnlyList<ComparedExpectation> Expectations =>
        field ??= [.. Designs.SelectMany(ComparedExpectation.Of)];

    /// <summary>The settings and failures in which each other design differs from the baseline.</summary>
    internal IReadOnlyList<DesignDifference> Differences =>
        field ??= [
            .. from design in Designs
            where design.Label != Baseline
            select DesignDifference.Of(design, Designs.First(one => one.Label == Baseline)),
        ];

    /// <summary>Whether the metrics belong to more than one workload.</summary>
    internal bool HasSeveralWorkloads =>
        Measures.Select(one => one.Workload).Where(name => name.Length > 0).Distinct().Count() > 1;

    /// <summary>
    /// Returns a comma-separated list of the metrics for which a design has the given result.
    /// </summary>
    public string MeasuresTold(string design, Told told) =>
        MeasuresWhere(design, contrast => contrast.Told == told);

    /// <summary>Returns a comma-separated list of the metrics whose contrast meets a condition.</summary>
    internal string MeasuresWhere(string design, Func<Contrast, bool> matches)
    {
        bool hasSeveral = HasSeveralWorkloads;
        return string.Join(
            ", ",
            Measures
                .Where(measure =>
                    measure.Values.Any(value =>
                        value.Design == design && value.Contrast is { } contrast && matches(contrast)
                    )
                )
                .Select(measure => hasSeveral ? measure.FullName : measure.Measure.Title)
        );
    }

    /// <summary>A design that drops its writes is faster and more available, and must not look only better.</summary>
    private static IReadOnlyList<ComparedDesign> WithMissedWrites(IReadOnlyList<ComparedDesign> designs)
    {
        static MeasuredRun Extend(MeasuredRun run) =>
            run.MissedWrites is { } missed
                ? run with
                {
                    Values = [.. run.Values, ("", Measure.MissedWrites, missed)],
                    MissedWrites = null,
                }
                : run;
        return designs.Any(design => design.Runs.Any(run => run.MissedWrites > 0))
            ? [.. designs.Select(design => design with { Runs = [.. design.Runs.Select(Extend)] })]
            : designs;
    }

    /// <summary>Puts the checks of scripts first. A run that lacks a check of another run has a gap.</summary>
    private static IReadOnlyList<ComparedDesign> WithScriptChecks(IReadOnlyList<ComparedDesign> designs)
    {
        Measure[] checks =
        [
            .. designs
                .SelectMany(design => design.Runs)
                .SelectMany(run => run.ScriptChecks)
                .Select(check => check.Name)
                .Distinct(StringComparer.Ordinal)
                .Select(Measure.OfCheck),
        ];
        MeasuredRun Extend(MeasuredRun run) =>
            run with
            {
                Values =
                [
                    .. run.ScriptChecks.Select(own =>
                        ("", checks.First(one => one.Name == own.Name), own.Value)
                    ),
                    .. run.Values,
                ],
                Gaps =
                [
                    .. run.Gaps,
                    .. from check in checks
                    where !run.ScriptChecks.Any(own => own.Name == check.Name)
                    select (
                        "",
                        check,
                        run.MetricDoubts.FirstOrDefault(one =>
                            one.BearsOn(check.Claim, Evidence.WholeRun)
                        )?.Because
                            ?? "The run has no such check."
                    ),
                ],
                ScriptChecks = [],
            };
        return checks.Length == 0
            ? designs
            : [.. designs.Select(design => design with { Runs = [.. design.Runs.Select(Extend)] })];
    }

    private ComparedMeasure CompareMetric(string workload, Measure measure, RandomStream random)
    {
        ComparedDesign baseline = Designs.First(design => design.Label == Baseline);
        List<(ulong Seed, double Value)> baselineSamples = Samples(baseline, workload, measure);
        return new ComparedMeasure(
            workload,
            measure,
            [
                .. Designs.Select(design =>
                {
                    List<(ulong Seed, double Value)> samples = Samples(design, workload, measure)
                        .ConvertAll(sample => WithoutRoundingError(sample, baselineSamples));
                    List<double> values = [.. samples.Select(sample => sample.Value)];
                    Contrast? contrast =
                        design.Label != Baseline && values.Count > 0 && baselineSamples.Count > 0
                            ? WithholdIfUnfair(
                                SeedContrast.Of(
                                    measure,
                                    samples,
                                    baselineSamples,
                                    random.Split(design.Label)
                                ),
                                design.Label
                            )
                            : null;
                    if (
                        contrast?.Told == Told.Better
                        && AnswersFewer(design, baseline, workload, measure, random)
                    )
                    {
                        contrast = contrast with { Told = Told.CannotTell, Reason = FewerAnswers };
                    }

                    string? reason =
                        contrast is null && values.Count > 0 && design.Label != Baseline
                            ? "The baseline has no value."
                            : contrast?.Reason;
                    reason = $"{reason} {DescribeGaps(design, workload, measure, values.Count)}".Trim();
                    LatencySample? thin = ThinSampleOf(design, workload, measure);
                    if (thin is { } few)
                    {
                        reason = $"{reason} Unreliable, because only {few.Text} in one run.".Trim();
                    }

                    return new ComparedValue(
                        design.Label,
                        values,
                        values.Count == 0 ? null : values.Average(),
                        values.Count == 0 ? null : ClampToRange(StudentInterval.Mean(values), measure),
                        contrast
                    )
                    {
                        Reason = reason.Length == 0 ? null : reason,
                    };
                }),
            ]
        );
    }

    /// <summary>Returns whether a metric is a latency percentile in whose window availability is worse.</summary>
    private static bool AnswersFewer(
        ComparedDesign design,
        ComparedDesign baseline,
        string workload,
        Measure measure,
        RandomStream random
    )
    {
        List<(ulong Seed, double Value)> AvailabilityOf(ComparedDesign side) =>
            [
                .. from run in side.Runs
                from one in run.Samples
                where
                    one.Workload == workload
                    && ReferenceEquals(one.Measure, measure)
                    && one.Sample.Requests > 0
                select (run.Seed, (double)one.Sample.Succeeded / one.Sample.Requests),
            ];
        return AvailabilityOf(design) is [_, ..] own
            && AvailabilityOf(baseline) is [_, ..] other
            && SeedContrast.Of(Measure.Availability, own, other, random.Split("answers")).Told == Told.Worse;
    }

    private static LatencySample? ThinSampleOf(ComparedDesign design, string workload, Measure measure) =>
        design
            .Runs.SelectMany(run => run.Samples)
            .Where(one => one.Workload == workload && ReferenceEquals(one.Measure, measure))
            .Where(one => one.Sample is { Succeeded: > 0, IsRepresentative: false })
            .Select(one => (LatencySample?)one.Sample)
            .MinBy(sample => sample?.Succeeded);

    /// <summary>Clamps an interval to the metric's valid range.</summary>
    private static Interval? ClampToRange(Interval? interval, Measure measure) =>
        interval is { } known
            ? new Interval(Math.Max(known.Low, 0), Math.Min(known.High, measure.Most))
            : null;

    /// <summary>
    /// Withholds a verdict if the better side was affected by a fault less often than the other.
    /// </summary>
    private Contrast WithholdIfUnfair(Contrast contrast, string design)
    {
        FaultTouch? uneven = contrast.Told switch
        {
            Told.Better => Faults.FirstOrDefault(fault => fault.Spared(design, Baseline)),
            Told.Worse => Faults.FirstOrDefault(fault => fault.Spared(Baseline, design)),
            _ => null,
        };
        string spared = contrast.Told == Told.Better ? "this design" : "the baseline";
        return uneven is null
            ? contrast
            : contrast with
            {
                Told = Told.CannotTell,
                Reason =
                    $"The comparison is unfair, because the fault {uneven.Fault} affected fewer runs of {spared}.",
            };
    }

    /// <summary>Explains the runs of a design that have no value, or returns null if all have one.</summary>
    private static string? DescribeGaps(ComparedDesign design, string workload, Measure measure, int measured)
    {
        string? cause = design
            .Runs.SelectMany(run => run.Gaps)
            .FirstOrDefault(gap => gap.Workload == workload && gap.Measure == measure)
            .Reason;
        cause ??=
            !design.Runs.Any(run => run.Workloads.Contains(workload))
                ? $"The design has no workload {workload}."
            : measure == Measure.LatencyP50 || measure == Measure.LatencyP99 ? "No request succeeded."
            : measure == Measure.StaleReads ? "No reads were checked for staleness."
            : measure == Measure.LostWrites ? "The lost writes are not known."
            : "";
        return measured == design.Runs.Count
            ? null
            : $"No value in {design.Runs.Count - measured} of {Figures.Some(design.Runs.Count, "run")}. {cause}";
    }

    /// <summary>Returns the baseline's sample if it differs only in its last bits, as on another .NET.</summary>
    private static (ulong Seed, double Value) WithoutRoundingError(
        (ulong Seed, double Value) sample,
        List<(ulong Seed, double Value)> baseline
    ) =>
        baseline.FirstOrDefault(
            other =>
                other.Seed == sample.Seed
                && Math.Abs(other.Value - sample.Value) <= 1e-15 * Math.Abs(sample.Value),
            sample
        );

    private static List<(ulong Seed, double Value)> Samples(
        ComparedDesign design,
        string workload,
        Measure measure
    ) =>
        [
            .. from run in design.Runs
            from value in run.Values
            where value.Workload == workload && ReferenceEquals(value.Measure, measure)
            select (run.Seed, value.Value),
        ];
}
