using Simulation.Results.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>A commit takes at least one sync of 100 ms, so a locked row takes at most ten writes a second.</summary>
public sealed class RowLockTests
{
    private const string Increments = "kind: counter, mix: {write: 100%}";

    private static readonly string[] SqlProducts =
    [
        "patroni",
        "mysql-orchestrator",
        "rds-multi-az",
        "rds-multi-az-cluster",
        "aurora",
    ];

    private static readonly string[] RaftProducts = ["cockroachdb", "spanner"];

    private static readonly string[] Engines =
    [
        "kind: kv-store",
        "kind: database",
        "kind: database, isolation: none",
        "kind: database, isolation: serializable",
        "kind: database, isolation: none, shards: 2",
    ];

    public static TheoryData<string> Stores =>
        [
            .. from product in SqlProducts.Concat(RaftProducts)
            from engine in Engines
            select $"{product}, {engine}",
            .. RaftProducts.Select(product => $"{product}, kind: database, shards: 2"),
            "vitess",
            "vitess, shards: 1",
            "citus",
        ];

    [SlowTheory]
    [MemberData(nameof(Stores))]
    public void No_engine_commits_more_than_one_increment_of_a_row_at_a_time(string store) =>
        AssertHolds($"product: {store}", Increments, "", "throughput < 11/s", "throughput > 1/s");

    [Theory]
    [InlineData("product: cockroachdb", "throughput < 11/s")]
    [InlineData("product: spanner", "throughput > 25/s")]
    [InlineData("kind: kv-store, product: patroni", "throughput < 11/s")]
    public void Blind_writes_share_a_commit_unless_the_product_locks_them(string store, string claim) =>
        AssertHolds(store, "mix: {write: 100%}", "", claim);

    [Theory]
    [InlineData("cockroachdb")]
    [InlineData("patroni, kind: kv-store")]
    public void A_client_that_retries_before_its_turn_fills_the_queue_with_copies(string store) =>
        AssertHolds(
            $"product: {store}",
            Increments + ", retry: {max: 20, attempt-timeout: 300ms, backoff: 1ms}",
            "",
            "throughput < 6/s",
            "lost_writes == 0"
        );

    [Theory]
    [InlineData("cockroachdb")]
    [InlineData("patroni, kind: kv-store")]
    public void A_leader_that_hands_over_redirects_its_waiting_writes(string store) =>
        AssertHolds(
            $"product: {store}",
            Increments,
            "{id: move, at: 12s, inject: move-leaders, component: db}",
            "availability == 100%",
            "lost_writes == 0"
        );

    private static void AssertHolds(string store, string load, string fault, params string[] claims)
    {
        string expectations = string.Join(", ", claims.Select(claim => $"{{that: {claim}}}"));
        string text = $$"""
            scenario: v1
            name: hot-row
            duration: 25s
            warmup: 10s
            topology: {regions: {dc: {nodes: 6, zones: 3} } }
            components: {db: { {{store}}, disk: {fsync: 100ms} } }
            workload:
              - {name: w, target: db, clients: {dc: 8}, think: 0s, timeout: 9s, starts: 8s, keys: {count: 1}, {{load}} }
            faults: [{{fault}}]
            expect: [{{expectations}}]
            """;

        Assert.All(TestScenario.RunWithNamedModels(TestScenario.Load(text).Single()).Expectations, one =>
            Assert.True(one.Judgement == Judgement.Held, $"{one.That} was {one.Was}")
        );
    }
}
