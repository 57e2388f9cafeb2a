using Simulation.Testing;

namespace Simulation.Checkers.Tests.Transactions.Registers;

public sealed class VerdictTests
{
    [Fact]
    public void Lost_update_is_explained_with_its_cycle()
    {
        var history = TransactionLanguage.Parse(
            """
            c1 x:=1 ok 0..1
            c2 x=1 x:=2 ok 2..5
            c3 x=1 x:=3 ok 3..6
            c4 x=3 y:=1 ok 7..8
            """
        );

        var violated = Assert.IsType<Verdict.Violated>(
            Judge.Check(history, "snapshot-isolation", JudgeOptions.Default)
        );

        Assert.Equal([0, 1, 2], violated.Operations.Select(operation => operation.Index));
        Assert.All(violated.Edges.Zip([.. violated.Edges.Skip(1), violated.Edges[0]]), pair =>
            Assert.Equal(pair.First.Target, pair.Second.Source)
        );
        Assert.Contains("T1 wrote x=2 before T2 wrote x=3", violated.Because, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("c3 x=1 x=2 x=3 ok 9..10", true)]
    [InlineData("c3 x=1 x=2 x=1 ok 9..10", false)]
    public void Monotonic_view_forbids_reading_an_older_version_again(string reads, bool holds)
    {
        var history = TransactionLanguage.Parse(
            $"""
            c1 x:=1 ok 0..9
            c2 x:=2 ok 0..9
            c4 x:=3 ok 0..9
            {reads}
            """
        );

        Verdict verdict = Judge.Check(history, "monotonic-view", JudgeOptions.Default);

        Assert.Equal(holds, verdict is Verdict.Holds);
    }

    [Fact]
    public void Every_possible_writer_of_a_repeated_value_is_tried()
    {
        var history = TransactionLanguage.Parse(
            """
            c1 x:=1 ok 0..1
            c2 x:=2 ok 2..3
            c3 x:=1 ok 4..5
            c4 x=1 ok 6..7
            """
        );

        Verdict verdict = Judge.Check(history, "strict-serializable", JudgeOptions.Default);

        Assert.IsType<Verdict.Holds>(verdict);
    }

    [Theory]
    [InlineData("serializable", "strong-session-serializable")]
    [InlineData("snapshot-isolation", "strong-session-snapshot-isolation")]
    public void Model_holds_even_if_its_strong_session_variant_is_violated(string model, string withSessions)
    {
        var history = TransactionLanguage.Parse(
            """
            c1 x:=1 ok 0..1
            c1 x=nil ok 2..3
            c2 y:=1 ok 4..5
            c3 y:=2 ok 6..7
            """
        );

        Verdict verdict = Judge.Check(history, model, JudgeOptions.Default);

        Assert.IsType<Verdict.Holds>(verdict);
        Assert.IsType<Verdict.Violated>(Judge.Check(history, withSessions, JudgeOptions.Default));
    }

    [Fact]
    public void Exhausted_budget_gives_an_undecided_verdict()
    {
        var history = TransactionLanguage.Parse(
            """
            c1 x=nil y:=1 ok 0..5
            c2 y=nil x:=1 ok 1..6
            """
        );

        Verdict verdict = Judge.Check(
            history,
            "serializable",
            JudgeOptions.Default with
            {
                ConfigurationsMax = 0,
            }
        );

        Assert.IsType<Verdict.Undecided>(verdict);
    }

    [Fact]
    public void Real_time_model_is_undecided_without_real_time_order()
    {
        var history = TransactionLanguage.Parse("c1 x:=1 ok 0..1\nc2 x=nil ok 2..3") with
        {
            HasRealTime = false,
        };

        Verdict verdict = Judge.Check(history, "strict-serializable", JudgeOptions.Default);

        Assert.Contains(
            "real-time order",
            Assert.IsType<Verdict.Undecided>(verdict).Reason,
            StringComparison.Ordinal
        );
    }
}
