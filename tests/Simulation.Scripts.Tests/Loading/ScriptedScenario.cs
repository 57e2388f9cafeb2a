using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;

namespace Simulation.Scripts.Tests.Loading;

/// <summary>Loads variants of one small scenario with a script.</summary>
internal static class ScriptedScenario
{
    /// <summary>The scenario without its script. It has seven lines.</summary>
    public const string Yaml = """
        scenario: v1
        name: test
        duration: 2s
        components:
          db: {product: patroni}
          api: {kind: service, endpoints: {place-order: {run: place}}}
        workload: [{name: users, target: api, run: user, rate: 2/s}]

        """;

    public const string WithFile = Yaml + "script: app.js\n";

    /// <summary>Returns a script whose handler has a body, which starts at line 3, column 1.</summary>
    public static string Code(string body = "await db.put(`k${1}`, 1);") =>
        $"export const user = () => api.placeOrder();\nexport async function place() {{\n{body}\n}}\n";

    public static LoadOptions Options(string? code) =>
        new() { Kinds = LabCatalog.Kinds, ReadFile = path => path == "app.js" ? code : null };

    public static LoadResult Load(string yaml, string? code = null, params string[] sets) =>
        ScenarioLoader.Load("test.yaml", yaml, Options(code) with { Sets = sets });

    /// <summary>Returns the scenario with its script file, in which one text is replaced.</summary>
    public static string Changed(string text, string replacement)
    {
        Assert.Contains(text, WithFile, StringComparison.Ordinal);
        return WithFile.Replace(text, replacement, StringComparison.Ordinal);
    }

    public static string Describe(this IEnumerable<Problem> problems) =>
        string.Join(
            '\n',
            problems.Select(one => $"{one.Where}: {one.Severity}: {one.Message}; {one.Suggestion}")
        );

    /// <summary>Returns the cells, and fails if there is any error or warning.</summary>
    public static IReadOnlyList<ScenarioCell> Valid(this LoadResult loaded)
    {
        Assert.True(loaded.Problems.Count == 0, loaded.Problems.Describe());
        return loaded.Cells;
    }

    /// <summary>Fails unless there is exactly one problem, whose description has each of the texts.</summary>
    public static void AssertProblem(this LoadResult loaded, params string[] texts)
    {
        string found = loaded.Problems.Describe();
        Assert.True(
            loaded.Problems.Count == 1 && texts.All(text => found.Contains(text, StringComparison.Ordinal)),
            "Found: " + found
        );
    }
}
