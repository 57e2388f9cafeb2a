using CsCheck;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Platform.Pipelines.Streams;

namespace Simulation.Platform.Tests.Pipelines.Streams;

public sealed class StreamPartTests
{
    [Fact]
    public void Snapshot_starts_when_barriers_arrive_on_all_inputs()
    {
        var alignment = new BarrierAlignment(inputs: 3, blocksInputs: true);

        Assert.False(alignment.OnBarrier(0, 1));
        Assert.False(alignment.OnBarrier(2, 1));
        Assert.True(alignment.IsBlocked(0));
        Assert.False(alignment.IsBlocked(1));
        Assert.True(alignment.OnBarrier(1, 1));
        Assert.False(alignment.IsBlocked(0));
    }

    [Fact]
    public void Watermark_is_the_minimum_over_active_inputs()
    {
        var clock = new CombinedWatermark(inputs: 3);

        Assert.False(clock.Update(0, 50));
        Assert.False(clock.Update(1, 20));
        Assert.True(clock.Update(2, 30));
        Assert.Equal(20, clock.Watermark);
        Assert.True(clock.Update(1, CombinedWatermark.IdleMarker));
        Assert.Equal(30, clock.Watermark);
        Assert.False(clock.Update(1, 10));
        Assert.Equal(30, clock.Watermark);
    }

    [Theory]
    [InlineData(7, 10, 0)]
    [InlineData(10, 10, 10)]
    [InlineData(-1, 10, -10)]
    [InlineData(-10, 10, -10)]
    [InlineData(-11, 10, -20)]
    public void Window_start_rounds_down_for_negative_timestamps(long time, long length, long start) =>
        Assert.Equal(start, WindowCounter.WindowStartOf(time, length));

    [Fact]
    public void Window_fires_at_its_end_and_again_for_records_within_allowed_lateness()
    {
        var book = new WindowCounter(10.Seconds, lateness: 5.Seconds);

        Assert.Equal(0, book.Add(Records((3, 7), (8, 7), (12, 7))));
        book.Advance(10.Seconds.Nanoseconds);
        WindowResult first = Assert.Single(book.TakeResults());
        Assert.Equal(0, book.Add(Records((4, 7))));
        WindowResult again = Assert.Single(book.TakeResults());
        book.Advance(15.Seconds.Nanoseconds);

        Assert.Equal((0, 7, 2, 2), (first.Window, first.Key, first.Total, first.New));
        Assert.Equal((0, 7, 3, 1), (again.Window, again.Key, again.Total, again.New));
        Assert.Equal(1, book.Add(Records((4, 7))));
        Assert.Empty(book.TakeResults());
    }

    [Fact]
    public void Window_state_restored_from_a_snapshot_gives_the_same_results()
    {
        var book = new WindowCounter(10.Seconds, SimDuration.Zero);
        book.Add(Records((3, 7), (12, 8)));
        book.Advance(5.Seconds.Nanoseconds);

        var other = new WindowCounter(10.Seconds, SimDuration.Zero);
        other.Restore(book.ToValue());
        foreach (WindowCounter one in (WindowCounter[])[book, other])
        {
            one.Add(Records((14, 8)));
            one.Advance(20.Seconds.Nanoseconds);
        }

        Assert.Equal(book.TakeResults(), other.TakeResults());
    }

    /// <summary>
    /// For any interleaving, in-flight data never exceeds the buffer count and no sender is starved.
    /// </summary>
    [Fact]
    public void Credit_based_flow_control_bounds_in_flight_buffers() =>
        Gen.Select(Gen.Int[1, 4], Gen.Int[1, 3], Gen.Int[0, 5], Gen.Int[0, 1_000].Array[200])
            .Sample(
                (inputs, own, floating, steps) =>
                {
                    var book = new CreditTracker(
                        inputs,
                        new BufferOptions { PerChannel = own, Floating = floating }
                    );
                    int[] credit = [.. Enumerable.Repeat(own, inputs)];
                    Queue<int> filled = new();
                    foreach (int step in steps)
                    {
                        int input = step % inputs;
                        if (credit[input] > 0)
                        {
                            credit[input]--;
                            filled.Enqueue(input);
                            credit[input] += book.OnBufferReceived(input, waiting: step / inputs % 7);
                        }
                        else if (filled.TryDequeue(out int emptied))
                        {
                            (int other, int given) = book.OnBufferFreed(emptied);
                            credit[other] += given;
                        }

                        Assert.InRange(credit.Sum() + filled.Count, 0, own * inputs + floating);
                        Assert.True(credit[input] > 0 || filled.Count > 0);
                    }
                },
                iter: 200
            );

    [Fact]
    public void Generated_log_replays_the_same_records_from_any_position()
    {
        var options = new SourceOptions { Delay = new Exponential(1_000_000_000) };
        GeneratedLog Open() => new(options, 1, new RandomStream(5), new QuietTimes());
        List<SourceRecord> all = Read(Open(), 0, 1_000);

        List<SourceRecord> rest = Read(Open(), all[499].Position + 1, 500);

        Assert.Equal(all[500..], rest);
        Assert.True(all.Zip(all.Skip(1)).All(pair => pair.First.AppendTime <= pair.Second.AppendTime));
    }

    [Fact]
    public void Idle_partition_produces_no_records()
    {
        var quiet = new QuietTimes();
        quiet.Begin(SimTime.Zero + 1.Seconds);
        quiet.End(SimTime.Zero + 2.Seconds);

        List<SourceRecord> all = Read(
            new GeneratedLog(new SourceOptions(), 0, new RandomStream(1), quiet),
            0,
            600
        );

        Assert.Contains(all, record => record.AppendTime < 1_000_000_000);
        Assert.Contains(all, record => record.AppendTime > 2_000_000_000);
        Assert.DoesNotContain(all, record => record.AppendTime is > 1_000_000_000 and < 2_000_000_000);
    }

    private static List<SourceRecord> Read(GeneratedLog log, long position, int count)
    {
        List<SourceRecord> read = [];
        log.Read(ref position, SimTime.Zero + 100.Seconds, count, (in SourceRecord record) =>
            read.Add(record)
        );
        return read;
    }

    private static RecordBuffer Records(params (int Second, long Key)[] records) =>
        new(
            [.. records.Select(record => record.Second.Seconds.Nanoseconds)],
            [.. records.Select(record => record.Key)],
            names: null,
            records.Length
        );
}
