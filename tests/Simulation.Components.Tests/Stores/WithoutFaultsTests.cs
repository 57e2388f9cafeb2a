using Simulation.Components.Stores;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Components.Stores;

/// <summary>What no protocol may do to clients while nothing is wrong.</summary>
public sealed class WithoutFaultsTests
{
    /// <summary>All protocols of the catalogue.</summary>
    public static TheoryData<string> Protocols { get; } = [.. StoreProtocol.All.Select(one => one.Name)];

    [SlowTheory]
    [MemberData(nameof(Protocols))]
    public void Nearly_all_writes_last_and_nobody_waits_long(string protocol)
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
