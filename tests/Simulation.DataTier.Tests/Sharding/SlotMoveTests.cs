using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.DataTier.Tests.Sharding.MoveScenario;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>Tests Redis Cluster's key-by-key move.</summary>
public sealed class SlotMoveTests
{
    private const string Redis = "product: redis-cluster, cluster-node-timeout: 2000, record-size: 1KB";

    /// <summary>A cluster with so few slots that a move's round trips take less time than its bytes.</summary>
    private const string Coarse = Redis + ", " + SomeSlots;
    private const string SomeSlots = "partition: {by: directory, slots: 512}";
    private const string Preloaded = "rate: 50/s, keys: {count: 40000, preload: true}";
    private const string GrowForTenSeconds = Grow + ", optional: true, move: {rate: 1MB/s}";
    private const string FewSlots = "partition: {by: directory, slots: 12}";
    private const string Done = "resharding-done";

    [Fact]
    public void A_quarter_of_the_keys_move_in_their_bytes_over_the_rate() =>
        new MoveScenario(Coarse, Preloaded, GrowForTenSeconds).AssertHolds(
            "db.keys-moved > 9500",
            "db.keys-moved < 10500",
            "max(db.move-time) > 9s",
            "max(db.move-time) < 11s",
            "availability == 100%",
            "lost_writes == 0"
        );

    [SlowFact]
    public void Moving_a_terabyte_at_most_doubles_the_events()
    {
        var still = new MoveScenario(
            "product: redis-cluster, record-size: 4MB",
            "rate: 200/s, keys: {count: 1000000, preload: true}"
        )
        {
            Seconds = 120,
        };

        RunResult moved = (still with { Faults = [Grow + ", move: {rate: 10GB/s}"] }).AssertHolds(
            "max(db.move-time) > 90s",
            "max(db.move-time) < 110s"
        );

        Assert.InRange(moved.EventCount, 0, 2 * still.AssertHolds().EventCount);
    }

    [SlowTheory]
    [InlineData(SomeSlots, "rate: 200/s", "linearizable")]
    [InlineData(FewSlots, "rate: 200/s", "linearizable")]
    [InlineData(FewSlots + ", routing: proxy", "rate: 200/s", "linearizable")]
    [InlineData(FewSlots + ", appendfsync: always", "rate: 500/s, kind: counter", "counter")]
    [InlineData(
        FewSlots + ", cpu: {read: 8ms, write: 8ms, max-wait: 200ms}",
        "rate: 420/s, kind: counter",
        "counter"
    )]
    [InlineData(FewSlots, "rate: 200/s, writes: {ack: 2}", "linearizable")]
    [InlineData(
        FewSlots,
        "kind: lock, clients: {dc: 100}, lease: 10s, hold: 1s, think: 100ms",
        "mutually-exclusive"
    )]
    public void Keys_that_move_away_and_back_stay_consistent(string keys, string load, string model)
    {
        RunResult run = (
            ThereAndBack(keys, $"{load}, keys: {{count: 100, pick: uniform}}") with
            {
                Extra = "topology: {regions: {dc: {nodes: 4}}}",
            }
        ).AssertHolds($"history(u) is {model}", "lost_writes == 0", "db.keys-moved > 20");

        Assert.Equal(3, CountOf(run, Done));
    }

    [SlowTheory]
    [InlineData("db", "")]
    [InlineData("api", "api: {kind: service, replicas: 2, calls: [db]}")]
    public void New_keys_of_an_open_slot_are_created_on_the_target(string target, string others) =>
        (
            ThereAndBack(FewSlots, "rate: 100/s, keys: {count: 1000, pick: uniform}") with
            {
                Target = target,
                Others = others,
                Seconds = 40,
            }
        ).AssertHolds(
            "history(u) is linearizable",
            "lost_writes == 0",
            "availability == 100%",
            "db.moved > 20"
        );

    [SlowFact]
    public void An_expiry_moves_with_its_key() =>
        (
            ThereAndBack(SomeSlots, "run: client, rate: 100/s, lasts: 1s") with
            {
                Extra = """
                    script: |
                      export async function client({id}) {
                        await db.put(`k${id}`, id, {ttl: "17s"});
                        await sleep("16900ms");
                        check("kept", await db.get(`k${id}`) === id);
                        await sleep("200ms");
                        check("expired", await db.get(`k${id}`) === null);
                      }
                    """,
            }
        ).AssertHolds("db.keys-moved > 20");

    [SlowFact]
    public void Four_shards_grow_to_eight_and_a_new_master_can_fail_over()
    {
        RunResult run = new MoveScenario(
            $"{Coarse}, shards: 4",
            Preloaded,
            [
                .. Enumerable.Repeat(Grow + ", move: {rate: 10MB/s}", 4),
                "at: 10s, inject: crash, shards: [db.7], roles: [primary]",
            ]
        ).AssertHolds("lost_writes == 0", "availability == 100%, during: 17s..20s");

        Assert.Equal((4, 1), (CountOf(run, Done), CountOf(run, "failover")));
    }

    [SlowFact]
    public void A_removed_shard_is_not_needed_for_full_coverage() =>
        new MoveScenario(
            $"{Coarse}, shards: 4",
            Preloaded,
            "at: 2s, inject: remove-shard, component: db, shard: 3",
            "at: 10s, inject: crash, shards: [db.3]"
        ).AssertHolds("lost_writes == 0", "availability == 100%");

    /// <summary>Shard 0 is the first source. Only a slot that stays open blocks the next move.</summary>
    [SlowTheory]
    [InlineData(
        "inject: crash, shards: [db.0], roles: [primary]",
        "shard 0 stopped, which left a slot half moved",
        0
    )]
    [InlineData(
        "inject: crash, shards: [db.3], roles: [primary]",
        "shard 3 stopped, which left a slot half moved",
        0
    )]
    [InlineData("inject: crash, shards: [db.2], roles: [primary]", "shard 2 stopped", 1)]
    [InlineData("inject: pause, for: 1s, shards: [db.3], roles: [primary]", "", 2)]
    [InlineData("inject: crash, shards: [db.3], roles: [backup]", "", 2)]
    public void The_failure_of_any_master_ends_the_move(string fault, string reason, int finished)
    {
        RunResult run = new MoveScenario(
            Coarse,
            Preloaded,
            GrowForTenSeconds,
            "at: 6s, inject: add-shard, component: db, optional: true",
            $"at: 6100ms, {fault}"
        ).AssertHolds("lost_writes <= 1");

        Assert.EndsWith(reason, run.Reshardings[0].Moves[0].Shortfall ?? "", StringComparison.Ordinal);
        Assert.Equal(finished, CountOf(run, Done));
    }

    /// <summary>
    /// Half of one slot in three is a sixth of the keys. A target without a snapshot loses all that it received.
    /// </summary>
    [SlowTheory]
    [InlineData("at: 10100ms, for: 8s, shards: [db.2], roles: [primary]", 1.0 / 6)]
    [InlineData("at: 17s, for: 100ms, shards: [db.0], roles: [primary]", 1.0 / 3)]
    [InlineData("at: 17s, shards: [db.2], roles: [primary]", 0)]
    public void A_master_answers_only_for_the_preloaded_keys_that_it_has(string crash, double missing) =>
        new MoveScenario(
            $"{Redis}, cluster-require-full-coverage: no, partition: {{by: modulo, slots: 3}}",
            "run: client, rate: 1000/s, starts: 21s, lasts: 3s, keys: {count: 30000, pick: uniform, preload: true}",
            "at: 5s, inject: remove-shard, component: db, shard: 2, optional: true, move: {rate: 1MB/s}",
            $"inject: crash, {crash}"
        )
        {
            Seconds = 25,
            Extra = """
                script: |
                  export async function client({key}) { if (await db.get(key) === null) count("missing"); }
                """,
        }.AssertHolds(
            $"script.missing >= {(int)(2550 * missing)}",
            $"script.missing <= {(int)(3450 * missing)}"
        );

    /// <summary>
    /// The specification's "Write safety" allows losses only in a failover, and 'appendfsync always' prevents those of
    /// a restart. Replicas converge in any case.
    /// </summary>
    [SlowFact]
    [Generator]
    public void Under_random_faults_only_a_failover_loses_writes()
    {
        List<(bool IsSafe, bool HasFailover, bool IsFinished)> runs = [];
        foreach (int seed in TestScale.Seeds(200))
        {
            string yaml = (
                ThereAndBack(
                    $"appendfsync: always, {(seed % 2 == 0 ? FewSlots : SomeSlots)}",
                    "rate: 30/s, keys: {count: 100, pick: uniform}, timeout: 2s"
                ) with
                {
                    Seconds = 30,
                    Extra = $$$"""
                        seed: {{{seed}}}
                        topology: {regions: {dc: {nodes: 10}}, links: [{within: [dc], latency: {p50: 5ms, p99: 30ms}}]}
                        swarm: {at: 5s, faults: [crash, pause, partition], chance: 60%}
                        liveness: {heal-at: 15s, must-progress-within: 14s}
                        """,
                }
            ).ToYaml("lost_writes == 0", "history(u) is linearizable", "converged within 60s");
            RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(yaml)[0]);

            bool[] held = [.. run.Expectations.Select(one => one.Judgement == Judgement.Held)];
            runs.Add((held[0] && held[1], CountOf(run, "failover") > 0, CountOf(run, Done) == 3));
            Assert.True(
                held[2] && (runs[^1].IsSafe || runs[^1].HasFailover),
                yaml + FaultScenario.UnmetExpectations(run)
            );
        }

        TestContext.Current.TestOutputHelper!.WriteLine(string.Join('\n', runs.CountBy(run => run)));
        TestScale.AssertEnoughCases(runs.Contains((true, false, true)));
        TestScale.AssertEnoughCases(runs.Contains((true, false, false)));
        TestScale.AssertEnoughCases(runs.Contains((false, true, false)));
    }

    private static MoveScenario ThereAndBack(string keys, string load)
    {
        const string Move = "component: db, optional: true, move: {rate: 20KB/s}";
        return new(
            $"{Redis}, {keys}",
            load,
            $"at: 5s, inject: add-shard, {Move}",
            $"at: 7s, inject: split-shard, shard: 0, {Move}",
            $"at: 9s, inject: remove-shard, shard: 3, {Move}"
        );
    }
}
