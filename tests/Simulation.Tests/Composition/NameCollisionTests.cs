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

    /// <summary>The expected fingerprint is that of release a91a040b.</summary>
    [Fact]
    public void The_suffix_of_a_client_does_not_change_the_fingerprint()
    {
        const string Text = """
            scenario: v1
            name: c
            duration: 6s
            topology: {regions: {eu: {nodes: 2}, us: {nodes: 1}}}
            components: {db: {kind: kv-store, protocol: raft}}
            workload:
              - {name: eu, target: db, clients: {eu: 3}, rate: 10/s}
              - {name: us, target: db, clients: {us: 2}, rate: 10/s}
            faults: [{id: f, at: 3s, for: 1s, inject: region-outage, region: eu}]
            """;

        Assert.Equal(0x20a81787880e0d5fUL, TestScenario.Run(TestScenario.Load(Text)[0]).Fingerprint);
    }

    /// <summary>The expected fingerprints are those of release a91a040b.</summary>
    [Theory]
    [InlineData("partition, regions: [us]", 0x6e57f1c15a723a98UL)]
    [InlineData("clog", 0x40661094144ee15cUL)]
    [InlineData("crash, service: dns", 0x56e1f18dd991b101UL)]
    [InlineData("region-isolated, region: us", 0xe2683d29c0a3f4c7UL)]
    public void The_suffix_of_an_added_server_does_not_change_the_fingerprint(string fault, ulong expected)
    {
        string text = $$"""
            scenario: v1
            name: c
            duration: 6s
            topology: {regions: {eu: {nodes: [eu-1, dns-0]}, us: {nodes: 1} } }
            components:
              api: {kind: service, replicas: 3}
              dns: {kind: traffic-router, target: api, order: [eu, us]}
            workload: [{name: eu, target: dns, clients: {eu: 3}, rate: 10/s}]
            faults: [{id: f, at: 3s, for: 1s, inject: {{fault}} }]
            """;

        Assert.Equal(expected, TestScenario.Run(TestScenario.Load(text)[0]).Fingerprint);
    }

    private static RunResult Run(string text) =>
        TestScenario.Run(
            Laws.LawDesign.TryLoad($"scenario: v1\nname: test\nduration: 3s\nwarmup: 0s\n{text}")!
        );
}
