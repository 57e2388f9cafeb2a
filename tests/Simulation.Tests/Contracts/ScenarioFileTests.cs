using System.Text.Json;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Checks that the introductory scenarios demonstrate what they claim.</summary>
public sealed class ScenarioFileTests
{
    [Fact]
    public void Hello_partition_fails_for_one_design_with_an_explanation()
    {
        List<RunResult> results = [.. TestScenario.LoadFile("hello-partition.yaml").Select(TestScenario.Run)];

        Assert.Equal(["raft", "multi-leader"], results.Select(result => result.Cell[0].Value));
        TestScenario.AssertHeld(results[0]);
        ExpectationOutcome failed = results[1]
            .Expectations.First(outcome => outcome.Judgement == Judgement.Failed);
        Assert.Equal("history(people) is linearizable", failed.That);
        Assert.Contains(" read ", failed.Because, StringComparison.Ordinal);
        Assert.NotNull(failed.At);
    }

    [Fact]
    public void The_first_scenario_of_the_guide_passes()
    {
        string guide = File.ReadAllText(Repository.PathOf("src", "docs", "running-scenarios.md"));
        string text = guide.Split("```yaml\n")[1].Split("```")[0];

        Assert.All(TestScenario.Load(text), AssertHolds);
    }

    [Fact]
    public void Crash_and_recover_passes() => AssertHolds(TestScenario.LoadFile("crash-and-recover.yaml")[0]);

    [SlowTheory]
    [InlineData("raft", "linearizable")]
    [InlineData("quorum", "linearizable")]
    [InlineData("primary-backup", "pram")]
    [InlineData("multi-leader", "pram")]
    public void Consistency_under_partition_passes_for_every_design(string protocol, string observed)
    {
        JsonElement run = HeldRun("consistency-under-partition", "protocol", protocol);

        JsonElement workload = Assert.Single(run.GetProperty("workloads").EnumerateArray());
        Assert.Equal(observed, workload.GetProperty("observed").GetString());
    }

    [SlowTheory]
    [InlineData("linearizable")]
    [InlineData("sequential")]
    [InlineData("bounded-staleness")]
    [InlineData("causal")]
    [InlineData("session")]
    [InlineData("consistent-prefix")]
    [InlineData("eventual")]
    public void Each_consistency_level_meets_its_guarantees(string level) =>
        HeldRun("consistency-ladder", "level", level);

    [Fact]
    public void Only_a_large_clock_error_breaks_bounded_staleness() =>
        Assert.All(TestScenario.LoadFile("bounded-staleness-wrong-clock.yaml"), AssertHolds);

    [Fact]
    public void A_forced_split_brain_loses_writes_accepted_by_an_unfenced_primary() =>
        Assert.All(TestScenario.LoadFile("forced-split-brain.yaml"), AssertHolds);

    [Fact]
    public void A_replica_group_moves_to_other_nodes_under_load() =>
        AssertHolds(TestScenario.LoadFile("replace-members.yaml")[0]);

    [Fact]
    public void A_large_clock_error_breaks_lease_reads_but_not_read_index() =>
        Assert.All(TestScenario.LoadFile("clock-skew-breaks-leases.yaml"), AssertHolds);

    [SlowFact]
    [Landing]
    public void Consensus_survives_swarm_faults_and_recovers() =>
        Assert.All(TestScenario.LoadFile("swarm.yaml"), AssertHolds);

    private static void AssertHolds(ScenarioCell cell) => TestScenario.AssertHeld(TestScenario.Run(cell));

    /// <summary>Returns the first run of a design, and asserts that it has expectations and meets them.</summary>
    private static JsonElement HeldRun(string scenario, string parameter, string value)
    {
        JsonElement run = BundledRuns
            .Of(scenario)
            .Runs.First(one => one.GetProperty("cell").GetProperty(parameter).ValueEquals(value));
        Assert.Equal(
            ["held"],
            run.GetProperty("expectations")
                .EnumerateArray()
                .Select(one => one.GetProperty("judgement").GetString())
                .Distinct(StringComparer.Ordinal)
        );
        return run;
    }
}
