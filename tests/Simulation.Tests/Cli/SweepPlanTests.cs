using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;

namespace Simulation.Tests.Cli;

public sealed class SweepPlanTests
{
    private const string Scenario = """
        scenario: v1
        name: latencies
        duration: 2s
        params: {lat: "uniform(1ms, 2ms)"}
        matrix: {lat: ["uniform(1ms, 2ms)", "uniform(3ms, 4ms)"]}
        topology:
          regions: {eu: {nodes: 3}}
          links:
            - within: [eu]
              latency: ${lat}
        components:
          store: {kind: kv-store, protocol: raft}
        workload:
          - {name: people, clients: {eu: 1}, target: store, rate: 5/s}
        """;

    [Fact]
    public void The_command_that_repeats_a_trial_keeps_a_matrix_value_with_spaces_in_one_word()
    {
        ILaboratory laboratory = Laboratory.Create();
        var source = new ScenarioSource
        {
            Path = "latencies.yaml",
            Text = Scenario,
            Seed = 1,
        };
        LoadedScenario scenario = laboratory.Load(source);

        var plan = SweepPlan.Of(source, scenario, new SeedRange(1, 1), TrialLimits.Default, isGuided: false);

        Assert.Equal(
            "simlab run latencies.yaml --seed 1 --set 'lat=uniform(3ms, 4ms)'",
            plan.CommandFor("run", 1)
        );
        PlannedRun repeated = Assert.Single(
            laboratory.Load(source with { Sets = ["lat=uniform(3ms, 4ms)"] }).Runs
        );
        Assert.Equal(scenario.Runs[1].Resolved, repeated.Resolved);
    }
}
