using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Recovery;

public sealed class FailoverOptionTests
{
    private const string Isolate = "{id: cut, at: 5s, inject: partition, groups: [[a], [b, c]]";
    private const string RegionLoss =
        "{id: cut, at: 5s, for: 500ms, inject: partition, groups: [[r], [s, t]]}, "
        + "{id: out, at: 5500ms, inject: region-outage, region: r}";

    public static TheoryData<string, string> Products { get; } =
        new(
            from product in PublishedFailovers.ByProduct.Keys
            from kind in new[] { "kv-store", "database, shards: 2" }
            select (product, kind)
        );

    [Theory]
    [MemberData(nameof(Products))]
    public void Every_product_starts_with_a_primary(string product, string kind) =>
        new RecoveryScenario($"db: {{kind: {kind}, runs-on: [r], product: {product}}}")
        {
            Duration = "3s",
            Workload = "clients: {x: 4}, rate: 50/s, timeout: 500ms",
        }.Expect("availability == 100%");

    [Theory]
    [InlineData("kv-store", "rpo > 10s", "rpo < 20.1s")]
    [InlineData("database, shards: 2", "rpo > 10s", "rpo < 20.1s")]
    [InlineData("kv-store, primary-backup: {log-kept: 5000}", "rpo > 10s", "rpo < 20.1s")]
    [InlineData("kv-store, primary-backup: {step-down-after: off}", "rpo > 50s", "availability == 100%")]
    public void Patroni_demotes_an_isolated_primary(string kind, string first, string second) =>
        new RecoveryScenario($"db: {{kind: {kind}, runs-on: [r], product: patroni}}", Isolate + "}")
        {
            Duration = "60s",
        }.Expect(first, second);

    [Fact]
    public void A_demoted_patroni_primary_resumes_if_it_was_not_replaced() =>
        new RecoveryScenario("db: {kind: kv-store, runs-on: [r], product: patroni}", Isolate + ", for: 17s}")
        {
            Duration = "50s",
        }.Expect("lost_writes == 0", "availability == 100%, during: 36s..50s");

    [Theory]
    [InlineData("kv-store")]
    [InlineData("database, shards: 2")]
    [InlineData("database, primary: a, replicas: [b, c, d, e]")]
    public void A_remote_acknowledgement_survives_the_loss_of_the_primary_region(string kind)
    {
        ThreeRegions(kind, "", RegionLoss).Expect("lost_writes > 0");
        ThreeRegions(kind, ", ack-across: region", RegionLoss)
            .Expect("lost_writes == 0", "availability == 100%, during: 20s..30s");
    }

    [Theory]
    [InlineData("{id: die, at: 6s, for: 10s, inject: crash, nodes: [a, c]}")]
    [InlineData(
        "{id: die, at: 6s, inject: wipe, nodes: [a], restart-after: 100ms}, "
            + "{id: away, at: 6s, for: 10s, inject: crash, nodes: [c]}"
    )]
    public void A_standby_that_may_lack_writes_is_not_promoted(string faults) =>
        ThreeRegions(
                "kv-store",
                ", ack-across: region",
                "{id: cut, at: 5200ms, for: 800ms, inject: partition, groups: [[a, c], [b, d, e]]}, " + faults
            )
            .Expect("lost_writes == 0", "availability > 95%, during: 24s..30s");

    [Fact]
    public void Writes_wait_for_a_remote_standby_unless_go_alone_after_is_set()
    {
        const string Outage = "{id: out, at: 5s, inject: crash, nodes: [c, d, e]}";
        ThreeRegions("kv-store", ", ack-across: region", Outage)
            .Expect("availability == 0%, during: 20s..30s");
        ThreeRegions(
                "kv-store, primary-backup: {go-alone-after: 2s, mode: semi-sync}",
                ", ack-across: region",
                Outage
            )
            .Expect("availability == 100%, during: 20s..30s");
    }

    [Theory]
    [InlineData("kv-store, replication: {mode: semi-sync, ack-across: cloud}", "a second cloud")]
    [InlineData("kv-store, runs-on: [r], replication: {mode: semi-sync, ack-across: region}", "are in 'r'")]
    [InlineData("kv-store, replication: {mode: semi-sync, ack-across: node}", "no effect")]
    [InlineData("kv-store, replication: {mode: async, ack-across: region}", "no effect")]
    [InlineData("kv-store, protocol: raft, replication: {ack-across: region}", "no effect")]
    [InlineData("database, isolation: serializable, replication: {ack-across: region}", "no effect")]
    [InlineData(
        "database, replication: {mode: semi-sync, ack-across: region, factor: 1}",
        "only one replica"
    )]
    [InlineData(
        "database, primary: a, replicas: [b], replication: {mode: semi-sync, ack-across: region}",
        "are in 'r'"
    )]
    [InlineData(
        "kv-store, primary-backup: {witnesses: [x]}, replication: {mode: semi-sync, ack-across: region}",
        "are in 'r'"
    )]
    [InlineData(
        "database, placement: in-order, replication: {mode: semi-sync, ack-across: region, factor: 2}",
        "groups a, b"
    )]
    public void Unsatisfiable_ack_across_setting_is_rejected(string kind, string message) =>
        Assert.Contains(
            TestScenario.Problems(new RecoveryScenario($"db: {{kind: {kind}}}").Text()),
            problem => problem.Contains(message, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("kv-store, consistency: linearizable", 1)]
    [InlineData("kv-store, protocol: quorum", 1)]
    [InlineData("kv-store, product: etcd", 1)]
    [InlineData("database, shards: 2", 1)]
    [InlineData("kv-store, product: patroni", 0)]
    [InlineData("kv-store, replication: {mode: async}", 0)]
    [InlineData("database, shards: 2, product: patroni", 0)]
    [InlineData("database, primary: a, replicas: [b, c]", 0)]
    public void Primary_backup_settings_with_another_protocol_are_refused(string kind, int errors)
    {
        string text = new RecoveryScenario(
            $"db: {{kind: {kind}, primary-backup: {{step-down-after: 100ms}}}}"
        ).Text();

        Problem[] problems =
        [
            .. ScenarioLoader
                .Load("test.yaml", text, new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null })
                .Problems,
        ];

        Assert.Equal(errors, problems.Length);
        Assert.All(problems, problem => Assert.Equal(ProblemSeverity.Error, problem.Severity));
    }

    [Fact]
    public void Report_names_the_store_that_receives_the_writes_of_a_service()
    {
        RunResult run = new RecoveryScenario(
            "orders: {kind: kv-store, protocol: raft}, prices: {kind: kv-store, protocol: raft}, "
                + "db: {kind: service, calls: [prices, orders]}"
        )
        {
            Duration = "1s",
        }.Expect();

        Assert.StartsWith(
            "db sends its writes to orders",
            Assert.Single(run.Notes),
            StringComparison.Ordinal
        );
    }

    private static RecoveryScenario ThreeRegions(string kind, string acknowledgement, string faults) =>
        new($"db: {{kind: {kind}, replication: {{mode: semi-sync{acknowledgement}}}}}", faults)
        {
            Regions = "r: {nodes: [a, b]}, s: {nodes: [c, d]}, t: {nodes: [e]}, x: {}",
            Links = "{between: [r, x], latency: 1ms}",
            Workload = "clients: {x: 20}, rate: 40/s, mix: {write: 100%}",
            Duration = "30s",
        };
}
