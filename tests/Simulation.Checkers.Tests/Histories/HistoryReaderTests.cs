using Simulation.Histories;
using Simulation.Histories.Reading;
using Simulation.Histories.Writing;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Histories;

public sealed class HistoryReaderTests
{
    [Fact]
    public void History_round_trips_through_JSONL()
    {
        HistoryRecorder recorder = new("mixed");
        int write = recorder.Invoke(1, Functions.Write, "x", Value.Of("é\"\n"), At(1));
        int cas = recorder.Invoke(2, Functions.Cas, "x", Value.Of(Value.Nil, Value.Of(2)), At(2));
        int lost = recorder.Invoke(3, Functions.Write, "y", Value.Of(3), At(3));
        recorder.Complete(write, Outcome.Succeeded, Value.Nil, At(4));
        recorder.Complete(cas, Outcome.Refused, Value.Nil, At(5), "not the leader");
        recorder.Complete(lost, Outcome.Lost, Value.Nil, At(6), "timed out");
        int read = recorder.Invoke(3, Functions.Read, "x", Value.Nil, At(6));
        recorder.Complete(read, Outcome.Succeeded, Value.Of("é\"\n"), At(7));
        recorder.Invoke(1, Functions.Read, "y", Value.Nil, At(8));
        History history = recorder.ToHistory();

        string text = HistoryJsonl.ToText(history);
        HistoryFile file = HistoryReader.Read("mixed", text);

        Assert.Empty(file.Problems);
        Assert.Equal(HistoryFormat.Jsonl, file.Format);
        Assert.Equal(history.Operations, file.Histories[0].Operations);
        Assert.Equal(text, HistoryJsonl.ToText(file.Histories[0]));
        Assert.Equal(Golden.Expected("histories/mixed", text), text);
    }

    [Theory]
    [InlineData(
        "{\"i\":0,\"type\":\"invoke\",\"process\":0,\"f\":\"read\",\"value\":null}\n",
        HistoryFormat.EventsJsonl
    )]
    [InlineData("[{:process 0, :type :invoke, :f :read, :value nil}]", HistoryFormat.Edn)]
    [InlineData("; a comment\n({:type :invoke :f :read :value nil :process 0 :time 3})", HistoryFormat.Edn)]
    [InlineData("{:process 0, :type :invoke, :f :read, :value nil}\n", HistoryFormat.Edn)]
    [InlineData("INFO  jepsen.util - 0\t:invoke\t:read\tnil\n", HistoryFormat.JepsenLog)]
    [InlineData(
        "{\"id\":\"a\",\"history\":[{\"index\":0,\"type\":\"invoke\",\"process\":0,\"f\":\"read\",\"value\":null}]}",
        HistoryFormat.CasesJsonl
    )]
    internal void Format_is_detected_from_the_content(string text, HistoryFormat format)
    {
        HistoryFile file = HistoryReader.Read("test", text);

        Assert.Empty(file.Problems);
        Assert.Equal(format, file.Format);
        Assert.Equal("read", Assert.Single(file.Histories[0].Operations).Function);
    }

    [Theory]
    [InlineData("", "1:1: the file contains no client operations")]
    [InlineData(
        "hello",
        "1:1: unknown history format: the file does not start with JSON or EDN, and is not a Jepsen log"
    )]
    [InlineData("{\"index\":0", "1:1: '{' is never closed by '}'")]
    [InlineData("{\"index\":0 \"type\":1}", "1:12: expected ',' or '}'")]
    [InlineData(
        "{\"index\":0,\"type\":\"begin\",\"process\":0,\"f\":\"read\"}",
        "1:19: type is begin, expected invoke, ok, fail or info"
    )]
    [InlineData("{\"index\":0,\"type\":\"invoke\",\"process\":0}", "1:1: the event has no 'f' field")]
    [InlineData(
        "{\"index\":0,\"type\":\"invoke\",\"process\":0,\"f\":\"cas\",\"value\":3}",
        "1:1: the value of a cas must be [expected, new], not 3"
    )]
    [InlineData(
        "{\"type\":\"invoke\",\"process\":0,\"f\":\"read\"}\n{\"type\":\"ok\",\"process\":7,\"f\":\"read\",\"value\":3}",
        "2:1: process 7 completes an operation that it did not invoke"
    )]
    [InlineData(
        "{\"index\":0,\"type\":\"invoke\",\"process\":0,\"f\":\"read\",\"time\":-2}",
        "1:58: 'time' must be a non-negative integer in nanoseconds"
    )]
    [InlineData(
        "{\"index\":0,\"type\":\"invoke\",\"process\":0,\"f\":\"read\",\"time\":123456789012345678901234567890}",
        "1:58: time 123456789012345678901234567890 is too large"
    )]
    [InlineData(
        "{\"index\":12345678901234567890,\"type\":\"invoke\",\"process\":0,\"f\":\"read\"}",
        "1:10: index 12345678901234567890 is too large"
    )]
    [InlineData(
        "[{:process 0, :type :invoke, :f :read, :value \"a}]",
        "1:47: the string is never closed by '\"'"
    )]
    [InlineData(
        "[{:process 0, :type :invoke, :f :read, :value nil}",
        "1:51: the list of events is never closed"
    )]
    [InlineData("[3]", "1:2: an event must be a map of field names to values")]
    [InlineData(
        "INFO  jepsen.util - 0\t:invoke\t:read",
        "1:21: an event needs a process, a type, a function and a value"
    )]
    public void Malformed_file_reports_the_error_position(string text, string problem)
    {
        HistoryFile file = HistoryReader.Read("broken", text);

        Assert.Equal(problem, file.Problems[0].ToString());
    }

    [Theory]
    [InlineData("123456789012345678901234567890", "123456789012345678901234567891", false)]
    [InlineData("79228162514264337593543950335", "79228162514264337593543950334", false)]
    [InlineData("1e400", "1e401", false)]
    [InlineData("1.50", "1.5", true)]
    public void Numbers_of_any_size_are_compared_exactly(string one, string other, bool areSame)
    {
        string text = $"{{:process 0, :type :invoke, :f :write, :value {one}}}\n";
        string json = $"{{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":{other}}}\n";

        HistoryFile[] files = [HistoryReader.Read("edn", text), HistoryReader.Read("json", json)];

        Assert.All(files, file => Assert.Empty(file.Problems));
        Assert.Equal(
            areSame,
            files[0].Histories[0].Operations[0].Argument == files[1].Histories[0].Operations[0].Argument
        );
    }

    [Fact]
    public void All_problems_are_listed()
    {
        const string Text = """
            {"index":0,"type":"invoke","process":0,"f":"read","value":null}
            {"index":1,"type":"invoke","process":0,"f":"read","value":null}
            {"index":2,"type":"ok","process":0,"f":"write","value":
            {"index":3,"type":"ok","process":0,"f":"write","value":3}
            """;

        HistoryFile file = HistoryReader.Read("broken", Text);

        Assert.Equal([2, 3, 4], file.Problems.Select(problem => problem.Line));
    }

    [Fact]
    public void Non_client_processes_are_ignored()
    {
        const string Text = """
            {:process :nemesis, :type :info, :f :start, :value nil}
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :info, :f :write, :value :timed-out}
            """;

        HistoryFile file = HistoryReader.Read("nemesis", Text);

        Operation operation = Assert.Single(file.Histories[0].Operations);
        Assert.Empty(file.Problems);
        Assert.Equal(
            (Outcome.Lost, "timed-out", int.MaxValue),
            (operation.Outcome, operation.Error, operation.CompletedOrder)
        );
    }

    [Fact]
    public void Failed_CAS_in_a_Jepsen_log_is_an_observation_by_default()
    {
        const string Log =
            "INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2]\nINFO  jepsen.util - 0\t:fail\t:cas\t[1 2]\n";

        Assert.Equal(FailedCas.ObservedDifference, HistoryReader.Read("log", Log).Histories[0].FailedCas);
        Assert.Equal(
            FailedCas.DidNotHappen,
            HistoryReader.Read("log", Log, FailedCas.DidNotHappen).Histories[0].FailedCas
        );
    }

    private static SimTime At(int milliseconds) => SimTime.Zero + milliseconds.Milliseconds;
}
