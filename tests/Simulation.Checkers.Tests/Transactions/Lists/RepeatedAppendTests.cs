using Simulation.Histories;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Transactions.Lists;

public sealed class RepeatedAppendTests
{
    [Theory]
    [InlineData("c1 x+=1 ok 0..1; c2 x+=1 ok 2..3; c3 x=[1,1] ok 4..5", "strict-serializable", null)]
    [InlineData("c1 x+=1 ok 0..1; c2 x+=1 ok 2..3; c3 x=[1] ok 4..5", "serializable", null)]
    [InlineData(
        "c1 x+=1 ok 0..1; c2 x+=1 ok 2..3; c3 x=[1] ok 4..5",
        "strict-serializable",
        "G-single-realtime"
    )]
    [InlineData(
        "c1 x+=1 ok 0..1; c2 x+=1 ok 2..3; c3 x=[1,1,1] ok 4..5",
        "read-uncommitted",
        "duplicate-elements"
    )]
    [InlineData("c1 x+=1 ok 0..1; c2 x+=1 refused 2..3; c3 x=[1] ok 4..5", "strict-serializable", null)]
    [InlineData("c1 x+=1 refused 0..1; c2 x+=1 refused 2..3; c3 x=[1] ok 4..5", "read-committed", "G1a")]
    [InlineData("c1 x+=1 x+=1 x=[1,1] ok 0..1; c2 x=[1,1] ok 2..3", "strict-serializable", null)]
    [InlineData("c1 x+=1 x+=1 ok 0..1; c2 x=[1] ok 2..3", "read-atomic", "G1b")]
    [InlineData(
        "c1 x+=1 ok 0..1; c2 x+=1 y+=2 ok 2..3; c3 y=[2] x=[] ok 4..5",
        "read-atomic",
        "fractured-read"
    )]
    public void Repeated_append_is_checked_under_every_interpretation(
        string text,
        string model,
        string? anomaly
    )
    {
        History history = TransactionLanguage.Parse(text.Replace("; ", "\n", StringComparison.Ordinal));

        Verdict verdict = Judge.Check(history, model, JudgeOptions.Default);

        Assert.Equal(anomaly, (verdict as Verdict.Violated)?.Anomaly);
        Assert.True(anomaly is not null || verdict is Verdict.Holds, $"{verdict}");
        Assert.All((verdict as Verdict.Violated)?.Operations ?? [], operation =>
            Assert.Same(history.Operations[operation.Index], operation)
        );
    }

    [Fact]
    public void Too_many_interpretations_report_only_anomalies_common_to_all()
    {
        string appends = string.Join(
            '\n',
            Enumerable.Range(0, 12).Select(i => $"c{i} x+=1 ok {2 * i}..{(2 * i) + 1}")
        );
        string ones = string.Join(',', Enumerable.Repeat(1, 9));
        History open = TransactionLanguage.Parse($"{appends}\nc20 x=[{ones}] ok 40..41");
        History wrong = TransactionLanguage.Parse($"{appends}\nc20 x=[{ones},7] ok 40..41");

        Assert.IsType<Verdict.Undecided>(Judge.Check(open, "serializable", JudgeOptions.Default));
        Assert.Equal(
            "thin-air-read",
            Assert.IsType<Verdict.Violated>(Judge.Check(wrong, "serializable", JudgeOptions.Default)).Anomaly
        );
    }

    [Fact]
    public void Lists_may_contain_strings_and_negative_numbers()
    {
        History history = TransactionLanguage.Parse("c1 x+=1 ok 0..1\nc2 x=[1] ok 2..3");
        Value[] elements = [Value.Of("one"), Value.Of(-1)];
        foreach (Value element in elements)
        {
            Operation[] operations =
            [
                history.Operations[0] with
                {
                    Result = Value.Of(Value.Of(Value.Of(Functions.StepAppend), Value.Of("x"), element)),
                },
                history.Operations[1] with
                {
                    Result = Value.Of(
                        Value.Of(Value.Of(Functions.StepRead), Value.Of("x"), Value.Of((Value[])[element]))
                    ),
                },
            ];

            Assert.IsType<Verdict.Holds>(
                Judge.Check(
                    history with
                    {
                        Operations = operations,
                    },
                    "strict-serializable",
                    JudgeOptions.Default
                )
            );
        }
    }
}
