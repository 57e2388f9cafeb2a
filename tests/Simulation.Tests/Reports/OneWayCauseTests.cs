using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Tests.Reports.DesignContrastTests;

namespace Simulation.Tests.Reports;

/// <summary>Tests the explanations of faults that affect only one direction.</summary>
public sealed class OneWayCauseTests
{
    private const string Kafka = """
        components: {orders: {kind: message-broker, runs-on: [a, b, c], partitions: 1, replicas: 3}}
        workload: [{name: shop, kind: messages, target: orders, rate: 5/s, producer: {acks: all}}]

        """;

    [Theory]
    [InlineData("partition, groups: [[a], [b]], direction: from", "one-way partition from a to b")]
    [InlineData("partition, groups: [[a], [b]], direction: to", "one-way partition from b to a")]
    [InlineData("blackhole, links: [[a, b]], direction: to", "one-way blackhole from b to a")]
    [InlineData("blackhole, nodes: [b], direction: to", "one-way blackhole to b")]
    [InlineData("partition, groups: [[a], [b]]", "partition a | b")]
    public void A_fault_is_named_with_the_direction_of_the_lost_messages(string fault, string name) =>
        Assert.Contains(name, Screen(Run(6, $"{Kafka}faults: [{{id: cut, at: 3s, inject: {fault}}}]")));

    /// <summary>Kafka keeps a follower in the ISR for replica.lag.time.max.ms, which is 30 s.</summary>
    [Theory]
    [InlineData("partition, groups: [[a], [b, c]], direction: to", true)]
    [InlineData("latency, nodes: [b], add: 100ms", false)]
    public void Lost_fetches_stall_writes_while_the_followers_are_in_the_ISR(string fault, bool isNamed) =>
        Assert.Equal(
            isNamed,
            Screen(Run(20, $"{Kafka}faults: [{{id: cut, at: 5s, for: 8s, inject: {fault}}}]"))
                .Contains("still in the ISR", StringComparison.Ordinal)
        );

    [Fact]
    public void A_lease_expires_one_ttl_after_its_last_renewal_although_heartbeats_still_arrive() =>
        Assert.Contains(
            "lease expired, 30s after its last renewal",
            Screen(
                Run(
                    45,
                    """
                    components:
                      pg: {product: patroni, runs-on: [a, b], primary-backup: {arbiter: {runs-on: [a, b, c]}}}
                    workload: [{name: app, target: pg, rate: 5/s, timeout: 1s}]
                    faults: [{id: cut, at: 5s, inject: partition, roles: [primary], direction: to}]
                    """
                )
            )
        );

    [Fact]
    public void A_leader_that_cannot_send_is_not_described_as_a_lost_quorum() =>
        Assert.Contains(
            "leader of db was cut off",
            Screen(
                Run(
                    15,
                    """
                    components: {db: {product: etcd}}
                    workload: [{name: app, target: db, rate: 40/s, timeout: 1s}]
                    faults: [{id: cut, at: 5s, inject: partition, roles: [leader], direction: from}]
                    """
                )
            )
        );

    /// <summary>The service gets 44 requests per second and can serve 40.</summary>
    [Fact]
    public void A_fault_that_worsens_an_earlier_overload_is_named() =>
        Assert.Contains(
            "the extent of the failure depends on one-way partition from b to a",
            Screen(
                Run(
                    40,
                    """
                    components:
                      db: {kind: kv-store, protocol: primary-backup, replication: {factor: 1}, runs-on: [b]}
                      api: {kind: service, runs-on: [a], workers: 4, service-time: 100ms, calls: [db],
                        call-timeout: 500ms, queue: {limit: 200, when-full: reject}}
                    workload: [{name: users, target: api, rate: 44/s, timeout: 7s,
                      retry: {max: 2, attempt-timeout: 2s, backoff: 50ms}}]
                    faults: [{id: cut, at: 5s, for: 10s, inject: partition, groups: [[b], [a]], direction: from}]
                    expect: [{that: availability > 99%}]
                    """
                )
            )
        );

    private static RunResult Run(int seconds, string text) =>
        ScenarioRunner.Run(
            TestScenario.Load(
                $"scenario: v1\nname: cut\nduration: {seconds}s\n"
                    + "topology: {regions: {lab: {nodes: [a, b, c]}}}\n"
                    + text
            )[0],
            new RunOptions { Blame = BlameScope.Likeliest }
        );
}
