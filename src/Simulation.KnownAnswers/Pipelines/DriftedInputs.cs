using System.Globalization;
using Simulation.Kernel.Randomness;
using Simulation.KnownAnswers.Measuring;
using Simulation.Platform.ModelRegistry;

namespace Simulation.KnownAnswers.Pipelines;

/// <summary>Checks two drift statistics on a shifted normal distribution.</summary>
internal static class DriftedInputs
{
    private const int BinCount = 10;
    private const int Millionths = 1_000_000;

    /// <summary>
    /// The shift in thousandths of a standard deviation, and the exact values of both statistics.
    /// </summary>
    private static readonly (int Thousandths, double Psi, double Ks)[] PublishedCases =
    [
        (200, 0.0383, 0.0797),
        (500, 0.2377, 0.1974),
        (1_000, 0.9261, 0.3829),
    ];

    private static readonly NegativeControl HalfShift = new("The inputs shift half as far.");

    public static ControlledRow Row { get; } =
        new(
            "DRIFT",
            "A model's inputs shift by a fraction of their standard deviation: the population stability "
                + "index over ten bins, and the Kolmogorov-Smirnov distance.",
            "PSI: the sum of (a - e) ln(a / e) over equal-frequency bins (Siddiqi, \"Credit Risk "
                + "Scorecards\", Wiley 2006). KS: 2 F(d / 2) - 1 for the normal distribution F",
            Measure,
            HalfShift
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        foreach ((int thousandths, double psi, double ks) in PublishedCases)
        {
            long[][] windows =
            [
                .. SampleWindows(
                    experiment.Applies(HalfShift) ? thousandths / 2 : thousandths,
                    experiment.Samples(1_000_000)
                ),
            ];
            string by = string.Create(CultureInfo.InvariantCulture, $"shift {thousandths / 1000.0}");
            var test = new DriftTest(new InputDistribution(0, Millionths), BinCount);
            yield return MeasureDrift($"PSI, {by}", psi, windows, test.StabilityIndex, experiment);
            yield return MeasureDrift($"KS, {by}", ks, windows, test.KsStatistic, experiment);
        }
    }

    /// <summary>
    /// Averages a statistic over the windows. Sampling noise biases each value slightly upward.
    /// </summary>
    private static KnownAnswer MeasureDrift(
        string what,
        double published,
        IReadOnlyCollection<long[]> windows,
        Func<IReadOnlyCollection<long?>, long> measure,
        Experiment experiment
    )
    {
        double[] measured =
        [
            .. windows.Select(window =>
                measure([.. window.Select(input => (long?)input)]) / (double)Millionths
            ),
        ];
        return new KnownAnswer(
            what,
            published,
            Estimate.Mean(measured),
            experiment.Widen(Tolerance.Within(0.005))
        );
    }

    /// <summary>Draws ten windows of inputs from the shifted distribution.</summary>
    private static IEnumerable<long[]> SampleWindows(int thousandths, int inputs)
    {
        var random = new RandomStream((ulong)thousandths);
        InputDistribution moved = new InputDistribution(0, Millionths).ShiftedBy(thousandths * 1_000L);
        for (int window = 0; window < 10; window++)
        {
            yield return [.. Enumerable.Range(0, inputs / 10).Select(_ => moved.Draw(random))];
        }
    }
}
