using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Tests.Scenarios.Yaml;

public sealed class FlowArgumentsTests
{
    [Theory]
    [InlineData("{a: hot(1, 33%)}", "a=hot(1, 33%)")]
    [InlineData("{a: exponential(50ms, max=1s), b: 2}", "a=exponential(50ms, max=1s) b=2")]
    [InlineData("{a: f(1, 2, g(3, 4)), b: 2}", "a=f(1, 2, g(3, 4)) b=2")]
    [InlineData("{a: \"hot(1, 33%)\", b: x}", "a=hot(1, 33%) b=x")]
    [InlineData("{a: f(1), b: 2}", "a=f(1) b=2")]
    public void A_comma_inside_parentheses_does_not_end_a_value(string text, string expected) =>
        Assert.Equal(expected, string.Join(" ", Read<YamlMap>(text).Entries.Select(Format)));

    [Fact]
    public void An_unclosed_parenthesis_is_parsed_as_standard_YAML() =>
        Assert.Equal(
            "a=hot(1 b= c=3",
            string.Join(" ", Read<YamlMap>("{a: hot(1, b, c: 3}").Entries.Select(Format))
        );

    [Fact]
    public void Commas_inside_parentheses_also_work_in_lists()
    {
        IEnumerable<string> items = Read<YamlList>("[uniform, hot(1, 33%), zipf(1.1)]")
            .Items.Select(item => ((YamlScalar)item).Text);

        Assert.Equal(["uniform", "hot(1, 33%)", "zipf(1.1)"], items);
    }

    [Fact]
    public void The_span_of_a_joined_value_covers_all_of_it() =>
        Assert.Equal(
            new SourceSpan("f", 1, 5, "hot(1, 33%)".Length),
            Read<YamlMap>("{a: hot(1, 33%)}").Entries[0].Value.Span
        );

    private static string Format(YamlEntry entry) => $"{entry.Key.Text}={((YamlScalar)entry.Value).Text}";

    private static T Read<T>(string text)
        where T : YamlNode
    {
        var problems = new ProblemList();
        YamlNode? node = YamlReader.Read("f", text, problems);
        Assert.Empty(problems.Sorted());
        return Assert.IsType<T>(node);
    }
}
