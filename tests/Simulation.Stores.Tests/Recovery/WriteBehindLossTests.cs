using Simulation.Scenarios.Running;

namespace Simulation.Stores.Tests.Recovery;

public sealed class WriteBehindLossTests
{
    [Theory]
    [InlineData("")]
    [InlineData("{id: early, at: 1s, for: 1s, optional: true, inject: crash, nodes: [idle]}")]
    [InlineData("{id: late, at: 24s, optional: true, inject: crash, nodes: [idle]}")]
    [InlineData("{id: frozen, at: 24s, for: 900ms, inject: pause, nodes: [b]}")]
    [InlineData("{id: away, at: 24s, inject: crash, nodes: [a], restart-after: 1h}")]
    public void Writes_in_a_healthy_buffer_are_kept(string fault) => Cached(fault).Expect("lost_writes == 0");

    /// <summary>The buffer holds 5 s of writes, and 1 s more if a flush has waited for the store's timeout.</summary>
    [Theory]
    [InlineData("optional: true, inject: crash, nodes: [idle]")]
    [InlineData("inject: crash, nodes: [a]")]
    [InlineData("inject: pause, nodes: [b]")]
    public void Buffered_writes_are_attributed_to_the_crash_of_their_cache(string other) =>
        Cached(
                $"{{id: other, at: 17s, for: 100ms, {other}}}, "
                    + "{id: real, at: 18s, for: 1s, inject: crash, nodes: [b]}"
            )
            .Expect("rpo == 0s, during: other", "rpo > 4.7s, during: real", "rpo < 6.1s, during: real");

    [Theory]
    [InlineData("crash")]
    [InlineData("pause")]
    public void A_buffer_is_lost_with_a_node_that_never_returns(string fault) =>
        Cached($"{{id: out, at: 18s, inject: {fault}, nodes: [b]}}").Expect("rpo > 4.7s", "rpo < 5.3s");

    [Fact]
    public void Writes_that_can_never_be_flushed_are_lost_with_the_store()
    {
        RunResult run = Cached("{id: out, at: 10s, inject: crash, nodes: [a]}").Expect("rpo > 24s");

        Assert.Equal(run.Workloads[0].AcknowledgedWrites, run.Workloads[0].LostWrites.Count);
        Assert.Equal(run.Workloads[0].AcknowledgedWrites, run.Recoveries[0].LostWrites);
    }

    private static RecoveryScenario Cached(string faults) =>
        new(
            "s: {kind: kv-store, protocol: raft, runs-on: [a]}, "
                + "db: {kind: cache, of: s, runs-on: [b], pattern: write-behind, flush-after: 5s}",
            faults
        )
        {
            Regions = "r: {nodes: [a, b, idle]}, x: {}",
            Workload = "clients: {x: 4}, rate: 20/s, mix: {write: 100%}, keys: {count: 100000}",
            Duration = "25s",
        };
}
