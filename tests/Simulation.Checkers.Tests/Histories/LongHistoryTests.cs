using Simulation.Histories;
using Simulation.Histories.Writing;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Tests.Histories;

public sealed class LongHistoryTests
{
    /// <summary>Large enough to be archived, and not a multiple of the page size.</summary>
    private const int Length = 131_405;

    private static readonly Value[] Values =
    [
        Value.Nil,
        Value.Of(0),
        Value.Of(long.MinValue),
        Value.Of(long.MaxValue),
        Value.Of((1L << 60) - 1),
        Value.Of(1L << 60),
        Value.Of(""),
        Value.Of("k3"),
        Value.Of("h\u00e9 \ud800 \n"),
        Value.Of([]),
        Value.Of(Value.Nil, Value.Of(3), Value.Of(Value.Of("k1"), Value.Of(-1))),
        Value.Of([.. Enumerable.Range(0, 1_000).Select(number => Value.Of(number))]),
    ];

    [Fact]
    public void Packed_history_returns_the_recorded_operations()
    {
        (HistoryRecorder recorder, Operation[] expected) = Record();

        History history = recorder.ToHistory();

        Assert.IsNotType<Operation[]>(history.Operations);
        Assert.Equal(Length, history.Operations.Count);
        Assert.True(history.Operations.SequenceEqual(expected));
        Assert.Equal(expected[70_000], history.Operations[70_000]);
        Assert.Equal(expected[^1], history.Operations[^1]);
        Assert.True(history.InMemory().Operations.SequenceEqual(expected));
        Assert.Throws<ArgumentOutOfRangeException>(() => history.Operations[Length]);
    }

    [Fact]
    public void Borrowed_operations_are_intact_after_Keep()
    {
        (HistoryRecorder recorder, Operation[] expected) = Record();
        bool[] odd = [.. Enumerable.Range(0, expected.Max(one => one.Process) + 1).Select(int.IsOddInteger)];
        History part = recorder.ToHistory().Of(odd);

        Operation[] kept = [.. part.Lend().Select(operation => operation.Keep())];

        Assert.True(kept.SequenceEqual(expected.Where(operation => odd[operation.Process])));
        Assert.Equal(kept.Length, part.Operations.Count);
        Assert.Equal(kept[40_000], part.Operations[40_000]);
    }

    [Fact]
    public void Operations_before_a_time_are_counted_at_page_boundaries_and_with_a_filter()
    {
        (HistoryRecorder recorder, Operation[] expected) = Record();
        bool[] odd = [.. Enumerable.Range(0, expected.Max(one => one.Process) + 1).Select(int.IsOddInteger)];
        History whole = recorder.ToHistory();
        History part = whole.Of(odd);

        Assert.All(
            from index in new[] { 0, 511, 512, 513, 70_000, 131_072, Length - 1 }
            from offset in new[] { 0, 1 }
            select expected[index].Invoked + new SimDuration(offset),
            time =>
            {
                Assert.Equal(expected.Count(one => one.Invoked < time), whole.CountBefore(time));
                Assert.Equal(
                    expected.Count(one => one.Invoked < time && odd[one.Process]),
                    part.CountBefore(time)
                );
            }
        );
    }

    [Fact]
    public void Unpacked_history_returns_the_recorded_operations()
    {
        (HistoryRecorder recorder, Operation[] expected) = Record(isPacked: false);

        Assert.True(Assert.IsType<Operation[]>(recorder.ToHistory().Operations).SequenceEqual(expected));
    }

    [SlowFact]
    public void Packed_history_serializes_like_an_in_memory_history()
    {
        (HistoryRecorder recorder, Operation[] expected) = Record();

        string text = HistoryJsonl.ToText(recorder.ToHistory());

        Assert.True(text == HistoryJsonl.ToText(new History("long", expected)));
    }

    [Fact]
    public void History_can_be_sliced_by_time_range()
    {
        (HistoryRecorder recorder, Operation[] expected) = Record();
        foreach ((int first, int after) in ((int, int)[])[(0, 700), (65_000, 66_000), (131_000, Length - 1)])
        {
            History part = recorder.ToHistory(expected[first].Invoked, expected[after].Invoked);

            Assert.True(part.Operations.SequenceEqual(expected[first..after]));
        }
    }

    /// <summary>The two ends of a sliding window advance in turn. Deserializing a page again would allocate.</summary>
    [Fact]
    public void Ranges_that_are_read_in_turn_deserialize_each_page_once()
    {
        (HistoryRecorder recorder, Operation[] expected) = Record();
        History history = recorder.ToHistory();
        IEnumerable<Operation> early = history.InvokedIn(expected[100].Invoked, expected[2_100].Invoked);
        IEnumerable<Operation> late = history.InvokedIn(expected[70_000].Invoked, expected[72_000].Invoked);

        long start = GC.GetAllocatedBytesForCurrentThread();
        Operation[] consecutive = [.. early, .. late];
        long middle = GC.GetAllocatedBytesForCurrentThread();
        (Operation, Operation)[] inTurn = [.. early.Zip(late)];
        long end = GC.GetAllocatedBytesForCurrentThread();

        Assert.Equal([.. expected[100..2_100], .. expected[70_000..72_000]], consecutive);
        Assert.Equal(expected[100..2_100].Zip(expected[70_000..72_000]), inTurn);
        Assert.InRange(end - middle, 0, 2 * (middle - start));
    }

    [Fact]
    public void Packed_history_supports_concurrent_readers()
    {
        (HistoryRecorder recorder, Operation[] expected) = Record();
        IReadOnlyList<Operation> operations = recorder.ToHistory().Operations;

        Parallel.For(0, 8, thread =>
        {
            for (int index = thread; index < Length; index += 97)
            {
                Assert.Equal(expected[index], operations[index]);
            }
        });
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(5)]
    public void Long_ground_truth_log_round_trips(int numberedReplicas)
    {
        var truth = new GroundTruth();
        var copies = new Dictionary<(int, string), int>();
        var applied = new List<Applied>();
        var observed = new List<Observed>();
        for (int number = 0; number < Length; number++)
        {
            var change = new Applied(
                SimTime.Zero + (number / 3).Microseconds,
                number % 5,
                $"k{number % 1_001}",
                number % 7 == 0 ? Applied.Nothing : number,
                number % 11 == 0 ? Applied.Nothing : number - 9,
                number % 2 == 0
            );
            applied.Add(change);
            (SimTime time, int replica, string key, int write, int replaced, bool isAcceptance) = change;
            if (replica < numberedReplicas)
            {
                int copy = copies[(replica, key)] = copies.TryGetValue((replica, key), out int known)
                    ? known
                    : truth.Log.AddCopy(replica, key);
                truth.Log.Apply(time, copy, write, replaced, isAcceptance);
            }
            else
            {
                truth.Apply(time, replica, key, write, replaced, isAcceptance);
            }

            observed.Add(new Observed(number / 4, number % 4, number % 13 - 1));
            truth.Observe(number / 4, number % 4, number % 13 - 1);
        }

        Assert.True(truth.Changes.SequenceEqual(applied));
        Assert.True(truth.Observations.SequenceEqual(observed));
        Assert.Equal(applied[1_000], truth.Changes[1_000]);
        Assert.Equal(applied[^1], truth.Changes[^1]);
        foreach (int count in (int[])[0, 700, 70_001, Length])
        {
            IEnumerable<Shown> last = applied
                .Take(count)
                .GroupBy(change => (change.Replica, change.Key), change => change.Write)
                .Select(copy => new Shown(copy.Key.Replica, copy.Key.Key, copy.Last()));

            Assert.True(
                last.Where(IsWrite).ToHashSet().SetEquals(truth.Log.ShownAfter(count).Where(IsWrite))
            );
        }

        Assert.Equal(70_002, truth.Log.CountUntil(applied[70_000].Time));

        static bool IsWrite(Shown shown) => shown.Write != Applied.Nothing;
    }

    /// <summary>
    /// Records a history with every kind of value and outcome, and returns the expected operations.
    /// </summary>
    private static (HistoryRecorder Recorder, Operation[] Expected) Record(bool isPacked = true)
    {
        var random = new RandomStream(3);
        var recorder = new HistoryRecorder("long") { IsPacked = isPacked };
        var expected = new Operation[Length];
        var open = new Queue<int>();
        SimTime now = SimTime.Zero;
        int order = 0;
        for (int index = 0; index < Length; index++)
        {
            now += (1 + random.NextBelow(500_000)).Nanoseconds;
            string? key = index % 10 == 0 ? null : $"k{random.NextBelow(index % 2 == 0 ? 50 : 200_000)}";
            Value argument = Values[random.NextBelow(Values.Length)];
            expected[index] = new Operation
            {
                Index = index,
                Process = index % 200,
                Function = index % 3 == 0 ? Functions.Write : Functions.Read,
                Key = key,
                Argument = argument,
                Invoked = now,
                InvokedOrder = order++,
                CompletedOrder = int.MaxValue,
            };
            recorder.Invoke(index % 200, expected[index].Function, key, argument, now);
            open.Enqueue(index);
            if (open.Count > random.NextBelow(100))
            {
                int ended = open.Dequeue();
                if (ended % 50_000 != 7)
                {
                    expected[ended] = End(recorder, expected[ended], random, now, order++);
                }
            }
        }

        return (recorder, expected);
    }

    private static Operation End(
        HistoryRecorder recorder,
        Operation operation,
        RandomStream random,
        SimTime now,
        int order
    )
    {
        var outcome = (Outcome)random.NextBelow(3);
        Value result = Values[random.NextBelow(Values.Length)];
        string? error = outcome == Outcome.Succeeded ? null : $"reason {random.NextBelow(4)}";
        recorder.Complete(operation.Index, outcome, result, now, error);
        return operation with
        {
            Outcome = outcome,
            Result = result,
            Error = error,
            Completed = now,
            CompletedOrder = outcome == Outcome.Lost ? int.MaxValue : order,
        };
    }
}
