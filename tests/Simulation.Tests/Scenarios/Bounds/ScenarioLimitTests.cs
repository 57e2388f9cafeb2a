using System.Globalization;
using Simulation.Language.Format;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Bounds;

[Landing]
public sealed class ScenarioLimitTests
{
    [Theory]
    [InlineData(3, 2, "{kind: message-broker, partitions: 100000, replicas: 3}", "600000 partition replicas")]
    [InlineData(100, 1, "{kind: database, shards: 1024, replicas: 100}", "102400 shard replicas")]
    [InlineData(3, 3, "{kind: service, replicas: 100000}", "300000 replicas, members and pods")]
    [InlineData(3, 2, "{kind: pipeline, parallel: 1000}", "2000000 channels")]
    [InlineData(5001, 1, "{kind: membership}", "25010001 membership list entries")]
    [InlineData(
        20000,
        1,
        "{kind: cluster, deployments: {a: {requests: {cpu: 1m, memory: 1MiB}}}}",
        "2200000 pod slots"
    )]
    [InlineData(3, 10001, "{kind: service}", "10001 components")]
    public void Exceeding_a_scenario_wide_limit_is_rejected(
        int nodes,
        int count,
        string component,
        string message
    )
    {
        string components = Repeat(count, index => $"c{index}: {component}");

        Assert.StartsWith(message, ErrorIn(Scenario(components, nodes)).Message);
    }

    [Fact]
    public void The_error_points_to_the_option_that_exceeds_the_total()
    {
        const string Log = "{kind: message-broker, partitions: 100000, replicas: 3}";

        Problem problem = ErrorIn(Scenario($"a: {Log},\n  b: {Log}"));

        Assert.Equal((7, 41), (problem.Where.Line, problem.Where.Column));
    }

    [Fact]
    public void Virtual_nodes_are_limited() =>
        Assert.StartsWith(
            "12288000 virtual nodes",
            ErrorIn(
                Scenario("s: {kind: service}, c: {kind: cache, of: s, virtual-nodes: 4096}", nodes: 3_000)
            ).Message
        );

    [SlowFact]
    public void Pipeline_steps_are_limited()
    {
        string steps = Repeat(50_001, index => $"s{index}: {{takes: 1s}}");

        Assert.StartsWith(
            "50001 pipeline and saga steps",
            ErrorIn(Scenario($"p: {{kind: pipeline, mode: dag, steps: {{{steps}}}}}")).Message
        );
    }

    [Fact]
    public void Fault_repetitions_are_limited() =>
        Assert.StartsWith(
            "5000000 fault repetitions",
            ErrorIn(
                Scenario("s: {kind: service}")
                    + "faults: [{id: f, inject: pause, regions: [lab], at: 0s, for: 1us, every: 2us}]"
            ).Message
        );

    [Theory]
    [InlineData("{kind: pipeline, watermark: {every: 1ns}}", "zero, or 1ms to 36500d")]
    [InlineData("{kind: cluster, nodes: {cpu: 0}}", "1m to 100000")]
    [InlineData("{kind: cluster, nodes: {cpu: -1}}", "1m to 100000")]
    [InlineData("{kind: cluster, deployments: {a: {rollout: {surge: -1}}}}", "0 to 2147483647")]
    [InlineData("{kind: service, batch: {preferred: [4, 0]}}", "1 to 2147483647")]
    [InlineData("{kind: service, capacity: 0/s}", "0.001/d to 1000000000/s")]
    public void A_value_out_of_range_is_reported_with_the_range(string component, string range) =>
        Assert.Contains(HostScenarios.Load(Scenario($"c: {component}")).Problems, problem =>
            problem.Code == ProblemCode.OutOfRange
            && $"{problem.Message} {problem.Suggestion}".Contains(range, StringComparison.Ordinal)
        );

    [Fact]
    public void A_watermark_interval_of_zero_is_valid() =>
        Assert.Empty(TestScenario.Problems(Scenario("c: {kind: pipeline, watermark: {every: 0s}}")));

    [Fact]
    public void Churn_has_a_minimum_cycle() =>
        Assert.Contains(
            "must average at least",
            ErrorIn(
                Scenario("s: {kind: service}")
                    + "faults: [{id: f, inject: churn, regions: [lab], at: 0s, up: exponential(1ns), down: 0s}]"
            ).Message
        );

    [Fact]
    public void A_workload_needs_its_target_even_if_there_are_no_components() =>
        Assert.Contains(
            "'store'",
            ErrorIn(Scenario("", workload: "{name: w, target: store, rate: 1/s}")).Message
        );

    [Theory]
    [InlineData("{}", "")]
    [InlineData("{regions: {}}", "")]
    [InlineData("{regions: {a: {nodes: 3}, b: {}}}", ", runs-on: [b]")]
    public void A_component_needs_a_node(string topology, string keys) =>
        Assert.Contains(
            "no node",
            ErrorIn(
                $"scenario: v1\nname: t\nduration: 1s\nworkload: []\ntopology: {topology}\n"
                    + $"components: {{log: {{kind: message-broker{keys}}}}}"
            ).Message
        );

    [Fact]
    public void An_empty_scenario_runs() =>
        Assert.Empty(TestScenario.Run(TestScenario.Load(Scenario("")).Single()).Workloads);

    [Theory]
    [InlineData("a: {kind: service, calls: [b]}, b: {kind: service, calls: [b]}", "b -> b")]
    [InlineData(
        "a: {kind: service, calls: [b]}, b: {kind: service, calls: [c]}, c: {kind: service, calls: [b]}",
        "b -> c -> b"
    )]
    public void A_cycle_lists_only_its_members(string components, string cycle) =>
        Assert.EndsWith($"in a cycle: {cycle}", ErrorIn(Scenario(components)).Message);

    [Fact]
    public void A_cycle_of_steps_lists_only_its_members() =>
        Assert.DoesNotContain(
            "'last'",
            ErrorIn(
                Scenario(
                    "p: {kind: pipeline, mode: dag, steps: {last: {takes: 1s, after: [a]}, a: {takes: 1s, after: [a]}}}"
                )
            ).Message
        );

    [Fact]
    public void Help_and_the_schema_show_default_bounds()
    {
        Assert.Equal(
            "0s to 36500d",
            OptionTable.Of(typeof(FaultOptions)).Single(row => row.Key == "at").Range
        );
        Assert.EndsWith(
            "Range: 0s to 36500d.",
            (string?)OptionSchema.Of(typeof(FaultOptions))["properties"]!["at"]!["description"]
        );
    }

    [Fact]
    public void The_reference_lists_every_limit()
    {
        string page = File.ReadAllText(Repository.PathOf("results", "reference", "scenario.md"));

        Assert.All(ScenarioLimits.All, limit =>
            Assert.Contains(
                $"| {limit.What} | {limit.Most.ToString("N0", CultureInfo.InvariantCulture)} |",
                page
            )
        );
    }

    private static string Repeat(int count, Func<int, string> entry) =>
        string.Join(", ", Enumerable.Range(0, count).Select(entry));

    private static string Scenario(string components, int nodes = 3, string workload = "") =>
        $$"""
            scenario: v1
            name: test
            duration: 10s
            topology: {regions: {lab: {nodes: {{nodes}} } } }
            workload: [{{workload}}]
            components: { {{components}} }

            """;

    private static Problem ErrorIn(string text) =>
        Assert.Single(HostScenarios.Load(text).Problems, problem =>
            problem.Severity == ProblemSeverity.Error
        );
}
