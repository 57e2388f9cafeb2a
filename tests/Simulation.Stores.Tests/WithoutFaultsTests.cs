using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests;

/// <summary>Tests the durability and latency that every protocol must provide without faults.</summary>
public sealed class WithoutFaultsTests
{
    /// <summary>All protocols in the catalogue.</summary>
    public static TheoryData<string> Protocols { get; } = [.. StoreProtocol.All.Select(one => one.Name)];

    [SlowTheory]
    [MemberData(nameof(Protocols))]
    public void Protocol_keeps_nearly_all_writes_and_has_low_latency(string protocol)
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    $$"""
                    scenario: v1
                    name: calm
                    duration: 20s
                    warmup: 1s
                    topology:
                      regions:
                        lab: {nodes: [n1, n2, n3, n4, n5]}
                      links:
                        - within: [lab]
                          latency: {p50: 500us, p99: 2ms}
                    components:
                      store: {kind: kv-store, protocol: {{protocol}}, disk: {fsync: {p50: 1ms, p99: 3ms} } }
                    workload:
                      - name: clients
                        clients: {lab: 20}
                        target: store
                        rate: 1000/s
                        keys: {count: 100, pick: uniform}
                        mix: {read: 50%, write: 50%}
                    """.ReplaceLineEndings("\n")
                )
                .Single()
        );

        WorkloadOutcome clients = run.Workloads.Single();
        Assert.InRange(clients.LostWrites.Count, 0, clients.AcknowledgedWrites / 50);
        Assert.InRange(clients.Windows[0].LatencyP99!.Value.Nanoseconds, 0, 50_000_000);
    }
}
