using System.Text.Json.Nodes;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>A host scenario that is loaded with one value of an option.</summary>
/// <param name="Result">The result of loading it.</param>
/// <param name="Diagnostics">The problems whose position is in the option, or at the key of a record around it.</param>
internal sealed record OptionVariant(LoadResult Result, Problem[] Diagnostics)
{
    private const string Marker = "zzz-marker";

    /// <summary>Whether an error or a warning reports the option.</summary>
    public bool IsDiagnosed => !Diagnostics.All(LacksProduct);

    /// <summary>The problems elsewhere in the scenario that keep it from being compared.</summary>
    public IEnumerable<Problem> Obstacles => Result.Problems.Except(Diagnostics).Where(IsObstacle);

    /// <summary>The cell to run, or null if the option is diagnosed or the scenario has an obstacle.</summary>
    public ScenarioCell? Cell => IsDiagnosed || Obstacles.Any() ? null : Result.Cells[0];

    public static OptionVariant Load(OptionSite site, Func<JsonNode, string> host, JsonNode value)
    {
        string text = host(value);
        LoadResult result = HostScenarios.Load(text);
        SourceSpan[] spans = result.Problems.Count == 0 ? [] : SpansOf(site, host, text);
        return new(result, [.. result.Problems.Where(one => spans.Any(span => span.Holds(one.Where)))]);
    }

    /// <summary>
    /// Returns whether a problem disqualifies a host. An unused key does not, because a host is one cell of its matrix.
    /// </summary>
    public static bool IsObstacle(Problem problem) =>
        !LacksProduct(problem)
        && !(
            problem.Severity == ProblemSeverity.Warning
            && problem.Message.Contains("' has no effect ", StringComparison.Ordinal)
        );

    /// <summary>Returns whether a problem is the warning about a vendor's setting without its product.</summary>
    private static bool LacksProduct(Problem problem) =>
        problem.Message.StartsWith("without 'product: ", StringComparison.Ordinal);

    /// <summary>Returns the positions of an option's key and value, and of the keys of the records around it.</summary>
    private static SourceSpan[] SpansOf(OptionSite site, Func<JsonNode, string> host, string text)
    {
        // The host decides where the option goes, so a marker is written in its place.
        string[] path = Tokens(host(Marker)).First(token => token.Node is YamlScalar { Text: Marker }).Path;
        int index = Array.LastIndexOf(path, site.Option.Key);
        string[] option = index < 0 ? path : path[..(index + 1)];
        bool IsRecordAround(string[] keys) =>
            option.StartsWith(keys) && site.Path.Any(step => step.Key == keys[^1]);
        return
        [
            .. Tokens(text)
                .Where(token => token.Path.StartsWith(option) || (token.IsKey && IsRecordAround(token.Path)))
                .Select(token => token.Node.Span),
        ];
    }

    private static IEnumerable<Token> Tokens(string text) =>
        Tokens(YamlReader.Read(HostScenarios.FileName, text, new ProblemList())!, []);

    private static IEnumerable<Token> Tokens(YamlNode node, string[] path) =>
        (
            node switch
            {
                YamlMap map => map.Entries.SelectMany(entry =>
                    Tokens(entry.Value, [.. path, entry.Key.Text])
                        .Prepend(new Token([.. path, entry.Key.Text], entry.Key, IsKey: true))
                ),
                YamlList list => list.Items.SelectMany((item, index) => Tokens(item, [.. path, $"{index}"])),
                _ => [],
            }
        ).Prepend(new Token(path, node, IsKey: false));

    /// <summary>A key or a value, with the keys and list indexes that lead to it.</summary>
    private sealed record Token(string[] Path, YamlNode Node, bool IsKey);
}
