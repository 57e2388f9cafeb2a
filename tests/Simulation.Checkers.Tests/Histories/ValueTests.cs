using System.Text.Json;
using Simulation.Histories;

namespace Simulation.Tests.Checkers.Histories;

public sealed class ValueTests
{
    [Fact]
    public void Its_text_is_what_json_writes_whatever_its_characters_and_its_length()
    {
        string[] texts = [.. Enumerable.Range(0, 300).Select(letter => "k" + (char)letter), ""];
        var value = Value.Of(
            Value.Nil,
            Value.Of(long.MinValue),
            Value.Of([]),
            Value.Of([.. texts.Select(Value.Of)])
        );

        Assert.Equal(
            JsonSerializer.Serialize<object?[]>([null, long.MinValue, Array.Empty<int>(), texts]),
            value.ToString()
        );
    }
}
