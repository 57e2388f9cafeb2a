using Simulation.Kernel.Metrics;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Gives a value a range if its seeds are further apart than two real runs usually are.</summary>
/// <remarks>The tolerances are those of the comparison with real servers. A range is no confidence interval.</remarks>
internal static class SeedRanges
{
    private const double RtoFactor = 1.3;
    private const double RtoNanoseconds = 2e9;
    private const double RatioDifference = 0.1;
    private const double CountFactor = 2;
    private const double CountDifference = 2;
    private const double Factor = 1.5;

    /// <summary>Returns the range of a metric, or null if it needs none.</summary>
    /// <param name="seeds">The value in each seed.</param>
    /// <param name="format">Returns the text of one value.</param>
    public static string? Of(IEnumerable<HeadlineOutcome> seeds, Func<HeadlineOutcome, string> format)
    {
        HeadlineOutcome[] sorted =
        [
            .. seeds.Where(one => one.Value is not null || one.Text is not null).OrderBy(SizeOf),
        ];
        if (sorted is not [var low, .., var high])
        {
            return null;
        }

        if (low.Text is not null)
        {
            return sorted.All(one => one.Text == low.Text) ? null : "varies by seed";
        }

        return high.Text is not null || AreApart(low, SizeOf(low), SizeOf(high))
            ? Join(format(low), format(high))
            : null;
    }

    /// <summary>Returns the range of some fractions, or null if it needs none.</summary>
    public static string? OfShares(double[] shares) =>
        shares is [_, ..] && shares.Max() - shares.Min() > RatioDifference
            ? Join(
                HeadlineRow.Format(shares.Min(), MetricUnit.Ratio),
                HeadlineRow.Format(shares.Max(), MetricUnit.Ratio)
            )
            : null;

    /// <summary>A word such as "never" is above every number.</summary>
    private static double SizeOf(HeadlineOutcome value) =>
        value.Text is null ? value.Value!.Value : double.PositiveInfinity;

    private static bool AreApart(HeadlineOutcome metric, double low, double high) =>
        metric switch
        {
            { IsAnomaly: true } or { IsWeakAnomaly: true } or { Claim.MeasuresLosses: true } when low == 0 =>
                high > 0,
            { Unit: MetricUnit.Ratio } => high - low > RatioDifference
                || (metric.IsOfScript && high == 1 && low < 1),
            { Claim.Metric: "rto" } => high > low * RtoFactor && high - low > RtoNanoseconds,
            { Unit: MetricUnit.Count } => high > low * CountFactor && high - low > CountDifference,
            _ => high > low * Factor,
        };

    /// <summary>Writes a unit that both ends have only once.</summary>
    private static string? Join(string low, string high) =>
        low == high ? null
        : low.Split(' ') is [var number, var unit] && high.Split(' ') is [_, var same] && unit == same
            ? $"{number} to {high}"
        : $"{low} to {high}";
}
