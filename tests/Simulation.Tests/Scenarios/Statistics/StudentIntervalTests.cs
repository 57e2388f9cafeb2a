using Simulation.Kernel.Randomness;
using Simulation.Results.Statistics;

namespace Simulation.Tests.Scenarios.Statistics;

public sealed class StudentIntervalTests
{
    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    [InlineData(10)]
    [InlineData(30)]
    public void Interval_coverage_is_at_least_the_confidence_level(int seeds)
    {
        RandomStream random = new((ulong)seeds);
        int held = 0;
        for (int trial = 0; trial < 2_000; trial++)
        {
            double[] values =
            [
                .. Enumerable
                    .Range(0, seeds)
                    .Select(_ => Enumerable.Range(0, 12).Sum(_ => random.NextUnit()) - 6),
            ];
            Interval interval = StudentInterval.Mean(values)!.Value;
            held += interval.Low <= 0 && interval.High >= 0 ? 1 : 0;
        }

        Assert.InRange(held, 1_900, 1_960);
    }

    [Fact]
    public void Interval_bounds_match_published_critical_values()
    {
        Interval few = StudentInterval.Mean([1, 2, 3, 4, 5])!.Value;
        Interval many = StudentInterval
            .Mean([.. Enumerable.Range(1, 31).Select(value => (double)value)])!
            .Value;

        Assert.Equal(3 - (3.13547 * Math.Sqrt(0.5)), few.Low, 4);
        Assert.Equal(16 + (2.20839 * Math.Sqrt(82.6666667 / 31)), many.High, 3);
    }

    [Fact]
    public void One_sample_gives_no_interval_and_equal_samples_give_zero_width()
    {
        Assert.Null(StudentInterval.Mean([7]));
        Assert.Null(StudentInterval.Difference([7], [1, 2]));
        Assert.Equal(new Interval(0.1, 0.1), StudentInterval.Mean([0.1, 0.1, 0.1]));
    }

    [Fact]
    public void A_difference_interval_is_centred_on_the_difference_of_means()
    {
        Interval interval = StudentInterval.Difference([5, 6, 7], [1, 2, 3])!.Value;

        Assert.Equal(4, (interval.Low + interval.High) / 2, 9);
        Assert.Equal(3.13547 * Math.Sqrt(2.0 / 3), interval.High - 4, 4);
    }
}
