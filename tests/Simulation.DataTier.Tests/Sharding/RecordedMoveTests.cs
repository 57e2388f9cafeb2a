using Simulation.Components.Sharding.Partitioning;
using Simulation.DataTier.Sharding.Partitioning;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Sharding;

/// <summary>Repeats the experiments of <c>results/validation/real-resharding.md</c> on the models.</summary>
public sealed class RecordedMoveTests
{
    /// <summary>Moves the 1,000 keys of slot 2 to shard 0, from 5 s to 15 s.</summary>
    private const string Move =
        "at: 5s, inject: remove-shard, component: db, shard: 2, optional: true, move: {rate: 100KB/s}";
    private const string Load =
        "run: client, rate: 500/s, arrival: constant, starts: 1s, lasts: 2100ms, timeout: 500ms";
    private const string Layout = "shards: 3, partition: {by: modulo, slots: 3}, record-size: 1KB";

    [Theory]
    [InlineData("none")]
    [InlineData("source killed")]
    [InlineData("target killed")]
    public void Redis_Cluster_matches_the_real_servers(string fault) => CheckRedis(fault, "");

    [SlowTheory]
    [InlineData("source returns after the failover", "for: 8s")]
    [InlineData("target returns after the failover", "for: 8s")]
    [InlineData("source restarts at once", "for: 100ms")]
    [InlineData("target restarts at once", "for: 100ms")]
    public void Redis_Cluster_matches_the_real_servers_if_the_master_returns(string fault, string length) =>
        CheckRedis(fault, length);

    [Theory]
    [InlineData("none")]
    [InlineData("source killed")]
    [InlineData("target killed")]
    public void MongoDB_matches_the_real_servers(string fault)
    {
        string[] recorded = RecordedMoves.Of("mongodb", fault);

        RunResult run = new MoveScenario(
            $"product: mongodb, kind: database, replication: {{factor: 3}}, {Layout}",
            Load,
            Faults(fault, "")
        )
        {
            Seconds = 45,
            Extra =
                "topology: {regions: {dc: {nodes: 9}}}\n"
                + Script(
                    delaySeconds: 5,
                    """
                    async function visit(id) { if (id <= keys.length) await db.add(keys[id - 1], 1); }
                    export async function verify() {
                      for (const key of keys) await db.get(key) === 11 ? count("correct") : count("wrong");
                    }
                    """
                ),
        }.AssertHolds(
            $"script.correct == {recorded[0]}",
            $"script.wrong == {recorded[1]}",
            "lost_writes == 0",
            recorded[2] == "runs once" ? "db.bytes-moved < 1100KB" : "db.bytes-moved > 1400KB"
        );

        Assert.Equal(1, MoveScenario.CountOf(run, "resharding-done"));
    }

    private static void CheckRedis(string fault, string length)
    {
        string[] recorded = RecordedMoves.Of("redis-cluster", fault);

        RunResult run = new MoveScenario(
            $"product: redis-cluster, appendonly: yes, cluster-node-timeout: 3000, {Layout}",
            Load,
            Faults(fault, length)
        )
        {
            Seconds = 30,
            Extra = Script(
                delaySeconds: fault == "none" ? 8 : 24,
                $$"""
                async function visit(id) {
                  if (id <= keys.length) {
                    const value = await db.get(keys[id - 1]).catch(() => "error");
                    value === 10 ? count("correct") : value === null ? count("missing") : count("failed");
                  } else if (id === keys.length + 1) {
                    check("increment", `${await db.add(keys[0], 1).catch(() => "fails")}` === "{{recorded[
                    3
                ]}}");
                    const other = await db.get("{{KeysOf(0).First()}}").then(() => "served", () => "fail");
                    check("other-slots", other === "{{recorded[4]}}");
                  }
                }
                """
            ),
        }.AssertHolds(
            $"script.correct == {recorded[0]}",
            $"script.missing == {recorded[1]}",
            $"script.failed == {recorded[2]}",
            recorded[0] == "1000" ? "lost_writes == 0" : "lost_writes == 500"
        );

        Assert.Equal(fault == "none" ? 1 : 0, MoveScenario.CountOf(run, "resharding-done"));
    }

    private static string[] Faults(string fault, string length)
    {
        int shard = fault.StartsWith("source", StringComparison.Ordinal) ? 2 : 0;
        return fault == "none"
            ? [Move]
            :
            [
                Move,
                $"at: 10100ms, inject: crash, lose-unsynced: false, shards: [db.{shard}], roles: [primary], {length}",
            ];
    }

    private static IEnumerable<string> KeysOf(int slot) =>
        Enumerable
            .Range(0, int.MaxValue)
            .Select(index => $"k{index}")
            .Where(key => SlotPlacement.SlotOf(key, 3) == slot);

    /// <summary>Returns a script that writes each key and later visits it, in the order in which they move.</summary>
    private static string Script(int delaySeconds, string functions) =>
        $$"""
            script: |
            const keys = "{{string.Join(
                ' ',
                KeysOf(2).Take(RecordedMoves.KeyCount).OrderBy(KeyHash.Of)
            )}}".split(" ");
            export async function client({id}) {
              if (id <= keys.length) await db.put(keys[id - 1], 10);
              await sleep("{{delaySeconds}}s");
              await visit(id);
            }
            {{functions}}
            """.ReplaceLineEndings(
            "\n  "
        );
}
