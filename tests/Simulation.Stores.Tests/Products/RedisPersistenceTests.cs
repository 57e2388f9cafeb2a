using Simulation.Catalogue;
using Simulation.Histories;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>
/// Restarts Redis masters before a failover. The results of kills, stops and wipes are those of Redis 7.0.15, whose
/// replicas copy whatever the master has left. Those of power failures follow from the sync intervals.
/// </summary>
public sealed class RedisPersistenceTests
{
    private const double FaultSeconds = 35.9;
    private const string Kill = "for: 1s, inject: crash, lose-unsynced: false";
    private const string PowerFailure = "for: 1s, inject: crash";
    private const string Stop = "inject: restart";

    [Theory]
    [InlineData("", Kill, 0)]
    [InlineData("", PowerFailure, 0)]
    [InlineData("", Stop, FaultSeconds)]
    [InlineData("", "inject: rolling-restart, pause: 1s", FaultSeconds)]
    [InlineData("save: ''", Stop, 0)]
    [InlineData("save: 20 1", Kill, 21)]
    [InlineData("save: 20 1 5 1000", PowerFailure, 21)]
    [InlineData("appendonly: yes", Kill, FaultSeconds)]
    [InlineData("appendonly: yes", PowerFailure, 35)]
    [InlineData("appendonly: yes, appendfsync: no", Kill, FaultSeconds)]
    [InlineData("appendonly: yes, appendfsync: no", PowerFailure, 30)]
    [InlineData("appendonly: yes, appendfsync: always", PowerFailure, FaultSeconds)]
    [InlineData("appendonly: yes, appendfsync: always", "for: 1s, inject: wipe", 0)]
    [InlineData("primary-backup: {persistence: log}", PowerFailure, FaultSeconds)]
    public void A_restarted_master_keeps_its_role_and_only_what_it_persisted(
        string keys,
        string fault,
        double keptSeconds
    )
    {
        foreach (string product in new[] { "redis-sentinel", "redis-cluster" })
        {
            LoadResult loaded = Load(product, keys, fault);
            Assert.Empty(loaded.Problems);
            RunResult run = TestScenario.RunWithNamedModels(loaded.Cells[0]);

            int[] unsaved =
            [
                .. from write in run.Workloads[0].History.Operations
                where write.Outcome == Outcome.Succeeded && write.Completed!.Value.TotalSeconds > keptSeconds
                select write.Index,
            ];
            Assert.Equal(keptSeconds < FaultSeconds, unsaved.Length > 0);
            Assert.Equal(unsaved, run.Workloads[0].LostWrites.Select(write => write.Index).Order());
            Assert.DoesNotContain(run.Happened, one => one.Name == "failover");
        }
    }

    /// <summary>On Redis 7.0 with default settings, one client's SET rate was 0.66 to 0.94 of its GET rate.</summary>
    [Theory]
    [InlineData("appendonly: no", false)]
    [InlineData("appendfsync: no", false)]
    [InlineData("appendfsync: everysec", false)]
    [InlineData("appendfsync: always", true)]
    public void Only_appendfsync_always_makes_a_write_wait_for_the_disk(string keys, bool waits)
    {
        RunResult run = TestScenario.RunWithNamedModels(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: set-rate
                duration: 3050ms
                warmup: 2950ms
                topology: {regions: {dc: {nodes: 3} }, message-cost: 10us, links: [{within: [dc], latency: 10us}]}
                components: {db: {product: redis-sentinel, {{keys}} } }
                workload:
                  - {name: u, target: db, clients: {dc: 1}, think: 1us, starts: 2900ms, mix: {write: 100%} }
                expect: [{that: throughput {{(waits ? "< 2000/s" : "> 16000/s")}} }]
                """
            )[0]
        );

        TestScenario.AssertHeld(run);
    }

    [Theory]
    [InlineData("save: 60", "needs pairs of integers")]
    [InlineData("save: 60 -1", "needs pairs of integers")]
    [InlineData("appendfsync: sometimes", "one of always, everysec, no")]
    [InlineData("appendonly: no, appendfsync: always", "'appendfsync' has no effect")]
    [InlineData("appendonly: yes, save: 60 1", "'save' has no effect")]
    public void An_invalid_or_unused_setting_is_reported(string keys, string message) =>
        Assert.Contains(
            message,
            Assert.Single(Load("redis-sentinel", keys, Kill).Problems).Message,
            StringComparison.Ordinal
        );

    private static LoadResult Load(string product, string keys, string fault) =>
        ScenarioLoader.Load(
            "redis.yaml",
            $$"""
            scenario: v1
            name: restart
            duration: 50s
            components: {db: {product: {{product}}, {{keys}} } }
            workload: [{name: w, target: db, rate: 5/s, lasts: 35800ms, keys: {count: 1000000}, mix: {write: 100%} }]
            faults: [{id: f, at: 35900ms, roles: [primary], {{fault}} }]
            """,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );
}
