using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Benchmarks.Checkers;

/// <summary>Benchmarks of all messaging models on a log with twelve partitions.</summary>
internal static class LogRow
{
    private const int PartitionCount = 12;
    private const int ProducerCount = 20;
    private const int RecordsPerPoll = 500;

    /// <summary>1,000,000 records that one group polls, 500 at a time.</summary>
    public static CheckerRow Polled { get; } =
        new("log-1M", "2 s", () => PrepareCheck(Generate(1_000_000, hasEffects: false)));

    /// <summary>1,000,000 records, each with a recorded processing effect.</summary>
    public static CheckerRow WithEffects { get; } =
        new("log-1M-effects", "2 s", () => PrepareCheck(Generate(1_000_000, hasEffects: true)));

    private static Func<string> PrepareCheck(History history)
    {
        IReadOnlyList<ConsistencyModel> models = ConsistencyModels.For(history, JudgeOptions.Default);
        return () =>
        {
            // Use a copy, because the checker caches its results for each history.
            History copy = new(history.Name, history.Operations);
            IReadOnlyList<ModelVerdict> verdicts = Judge.CheckAll(copy, models, JudgeOptions.Default);
            return $"{verdicts.Count(verdict => verdict.Verdict is Verdict.Holds)} of {verdicts.Count} hold";
        };
    }

    /// <summary>
    /// Generates a history in which producers write round-robin and each partition has one consumer.
    /// </summary>
    private static History Generate(int records, bool hasEffects)
    {
        string[] names = [.. Enumerable.Range(0, PartitionCount).Select(number => $"{number}")];
        Value[] keys = [.. names.Select(Value.Of)];
        List<Value>[] unread = [.. names.Select(_ => new List<Value>())];
        long[] offsets = new long[PartitionCount];
        List<Operation> operations = [];
        for (int record = 0; record < records; record++)
        {
            int producer = record % ProducerCount;
            int partition = record / ProducerCount % PartitionCount;
            Value value = Value.Of(Value.Of(producer), Value.Of(record / ProducerCount));
            Value offset = Value.Of(offsets[partition]++);
            operations.Add(Next(producer, Functions.Send, names[partition], value, offset));
            unread[partition].Add(Value.Of(keys[partition], offset, value));
            if (
                unread[partition].Count == RecordsPerPoll
                || records - record <= ProducerCount * PartitionCount
            )
            {
                Poll(partition);
            }
        }

        return new History("log", operations.ToArray());

        Operation Next(int process, string function, string? key, Value argument, Value result) =>
            new()
            {
                Index = operations.Count,
                Process = process,
                Function = function,
                Key = key,
                Argument = argument,
                Result = result,
                Outcome = Outcome.Succeeded,
                Invoked = new SimTime(2 * operations.Count),
                Completed = new SimTime((2 * operations.Count) + 1),
                InvokedOrder = 2 * operations.Count,
                CompletedOrder = (2 * operations.Count) + 1,
            };

        void Poll(int partition)
        {
            int consumer = ProducerCount + partition;
            Value polled = Value.Of([.. unread[partition]]);
            operations.Add(Next(consumer, Functions.Poll, null, Value.Nil, polled));
            foreach (Value one in hasEffects ? unread[partition] : [])
            {
                operations.Add(Next(consumer, Functions.Effect, names[partition], one.AsList![2], Value.Nil));
            }

            operations.Add(
                Next(consumer, Functions.Settle, names[partition], Value.Of(offsets[partition]), Value.Nil)
            );
            unread[partition].Clear();
        }
    }
}
