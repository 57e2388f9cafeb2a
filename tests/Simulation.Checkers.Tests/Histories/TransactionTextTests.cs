using System.IO.Compression;
using System.Text;
using Simulation.Histories;
using Simulation.Histories.Reading;
using Simulation.Histories.Writing;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Histories;

public sealed class TransactionTextTests
{
    private const string Plume = "w(7,1,0,0)\nr(8,0,0,0)\nr(7,1,1,0)\nw(7,2,1,-1)\n";

    [Fact]
    public void Plume_steps_are_read_as_session_transactions_without_real_time()
    {
        HistoryFile file = HistoryReader.Read("plume", Plume);

        Assert.Empty(file.Problems);
        Assert.Equal(HistoryFormat.Plume, file.Format);
        Assert.False(file.Histories[0].HasRealTime);
        Assert.Equal(
            [
                (0, Outcome.Succeeded, "[[\"w\",7,1],[\"r\",8,null]]"),
                (1, Outcome.Succeeded, "[[\"r\",7,1]]"),
                (1, Outcome.Refused, "[[\"w\",7,2]]"),
            ],
            file.Histories[0].Operations.Select(Summarize)
        );
    }

    [Fact]
    public void Written_zero_is_not_treated_as_the_initial_value()
    {
        HistoryFile file = HistoryReader.Read("plume", "w(7,0,0,0)\nr(7,0,1,0)\n");

        Assert.Equal("[[\"r\",7,0]]", Summarize(file.Histories[0].Operations[1]).Steps);
    }

    [Fact]
    public void AWDIT_steps_are_read_as_session_transactions()
    {
        HistoryFile file = HistoryReader.Read("awdit", "w 1 0\n=====\nr 1 0\nw 1 1\n-----\nr 1 1\n");

        Assert.Empty(file.Problems);
        Assert.Equal(HistoryFormat.SessionText, file.Format);
        Assert.Equal(
            [
                (0, Outcome.Succeeded, "[[\"w\",1,0]]"),
                (1, Outcome.Succeeded, "[[\"r\",1,0],[\"w\",1,1]]"),
                (1, Outcome.Succeeded, "[[\"r\",1,1]]"),
            ],
            file.Histories[0].Operations.Select(Summarize)
        );
    }

    [Theory]
    [InlineData("// First.\n[x:=1 y:=2] [y==2 x:=3]\n---\n[x==1 z==?]!\n", HistoryFormat.DbcopText)]
    [InlineData(
        """
            [[{"events": [{"Write": {"variable": "x", "version": 1}}, {"Write": {"variable": "y", "version": 2}}], "committed": true},
              {"events": [{"Read": {"variable": "y", "version": 2}}, {"Write": {"variable": "x", "version": 3}}], "committed": true}],
             [{"events": [{"Read": {"variable": "x", "version": 1}}, {"Read": {"variable": "z", "version": null}}], "committed": false}]]
            """,
        HistoryFormat.DbcopJson
    )]
    internal void DBCop_sessions_are_read_as_transactions(string text, HistoryFormat format)
    {
        string wrapped =
            format == HistoryFormat.DbcopJson ? $"{{\"params\": {{\"id\": 0}}, \"data\": {text}}}" : text;

        HistoryFile[] files = [HistoryReader.Read("dbcop", text), HistoryReader.Read("dbcop", wrapped)];

        Assert.All(files, file =>
        {
            Assert.Empty(file.Problems);
            Assert.Equal(format, file.Format);
            Assert.False(file.Histories[0].HasRealTime);
            Assert.Equal(
                [
                    (0, Outcome.Succeeded, "[[\"w\",\"x\",1],[\"w\",\"y\",2]]"),
                    (0, Outcome.Succeeded, "[[\"r\",\"y\",2],[\"w\",\"x\",3]]"),
                    (1, Outcome.Refused, "[[\"r\",\"x\",null],[\"r\",\"z\",null]]"),
                ],
                file.Histories[0].Operations.Select(Summarize)
            );
        });
    }

    [Theory]
    [InlineData("r(1,2,0,0)\nr(1,x,0,0)\n", "2:5: 'x' is not an integer")]
    [InlineData("r(1,2,0,0)\nr(1,2,0)\n", "2:1: a step must have four numbers")]
    [InlineData(
        "r(1,2,0,0)\nhello\n",
        "2:1: expected r(key,value,session,transaction) or w(key,value,session,transaction)"
    )]
    [InlineData(
        "r(1,2,0,0)\nr(1,2,0,1)\nr(1,2,0,0)\n",
        "3:1: transaction 0 of session 0 continues after another transaction began"
    )]
    [InlineData("w 1 2\nw 1\n", "2:1: expected 'r key value' or 'w key value'")]
    public void Malformed_step_reports_the_error_position(string text, string problem)
    {
        HistoryFile file = HistoryReader.Read("broken", text);

        Assert.Equal(problem, Assert.Single(file.Problems).ToString());
    }

    [Fact]
    public void Gzipped_file_is_decompressed()
    {
        using MemoryStream packed = new();
        using (GZipStream zip = new(packed, CompressionLevel.Fastest, leaveOpen: true))
        {
            zip.Write(Encoding.UTF8.GetBytes(Plume));
        }

        packed.Position = 0;
        HistoryFile file = HistoryReader.Read("plume", packed);

        Assert.Equal(HistoryFormat.Plume, file.Format);
        Assert.Equal(3, file.Histories[0].Operations.Count);
    }

    [Fact]
    public void Transactions_round_trip_through_JSONL()
    {
        History history = TransactionLanguage.Parse(
            """
            c1 x:=1 y=nil ok 0..5
            c2 x=1 z:=2 ok 1..7
            c3 y:=4 lost 2..
            c2 x:=9 refused 8..9
            """
        );

        string text = HistoryJsonl.ToText(history);
        HistoryFile file = HistoryReader.Read("test", text);

        Assert.Empty(file.Problems);
        Assert.Equal(history.Operations.Select(Summarize), file.Histories[0].Operations.Select(Summarize));
        Assert.Equal(text, HistoryJsonl.ToText(file.Histories[0]));
    }

    [Fact]
    public void Jepsen_transactions_are_read_from_EDN_and_JSON()
    {
        const string Edn = """
            [{:process 0, :type :invoke, :f :txn, :value [[:append 3 5] [:r 3 nil]]}
             {:process 0, :type :ok, :f :txn, :value [[:append 3 5] [:r 3 [5]]]}]
            """;
        const string Json = """
            [{"process":0,"type":"invoke","f":"txn","value":[["append",3,5],["r",3,null]]},
             {"process":0,"type":"ok","f":"txn","value":[["append",3,5],["r",3,[5]]]}]
            """;

        HistoryFile edn = HistoryReader.Read("edn", Edn);
        HistoryFile json = HistoryReader.Read("json", Json);

        Assert.Empty(edn.Problems);
        Assert.Equal("[[\"append\",3,5],[\"r\",3,[5]]]", Summarize(edn.Histories[0].Operations[0]).Steps);
        Assert.Equal(edn.Histories[0].Operations, json.Histories[0].Operations);
    }

    private static (int Process, Outcome Outcome, string Steps) Summarize(Operation operation) =>
        (
            operation.Process,
            operation.Outcome,
            (operation.Result.IsList ? operation.Result : operation.Argument).ToString()
        );
}
