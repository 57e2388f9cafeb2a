using Simulation.Scripts.Tests.Targets;
using Simulation.Testing;

namespace Simulation.Scripts.Tests.Runbooks;

/// <summary>Compares the scans of every store with a sorted dictionary.</summary>
public sealed class ScanTests
{
    private const string Model = """
        const model = new Map(Array.from({length: 25}, (_, index) => [`k${index}`, "preloaded"]));
        const draw = () => "k" + Math.floor(Math.random() * 40);
        async function change(store) {
          for (let round = 0; round < 12; round++) {
            const [added, removed] = [draw(), draw()];
            await store.put(added, {round});
            await store.delete(removed);
            model.set(added, {round}).delete(removed);
          }
        }
        async function compare(store, options) {
          for (const [first, last] of [["", "~"], ["k3", "k1"], [draw(), draw()].sort(), ["k2", "k2"]]) {
            const keys = [...model.keys()].sort().filter(key => first <= key && key <= last);
            const rows = keys.map(key => ({key, value: model.get(key)}));
            same(await store.scan(first, last, options), rows);
            for (let at = 0; at <= rows.length; at += 4) {
              const page = await store.scan(first, last, {...options, limit: 4, after: keys[at - 1] ?? null});
              same(page, rows.slice(at, at + 4));
            }
          }
        }
        """;

    private const string Plain = "await compare(db); await change(db); await sleep(300); await compare(db);";
    private const string InTransaction =
        "await db.transaction(async tx => { await change(tx); await compare(tx); });";

    private static readonly string[] Unordered =
    [
        "redis",
        "cassandra",
        "key-router",
        "quorum",
        "chain",
        "craq",
        "causal",
        "crdt",
        "bayou",
        "lazy-replication",
        "multi-leader",
    ];

    [Theory]
    [InlineData("product: etcd", Plain)]
    [InlineData("kind: database, shards: 3", Plain)]
    [InlineData("product: citus, shards: 2", InTransaction + Plain)]
    [InlineData(
        "product: patroni",
        "await change(db); await sleep(300); await compare(db, {from: 'replica'});"
    )]
    public void A_scan_returns_the_rows_of_its_range(string store, string statements) =>
        Run(Text(store, statements));

    [SlowTheory]
    [MemberData(nameof(KeyCallTests.Stores), MemberType = typeof(KeyCallTests))]
    public void Every_store_scans_or_says_that_it_cannot(string store)
    {
        string text = Text(
            store.Contains("origin", StringComparison.Ordinal) ? store + "}, origin: {product: etcd" : store,
            "await db.scan('a', 'b'); " + Plain
        );
        if (Unordered.Any(name => store.Contains(name, StringComparison.Ordinal)))
        {
            Assert.Contains(TestScenario.Problems(text), one =>
                one.Contains("scan", StringComparison.Ordinal)
            );
        }
        else
        {
            Run(text);
        }
    }

    [SlowTheory]
    [InlineData("isolation: strict-serializable")]
    [InlineData("isolation: serializable, partition: {by: range}")]
    [InlineData("isolation: snapshot-isolation")]
    [InlineData("isolation: repeatable-read")]
    [InlineData("isolation: cursor-stability")]
    [InlineData("isolation: read-uncommitted")]
    [InlineData("product: vitess")]
    [InlineData("product: mongodb, isolation: snapshot-isolation")]
    [InlineData("product: cockroachdb, isolation: serializable")]
    [InlineData("product: spanner, isolation: serializable")]
    public void A_transaction_scans_its_own_writes_across_shards(string keys) =>
        Run(
            Text(
                $"kind: database, shards: 3, {keys}",
                Plain + InTransaction + "await sleep(300); await compare(db);"
            )
        );

    [SlowTheory]
    [InlineData("partition: {slots: 16}", "add-shard")]
    [InlineData("partition: {by: range}", "split-shard")]
    [InlineData("product: vitess", "split-shard")]
    [InlineData("product: citus", "add-shard")]
    [InlineData("product: mongodb", "add-shard")]
    [InlineData("product: cockroachdb, isolation: serializable", "split-shard")]
    public void A_scan_returns_each_row_once_while_shards_move(string keys, string action) =>
        Run(
            Text(
                $"kind: database, shards: 2, {keys}",
                """
                await change(db);
                await db.replicas[0].move();
                for (let round = 0; round < 60; round++) {
                  await compare(db).catch(error => { if (!(error instanceof CallError)) throw error; });
                  await sleep(5 * round);
                }
                await compare(db);
                """,
                seconds: 40
            ) + $"\nfaults: [{{id: move, upon: call, optional: false, inject: {action}, component: db}}]"
        );

    [Fact]
    public void An_expired_row_does_not_count_toward_the_limit() =>
        Run(
            Text(
                "product: cosmos-db",
                """
                await db.put("a", 1, {ttl: "1s"});
                await db.put("b", 2, {ttl: "1h"});
                await sleep("1.1s");
                same(await db.scan("a", "z", {limit: 1}), [{key: "b", value: 2}]);
                """
            )
        );

    [Theory]
    [InlineData("product: patroni")]
    [InlineData("kind: database, shards: 3, partition: {by: range}")]
    public void A_page_of_a_huge_store_visits_only_its_rows(string store) =>
        Run(
            Text(
                store,
                "same((await db.scan('k19999999', 'z', {limit: 3})).map(row => row.key), ['k19999999', 'k2', 'k20']);",
                keys: 100_000_000
            )
        );

    [Theory]
    [InlineData("'a', 'z'", "more than 10,000 rows")]
    [InlineData("'a', {limit: 1}", "must be the last key")]
    [InlineData("'a'", "'last' is missing")]
    [InlineData("'a', 'z', {limit: model.size * 0}", "an integer from 1")]
    [InlineData("'a', 'z', {after: model}", "'after' must be a key")]
    public void A_mistaken_scan_stops_the_run(string arguments, string message)
    {
        string text = Text("product: patroni", $"await db.scan({arguments});", keys: 100_000_000);

        Assert.Contains(
            message,
            Assert.ThrowsAny<Exception>(() => Run(text)).GetBaseException().Message,
            StringComparison.Ordinal
        );
    }

    private static string Text(string store, string statements, int keys = 25, int seconds = 10) =>
        new TargetScenario(
            $"db: {{{store}}}",
            $"{Model}\nasync function test() {{ await db.put('~~', 1); {statements} }}"
        )
        {
            Seconds = seconds,
        }.Text.MustReplace("count: 1,", $"count: {keys},");

    private static void Run(string text) =>
        TestScenario.AssertHeld(TestScenario.RunWithNamedModels(TestScenario.Load(text).Single()));
}
