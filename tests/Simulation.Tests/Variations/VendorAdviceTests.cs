using Simulation.Testing;

namespace Simulation.Tests.Variations;

/// <summary>Compares the search with the cure that each file cites from a vendor or a paper.</summary>
public sealed class VendorAdviceTests
{
    [SlowTheory]
    [InlineData("patroni", "synchronous_mode=true", @"\.ttl=|home=")]
    [InlineData("sentinel", "down-after-milliseconds=3000$", null)]
    [InlineData("dns", "dns-ttl=6s .*health", null)]
    [InlineData("storm", "retry.budget", "attempt-timeout=3s")]
    [InlineData("stampede", "defence=single-flight", null)]
    [InlineData("slow-writes", null, @"\.w=1")]
    [InlineData("impossible", null, null)]
    [InlineData("traps/brief-crash", "replicas=2", @"retry\.")]
    [InlineData("traps/local-writes", null, "=multi-leader")]
    [InlineData("traps/quick-failover", "appendfsync=always", "down-after")]
    [InlineData("advice/cassandra-quorum", "db.consistency_level=QUORUM", null)]
    [InlineData("advice/cache-scale-out", "hashing=hash", null)]
    [InlineData("advice/cache-unknown-ids", "negative-ttl", null)]
    [InlineData("advice/failover-etcd-two-nodes", @"dc\.nodes=\[n1, n2, dc-3\]", null)]
    [InlineData("advice/failover-mysql-twice", "RecoveryPeriodBlockSeconds.*replica_net_timeout", null)]
    [InlineData("advice/isolation-mysql-lost-update", "=serializable", null)]
    [InlineData("advice/isolation-overdraft", "default_transaction_isolation=serializable", null)]
    [InlineData("advice/kafka-added-partitions", "start=earliest", null)]
    [InlineData("advice/kafka-consumer-deploy", "instance-id.*session.timeout.ms", null)]
    [InlineData("advice/kafka-acks", "min-in-sync=2.*acks=all", null)]
    [InlineData("advice/partition-patroni-etcd-one-way", "failsafe_mode=true", null)]
    [InlineData("advice/partition-redis-old-master", "max-lag.*min-replicas-to-write=1", "down-after")]
    [InlineData("advice/shards-recent-orders", "partition.by", null)]
    [InlineData("advice/shards-redis-one-lost", "full-coverage=false", "cluster-node-timeout")]
    [InlineData("advice/overload-queue", "queue.limit", "workers=6")]
    [InlineData("advice/partition-sentinel", "max-lag.*min-replicas-to-write=1", "home=")]
    [InlineData("advice/consistency-far", null, null)]
    [InlineData("traps/etcd-reads", null, "serializable=true|reads.level=1")]
    [InlineData("layouts/cache-node", "cache.runs-on", "consistency=|raft.reads=local")]
    [InlineData("layouts/cloud-third-site", "east.nodes=1 .*west.nodes=1", "central.nodes=[23]")]
    [InlineData("layouts/getting-started", "^topology.regions.eu.nodes=.*eu-5.$", null)]
    [InlineData("layouts/shard-count", "shards=4 .*nodes=12", null)]
    public void The_documented_cure_is_listed_and_a_trap_has_a_caveat(string name, string? cure, string? trap)
    {
        static bool Matches(string change, string? pattern) =>
            pattern is not null
            && System.Text.RegularExpressions.Regex.IsMatch(
                change,
                pattern,
                default,
                TimeSpan.FromSeconds(10)
            );
        string file = Repository.PathOf("tests", "data", "vary", name + ".yaml");

        var result = VaryResult.Parse(SimlabProgram.Run(["vary", file, "-o", "json", "--jobs", "1"]));

        Assert.Equal((cure ?? trap) is null ? 1 : 0, result.Exit);
        Assert.True(
            cure is null ? result.Sound is [] : result.Sound.Any(one => Matches(one, cure)),
            string.Join('\n', result.Listed)
        );
        Assert.Equal(trap is not null, result.Listed.Any(one => Matches(one.Change, trap)));
        Assert.DoesNotContain(result.Sound, one => Matches(one, trap));
        Assert.All(result.ListedSets, sets =>
            Assert.Equal(
                0,
                SimlabProgram
                    .Run([
                        "run",
                        file,
                        "--no-report",
                        "--jobs",
                        "1",
                        .. sets.SelectMany(set => new[] { "--set", set }),
                    ])
                    .Exit
            )
        );
    }
}
