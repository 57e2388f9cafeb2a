using Simulation.Results.Running;
using Simulation.Testing;
using static Simulation.Stores.Tests.Consensus.RegionCase;

namespace Simulation.Stores.Tests.Consensus;

/// <summary>Checks the settings and the diagnostics of the products that place Raft replicas by region.</summary>
public sealed class RegionSettingTests
{
    private const string LoseUs = "at: 5s, inject: region-outage, region: us";
    private const string Stale = "reads: {max-staleness: 5s}";
    private const string Serves = "availability(region=eu) > 99% @ 20s..28s";
    private const string LocalInAsia = "p50(latency, op=read, region=asia) < 5ms @ 20s..28s";

    /// <summary>The expectation holds with the setting, and fails without it.</summary>
    private static readonly (string Setting, RegionCase Case, string That)[] Cases =
    [
        ("primary_region: asia", new(Cockroach), LocalInAsia),
        (
            "secondary_region: eu",
            new(Cockroach, Faults: LoseUs),
            "p50(latency, op=read, region=eu) < 5ms @ 20s..28s"
        ),
        ("survive: region", new("product: cockroachdb", Faults: LoseUs), Serves),
        ("kv.closed_timestamp.target_duration: 1s", new(Cockroach, Stale), "max(staleness) < 2s"),
        (
            "COCKROACH_STORE_LIVENESS_SUPPORT_DURATION: 15s",
            new(Cockroach, Faults: LoseUs),
            "availability == 0% @ 6s..17s"
        ),
        ("config: multi-region", new("product: spanner", Faults: LoseUs), Serves),
        ("default_leader: asia", new(Spanner), LocalInAsia),
        ("witness_region: eu", new(Spanner, Stale), LocalInAsia),
        ("read_only_regions: [asia]", new("product: spanner", Stale), LocalInAsia),
        ("MultiRegionConsistency: STRONG", new(Dynamo, Faults: LoseUs), "lost_writes == 0"),
        (
            "ConsistentRead: true",
            new(StrongDynamo) { Clients = "clients: {us: 3, asia: 3}, rate: 30/s, keys: {count: 2}" },
            "history(users) is linearizable"
        ),
        ("GlobalTableWitnesses: asia", new(StrongDynamo), "p50(latency, op=read, region=asia) >= 150ms"),
    ];

    public static TheoryData<string> Settings => [.. Cases.Select(one => one.Setting)];

    /// <summary>The product and the name of each setting that has a case.</summary>
    internal static IEnumerable<string> Covered =>
        Cases.Select(one => $"{one.Case.Store.Split(' ', ',')[1]} {one.Setting.Split(':')[0]}");

    [Theory]
    [MemberData(nameof(Settings))]
    public void A_setting_has_its_documented_effect(string setting)
    {
        (_, RegionCase without, string that) = Cases.Single(one => one.Setting == setting);

        (without with { Store = $"{without.Store}, {setting}" }).Expect(that);
        Assert.Equal(Judgement.Failed, without.Run(that).Expectations[0].Judgement);
    }

    [Theory]
    [InlineData(Cockroach + ", runs-on: [us, eu]", "", "needs 3 regions, but runs in 2")]
    [InlineData(Cockroach + ", kind: database, runs-on: [us1, eu, asia]", "", "2 nodes in region 'us'")]
    [InlineData("product: cockroachdb, primary_region: eu, runs-on: [us]", "", "'eu', but runs on 0")]
    [InlineData(Cockroach + ", primary_region: mars", "", "'mars'")]
    [InlineData(Cockroach + ", primary_region: us, secondary_region: us", "", "already names 'us'")]
    [InlineData(Cockroach + ", kind: kv-store, isolation: serializable", "", "write 'kind: database'")]
    [InlineData(Cockroach + ", replication: {factor: 3}", "", "has no effect")]
    [InlineData(Cockroach + ", kind: database, replication: {mode: async}", "", "Raft")]
    [InlineData(Cockroach, "reads: {from: nearest}", "only the leaseholder")]
    [InlineData(Spanner, "reads: {level: strong, max-staleness: 1s}", "never stale")]
    [InlineData(Dynamo + ", runs-on: [us, eu1]", "", "runs on 1 in 'eu'")]
    [InlineData(Dynamo + ", GlobalTableWitnesses: eu", "", "only a strongly consistent table")]
    [InlineData(Dynamo, "reads: {level: session}", "eventual, strong")]
    [InlineData(PlainRaft + ", runs-on: [us1]", "reads: {from: replica}", "primary, nearest")]
    [InlineData(
        PlainRaft + ", raft: {layout: {regions: [{voters: 3}], other-regions: refused}}",
        "",
        "exactly 1"
    )]
    [InlineData(PlainRaft + ", raft: {layout: {extra-voters: 5, follower-commit: true}}", "", "not 5")]
    [InlineData("kind: kv-store, protocol: chain, raft: {layout: {extra-voters: 3}}", "", "raft protocol")]
    public void An_unusable_setting_is_reported(string store, string load, string message) =>
        Assert.Contains(message, new RegionCase(store, load).Validate(), StringComparison.Ordinal);

    [Theory]
    [InlineData(Cockroach, PlainRaft, "membership-change")]
    [InlineData(
        Spanner + ", kind: database",
        "kind: database, shards: 2, replication: {factor: 3}",
        "move-replica"
    )]
    public void A_fault_that_changes_the_members_of_a_layout_is_refused(
        string store,
        string plain,
        string kind
    )
    {
        string fault = $"at: 5s, inject: {kind}, component: db";

        Assert.Contains(
            "sets 'raft.layout'",
            new RegionCase(store, Faults: fault).Validate(),
            StringComparison.Ordinal
        );
        Assert.Empty(new RegionCase(plain, Faults: fault).Validate());
    }

    [Theory]
    [InlineData("cockroachdb", false)]
    [InlineData("etcd", true)]
    public void A_swarm_changes_the_members_only_without_a_layout(string product, bool isDrawn)
    {
        string text = $$"""
            scenario: v1
            name: swarm
            duration: 30s
            components: {db: {product: {{product}} } }
            workload: [{name: users, target: db, rate: 10/s}]
            swarm: {faults: [crash, membership-change], chance: 100%}
            """;

        Assert.Equal(
            isDrawn,
            TestScenario.Load(text)[0].Faults.Any(one => one.Kind.Name == "membership-change")
        );
    }

    [Fact]
    public void A_wipe_of_preloaded_keys_gets_a_warning()
    {
        var wiped = new RegionCase(Cockroach, Faults: "at: 5s, inject: wipe, regions: [us]");
        RegionCase preloaded = wiped with { Clients = "rate: 30/s, keys: {preload: true}" };

        Assert.Contains("preloaded keys again", preloaded.Validate(), StringComparison.Ordinal);
        Assert.Empty(wiped.Validate());
        Assert.Empty((preloaded with { Faults = "" }).Validate());
    }
}
