using Simulation.Results.Running;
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

    [Fact]
    public void A_primary_that_cannot_hear_its_monitors_is_not_described_as_silent() =>
        Assert.Contains(
            "had not answered the monitors",
            Screen(
                Run(
                    45,
                    """
                    components:
                      db: {kind: kv-store, protocol: primary-backup, runs-on: [a, b, c], primary-backup: {arbiter: {by: monitors}, election-timeout: 30s}}
                      api: {kind: service, runs-on: [c], calls: [db]}
                    workload: [{name: app, target: api, rate: 5/s}]
                    faults: [{id: cut, at: 3s, inject: partition, groups: [[a], [b, c]], direction: to}]
                    """
                )
            )
        );

    /// <summary>The cut is the only fault, and no request fails or is slow without it.</summary>
    [Theory]
    [InlineData("redis-sentinel, down-after-milliseconds: 3000", "[b, c, d]], direction: from")]
    [InlineData("mongodb", "[b, c]], direction: to")]
    public void The_late_effects_of_a_cut_are_traced_to_it(string product, string cut)
    {
        RunResult run = TestScenario.Run(
            TestScenario.Load(
                $$$"""
                scenario: v1
                name: cut
                duration: 20s
                topology: {regions: {dc: {nodes: [a, b, c, d]}} }
                components:
                  db: {product: {{{product}}}, runs-on: [a, b, c]}
                  api: {kind: service, runs-on: [d], calls: [db]}
                workload: [{name: w, target: api, rate: 15/s, keys: {count: 300}}]
                faults: [{id: cut, at: 3s, for: 10s, inject: partition, groups: [[a], {{{cut}}} }]
                """
            )[0]
        );

        Assert.Equal(["cut"], run.Causes.Select(cause => cause.Fault).Distinct());
    }

    /// <summary>The service gets 44 requests per second and can serve 40.</summary>
    [Fact]
    public void A_fault_that_worsens_an_earlier_overload_is_named() =>
        Assert.Contains(
            "but to a clearly different extent",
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
