using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests;

/// <summary>Sweeps each protocol with one to five replicas. A broken invariant throws.</summary>
public sealed class GroupSizeTests
{
    private const int Seeds = 8;
    private const string Recovers = "{that: availability >= 99%, during: 26s..29s}";
    private const string IsSafe = "{that: history(users) is linearizable}, {that: lost_writes == 0}";

    private const string DiskDamage =
        "wipe, lying-fsync, torn-write, lost-write, bit-rot, misdirected-write, fsync-error-then-clean";

    private const string LyingDisks =
        $"chance: 70%, faults: [{DiskDamage}, crash, partition, latency, duplicate, clock-jump]";

    public static MatrixTheoryData<string, int> Groups =>
        new(StoreProtocol.All.Select(protocol => protocol.Name), [1, 2, 3, 4, 5]);

    [SlowTheory]
    [Generator]
    [MemberData(nameof(Groups))]
    public void A_group_of_any_size_recovers_and_keeps_its_guarantee(string protocol, int replicas)
    {
        string claims = protocol is "raft" or "chain" or "craq" ? $"{Recovers}, {IsSafe}" : Recovers;
        foreach (int seed in TestScale.MemberSeeds(Seeds))
        {
            RunResult run = Run(KeysOf(protocol, replicas), replicas, swarm: "", claims, seed);
            Assert.True(
                run.Expectations.All(one => one.Judgement != Judgement.Failed)
                    && run.Expectations[0].Judgement == Judgement.Held,
                $"seed {seed}: {FaultScenario.UnmetExpectations(run)}"
            );
        }
    }

    [SlowTheory]
    [Generator]
    [InlineData("kind: kv-store, protocol: primary-backup")]
    [InlineData(
        "kind: kv-store, protocol: primary-backup, primary-backup: {mode: sync, resumes-after: 0s, log-kept: 5}"
    )]
    [InlineData("kind: kv-store, protocol: quorum, quorum: {quorum: sloppy, versions: vector-clocks}")]
    [InlineData("kind: kv-store, protocol: multi-leader, multi-leader: {stamp: hybrid}")]
    [InlineData("product: cassandra")]
    [InlineData("product: cosmos-db")]
    [InlineData("product: aurora")]
    [InlineData(
        "product: patroni, synchronous_mode: quorum, loop_wait: 1, "
            + "primary-backup: {election-timeout: 1s, step-down-after: 500ms, heartbeat-interval: 200ms}"
    )]
    [InlineData("product: redis-sentinel, down-after-milliseconds: 500, save: 2 1")]
    [InlineData("product: redis-cluster, cluster-node-timeout: 1000, appendonly: yes")]
    public void The_invariants_hold_on_disks_that_lose_synced_data(string keys) =>
        Assert.All(TestScale.Seeds(Seeds * 3), seed =>
            Assert.Empty(Run(keys, replicas: 3 + (seed % 3), LyingDisks, "", seed).Offences)
        );

    private static string KeysOf(string protocol, int replicas) =>
        $"kind: kv-store, protocol: {protocol}"
        + (
            protocol == "quorum"
                ? $", quorum: {{copies: {replicas}, read-quorum: {(replicas / 2) + 1}, "
                    + $"write-quorum: {(replicas / 2) + 1}}}"
                : ""
        );

    private static RunResult Run(string keys, int replicas, string swarm, string claims, int seed) =>
        TestScenario.RunWithNamedModels(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: group-size
                seed: {{seed}}
                duration: 30s
                topology: {regions: {dc: {nodes: {{replicas}} } } }
                components: {db: { {{keys}} } }
                workload: [{name: users, target: db, rate: 30/s, keys: {count: 5}, timeout: 1s}]
                swarm: { {{swarm}} }
                liveness: {heal-at: 20s, must-progress-within: 9s}
                expect: [{{claims}}]
                """
            )[0]
        );
}
