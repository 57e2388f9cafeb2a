using Simulation.Scenarios.Running;
using static Simulation.DataTier.Tests.Sharding.MoveScenario;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>Tests moves that meet a long transaction or one chosen fault.</summary>
public sealed class InterruptedMoveTests
{
    private const string Serializable = "kind: database, isolation: serializable";
    private const string Synchronous = Serializable + ", replication: {factor: 2, mode: sync}";
    private const string Appends = "kind: list-append";
    private const string Light = "rate: 20/s, keys: {count: 60, pick: uniform}, timeout: 4s";

    [SlowTheory]
    [InlineData(Serializable)]
    [InlineData(Synchronous)]
    public void Transaction_that_is_partly_on_a_former_owner_is_a_lost_write(string database)
    {
        // Only the keys from "m" move, while all transactions are open.
        var correct = new MoveScenario(
            database + ", lease: 5s, shards: 2, partition: {by: range, split-at: [m]}",
            "run: client, rate: 20/s, starts: 3s, lasts: 1s, timeout: 5s",
            "at: 4100ms, inject: remove-shard, component: db, shard: 1"
        )
        {
            Seconds = 9,
            Extra = """
script: |
  export async function client({id}) {
    await db.put(`z${id}`, 1);
    await db.transaction(async tx => {
      await tx.put(`a${id}`, 2);
      await tx.put(`z${id}`, 2);
      await sleep("1500ms");
    });
    if (await db.get(`a${id}`) !== await db.get(`z${id}`)) count("torn");
  }
""",
        };
        MoveScenario broken = correct with
        {
            Database = correct.Database + ", planted: move-without-waiting",
        };

        correct.AssertHolds("script.torn == 0", "lost_writes == 0");
        double torn = GrowthScenario.Total(broken.AssertHolds("script.torn > 10"), "script.torn");
        broken.AssertHolds($"lost_writes == {(int)torn}");
    }

    [SlowTheory]
    [InlineData(Serializable + ", lease: 60s")]
    [InlineData("product: citus")]
    public void Fence_is_cancelled_after_30_seconds_and_the_next_attempt_finishes(string database)
    {
        RunResult run = new MoveScenario(
            database + ", shards: 2, partition: {by: range, split-at: [m]}",
            "run: client, rate: 5/s, starts: 3s, lasts: 1s, timeout: 60s",
            "at: 5s, inject: remove-shard, component: db, shard: 1"
        )
        {
            Seconds = 50,
            Extra = """
script: |
  export async function client({id}) {
    await db.transaction(async tx => {
      await tx.put(`z${id}`, 1);
      await sleep("40s");
    });
    await sleep("3s");
    check("kept", await db.get(`z${id}`) === 1);
  }
""",
        }.AssertHolds(
            "max(db.freeze-time) > 29s",
            "max(db.freeze-time) < 31s",
            "max(db.move-time) > 38s",
            "lost_writes == 0"
        );

        Assert.Equal(1, CountOf(run, "hand-over-put-off"));
    }

    [SlowTheory]
    [InlineData("kind: database, replication: {factor: 3}", "kind: counter", "counter")]
    [InlineData("kind: database, replication: {factor: 2}", "kind: counter", "counter")]
    [InlineData(
        "product: mongodb, replication: {factor: 3}, electionTimeoutMillis: 2000",
        "kind: counter, reads: {level: linearizable}",
        "counter",
        // The balancer ignores differences below 384 MiB.
        20
    )]
    [InlineData("product: spanner", Appends, "strict-serializable")]
    [InlineData(Serializable + ", replication: {factor: 2}", Appends, "serializable")]
    [InlineData(Synchronous, Appends, "serializable")]
    public void Move_survives_a_one_way_partition_or_crash_of_each_party(
        string database,
        string load,
        string model,
        int scale = 1
    )
    {
        string[] parties =
        [
            "shards: [db.0], roles: [leader]",
            "shards: [db.2], roles: [leader]",
            "roles: [map-keeper]",
        ];
        string[] faults = ["partition, direction: to", "partition, direction: from", "crash"];
        foreach (string fault in faults.SelectMany(_ => parties, (kind, party) => $"{kind}, {party}"))
        {
            new MoveScenario(
                $"{database}, shards: 2, storage: {{data: {90 * scale}MB, memory: {scale}GB}}",
                $"{load}, {Light}{MoveScenario.RetryOf(load)}",
                $"{Grow}, move: {{rate: {10 * scale}MB/s}}",
                $"at: 6s, for: 5s, inject: {fault}"
            )
            {
                Seconds = 25,
                Extra = "topology: {regions: {dc: {zones: [a, b, c], nodes: 6}}}",
            }.AssertHolds("max(db.move-time) > 2s", "lost_writes == 0", $"history(u) is {model}");
        }
    }
}
