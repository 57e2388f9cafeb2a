using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>Checks that only the keys about a partitioning scheme select one.</summary>
public sealed class UnrelatedPartitionKeyTests
{
    private const string Transactional = "kind: database, isolation: serializable, shards: 4";

    [Theory]
    [InlineData(Transactional, "split-at: []")]
    [InlineData(Transactional, "automatic: {check-every: 5s}")]
    [InlineData(Transactional, "slots: 512")]
    [InlineData("product: vitess", "automatic: {check-every: 5s}")]
    public void Keys_stay_on_their_shards(string store, string key) =>
        Assert.Equal(Run(store).Fingerprint, Run($"{store}, partition: {{{key}}}").Fingerprint);

    [Theory]
    [InlineData("by: jump")]
    [InlineData("virtual-nodes: 8")]
    public void A_scheme_moves_the_keys(string key) =>
        Assert.NotEqual(
            Run(Transactional).Fingerprint,
            Run($"{Transactional}, partition: {{{key}}}").Fingerprint
        );

    [Theory]
    [InlineData("slots: 512")]
    [InlineData("split-at: []")]
    public void A_quorum_database_with_one_shard_stays_a_ring_that_can_grow(string key)
    {
        const string Ring = "kind: database, replication: {protocol: quorum}";
        const string Growth = "faults: [{id: grow, at: 1s, inject: add-shard, component: db}]";

        RunResult run = Run($"{Ring}, partition: {{{key}}}", Growth);

        Assert.Equal(FaultStatus.Applied, run.Faults[0].Status);
        Assert.Equal(Run(Ring, Growth).Fingerprint, run.Fingerprint);
    }

    private static RunResult Run(string keys, string rest = "") =>
        TestScenario.RunWithNamedModels(
            TestScenario.Load(
                $$$"""
                scenario: v1
                name: partitioned
                duration: 5s
                components: {db: { {{{keys}}} }}
                workload: [{name: users, target: db, rate: 20/s, keys: {count: 1000}}]
                {{{rest}}}
                """
            )[0]
        );
}
