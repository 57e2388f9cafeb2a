using Simulation.Checkers.Specials.Logs;
using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Tests.Specials.Logs;

public sealed class LongLogTests
{
    [Theory]
    [InlineData(3_000)]
    [InlineData(100_000)]
    [InlineData(long.MaxValue)]
    public void Paged_table_orders_dense_and_sparse_keys(long bound)
    {
        var random = new RandomStream(1);
        PagedTable<int> table = new(0);
        SortedDictionary<long, int> plain = [];

        for (int step = 0; step < 5_000; step++)
        {
            long number = random.NextBelow(bound) - bound / 4;
            table[number]++;
            plain[number] = plain.GetValueOrDefault(number) + 1;
        }

        Assert.Equal(plain.Select(one => (one.Key, one.Value)), table.InOrder().Where(one => one.Entry > 0));
    }

    [Fact]
    public void Lost_record_is_found_in_a_history_that_spills_to_disk()
    {
        const int lost = 1_250_001;
        History history = Recorded(count: 1_300_000, lost);

        Verdict verdict = Judge.Check(history, "at-least-once", new JudgeOptions());

        Assert.Contains(Assert.IsType<Verdict.Violated>(verdict).Operations, operation =>
            operation.Argument == Value.Of(Value.Of(0), Value.Of(lost))
        );
        Assert.Equal(1_299_999, LogAnalysis.Of(history)[0].Counts.Polled);
    }

    [Fact]
    public void Filtering_a_packed_history_matches_filtering_it_in_memory()
    {
        History packed = Recorded(count: 70_000, lost: -1);

        IReadOnlyList<Operation> polls = packed.Of([false, true]).Operations;

        Assert.IsType<PackedOperations>(polls);
        Assert.Equal(packed.InMemory().Of([false, true]).Operations, polls);
        Assert.Equal(polls, Enumerable.Range(0, polls.Count).Select(index => polls[index]));
        Assert.True(packed.Has(Functions.Poll));
        Assert.False(packed.Has(Functions.Read));
    }

    private static History Recorded(int count, int lost)
    {
        string[] partitions = ["p0", "p1", "p2"];
        var recorder = new HistoryRecorder("long");
        List<Value> unread = [];
        for (int number = 0; number < count; number++)
        {
            var value = Value.Of(Value.Of(0), Value.Of(number));
            var offset = Value.Of(number / 3);
            int send = recorder.Invoke(0, Functions.Send, partitions[number % 3], value, SimTime.Zero);
            recorder.Complete(send, Outcome.Succeeded, offset, SimTime.Zero);
            if (number != lost)
            {
                unread.Add(Value.Of(Value.Of(partitions[number % 3]), offset, value));
            }

            if ((number + 1) % 2_000 == 0)
            {
                int poll = recorder.Invoke(1, Functions.Poll, null, Value.Nil, SimTime.Zero);
                recorder.Complete(poll, Outcome.Succeeded, Value.Of([.. unread]), SimTime.Zero);
                unread.Clear();
            }
        }

        return recorder.ToHistory();
    }
}
