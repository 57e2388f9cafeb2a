using Simulation.Kernel.Randomness;
using static Simulation.Stores.Tests.Consensus.RegionCase;

namespace Simulation.Stores.Tests.Consensus;

/// <summary>Checks each read mode and product against its guarantee under faults.</summary>
public sealed class RegionFaultTests
{
    private const string Linearizable = "history(users) is linearizable";
    private const string Strong = "reads: {level: strong}";
    private const string Timers =
        "raft: {election-timeout-min: 1s, election-timeout-max: 2s, snapshot-after: 50, snapshot-keep: 5}";
    private const string Generic = $"{PlainRaft}, replication: {{factor: 5}}, {Timers}";
    private const string Sharded = $", kind: database, shards: 2, {Timers}";

    private static readonly string[] Faults =
    [
        "crash, mode: one",
        "crash, roles: [leader]",
        "restart, roles: [leader]",
        "pause, roles: [leader]",
        "pause, mode: one",
        "partition, shape: random",
        "partition, groups: [[us], [eu, asia]]",
        "partition, groups: [[us], [eu]]",
        "partition, roles: [leader], direction: to",
        "partition, roles: [leader], direction: from",
        "packet-loss, loss: 30%",
    ];

    [ScaledTheory]
    [InlineData(Etcd, "", Linearizable)]
    [InlineData(Generic, "reads: {from: replica}", Linearizable)]
    [InlineData(Generic, "reads: {level: session}, roam: 50%", "history(users) is sequential")]
    [InlineData(Generic, "reads: {max-staleness: 700ms}", "max(staleness) <= 700ms")]
    [InlineData(Cockroach, "", Linearizable)]
    [InlineData($"product: cockroachdb, {Timers}", "reads: {max-staleness: 4s}", "max(staleness) <= 4s")]
    [InlineData(Cockroach + Sharded, "kind: list-append", "history(users) is serializable")]
    [InlineData($"{Spanner}, witness_region: eu, {Timers}", "", Linearizable)]
    [InlineData(Spanner + Sharded, "kind: list-append", "history(users) is strict-serializable")]
    [InlineData(StrongDynamo, Strong, Linearizable)]
    [InlineData(Dynamo + ", runs-on: [us]", Strong, Linearizable)]
    [InlineData(Dynamo, "", "max(staleness) < 1s @ 50s..58s")]
    public void A_guarantee_holds_under_random_faults(string store, string load, string guarantee)
    {
        foreach (int seed in TestScale.Seeds(10))
        {
            var random = new RandomStream((ulong)seed);
            IEnumerable<string> faults = Enumerable
                .Range(0, 8)
                .Select(_ =>
                    $"at: {1000 + random.NextBelow(30_000)}ms, for: {500 + random.NextBelow(7000)}ms, "
                    + $"optional: true, inject: {Faults[random.NextBelow(Faults.Length)]}"
                );
            bool mayAbort = load.StartsWith("kind", StringComparison.Ordinal);
            new RegionCase(store, load, string.Join(';', faults))
            {
                Seed = seed,
                Seconds = 60,
                Clients =
                    $"clients: {{us: 3, eu: 3, asia: 3}}, rate: {(mayAbort ? 4 : 20)}/s, keys: {{count: 30}}",
            }.Expect(
                guarantee,
                store == StrongDynamo
                    ? "lost == 0 @ 50s..58s"
                    : $"availability > {(mayAbort ? 50 : 99)}% @ 50s..58s"
            );
        }
    }

    [Fact]
    public void A_witness_with_the_only_complete_log_passes_it_to_a_voter() =>
        new RegionCase(
            Spanner,
            Faults: "at: 2s, inject: partition, groups: [[us], [eu]]; at: 6s, inject: region-outage, region: us"
        ).Expect(Linearizable, "lost_writes == 0", "p50(latency, op=read, region=eu) < 5ms @ 24s..28s");

    [Fact]
    public void An_isolated_follower_serves_reads_until_they_would_be_too_stale() =>
        new RegionCase(
            Cockroach,
            "mix: {read: 100%}, reads: {max-staleness: 10s}",
            "at: 10s, inject: partition, groups: [[us, eu], [asia]]"
        ).Expect(
            "availability(region=asia) == 100% @ 10s..16s",
            "availability(region=asia) == 0% @ 17s..27s"
        );

    [Fact]
    public void A_stale_read_finds_a_key_that_has_moved_to_another_shard() =>
        new RegionCase(
            Cockroach + ", kind: database, isolation: off",
            "reads: {max-staleness: 4s}",
            "at: 15s, optional: true, inject: add-shard, component: db"
        )
        {
            Clients = "clients: {asia: 3}, rate: 200/s, keys: {count: 100}",
        }.Expect("max(staleness) <= 4s", "db.keys-moved > 0");

    [Fact]
    public void A_region_restores_its_unsent_writes_from_a_snapshot() =>
        Assert.Contains(
            new RegionCase(
                Dynamo,
                "mix: {write: 100%}",
                "at: 1s, for: 13s, inject: partition, groups: [[us], [eu, asia]];"
                    + "at: 12s, for: 1s, inject: crash, nodes: [us1, us2, us3];"
                    + "at: 21s, inject: region-outage, region: us"
            )
            {
                Clients = "clients: {us: 3}, rate: 1000/s, keys: {count: 1000000}",
                Seconds = 22,
            }
                .Expect("lost_writes > 400", "lost_writes < 1000")
                .Happened,
            one => one.Name == "snapshot-taken"
        );
}
