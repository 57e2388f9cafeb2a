using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.DataTier.Tests.Sharding.MoveScenario;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>Adds, splits and removes shards under random faults.</summary>
public sealed class MovesUnderFaultsTests
{
    private const string Generic = "kind: database, replication: {factor: 3}";
    private const string Serializable = Generic + ", isolation: serializable";
    private const string Appends = "kind: list-append";
    private const string Counter = "kind: counter";
    private const string MongoDb =
        "product: mongodb, kind: database, replication: {factor: 3}, electionTimeoutMillis: 2000";

    [SlowTheory]
    [Generator]
    [InlineData(MongoDb, Counter + ", reads: {level: linearizable}", "counter")]
    [InlineData(
        "product: vitess, durability-policy: semi_sync, transaction_mode: twopc, twopc_abandon_age: 3, "
            + "queryserver-config-transaction-timeout: 3, enable_buffer: true",
        Appends,
        "read-committed"
    )]
    [InlineData(
        "product: citus, synchronous_mode_strict: true, citus.recover_2pc_interval: 2000",
        Appends,
        "read-committed"
    )]
    [InlineData("product: cockroachdb, kind: database", Appends, "serializable")]
    [InlineData("product: spanner, kind: database", Appends, "strict-serializable")]
    public void Product_keeps_its_guarantee(string database, string load, string model) =>
        Run(database, load, model, seeds: 200);

    [SlowTheory]
    [Generator]
    [InlineData(Generic, Counter, "counter")]
    [InlineData(
        Generic + ", routing: client, partition: {by: range, split-at: [k2]}",
        "kind: register",
        "linearizable"
    )]
    [InlineData(
        "kind: database, replication: {factor: 3, protocol: fast-read}",
        "kind: register",
        "read-your-writes"
    )]
    [InlineData("kind: database, replication: {factor: 3, protocol: craq}", "kind: register", "linearizable")]
    [InlineData(
        "kind: database, isolation: serializable, replication: {factor: 3, mode: sync}",
        Appends,
        "serializable"
    )]
    [InlineData("kind: database, isolation: serializable, replication: {factor: 2}", Appends, "serializable")]
    [InlineData(Serializable + ", commit: paxos-commit", Appends, "serializable")]
    [InlineData(Serializable + ", concurrency: optimistic", Appends, "serializable")]
    [InlineData(
        Generic + ", isolation: snapshot-isolation, commit: percolator",
        Appends,
        "snapshot-isolation"
    )]
    [InlineData(MongoDb + ", isolation: snapshot-isolation", Appends, "snapshot-isolation")]
    public void Protocol_keeps_its_guarantee(string database, string load, string model) =>
        Run(database, load, model, seeds: 20);

    private static void Run(string database, string load, string model, int seeds)
    {
        // A range has no split key if the crashed servers have forgotten its load.
        string move =
            "component: db, move: {rate: 4KB/s}"
            + (database.Contains("range", StringComparison.Ordinal) ? ", optional: true" : "");

        // Citus waits up to 85 s before it restarts a batch, and its failover takes up to ttl + loop_wait.
        (int seconds, int recoverySeconds) = database.Contains("citus", StringComparison.Ordinal)
            ? (130, 40)
            : (45, 28);
        foreach (int seed in TestScale.Seeds(seeds))
        {
            RunResult run = new MoveScenario(
                $"shards: 2, {database}",
                $"{load}, rate: 15/s, keys: {{count: 24}}, timeout: 4s{MoveScenario.RetryOf(load)}",
                $"at: 5s, inject: add-shard, {move}",
                $"at: 8s, inject: split-shard, shard: 0, {move}",
                $"at: 11s, inject: remove-shard, shard: 2, {move}"
            )
            {
                Seconds = seconds,
                Extra = $$$"""
seed: {{{seed}}}
topology:
  regions: {dc: {zones: [a, b, c], nodes: 6}}
  links: [{within: [dc], latency: {p50: 5ms, p99: 30ms}}]
swarm: {at: 5s, faults: [crash, pause, partition], chance: 90%}
liveness: {heal-at: 16s, must-progress-within: {{{recoverySeconds}}}s}
""",
            }.AssertHolds("lost_writes == 0", $"history(u) is {model}");

            int idle = run.Faults.Count(one =>
                one
                    is {
                        Kind: "add-shard" or "split-shard" or "remove-shard",
                        Status: FaultStatus.NotApplied
                    }
            );
            Assert.True(CountOf(run, "resharding-done") >= 3 - idle, $"seed {seed}");
        }
    }
}
