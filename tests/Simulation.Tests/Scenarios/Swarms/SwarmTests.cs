using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Swarms;

public sealed class SwarmTests
{
    [Fact]
    public void Swarm_faults_are_determined_by_the_seed()
    {
        string text = Scenario("swarm: {at: 2s}", "liveness: {heal-at: 20s, must-progress-within: 5s}");

        string[] drawn = [.. Enumerable.Range(1, 20).Select(seed => Drawn(text, seed))];
        string[] again = [.. Enumerable.Range(1, 20).Select(seed => Drawn(text, seed))];

        Assert.Equal(drawn, again);
        Assert.InRange(drawn.Distinct().Count(), 15, 20);
    }

    [Fact]
    public void An_excluded_fault_kind_is_never_drawn()
    {
        bool DrawsCrash(string swarm) =>
            Enumerable
                .Range(1, 10)
                .SelectMany(seed => Lines(Scenario(swarm), seed))
                .Any(line => line.StartsWith("swarm-crash", StringComparison.Ordinal));

        Assert.True(DrawsCrash("swarm: {at: 2s, chance: 100%}"));
        Assert.False(DrawsCrash("swarm: {at: 2s, chance: 100%, without: [crash]}"));
    }

    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(25, 70, 130)]
    [InlineData(100, 400, 400)]
    public void Chance_sets_the_probability_of_including_each_fault_kind(int percent, int least, int most)
    {
        string text = Scenario($"swarm: {{chance: {percent}%, faults: [pause]}}");

        Assert.InRange(Enumerable.Range(1, 400).Count(seed => Lines(text, seed).Length > 0), least, most);
    }

    [Fact]
    public void The_resolved_scenario_lists_the_swarm_faults_and_reproduces_the_run()
    {
        ScenarioCell cell = TestScenario
            .Load(Scenario("swarm: {chance: 100%, faults: [crash, packet-loss]}"))
            .Single();
        ScenarioCell resolved = TestScenario.Load(cell.Resolved).Single();

        RunResult run = TestScenario.Run(cell);
        RunResult again = TestScenario.Run(resolved);

        Assert.DoesNotContain("swarm:", cell.Resolved, StringComparison.Ordinal);
        Assert.Contains("swarm-crash", cell.Resolved, StringComparison.Ordinal);
        Assert.Equal(run.Fingerprint, again.Fingerprint);
    }

    [Fact]
    public void Every_swarm_fault_kind_loads_for_many_seeds()
    {
        string text = Scenario("swarm: {at: 1s, chance: 100%}");

        int[] counts = [.. Enumerable.Range(1, 50).Select(seed => Lines(text, seed).Length)];

        Assert.DoesNotContain(0, counts);
        Assert.True(counts.Max() >= 30);
    }

    [Fact]
    public void An_unknown_swarm_fault_kind_gets_a_suggestion()
    {
        LoadResult result = ScenarioLoader.Load(
            "test.yaml",
            Scenario("swarm: {faults: [partitoin]}"),
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

        Problem problem = Assert.Single(result.Problems);
        Assert.Contains("partitoin", problem.Message, StringComparison.Ordinal);
        Assert.Contains("partition", problem.Suggestion, StringComparison.Ordinal);
    }

    [Fact]
    public void Everything_is_healed_when_the_liveness_phase_begins()
    {
        string faults = """
            faults:
              - {id: cut, at: 5s, inject: partition, shape: majority-minority}
              - {id: again, at: 1s, for: 1s, every: 2s, inject: pause, mode: one}
              - {id: late, optional: true, at: 21s, for: 1s, inject: crash, mode: one}
            """;
        ScenarioCell cell = TestScenario
            .Load(Scenario(faults, "liveness: {heal-at: 19500ms, must-progress-within: 5s}"))
            .Single();

        RunResult run = TestScenario.Run(cell);

        Assert.Equal("19.5s", run.Faults[0].End.ToString());
        Assert.Equal("19.5s", run.Faults[1].End.ToString());
        Assert.True(run.Faults[2].TouchedNothing);
        Assert.Equal(Judgement.Held, Liveness(run).Judgement);
    }

    [Fact]
    public void A_system_that_recovers_too_slowly_fails_the_liveness_check()
    {
        // All nodes restart at 10 s, and no election starts before 18 s.
        string faults = "faults: [{id: cut, at: 9s, inject: crash}]";
        ScenarioCell cell = TestScenario
            .Load(
                Scenario(faults, "liveness: {heal-at: 10s, must-progress-within: 3s}")
                    .MustReplace(
                        "protocol: raft",
                        "protocol: raft\n    raft: {election-timeout-min: 8s, election-timeout-max: 9s}"
                    )
            )
            .Single();

        RunResult run = TestScenario.Run(cell);

        Assert.Equal(Judgement.Failed, Liveness(run).Judgement);
        Assert.Contains("succeeded in time", Liveness(run).Because, StringComparison.Ordinal);
    }

    private static ExpectationOutcome Liveness(RunResult run) =>
        Assert.Single(run.Expectations, outcome =>
            outcome.That.Contains("makes progress", StringComparison.Ordinal)
        );

    private static string Drawn(string text, int seed) => string.Join("; ", Lines(text, seed));

    /// <summary>Formats a cell's faults for comparison.</summary>
    private static string[] Lines(string text, int seed) =>
        [
            .. TestScenario
                .Load(text.MustReplace("seed: 1", $"seed: {seed}"))
                .Single()
                .Faults.Select(fault =>
                    $"{fault.Id} {fault.At} {fault.Length} {fault.Every} {FormatOptions(fault.Options)}"
                ),
        ];

    /// <summary>Formats fault options with their node names, which a record's ToString omits.</summary>
    private static string FormatOptions(object options) =>
        options.ToString() + string.Join(",", (options as Simulation.Kernel.Faults.NodeTarget)?.Nodes ?? []);

    private static string Scenario(params string[] blocks) =>
        """
            scenario: v1
            name: test
            seed: 1
            duration: 30s
            topology:
              regions:
                lab: {nodes: [n1, n2, n3]}
            components:
              store:
                kind: kv-store
                protocol: raft
            workload:
              - name: clerks
                clients: {lab: 2}
                target: store
                rate: 50/s
                keys: {count: 3, pick: uniform}
                mix: {read: 50%, write: 50%}
                timeout: 500ms

            """
        + string.Join("\n", blocks)
        + "\n";
}
