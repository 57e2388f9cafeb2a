using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Tests.Scenarios.Loading;
using YamlDotNet.RepresentationModel;

namespace Simulation.Tests.Scenarios.Yaml;

/// <summary>
/// Checks that editors, formatters and <c>yq</c>, which parse standard YAML, see the same scenario.
/// </summary>
public sealed class OtherReadersTests
{
    public static TheoryData<string> Files => new(ScenarioFiles.Valid);

    [Theory]
    [MemberData(nameof(Files))]
    public void A_bundled_scenario_parses_the_same_as_standard_YAML(string file)
    {
        string text = ScenarioFiles.Text(file);

        Assert.Equal(InPlainYaml(text), Format(YamlReader.Read(file, text, new ProblemList())!));
    }

    [Fact]
    public void Simlab_specific_syntax_parses_differently_from_standard_YAML()
    {
        const string Text = "{backoff: exponential(50ms, max=1s)}";

        Assert.Equal("{backoff:'exponential(50ms',max=1s):''}", InPlainYaml(Text));
        Assert.Equal(
            "{backoff:'exponential(50ms, max=1s)'}",
            Format(YamlReader.Read("f", Text, new ProblemList())!)
        );
    }

    private static string InPlainYaml(string text)
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(text));
        return Format(stream.Documents.Single().RootNode);
    }

    private static string Format(YamlDotNet.RepresentationModel.YamlNode node) =>
        node switch
        {
            YamlMappingNode map => "{"
                + string.Join(",", map.Select(pair => $"{pair.Key}:{Format(pair.Value)}"))
                + "}",
            YamlSequenceNode list => "[" + string.Join(",", list.Select(Format)) + "]",
            _ => $"'{node}'",
        };

    private static string Format(Simulation.Language.Yaml.YamlNode node) =>
        node switch
        {
            YamlMap map => "{"
                + string.Join(",", map.Entries.Select(pair => $"{pair.Key.Text}:{Format(pair.Value)}"))
                + "}",
            YamlList list => "[" + string.Join(",", list.Items.Select(Format)) + "]",
            _ => $"'{((YamlScalar)node).Text}'",
        };
}
