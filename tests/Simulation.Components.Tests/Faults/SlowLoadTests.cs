using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Components.Tests.Faults;

/// <summary>
/// Tests that workload faults take effect immediately, even if operations are seconds apart.
/// </summary>
public sealed class SlowLoadTests
{
    [Fact]
    public void Load_spike_shortens_the_current_interarrival_gap()
    {
        // At 10 s the next operation is due in 5 s. At ten times the rate, that gap shrinks to 0.5 s.
        SimTime[] begun = StartTimes(
            "rate: 6/m, arrival: constant, starts: 5s",
            "{id: rush, at: 10s, for: 2s, inject: load-spike, workload: people, factor: 10}"
        );

        Assert.Equal(
            [10_500, 11_500, 17_000, 27_000],
            begun.Select(time => (time - SimTime.Zero).Nanoseconds / 1_000_000)
        );
    }

    [Fact]
    public void Load_spike_starts_operations_that_were_due_after_the_end_of_the_run()
    {
        SimTime[] begun = StartTimes(
            "rate: 1/m, arrival: constant",
            "{id: rush, at: 10s, for: 5s, inject: load-spike, workload: people, factor: 100}"
        );

        Assert.Equal(8, begun.Length);
        Assert.Equal(SimTime.Zero + 10_500.Milliseconds, begun[0]);
    }

    [Theory]
    [InlineData("rate: 4/s")]
    [InlineData("think: 3s")]
    public void Hot_key_applies_exactly_to_operations_that_start_during_the_fault(string pace)
    {
        IReadOnlyList<Operation> asked = Operations(
            pace,
            "{id: news, at: 10s, for: 10s, inject: hot-key, workload: people, key: k7, share: 100%}"
        );

        Assert.True(asked.Count > 60);
        Assert.All(asked, operation =>
            Assert.Equal(
                operation.Invoked >= SimTime.Zero + 10.Seconds
                    && operation.Invoked < SimTime.Zero + 20.Seconds,
                operation.Key == "k7"
            )
        );
    }

    [Fact]
    public void Hot_key_leaves_the_operation_sequence_independent_of_latency()
    {
        string[] near = OperationsPerClient(latency: "1ms");
        string[] far = OperationsPerClient(latency: "400ms");

        Assert.All(near.Zip(far), pair =>
            Assert.StartsWith(pair.Second, pair.First, StringComparison.Ordinal)
        );
    }

    /// <summary>Returns each client's sequence of operations, without the keys.</summary>
    private static string[] OperationsPerClient(string latency) =>
        [
            .. Operations(
                    "think: 1s",
                    "{id: news, at: 10s, for: 10s, inject: hot-key, workload: people, key: k7, share: 100%}",
                    latency
                )
                .GroupBy(operation => operation.Process)
                .OrderBy(client => client.Key)
                .Select(client =>
                    string.Concat(client.Select(asked => $"{asked.Function} {asked.Argument}, "))
                ),
        ];

    private static SimTime[] StartTimes(string pace, string fault) =>
        [.. Operations(pace, fault).Select(operation => operation.Invoked)];

    private static IReadOnlyList<Operation> Operations(string pace, string fault, string latency = "1ms")
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    $$$"""
                    scenario: v1
                    name: slow
                    seed: 3
                    duration: 30s
                    topology:
                      regions: {lab: {nodes: 1}}
                      links: [{within: [lab], latency: {{{latency}}}}]
                    components: {store: {kind: kv-store, protocol: raft}}
                    workload:
                      - {name: people, clients: {lab: 10}, target: store, {{{pace}}}, keys: {count: 1000000}}
                    faults: [{{{fault}}}]
                    """
                )
                .Single()
        );
        return run.Workloads[0].History.Operations;
    }
}
