using Simulation.Scenarios.Running;
using Simulation.Stores.Products;
using static Simulation.Stores.Tests.Cpu.CpuScenario;

namespace Simulation.Stores.Tests.Cpu;

/// <summary>Checks the utilization law on every product, protocol and database shape that accepts <c>cpu</c>.</summary>
public sealed class CpuLawTests
{
    private static readonly string[] Stores =
    [
        .. from model in StoreModels.All()
        where model.Cpu.Refusal is null
        from kind in model.Kinds
        select $"product: {model.Name}, kind: {kind}",
        .. StoreProtocol.All.Select(protocol => $"kind: kv-store, protocol: {protocol.Name}"),
        .. StoreProtocol.All.Select(protocol =>
            $"kind: database, replication: {{protocol: {protocol.Name}}}"
        ),
        "kind: database, primary: a, replicas: [b, c]",
        "kind: database, primary: a, replicas: [b, c], isolation: serializable",
        "kind: database, shards: 2, isolation: serializable",
        "kind: database, shards: 2, isolation: strict-serializable, protocol: spanner",
        "product: mongodb, kind: database, shards: 2",
        "product: patroni, storage: {data: 1MiB, memory: 8MiB}",
    ];

    public static TheoryData<string> All => [.. Stores];

    [SlowTheory]
    [MemberData(nameof(All))]
    public void Overload_keeps_the_goodput_near_capacity_without_elections(string store)
    {
        CpuScenario scenario = Of(store);
        double capacity = 1_000 / scenario.Demands()[0];
        foreach (double load in (double[])[1.1, 3])
        {
            RunResult run = scenario.Run(load * capacity);

            // The busiest of several servers, in a sample of 300 requests, understates their joint capacity.
            Assert.InRange(Goodput(run) / capacity, 0.9, 1.3);
            Assert.DoesNotContain(run.Happenings, one =>
                one.Name.EndsWith("stepped-down", StringComparison.Ordinal) || one.Name == "failover"
            );
        }
    }

    [SlowTheory]
    [MemberData(nameof(All))]
    public void Overloaded_store_regains_its_capacity_after_a_one_way_partition(string store)
    {
        CpuScenario scenario = Of(store) with
        {
            Cpu = "{read: 10ms, write: 20ms, threads: 1, max-wait: 200ms}",
            Seconds = 25,
        };
        if (store.Contains("etcd", StringComparison.Ordinal))
        {
            // Clients would stay on the former leader, where a forwarded write costs 1.4 writes instead of 1.2.
            scenario = scenario with { Load = scenario.Load + ", roam: 100%" };
        }

        double capacity = 1_000 / scenario.Demands(20)[0];
        string busiest = scenario
            .Measure(20)
            .Resources.Where(one => one.Setting == "cpu")
            .MaxBy(one => one.Utilization)!
            .Location;
        foreach (string direction in (string[])["to", "from"])
        {
            CpuScenario cut = scenario with
            {
                WarmupSeconds = 35,
                Seconds = 45,
                Extra = $$"""
                    {{scenario.Extra}}
                    faults: [{id: cut, at: 5s, for: 5s, inject: partition,
                      nodes: [{{busiest}}], direction: {{direction}}}]
                    """,
            };

            Assert.InRange(Goodput(cut.Run(1.1 * capacity)) / capacity, 0.9, 1.3);
        }
    }

    [SlowTheory]
    [MemberData(nameof(All))]
    public void Doubling_both_costs_halves_the_capacity(string store)
    {
        CpuScenario fast = Of(store) with { Load = "target: db, mix: {read: 50%, write: 50%}" };
        CpuScenario slow = fast with { Cpu = "{read: 4ms, write: 8ms, threads: 1, max-wait: 200ms}" };

        Assert.InRange(Goodput(fast.Run(2_000)) / Goodput(slow.Run(1_000)), 1.8, 2.2);
    }

    [SlowTheory]
    [MemberData(nameof(All))]
    public void Every_replica_pays_for_each_write_once(string store)
    {
        double[] demands = Of(store).Demands();

        // One replica executes the write. One to three others each add 10% to send it, and 30% to receive it.
        // In a quorum store, all three replicas execute it.
        bool isQuorum =
            store.Contains("quorum", StringComparison.Ordinal)
            || store.Contains("cassandra", StringComparison.Ordinal);
        (double least, double most) = isQuorum ? (3.2, 3.2) : (1.4, 2.2);
        Assert.True(demands.Length >= 2);
        Assert.InRange(demands.Sum() / 4, 0.98 * least, 1.02 * most);
    }

    /// <summary>The microseconds are those of three Cassandra 5.0.9 servers with a token-aware client.</summary>
    [SlowTheory]
    [Landing]
    [InlineData("write", 1, "ALL", 97)]
    [InlineData("write", 2, "ALL", 293)]
    [InlineData("write", 3, "ALL", 328)]
    [InlineData("write", 3, "ONE", 193)]
    [InlineData("cas", 3, "QUORUM", 1_440)]
    [InlineData("read", 3, "ONE", 200)]
    [InlineData("read", 3, "QUORUM", 320)]
    [InlineData("read", 3, "ALL", 379)]
    public void Cassandras_operations_cost_about_what_real_ones_do(
        string function,
        int copies,
        string level,
        int microseconds
    )
    {
        double[] demands = new CpuScenario(
            $"product: cassandra, replication_factor: {copies}, consistency_level: {level}"
        )
        {
            Cpu = "{read: 200us, write: 97us, threads: 1}",
            Load = $"target: db, mix: {{{function}: 100%}}",
        }.Demands();

        Assert.InRange(1_000 * demands.Sum() / microseconds, 1 / 1.7, 1.7);
    }

    [SlowTheory]
    [Landing]
    [InlineData("product: cassandra, consistency_level: ALL")]
    [InlineData("product: cassandra, kind: database")]
    [InlineData("kind: kv-store, protocol: quorum")]
    public void Three_copies_sustain_no_more_writes_than_one(string store) =>
        Assert.InRange(Goodput(new CpuScenario(store).Run(400)), 0.85 * 250, 250);

    [SlowTheory]
    [InlineData("protocol: raft, kind: kv-store")]
    [InlineData("protocol: primary-backup, kind: kv-store")]
    [InlineData("kind: database")]
    [InlineData("kind: database, isolation: serializable")]
    [InlineData("product: patroni")]
    [InlineData("product: mongodb")]
    [InlineData("product: redis-sentinel")]
    [InlineData("product: mysql-orchestrator")]
    public void Each_replica_lowers_a_leaders_write_capacity(string store)
    {
        foreach (int replicas in (int[])[3, 5, 7])
        {
            RunResult run = new CpuScenario($"{store}, replication: {{factor: {replicas}}}")
            {
                Extra = "topology: {regions: {dc: {nodes: 7}}}",
            }.Run(400);

            Assert.Equal(250 / (1 + (0.1 * (replicas - 1))), Goodput(run), tolerance: 5);
        }
    }

    private static CpuScenario Of(string store) =>
        new(store)
        {
            Load =
                "target: db, mix: {write: 100%}"
                + (store.Contains("aurora-global", StringComparison.Ordinal) ? "" : ", clients: 1"),
            Extra =
                store.Contains("aurora-global", StringComparison.Ordinal)
                    ? "topology: {regions: {east: {nodes: 2}, west: {nodes: 1}}}"
                : store.Contains("primary: a", StringComparison.Ordinal)
                    ? "topology: {regions: {dc: {nodes: [a, b, c]}}}"
                : "",
        };
}
