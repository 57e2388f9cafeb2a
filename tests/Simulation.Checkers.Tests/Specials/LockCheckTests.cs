using Simulation.Histories;
using Simulation.Histories.Reading;
using Simulation.Histories.Writing;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Specials;

/// <summary>In these histories, <c>x=a>1</c> is an operation of owner a on lock x with the result 1.</summary>
public sealed class LockCheckTests
{
    private const string First = "c1 acquire x=a>1 ok 0..1;";
    private const string Both = First + "c2 acquire x=b>2 ok 4..5;";
    private const string Third = ";c3 acquire x=c>3 ok 10..11;";

    [Theory]
    [InlineData(Both + "c1 release x=a refused 8..9", "two-holders")]
    [InlineData(Both + "c3 renew x=a lost 8..", "two-holders")]
    [InlineData("c1 acquire x ok 0..1;c2 acquire x ok 2..3;c1 release x ok 4..5", "two-holders")]
    [InlineData(First + "c2 acquire x=b>2 ok 2..5;c1 release x=a ok 3..9", "holds")]
    [InlineData(First + "c2 acquire x=b refused 2..3;c1 release x=a ok 4..5", "holds")]
    [InlineData(First + "c2 acquire x=b lost 2..;c1 release x=a ok 4..5", "unknown")]
    [InlineData(First + "c2 acquire y=b>1 ok 2..3;c1 release x=a ok 4..5", "unknown")]
    [InlineData(Both + "c1 release x=a ok 2..3", "unknown")]
    [InlineData("c1 write x=1 ok 0..1", "unknown")]
    public void Mutual_exclusion_compares_holding_periods(string history, string expected) =>
        AssertVerdict("mutually-exclusive", history, expected);

    [Theory]
    [InlineData("c2 W=b ok 6..7;c1 W=a ok 8..9", "stale-write")]
    [InlineData("c2 W=b ok 6..7;c1 W=a refused 8..9", "holds")]
    [InlineData("c1 W=a ok 6..7;c2 W=b ok 8..9", "holds")]
    [InlineData("c1 W=a>b ok 2..9;c2 W=b>none ok 6..7", "stale-write")]
    [InlineData("c1 W=a>none ok 2..9;c2 W=b>a ok 6..7", "holds")]
    [InlineData("c1 W=a ok 2..9;c2 W=b ok 6..7", "unknown")]
    [InlineData("c1 W=a lost 2..;c2 W=b>none ok 6..7" + Third + "c3 W=c>a ok 12..13", "stale-write")]
    [InlineData("c1 W=a lost 2..;c2 W=b>a ok 6..7" + Third + "c3 W=c>b ok 12..13", "holds")]
    [InlineData("c2 W=b ok 6..7", "unknown")]
    [InlineData("c1 W=a ok 2..3;c2 W=b ok 6..7;c3 W=c ok 8..9", "unknown")]
    public void Fencing_compares_writes_with_grants(string writes, string expected) =>
        AssertVerdict("fenced", Both + writes, expected);

    [Theory]
    [InlineData("c1 acquire x=a>7 ok 0..1;c2 acquire x=b>1 ok 2..3", "stale-write")]
    [InlineData("c1 acquire x=a>1 ok 0..4;c2 acquire x=b>2 ok 2..3", "stale-write")]
    [InlineData("c1 acquire x=a>2 ok 0..4;c2 acquire x=b>1 ok 2..3", "holds")]
    public void Tokens_order_only_concurrent_grants(string grants, string expected) =>
        AssertVerdict("fenced", grants + ";c2 W=b ok 6..7;c1 W=a ok 8..9", expected);

    /// <summary>Checks a history before and after an export.</summary>
    private static void AssertVerdict(string model, string text, string expected)
    {
        History history = HistoryLanguage.Parse(
            text.Replace(';', '\n').Replace("W=", "guarded-write x=", StringComparison.Ordinal)
        );
        history = history with { Operations = [.. history.Operations.Select(WithResult)] };
        History exported = HistoryReader.Read("locks.jsonl", HistoryJsonl.ToText(history)).Histories[0];

        Assert.All([history, exported], one =>
            Assert.Equal(expected, NameOf(Judge.Check(one, model, new JudgeOptions())))
        );
    }

    private static Operation WithResult(Operation operation) =>
        operation.Argument.Items is [Value owner, Value result]
            ? operation with
            {
                Argument = owner,
                Result = result,
            }
            : operation;

    private static string NameOf(Verdict verdict) =>
        verdict switch
        {
            Verdict.Violated violated => violated.Anomaly,
            Verdict.Holds => "holds",
            _ => "unknown",
        };
}
