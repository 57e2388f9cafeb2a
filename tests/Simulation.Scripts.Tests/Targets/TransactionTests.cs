using Simulation.Testing;

namespace Simulation.Scripts.Tests.Targets;

/// <summary>Tests the statements, locks and outcomes of a script's transactions.</summary>
[Landing]
public sealed class TransactionTests
{
    private const string Postgres = "db: {product: patroni}";

    /// <summary>Each product and level of the isolation table, with its cells for lost update and write skew.</summary>
    public static TheoryData<string, bool, bool> Levels =>
        [
            .. from line in File.ReadLines(Repository.PathOf("results", "products", "isolation.md"))
            where line.StartsWith("| `", StringComparison.Ordinal)
            let cells = line.Replace("`", "", StringComparison.Ordinal)
                .Split('|', StringSplitOptions.TrimEntries)
            select (
                $"product: {cells[1]}, kind: database, isolation: {cells[2].Split(',')[0]}"
                    + (
                        cells[1] is "vitess" or "citus"
                            ? ", shards: 2, partition: {by: range, split-at: [y]}"
                            : ""
                    ),
                cells[9] != "no",
                cells[10] != "no"
            ),
        ];

    [SlowTheory]
    [MemberData(nameof(Levels))]
    public void Each_level_has_the_anomalies_of_the_isolation_table(
        string store,
        bool losesUpdates,
        bool skews
    ) =>
        new TargetScenario(
            $"db: {{{store}}}",
            $$"""
            async function bothCommit(...written) {
              await db.put("x", 0);
              await db.put("y", 0);
              await sleep("1s");
              const outcomes = await Promise.all(written.map((key, index) => outcome(db.transaction(async tx => {
                await sleep(50 * index);
                const sum = await tx.get("x") + await tx.get("y");
                await sleep(200);
                await tx.put(key, sum + 1);
                await sleep(200);
              }, {timeout: 4000 + 1000 * index}))));
              same(outcomes.includes("ok"), true);
              return outcomes.every(one => one === "ok") ? "True" : "False";
            }
            async function test(key) {
              same([await bothCommit("x", "x"), await bothCommit("x", "y")], ["{{losesUpdates}}", "{{skews}}"]);
              await db.transaction(async tx => {
                {{KeyCallTests.Calls("tx")}}
                await calls("a");
                await preloaded(key);
              });
              same([await db.get("a"), await db.get(key)], [[1, 2], 1]);
              const adds = await Promise.all([1, 2, 3].map(() => outcome(db.transaction(tx => tx.add("n", 1)))));
              same(await db.get("n"), adds.filter(one => one === "ok").length);
              const insert = id => db.transaction(tx => tx.putIfAbsent("name", id)).catch(() => false);
              same((await Promise.all([1, 2, 3].map(insert))).filter(won => won).length, 1);
            }
            """
        )
        {
            Seconds = 20,
            Keys = KeyCallTests.TopologyOf(store),
        }.Run();

    /// <summary>PostgreSQL 15 has these waits. The key a has the value 1, b is absent, and key is preloaded.</summary>
    [Theory]
    [InlineData("putIfAbsent('a', 2)", "put('a', 3)", false)]
    [InlineData("get('a', {forUpdate: true})", "putIfAbsent('a', 2)", false)]
    [InlineData("put('a', 3)", "putIfAbsent('a', 2)", true)]
    [InlineData("cas('a', 9, 3)", "put('a', 3)", false)]
    [InlineData("put('a', 3)", "cas('a', 3, 4)", false)]
    [InlineData("delete('b')", "put('b', 1)", false)]
    [InlineData("putIfAbsent('b', 2)", "putIfAbsent('b', 2)", true)]
    [InlineData("get('b', {forUpdate: true})", "put('b', 1)", false)]
    [InlineData("get(key, {forUpdate: true})", "put(key, 1)", true)]
    public void A_statement_waits_for_the_same_locks_as_on_postgresql(
        string first,
        string second,
        bool waits
    ) =>
        new TargetScenario(
            Postgres,
            $$"""
            async function test(key) {
              await db.put("a", 1);
              const holder = db.transaction(async tx => { await tx.{{first}}; await sleep(300); });
              await sleep(100);
              const start = Date.now();
              await db.transaction(tx => tx.{{second}});
              same(Date.now() - start > 100 ? "True" : "False", "{{waits}}");
              await holder;
            }
            """
        ).Run();

    [Theory]
    [InlineData("await sleep('2s')")]
    [InlineData("fail('no')")]
    [InlineData("await outcome(tx.add('k', 1)); same(await outcome(tx.get('k')), 'refused')")]
    public void A_failure_before_the_commit_is_definite_and_releases_the_locks(string failure) =>
        new TargetScenario(
            $"{Postgres}, {TargetScenario.Api}",
            $$"""
            export const handle = () =>
              db.transaction(async tx => { await tx.put("k", "text"); {{failure}}; }, {timeout: 200});
            async function test() {
              for (const begin of [() => handle(), () => api.handle()]) {
                const ended = outcome(begin());
                await sleep(100);
                same(await db.cas("k", "text", 1, {timeout: 200}), false);
                same([await ended, await db.get("k")], ["refused", null]);
              }
            }
            """
        )
        {
            Seconds = 8,
        }.Run();

    [Fact]
    public void A_cancelled_request_releases_its_locks_and_its_connection() =>
        new TargetScenario(
            Postgres
                + ", api: {kind: service, call-timeout: 9s, policy: {timeout: 200ms}, pools: {db: {size: 1}}, "
                + "endpoints: {handle: {run: handle}}}",
            """
            export const handle = ms => db.transaction(async tx => { await tx.add("n", 1); await sleep(ms); });
            async function test() {
              const slow = outcome(api.handle(1000));
              await sleep(300);
              same([await outcome(api.handle(0)), await slow, await db.get("n")], ["ok", "refused", 1]);
            }
            """
        ).Run();

    [SlowTheory]
    [InlineData(Postgres, "ok")]
    [InlineData("db: {product: cockroachdb, kind: database}", "ok")]
    [InlineData("db: {product: spanner, kind: database}", "refused")]
    public void An_idle_transaction_lasts_until_the_idle_timeout_of_its_product(
        string store,
        string expected
    ) =>
        new TargetScenario(
            store,
            $$"""
            const idle = () => db.transaction(async tx => { await tx.put("k", 1); await sleep("16s"); });
            const test = async () => same(await outcome(idle()), "{{expected}}");
            """
        )
        {
            Seconds = 20,
            Expect = "",
        }.Run();

    [Fact]
    public void Concurrent_statements_run_in_order_and_hide_the_expiry_of_a_row() =>
        new TargetScenario(
            "db: {product: mongodb, kind: database, isolation: snapshot-isolation}",
            """
            async function test() {
              same(await db.transaction(async () => 7), 7);
              const all = tx => [tx.putIfAbsent("n", 1, {ttl: "1m"}), tx.add("n", 2), tx.get("n"), tx.cas("n", 3, 4)];
              same(await db.transaction(tx => Promise.all(all(tx))), [true, 3, 3, true]);
              same(await db.get("n"), 4);
            }
            """
        ).Run();

    [Fact]
    public void An_unanswered_commit_is_unknown_and_a_refused_transaction_has_no_row() =>
        new TargetScenario(
            "db: {product: patroni, runs-on: [p1, p2, p3]}, "
                + "api: {kind: service, runs-on: [w], call-timeout: 400ms, endpoints: {save: {run: save}}}",
            """
            export const save = id => db.transaction(tx => tx.put(`row/${id}`, id));
            async function attempt(_, id) {
              await sleep(20 * id);
              const ended = await outcome(api.save(id));
              await sleep("2s");
              return `${ended} ${await db.get(`row/${id}`) === id}`;
            }
            async function test() {
              const seen = await Promise.all(Array.from({length: 60}, attempt));
              const cases = ["ok true", "refused false", "unknown true", "ok false", "refused true"];
              same(cases.map(one => seen.includes(one)), [true, true, true, false, false]);
            }
            """
        )
        {
            Seconds = 8,
            Keys = """
                topology: {regions: {eu: {nodes: [p1, p2, p3]}, us: {nodes: [w]}}}
                faults: [{id: cut, inject: partition, groups: [[w], [p1, p2, p3]], at: 4s, for: 1s}]
                """,
        }.Run();
}
