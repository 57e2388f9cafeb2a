using Simulation.Kernel.Randomness;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Reports.Statistics;

namespace Simulation.Tests.Reports.Statistics;

public sealed class PairedTestTests
{
    [Theory]
    [InlineData(1, 12.7062, 0.05)]
    [InlineData(2, 4.3027, 0.05)]
    [InlineData(3, 3.1824, 0.05)]
    [InlineData(4, 4.6041, 0.01)]
    [InlineData(9, 2.2622, 0.05)]
    [InlineData(30, 2.0423, 0.05)]
    [InlineData(5, 0, 1)]
    public void The_p_value_matches_the_critical_values_of_t(int freedom, double t, double probability) =>
        Assert.Equal(probability, PairedTest.TwoSidedPValue(t, freedom), tolerance: 1e-5);

    // The differences 1, 2, 3 and 6 have a mean of 3 and a variance of 14/3. The critical value is 3.1824.
    [Fact]
    public void The_interval_of_the_differences_uses_the_critical_value_of_the_test()
    {
        double half = 3.1824 * Math.Sqrt(14.0 / 3 / 4);

        (double low, double high) = new PairedDifferences([(1, 0), (12, 10), (23, 20), (36, 30)]).IntervalAt(
            0.05
        );

        Assert.Equal(3 - half, low, tolerance: 1e-3);
        Assert.Equal(3 + half, high, tolerance: 1e-3);
    }

    [Theory]
    [InlineData(new[] { 20.0, 50, 100, 400 }, new[] { 45.0, 115, 224, 910 }, Told.Worse)]
    [InlineData(new[] { 50.0, 52, 55, 56 }, new[] { 60.0, 62, 64, 298 }, Told.Worse)]
    [InlineData(new[] { 45.0, 115, 224, 910 }, new[] { 20.0, 50, 100, 400 }, Told.Better)]
    [InlineData(new[] { 20.0, 50, 100, 400 }, new[] { 20.0, 50, 100, 400 }, Told.Same)]
    [InlineData(new[] { 0.0, 0, 0, 0, 0 }, new[] { 0.0, 9, 0, 0, 0 }, Told.CannotTell)]
    [InlineData(new[] { 20.0, 21, 22 }, new[] { 200.0, 210, 220 }, Told.CannotTell)]
    internal void Four_seeds_detect_a_constant_factor_or_a_shift_with_outliers(
        double[] before,
        double[] after,
        Told expected
    ) => Assert.Equal(expected, Compare(before, after));

    [Theory]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(10)]
    public void An_equivalent_design_is_reported_as_worse_in_at_most_five_percent_of_comparisons(int seeds)
    {
        const int Comparisons = 1000;
        RandomStream random = new(7);
        double[] Skewed() => [.. Enumerable.Range(0, seeds).Select(_ => 1e6 / (10 + random.NextBelow(1000)))];

        int worse = Enumerable.Range(0, Comparisons).Count(_ => Compare(Skewed(), Skewed()) == Told.Worse);

        Assert.InRange(worse, 1, Comparisons / 20);
    }

    private static Told Compare(double[] before, double[] after) =>
        SeedContrast.Of(Measure.LatencyP99, Samples(after), Samples(before), new RandomStream(1)).Told;

    private static List<(ulong, double)> Samples(double[] values) =>
        [.. values.Select((value, seed) => ((ulong)seed, value))];
}
