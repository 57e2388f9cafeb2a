using Simulation.Histories;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Stores.Crdt;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>
/// Checks that a region that cannot send loses the same writes as a region that can neither send nor receive. Region
/// <c>a</c> is cut off and then lost, so every write that it acknowledged in between is lost, and the RPO covers them.
/// </summary>
public sealed class OneWayPartitionTests
{
    private const int Seeds = 2;

    private const string Writes = "mix: {write: 100%}";

    /// <summary>A component, its workload, and whether it acknowledges writes that only region a has.</summary>
    public static TheoryData<string, string, bool> Stores { get; } =
        new()
        {
            { "kv-store, protocol: raft", Writes, false },
            { "kv-store, protocol: fast-read", Writes, false },
            { "kv-store, protocol: follower-read", Writes, false },
            { "kv-store, protocol: prefix-read", Writes, false },
            { "kv-store, protocol: chain", Writes, false },
            { "kv-store, protocol: craq", Writes, false },
            { "kv-store, protocol: primary-backup", Writes, true },
            { "kv-store, protocol: primary-backup, replication: {mode: sync}", Writes, false },
            { "kv-store, failover: patroni", Writes, true },
            { "kv-store, protocol: quorum", Writes, false },
            { "kv-store, protocol: quorum, quorum: {read-quorum: 1, write-quorum: 1}", Writes, true },
            {
                "kv-store, protocol: quorum, quorum: {write-quorum: 1, versions: last-writer-wins}",
                Writes,
                true
            },
            { "kv-store, protocol: lazy-replication", Writes, true },
            { "kv-store, protocol: bayou", Writes, true },
            { "kv-store, protocol: multi-leader", Writes, true },
            { "kv-store, protocol: crdt, crdt: {type: lww-map}", Writes, true },
            { "kv-store, protocol: crdt, crdt: {type: mv-register}", Writes, true },
            { "kv-store, protocol: crdt, crdt: {type: counter}", "kind: counter, " + Writes, true },
            { "kv-store, protocol: crdt, crdt: {type: or-set}", "kind: set, " + Writes, true },
            { "database, shards: 2", Writes, false },
            { "database, shards: 2, replication: {consistency: eventual}", Writes, true },
            { "database, isolation: serializable", Writes, false },
            { "database, isolation: read-committed, failover: patroni", Writes, true },
            { "message-broker, replicas: 3", "kind: messages, producer: {acks: 1}", true },
            { "message-broker", "kind: messages, producer: {acks: 1}", true },
            { "message-broker, replicas: 3, min-in-sync: 2", "kind: messages, producer: {acks: all}", false },
            { "message-broker, mode: classic-queue", "kind: messages", true },
            { "message-broker, mode: quorum-queue", "kind: messages", false },
        };

    [Fact]
    public void Every_protocol_and_CRDT_type_is_covered() =>
        Assert.All(
            StoreProtocol
                .All.Select(protocol => $"protocol: {protocol.Name}")
                .Concat(Enum.GetNames<CrdtType>().Select(type => $"type: {KebabCase.Of(type)}")),
            choice =>
                Assert.Contains(Stores, row => row.Data.Item1.Contains(choice, StringComparison.Ordinal))
        );

    [SlowTheory]
    [MemberData(nameof(Stores))]
    public void A_one_way_partition_loses_as_much_as_a_two_way_one(
        string store,
        string workload,
        bool acceptsAlone
    )
    {
        for (int seed = 1; seed <= Seeds; seed++)
        {
            Dictionary<int, bool> twoWay = FatesInCut(store, workload, seed, "both");
            Dictionary<int, bool> oneWay = FatesInCut(store, workload, seed, "from");

            // A primary that still receives messages steps down earlier, and so acknowledges fewer writes.
            int[] shared = [.. twoWay.Keys.Intersect(oneWay.Keys).Order()];
            Assert.Equal(shared.Where(write => twoWay[write]), shared.Where(write => oneWay[write]));
            Assert.Equal(acceptsAlone, shared.Any(write => oneWay[write]));
        }
    }

    /// <summary>Returns whether each write acknowledged after the cut began is lost, by its index.</summary>
    private static Dictionary<int, bool> FatesInCut(string store, string workload, int seed, string direction)
    {
        var random = new RandomStream((ulong)seed);
        (int start, int length) = (2_000 + random.NextBelow(1_000), 2_000 + random.NextBelow(2_000));
        string scenario = $$"""
            scenario: v1
            name: one-way
            seed: {{seed}}
            duration: 8s
            topology: {regions: {a: {nodes: 1}, g: {nodes: 2} }, links: [{between: [a, g], latency: 5ms}]}
            components: {db: {kind: {{store}} } }
            workload:
              - {name: u, target: db, clients: {a: 2, g: 2}, rate: 20/s, keys: {count: {{(
                seed % 2 == 1 ? 3 : 500
            )}} }, {{workload}} }
            faults:
              - {id: cut, at: {{start}}ms, for: {{length
                + 500}}ms, inject: partition, groups: [[a], [g]], direction: {{direction}} }
              - {id: out, at: {{start + length}}ms, inject: region-outage, region: a}
            expect: [{that: rpo < 1h}]
            """;

        RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(scenario)[0]);

        WorkloadOutcome outcome = run.Workloads[0];
        HashSet<int> lost = [.. outcome.LostWrites.Select(write => write.Index)];
        Operation[] writes =
        [
            .. outcome.History.Operations.Where(write =>
                write.Outcome == Outcome.Succeeded && write.Invoked > SimTime.Zero + start.Milliseconds
            ),
        ];
        Operation[] cutOff = Array.FindAll(writes, write => outcome.RegionOfProcess[write.Process] == "a");
        Assert.True(
            Array.TrueForAll(cutOff, write => lost.Contains(write.Index)),
            $"a write survives in\n{scenario}"
        );

        // Conflicts are charged to the cut, and the last write of each key to the outage.
        SimDuration? rpo = run.Recoveries.Max(recovery => recovery.Point);
        Assert.True(
            cutOff.Length == 0 || rpo >= cutOff[^1].Invoked - cutOff[0].Invoked - 500.Milliseconds,
            $"the RPO is only {rpo} in\n{scenario}"
        );
        return writes.ToDictionary(write => write.Index, write => lost.Contains(write.Index));
    }
}
