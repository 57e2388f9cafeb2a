using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Recovery;

public sealed class RecoveryEvidenceTests
{
    private const string Raft = "db: {kind: kv-store, runs-on: [r], protocol: raft}";
    private const string LoseAll = "{id: out, at: 10s, inject: crash, nodes: [a, b, c]}";

    [Fact]
    public void A_window_counts_the_earlier_writes_that_its_fault_destroyed() =>
        new RecoveryScenario(Raft, LoseAll).Expect(
            "lost_writes > 150, during: out",
            "lost_writes > 150, during: 9s..11s"
        );

    [Fact]
    public void A_later_window_without_writes_neither_counts_those_losses_nor_passes() =>
        Assert.Equal(
            Judgement.Unknown,
            Run(new RecoveryScenario(Raft, LoseAll).Text("lost_writes == 0, during: 11s..14s"))
                .Expectations[0]
                .Judgement
        );

    [Fact]
    public void Warm_up_writes_that_a_later_fault_destroyed_are_lost()
    {
        RunResult run = Run(
            new RecoveryScenario(Raft, LoseAll).Text("lost_writes > 150", "rpo > 9s") + "\nwarmup: 10s"
        );

        TestScenario.AssertHeld(run);
        Assert.Equal(run.Recoveries[0].LostWrites, run.Workloads[0].LostWrites.Count);
    }

    [Theory]
    [InlineData("", Judgement.Unknown)]
    [InlineData(", for: 3s", Judgement.Unknown)]
    [InlineData(", clients: spared", Judgement.Failed)]
    public void The_rto_is_unknown_if_the_fault_stops_every_client(string option, Judgement expected)
    {
        var scenario = new RecoveryScenario(
            Raft,
            $"{{id: out, at: 5s, inject: region-outage, region: r{option}}}"
        )
        {
            Workload = "clients: {r: 2}, rate: 10/s, timeout: 1s",
            Duration = "20s",
        };

        Assert.Equal(expected, Run(scenario.Text("rto < 1s")).Expectations[0].Judgement);
    }

    [Theory]
    [InlineData("kv-store", "inject: crash")]
    [InlineData("kv-store", "inject: wipe, for: 1s")]
    [InlineData("database, shards: 2", "inject: crash")]
    public void Losing_all_replicas_is_not_a_rollback(string kind, string fault) =>
        new RecoveryScenario(
            $"db: {{kind: {kind}, failover: patroni, replication: {{mode: semi-sync}}, runs-on: [a, b, c]}}",
            $"{{id: out, at: 10s, nodes: [a, b, c], {fault}}}"
        )
        {
            Regions = "r: {nodes: [a]}, s: {nodes: [b]}, t: {nodes: [c]}, x: {}",
            Workload = "clients: {x: 20}, rate: 50/s, mix: {write: 100%}, keys: {count: 100000}",
        }.Expect("lost_writes > 300", "rolled_back_writes == 0");

    [Theory]
    [InlineData("db: {kind: gateway, ROUTES}", "k1*")]
    [InlineData("g: {kind: gateway, ROUTES}, db: {kind: service, calls: [g]}", "k1*")]
    [InlineData("db: {kind: gateway, ROUTES}", "k*")]
    public void Writes_that_a_gateway_sends_to_a_second_store_are_not_counted_as_lost(
        string front,
        string keys
    )
    {
        string routes = $"routes: [{{keys: '{keys}', to: one}}, {{to: two}}]";
        var scenario = new RecoveryScenario(
            "one: {kind: kv-store, protocol: raft, runs-on: [a]}, two: {kind: kv-store, protocol: raft, runs-on: [b]}, "
                + front.Replace("ROUTES", routes, StringComparison.Ordinal)
        );

        RunResult run = Run(scenario.Text("lost_writes == 0"));

        Assert.Empty(run.Workloads[0].LostWrites);
        Assert.Equal(Judgement.Held, run.Expectations[0].Judgement);
        Assert.Equal(run.Workloads[0].AcknowledgedWrites, run.Writes.Sum(row => row.Acknowledged));
    }

    [Fact]
    public void Leaders_that_never_return_are_missing_until_the_load_ends()
    {
        RunResult run = new RecoveryScenario(
            "db: {kind: database, runs-on: [r], shards: 2}",
            LoseAll
        ).Expect();

        Assert.Matches(
            @"(\d) leaders lost from 10.0s on, leaderless for up to 4.0s \(\1 never recovered\)$",
            run.Faults[0].Effect
        );
    }

    private static RunResult Run(string text) => TestScenario.RunWithNamedModels(TestScenario.Load(text)[0]);
}
