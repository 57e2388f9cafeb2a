using CsCheck;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Kernel.Tests.Metrics;

public sealed class MetricSeriesTests
{
    [Fact]
    public void Count_series_sums_any_time_window()
    {
        using var test = new TestWorld();
        CountSeries reads = test.World.Metrics.Counts("db", "reads", ("shard", "3"));
        test.Add("a", process => At(process, [50, 150, 150, 950], () => reads.Add(2)));

        test.RunTo(2.Seconds);

        Assert.Equal(8, reads.Total);
        Assert.Equal(2, reads.SumIn(Instant(0), Instant(100)));
        Assert.Equal(4, reads.SumIn(Instant(100), Instant(900)));
        Assert.Equal(0, reads.SumIn(Instant(1_000), Instant(60_000)));
        Assert.Equal("db.reads{shard=3}", reads.Identity.ToString());
    }

    [Fact]
    public void Level_series_tracks_peaks_and_time_weighted_area()
    {
        using var test = new TestWorld();
        LevelSeries queue = test.World.Metrics.Levels("db", "queue");
        int[] levels = [4, 9, 1];
        int next = 0;
        test.Add("a", process => At(process, [100, 250, 260], () => queue.Set(levels[next++])));

        test.RunTo(500.Milliseconds);
        test.World.Metrics.Settle();

        Assert.Equal([0, 4, 9, 1, 1], queue.HighestIn(Instant(0), Instant(500)));
        Assert.Equal(
            (Int128)((4 * 150_000_000) + (9 * 10_000_000) + 240_000_000),
            queue.AreaIn(Instant(0), Instant(500))
        );
    }

    [Fact]
    public void Pooled_peaks_are_the_sorted_peaks_of_all_gauges()
    {
        using var test = new TestWorld();
        LevelSeries first = test.World.Metrics.Levels("db", "queue", ("shard", "1"));
        LevelSeries second = test.World.Metrics.Levels("db", "queue", ("shard", "2"));
        int[] levels = [4, 9, 1];
        int next = 0;
        test.Add("a", process => At(process, [100, 250, 260], () => first.Set(levels[next++])));
        test.Add("b", process => At(process, [150], () => second.Set(4)));

        test.RunTo(500.Milliseconds);
        test.World.Metrics.Settle();

        Assert.Equal(
            [0, 0, 1, 1, 4, 4, 4, 4, 4, 9],
            new PooledPeaks([first, second], Instant(0), Instant(500))
        );
        Assert.Equal([1, 4, 4, 9], new PooledPeaks([first, second], Instant(200), Instant(400)));
        Assert.Empty(new PooledPeaks([first, second], Instant(900), Instant(1_000)));
    }

    [Fact]
    public void Level_that_is_constant_for_hours_is_reported_in_every_window()
    {
        using var test = new TestWorld();
        LevelSeries queue = test.World.Metrics.Levels("db", "queue");
        int[] levels = [7, 2];
        int next = 0;
        test.Add("a", process => At(process, [50, 7_200_030], () => queue.Set(levels[next++])));

        test.RunTo(7_201.Seconds);
        test.World.Metrics.Settle();

        Assert.Equal(72_011, queue.HighestIn(SimTime.Zero, SimTime.MaxValue).Count);
        Assert.Equal([7, 7, 7], queue.HighestIn(Instant(3_600_000), Instant(3_600_300)));
        Assert.Equal([7, 7, 2], queue.HighestIn(Instant(7_199_900), Instant(7_200_200)));
        Assert.Equal((Int128)7 * 102_400_000_000, queue.AreaIn(Instant(102_300), Instant(204_700)));
        Assert.Equal(2, queue.PeakIn(Instant(7_200_100), SimTime.MaxValue));
        Assert.Equal(
            (Int128)(7L * 7_199_980 + 2 * 970) * 1_000_000,
            queue.AreaIn(SimTime.Zero, SimTime.MaxValue)
        );
    }

    [Fact]
    public void Level_area_equals_the_sum_of_its_steps() =>
        Gen.Select(Gen.Int[1, 400], Gen.Int[0, 20])
            .Array[1, 30]
            .Sample(
                steps =>
                {
                    using var test = new TestWorld();
                    LevelSeries level = test.World.Metrics.Levels("a", "level");
                    long expected = 0;
                    int at = 0;
                    int value = 0;
                    test.Add("a", process =>
                    {
                        foreach ((int pause, int next) in steps)
                        {
                            expected += (long)pause * value;
                            at += pause;
                            value = next;
                            process.RunAfter(at.Milliseconds, () => level.Set(next));
                        }
                    });

                    test.RunTo(20.Seconds);
                    test.World.Metrics.Settle();

                    expected += (20_000L - at) * value;
                    Assert.Equal((Int128)expected * 1_000_000, level.AreaIn(Instant(0), Instant(20_000)));
                },
                iter: 100,
                threads: 1
            );

    [ScaledFact]
    public void Samples_are_filtered_by_time_window()
    {
        using var test = new TestWorld();
        SampleSeries latency = test.World.Metrics.Samples("api", "latency");
        test.Add("a", process =>
            At(process, [10, 20, 30, 40], () => latency.Record(process.Now - Instant(0)))
        );

        test.RunTo(1.Seconds);

        Assert.Equal([20_000_000, 30_000_000], latency.In(Instant(20), Instant(40)));
        Assert.True(latency.IsTime);
    }

    [ScaledFact]
    public void Packed_samples_round_trip_for_any_window() =>
        Gen.Select(
                Gen.Select(Gen.OneOf(Gen.Int[0, 2], Gen.Int[0, int.MaxValue]), Gen.Long).Array[0, 400],
                Gen.Int[-1, 400],
                Gen.Int[-1, 400]
            )
            .Sample(
                (samples, from, to) =>
                {
                    var log = new SampleLog(new Archive());
                    var expected = new List<(SimTime Time, long Value)>();
                    SimTime now = SimTime.Zero;
                    foreach ((int pause, long value) in samples)
                    {
                        now += pause.Nanoseconds;
                        log.Add(now, value);
                        expected.Add((now, value));
                    }

                    SimTime start = from < 0 || from >= samples.Length ? SimTime.Zero : expected[from].Time;
                    SimTime end = to < 0 || to >= samples.Length ? SimTime.MaxValue : expected[to].Time;

                    Assert.Equal(samples.Length, log.Count);
                    Assert.Equal(
                        expected.Where(one => one.Time >= start && one.Time < end).Select(one => one.Value),
                        log.ValuesBetween(start, end)
                    );
                },
                iter: TestScale.Iterations(1000),
                threads: 1
            );

    private static SimTime Instant(int milliseconds) => SimTime.Zero + milliseconds.Milliseconds;

    private static void At(ScriptedProcess process, int[] milliseconds, Action action)
    {
        foreach (int time in milliseconds)
        {
            process.RunAfter(time.Milliseconds, action);
        }
    }
}
