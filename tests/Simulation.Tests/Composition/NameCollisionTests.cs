using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

public sealed class NameCollisionTests
{
    [Theory]
    [InlineData("far-1", "nodes: [far-1], inject: crash")]
    [InlineData("n", "inject: partition, groups: [[far-0], [near]]")]
    public void A_fault_spares_a_client_that_has_the_name_of_its_target(string node, string fault)
    {
        RunResult run = Run(
            $$$"""
            topology: {regions: {near: {nodes: [a]}, far-0: {nodes: [{{{node}}}]}} }
            components: {db: {kind: kv-store, protocol: raft, runs-on: [a]}}
            workload: [{name: far, target: db, clients: {near: 2}, rate: 10/s, arrival: constant, starts: 1s, lasts: 1050ms}]
            faults: [{id: f, at: 1s, {{{fault}}} }]
            """
        );

        Assert.Distinct(run.Nodes.Select(one => one.Name));
        Assert.Equal(10, run.Workloads[0].Windows[0].Succeeded);
    }

    [Theory]
    [InlineData("mechanisms")]
    [InlineData("write ledger")]
    public void A_component_may_have_the_name_of_a_part_of_simlab(string name) =>
        TestScenario.AssertHeld(
            Run(
                $$"""
                components: { {{name}}: {kind: kv-store, protocol: primary-backup} }
                workload: [{name: w, target: {{name}}, rate: 10/s, starts: 1s}]
                expect: [{that: availability == 100%}]
                """
            )
        );

    private static RunResult Run(string text) =>
        TestScenario.Run(
            Laws.LawDesign.TryLoad($"scenario: v1\nname: test\nduration: 3s\nwarmup: 0s\n{text}")!
        );
}
