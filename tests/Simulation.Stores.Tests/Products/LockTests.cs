using Simulation.Histories;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>Three clients compete for one lock, which the first of them gets at 1 s.</summary>
public sealed class LockTests
{
    private const string Etcd = "product: etcd";
    private const string Sentinel = "product: redis-sentinel";
    private const string Cluster = "product: redis-cluster";
    private const string Patroni = "product: patroni";
    private const string Raft = "kind: kv-store, protocol: raft";
    private const string Fencing = ", fencing: true";
    private const string ShortWork = "lease: 10s, hold: 2s";
    private const string LongWork = "lease: 10s, hold: 25s";
    private const string Safe = "yes, in this run";
    private const string Holder = "at: 1200ms, roles: [lock-holder], inject: ";
    private const string Leader = "at: 6s, service: locks, roles: [leader], inject: ";
    private const string ClockJump = "at: 2s, inject: clock-jump, by: 60s";

    /// <summary>
    /// The ranges add up the lease, etcd's 500 ms scan and the clients' 200 ms poll. A new leader takes 1 to 2 s and
    /// adds 11 s. Three etcd 3.4.23 members on loopback raised a TTL of 1 s to 2 s, and expired one of 10 s after 10.3
    /// to 10.8 s, or after 17.5 to 18.0 s if the leader was killed after 5 s (three runs each).
    /// </summary>
    [Theory]
    [InlineData(Etcd, "10s", null, 10, 10.75)]
    [InlineData(Etcd, "1s", null, 2, 2.75)]
    [InlineData(Etcd, "10s", Leader + "crash", 16.9, 18.75)]
    [InlineData(Etcd, "10s", "at: 6s, inject: move-leaders, component: locks", 16, 16.75)]
    [InlineData(Sentinel, "1s", null, 0.99, 1.25)]
    [InlineData(Cluster, "10s", null, 9.99, 10.25)]
    [InlineData(Patroni, "10s", null, 9.99, 10.25)]
    [InlineData("product: mongodb", "1s", null, 0.99, 1.25)]
    [InlineData("product: cockroachdb", "10s", Leader + "crash", 9.99, 12)]
    [InlineData(
        "kind: database, shards: 2",
        "10s",
        "at: 3s, inject: remove-shard, component: locks, shard: 0",
        9.99,
        10.25
    )]
    [InlineData(
        "kind: database, shards: 2",
        "10s",
        "at: 3s, inject: remove-shard, component: locks, shard: 1",
        9.99,
        10.25
    )]
    public void A_dead_holder_keeps_the_lock_until_it_expires(
        string locks,
        string lease,
        string? fault,
        double minSeconds,
        double maxSeconds
    )
    {
        Operation[] grants = GrantsOf(Run(locks, Raft, $"lease: {lease}, hold: 2s", Holder + "crash", fault));

        Assert.InRange(
            (grants[1].Completed - grants[0].Completed)!.Value.TotalSeconds,
            minSeconds,
            maxSeconds
        );
    }

    [Theory]
    [InlineData(Etcd, Raft)]
    [InlineData(Etcd, "product: patroni")]
    [InlineData(Cluster, Cluster)]
    [InlineData(Patroni, Patroni)]
    [InlineData(Sentinel, "kind: kv-store, protocol: chain")]
    [InlineData(Sentinel, "kind: database, shards: 2")]
    [InlineData(Cluster, "kind: database, isolation: serializable, shards: 2")]
    public void Only_fencing_stops_the_write_of_a_paused_holder(string locks, string files)
    {
        const string Pause = Holder + "pause, for: 15s";

        Assert.Equal("no: stale write", SafetyOf(Run(locks, files, ShortWork, Pause)));
        Assert.Equal("only by fencing", SafetyOf(Run(locks, files + Fencing, ShortWork, Pause)));
    }

    [Theory]
    [InlineData(Etcd, ShortWork, Holder + "pause, for: 9s", Safe)]
    [InlineData(Etcd, LongWork, Holder + "partition, for: 30s", Safe)]
    [InlineData(Etcd, LongWork, Holder + "partition, direction: to, for: 30s", Safe)]
    [InlineData(Sentinel, LongWork, Holder + "partition, direction: from, for: 30s", Safe)]
    [InlineData(Etcd, LongWork, Leader + "pause, for: 15s", Safe)]
    [InlineData(Etcd, LongWork, ClockJump, Safe)]
    [InlineData(Patroni, LongWork, ClockJump, "no: two holders")]
    [InlineData(Patroni, LongWork, ClockJump + ", roles: [client]", Safe)]
    [InlineData(Patroni, LongWork, Holder + "partition, direction: to, for: 30s", Safe)]
    [InlineData(Sentinel, LongWork, ClockJump, "no: two holders")]
    [InlineData(Sentinel, LongWork + ", renew: false", null, "no: two holders")]
    [InlineData(
        Etcd,
        ShortWork,
        "upon: lock-acquired, roles: [lock-holder], inject: pause, for: 15s",
        "no: stale write"
    )]
    public void Safety_follows_the_rules_of_the_product(
        string locks,
        string work,
        string? fault,
        string expected
    ) => Assert.Equal(expected, SafetyOf(Run(locks, Raft, work, fault)));

    [Theory]
    [InlineData(Etcd, Leader + "crash")]
    [InlineData(Cluster, null)]
    public void Renewals_keep_a_lock_beyond_its_lease(string locks, string? fault)
    {
        Operation[] grants = GrantsOf(Run(locks, Raft, LongWork, fault));

        Assert.InRange((grants[1].Completed - grants[0].Completed)!.Value.TotalSeconds, 25, 25.3);
    }

    [Theory]
    [InlineData("", "no: two holders")]
    [InlineData(", synchronous_mode: true", Safe)]
    [InlineData(", replication: {factor: 2}", "no: two holders")]
    public void A_Patroni_failover_gives_two_holders_unless_it_is_synchronous(string mode, string expected)
    {
        RunResult run = Run(
            Patroni + ", ttl: 20, loop_wait: 2, retry_timeout: 3" + mode,
            Raft,
            "lease: 90s, hold: 26s",
            "at: 500ms, inject: partition, roles: [primary]",
            "at: 2s, inject: crash, roles: [primary]"
        );

        Assert.Equal(expected, SafetyOf(run));
        Assert.Contains(run.Assumptions, one => one.Id == "lock-row");
    }

    [Theory]
    [InlineData("dc: 3", Safe)]
    [InlineData("dc: 1, far: 1", "no: two holders")]
    public void Two_DynamoDB_regions_both_grant_a_lock(string clients, string expected)
    {
        string text = TextOf("product: dynamodb-global-tables", Raft, LongWork, [])
            .MustReplace("{nodes: 6}", "{nodes: 3}, far: {nodes: 3}")
            .Replace("dc: 3", clients, StringComparison.Ordinal);

        Assert.Equal(expected, SafetyOf(TestScenario.Run(TestScenario.Load(text)[0])));
    }

    [Fact]
    public void An_asynchronous_failover_repeats_a_token_and_defeats_fencing()
    {
        RunResult run = Run(
            Sentinel + ", down-after-milliseconds: 5000",
            Raft + Fencing + ", runs-on: [dc-4, dc-5, dc-6]",
            "lease: 60s, hold: 10s",
            "at: 500ms, inject: partition, roles: [primary]",
            "at: 2s, inject: crash, roles: [primary]",
            Holder + "pause, for: 22s"
        );

        Assert.Equal([1, 1, 2], GrantsOf(run).Take(3).Select(grant => grant.Result.AsNumber));
        Assert.Equal("no: stale write", SafetyOf(run));
    }

    [Theory]
    [InlineData(
        "kind: kv-store, protocol: multi-leader",
        Raft,
        ShortWork,
        "locks on 'locks' are not modelled"
    )]
    [InlineData(
        "kind: database, replication: {protocol: quorum}",
        Raft,
        ShortWork,
        "locks on 'locks' are not modelled"
    )]
    [InlineData("kind: service, calls: [files]", Raft, ShortWork, "locks on 'locks' are not modelled")]
    [InlineData(Etcd, "kind: kv-store, protocol: quorum", ShortWork, "cannot guard 'files'")]
    [InlineData(Etcd, "kind: service", ShortWork, "cannot guard 'files'")]
    [InlineData(Etcd, Raft, "hold: 2s", "needs a lease")]
    [InlineData(Etcd, Raft, ShortWork + ", renew-every: 10s", "shorter than 'lease'")]
    public void An_unsupported_lock_is_rejected(string locks, string files, string work, string message) =>
        Assert.Contains(
            message,
            Assert.Single(TestScenario.Problems(TextOf(locks, files, work, []))),
            StringComparison.Ordinal
        );

    private static string? SafetyOf(RunResult run) => run.Headlines.Single(one => one.IsVerdict).Text;

    private static Operation[] GrantsOf(RunResult run) =>
        [
            .. run.Workloads[0]
                .History.Operations.Where(one =>
                    one is { Function: Functions.Acquire, Outcome: Outcome.Succeeded }
                ),
        ];

    private static RunResult Run(string locks, string files, string work, params string?[] faults) =>
        TestScenario.Run(TestScenario.Load(TextOf(locks, files, work, faults))[0]);

    private static string TextOf(string locks, string files, string work, string?[] faults) =>
        $$"""
            scenario: v1
            name: lock
            duration: 35s
            topology: {regions: {dc: {nodes: 6} } }
            components: {locks: { {{locks}} }, files: { {{files}} } }
            workload:
              - {name: jobs, kind: lock, target: locks, guards: files, think: 1s, clients: {dc: 3}, keys: {count: 1},
                 {{work}} }
            faults: [{{string.Join(", ", faults.OfType<string>().Select(FaultOf))}}]
            """;

    private static string FaultOf(string keys, int index) => $"{{id: f{index}, {keys}}}";
}
