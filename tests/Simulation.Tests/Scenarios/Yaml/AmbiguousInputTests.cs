using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Scenarios.Yaml;

public sealed class AmbiguousInputTests
{
    private const string Base = """
        duration: 2s
        warmup: 0s
        workload: [{name: users, target: db, rate: 20/s, timeout: 100ms}]

        """;
    private const string Service = "components: {db: {kind: service, workers: 2}}\n";
    private const string Crash = "{id: die, at: 1s, inject: crash, service: db}";
    private const string Failing = $"{Service}faults: [{Crash}]\nexpect: [{{that: availability > 99%}}]\n";

    [Theory]
    [InlineData("faults:", 1)]
    [InlineData("expect:", 1)]
    [InlineData("faults: null", 0)]
    [InlineData("faults: []", 0)]
    public void Only_an_explicit_value_removes_a_shared_block(string line, int exit)
    {
        var run = InProcessCli.Run($"{Base}{Failing}designs:\n  a:\n    {line}\n", "run", "-", "--no-report");

        Assert.Equal((exit, exit == 1), (run.Exit, run.Error.Contains(":11:5: warning LAB109")));
    }

    [Theory]
    [InlineData("faults: null", true)]
    [InlineData("components: {db: {workers: 3}}", false)]
    public void A_run_says_when_designs_have_different_faults(string design, bool differs) =>
        Assert.Equal(
            differs,
            InProcessCli
                .Run($"{Base}{Failing}designs: {{a: {{}}, b: {{{design}}}}}", "run", "-", "--no-report")
                .Output.Contains("The faults of b differ from those of a.")
        );

    [Theory]
    [InlineData(Service + "designs: {a: {components: {db: {workers: }}}}", 7, "removes it")]
    [InlineData(Failing + "designs: {a: {faults: {die: }}}", 9, "removes it")]
    [InlineData(Failing + "designs: {a: {duration: 500ms, faults: }}", 9, "removes it")]
    [InlineData(Failing + "designs: {a: {faults: [{id: die}, {id: die}]}}", 9, "twice")]
    [InlineData(Failing + "include: [shared.yaml]", 8, "replaces")]
    [InlineData(Service + "swarm:", 7, "no value")]
    [InlineData("components: {db: {kind: service, service-time: {empirical: counts.csv}}}", 6, "columns")]
    [InlineData(Service + "script: >\n  export function verify() {} // why\n  const a = 1;", 8, "comment")]
    public void Discarded_input_loads_with_a_warning_at_its_position(string text, int line, string message)
    {
        LoadResult loaded = Load(text);

        Assert.NotEmpty(loaded.Cells);
        Problem problem = Assert.Single(loaded.Problems, one => one.Code == ProblemCode.Ambiguous);
        Assert.Equal(line, problem.Where.Line);
        Assert.Contains(message, problem.Message);
    }

    [Theory]
    [InlineData("[100, 1,500]", 7)]
    [InlineData("[1,500/s]", 2)]
    [InlineData("[500,10,000]", 6)]
    [InlineData("[0,5s, 1s]", 2)]
    [InlineData("[1,10,100]", null)]
    [InlineData("[100,200]", null)]
    [InlineData("[1, 500]", null)]
    public void A_comma_that_may_be_part_of_a_number_gets_a_warning(string list, int? column)
    {
        ProblemList problems = new();
        YamlReader.Read("a", list, problems);

        Assert.Equal(column, problems.Sorted().SingleOrDefault()?.Where.Column);
    }

    [Theory]
    [InlineData("patroni", "nofailover: false, nosync: False, failover_priority: 1")]
    [InlineData("mongodb", "hidden: false, arbiterOnly: false, priority: 1, votes: 1")]
    [InlineData("redis-cluster", "cluster-replica-no-failover: no")]
    [InlineData("redis-sentinel", "replica-priority: 100")]
    public void Member_defaults_and_extension_keys_change_nothing(string product, string settings) =>
        Assert.Equal(
            Load($"components: {{db: {{product: {product}}}}}").Cells[0].Resolved,
            Load($"x-owner: me\ncomponents: {{db: {{product: {product}, {settings}}}}}").Cells[0].Resolved
        );

    [Fact]
    public void A_member_flag_that_is_true_asks_for_the_members() =>
        Assert.Contains(
            "needs a list of nodes",
            Assert.Single(Load("components: {db: {product: mongodb, hidden: true}}").Problems).Message
        );

    [Theory]
    [InlineData("merge", "crdt")]
    [InlineData("last-writer-wins", "multi-leader")]
    public void The_conflict_rule_selects_the_protocol(string rule, string protocol)
    {
        static ulong FingerprintOf(string key) =>
            Simulation
                .Scenarios.Running.ScenarioRunner.TryRun(
                    Load($"components: {{db: {{kind: kv-store, {key}}}}}").Cells[0],
                    new()
                )!
                .Fingerprint;

        Assert.Equal(FingerprintOf($"protocol: {protocol}"), FingerprintOf($"conflict: {rule}"));
    }

    [Theory]
    [InlineData("1", "majority", "product: mongodb, w", true)]
    [InlineData("false", "quorum", "product: patroni, synchronous_mode", true)]
    [InlineData("true", "False", "product: patroni, synchronous_mode", true)]
    [InlineData("1", "many", "kind: service, workers", false)]
    public void The_option_checks_the_type_of_an_override(string first, string set, string key, bool loads) =>
        Assert.Equal(
            loads,
            Load($"params: {{p: {first}}}\ncomponents: {{db: {{{key}: '${{p}}'}}}}", $"p={set}").Cells.Count
                > 0
        );

    private static LoadResult Load(string text, params string[] sets) =>
        ScenarioLoader.Load(
            "a.yaml",
            $"scenario: v1\nname: test\n{Base}{text}\n",
            new LoadOptions
            {
                Sets = sets,
                ReadFile = path =>
                    path == "counts.csv" ? "1ms,9990\n100ms,5\n" : "expect: [{that: availability > 1%}]",
            }
        );
}
