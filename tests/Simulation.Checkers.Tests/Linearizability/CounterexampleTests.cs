using Simulation.Checkers.Linearizability;
using Simulation.Checkers.Specifications;
using Simulation.Histories;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Linearizability;

public sealed class CounterexampleTests
{
    [Theory]
    [InlineData(
        "stale-read",
        """
            c1 write x=7 ok 0..1
            c2 write x=8 ok 2..3
            c3 read x=7 ok 4..5
            c4 read y=nil ok 4..5
            """
    )]
    [InlineData(
        "new-old-inversion",
        """
            c1 write x=7 ok 0..1
            c9 write x=8 ok 2..20
            c2 read x=8 ok 3..4
            c3 read x=7 ok 5..6
            c4 read x=8 ok 7..9
            """
    )]
    [InlineData(
        "thin-air-read",
        """
            c1 write x=7 ok 0..1
            c2 read x=9 ok 2..3
            """
    )]
    [InlineData(
        "future-read",
        """
            c2 read x=9 ok 2..3
            c1 write x=9 ok 4..5
            """
    )]
    [InlineData(
        "lost-update",
        """
            c1 write x=1 ok 0..1
            c2 cas x=1>2 ok 2..6
            c3 cas x=1>3 ok 3..5
            c4 read x=3 ok 7..8
            """
    )]
    [InlineData(
        "stale-initial-read",
        """
            c1 write x=1 ok 0..1
            c2 read x=nil ok 2..3
            """
    )]
    [InlineData(
        "repeated-values",
        """
            c1 write x=1 ok 0..1
            c2 write x=2 ok 2..3
            c1 write x=1 ok 4..5
            c3 write x=2 lost 4..
            c2 cas x=1>3 ok 6..7
            c3 read x=2 ok 8..9
            c4 read x=1 ok 10..11
            """
    )]
    [InlineData(
        "lost-append",
        """
            c1 append x=a ok 0..1
            c2 append x=b ok 2..3
            c3 get x=b ok 4..5
            """
    )]
    public void Violation_is_explained_with_its_witness_operations(string name, string text)
    {
        History history = HistoryLanguage.Parse(text);

        Verdict verdict = Judge.Check(history, "linearizable", JudgeOptions.Default);

        Verdict.Violated violated = Assert.IsType<Verdict.Violated>(verdict);
        string explanation =
            $"{violated.Anomaly}\n{violated.Because}\n"
            + $"operations {string.Join(", ", violated.Operations.Select(operation => operation.Index))}\n";
        Assert.Equal(Golden.Expected("counterexamples/" + name, explanation), explanation);
    }

    [Theory]
    [InlineData("linearizable", "write x=7")]
    [InlineData("linearizable", "cas x=1>7")]
    [InlineData("sequential", "write x=7")]
    [InlineData("causal", "write x=7")]
    public void A_read_of_a_failed_write_names_that_write(string model, string write)
    {
        History history = HistoryLanguage.Parse(
            $"c3 write y=7 refused 0..1\nc1 {write} refused 1..2\nc2 read x=7 ok 3..4"
        );

        Verdict.Violated violated = Assert.IsType<Verdict.Violated>(
            Judge.Check(history, model, JudgeOptions.Default)
        );

        Assert.Equal([1, 2], violated.Operations.Select(operation => operation.Index));
        Assert.EndsWith(
            "of 7 by client 1 (1ms to 2ms) is recorded as failed",
            violated.Because,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_read_is_not_paired_with_a_write_that_began_after_it()
    {
        History history = HistoryLanguage.Parse(
            "c0 write x=7 ok 1..2\nc1 read x=7 ok 3..4\nc2 write x=7 ok 50..53\nc3 read x=nil ok 51..52"
        );

        Verdict.Violated violated = Assert.IsType<Verdict.Violated>(
            Judge.Check(history, "linearizable", JudgeOptions.Default)
        );

        Assert.Contains(
            "although client 0 wrote x = 7 (1ms to 2ms)",
            violated.Because,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Search_that_exceeds_its_budget_reports_its_progress()
    {
        History history = HistoryLanguage.Parse(
            string.Join(
                '\n',
                Enumerable
                    .Range(0, 60)
                    .Select(i =>
                        $"c{i} {(i % 3 == 0 ? $"read x={i / 3 % 2}" : $"write x={i % 2}")} ok {i / 6}..{9 + i / 6}"
                    )
            )
        );

        Verdict verdict = LinearizabilityChecker.Check(
            history,
            SpecificationCatalog.All.Single(one => one.Name == "register"),
            FailedCas.DidNotHappen,
            configurationsMax: 10
        );

        Verdict.Undecided undecided = Assert.IsType<Verdict.Undecided>(verdict);
        Assert.Contains(
            "the budget of 10 configurations ran out on x; the first ",
            undecided.Reason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Failed_CAS_is_a_violation_only_if_it_counts_as_an_observation()
    {
        const string Text = """
            c1 write x=1 ok 0..1
            c2 cas x=1>2 refused 2..3
            c3 read x=1 ok 4..5
            """;

        Verdict observed = Judge.Check(
            HistoryLanguage.Parse(Text, FailedCas.ObservedDifference),
            "linearizable",
            JudgeOptions.Default
        );
        Verdict refused = Judge.Check(HistoryLanguage.Parse(Text), "linearizable", JudgeOptions.Default);

        Assert.IsType<Verdict.Violated>(observed);
        Assert.IsType<Verdict.Holds>(refused);
    }
}
