using Simulation.DataTier.Transactions;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Stores.PrimaryBackup;
using Simulation.Testing;

namespace Simulation.Stores.Tests;

/// <summary>Tests products with individual settings overridden.</summary>
public sealed class ProductOverrideTests
{
    [Fact]
    public void Override_changes_only_that_setting_of_the_product()
    {
        KvStoreOptions etcd = Options("product: etcd, raft: {heartbeat-interval: 50ms}");
        PrimaryBackupOptions moved = Options(
            "primary-backup: {promotion: {takes: 2s}, election-timeout: 60s}, product: kubernetes-eviction"
        ).PrimaryBackup;

        Assert.Equal(
            (50.Milliseconds, 1.Seconds),
            (etcd.Raft.HeartbeatInterval, etcd.Raft.ElectionTimeoutMin)
        );
        Assert.Equal(60.Seconds, moved.ElectionTimeout);
        Assert.Equal(
            ("2s", "300s"),
            (DurationText(moved.Promotion.Takes), DurationText(moved.Promotion.Decision))
        );
    }

    [Fact]
    public void Database_with_a_primary_uses_its_product()
    {
        var database = (DatabaseOptions)Load(
            "kind: database, product: kubernetes-eviction, primary: n1, replicas: [n2, n3], promote: {takes: 2s}"
        );

        PrimaryBackupOptions settings = database.EffectivePrimaryBackup();

        Assert.Equal(("n1", 40.Seconds), (settings.Primary, settings.ElectionTimeout));
        Assert.Equal(
            ("2s", "300s"),
            (DurationText(settings.Promotion.Takes), DurationText(settings.Promotion.Decision))
        );
    }

    [Theory]
    [InlineData("product: mongodb", false)]
    [InlineData("product: mongodb, replication: {mode: async}", true)]
    [InlineData("product: patroni", true)]
    [InlineData("product: patroni, primary-backup: {mode: semi-sync}", false)]
    public void Replication_mode_determines_whether_a_failover_loses_writes(string store, bool loses)
    {
        RunResult run = TestScenario.Run(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: lost
                seed: 1
                duration: 120s
                topology: {regions: {eu: {nodes: [n1, n2, n3]} } }
                components: {s: {kind: kv-store, {{store}} } }
                workload: [{name: c, clients: {eu: 6}, target: s, rate: 30/s, mix: {write: 100%} }]
                faults: [{id: cut, at: 30s, for: 50s, inject: partition, roles: [leader, primary]}]
                expect: [{that: lost_writes == 0}]
                """
            )[0]
        );

        Assert.Equal(loses ? Judgement.Failed : Judgement.Held, run.Expectations[0].Judgement);
    }

    [Fact]
    public void Store_with_manual_promotion_is_unavailable_until_its_node_returns()
    {
        RunResult run = TestScenario.Run(
            TestScenario.Load(
                """
                scenario: v1
                name: by-hand
                seed: 1
                duration: 2400s
                topology: {regions: {eu: {nodes: [n1, n2, n3]}}}
                components:
                  s:
                    kind: kv-store
                    product: kubernetes-eviction
                    primary-backup: {promotion: {by-hand: true}}
                workload: [{name: c, clients: {eu: 2}, target: s, rate: 1/s}]
                faults: [{id: dead, at: 60s, for: 1200s, inject: crash, nodes: [n1]}]
                expect:
                  - {that: availability < 1%, during: 70s..1250s}
                  - {that: availability > 99%, during: 1350s..2400s}
                """
            )[0]
        );

        TestScenario.AssertHeld(run);
    }

    private static string DurationText(Distribution length) =>
        new SimDuration(length.Draw(new RandomStream(1))).ToString();

    private static KvStoreOptions Options(string store) =>
        ((KvStoreOptions)Load($"kind: kv-store, {store}")).Plan.Settings;

    private static object Load(string store)
    {
        ScenarioCell cell = TestScenario.Load(
            $$"""
            scenario: v1
            name: overrides
            duration: 10s
            topology: {regions: {eu: {nodes: [n1, n2, n3]} } }
            components: {s: { {{store}} } }
            workload: [{name: c, target: s, rate: 10/s}]
            """
        )[0];
        return cell.Components[0].Options;
    }
}
