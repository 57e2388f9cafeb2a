using Simulation.Components;
using Simulation.Kernel.Networking;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>The contract that every replication protocol must meet, whatever its consistency level.</summary>
public sealed class StoreContractTests
{
    private const string Scenario = """
        scenario: v1
        name: contract
        seed: 5
        duration: 30s
        warmup: 2s
        params: {protocol: raft}
        topology:
          regions:
            a: {nodes: [n1, n2, n3]}
            b: {nodes: [n4, n5]}
          links:
            - between: [a, b]
              latency: {p50: 5ms, p99: 20ms}
              loss: 0.5%
              duplicate: 0.5%
        components:
          store: {kind: kv-store, protocol: "${protocol}", quorum: {copies: 5, read-quorum: 3, write-quorum: 3}}
        workload:
          - name: clients
            clients: {a: 3, b: 2}
            target: store
            rate: 100/s
            mix: {read: 50%, write: 40%, cas: 10%}
        faults:
          - {id: cut, at: 5s, for: 4s, inject: partition, groups: [[a], [b]]}
          - {id: crash, at: 12s, for: 3s, inject: crash, nodes: [n2]}
          - {id: freeze, at: 17s, for: 2s, inject: pause, nodes: [n1]}
          - {id: skew, at: 18s, for: 4s, inject: clock-skew, offset: 2s, nodes: [n3]}
        expect:
          - that: converged within 10s
            after: skew
          - that: availability >= 97%
            during: 24s..30s
          - that: operations > 2000
        """;

    public static TheoryData<string> Protocols => [.. StoreProtocol.All.Select(protocol => protocol.Name)];

    [SlowTheory]
    [MemberData(nameof(Protocols))]
    public void A_store_recovers_and_converges_after_faults(string protocol)
    {
        RunResult result = Run(protocol);

        Assert.All(result.Expectations, outcome =>
            Assert.Equal((outcome.That, Judgement.Held), (outcome.That, outcome.Judgement))
        );
        Assert.All(result.Faults, fault => Assert.False(fault.TouchedNothing));
    }

    [SlowTheory]
    [MemberData(nameof(Protocols))]
    public void A_store_run_is_determined_by_its_seed(string protocol)
    {
        RunResult first = Run(protocol);

        RunResult second = Run(protocol);
        RunResult other = TestScenario.Run(
            TestScenario.Load(Scenario.MustReplace("seed: 5", "seed: 6"), "protocol=" + protocol)[0]
        );

        Assert.Equal(first.Fingerprint, second.Fingerprint);
        Assert.NotEqual(first.Fingerprint, other.Fingerprint);
    }

    [Theory]
    [MemberData(nameof(Protocols))]
    public void Message_size_is_the_header_plus_the_payload(string protocol)
    {
        RunResult result = Run(protocol);
        double Metric(string name) => result.Metrics.First(metric => metric.Name == name).Value;

        double payload = Metric("network.sent-bytes") - (WireSize.HeaderBytes * Metric("network.sent"));

        // Each of the more than 2,000 operations sends its key, and half of them return a number.
        Assert.True(payload > 2_000 * (2 + (Payload.Number / 2)), $"{payload}");
    }

    [Fact]
    public void All_stores_receive_the_same_load() =>
        Assert.Single(StoreProtocol.All.Select(protocol => Run(protocol.Name).LoadFingerprint).Distinct());

    private static RunResult Run(string protocol) =>
        TestScenario.Run(TestScenario.Load(Scenario, "protocol=" + protocol)[0]);
}
