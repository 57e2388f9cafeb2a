using Simulation.Catalogue;
using Simulation.Components.Products;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;
using Simulation.Stores.Products;
using Simulation.Testing;
using static Simulation.Tests.Contracts.FeatureScenarios;

namespace Simulation.Tests.Contracts;

/// <summary>Visits every cell of the table of products by features, and requires an effect or the refusal.</summary>
[Landing]
public sealed class ProductFeatureTests
{
    private const string Local = "index: {kind: local}";
    private const string Async = "index: {kind: global}";
    private const string Transactional = "index: {kind: global, update: transactional}";
    private const string ChangeLog = "change-log: 1000";
    private const string Storage = "storage: {data: 500GB, memory: 1GB}";

    private static readonly string[] Keys = [Local, Async, Transactional, ChangeLog, Storage];

    public static TheoryData<string, string> Cells(bool isPresent) =>
        [
            .. from model in StoreModels.All()
            from cell in model.Features.Entries.Zip(Keys)
            where cell.First.Feature.IsPresent == isPresent
            select (model.Name, cell.Second),
        ];

    [SlowTheory]
    [MemberData(nameof(Cells), true)]
    public void A_feature_has_its_effect(string product, string feature) =>
        AssertHolds(
            feature switch
            {
                ChangeLog => Capture($"product: {product}, {feature}"),
                Storage => Direct($"product: {product}, {feature}", "keys: {count: 100000}"),
                _ => Direct($"product: {product}, {feature}", Queries),
            },
            feature switch
            {
                ChangeLog => ["availability > 99%", "shop.deliveries > 100", "divergent_keys == 0"],
                Storage => ["availability > 99%", "db.read-ios > 20"],
                Async => ["availability > 99%", "db.index-writes > 20", "max(query_staleness) < 1s"],
                _ when product == "cosmos-db" => ["availability > 99%", "max(query_staleness) < 100ms"],
                _ => ["availability > 95%", "history(u) is fresh-queries", "lost_writes == 0"],
            }
        );

    [Theory]
    [MemberData(nameof(Cells), false)]
    public void A_missing_feature_is_reported_with_the_product(string product, string feature)
    {
        ProductModel model = StoreModels.All().Single(one => one.Name == product);
        bool isLacking =
            model.Features.Entries[Array.IndexOf(Keys, feature)].Feature.Support == FeatureSupport.Lacking;

        Assert.Matches(
            isLacking ? $"{model.Title} has no " : $"does not model the .+ of {model.Title}",
            ProblemOf($"product: {product}, {feature}").Message
        );
    }

    [Theory]
    [InlineData("product: redis-sentinel, isolation: snapshot-isolation")]
    [InlineData("product: etcd, " + Local)]
    [InlineData("product: etcd, " + Async)]
    [InlineData("product: redis-cluster, " + Storage)]
    [InlineData("product: redis-cluster, " + ChangeLog)]
    [InlineData("product: spanner, isolation: none, " + Async)]
    [InlineData("replication: {protocol: chain}, " + ChangeLog)]
    public void A_combination_that_the_product_lacks_is_refused(string store) =>
        Assert.Equal(ProblemSeverity.Error, ProblemOf($"kind: database, {store}").Severity);

    [SlowTheory]
    [InlineData("product: vitess, " + Local, 3)]
    [InlineData("product: citus, " + Local, 3)]
    [InlineData("product: mongodb, " + Local, 3)]
    [InlineData("product: cockroachdb, " + Local, 3)]
    [InlineData("product: citus, " + Transactional, 1)]
    public void A_query_asks_every_shard_only_with_a_local_index(string store, int shards) =>
        AssertHolds(
            Direct($"{store}, shards: 3", Queries),
            $"db.query-asks / db.queries >= {shards}",
            $"db.query-asks / db.queries < {shards}.2"
        );

    [SlowFact]
    public void An_indexed_database_still_runs_transactions() =>
        AssertHolds(
            Direct($"product: patroni, isolation: serializable, {Local}", "kind: bank"),
            "history(u) is bank"
        );

    [SlowFact]
    public void A_standby_answers_queries_from_its_own_index() =>
        AssertHolds(
            Direct(
                $"product: patroni, primary-backup: {{shipping-delay: 1s}}, {Local}",
                $"reads: {{from: replica}}, {Queries}"
            ),
            "max(query_staleness) > 500ms",
            "max(query_staleness) < 1.2s"
        );

    [SlowFact]
    public void Each_region_of_a_global_table_indexes_the_writes_of_the_others() =>
        AssertHolds(
            Direct(
                $"product: dynamodb-global-tables, {Async}",
                $"clients: {{us: 3, eu: 3}}, {Queries}",
                TwoRegions
            ),
            "stale_queries > 0",
            "max(query_staleness) < 1.5s"
        );

    [Fact]
    public void The_published_table_is_current()
    {
        string[] header =
        [
            "product",
            "ttl",
            .. ProductFeatures.All.Entries.Select(one => one.Name),
            "evidence",
        ];
        IEnumerable<string[]> rows = StoreModels
            .All()
            .Select(model =>
                (string[])
                    [
                        model.Name,
                        model.KeyRules.Expiry == KeyExpiry.None
                            ? "no"
                            : $"{model.KeyRules.Expiry.ToString().ToLowerInvariant()} ({model.KeyRules.ExpirySource})",
                        .. model.Features.Entries.Select(one => one.Feature.ToString()),
                        (
                            model.Name is "etcd" or "redis-sentinel"
                                ? "operations and ttl measured; the rest "
                                : ""
                        ) + $"read in documents: {model.Features.Source}",
                    ]
            );
        string page =
            """
                # Products by features

                `ProductFeatureTests` generates this table and runs its cells. Every product also runs get, put, delete, cas,
                put-if-absent, add and locks. *No* means that the product lacks the feature. Rows that were read in documents are
                model-labelled, and most absences are inferred. Only a script sets a ttl.
                See also [isolation levels](isolation.md).


                """
            + string.Concat(
                rows.Prepend([.. header.Select(_ => "---")])
                    .Prepend(header)
                    .Select(row => $"| {string.Join(" | ", row)} |\n")
            );

        Assert.Equal(Golden.ExpectedAt(Repository.PathOf("results", "products", "features.md"), page), page);
    }

    private static Problem ProblemOf(string store) =>
        Assert.Single(
            ScenarioLoader
                .Load(
                    "test.yaml",
                    Direct(store),
                    new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
                )
                .Problems
        );
}
