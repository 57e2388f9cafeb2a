using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Checks that a write on disk is lost only if the disk is wiped or its node never returns.</summary>
public sealed class DiskDurabilityTests
{
    /// <summary>Isolates all nodes permanently, and starts another fault one second later.</summary>
    private const string IsolateAll = "inject: blackhole, nodes: [n1, n2, n3]}\n  - {id: then, at: 9s, ";

    public static TheoryData<string> Stores =>
        [
            .. StoreProtocol.All.Select(protocol => "kind: kv-store, protocol: " + protocol.Name),
            "kind: database, shards: 2",
            "kind: database, isolation: serializable, index: {kind: global, update: transactional}",
            "kind: kv-store, protocol: raft, raft: {election-timeout-min: 2s, election-timeout-max: 3s}",
            "kind: event-store",
            "kind: message-broker, flush: always",
            "kind: message-broker, mode: quorum-queue",
            "kind: message-broker, mode: classic-queue",
        ];

    [Theory]
    [MemberData(nameof(Stores))]
    public void No_writes_are_lost_if_nodes_restart_after_the_run_ends(string store)
    {
        RunResult run = Run(store, "inject: crash, restart-after: 1m");

        Assert.True(run.Workloads[0].AcknowledgedWrites > 50);
        Assert.Empty(run.Workloads[0].LostWrites);
    }

    [Theory]
    [MemberData(nameof(Stores))]
    public void No_writes_are_lost_if_nodes_restart_just_before_the_end(string store)
    {
        RunResult run = Run(store, "for: 1990ms, inject: crash");

        Assert.True(run.Workloads[0].AcknowledgedWrites > 50);
        Assert.Empty(run.Workloads[0].LostWrites);
    }

    [Theory]
    [MemberData(nameof(Stores))]
    public void No_writes_are_lost_if_nodes_resume_just_before_the_end(string store)
    {
        RunResult run = Run(store, "for: 1990ms, inject: pause");

        Assert.True(run.Workloads[0].AcknowledgedWrites > 50);
        Assert.Empty(run.Workloads[0].LostWrites);
    }

    [Theory]
    [MemberData(nameof(Stores))]
    public void No_writes_are_lost_if_restarted_nodes_stay_isolated(string store)
    {
        RunResult run = Run(store, IsolateAll + "for: 1s, inject: crash", duration: "40s");

        Assert.True(run.Workloads[0].AcknowledgedWrites > 50);
        Assert.Empty(run.Workloads[0].LostWrites);
    }

    [Theory]
    [MemberData(nameof(Stores))]
    public void All_writes_are_lost_if_all_disks_are_wiped(string store)
    {
        RunResult run = Run(store, "inject: wipe");

        Assert.Equal(run.Workloads[0].AcknowledgedWrites, run.Workloads[0].LostWrites.Count);
    }

    [Theory]
    [MemberData(nameof(Stores))]
    public void All_writes_are_lost_if_nodes_never_return(string store)
    {
        foreach (string fault in (string[])["inject: crash", "inject: pause"])
        {
            WorkloadOutcome load = Run(store, fault).Workloads[0];

            Assert.True(load.AcknowledgedWrites > 50);
            Assert.Equal(load.AcknowledgedWrites, load.LostWrites.Count);
        }
    }

    [Fact]
    public void A_committed_record_is_not_lost_while_the_new_leaders_high_watermark_lags()
    {
        RunResult run = TestScenario.Run(
            TestScenario
                .Load(
                    """
                    scenario: v1
                    name: hidden
                    seed: 46
                    duration: 30s
                    topology:
                      regions: {lab: {nodes: [n1, n2, n3]}}
                    components:
                      orders: {kind: message-broker, replicas: 3}
                    workload:
                      - {name: shop, kind: messages, target: orders, rate: 10/s, starts: 19965ms, lasts: 23ms,
                         only: [0, 1]}
                    faults:
                      - {id: swarm-reject, at: 20572ms, inject: reject, mode: one}
                      - {id: swarm-one-way-slow, at: 2371ms, for: 7058ms, every: 11431ms, inject: one-way-slow,
                         add: 167ms, mode: one}
                      - {id: swarm-move-leaders, at: 13791ms, for: 1ms, every: 4892ms, inject: move-leaders,
                         component: orders}
                    """
                )
                .Single()
        );

        Assert.Equal(1, run.Workloads[0].AcknowledgedWrites);
        Assert.Empty(run.Workloads[0].LostWrites);
    }

    [Theory]
    [InlineData("inject: blackhole, nodes: [n2, n3]", false)]
    [InlineData("inject: partition, groups: [[n1], [n2, n3]]", true)]
    public void Leader_only_records_are_lost_if_consumers_miss_them_after_the_partition_heals(
        string isolationFault,
        bool areLost
    )
    {
        RunResult cut = RunWithIsolatedLeader(isolationFault, "30s", "");
        RunResult healed = RunWithIsolatedLeader(isolationFault, "200s", "for: 23s, ");

        Assert.Equal(areLost ? Judgement.Failed : Judgement.Held, healed.Expectations.Single().Judgement);
        Assert.Equal(areLost, cut.Workloads[0].LostWrites.Count > 0);
    }

    [Fact]
    public void A_lost_transaction_is_described_by_its_operations() =>
        Assert.Matches(
            """that \[\["r","k\d+",null],\["append","k\d+",1]] was committed, but no replica""",
            Run("kind: event-store", "inject: wipe").Expectations.Single().Because
        );

    private static RunResult RunWithIsolatedLeader(string isolationFault, string duration, string length) =>
        TestScenario.Run(
            TestScenario
                .Load(
                    $$$"""
                    scenario: v1
                    name: alone
                    duration: {{{duration}}}
                    topology:
                      regions: {lab: {nodes: [n1, n2, n3, c1]}}
                    components:
                      orders: {kind: message-broker, runs-on: [n1, n2, n3], replicas: 3, partitions: 3}
                      billing: {kind: consumers, of: orders, runs-on: [c1], members: 1, start: earliest}
                    workload:
                      - name: shop
                        kind: messages
                        target: orders
                        rate: 10/s
                        drain: 10s
                        producer: {acks: one, idempotent: false, timeout: 2s, attempt-timeout: 1s}
                    faults:
                      - {id: cut, at: 10s, {{{length}}}{{{isolationFault}}} }
                    expect:
                      - that: history(shop) is at-least-once
                    """
                )
                .Single()
        );

    private static RunResult Run(string store, string fault, string duration = "10s") =>
        Run(
            store,
            // A classic queue does not sync, so it survives only the death of its process.
            store.EndsWith("classic-queue", StringComparison.Ordinal)
                ? fault.Replace("crash", "crash, lose-unsynced: false", StringComparison.Ordinal)
                : fault,
            duration,
            store.Contains("message-broker", StringComparison.Ordinal) ? "kind: messages"
                : store.Contains("event-store", StringComparison.Ordinal)
                    ? "kind: commands, mix: {write: 100%}"
                : "mix: {write: 100%}"
        );

    private static RunResult Run(string store, string fault, string duration, string load) =>
        TestScenario.Run(
            TestScenario
                .Load(
                    $$$"""
                    scenario: v1
                    name: off
                    seed: 3
                    duration: {{{duration}}}
                    topology:
                      regions: {lab: {nodes: [n1, n2, n3]}}
                    components:
                      store: { {{{store}}} }
                    workload:
                      - {name: clerk, clients: {lab: 1}, target: store, think: 20ms, {{{load}}} }
                    faults:
                      - {id: off, at: 8s, {{{fault}}} }
                    expect:
                      - that: lost_writes == 0
                    """
                )
                .Single()
        );
}
