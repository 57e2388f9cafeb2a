using Simulation.Catalogue;
using Simulation.Components.Products;
using Simulation.DataTier.Transactions;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Stores.PrimaryBackup;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>Tests how <c>product:</c> is expanded and checked.</summary>
public sealed class ProductKeyTests
{
    private const string Header = "scenario: v1\nname: test\nduration: 2s\n";

    public static TheoryData<string> Products => new(LabCatalog.Kinds.Models.Select(model => model.Name));

    [Theory]
    [MemberData(nameof(Products))]
    public void The_snippet_is_fully_available_and_its_resolved_form_repeats_the_run(string name)
    {
        LoadResult snippet = Load(
            Header + LabCatalog.Kinds.FindModel(name)!.Snippet + "\nexpect: [{that: availability == 100%}]"
        );
        Assert.Empty(snippet.Problems);
        LoadResult stored = Load(snippet.Cells[0].Resolved);
        Assert.Empty(stored.Problems);

        var run = TestScenario.RunWithNamedModels(snippet.Cells[0]);

        TestScenario.AssertHeld(run);
        Assert.Equal(snippet.Cells[0].Resolved, stored.Cells[0].Resolved);
        Assert.Equal(run.Fingerprint, TestScenario.RunWithNamedModels(stored.Cells[0]).Fingerprint);
    }

    [Theory]
    [MemberData(nameof(Products))]
    public void Every_default_and_limit_is_valid_or_reported_at_the_setting(string name)
    {
        ProductModel model = LabCatalog.Kinds.FindModel(name)!;
        foreach (ModelSetting setting in model.Settings.Where(one => one.Type != SettingType.CountsByPlace))
        {
            Assert.Empty(Problems($"product: {name}, {setting.Name}: {setting.Default}"));
            Assert.All(
                setting.Type is not (SettingType.Duration or SettingType.Size)
                    ? []
                    : (long[])[setting.Min, setting.Max],
                limit =>
                    Assert.DoesNotContain(Problems($"product: {name}, {setting.Name}: {limit}"), problem =>
                        problem.Severity == ProblemSeverity.Error
                        && problem.Message.Contains("set by", StringComparison.Ordinal)
                    )
            );
        }

        Assert.All(model.Refused, refused =>
        {
            Assert.Contains(
                refused.Reason,
                Assert.Single(Problems($"product: {name}, {refused.Name}: 7")).Message,
                StringComparison.Ordinal
            );
            Assert.Empty(
                refused.Default is null ? [] : Problems($"product: {name}, {refused.Name}: {refused.Default}")
            );
        });
    }

    [Fact]
    public void A_generic_key_overrides_only_that_key_of_the_expansion()
    {
        PrimaryBackupOptions options = Options<DatabaseOptions>(
            "product: patroni, ttl: 1m, loop_wait: 5, primary-backup: {arbiter: {interval: 2s}}"
        ).PrimaryBackup;

        Assert.Equal(
            (2.Seconds, ArbiterKind.Lease, 55.Seconds),
            (options.Arbiter.Interval, options.Arbiter.By, options.ElectionTimeout)
        );
    }

    [Theory]
    [InlineData("product: patroni", "read-committed", 2)]
    [InlineData("product: patroni, isolation: off", null, 2)]
    [InlineData(
        "product: patroni, default_transaction_isolation: serializable, replication: {factor: 4}",
        "serializable",
        4
    )]
    [InlineData("product: patroni, shards: 4", null, 4)]
    [InlineData("product: redis-cluster, shards: 5", null, 10)]
    [InlineData("kind: database, failover: patroni", "read-committed", 2)]
    public void A_product_has_its_own_default_isolation_and_nodes(string keys, string? isolation, int nodes)
    {
        DatabaseOptions options = Options<DatabaseOptions>(keys);

        Assert.Equal((isolation, nodes), (options.Isolation, options.RunsOn.Count));
    }

    [Fact]
    public void A_matrix_can_vary_the_product_and_its_settings()
    {
        LoadResult loaded = Load(
            Scenario(
                "product: \"${p}\", kind: kv-store, min-replicas-to-write: \"${count}\", min-replicas-max-lag: 3"
            ) + "\nparams: {p: redis-sentinel, count: 0}\nmatrix: {count: [0, 2]}"
        );

        Assert.Empty(loaded.Problems);
        Assert.Equal(
            [null, 2],
            loaded.Cells.Select(cell =>
                ((KvStoreOptions)cell.Components[0].Options).PrimaryBackup.MinReplicas?.Count
            )
        );
    }

    [Theory]
    [InlineData("product: patrony", "patrony", "did you mean 'patroni'?")]
    [InlineData("product: redis", "redis", "'redis-sentinel' or 'redis-cluster'")]
    [InlineData("product: kafka", "kafka", "simlab explain kafka")]
    [InlineData("product: zookeeper", "zookeeper", "no model, and etcd is the closest")]
    [InlineData("product: galera", "galera", "no model, and MySQL is the closest")]
    [InlineData("product: [patroni]", "[patroni]", "needs a name, not a list")]
    [InlineData("kind: aurora", "aurora", "write 'product: aurora'")]
    [InlineData("product: aurora, failover: aurora", "failover", "both choose a product")]
    [InlineData("product: redis-cluster, kind: kv-store", "kv-store", "runs only as kind database")]
    [InlineData("product: patroni, ttl: 10", "10", "from 20s")]
    [InlineData("product: patroni, ttl: soon", "soon", "needs a duration")]
    [InlineData("product: patroni, retry_timeout: 11", "11", "loop_wait + 2 * retry_timeout <= ttl")]
    [InlineData("product: patroni, synchronous_mode: maybe", "maybe", "one of true, false, quorum")]
    [InlineData("product: patroni, loop_wiat: 5", "loop_wiat", "did you mean 'loop_wait'?")]
    [InlineData("product: patroni, nofailover: [db-9]", "db-9", "db-9")]
    [InlineData("product: patroni, nofailover: db-2, failover_priority: {db-2: 2}", "db-2", "only one of")]
    [InlineData("product: aurora, PromotionTier: {db-2: 16}", "{db-2", "from 0 to 15")]
    [InlineData("product: aurora, synchronous_mode: true", "synchronous_mode", "and Citus, not of 'aurora'")]
    [InlineData("kind: kv-store, protocol: primary-backup, ttl: 30", "ttl", "write 'product: patroni'")]
    [InlineData("product: rds-multi-az, replication: {factor: 3}", "3", "exactly one standby")]
    [InlineData(
        "product: rds-multi-az, kind: kv-store, primary-backup: {reads: any}",
        "any",
        "serves no reads"
    )]
    [InlineData("product: redis-cluster, shards: 2", "2", "at least 3 masters")]
    [InlineData("product: redis-sentinel, quorum: 0", "0", "from 1 to")]
    [InlineData(
        "product: redis-sentinel, protocol: raft",
        "redis-sentinel",
        "remove 'protocol' or 'product'"
    )]
    [InlineData(
        "product: patroni, synchronous_node_count: 2",
        "synchronous_node_count",
        "has no effect with the other"
    )]
    [InlineData("product: patroni, ttl: 40, primary-backup: {election-timeout: 25s}", "ttl", "overrides it")]
    public void Bad_input_gets_one_problem_at_its_position(string keys, string position, string expected)
    {
        IReadOnlyList<Problem> all = Problems(keys);
        Problem problem = Assert.Single(all, one => all.Count == 1 || one.Severity == ProblemSeverity.Error);

        Assert.Contains(expected, $"{problem.Message}: {problem.Suggestion}", StringComparison.Ordinal);
        Assert.StartsWith(
            position,
            Scenario(keys).Split('\n')[problem.Where.Line - 1][(problem.Where.Column - 1)..],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void An_alternative_for_a_setting_is_refused() =>
        Assert.Contains(
            "'ttl' stands for several keys, so it cannot have an alternative",
            TestScenario.Problems(
                Scenario("product: patroni")
                    + "\nassumptions: [{id: a, reason: b, path: components.db.ttl, value: 30, alternative: soon}]"
            )
        );

    private static T Options<T>(string keys) => (T)TestScenario.Load(Scenario(keys))[0].Components[0].Options;

    private static IReadOnlyList<Problem> Problems(string keys) => Load(Scenario(keys)).Problems;

    private static string Scenario(string keys) =>
        $"{Header}components:\n  db: {{{keys}}}\nworkload: [{{name: users, target: db, rate: 10/s}}]";

    private static LoadResult Load(string text) =>
        ScenarioLoader.Load(
            "test.yaml",
            text,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );
}
