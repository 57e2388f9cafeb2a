using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws.Physics;

/// <summary>Tests that a replica is charged for the requests that it executes, and for no others.</summary>
public sealed class ReplicaLimitTests
{
    private const string Writes = "mix: {write: 100%}";
    private const string Reads = "mix: {read: 100%}";

    /// <summary>Each of three members handles 50 requests a second.</summary>
    [Theory]
    [InlineData("product: etcd", Writes, 50)]
    [InlineData("product: dynamodb-global-tables, queue: {limit: off}", Writes, 50)]
    [InlineData("product: cassandra, consistency_level: ALL", Writes, 50)]
    [InlineData("product: cassandra, consistency_level: ONE", Writes, 50)]
    [InlineData("shards: 1, replication: {protocol: multi-leader}", Writes, 50)]
    [InlineData("product: etcd, serializable: true", Reads, 150)]
    [InlineData("product: cassandra, consistency_level: ONE", Reads, 150)]
    [InlineData("shards: 1, replication: {protocol: multi-leader}", Reads, 150)]
    public void Throughput_is_total_capacity_divided_by_replicas_per_request(
        string store,
        string mix,
        int rate
    ) =>
        LabScenario.Expect(
            $$"""
            components: {db: {kind: database, {{store}}, capacity: 50/s} }
            workload: [{name: w, target: db, clients: 24, think: 10ms, timeout: 10s, {{mix}}, keys: {count: 10000} }]
            """,
            $"throughput >= {rate * 9 / 10}/s during 8s..18s",
            $"throughput <= {rate * 11 / 10}/s during 8s..18s"
        );

    /// <summary>
    /// Two of three replicas execute each read, so the limit is 75/s. Until the coordinators have learned their 99th
    /// percentile under this load, more than 1% of the reads also go to the third.
    /// </summary>
    [Fact]
    public void Quorum_reads_cost_two_replicas_once_speculation_has_settled()
    {
        string scenario = LabScenario.Text(
            $$"""
            components: {db: {kind: database, product: cassandra, consistency_level: QUORUM, capacity: 50/s} }
            workload: [{name: w, target: db, clients: 24, think: 10ms, timeout: 10s, {{Reads}}, keys: {count: 10000} }]
            expect: [{that: throughput >= 70/s, during: 30s..58s}, {that: throughput <= 76/s, during: 30s..58s}]
            """
        );

        TestScenario.AssertHeld(
            TestScenario.RunWithNamedModels(
                TestScenario.Load(scenario.MustReplace("duration: 20s", "duration: 60s")).Single()
            )
        );
    }

    [Theory]
    [InlineData("product: etcd")]
    [InlineData("product: cassandra, consistency_level: ALL")]
    public void A_request_waits_for_one_service_time(string store) =>
        LabScenario.Expect(
            $$"""
            components: {db: {kind: database, {{store}}, workers: 20, service-time: 50ms} }
            workload: [{name: w, target: db, clients: 3, rate: 10/s, starts: 3s, {{Writes}}, keys: {count: 10000} }]
            """,
            "min(latency) >= 50ms",
            "max(latency) < 60ms"
        );

    [Theory]
    [InlineData("product: etcd")]
    [InlineData("product: cassandra, consistency_level: QUORUM")]
    public void A_bounded_queue_keeps_the_goodput_at_the_limit(string store) =>
        LabScenario.Expect(
            $$"""
            components: {db: {kind: database, {{store}}, capacity: 50/s, queue: {limit: 10} } }
            workload: [{name: w, target: db, clients: 3, rate: 120/s, {{Writes}}, keys: {count: 10000} }]
            """,
            "throughput >= 45/s during 8s..18s",
            "throughput <= 55/s during 8s..18s"
        );

    [Theory]
    [InlineData("crdt")]
    [InlineData("multi-leader")]
    [InlineData("bayou")]
    public void Repairs_of_lagging_writes_use_no_capacity(string protocol) =>
        LabScenario.Expect(
            $$"""
            components: {db: {kind: database, shards: 1, replication: {protocol: {{protocol}} }, capacity: 100/s} }
            workload: [{name: w, target: db, clients: 6, rate: 50/s, {{Writes}}, keys: {count: 100000} }]
            faults: [{id: lag, at: 3s, inject: replication-lag, add: 3s}]
            """,
            "availability == 100%"
        );

    /// <summary>A session whose writes were wiped is never served again, so new clients show the recovery.</summary>
    [Theory]
    [InlineData("{id: cut, at: 5s, inject: partition, groups: [[n1], [n2, n3]]}", true)]
    [InlineData("{id: again, at: 12s, for: 1s, inject: crash, nodes: [n3]}", false)]
    public void A_wiped_causal_replica_reports_a_peer_that_it_did_not_wait_for(string fault, bool isReported)
    {
        RunResult run = LabScenario.Expect(
            $$"""
            components: {db: {kind: kv-store, protocol: bayou} }
            workload:
              - {name: w, target: db, clients: 3, rate: 30/s, {{Writes}} }
              - {name: later, target: db, clients: 3, rate: 30/s, starts: 15s, {{Writes}} }
            faults: [{id: replaced, at: 6s, for: 1s, inject: wipe, nodes: [n3]}, {{fault}}]
            """,
            "availability(workload=later) == 100% during 15s..20s"
        );

        Assert.Equal(isReported, run.Gaps.Any());
    }

    /// <summary>The replacement must not number its writes like those that it has lost.</summary>
    [Theory]
    [InlineData("lazy-replication")]
    [InlineData("bayou")]
    public void A_wiped_causal_replica_replicates_its_later_writes(string protocol) =>
        LabScenario.Expect(
            $$"""
            components: {db: {kind: kv-store, protocol: {{protocol}} } }
            workload: [{name: w, target: db, clients: 3, rate: 30/s, lasts: 12s, {{Writes}}, keys: {count: 100000} }]
            faults:
              - {id: replaced, at: 6s, for: 1s, inject: wipe, nodes: [n3]}
              - {id: lost, at: 18s, inject: wipe, nodes: [n3], restart-after: off}
            """,
            "lost_writes == 0"
        );
}
