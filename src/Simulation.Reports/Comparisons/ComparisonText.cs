using System.Globalization;
using Simulation.Kernel.Topologies;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;

namespace Simulation.Reports.Comparisons;

/// <summary>Formats the numbers and sentences of a comparison.</summary>
internal static class ComparisonText
{
    /// <summary>The result of designs that cannot be compared.</summary>
    public const string Inconclusive = "inconclusive";

    /// <summary>Returns the value of the <c>told</c> field in JSON and CSV output.</summary>
    public static string Word(Told told) =>
        told switch
        {
            Told.CannotTell => "cannot tell",
            Told.Same => "same",
            Told.Better => "better",
            Told.Worse => "worse",
            Told.Higher => "higher",
            Told.Lower => "lower",
        };

    /// <summary>Returns the display text of a result.</summary>
    public static string Label(Told result) => result == Told.CannotTell ? "not significant" : Word(result);

    /// <summary>Returns the display text of a row's result. A low p-value is never called not significant.</summary>
    public static string Label(Contrast contrast) =>
        contrast.Told == Told.CannotTell && contrast.LeastProbability <= Contrast.Level
            ? Inconclusive
            : Label(contrast.Told);

    /// <summary>Returns the display text of the result of any row, including the baseline's.</summary>
    public static string Label(ComparedValue value, string baseline) =>
        value.Contrast is { } contrast ? Label(contrast)
        : value.Design == baseline ? "baseline"
        : WithoutContrast(value);

    private static string WithoutContrast(ComparedValue value) =>
        value.Mean is null ? "not measured" : Inconclusive;

    /// <summary>Formats a relative change as a signed percentage.</summary>
    public static string Change(double? change) =>
        change is { } known
            ? (known * 100).ToString("+0.0;-0.0;0.0", CultureInfo.InvariantCulture) + "%"
            : Figures.Nothing;

    /// <summary>
    /// Returns a note on the statistical method and the risk of false positives.
    /// </summary>
    public static string Statistics(Comparison comparison)
    {
        int tests = comparison.Measures.Sum(measure =>
            measure.Values.Count(value => value.Contrast is { Told: not Told.Same })
        );
        string byChance =
            tests == 0
                ? ""
                : $" This comparison tested {Figures.Some(tests, "difference")}. Without a real effect, a "
                    + "difference still has up to about a 5% chance of being reported as worse.";
        return "95% CI is the Student's t confidence interval of the mean over seeds. p is the smaller "
            + "two-sided p-value of a paired t-test and a Mann-Whitney test. A difference is significant if p "
            + $"is at most 0.05.{byChance}";
    }

    /// <summary>Returns a warning if there are too few seeds for a significant result, and null otherwise.</summary>
    public static string? Caution(Comparison comparison) =>
        comparison.Designs.Min(design => design.Runs.Count) < SeedContrast.SeedsMin
            ? $"No difference can be significant with fewer than {SeedContrast.SeedsMin} seeds per design. Pass --seeds"
                + " to 'simlab run' when recording results, or to 'simlab compare' with scenario files."
            : null;

    /// <summary>Returns the warnings about what the compared values measure.</summary>
    public static IEnumerable<string> Warnings(Comparison comparison) =>
        Warnings(comparison.Designs, comparison.Measures.Select(one => (one.Workload, one.Measure)));

    /// <summary>Returns the same warnings for some metrics of some designs.</summary>
    public static IEnumerable<string> Warnings(
        IReadOnlyList<ComparedDesign> designs,
        IEnumerable<(string Workload, Measure Measure)> measures
    ) =>
        designs
            .SelectMany(design => design.Runs)
            .SelectMany(run => run.Unlimited.Where(one => one.IsHeavilyLoaded || run.ComparesThroughput))
            .Select(one => one.WarningAbout("The comparison"))
            .Distinct(StringComparer.Ordinal)
            .Concat(StartUpWarnings(designs, measures))
            .Concat(Differences(designs));

    /// <summary>Returns each known difference from a real product, with its designs unless all met it.</summary>
    private static IEnumerable<string> Differences(IReadOnlyList<ComparedDesign> designs) =>
        from design in designs
        from note in design.Runs.SelectMany(DifferencesIn).Distinct(StringComparer.Ordinal)
        group design.Label by note into labels
        select labels.Count() == designs.Count
            ? labels.Key
            : $"For {string.Join(", ", labels)}: {labels.Key}";

    private static IEnumerable<string> DifferencesIn(MeasuredRun run) =>
        run
            .MetricDoubts.Where(doubt => doubt.IsModelGap)
            .Select(gap => gap.Warning.Text)
            .Concat(
                from one in run.Assumptions
                where one.Id == ModelAssumption.OtherRegion
                select $"Assumption {one.Id}: {one.Reason}"
            );

    /// <summary>Returns a warning for each compared percentile that the start-up dominates.</summary>
    private static IEnumerable<string> StartUpWarnings(
        IReadOnlyList<ComparedDesign> designs,
        IEnumerable<(string Workload, Measure Measure)> measures
    )
    {
        MeasuredRun[] runs = [.. designs.SelectMany(design => design.Runs)];
        return from measure in measures
            let found = runs.SelectMany(run => run.StartUps)
                .Where(one => one.Workload == measure.Workload && one.Measure == measure.Measure)
                .ToList()
            where found.Count > 0
            select $"Start-up, such as the first election, dominates {measure.Measure.Name} of {measure.Workload} "
                + $"in {found.Count} of {runs.Length} runs. "
                + $"To exclude it, set 'warmup: {found.Max(one => one.Warmup)}'.";
    }

    /// <summary>Formats the smaller p-value of the rank test and the paired test.</summary>
    public static string Probability(Contrast contrast) =>
        contrast.LeastProbability is >= 0.001 and var probability
            ? probability.ToString("0.000", CultureInfo.InvariantCulture)
            : "<0.001";

    /// <summary>Returns the name of a metric, and its better direction if it has one.</summary>
    public static string Caption(Measure measure) =>
        measure.HasDirection
            ? $"{measure.Title}, {(measure.IsMoreBetter ? "higher" : "lower")} is better"
            : measure.Title;

    /// <summary>Returns the tone in which a result is shown.</summary>
    public static Tone ToneOf(Told result) =>
        result switch
        {
            Told.Better => Tone.Good,
            Told.Worse => Tone.Bad,
            Told.CannotTell => Tone.Doubtful,
            Told.Higher or Told.Lower => Tone.Strong,
            _ => Tone.Quiet,
        };
}
