using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.Stores.Tests.Regions.RegionCase;

namespace Simulation.Stores.Tests.Regions;

/// <summary>The expected values follow from the write rate, the links and the vendors' documents.</summary>
public sealed class TwoTierTests
{
    private const string Cosmos = "product: cosmos-db, defaultConsistencyLevel: ";
    private const string Quick = ", primary-backup: {regions: {decision: 5s}}";
    private const string Bounded = Cosmos + "BoundedStaleness";
    private const string Aurora = "product: aurora-global";
    private const string NearWrites = "clients: {eu: 1}, " + Writes;
    private const string FewWrites = "clients: {eu: 1}, rate: 1/s, mix: {write: 100%}";
    private const string LoseEu = "at: 10s, inject: region-outage, region: eu";
    private const string Pair = ", runs-on: [us1, eu1]";

    /// <summary>The expectation holds with the setting, and fails without it.</summary>
    private static readonly (string Product, string Setting, RegionCase Case, string That)[] Settings =
    [
        (
            "cosmos-db",
            "defaultConsistencyLevel: Strong",
            new("", Everywhere, "", 5),
            "history(w0) is linearizable"
        ),
        ("cosmos-db", "failoverPriority: {eu: 0}", new("", NearWrites, "", 5), "p50(latency) < 10ms"),
        (
            "cosmos-db",
            "failoverPriority: {us: 0, asia: 1}",
            new(Quick, NearWrites, LoseHome),
            "p50(latency) > 209ms @ 22s..28s"
        ),
        (
            "cosmos-db",
            "enableAutomaticFailover: false",
            new(Pair, FewWrites, LoseHome, 920),
            "availability == 0% @ 11s..915s"
        ),
        (
            "cosmos-db",
            "enablePerPartitionAutomaticFailover: true",
            new(Pair, FewWrites, LoseHome, 210),
            "availability == 100% @ 190s..208s"
        ),
        (
            "cosmos-db",
            "maxIntervalInSeconds: 400",
            new(
                $"{Pair}, defaultConsistencyLevel: BoundedStaleness, enableAutomaticFailover: false",
                HomeWrites,
                LoseEu,
                330
            ),
            "availability == 100%"
        ),
        (
            "cosmos-db",
            "maxStalenessPrefix: 200000",
            new(
                $"{Pair}, defaultConsistencyLevel: BoundedStaleness",
                "clients: {us: 1}, rate: 3400/s, mix: {write: 100%}",
                "at: 0s, inject: region-outage, region: eu"
            ),
            "availability > 99.9%"
        ),
        (
            "aurora-global",
            "rds.global_db_rpo: 20",
            new("", HomeWrites, IsolateHome, 45),
            "availability == 0% @ 31s..43s"
        ),
        (
            "aurora-global",
            "PromotionTier: {us2: 15}",
            new(
                "",
                HomeWrites,
                "at: 5s, inject: move-leaders, component: db; at: 40s, inject: crash, nodes: [us3]",
                50
            ),
            "availability == 0% @ 41s..48s"
        ),
    ];

    public static TheoryData<string> SettingTexts => [.. Settings.Select(one => one.Setting)];

    /// <summary>The product and the name of each setting that this class checks.</summary>
    internal static IEnumerable<string> CheckedSettings =>
        Settings.Select(one => $"{one.Product} {one.Setting.Split(':')[0]}");

    [SlowTheory]
    [MemberData(nameof(SettingTexts))]
    public void A_setting_has_its_documented_effect(string setting)
    {
        (string product, _, RegionCase store, string that) = Settings.Single(one => one.Setting == setting);
        store = store with { Store = $"product: {product}{store.Store}" };

        (store with { Store = $"{store.Store}, {setting}" }).Expect(that);
        Assert.Equal(Judgement.Failed, store.Run(that).Expectations[0].Judgement);
    }

    [Theory]
    [InlineData("Strong", "history(w0) is linearizable; p50(latency, op=write, region=us) > 299ms")]
    [InlineData("BoundedStaleness", "history(w0) is not linearizable; stale_reads(region=us) == 0")]
    [InlineData("Session", "history(w0) is session; history(w0) is not linearizable")]
    [InlineData("ConsistentPrefix", "history(w0) is not session")]
    public void Reads_are_local_and_each_level_has_its_anomalies(string level, string expected) =>
        new RegionCase(
            Cosmos + level,
            "clients: {us: 1, asia: 1}, rate: 100/s, keys: {count: 10}, mix: {read: 90%, write: 10%}"
        ).Expect($"{expected}; p50(latency, op=read, region=asia) < 10ms; availability == 100%");

    [Fact]
    public void A_service_passes_the_session_on() =>
        new RegionCase(Cosmos + "Session", Everywhere + ", roam: 50%") { HasService = true }.Expect(
            "history(w0) is session; stale_reads > 0"
        );

    [Theory]
    [InlineData("decision: 5s", "lost_writes > 50; lost_writes < 75; rpo > 5s; rpo < 7.5s")]
    [InlineData("decision: 5s, max-lag: 2s", "lost_writes > 17; lost_writes < 22; rpo < 2.1s")]
    [InlineData("decision: 5s, max-lag-writes: 7", "lost_writes > 5; lost_writes <= 7")]
    [InlineData("decision: 5s, consistency: strong", "lost_writes == 0; availability == 0% @ 11s..18s")]
    [InlineData("decision: 20s", "lost_writes == 0; availability == 100%")]
    public void An_isolated_write_region_loses_what_it_accepted_until_the_decision(
        string regions,
        string expected
    ) =>
        new RegionCase(
            $"kind: kv-store, protocol: primary-backup, primary-backup: {{regions: {{{regions}}}}}",
            HomeWrites,
            IsolateHome + ", for: 10s"
        ).Expect($"{expected}; availability == 100% @ 24s..28s");

    [Theory]
    [InlineData(
        Cosmos + "Strong" + Quick,
        IsolateAsia,
        "history(w0) is linearizable; availability(region=us) == 100% @ 19s..28s;"
            + "availability(region=asia) == 0% @ 17s..28s"
    )]
    [InlineData(Cosmos + "Strong, runs-on: [us, eu]", LoseEu, "availability(op=write) == 0% @ 11s..28s")]
    [InlineData(
        Cosmos + "Strong, runs-on: [us, eu]" + Quick,
        LoseEu,
        "availability(region=us) == 100% @ 23s..28s"
    )]
    [InlineData(
        Cosmos + "Strong",
        "at: 10s, inject: crash, nodes: [us2, eu1]",
        "availability == 100% @ 13s..28s"
    )]
    [InlineData(
        Cosmos + "Session" + Quick,
        IsolateAsia,
        "availability(region=us) == 100%; max(staleness) > 15s; lost_writes == 0"
    )]
    [InlineData(
        Bounded + ", primary-backup: {regions: {max-lag: 3s}}",
        IsolateAsia,
        "max(staleness) <= 3s; availability(op=write) == 0% @ 14s..28s"
    )]
    public void The_level_decides_the_cost_of_losing_a_read_region(
        string store,
        string faults,
        string expected
    ) => new RegionCase(store, Everywhere, faults).Expect(expected);

    [Theory]
    [InlineData(Cosmos + "Session", 15)]
    [InlineData(Aurora, 70)]
    [InlineData(Aurora + Pair, 70)]
    public void A_switchover_moves_the_writes_without_loss(string store, int done) =>
        new RegionCase(
            store,
            NearWrites,
            "at: 10s, inject: move-leaders, component: db, to: [eu]",
            done + 5
        ).Expect(
            $"lost_writes == 0; p50(latency) > 69ms @ 1s..9s; p50(latency) < 10ms @ {done}s..{done + 4}s"
        );

    [SlowTheory]
    [InlineData(
        Cosmos + "Strong",
        "view-timeout: 1s, regions: {decision: 1s}",
        "history(w0) is linearizable; lost_writes == 0"
    )]
    [InlineData(
        Cosmos + "Strong, runs-on: [us, eu]",
        "view-timeout: 1s, regions: {decision: 1s}",
        "history(w0) is linearizable; lost_writes == 0"
    )]
    [InlineData(Bounded, "regions: {max-lag: 1s}", "max(staleness) <= 1s; lost_writes == 0")]
    [InlineData(Cosmos + "Session", "regions: {decision: 1s}", "history(w0) is session")]
    [InlineData(Cosmos + "Eventual", "regions: {decision: 1s}", "max(staleness) < 300ms @ 53s..58s")]
    [InlineData(
        Aurora + ", kind: kv-store",
        "election-timeout: 2s, promotion: {takes: 0s}, handover: {takes: 0s}, regions: {takes: 1s}",
        "history(w0) is linearizable; lost_writes == 0"
    )]
    public void A_guarantee_holds_under_random_faults(string product, string timers, string expected)
    {
        var store = new RegionCase(
            $"{product}, primary-backup: {{log-kept: 50, {timers}}}",
            Everywhere + ", roam: 30%"
        );
        RunResult[] runs =
        [
            .. Enumerable
                .Range(1, 5)
                .Select(seed =>
                    store.WithRandomFaults(seed).Expect($"{expected}; availability > 95% @ 53s..58s")
                ),
        ];
        Assert.Contains(runs.SelectMany(run => run.Happened), one => one.Name == "failover");
    }

    [Theory]
    [InlineData(Aurora + ", rds.global_db_rpo: 5", "at least 20 s")]
    [InlineData(Aurora + ", shards: 2", "shards")]
    [InlineData(Bounded + ", enablePerPartitionAutomaticFailover: true", "no per-partition failover")]
    [InlineData(Bounded + ", replication: {mode: sync}", "does not support a replication 'mode'")]
    [InlineData(Bounded + Pair, "needs 3 nodes there")]
    public void An_unsupported_combination_is_reported(string store, string message) =>
        Assert.Contains(message, new RegionCase(store, Mixed).Validate(), StringComparison.Ordinal);
}
