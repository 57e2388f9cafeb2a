using Simulation.Kernel.Metrics;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Kernel.Tests.Metrics;

public sealed class MetricTests
{
    [Fact]
    public void Time_series_buckets_counts_by_virtual_time()
    {
        using var test = new TestWorld();
        TimeSeries series = test.World.Metrics.PerBucket("rings", 1.Seconds);
        test.Add("a", process =>
        {
            foreach (
                SimDuration after in (SimDuration[])[100.Milliseconds, 900.Milliseconds, 2500.Milliseconds]
            )
            {
                process.RunAfter(after, () => series.Add());
            }
        });

        test.RunTo(5.Seconds);

        Assert.Equal([2, 0, 1], series.Sums);
    }

    [Fact]
    public void Latency_histogram_keeps_three_significant_digits()
    {
        var histogram = new LatencyHistogram();
        for (int milliseconds = 1; milliseconds <= 1_000; milliseconds++)
        {
            histogram.Record(milliseconds.Milliseconds);
        }

        Assert.InRange(histogram.Percentile(50).TotalMilliseconds, 499.5, 500.9);
        Assert.InRange(histogram.Percentile(99).TotalMilliseconds, 989.0, 991.0);
        Assert.Equal(1_000, histogram.Count);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(40)]
    [InlineData(1_000)]
    [InlineData(1_024)]
    [InlineData(1_025)]
    public void Percentiles_of_small_samples_match_HdrHistogram(int count)
    {
        var histogram = new LatencyHistogram();
        var other = new HdrHistogram.LongHistogram(36_000_000_000, 3);
        var random = new RandomStream(7);
        for (int index = 0; index < count; index++)
        {
            long units = random.NextBelow(1 << random.NextBelow(30));
            histogram.Record(new SimDuration(units * 100));
            other.RecordValue(units);
        }

        double[] percents = [0, 0.1, 50, 66.6, 90, 99, 99.9, 100];
        Assert.Equal(
            percents.Select(other.GetValueAtPercentile),
            percents.Select(percent => histogram.Percentile(percent).Nanoseconds / 100)
        );
        Assert.Equal(count, histogram.Count);
        Assert.Equal(count, histogram.Count);
    }

    [Fact]
    public void Gauge_tracks_its_maximum()
    {
        var gauge = new Gauge();
        gauge.Add(3);
        gauge.Add(4);
        gauge.Add(-6);

        Assert.Equal((1, 7), (gauge.Value, gauge.Highest));
    }

    [Fact]
    public void Same_name_returns_the_same_metric()
    {
        using var test = new TestWorld();

        test.World.Metrics.Counter("things").Add(2);

        Assert.Equal(2, test.World.Metrics.Counter("things").Value);
    }
}
