using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Stores.Tests.Cpu.CpuScenario;

namespace Simulation.Stores.Tests.Cpu;

/// <summary>Compares runs with arithmetic. Unless a test sets them, a read costs 2 ms and a write 4 ms.</summary>
public sealed class CpuCostTests
{
    private const string Raft = "kind: kv-store, protocol: raft";
    private const string Reads = "target: db, mix: {read: 100%}";
    private const string OneCore = "topology: {regions: {dc: {nodes: 3, cores: 1}}}";

    [Theory]
    [InlineData(Raft)]
    [InlineData("kind: kv-store, protocol: primary-backup")]
    [InlineData("product: patroni")]
    public void Resent_records_redirects_and_messages_are_free(string store)
    {
        double[] demands = new CpuScenario(store)
        {
            Load = "target: db, mix: {write: 100%}, roam: 100%",
            Extra =
                "topology: {regions: {dc: {nodes: 3}}, message-cost: 1ms, "
                + "links: [{within: [dc], latency: exponential(3ms)}]}",
        }.Demands();

        Assert.Equal([4.8, 1.2, 1.2], demands, (expected, actual) =>
            Math.Abs((actual / expected) - 1) < 0.03
        );
    }

    [SlowFact]
    public void Batches_use_all_threads()
    {
        RunResult run = new CpuScenario(Raft) { Cpu = "{read: 4ms, write: 4ms, threads: 32}" }.Run(8_000);

        Assert.Equal(32 / 0.0048, Goodput(run), tolerance: 200);
    }

    [Fact]
    public void Cores_are_reported_only_if_other_work_uses_them()
    {
        CpuScenario alone = new(Raft) { Extra = OneCore };
        CpuScenario shared = alone with
        {
            Others = "api: {kind: service, service-time: 1ms, calls: [db]}",
            Load = "target: api",
        };

        Assert.Equal(["cpu", "cpu", "cpu"], alone.Measure(50).Resources.Select(one => one.Setting));
        Assert.Contains(shared.Measure(50).Resources, one => one.Setting == "cores");
    }

    [Fact]
    public void Service_time_of_a_database_shares_the_cores()
    {
        CpuScenario scenario = new("product: patroni, service-time: 10ms, workers: 8, queue: {limit: 10}")
        {
            Cpu = "off",
            Load = Reads,
            Extra = OneCore,
        };

        Assert.Equal(100, Goodput(scenario.Run(300)), tolerance: 3);
    }

    [Fact]
    public void Slow_cpu_multiplies_the_costs_and_adds_no_queue()
    {
        CpuScenario scenario = new("kind: database")
        {
            Load = Reads,
            Extra =
                "faults: [{id: slow, inject: slow-cpu, at: 4s, factor: 4, message-cost: 10ms, "
                + "nodes: [db-1, db-2, db-3]}]",
        };

        Assert.Equal(125, Goodput(scenario.Run(200)), tolerance: 3);
    }

    [Theory]
    [InlineData("kind: database, workers: 1", "")]
    [InlineData("product: patroni, workers: 8", ", cores: 1")]
    public void Slow_cpu_multiplies_the_service_time_of_a_database(string store, string cores)
    {
        CpuScenario scenario = new(store + ", service-time: 5ms, queue: {limit: 10}")
        {
            Cpu = "off",
            Load = Reads,
            Extra = $$"""
                topology: {regions: {dc: {nodes: 3{{cores}} } } }
                faults: [{id: slow, inject: slow-cpu, at: 4s, factor: 4, nodes: [dc-1, dc-2, dc-3]}]
                """,
        };

        Assert.Equal(50, Goodput(scenario.Run(100)), tolerance: 3);
    }

    [SlowTheory]
    [InlineData("kind: database", 3)]
    [InlineData("product: mongodb, kind: database", 3)]
    [InlineData("product: cockroachdb, kind: database", 3)]
    [InlineData("product: spanner, kind: database", 3)]
    [InlineData("product: vitess", 3)]
    [InlineData("product: citus", 2)]
    [InlineData("product: patroni", 2)]
    [InlineData("product: redis-cluster", 2)]
    public void Shards_get_their_own_servers_without_a_topology(string store, int replicas)
    {
        RunResult run = new CpuScenario(store + ", shards: 4").Run(1_600);

        Assert.Equal(1_000 / (1 + (0.1 * (replicas - 1))), Goodput(run), tolerance: 30);
        Assert.DoesNotContain(run.Assumptions, one => one.Id == "shared-cpu");
    }

    [SlowFact]
    public void Replica_that_joins_during_the_run_pays()
    {
        LoadOutcome load = new CpuScenario(Raft + ", replication: {factor: 3}")
        {
            Extra = """
                topology: {regions: {dc: {nodes: 4}}}
                faults: [{id: swap, at: 2s, inject: membership-change, component: db, leaves: dc-1, joins: dc-4}]
                """,
        }.Measure(100);

        Assert.InRange(load.Resources.Single(one => one.Location == "dc-4").Utilization, 0.1, 0.55);
    }

    [SlowTheory]
    [InlineData("kind: database")]
    [InlineData("kind: database, isolation: serializable")]
    [InlineData("product: mongodb, kind: database")]
    [InlineData("product: vitess")]
    [InlineData("product: citus")]
    [InlineData("product: cockroachdb, kind: database")]
    [InlineData("product: redis-cluster")]
    public void Shard_that_is_added_during_the_run_pays(string store)
    {
        CpuScenario before = new(store + ", shards: 3") { Seconds = 25 };
        CpuScenario grown = before with
        {
            Extra = "faults: [{id: grow, at: 2s, inject: add-shard, component: db}]",
        };

        // Keys that moved to a free shard would lower the total.
        Assert.InRange(grown.Demands().Sum() / before.Demands().Sum(), 0.97, 1.2);
    }

    // With four nodes, a write has three replicas, and one coordinator in four is not among them.
    [SlowTheory]
    [InlineData("product: cassandra, ring_delay_ms: 0", "write", 4 * (3 + (0.1 * 2.25) + (0.3 / 4)))]
    [InlineData("kind: kv-store, protocol: quorum", "write", 4 * (3 + (0.1 * 2.25) + (0.3 / 4)))]
    [InlineData("kind: cache, of: store, pattern: read-through", "read", 2)]
    [InlineData("kind: cache, of: store, pattern: cache-aside, negative-ttl: 1h", "read", 2 + 4)]
    public void Node_that_joins_a_ring_or_cache_takes_its_part(string store, string function, double total)
    {
        double[] demands = new CpuScenario(store)
        {
            Cpu = "{read: 2ms, write: 4ms}",
            Others = $"store: {{{Raft}}}",
            Load = $"target: db, mix: {{{function}: 100%}}, roam: 100%",
            Seconds = 15,
            Extra = OneCore + "\nfaults: [{id: grow, at: 1s, inject: add-shard, component: db}]",
        }.Demands();

        Assert.Equal(total, demands.Sum(), tolerance: 0.03 * total);
        Assert.All(demands, demand => Assert.InRange(demand / total, 0.18, 0.32));
    }

    [Fact]
    public void Components_with_dotted_names_pay_only_their_own_costs()
    {
        double[] demands = new CpuScenario(Raft)
        {
            Others = $"db.eu: {{{Raft}, cpu: {{read: 1ms, write: 1ms, threads: 1}}}}",
            Load = "target: db.eu, mix: {write: 100%}",
        }.Demands();

        Assert.Equal(1.8, demands.Sum(), tolerance: 0.05);
    }

    [Fact]
    public void Typical_costs_and_shared_nodes_are_assumptions()
    {
        RunResult run = new CpuScenario("product: patroni, shards: 2")
        {
            Cpu = "typical",
            Extra = OneCore,
        }.Run(5);

        Assert.Equal(["typical-cpu", "shared-cpu"], run.Assumptions.Select(one => one.Id));
    }

    [SlowTheory]
    [InlineData("product: patroni", 1, 2)]
    [InlineData("kind: database, isolation: serializable", 1, 3)]
    [InlineData("kind: database, isolation: serializable", 4, 3)]
    [InlineData("kind: database, isolation: serializable, decision-log: disk", 4, 3)]
    [InlineData("product: citus", 4, 2)]
    public void Script_transactions_pay_for_each_step_and_finish_under_overload(
        string store,
        int shards,
        int replicas
    )
    {
        CpuScenario scenario = new($"{store}, shards: {shards}")
        {
            Keys = null,
            Others = "api: {kind: service, workers: 1000, endpoints: {transfer: {run: transfer}}}",
            Load = "target: api, run: user",
            Extra = """
                script: |
                  export async function user({id}) { await api.transfer({id}); }
                  export async function transfer({id}) {
                    await db.transaction(async tx => {
                      await tx.get(`from/${id}`);
                      await tx.get(`to/${id * 7}`);
                      await tx.put(`from/${id}`, 1);
                      await tx.put(`to/${id * 7}`, 1);
                    });
                  }
                """,
        };
        // A prepare record costs 45% of a write.
        double prepares = 0.45 * 2 * (1 - (1.0 / shards));
        double capacity = shards * 1_000 / ((2 * 2) + ((2 + prepares) * 4 * (1 + (0.1 * (replicas - 1)))));

        Assert.InRange(Goodput(scenario.Run(3 * capacity)) / capacity, 0.9, 1.1);
    }

    [SlowTheory]
    [InlineData("kind: database, isolation: serializable, shards: 4", "kind: multi-register", 100_000)]
    [InlineData("product: cassandra, consistency_level: QUORUM", "mix: {read: 100%}, roam: 100%", 1)]
    [InlineData("product: etcd", "mix: {write: 100%}, roam: 100%", 100_000)]
    public void Requests_that_need_several_overloaded_servers_still_succeed(
        string store,
        string load,
        int keys
    )
    {
        CpuScenario scenario = new(store)
        {
            Load = "target: db, " + load,
            Keys = keys,
            Extra = "topology: {regions: {dc: {nodes: 9}}}",
        };
        double capacity = 1_000 / scenario.Demands(50)[0];

        Assert.InRange(Goodput(scenario.Run(3 * capacity)) / capacity, 0.8, 3);
    }

    [SlowTheory]
    [InlineData("kind: database, queue: {limit: 10}")]
    [InlineData("kind: database, queue: {limit: 10, when-full: shed}")]
    [InlineData("product: patroni, queue: {limit: 10}")]
    public void Queue_limit_replaces_the_assumed_limit(string store)
    {
        RunResult run = new CpuScenario(store)
        {
            Load = Reads,
            Extra =
                "expect: [{that: p99(latency) < 30ms}, {that: db.rejected > 2500}, {that: max(db.queue) == 10}, "
                + "{that: availability < 50%}]",
        }.Run(1_500);

        TestScenario.AssertHeld(run);
        Assert.Equal(500, Goodput(run), tolerance: 5);
        Assert.DoesNotContain(run.Assumptions, one => one.Id == "cpu-admission");
    }

    [Fact]
    public void Goodput_collapses_without_a_limit()
    {
        RunResult limited = new CpuScenario(Raft).Run(600);
        RunResult unlimited = new CpuScenario(Raft) { Cpu = "{read: 2ms, write: 4ms, threads: 1}" }.Run(600);

        Assert.Equal(1 / 0.0048, Goodput(limited), tolerance: 5);
        Assert.Equal(0, Goodput(unlimited));
    }

    [SlowTheory]
    [InlineData("cache-aside")]
    [InlineData("read-through")]
    public void Overloaded_cache_keeps_serving_hits(string pattern) =>
        TestScenario.AssertHeld(
            new CpuScenario($"kind: cache, of: store, pattern: {pattern}, negative-ttl: 1h")
            {
                Cpu = "{read: 2ms, write: 10us, threads: 1, max-wait: 20ms}",
                Others = $"store: {{{Raft}}}",
                Load = Reads,
                Keys = 10,
                Extra = "expect: [{that: db.hits > 1400}, {that: db.hits < 1550}]",
            }.Run(1_500)
        );

    [SlowTheory]
    [InlineData(Raft)]
    [InlineData("product: etcd")]
    [InlineData("kind: kv-store, protocol: craq")]
    [InlineData("kind: database, shards: 2")]
    [InlineData("kind: database, shards: 2, isolation: strict-serializable")]
    public void History_stays_linearizable_under_faults_with_full_queues(string store) =>
        TestScenario.AssertHeld(
            new CpuScenario(store)
            {
                Load = "target: db, roam: 100%",
                Keys = 2_000,
                Seconds = 24,
                Extra = $$"""
                {{OneCore}}
                faults:
                  - {id: one, at: 5s, for: 2s, inject: crash, nodes: [dc-1]}
                  - {id: two, at: 8s, for: 1s, inject: pause, nodes: [dc-1, dc-2]}
                  - {id: frozen, at: 10s, for: 1s, inject: pause, service: db}
                  - {id: killed, at: 12s, for: 1s, inject: crash, service: db}
                  - {id: all, at: 15s, for: 1s, inject: crash, nodes: [dc-1, dc-2, dc-3]}
                expect:
                  - that: history(u) is linearizable
                  - that: lost_writes == 0
                  - {that: throughput > 150/s, after: all}
                """,
            }.Run(700)
        );

    [Theory]
    [InlineData("product: etcd", "typical", "has unlimited cores")]
    [InlineData(Raft, "typical", "whose costs have been measured")]
    [InlineData(Raft, "{read: 1ms, threads: 1}", "requires both 'read' and 'write'")]
    [InlineData("product: patroni, service-time: 1ms", "typical", "'cpu' and 'service-time'")]
    [InlineData("product: cosmos-db", "{read: 1ms, write: 1ms}", "request units")]
    [InlineData("product: dynamodb-global-tables, kind: database", "typical", "request units")]
    public void Invalid_cpu_is_refused_with_the_reason(string store, string cpu, string reason) =>
        Assert.Contains(
            reason,
            Assert.Single(TestScenario.Problems(new CpuScenario(store) { Cpu = cpu }.Text())),
            StringComparison.Ordinal
        );
}
