using Simulation.Kernel.Randomness;
using Simulation.Reports.Designs;
using Simulation.Reports.Statistics;
using Simulation.Results.Statistics;

namespace Simulation.Reports.Comparisons;

/// <summary>The result of comparing a design with the baseline.</summary>
internal enum Told
{
    /// <summary>The difference is not significant, or the comparison is unfair.</summary>
    CannotTell,

    /// <summary>The samples are identical.</summary>
    Same,

    /// <summary>The design is significantly better.</summary>
    Better,

    /// <summary>The design is significantly worse.</summary>
    Worse,

    /// <summary>The design is significantly higher in a metric that has no better direction.</summary>
    Higher,

    /// <summary>The design is significantly lower in a metric that has no better direction.</summary>
    Lower,
}

/// <summary>The statistics of one metric of a design, relative to the baseline.</summary>
internal sealed record Contrast
{
    /// <summary>The significance level.</summary>
    public const double Level = 0.05;

    /// <summary>
    /// The confidence interval of the design's mean minus the baseline's, or null if either has only one
    /// sample.
    /// </summary>
    public required Interval? Difference { get; init; }

    /// <summary>
    /// The difference of the means as a fraction of the baseline's mean, or null if that is 0.
    /// </summary>
    public required double? Change { get; init; }

    /// <summary>The probability that a sample of the design exceeds a sample of the baseline.</summary>
    public required double Superiority { get; init; }

    /// <summary>The two-sided p-value of the Mann-Whitney test.</summary>
    public required double Probability { get; init; }

    /// <summary>
    /// The p-value of the paired t-test over the shared seeds, or null if there are fewer than four or the
    /// results are identical.
    /// </summary>
    public double? PairedProbability { get; init; }

    /// <summary>The differences from the baseline in the shared seeds, or null if there are no such seeds.</summary>
    internal PairedDifferences? Paired { get; init; }

    /// <summary>The smaller p-value of the two tests.</summary>
    internal double LeastProbability => Math.Min(Probability, PairedProbability ?? 1);

    /// <summary>The verdict.</summary>
    public required Told Told { get; init; }

    /// <summary>Why the result is <see cref="Told.CannotTell"/>, as a sentence. Null for other results.</summary>
    internal string? Reason { get; init; }

    /// <summary>
    /// Compares two independent samples. A difference is significant only if the rank test and the confidence
    /// interval agree.
    /// </summary>
    /// <param name="measure">The metric, which defines the better direction.</param>
    /// <param name="values">The design's samples.</param>
    /// <param name="baseline">The baseline's samples.</param>
    /// <param name="random">The random stream for the permutation test of large samples.</param>
    public static Contrast Of(
        Measure measure,
        IReadOnlyList<double> values,
        IReadOnlyList<double> baseline,
        RandomStream random
    )
    {
        double baselineMean = baseline.Average();
        double change = values.Average() - baselineMean;
        Interval? difference = StudentInterval.Difference(values, baseline);
        double probability = RankTest.Probability(values, baseline, random.Split("ranks"));
        return new Contrast
        {
            Difference = difference,
            Change = baselineMean == 0 ? null : change / baselineMean,
            Superiority = RankTest.Superiority(values, baseline),
            Probability = probability,
            Told =
                values.Concat(baseline).Distinct().Count() == 1 ? Told.Same
                : probability > Level || difference is null or { Low: <= 0, High: >= 0 } ? Told.CannotTell
                : Significant(measure, isHigher: change > 0),
        };
    }

    /// <summary>Returns the result for a significant difference.</summary>
    internal static Told Significant(Measure measure, bool isHigher) =>
        !measure.HasDirection ? (isHigher ? Told.Higher : Told.Lower)
        : isHigher == measure.IsMoreBetter ? Told.Better
        : Told.Worse;
}
