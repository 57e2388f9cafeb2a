using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Tests.Monitoring;

/// <summary>
/// Uses expected values from <c>promql/promqltest/testdata/functions.test</c> in Prometheus 3.
/// </summary>
public sealed class CounterRangeTests
{
    private static readonly SeriesStore Requests = SeriesText.Load(
        5 * SeriesText.Minute,
        "c{path=foo} 0+10x10",
        "c{path=bar} 0+18x5 0+18x5",
        "c{path=dings} 10+10x10",
        "c{path=bumms} 1+10x10"
    );

    [Theory]
    [InlineData("50m", "{path=foo} 100, {path=bar} 160, {path=dings} 100, {path=bumms} 100")]
    [InlineData("100m", "{path=foo} 100, {path=bar} 162, {path=dings} 105, {path=bumms} 101")]
    public void Increase_does_not_extrapolate_a_counter_below_zero(string range, string expected) =>
        Assert.Equal(
            expected,
            SeriesText.Evaluate(Requests, $"increase(c[{range}])", 50 * SeriesText.Minute, "c")
        );

    [Fact]
    public void Counter_decrease_is_treated_as_a_reset()
    {
        SeriesStore book = SeriesText.Load(5 * SeriesText.Minute, "c 0 1 2 3 2 3 4");

        Assert.Equal("{} 7", SeriesText.Evaluate(book, "increase(c[30m])", 30 * SeriesText.Minute, "c"));
    }

    [Theory]
    [InlineData("0+27x4 0+27x5", "50m", "{} 0.08")]
    [InlineData("0+10x9 0 10", "5m", "")]
    [InlineData("0+10x9 0 10", "6m", "{} 0")]
    [InlineData("0+80x10", "50m", "{} 0.26666666666666666")]
    public void Rate_requires_two_samples(string samples, string range, string expected)
    {
        SeriesStore book = SeriesText.Load(5 * SeriesText.Minute, "c " + samples);

        Assert.Equal(expected, SeriesText.Evaluate(book, $"rate(c[{range}])", 50 * SeriesText.Minute, "c"));
    }

    [Theory]
    [InlineData(0, "{} 0.5")]
    [InlineData(60, "{} 0.55")]
    [InlineData(120, "{} 0.6")]
    [InlineData(300, "{} 0.6")]
    public void Rate_extrapolates_half_an_interval_unless_the_counter_reaches_zero(int first, string expected)
    {
        SeriesStore book = SeriesText.Load(4 * SeriesText.Minute, $"c {first}+240x10");

        Assert.Equal(expected, SeriesText.Evaluate(book, "rate(c[20m])", 10 * SeriesText.Minute, "c"));
    }
}
