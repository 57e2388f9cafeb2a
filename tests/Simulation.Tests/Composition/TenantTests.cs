using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Language.Problems;
using Simulation.Scenarios.Running;
using Simulation.Tests.Scenarios.Loading;
using static Simulation.Tests.Composition.LabScenario;

namespace Simulation.Tests.Composition;

/// <summary>Tests key prefixes, preloaded data, warm caches and the key router.</summary>
public sealed class TenantTests
{
    private const string Raft = "kind: kv-store, protocol: raft";

    [Theory]
    [InlineData("kind: service, calls: [data]")]
    [InlineData("kind: service, endpoints: {main: {steps: [{call: data}]} }")]
    [InlineData("kind: cache, of: data, pattern: write-through, store-timeout: 500ms")]
    [InlineData("kind: gateway, routes: [{to: data}], timeout: 1s")]
    public void A_failed_shard_fails_its_own_keys_and_is_named_as_the_cause(string front)
    {
        RunResult run = Expect(
            Tenants(front, Raft, "write: 100%")
                + "\nfaults: [{id: down, at: 5s, for: 8s, inject: crash, service: b}]",
            "availability(workload=on-a) == 100% during 6s..11s",
            "availability(workload=on-b) == 0% during 6s..11s",
            "availability(workload=spread) > 38% during 6s..11s",
            "availability(workload=spread) < 62% during 6s..11s",
            "data.failures(store=a) == 0 during 6s..11s",
            "data.failures(store=b) > 100 during 6s..11s",
            "lost_writes == 0"
        );

        Assert.All(run.Causes.Where(one => one.Failed > 10), one =>
            Assert.Equal(("b", "down"), (one.Component, one.Fault))
        );
    }

    [Fact]
    public void Blocked_workers_are_blamed_on_the_failed_shard()
    {
        RunResult run = Expect(
            Tenants(
                "kind: service, calls: [data], replicas: 1, workers: 5, while-waiting: held",
                Raft,
                "write: 100%"
            ) + "\nfaults: [{id: down, at: 5s, for: 10s, inject: pause, service: b}]",
            "availability(workload=on-a) < 20% during down"
        );

        Assert.Equal(
            "queued at api (5 of 5 workers waiting for b)",
            run.Causes.First(one => one.Workload == "on-a").Description.ToString()
        );
    }

    [Fact]
    public void Lost_writes_and_anomalies_belong_to_the_tenants_of_the_shard_that_lost_them()
    {
        RunResult run = Expect(
            Tenants(
                "kind: service, calls: [data]",
                "kind: kv-store, protocol: primary-backup, replication: {mode: async, lag: 2s}",
                "read: 50%, write: 50%"
            ) + "\nfaults: [{id: down, at: 8s, inject: crash, service: b, roles: [primary]}]",
            "lost_writes(workload=on-a) == 0",
            "lost_writes(workload=on-b) > 0",
            "lost_writes(workload=spread) > 0",
            "history(on-a) is linearizable",
            "history(on-b) is not linearizable"
        );

        Assert.Equal(["b"], run.Writes.Where(row => row.Lost > 0).Select(row => row.Component));
    }

    [Theory]
    [InlineData(Raft)]
    [InlineData("kind: kv-store, protocol: chain")]
    [InlineData("kind: kv-store, protocol: craq")]
    [InlineData("kind: kv-store, protocol: quorum")]
    [InlineData("kind: kv-store, protocol: primary-backup")]
    [InlineData("kind: kv-store, protocol: multi-leader")]
    [InlineData("kind: kv-store, protocol: follower-read")]
    [InlineData("kind: kv-store, consistency: causal")]
    [InlineData("kind: database, shards: 2")]
    [InlineData("kind: database, isolation: snapshot-isolation")]
    [InlineData("product: patroni")]
    public void Every_store_serves_preloaded_values_that_a_cache_keeps(string store)
    {
        RunResult run = Expect(
            Cached(store, "", "count: 5"),
            "cache.hits / cache.gets == 100% during 10s..20s"
        );

        // Nothing is written, so only the checker's formal verdict shows that no value was missing.
        Assert.IsType<Verdict.Holds>(
            Judge.Check(run.Workloads[0].Told.InMemory(), "linearizable", new JudgeOptions())
        );
    }

    // Uniform keys hit in proportion to the entries. With Zipf's law, the 10,000 most read of ten million keys get
    // H(10,000) / H(10,000,000) = 9.79 / 16.70 = 58.6% of the reads. The bounds are three standard deviations.
    [Theory]
    [InlineData("warm: true", "count: 10000", 100, 100)]
    [InlineData("warm: false", "count: 10000", 2, 8)]
    [InlineData("warm: true", "count: 40000", 21, 29)]
    [InlineData("warm: true", "count: 10000000, pick: zipf(1.0)", 54, 64)]
    public void A_warm_cache_starts_with_the_most_read_keys(string warm, string keys, int low, int high) =>
        Expect(
            Cached(Raft, warm, keys),
            $"cache.hits / cache.gets >= {low}%",
            $"cache.hits / cache.gets <= {high}%"
        );

    [Fact]
    public void Ten_million_preloaded_keys_allocate_less_than_one_byte_each()
    {
        static long Allocated(int count)
        {
            long before = GC.GetAllocatedBytesForCurrentThread();
            Expect(Cached(Raft, "", $"count: {count}"), "availability > 90%");
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }

        long few = Allocated(10_000);
        Assert.InRange(Allocated(10_000_000), 1, few + 10_000_000);
    }

    [Fact]
    public void Tenants_whose_prefixes_end_in_digits_share_no_keys()
    {
        RunResult run = Expect(
            $$"""
            components: {db: { {{Raft}} } }
            workload:
              - {name: one, target: db, rate: 20/s, keys: {prefix: t1, count: 20} }
              - {name: eleven, target: db, rate: 20/s, keys: {prefix: t11, count: 20} }
            """,
            "history(one) is linearizable"
        );

        IEnumerable<Operation> OperationsOf(int workload) => run.Workloads[workload].History.Operations;
        Assert.All(OperationsOf(0), one => Assert.StartsWith("t1:", one.Key, StringComparison.Ordinal));
        Assert.All(OperationsOf(1), one => Assert.StartsWith("t11:", one.Key, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("kind: cache, of: db", "", true)]
    [InlineData("kind: service, calls: [db]", "", true)]
    [InlineData("kind: gateway, routes: [{to: db}]", "", true)]
    [InlineData("kind: cache, of: db", "prefix: other", true)]
    [InlineData("kind: cache, of: db", "prefix: k", false)]
    [InlineData("kind: cache, of: db, negative-ttl: 1m", "", false)]
    [InlineData("kind: service, calls: [db, web]", "", false)]
    [InlineData("kind: gateway, routes: [{to: web}], auth: {keys-from: db}", "", false)]
    public void Reads_of_keys_that_nothing_writes_get_a_warning(
        string front,
        string writerKeys,
        bool isWarned
    )
    {
        string writer =
            writerKeys.Length == 0
                ? ""
                : $"- {{name: writers, target: db, rate: 1/s, keys: {{{writerKeys}}}}}";
        string web = front.Contains("web", StringComparison.Ordinal) ? ", web: {kind: service}" : "";
        string text = Text(
            $$"""
            components: {api: { {{front}} }, db: { {{Raft}} }{{web}} }
            workload:
              - {name: w, target: api, rate: 1/s, mix: {read: 100%} }
              {{writer}}
            """
        );

        IReadOnlyList<Problem> problems = ScenarioFiles.Load("test.yaml", text).Problems;

        Assert.Equal(
            isWarned ? [(7, "add 'preload: true' to its 'keys'")] : [],
            problems.Select(one => (one.Where.Line, one.Suggestion ?? one.Message))
        );
    }

    private static string Tenants(string front, string second, string mix) =>
        $$"""
            components:
              api: { {{front}} }
              data: {kind: key-router, routes: [{keys: "x*", to: a}, {keys: "y*", to: b}, {to: [a, b]}]}
              a: { {{Raft}} }
              b: { {{second}} }
            x-load: &load {target: api, rate: 30/s, starts: 1s, lasts: 15s, timeout: 2s, mix: { {{mix}} } }
            workload:
              - {<<: *load, name: on-a, keys: {prefix: x, count: 50, preload: true} }
              - {<<: *load, name: on-b, keys: {prefix: y, count: 50, preload: true} }
              - {<<: *load, name: spread, keys: {prefix: z, count: 1000, preload: true} }
            """;

    private static string Cached(string store, string options, string keys) =>
        $$"""
            components:
              db: { {{store}} }
              cache: {kind: cache, of: db, nodes: 1, entries: 10000, ttl: off, {{options}} }
            workload: [{name: w, target: cache, rate: 50/s, mix: {read: 100%}, keys: {preload: true, {{keys}} } }]
            """;
}
