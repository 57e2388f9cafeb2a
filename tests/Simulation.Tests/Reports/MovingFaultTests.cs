using System.Text.Json.Nodes;
using Simulation.Cli.Lab;
using Simulation.Cli.Serving;
using Simulation.Reports;
using Simulation.Scenarios.Running;
using Simulation.Server.Lab;
using Simulation.Testing;

namespace Simulation.Tests.Reports;

/// <summary>Tests the descriptions of a fault that moves to each new leader.</summary>
public sealed class MovingFaultTests
{
    private const string Scenario = """
        scenario: v1
        name: chase
        duration: 8s
        topology: {regions: {lab: {nodes: [n1, n2, n3]}}}
        components: {db: {kind: kv-store, protocol: raft}}
        workload: [{name: users, target: db, rate: 5/s}]
        faults:
          - {id: chase, at: 3s, for: 2s, every: 2001ms, ends-upon: new-leader, inject: partition, roles: [trigger]}
        """;

    [Fact]
    public void The_table_of_faults_names_every_target()
    {
        RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(Scenario)[0]);

        Assert.Matches("^partition on n.(, n.)+ in turn$", FaultText.KindAndTarget(run, run.Faults[0]));
    }

    [Fact]
    public void What_if_shows_the_chase_after_a_fault_with_a_thousand_repetitions()
    {
        const string Frequent =
            "{id: added, at: 0s, for: 1ms, every: 2ms, until: 2s, inject: latency, add: 1ms}";

        Rerun rerun = WhatIf.Run(Laboratory.Create(), new(Scenario, [Frequent]), _ => { }, () => false);

        Assert.Contains(
            "'chase' ends upon new-leader, so its times and targets can change too",
            rerun.Problems
        );
        Assert.Contains(
            "The cut is healed after the trigger new-leader",
            rerun.Playback,
            StringComparison.Ordinal
        );
        Assert.Contains(JsonNode.Parse(rerun.Playback!)!["faults"]!.AsArray(), fault =>
            (string?)fault!["id"] == "chase"
        );
    }
}
