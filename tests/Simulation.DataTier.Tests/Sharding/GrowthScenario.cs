using Simulation.Catalogue;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>A scenario in which the component <c>it</c> changes its size. All parts are in YAML flow style.</summary>
internal sealed record GrowthScenario(string Component, string Faults = "")
{
    public string Topology { get; init; } = "regions: {lab: {nodes: [n1, n2, n3, n4]}}";

    public string Load { get; init; } = "rate: 50/s, keys: {count: 100}, mix: {read: 50%, write: 50%}";

    /// <summary>Further components, each followed by a comma.</summary>
    public string Others { get; init; } = "";

    public string Target { get; init; } = "it";

    public string Extra { get; init; } = "";

    public int Seconds { get; init; } = 6;

    public int Seed { get; init; } = 1;

    public string Text =>
        $$"""
            scenario: v1
            name: growth
            seed: {{Seed}}
            duration: {{Seconds}}s
            topology: { {{Topology}} }
            components: { {{Others}} it: { {{Component}} } }
            workload: [{name: load, target: {{Target}}, clients: {lab: 4}, timeout: 1s, {{Load}} }]
            faults: [{{FaultsWithIds}}]
            {{Extra}}

            """;

    /// <summary>The messages of all errors and warnings.</summary>
    public string Problems =>
        string.Join(
            '\n',
            ScenarioLoader
                .Load("test.yaml", Text, new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null })
                .Problems.Select(problem => problem.Message)
        );

    private string FaultsWithIds =>
        string.Concat(
            Faults
                .Split("inject:")
                .Select((part, index) => index == 0 ? part : $"id: f{index}, inject:{part}")
        );

    public static string Add(string at, string? rate = null) =>
        $"{{at: {at}, inject: add-shard, component: it{MoveAt(rate)}}},";

    public static string Remove(int shard, string at, string? rate = null) =>
        $"{{at: {at}, inject: remove-shard, component: it, shard: {shard}{MoveAt(rate)}}},";

    /// <summary>Returns the sum of a metric over its labels.</summary>
    public static double Total(RunResult run, string metric) =>
        run.Metrics.Where(one => one.Name.Split('{')[0] == metric).Sum(one => one.Value);

    public static int CountDone(RunResult run) =>
        run.Happenings.Where(one => one.Name == "resharding-done").Sum(one => one.Count);

    /// <summary>Runs the scenario, and fails unless all expectations hold.</summary>
    public RunResult Expect(params string[] expectations)
    {
        string text =
            Text
            + $"expect: [{string.Join(", ", expectations.Select(one => one[0] == '{' ? one : $"{{that: {one}}}"))}]";
        RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(text)[0]);
        TestScenario.AssertHeld(run, text);
        return run;
    }

    private static string MoveAt(string? rate) => rate is null ? "" : $", move: {{rate: {rate}}}";
}
