using System.Text;
using Simulation.Histories;
using Simulation.Histories.Reading;

namespace Simulation.Checkers.Tests.Histories;

/// <summary>Tests histories whose events are out of order, such as concatenated client logs.</summary>
public sealed class EventOrderTests
{
    /// <summary>A stale read: client 0 writes 1, client 1 writes 2, and then client 0 reads 1.</summary>
    private static readonly string[] Events =
    [
        "\"type\":\"invoke\",\"process\":0,\"f\":\"write\",\"value\":1}",
        "\"type\":\"ok\",\"process\":0,\"f\":\"write\",\"value\":1}",
        "\"type\":\"invoke\",\"process\":1,\"f\":\"write\",\"value\":2}",
        "\"type\":\"ok\",\"process\":1,\"f\":\"write\",\"value\":2}",
        "\"type\":\"invoke\",\"process\":0,\"f\":\"read\",\"value\":null}",
        "\"type\":\"ok\",\"process\":0,\"f\":\"read\",\"value\":1}",
    ];

    public static TheoryData<string, string> Shuffled { get; } =
        new()
        {
            { "014523", "" },
            { "230145", "" },
            { "531024", "" },
            { "014523", "index" },
            { "531024", "index" },
            { "014523", "time" },
            { "531024", "time" },
        };

    [Theory]
    [MemberData(nameof(Shuffled))]
    public void Events_are_sorted_by_index_or_else_by_time(string order, string without)
    {
        string text = Text(order, without);
        History sorted = HistoryReader.Read("sorted", Text("012345", without)).Histories[0];

        HistoryFile[] read =
        [
            HistoryReader.Read("text", text),
            HistoryReader.Read("pipe", new StringReader(text)),
            HistoryReader.Read("file", new MemoryStream(Encoding.UTF8.GetBytes(text))),
            HistoryReader.Read("edn", Edn(text)),
            HistoryReader.Read("case", $$"""{"id":"a","history":[{{text.Trim().Replace('\n', ',')}}]}"""),
        ];

        Assert.All(read, file =>
        {
            Assert.Empty(file.Problems);
            Assert.Equal(sorted.Operations, file.Histories[0].Operations);
            Assert.IsType<Verdict.Violated>(
                Judge.Check(file.Histories[0], "linearizable", JudgeOptions.Default)
            );
        });
    }

    [Fact]
    public void Jepsen_log_is_sorted_by_timestamp()
    {
        string[] lines =
        [
            "INFO [2026-06-18 19:56:27,705] jepsen worker 1 - jepsen.util 1\t:invoke\t:read\tnil",
            "INFO [2026-06-18 19:56:27,706] jepsen worker 1 - jepsen.util 1\t:ok\t:read\tnil",
            "INFO [2026-06-18 19:56:27,701] jepsen worker 0 - jepsen.util 0\t:invoke\t:write\t1",
            "INFO [2026-06-18 19:56:27,702] jepsen worker 0 - jepsen.util 0\t:ok\t:write\t1",
        ];

        HistoryFile file = HistoryReader.Read("log", string.Join('\n', lines));

        Assert.Empty(file.Problems);
        Assert.Equal(["write", "read"], file.Histories[0].Operations.Select(operation => operation.Function));
    }

    [Theory]
    [InlineData(
        "0:10 1:20 0:30 1:40",
        "3:1: the index is out of order after line 2, and no other field orders"
    )]
    [InlineData("-:10 -:20 -:5 -:-", "3:1: the time is out of order after line 2, and no other field orders")]
    [InlineData(
        "0:50 1:60 2:10 3:20",
        "4:1: this operation completed at 20ns, before the one on line 1 began"
    )]
    public void Contradictory_event_order_is_rejected_with_a_line_number(string keys, string problem)
    {
        string[] types = ["invoke", "ok", "invoke", "ok"];
        string text = string.Join(
            '\n',
            keys.Split(' ')
                .Select(key => key.Split(':'))
                .Select(
                    (key, i) =>
                        $$"""{"type":"{{types[i]}}","process":{{i / 2}},"f":"write","value":1"""
                        + (key[0] == "-" ? "" : $",\"index\":{key[0]}")
                        + (
                            key[1] == "-" || keys.StartsWith("0:10", StringComparison.Ordinal)
                                ? "}"
                                : $",\"time\":{key[1]}}}"
                        )
                )
        );

        HistoryFile file = HistoryReader.Read("wrong", text);

        Assert.StartsWith(problem, Assert.Single(file.Problems).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Sorted_operations_that_share_a_timestamp_are_concurrent()
    {
        const string Text = """
            {"time":20,"type":"invoke","process":1,"f":"read","value":null}
            {"time":30,"type":"ok","process":1,"f":"read","value":null}
            {"time":10,"type":"invoke","process":0,"f":"write","value":1}
            {"time":20,"type":"ok","process":0,"f":"write","value":1}
            """;

        History history = HistoryReader.Read("touching", Text).Histories[0];

        Assert.IsType<Verdict.Holds>(Judge.Check(history, "linearizable", JudgeOptions.Default));
    }

    [Fact]
    public void Time_of_minus_one_means_no_timestamp()
    {
        const string Text = """
            {:index 0, :time -1, :type :invoke, :process 0, :f :write, :value 1}
            {:index 1, :time -1, :type :ok, :process 0, :f :write, :value 1}
            """;

        HistoryFile file = HistoryReader.Read("times", Text);

        Assert.Empty(file.Problems);
        Assert.False(file.Histories[0].HasTimes);
    }

    [Theory]
    [InlineData("123456789012345678901234567890", "123456789012345678901234567890", true)]
    [InlineData("123456789012345678901234567890", "123456789012345678901234567891", false)]
    [InlineData("1.5", "1.50", true)]
    public void Large_and_decimal_numbers_are_compared_exactly(string written, string read, bool holds)
    {
        string text = $$"""
            {"type":"invoke","process":0,"f":"write","value":{{written}}}
            {"type":"ok","process":0,"f":"write","value":{{written}}}
            {"type":"invoke","process":0,"f":"read","value":null}
            {"type":"ok","process":0,"f":"read","value":{{read}}}
            """;

        HistoryFile file = HistoryReader.Read("numbers", text);

        Assert.Empty(file.Problems);
        Assert.Equal(
            holds,
            Judge.Check(file.Histories[0], "linearizable", JudgeOptions.Default) is Verdict.Holds
        );
    }

    private static string Text(string order, string without) =>
        string.Concat(
            order
                .Select(digit => digit - '0')
                .Select(place =>
                    (without == "index" ? "{" : $"{{\"index\":{place},")
                    + (without == "time" ? "" : $"\"time\":{(place + 1) * 10},")
                    + $"{Events[place]}\n"
                )
        );

    private static string Edn(string json) =>
        json.Replace("\":\"", " :", StringComparison.Ordinal)
            .Replace("\":", " ", StringComparison.Ordinal)
            .Replace("{\"", "{:", StringComparison.Ordinal)
            .Replace(",\"", ", :", StringComparison.Ordinal)
            .Replace("\"", "", StringComparison.Ordinal)
            .Replace("null", "nil", StringComparison.Ordinal);
}
