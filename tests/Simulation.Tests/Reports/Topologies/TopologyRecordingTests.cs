using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports.Topologies;

public sealed class TopologyRecordingTests
{
    private const string Store = """
        scenario: v1
        name: store
        duration: 8s
        topology:
          regions:
            eu: {nodes: [n1, n2]}
            us: {nodes: [n3]}
        components:
          db: {kind: kv-store, protocol: raft}
          web: {kind: service, runs-on: [n1, n2], calls: [db]}
        workload: [{name: users, target: web, rate: 5/s, clients: {eu: 1}}]

        """;

    [Fact]
    public void Recording_does_not_change_the_fingerprint()
    {
        ScenarioCell cell = CellWith("inject: partition, shape: isolate-one");

        RunResult without = ScenarioRunner.Run(cell, new RunOptions { RecordsTopology = false });
        RunResult with = TestScenario.Run(cell);

        Assert.Null(without.Topology);
        Assert.NotNull(with.Topology);
        Assert.Equal((without.Fingerprint, without.EventCount), (with.Fingerprint, with.EventCount));
    }

    [Theory]
    [InlineData("inject: partition, groups: [[eu], [us]]", "n1 n2 users-0 x n3")]
    [InlineData("inject: partition, groups: [[n1], [n3]], direction: to", "n3 x> n1")]
    [InlineData("inject: partition, groups: [[n1], [n2], [n3]]", "n1 x n2, n1 x n3, n2 x n3")]
    [InlineData("inject: partition, groups: [[n1, n2], [n2, n3]]", "n1 x n3")]
    [InlineData("inject: blackhole, nodes: [n2], direction: to", "n1 n3 users-0 x> n2")]
    [InlineData("inject: reject, link: [n1, us], direction: from", "n1 x> n3")]
    [InlineData("inject: packet-loss, link: [n1, n2], loss: 100%", "n1 x n2")]
    [InlineData("inject: packet-loss, link: [n1, n2], loss: 10%", "n1 ~ n2")]
    [InlineData("inject: region-isolated, region: us, clients: spared", "n3 x n1 n2")]
    [InlineData("inject: latency, nodes: [n2], add: 5ms", "n2")]
    [InlineData("inject: region-outage, region: eu", "n1 n2 users-0")]
    [InlineData("inject: crash, service: web", "web")]
    [InlineData("inject: retry-storm, workload: users", "users")]
    public void Fault_targets_are_resolved_in_a_run_and_in_the_preview(string fault, string expected)
    {
        ScenarioCell cell = CellWith(fault);

        Assert.Equal(expected, TargetOf(TestScenario.Run(cell).Topology!));
        Assert.Equal(expected, TargetOf(TopologyRecorder.Preview(cell)));
    }

    [Theory]
    [InlineData("inject: crash, roles: [leader]")]
    [InlineData("inject: crash, mode: one")]
    [InlineData("inject: crash, service: web, replicas: 1")]
    [InlineData("inject: leader-kill")]
    [InlineData("inject: partition, shape: halves")]
    [InlineData("inject: region-outage, region: eu, partial: 50%")]
    public void Preview_does_not_guess_a_target_that_is_chosen_during_the_run(string fault) =>
        Assert.Empty(TopologyRecorder.Preview(CellWith(fault)).Faults.Single().Activations);

    [Fact]
    public void Arrows_follow_requests_and_messages()
    {
        TopologyOutcome outbox = TopologyRecorder.Preview(
            TestScenario.LoadFile("orders-outbox-kafka.yaml")[0]
        );
        TopologyOutcome shop = TopologyRecorder.Preview(TestScenario.LoadFile("shop-in-two-clouds.yaml")[0]);

        Assert.Superset(
            new HashSet<string>
            {
                "orders Request api",
                "kafka Delivery billing",
                "billing Request invoices",
            },
            CallsOf(outbox)
        );
        Assert.Superset(new HashSet<string> { "net Control pages", "checkout Request bank" }, CallsOf(shop));
    }

    [Fact]
    public void Pods_are_counted_on_their_nodes_and_follow_a_drain()
    {
        TopologyOutcome topology = TestScenario
            .Run(
                TestScenario.Load(
                    """
                    scenario: v1
                    name: pods
                    duration: 60s
                    topology: {regions: {eu: {nodes: [n1, n2]}}}
                    components:
                      shop: {kind: cluster, deployments: {web: {replicas: 4}}}
                    workload: [{name: users, target: shop.web, rate: 1/s}]
                    faults: [{id: fault, at: 2s, inject: node-drain, nodes: [n1]}]
                    """
                )[0]
            )
            .Topology!;
        int web = topology.Members.Index().Single(member => member.Item.Name == "shop.web").Index;
        IEnumerable<int> PodsAt(SimDuration time) =>
            from unit in topology.Units
            where unit.Member == web
            select unit.States.Last(state => state.Time <= SimTime.Zero + time).Total;

        Assert.Equal([2, 2], PodsAt(1.Seconds));
        Assert.Equal([0, 4], PodsAt(60.Seconds));
    }

    private static ScenarioCell CellWith(string fault) =>
        TestScenario.Load(Store + $"faults: [{{id: fault, at: 3s, for: 4s, {fault}}}]")[0];

    private static HashSet<string> CallsOf(TopologyOutcome topology) =>
        [
            .. topology.Calls.Select(call =>
                $"{topology.Members[call.From].Name} {call.Role} {topology.Members[call.To].Name}"
            ),
        ];

    private static string TargetOf(TopologyOutcome topology)
    {
        FaultActivation activation = topology.Faults.Single().Activations.Single();
        string Names(IEnumerable<int> nodes) =>
            string.Join(' ', nodes.Order().Select(node => topology.Nodes[node].Name));
        return Names(activation.Nodes)
            + string.Join(' ', activation.Members.Select(member => topology.Members[member].Name))
            + string.Join(
                ", ",
                activation.Links.Select(link =>
                    $"{Names(link.From)} {(link.IsCut ? "x" : "~")}{(link.IsOneWay ? ">" : "")} {Names(link.To)}"
                )
            );
    }
}
