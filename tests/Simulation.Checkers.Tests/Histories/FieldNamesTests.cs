using Simulation.Histories;
using Simulation.Histories.Reading;

namespace Simulation.Checkers.Tests.Histories;

public sealed class FieldNamesTests
{
    [Theory]
    [InlineData(
        "{:process 0 :type :invoke :f :read :value nil}",
        "{:type :ok :process 0 :f :read :values 1 :value 2}"
    )]
    [InlineData(
        """{"process":0,"type":"invoke","f":"read","value":null}""",
        """{"type":"ok","process":0,"f":"read","values":1,"value":2}"""
    )]
    public void An_event_may_have_other_fields_than_the_previous_one(string invocation, string completion)
    {
        HistoryFile file = HistoryReader.Read("fields", $"{invocation}\n{completion}\n");

        Assert.Empty(file.Problems);
        Assert.Equal(Value.Of(2), Assert.Single(file.Histories[0].Operations).Result);
    }
}
