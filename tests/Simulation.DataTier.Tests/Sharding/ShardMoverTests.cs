using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.DataTier.Tests.Sharding.MoveScenario;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>Compares moves with arithmetic, and checks that each product's rules change a measurement.</summary>
public sealed class ShardMoverTests
{
    private const string MongoDb = "product: mongodb, kind: database, replication: {factor: 3}";

    /// <summary>MongoDB with an explicit scheme, to which the threshold of the balancer does not apply.</summary>
    private const string EvenMongoDb = MongoDb + ", partition: {by: jump}";
    private const string Spanner = "product: spanner, kind: database";
    private const string CockroachDb = "product: cockroachdb, kind: database";
    private const string Generic = "kind: database, partition: {by: directory}";

    /// <summary>400 MB, of which a fourth shard takes 100 MB.</summary>
    private const string Preloaded =
        "rate: 10/s, keys: {count: 40000, preload: true, pick: zipf(0.99)}, value: 10KB";
    private const string GrowAt10MB = Grow + ", move: {rate: 10MB/s}";
    private const string SlowLinks =
        "topology: {regions: {dc: {nodes: 9}}, links: [{within: [dc], latency: 10ms}]}";

    [Theory]
    [InlineData(EvenMongoDb, 10)]
    [InlineData("product: citus", 10)]
    [InlineData("product: vitess", 40 + 2)]
    [InlineData(CockroachDb, 10)]
    [InlineData(Spanner, 10)]
    [InlineData(Generic + ", replication: {protocol: chain}", 10)]
    public void Copy_takes_its_bytes_over_its_rate(string database, int seconds) =>
        new MoveScenario($"{database}, shards: 3", Preloaded, GrowAt10MB)
        {
            Seconds = seconds + 9,
        }.AssertHolds(
            "db.keys-moved > 9000",
            "db.keys-moved < 11000",
            $"max(db.move-time) > {seconds * 900}ms",
            $"max(db.move-time) < {seconds * 1100}ms",
            "lost_writes == 0",
            "history(u) is linearizable"
        );

    [SlowTheory]
    [InlineData("vitess", 1)]
    [InlineData("stuck", 4)]
    [InlineData("preloaded", 0)]
    public void Regression_case_finishes_the_moves_that_fit_into_its_run(string name, int moves)
    {
        RunResult run = TestScenario.RunWithNamedModels(
            TestScenario.Load(
                File.ReadAllText(Repository.PathOf($"tests/data/cases/data-tier/reshard-{name}.yaml"))
            )[0]
        );

        TestScenario.AssertHeld(run);
        Assert.Equal(moves, CountOf(run, "resharding-done"));
    }

    [SlowFact]
    public void Forgotten_ownership_is_found_although_shards_have_fences() =>
        Assert.Contains(
            TestScenario
                .RunWithNamedModels(TestScenario.LoadFile("negative/database-forget-ownership.yaml")[0])
                .Expectations,
            one => one.Judgement == Judgement.Failed
        );

    [SlowTheory]
    [InlineData("fence")]
    [InlineData("waiting")]
    [InlineData("sessions")]
    public void Broken_mover_fails_where_the_correct_one_holds(string omission)
    {
        string broken = File.ReadAllText(
            Repository.PathOf($"scenarios/negative/database-move-without-{omission}.yaml")
        );
        for (int seed = 1; seed <= 5; seed++)
        {
            RunResult Run(string yaml) =>
                TestScenario.RunWithNamedModels(TestScenario.Load($"{yaml}seed: {seed}")[0]);

            Assert.Contains(Run(broken).Expectations, one => one.Judgement == Judgement.Failed);
            TestScenario.AssertHeld(Run(broken.MustReplace($"planted: move-without-{omission}", "")));
        }
    }

    [SlowTheory]
    [InlineData(", disk: {rate: 10MB/s}", "")]
    [InlineData(
        "",
        "topology: {regions: {dc: {zones: [a, b, c], nodes: 12}}, links: [{within: [dc], latency: 1ms, "
            + "bandwidth: 10MB/s}]}"
    )]
    public void Move_that_saturates_a_disk_or_link_delays_requests(string disk, string topology)
    {
        var fast = new MoveScenario(
            $"{MongoDb}, shards: 4{disk}",
            Preloaded,
            "at: 5s, inject: remove-shard, component: db, shard: 2, move: {rate: 1GB/s}"
        )
        {
            Extra = topology,
            Seconds = 30,
        };

        fast.AssertHolds(
            "max(db.move-time) > 9s",
            "max(latency) > 40ms, during: 6s..14s",
            "max(latency) < 40ms, during: 2s..4s"
        );
    }

    [SlowTheory]
    [InlineData("10MB/s", "1GB/s", "1GB/s")]
    [InlineData("1GB/s", "10MB/s", "1GB/s")]
    [InlineData("1GB/s", "1GB/s", "10MB/s")]
    public void Replica_moves_at_the_lowest_of_its_rate_link_and_disk(
        string rate,
        string link,
        string disk
    ) =>
        new MoveScenario(
            $"{Generic}, shards: 4, replication: {{factor: 3}}, disk: {{rate: {disk}}}",
            Preloaded,
            $"at: 5s, inject: move-replica, component: db, shard: 0, move: {{rate: {rate}}}"
        )
        {
            Extra =
                $"topology: {{regions: {{dc: {{nodes: 4}}}}, links: [{{within: [dc], latency: 1ms, bandwidth: {link}}}]}}",
        }.AssertHolds("max(db.move-time) > 9s", "max(db.move-time) < 12s", "lost_writes == 0");

    [SlowTheory]
    [InlineData(Generic, 400 / 2 / 2)]
    [InlineData(
        "product: cassandra, ring_delay_ms: 0, replication_factor: 4, replication: {factor: 4}",
        400 / 2 * 4 / 5
    )]
    public void Store_behind_a_key_router_moves_only_its_own_keys(string database, int megabytes) =>
        AssertMoves(
            new MoveScenario(database, Preloaded, Grow + ", move: {rate: 100MB/s}")
            {
                Target = "app",
                Others =
                    "app: {kind: service, calls: [keys]}, "
                    + "other: {kind: database}, keys: {kind: key-router, routes: [{to: [db, other]}]}",
                Seconds = 9,
            },
            megabytes
        );

    [SlowTheory]
    [InlineData("product: vitess, shards: 1, enable_buffer: true", "list-append", "read-committed")]
    [InlineData(EvenMongoDb + ", isolation: snapshot-isolation", "list-append", "snapshot-isolation")]
    [InlineData(
        "kind: database, isolation: serializable, replication: {mode: sync}",
        "list-append",
        "serializable"
    )]
    [InlineData("kind: database, replication: {protocol: quorum}", "register", "read-your-writes")]
    public void Single_shard_grows_within_seconds(string database, string kind, string model)
    {
        var scenario = new MoveScenario(
            database,
            $"kind: {kind}, rate: 30/s, timeout: 5s, keys: {{count: 200, pick: uniform}}",
            Grow
        )
        {
            Seconds = 12,
        };

        Assert.Empty(scenario.Validate().Problems);
        scenario.AssertHolds(
            "db.keys-moved > 20",
            "availability > 95%",
            "lost_writes == 0",
            $"history(u) is {model}"
        );
    }

    [Fact]
    public void Single_shard_whose_workload_cannot_use_routers_cannot_grow()
    {
        LoadResult result = new MoveScenario(
            MongoDb + ", isolation: snapshot-isolation",
            "rate: 1/s, writes: {ack: 1}",
            Grow
        ).Validate();

        Assert.Empty(result.Cells);
        Assert.Contains(
            "'writes.ack' is not offered",
            string.Concat(result.Problems),
            StringComparison.Ordinal
        );
    }

    [SlowTheory]
    [InlineData(Spanner)]
    [InlineData("kind: database, shards: 4")]
    public void Preloaded_range_is_halved_until_its_parts_are_below_the_limit(string database) =>
        new MoveScenario(
            database + ", partition: {by: range, automatic: {split-keys: 300000}}",
            "rate: 10/s, keys: {count: 1000000, preload: true}, value: 100B"
        )
        {
            Seconds = 30,
        }.AssertHolds("db.ranges-split == 3", "db.keys-moved == 1000000");

    [SlowTheory]
    [InlineData("product: citus, shards: 3", 200 / 4)]
    [InlineData("product: cassandra, ring_delay_ms: 0", 200 * 3 / 4)]
    public void Written_record_size_is_the_size_of_each_moved_row(string database, int megabytes)
    {
        var scenario = new MoveScenario(
            database + ", record-size: 20KB",
            "rate: 10/s, keys: {count: 10000, preload: true}",
            Grow
        );

        Assert.Empty(scenario.Validate().Problems);
        AssertMoves(scenario, megabytes);
    }

    [SlowFact]
    public void Terabyte_takes_its_bytes_over_its_rate() =>
        new MoveScenario(
            MongoDb + ", shards: 3, storage: {data: 4TB, memory: 8GB}, disk: {iops: 1000000}",
            "rate: 10/s",
            Grow + ", move: {rate: 10GB/s}"
        )
        {
            Seconds = 120,
        }.AssertHolds("max(db.move-time) > 90s", "max(db.move-time) < 110s");

    [SlowFact]
    public void Table_that_fits_into_memory_after_a_move_needs_no_disk_reads() =>
        new MoveScenario(
            Generic + ", storage: {data: 1GB, memory: 900MB, prewarm: true}",
            "rate: 100/s, mix: {read: 100%}, keys: {count: 1000000, pick: uniform}",
            Grow + ", move: {rate: 200MB/s}"
        ).AssertHolds("db.pages-read > 20, during: 1s..5s", "db.pages-read == 0, during: 12s..20s");

    [SlowFact]
    public void Move_never_ends_if_writes_outrun_it() =>
        new MoveScenario(
            Generic,
            "rate: 100/s, mix: {write: 100%}, keys: {count: 100000, pick: uniform}, value: 10KB",
            Grow + ", move: {rate: 400KB/s}"
        )
        {
            Seconds = 40,
        }.AssertHolds("never resharding-done", "availability > 99%, during: 5s..39s");

    [SlowTheory]
    [InlineData(CockroachDb)]
    [InlineData(Spanner)]
    public void Range_split_copies_nothing(string product)
    {
        new MoveScenario(product, Preloaded, "at: 5s, inject: split-shard, component: db").AssertHolds(
            "db.bytes-moved == 0B",
            "db.keys-moved > 10000",
            "max(db.move-time) < 1s"
        );
        foreach (string threshold in (string[])["split-load: 60/s", "split-keys: 30"])
        {
            new MoveScenario(
                $"{product}, partition: {{by: range, automatic: {{{threshold}}}}}",
                "kind: list-append, rate: 50/s, keys: {count: 100, pick: uniform}"
            ).AssertHolds(
                "db.bytes-moved == 0B",
                "db.ranges-split > 1",
                "db.keys-moved > 0",
                "history(u) is serializable"
            );
        }
    }

    [SlowTheory]
    [InlineData("false", "availability < 99%")]
    [InlineData("true", "availability == 100%")]
    public void Vitess_fails_statements_during_the_switch_unless_it_buffers(string buffers, string outcome) =>
        new MoveScenario(
            $"product: vitess, enable_buffer: {buffers}",
            "rate: 200/s, timeout: 5s, keys: {count: 5000, pick: uniform}",
            Grow
        )
        {
            Extra = SlowLinks,
            Seconds = 9,
        }.AssertHolds($"{outcome}, during: 5s..7s");

    [SlowTheory]
    [InlineData(EvenMongoDb, "> 120MB")]
    [InlineData(CockroachDb, "< 110MB")]
    public void Failover_restarts_or_resumes_the_copy(string product, string bytes) =>
        new MoveScenario(
            $"{product}, shards: 3",
            Preloaded,
            GrowAt10MB,
            "at: 8s, inject: crash, shards: [db.3], roles: [leader]"
        )
        {
            // A MongoDB secondary confirms the copied data only after its calls to the dead primary time out.
            Seconds = 60,
        }.AssertHolds($"db.bytes-moved {bytes}", "db.keys-moved > 9000", "lost_writes == 0");

    [SlowTheory]
    [InlineData("product: vitess", "> 390MB", "> 390MB")]
    [InlineData("product: citus", "> 90MB", "== 0B")]
    [InlineData(EvenMongoDb, "> 90MB", "> 90MB")]
    [InlineData(Spanner, "== 0B", "== 0B")]
    public void Former_owner_keeps_its_data_until_the_clean_up(string product, string early, string late) =>
        new MoveScenario($"{product}, shards: 3", Preloaded, Grow + ", move: {rate: 1GB/s}")
        {
            Seconds = 30,
        }.AssertHolds(
            $"max(db.orphaned-bytes) {early}, during: 10s..15s",
            $"max(db.orphaned-bytes) {late}, during: 25s..30s"
        );

    [Theory]
    [InlineData("product: patroni, kind: database", Grow, "PostgreSQL itself cannot move keys")]
    [InlineData("product: redis-sentinel", Grow, "Redis Sentinel itself cannot move keys")]
    [InlineData("kind: database, runs-on: [a, b]", Grow, "on two nodes")]
    [InlineData("product: mongodb", Grow, "kind: database")]
    [InlineData("kind: database, shards: 2, replication: {protocol: quorum}", Grow, "one ring")]
    [InlineData("product: redis-cluster, partition: {slots: 1024}", Grow, "16,384 slots")]
    [InlineData(
        Spanner,
        "at: 5s, inject: split-shard, component: db, move: {rate: 1MB/s}",
        "without copying"
    )]
    [InlineData("kind: database, replication: {protocol: crdt}", Grow, "no single log")]
    [InlineData(Spanner, "at: 5s, inject: remove-shard, component: db, shard: 0", "is the last one")]
    public void Change_or_key_without_effect_is_reported(string database, string fault, string reason) =>
        Assert.Contains(
            reason,
            string.Concat(
                new MoveScenario(database, "rate: 1/s", fault)
                {
                    Extra = "topology: {regions: {dc: {nodes: [a, b, c]}}}",
                }
                    .Validate()
                    .Problems
            ),
            StringComparison.Ordinal
        );

    private static void AssertMoves(MoveScenario scenario, int megabytes) =>
        scenario.AssertHolds(
            $"db.bytes-moved > {megabytes * 9 / 10}MB",
            $"db.bytes-moved < {megabytes * 11 / 10}MB"
        );
}
