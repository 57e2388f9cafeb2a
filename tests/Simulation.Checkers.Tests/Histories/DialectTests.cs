using System.IO.Compression;
using System.Text;
using Simulation.Histories;
using Simulation.Histories.Reading;

namespace Simulation.Checkers.Tests.Histories;

/// <summary>
/// Parses the same history, a write of 1 and then a read, in the formats that different tools produce.
/// </summary>
public sealed class DialectTests
{
    private static readonly (string Type, string Function, int Process, string Value)[] Events =
    [
        ("invoke", "write", 0, "1"),
        ("ok", "write", 0, "1"),
        ("invoke", "read", 1, "nil"),
        ("ok", "read", 1, "1"),
    ];

    [Theory]
    [InlineData("{:type :T, :f :F, :process P, :value V}", "\n")]
    [InlineData("{:type :T, :f :F, :process P, :value V}", "\r\n")]
    [InlineData("{:type :T, :f :F, :process P, :value V}", "\r")]
    [InlineData("{:type :T, :f :F, :process P, :value V}", ",\n", "(", ")")]
    [InlineData("{:type :T, :f :F, :process P, :value V}", " ", "#_ {:left \"out\"} [", " #_ 3]")]
    [InlineData("{:type :T, :f :F, :process P, :value V}", "\n", "; a comment\n[", "]\n\n")]
    [InlineData("{:type :T, :f :F, :process P, :value V, :at #inst \"2024-01-01\", :x ##NaN, :c \\[}", "\n")]
    [InlineData("#jepsen.history.Op{:index 1, :time 5, :type :T, :process P, :f :F, :value V}", "\n")]
    [InlineData("{:type :T, :f :F, :process \"client-P\", :value V}", "\n")]
    [InlineData("{:type :T, :f :F, :process :worker-P, :value V}", "\n")]
    [InlineData("{:type :T, :f :F, :process nil, :value V}", "\n")]
    [InlineData("{:type :T, :f :F, :value V}", "\n")]
    [InlineData("{:type :T, :f :F, :process P, :value [7 V]}", "\n")]
    [InlineData("{\"type\":\"T\",\"f\":\"F\",\"process\":P,\"value\":V}", "\n")]
    [InlineData("{\"type\":\"T\",\"f\":\"F\",\"process\":P,\"value\":V}", ",\n")]
    [InlineData("{\"type\":\"T\",\"f\":\"F\",\"process\":P,\"value\":V}", ",\n", "[", "]")]
    [InlineData("{\n\"type\": \"T\",\n\"f\": \"F\",\n\"process\": P,\n\"value\": V\n}", "\n")]
    [InlineData(
        "{\"type\":\"T\",\"f\":\"F\",\"process\":P,\"value\":V}",
        ",",
        "{\"id\": \"a\",\n \"history\": [",
        "]}"
    )]
    [InlineData("{\"type\":\"T\",\"f\":\"F\",\"process\":P.0,\"time\":1e9,\"value\":V}", "\n")]
    [InlineData("INFO  jepsen.util - P\t:T\t:F\tV", "\n")]
    [InlineData("10:00:00,123\tINFO\t[jepsen worker P] jepsen.util: P\t:T\t:F\tV", "\n")]
    [InlineData("P\t:T\t:F\tV", "\n")]
    public void Every_format_variant_yields_the_same_operations(
        string line,
        string between,
        string before = "",
        string after = ""
    )
    {
        string text = Write(line, between, before, after);

        HistoryFile file = HistoryReader.Read("dialect", text);

        Assert.Empty(file.Problems);
        Assert.Equal(
            [(Functions.Write, Value.Of(1), Value.Nil, 0, 1), (Functions.Read, Value.Nil, Value.Of(1), 2, 3)],
            Assert
                .Single(file.Histories)
                .Operations.Select(one =>
                    (one.Function, one.Argument, one.Result, one.InvokedOrder, one.CompletedOrder)
                )
        );
    }

    [Theory]
    [InlineData("utf-8", true)]
    [InlineData("utf-16", false)]
    [InlineData("utf-16", true)]
    public void Gzip_and_encodings_with_a_byte_order_mark_are_supported(string encoding, bool isCompressed)
    {
        string text = Write("{:type :T, :f :F, :process P, :value V}", "\n", "", "");
        Encoding chosen = Encoding.GetEncoding(encoding);
        byte[] bytes = [.. chosen.GetPreamble(), .. chosen.GetBytes(text)];
        using MemoryStream stored = new();
        if (isCompressed)
        {
            using GZipStream gzip = new(stored, CompressionMode.Compress, leaveOpen: true);
            gzip.Write(bytes);
        }
        else
        {
            stored.Write(bytes);
        }

        stored.Position = 0;
        HistoryFile file = HistoryReader.Read("packed", stored);

        Assert.Empty(file.Problems);
        Assert.Equal(2, file.Histories[0].Operations.Count);
    }

    [Theory]
    [InlineData(":f :txn, ", "[:w :x 1]", "[:r :x nil]", "[:r :x 1]")]
    [InlineData("", "[:w :x 1]", "[:r :x]", "[:r :x 1]")]
    [InlineData(":f :insert, ", "[:write :x 1]", "[:read :x nil]", "[:read :x 1]")]
    [InlineData(":f :txn, ", "{:f :w, :key :x, :value 1}", "{:f :r, :key :x}", "{:f :r, :key :x, :value 1}")]
    public void Transactions_are_recognized_by_their_steps(
        string function,
        string write,
        string readInvocation,
        string readCompletion
    )
    {
        string text = $$"""
            {:type :invoke, {{function}}:process 0, :value [{{write}}]}
            {:type :ok, {{function}}:process 0, :value [{{write}}]}
            {:type :invoke, {{function}}:process 1, :value [{{readInvocation}}]}
            {:type :ok, {{function}}:process 1, :value [{{readCompletion}}]}
            """;

        HistoryFile file = HistoryReader.Read("steps", text);

        Assert.Empty(file.Problems);
        Assert.Equal("[[\"w\",\"x\",1]]", file.Histories[0].Operations[0].Argument.ToString());
        Assert.Equal("[[\"r\",\"x\",1]]", file.Histories[0].Operations[1].Result.ToString());
        Assert.IsType<Verdict.Holds>(
            Judge.Check(file.Histories[0], "strict-serializable", JudgeOptions.Default)
        );
    }

    [Fact]
    public void Completion_only_history_has_no_real_time_order()
    {
        const string Text = """
            {:type :ok, :process 0, :value [[:r :x 1]]}
            {:type :ok, :process 1, :value [[:w :x 1]]}
            """;

        HistoryFile file = HistoryReader.Read("answers", Text);

        Assert.Empty(file.Problems);
        Assert.False(file.Histories[0].HasRealTime);
        Assert.IsType<Verdict.Holds>(Judge.Check(file.Histories[0], "serializable", JudgeOptions.Default));
    }

    private static string Write(string line, string between, string before, string after) =>
        before
        + string.Join(
            between,
            Events.Select(e =>
                line.Replace("V", Literal(line, e.Value), StringComparison.Ordinal)
                    .Replace("T", e.Type, StringComparison.Ordinal)
                    .Replace("P", $"{e.Process}", StringComparison.Ordinal)
                    .Replace("F", e.Function, StringComparison.Ordinal)
            )
        )
        + after;

    private static string Literal(string line, string value) =>
        value == "nil" && line.StartsWith("{\"", StringComparison.Ordinal) ? "null"
        : value == "nil" && line.StartsWith("{\n", StringComparison.Ordinal) ? "null"
        : value;
}
