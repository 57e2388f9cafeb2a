using Simulation.Catalogue;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>A database <c>db</c> with a workload <c>u</c>. Each part is the content of a YAML flow map.</summary>
internal sealed record MoveScenario(string Database, string Load, params string[] Faults)
{
    public const string Grow = "at: 5s, inject: add-shard, component: db";

    public int Seconds { get; init; } = 20;

    /// <summary>Further top-level keys.</summary>
    public string Extra { get; init; } = "";

    /// <summary>Further entries of <c>components</c>.</summary>
    public string Others { get; init; } = "";

    public string Target { get; init; } = "db";

    public static int CountOf(RunResult run, string name) =>
        run.Happenings.Where(one => one.Name == name).Sum(one => one.Count);

    /// <summary>Returns the scenario. An expectation may be followed by a comma and its other keys.</summary>
    public string ToYaml(params string[] expectations) =>
        $$"""
scenario: v1
name: move
duration: {{Seconds}}s
components: {db: { {{Database}} }, {{Others}} }
workload: [{name: u, target: {{Target}}, {{Load}} }]
faults: [{{string.Join(", ", Faults.Select((fault, index) => $"{{id: f{index}, {fault}}}"))}}]
expect: [{{string.Join(", ", expectations.Select(one => $"{{that: {one}}}"))}}]
{{Extra}}
""";

    public LoadResult Validate() =>
        ScenarioLoader.Load(
            "test.yaml",
            ToYaml(),
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

    public RunResult AssertHolds(params string[] expectations)
    {
        string yaml = ToYaml(expectations);
        RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(yaml)[0]);
        TestScenario.AssertHeld(run, yaml);
        return run;
    }

    /// <summary>Returns a workload's retries. A retried transaction can append twice, so such a workload has none.</summary>
    public static string RetryOf(string load) =>
        load.Contains("list-append", StringComparison.Ordinal)
            ? ""
            : ", retry: {max: 3, attempt-timeout: 1s}";
}
