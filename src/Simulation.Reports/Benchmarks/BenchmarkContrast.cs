using Simulation.Kernel.Randomness;
using Simulation.Kernel.Tracing;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;

namespace Simulation.Reports.Benchmarks;

/// <summary>The comparison of a benchmark with its baseline.</summary>
/// <param name="Figure">The current result.</param>
/// <param name="Before">The baseline result, or null if the baseline lacks this benchmark.</param>
/// <param name="Contrast">The statistical comparison, or null without a baseline result.</param>
internal sealed record BenchmarkContrast(BenchmarkFigure Figure, BenchmarkFigure? Before, Contrast? Contrast)
{
    private static readonly Measure TimeMeasure = new("time", IsMoreBetter: false, Figures.Number);

    /// <summary>Compares every benchmark with the baseline, normalized by the speed of the machine.</summary>
    /// <remarks>
    /// A slower or busier machine also takes longer for the calibration benchmark,
    /// <see cref="BenchmarkRecord.Pulse"/>. The remaining difference comes from simlab or from noise, which a
    /// rank test over the launches distinguishes.
    /// </remarks>
    public static IReadOnlyList<BenchmarkContrast> Of(BenchmarkRecord now, BenchmarkRecord before)
    {
        double factor = Slowdown(now, before) ?? 1;
        return [.. now.Figures.Select(figure => Of(figure, before.Find(figure.Name), factor))];
    }

    /// <summary>
    /// Returns the ratio of the current calibration time to the baseline's, or null if either is missing.
    /// </summary>
    public static double? Slowdown(BenchmarkRecord now, BenchmarkRecord before) =>
        now.PulseNanoseconds / before.PulseNanoseconds;

    /// <summary>
    /// Returns whether the benchmark is significantly slower, by at least the given fraction.
    /// </summary>
    public bool IsSlowerBy(double part) =>
        Figure.Name != BenchmarkRecord.Pulse
        && Contrast is { Told: Told.Worse, Change: { } change }
        && change >= part;

    private static BenchmarkContrast Of(BenchmarkFigure figure, BenchmarkFigure? before, double factor)
    {
        if (before is null)
        {
            return new BenchmarkContrast(figure, null, null);
        }

        double own = figure.Name == BenchmarkRecord.Pulse ? 1 : factor;
        RandomStream random = new(Trace.Hash(figure.Name));
        return new BenchmarkContrast(
            figure,
            before,
            Contrast.Of(
                TimeMeasure,
                [.. figure.Nanoseconds.Select(value => value / own)],
                before.Nanoseconds,
                random
            )
        );
    }
}
