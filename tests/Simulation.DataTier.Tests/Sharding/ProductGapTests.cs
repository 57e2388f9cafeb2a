using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.DataTier.Tests.Sharding.MoveScenario;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>Runs each condition of a product's gap, and a neighbouring scenario that does not meet it.</summary>
public sealed class ProductGapTests
{
    private const string Light = "rate: 5/s";
    private const string Preloaded = "rate: 5/s, keys: {count: 40000, preload: true}, value: 10KB";
    private const string Huge = "rate: 5/s, keys: {count: 200000, preload: true}, value: 10KB";
    private const string StandbyReads = "rate: 5/s, reads: {from: replica}";
    private const string FastGrowth = Grow + ", move: {rate: 1GB/s}";
    private const string Restart = "at: 5s, for: 1s, inject: crash, roles: [primary]";
    private const string Serves = "availability > 1%";
    private const string OpenTransactions = """
        script: |
          export async function client({id}) {
            await db.transaction(async tx => { await tx.put(`k${id}`, 1); await sleep("2s"); });
          }
        """;

    private static readonly Dictionary<string, MoveScenario> Cases = new(StringComparer.Ordinal)
    {
        ["threshold"] = new("product: mongodb, shards: 2", Preloaded, FastGrowth),
        ["serial"] = new("product: vitess, disk: {rate: 100MB/s}", Preloaded, FastGrowth, FastGrowth),
        ["keepers"] = new(
            "product: citus, replication: {factor: 3}",
            Preloaded,
            FastGrowth,
            "at: 3s, for: 12s, inject: crash, service: db, roles: [map-keeper]",
            "at: 4900ms, for: 10s, inject: crash, service: db, roles: [map-keeper]"
        )
        {
            Seconds = 50,
        },
        ["fence"] = new(
            "product: cockroachdb, shards: 2",
            Light,
            FastGrowth,
            "at: 4s, inject: latency, add: 60ms"
        )
        {
            Seconds = 50,
        },
        ["commands"] = new(
            "product: redis-cluster, partition: {slots: 64}",
            Light,
            Grow,
            "at: 4s, inject: latency, add: 5ms"
        ),
        ["overload"] = new(
            "product: cockroachdb, cpu: {read: 50ms, write: 50ms, threads: 1}",
            "rate: 50/s, keys: {count: 999}"
        ),
        ["one range"] = new("product: spanner", Huge, "at: 15s, inject: crash, roles: [replica], mode: one"),
        ["queue"] = new(
            "product: dynamodb-global-tables, capacity: 5/s, queue: {limit: off}",
            "rate: 50/s, mix: {read: 50%, write: 50%}"
        ),
        ["strong"] = new(
            "product: dynamodb-global-tables, MultiRegionConsistency: STRONG",
            Light,
            "at: 5s, inject: crash, regions: [a, b], clients: spared, roles: [leader, replica]"
        )
        {
            Extra = "topology: {regions: {a: {nodes: 3}, b: {nodes: 3}, c: {nodes: 3}}}",
        },
        ["replacement"] = new(
            "product: aurora, replication: {factor: 1}",
            "rate: 1/s",
            "at: 5s, for: 610s, inject: crash, roles: [primary]"
        )
        {
            Seconds = 620,
        },
        ["standby"] = new("product: patroni, isolation: serializable", StandbyReads),
        ["keepalive"] = new(
            "product: patroni, lease: 60s",
            "run: client, rate: 2/s, timeout: 5s",
            "at: 5s, inject: crash, roles: [client]"
        )
        {
            Extra = OpenTransactions,
        },
        ["max offset"] = new(
            "product: cockroachdb",
            Light,
            "at: 15s, inject: clock-skew, offset: 600ms, mode: one"
        ),
        ["prepared"] = new(
            "product: citus, citus.recover_2pc_interval: 60000, disk: {fsync: 100ms}",
            "kind: list-append, min-txn-length: 4, rate: 60/s, lasts: 6s, keys: {count: 5000, pick: uniform}",
            Restart + ", shards: [db.0]"
        ),
        ["loading"] = new("product: redis-sentinel", Huge, Restart),
        ["migration"] = new(
            "product: redis-cluster, cluster-node-timeout: 1000, replication: {factor: 3}",
            Light,
            "at: 2s, inject: crash, shards: [db.0], roles: [backup]",
            "at: 10s, inject: crash, shards: [db.0], roles: [primary]"
        ),
    };

    [SlowTheory]
    [InlineData("threshold", "db.bytes-moved > 1MB", "10KB", "50KB")]
    [InlineData("serial", "max(db.move-time) > 3s", "1GB/s", "60MB/s")]
    [InlineData("keepers", "max(db.move-time) > 1ms", "for: 10s", "for: 1s")]
    [InlineData("fence", "max(db.freeze-time) > 1ms", "60ms", "1ms")]
    [InlineData("commands", "max(db.move-time) < 10s", "at: 4s", "at: 18s")]
    [InlineData("overload", "availability < 99%", "999", "1")]
    [InlineData("one range", Serves, "200000", "2000")]
    [InlineData("one range", Serves, "[replica]", "[leader]")]
    [InlineData("queue", "availability < 99%", "read: 50%, write: 50%", "write: 100%")]
    [InlineData("strong", "availability < 99%", ", roles: [leader, replica]", "")]
    [InlineData("replacement", "availability < 99%", "610s", "500s")]
    [InlineData("standby", Serves, "serializable", "repeatable-read")]
    [InlineData("keepalive", Serves, "60s", "5s")]
    [InlineData("max offset", Serves, "600ms", "300ms")]
    [InlineData("prepared", Serves, "60000", "2000")]
    [InlineData("loading", Serves, "200000", "2000")]
    [InlineData("migration", "availability < 99%", "factor: 3", "factor: 2")]
    public void A_pass_is_unknown_only_if_the_run_met_the_gap(
        string name,
        string claim,
        string old,
        string neighbour
    )
    {
        string yaml = Cases[name].ToYaml(claim);

        RunResult met = Run(yaml);
        RunResult avoided = Run(yaml.Replace(old, neighbour, StringComparison.Ordinal));

        Assert.True(met.Expectations[0].HeldOnlyInModel, $"{met.Expectations[0]}");
        Assert.Single(met.Gaps);
        Assert.Empty(avoided.Gaps);
        TestScenario.AssertHeld(avoided);
    }

    [SlowTheory]
    [InlineData("etcd", "from: replica, level: serializable", "from: replica")]
    [InlineData("etcd, serializable: true", "from: replica", "level: linearizable")]
    [InlineData("etcd, kind: database", "from: replica, level: serializable", "")]
    [InlineData("patroni, synchronous_mode: true, synchronous_node_count: 2", "from: replica", "")]
    public void The_replay_delay_makes_only_local_reads_stale(string product, string local, string fresh)
    {
        RunResult run = Run(
            $$"""
            scenario: v1
            name: replay
            duration: 10s
            topology: {regions: {dc: {nodes: 3} }, links: [{within: [dc], latency: 100us}]}
            components: {db: {product: {{product}} } }
            workload:
              - {name: local, target: db, rate: 200/s, keys: {count: 2}, reads: { {{local}} } }
              - {name: fresh, target: db, rate: 40/s, keys: {count: 2}, reads: { {{fresh}} } }
            expect:
              - {that: stale_reads(workload=local) == 0}
              - {that: stale_reads(workload=fresh) == 0}
            """
        );

        Assert.Equal([Judgement.Failed, Judgement.Held], run.Expectations.Select(one => one.Judgement));
    }

    [SlowFact]
    public void A_failure_of_one_overloaded_range_names_the_gap()
    {
        RunResult run = Run(File.ReadAllText(Repository.PathOf("tests/data/gaps/cockroachdb-ranges.yaml")));

        Assert.Contains(run.Notes, note => note.Contains("splits a busy range", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("rate: 5/s", true)]
    [InlineData("rate: 5/s, mix: {read: 100%}", false)]
    public void A_wrong_clock_of_a_Cassandra_node_gives_a_warning_if_clients_write(string load, bool warns)
    {
        RunResult run = Run(
            new MoveScenario("product: cassandra", load, "at: 1s, inject: clock-skew, offset: 1s, mode: one")
            {
                Seconds = 3,
            }.ToYaml()
        );

        Assert.Equal(
            warns,
            run.Notes.Any(note => note.Contains("the wrong clock of a node", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData("mongodb, shards: 2, isolation: snapshot-isolation", true)]
    [InlineData("mongodb, isolation: snapshot-isolation", false)]
    [InlineData("cockroachdb, isolation: repeatable-read", true)]
    [InlineData("cockroachdb, isolation: serializable", false)]
    public void A_run_names_the_setting_that_its_isolation_level_needs(string product, bool isNamed)
    {
        RunResult run = Run(new MoveScenario($"product: {product}", Light) { Seconds = 1 }.ToYaml());

        Assert.Equal(isNamed, run.Notes.Any(note => note.Contains("level needs", StringComparison.Ordinal)));
    }

    private static RunResult Run(string yaml) => TestScenario.RunWithNamedModels(TestScenario.Load(yaml)[0]);
}
