using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Stores.Products;
using Simulation.Testing;

namespace Simulation.Scripts.Tests.Targets;

/// <summary>Runs one script on every store and cache. Its answers are those of a dictionary.</summary>
[Landing]
public sealed class KeyCallTests
{
    private const string Cache = "kind: cache, of: origin";
    private const string Origin = ", origin: {product: patroni}";

    public static TheoryData<string> Stores =>
        [
            .. from model in StoreModels.All()
            from kind in model.Kinds
            select $"product: {model.Name}, kind: {kind}{SettingsOf(model.Name)}",
            .. from protocol in StoreProtocol.All select $"kind: kv-store, protocol: {protocol.Name}",
            "kind: database, shards: 3, partition: {by: range}",
            "kind: database, shards: 2, index: {kind: local}",
            "kind: database, shards: 2, index: {kind: global}",
            "kind: database, shards: 2, isolation: read-committed, index: {kind: global, update: transactional}",
            "product: cockroachdb, kind: database, index: {kind: global, update: transactional}",
            "kind: key-router, routes: [{to: origin}]",
        ];

    /// <summary>Defines <c>calls</c>, which makes every call but <c>add</c> on a store or a transaction.</summary>
    internal static string Calls(string store) =>
        $$"""
            const calls = async k => {
              const value = {a: true, b: [1.5, "é"]};
              same(await {{store}}.get(k), null);
              same(await {{store}}.cas(k, 1, 2), false);
              same(await {{store}}.putIfAbsent(k, 0), true);
              same(await {{store}}.putIfAbsent(k, 0), false);
              same(await {{store}}.cas(k, "0", 1), false);
              same(await {{store}}.cas(k, 0, value), true);
              await sleep(150);
              same(await {{store}}.get(k), value);
              same(await {{store}}.cas(k, {b: [1.5, "é"], a: true}, null), true);
              same(await {{store}}.cas(k, null, "missing"), true);
              await {{store}}.put(k, "preloaded");
              await {{store}}.put(k, "preloaded");
              same(await {{store}}.cas(k, "preloaded", [1, 2]), true);
              await {{store}}.delete(k);
              await {{store}}.delete(k);
              await sleep(150);
              same(await {{store}}.get(k), null);
              same(await {{store}}.putIfAbsent(k, [1, 2]), true);
            };
            const preloaded = async k => {
              same(await {{store}}.get(k), "preloaded");
              same(await {{store}}.putIfAbsent(k, 1), false);
              same(await {{store}}.cas(k, "preloaded", null), true);
              await sleep(150);
              same(await {{store}}.get(k), null);
              same(await {{store}}.cas(k, "preloaded", 1), false);
              same(await {{store}}.putIfAbsent(k, 1), true);
            };
            """;

    [Theory]
    [InlineData("product: patroni")]
    [InlineData("product: redis-sentinel")]
    [InlineData("product: cassandra, consistency_level: QUORUM")]
    [InlineData("kind: kv-store, protocol: multi-leader")]
    [InlineData("kind: traffic-router, target: store, order: [a, b]}, store: {product: etcd")]
    [InlineData("kind: key-router, routes: [{to: cache}]}, cache: {" + Cache + ", warm: true")]
    [InlineData(Cache + ", warm: true")]
    [InlineData(Cache + ", warm: true, nodes: 3, replicas: 2")]
    [InlineData(Cache + ", warm: true, pattern: write-behind")]
    [InlineData(Cache + ", warm: true, defence: leases, negative-ttl: 1s")]
    [InlineData(Cache + ", warm: true, near: {entries: 10}")]
    public void Calls_get_the_same_answers_from_a_workload_and_from_a_handler(string store) =>
        ScenarioOf(store, "").Run();

    [SlowTheory]
    [MemberData(nameof(Stores))]
    public void Calls_get_the_same_answers_on_every_store_before_and_after_a_restart(string store)
    {
        TargetScenario scenario = ScenarioOf(
            store,
            """
            await sleep("15s");
            for (let served = 0; served < 8; ) {
              served = await outcome(db.put(`probe${served}`, 1, {timeout: "2s"})) === "ok" ? served + 1 : 0;
              await sleep(200);
            }
            same([await db.get("direct"), await db.get("handled")], [[1, 2], [1, 2]]);
            await handle("direct again");
            await api.handle("handled again");
            """
        );
        string crashed = store.Contains("origin", StringComparison.Ordinal) ? "origin" : "db";
        (
            scenario with
            {
                Seconds = 90,
                Keys =
                    scenario.Keys
                    + $"\nfaults: [{{id: restart, inject: crash, service: {crashed}, at: 15s, for: 100ms}}]",
            }
        ).Run();
    }

    [SlowTheory]
    [InlineData("product: redis-sentinel", false)]
    [InlineData("product: cassandra, consistency_level: QUORUM", false)]
    [InlineData("product: etcd", false)]
    [InlineData("product: mongodb", true)]
    [InlineData(Cache, false)]
    [InlineData(Cache + ", nodes: 3, replicas: 3", false)]
    public void A_value_expires_after_its_ttl_or_at_the_next_background_job(
        string store,
        bool isBackground
    ) =>
        new TargetScenario(
            ComponentsOf(store),
            $$"""
            async function test() {
              await db.putIfAbsent("lock", "a", {ttl: "2s"});
              await db.put("kept", 1, {ttl: "2s"});
              await db.put("kept", 2);
              await sleep("1.8s");
              same(await db.putIfAbsent("lock", "b"), false);
              await sleep("1s");
              same(await db.get("lock"), {{(isBackground ? "'a'" : "null")}});
              await sleep("{{(isBackground ? 60 : 0)}}s");
              same([await db.putIfAbsent("lock", "b"), await db.get("kept")], [true, 2]);
            }
            """
        )
        {
            Seconds = isBackground ? 70 : 7,
            Expect = store.StartsWith(Cache, StringComparison.Ordinal) ? "" : TargetScenario.NoLoss,
        }.Run();

    /// <summary>
    /// A plain write skips Paxos and keeps its own timestamp, so with synchronized clocks the later call wins. Source:
    /// Cassandra's StorageProxy.mutate and StorageProxy.cas.
    /// </summary>
    [Fact]
    public void Cassandra_orders_plain_and_conditional_writes_and_only_the_latter_need_a_majority() =>
        new TargetScenario(
            "db: {product: cassandra}",
            """
            async function test() {
              same(await db.putIfAbsent("k", 1), true);
              await db.put("k", 2, {ack: "QUORUM"});
              same([await db.cas("k", 1, 9), await db.cas("k", 2, 3)], [false, true]);
              await db.delete("k");
              same(await db.get("k", {level: "ALL"}), null);
              await sleep("2s");
              same([await outcome(db.put("k", 4)), await outcome(db.cas("k", 4, 5))], ["ok", "refused"]);
            }
            """
        )
        {
            Seconds = 15,
            Keys = """
                topology: {regions: {eu: {nodes: [a, b, c]}}}
                faults: [{id: down, inject: restart, takes: 1m, nodes: [b, c], at: 4s}]
                """,
        }.Run();

    [SlowTheory]
    [InlineData("product: patroni", "db.transaction(tx => tx.get('k', {forUpdate: true}))")]
    [InlineData("kind: kv-store, protocol: quorum", "db.get('k')")]
    [InlineData("kind: kv-store, protocol: crdt", "db.get('k')")]
    [InlineData("kind: kv-store, consistency: causal", "db.get('k')")]
    [InlineData(
        "kind: derived-store, by: dual-writes, source: origin, sink: copy}, copy: {product: etcd",
        "db.get('k')"
    )]
    [InlineData(Cache + ", near: {entries: 10}", "db.get('k'); await db.get('k')")]
    public void A_read_names_the_last_of_two_equal_writes(string store, string read)
    {
        var scenario = new TargetScenario(
            ComponentsOf(store),
            $"async function test() {{ await db.put('k', 1); await db.put('k', 1); await {read}; }}"
        )
        {
            Preloads = false,
        };
        using var run = new LiveRun(TestScenario.Load(scenario.Text).Single(), new RunOptions());
        var observer = new WriteObserver();
        ScriptRun.In(run.World)!.Observers.Add(observer);

        run.World.RunUntil(SimTime.Zero + 4.Seconds);

        Assert.Equal(observer.Written, Assert.NotNull(observer.Read));
    }

    [Fact]
    public void A_crdt_counter_is_absent_until_its_first_add() =>
        new TargetScenario(
            "db: {kind: kv-store, protocol: crdt, crdt: {type: counter}}",
            """
            async function test() {
              same(await db.get("n"), null);
              await db.add("n", 5);
              await db.add("n", -7);
              same(await db.get("n"), -2);
            }
            """
        )
        {
            Preloads = false,
        }.Run();

    [Theory]
    [InlineData("product: patroni", "db.put('k', 1, {ttl: 5})", "'db' (patroni) has no ttl")]
    [InlineData("product: patroni", "db.publish('k', 1)", "'db' (patroni) has no 'publish'")]
    [InlineData("product: patroni", "db.get('k', {level: 'all'})", "'level' is not offered")]
    [InlineData("product: patroni", "db.put('k', 1, {from: 'replica'})", "'from'")]
    [InlineData("product: mongodb", "db.put('k', 1, {ack: 9})", "in 'db' (mongodb)")]
    [InlineData("product: mongodb", "db.transaction(tx => tx.get('k'))", "runs no transactions")]
    [InlineData("product: redis-sentinel", "db.delete('k', {ttl: 5})", "'ttl'")]
    [InlineData("product: cassandra", "db.add('k', 1, {ttl: 5})", "a counter of 'db' (cassandra) has no ttl")]
    [InlineData("product: cassandra", "db.put('k', await db.add('n', 1))", "add")]
    [InlineData("kind: kv-store, protocol: quorum", "db.add('k', 1)", "has no 'add'")]
    [InlineData("kind: message-broker", "db.get('k')", "has no 'get'")]
    [InlineData("kind: event-store", "db.get('k')", "a script cannot call 'db' (event-store)")]
    [InlineData("kind: key-router, routes: [{to: origin}]", "db.put('k', 1, {ttl: 5})", "'origin' (patroni)")]
    [InlineData("kind: key-router, routes: [{to: origin}]", "db.transaction(tx => 1)", "has no transactions")]
    [InlineData(Cache, "db.get('k', {from: 'replica'})", "'from' is not offered")]
    public void A_call_that_the_target_cannot_run_is_a_validation_error(
        string store,
        string call,
        string error
    ) =>
        Assert.Contains(
            error,
            string.Join(
                '\n',
                TestScenario.Problems(
                    new TargetScenario(ComponentsOf(store), $"async function test() {{ await {call}; }}")
                    {
                        Preloads = false,
                    }.Text
                )
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_key_of_an_index_row_stops_the_run()
    {
        var scenario = new TargetScenario("db: {product: etcd}", "const test = () => db.put('@ann', 1);");

        Assert.Contains(
            "reserved for indexes",
            Assert.ThrowsAny<Exception>(scenario.Run).ToString(),
            StringComparison.Ordinal
        );
    }

    internal static string TopologyOf(string store) =>
        store.Contains("aurora-global", StringComparison.Ordinal)
        || store.Contains("traffic-router", StringComparison.Ordinal)
            ? "topology: {regions: {a: {nodes: 3}, b: {nodes: 3}}}"
            : "";

    private static string ComponentsOf(string store) =>
        $"db: {{{store}}}" + (store.Contains("origin", StringComparison.Ordinal) ? Origin : "");

    private static TargetScenario ScenarioOf(string store, string afterwards)
    {
        bool lacksAdd = StoreProtocol.All.Any(protocol =>
            store.EndsWith($"protocol: {protocol.Name}", StringComparison.Ordinal)
            && !protocol.Serves(new(), KvFunction.Increment)
        );
        string adds =
            lacksAdd ? ""
            : store.Contains("cassandra", StringComparison.Ordinal)
                ? "await db.add(n, 5); await db.add(n, -7); same(await db.get(n), -2);"
            : "same([await db.add(n, 5), await db.add(n, -7), await outcome(db.add(k, 1))], [5, -2, 'refused']);";
        return new TargetScenario(
            $"{ComponentsOf(store)}, {TargetScenario.Api}",
            $$"""
            {{Calls("db")}}
            export async function handle(k) {
              const n = `count/${k}`;
              await calls(k);
              {{adds}}
            }
            async function test(key) {
              await preloaded(key);
              await handle("direct");
              await api.handle("handled");
              {{afterwards}}
            }
            """
        )
        {
            Keys = TopologyOf(store),
            Seconds = 15,
        };
    }

    private static string SettingsOf(string product) =>
        product switch
        {
            "redis-sentinel" or "redis-cluster" => ", appendonly: yes",
            "cassandra" => ", consistency_level: QUORUM, commitlog_sync: batch",
            "dynamodb-global-tables" => ", ConsistentRead: true",
            "vitess" or "citus" => ", shards: 2",
            _ => "",
        };

    private sealed class WriteObserver : ScriptObserver
    {
        public int Written { get; private set; }

        public int? Read { get; private set; }

        public override void OnAttempt(ScriptExecution execution, ScriptCall call, int operation) =>
            Written = call.IsWrite ? operation : Written;

        public override void OnCallEnded(ScriptExecution execution, ScriptCall call, KvReply reply) =>
            Read = call.Method == ScriptMethod.Get ? reply.Write : Read;
    }
}
