using Simulation.Stores.Failover;
using Simulation.Testing;

namespace Simulation.Stores.Tests;

public sealed class FailoverPresetTests
{
    [Fact]
    public void Every_preset_has_a_source_a_time_range_and_valid_protocol_settings() =>
        Assert.All(FailoverPreset.All, preset =>
        {
            Assert.Same(preset, FailoverPreset.Find(preset.Name));
            Assert.True(preset.TakesMin < preset.TakesMax);
            Assert.NotEmpty(preset.Source);
            Assert.Equal(
                preset.Name is "etcd" or "mongodb" or "patroni" or "redis-sentinel",
                preset.Measured is not null
            );
            Assert.Equal(preset.Protocol == "raft", preset.Raft is not null);
            Assert.Equal(preset.Protocol == "primary-backup", preset.PrimaryBackup is not null);
            Assert.Empty(preset.Raft?.Validate() ?? []);
            Assert.Empty(preset.PrimaryBackup?.Validate() ?? []);
        });

    [Fact]
    public void Option_description_lists_every_preset()
    {
        string summary = typeof(Simulation.Stores.KvStoreOptions)
            .GetProperty("Failover")!
            .GetCustomAttributes(false)
            .OfType<Simulation.Kernel.Options.OptionAttribute>()
            .Single()
            .Summary;

        Assert.All(FailoverPreset.All, preset =>
            Assert.Contains(preset.Name, summary, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("failover: rds", "unknown failover preset 'rds'")]
    [InlineData("failover: etcd, protocol: primary-backup", "'etcd' is a failover of protocol 'raft'")]
    [InlineData(
        "failover: aurora, raft: {heartbeat-interval: 20ms}",
        "put its settings under 'primary-backup'"
    )]
    [InlineData("failover: etcd, primary-backup: {election-timeout: 2s}", "put its settings under 'raft'")]
    [InlineData("failover: etcd, replication: {mode: async}", "commits every write by consensus")]
    [InlineData("failover: rds-multi-az, replication: {lag: 1s}", "set 'mode: async' to use 'lag'")]
    public void Options_that_conflict_with_a_preset_are_rejected(string store, string message) =>
        Assert.Contains(TestScenario.Problems(Text($"kind: kv-store, {store}")), problem =>
            problem.Contains(message, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData(
        "kind: kv-store, failover: aurora, primary-backup: {primary: n2, fail-back: {after: 9s}, reads: any}"
    )]
    [InlineData("kind: kv-store, failover: mongodb, consistency: linearizable")]
    [InlineData("kind: kv-store, failover: redis-sentinel, primary-backup: {step-down-after: 8s}")]
    [InlineData("kind: kv-store, primary-backup: {step-down-after: 8s}, failover: redis-sentinel")]
    [InlineData("kind: kv-store, failover: patroni, replication: {lag: 500ms}")]
    [InlineData("kind: kv-store, failover: patroni, replication: {mode: semi-sync}")]
    [InlineData("kind: kv-store, failover: patroni, primary-backup: {mode: sync}")]
    [InlineData("kind: database, shards: 2, failover: patroni, replication: {mode: sync}")]
    [InlineData("kind: database, shards: 2, failover: etcd, raft: {heartbeat-interval: 50ms}")]
    [InlineData("kind: database, shards: 2, failover: patroni, primary-backup: {primary: n2}")]
    public void Compatible_options_can_be_combined_with_a_preset(string store) =>
        Assert.Empty(TestScenario.Problems(Text(store)));

    private static string Text(string store) =>
        $$"""
            scenario: v1
            name: preset
            duration: 10s
            topology:
              regions: {eu: {nodes: [n1, n2, n3]} }
            components:
              s: { {{store}} }
            workload:
              - {name: c, target: s, rate: 10/s}
            """;
}
