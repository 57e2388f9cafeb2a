using System.Text.Json;
using System.Text.Json.Nodes;
using Simulation.Histories.Reading;
using Simulation.Histories.Writing;

namespace Simulation.Checkers.Tests.Histories;

public sealed class KeyOrderTests
{
    private const string Sessions = """
        [[], [{"events": [{"Write": {"variable": 0, "version": 1}}], "committed": true}],
         [{"events": [{"Read": {"variable": 0, "version": 1}}], "committed": true}]]
        """;

    private const string Event =
        """ "type": "ok", "process": 0, "f": "write", "value": {"i": 1, "history": 2} """;

    [Theory]
    [InlineData(Sessions, HistoryFormat.DbcopJson)]
    [InlineData(
        """{"params": {"id": 0}, "info": "", "start": "", "end": "", "data": """ + Sessions + "}",
        HistoryFormat.DbcopJson
    )]
    [InlineData("""{"data": """ + Sessions + "}", HistoryFormat.DbcopJson)]
    [InlineData("""{"params": {}, "data": [[1]], "index": 0, """ + Event + "}", HistoryFormat.Jsonl)]
    [InlineData("""{"i": 0, """ + Event + "}", HistoryFormat.EventsJsonl)]
    [InlineData(
        """{"params": {}, "id": "a", "history": [{"i": 0, """ + Event + "}]}",
        HistoryFormat.CasesJsonl
    )]
    [InlineData("[{" + Event + "}]", HistoryFormat.Edn)]
    internal void Json_history_is_the_same_in_any_key_order(string text, HistoryFormat format)
    {
        JsonNode original = JsonNode.Parse(text)!;
        HistoryFile expected = HistoryReader.Read("h", original.ToJsonString());
        Assert.Equal(format, expected.Format);
        for (int shift = 0; shift < 7; shift++)
        {
            foreach (bool isIndented in new[] { false, true })
            {
                string rotated = Rotate(original, shift)!
                    .ToJsonString(new JsonSerializerOptions { WriteIndented = isIndented });

                HistoryFile file = HistoryReader.Read("h", rotated);

                Assert.Empty(file.Problems);
                Assert.True(isIndented || file.Format == format, rotated);
                Assert.Equal(
                    HistoryJsonl.ToText(expected.Histories[0]),
                    HistoryJsonl.ToText(file.Histories[0])
                );
            }
        }
    }

    [Fact]
    public void Edn_maps_that_differ_only_in_key_order_are_the_same_value()
    {
        const string text = """
            {:value {:a 1, :b 2} :f :write :process 0 :type :invoke}
            {:process 0 :type :ok :value {:a 1, :b 2} :f :write}
            {:f :read :type :invoke :process 0}
            {:value {:b 2, :a 1} :type :ok :f :read :process 0}
            """;

        Assert.IsType<Verdict.Holds>(
            Judge.Check(HistoryReader.Read("h", text).Histories[0], "linearizable", JudgeOptions.Default)
        );
    }

    private static JsonNode? Rotate(JsonNode? node, int shift) =>
        node switch
        {
            JsonObject map => new JsonObject(
                Enumerable
                    .Range(shift, map.Count)
                    .Select(index => map.GetAt(index % map.Count))
                    .Select(pair => KeyValuePair.Create(pair.Key, Rotate(pair.Value, shift)))
            ),
            JsonArray list => new JsonArray([.. list.Select(item => Rotate(item, shift))]),
            _ => node?.DeepClone(),
        };
}
