using Simulation.Histories;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Sessions;

/// <summary>Limits the work and the allocated bytes of long checks. Neither depends on the machine.</summary>
public sealed class ScaleTests
{
    private static readonly JudgeOptions SmallBudget = new()
    {
        ConfigurationsMax = 100_000,
        HasEvidence = false,
    };

    [SlowFact]
    public void Two_million_operations_of_20_000_sessions_need_linear_work_and_memory()
    {
        History history = new LaggingReplicas(2_000_000, Sessions: 20_000, Keys: 1_000, Lag: 100).Generate(
            seed: 1
        );

        Assert.IsType<Verdict.Holds>(Check(history, "causal", maxBytesPerOperation: 1_000));
    }

    [Theory]
    [InlineData("causal", false)]
    [InlineData("session", false)]
    [InlineData("pram", false)]
    [InlineData("causal-convergence", true)]
    public void Thousands_of_sessions_are_checked_within_a_small_budget(string model, bool lastWriterWins)
    {
        History history = new LaggingReplicas(50_000, Sessions: 3_000, Keys: 100, Lag: 100)
        {
            LastWriterWins = lastWriterWins,
        }.Generate(seed: 1);

        Assert.IsType<Verdict.Holds>(Check(history, model, maxBytesPerOperation: 2_000));
    }

    [Theory]
    [InlineData("causal")]
    [InlineData("causal-convergence")]
    [InlineData("sequential")]
    public void A_violation_at_the_end_of_a_long_history_is_found_within_a_small_budget(string model)
    {
        Operation[] operations =
        [
            .. new LaggingReplicas(50_000, Sessions: 3_000, Keys: 100, Lag: 0).Generate(seed: 1).Operations,
        ];
        Operation write = operations.First(operation => operation.Function == Functions.Write);
        Operation read = operations.Last(operation => operation.Function == Functions.Read);
        operations[read.Index] = read with { Process = write.Process, Key = write.Key, Result = Value.Nil };

        Assert.IsType<Verdict.Violated>(
            Check(new History("lost write", operations), model, maxBytesPerOperation: 2_000)
        );
    }

    [SlowTheory]
    [InlineData("causal")]
    [InlineData("causal-convergence")]
    public void Quadratic_work_is_unknown_until_the_budget_covers_it(string model)
    {
        // Every reader depends on all writes of client 1, and then misses the earlier write of client 0.
        const int Count = 2_500;
        List<Operation> operations = [];
        void Add(int session, string key, bool isWrite, Value value) =>
            operations.Add(LaggingReplicas.ToOperation(operations.Count, session, key, isWrite, value));
        Add(0, "x", isWrite: true, Value.Of(0));
        Add(0, "y", isWrite: false, Value.Nil);
        for (int value = 1; value <= Count; value++)
        {
            Add(1, "y", isWrite: true, Value.Of(value));
        }

        for (int reader = 2; reader < Count; reader++)
        {
            Add(reader, "y", isWrite: false, Value.Of(Count));
            Add(reader, "x", isWrite: false, Value.Nil);
        }

        History history = new("partition", operations);

        Verdict verdict = Judge.Check(history, model, SmallBudget with { ConfigurationsMax = 1 });

        Assert.Contains(
            "exceeds the budget",
            Assert.IsType<Verdict.Undecided>(verdict).Reason,
            StringComparison.Ordinal
        );
        Assert.IsType<Verdict.Holds>(Judge.Check(history, model, JudgeOptions.Default));
    }

    [Fact]
    public void Repeated_values_do_not_take_quadratic_memory()
    {
        History history = new LaggingReplicas(50_000, Sessions: 10, Keys: 1, Lag: 0) { Values = 2 }.Generate(
            seed: 1
        );

        Assert.IsType<Verdict.Holds>(Check(history, "causal", maxBytesPerOperation: 2_000));
    }

    [Fact]
    public void A_cycle_early_in_a_long_session_shrinks_to_a_small_counterexample()
    {
        History history = new LaggingReplicas(20_000, Sessions: 1, Keys: 1, Lag: 0).Generate(seed: 1);
        Operation[] operations = [.. history.Operations];
        Operation[] writes = Array.FindAll(operations, operation => operation.Function == Functions.Write);
        Operation[] pair = writes
            .Chunk(2)
            .First(two => two[1].Index == two[0].Index + 1 && operations[two[1].Index + 1].OnlyReads);
        operations[pair[0].Index] = pair[0] with { Argument = pair[1].Argument };
        operations[pair[1].Index] = pair[1] with { Argument = pair[0].Argument };

        Verdict verdict = Judge.Check(
            history with
            {
                Operations = operations,
            },
            "causal",
            SmallBudget with
            {
                HasEvidence = true,
            }
        );

        Assert.Equal(3, Assert.IsType<Verdict.Violated>(verdict).Operations.Count);
    }

    private static Verdict Check(History history, string model, int maxBytesPerOperation)
    {
        long before = GC.GetAllocatedBytesForCurrentThread();
        Verdict verdict = Judge.Check(history, model, SmallBudget);
        long allocated = GC.GetAllocatedBytesForCurrentThread() - before;
        Assert.InRange(allocated / history.Operations.Count, 0, maxBytesPerOperation);
        return verdict;
    }
}
