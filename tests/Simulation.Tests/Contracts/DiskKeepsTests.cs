using Simulation.Components.Stores;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>A write that is on a disk is not lost because the machine around it is off when the run ends.</summary>
public sealed class DiskKeepsTests
{
    public static TheoryData<string> Stores =>
        [
            .. StoreProtocol.All.Select(protocol => "kind: kv-store, protocol: " + protocol.Name),
            "kind: database, shards: 2",
            "kind: database, isolation: serializable, index: {kind: global, update: transactional}",
            "kind: kv-store, protocol: raft, raft: {election-timeout-min: 2s, election-timeout-max: 3s}",
            "kind: event-store",
        ];

    [Theory]
    [MemberData(nameof(Stores))]
    public void Nothing_is_lost_with_nodes_that_are_down_at_the_end(string store)
    {
        RunResult run = Run(store, "inject: crash");

        Assert.True(run.Workloads[0].AcknowledgedWrites > 50);
        Assert.Empty(run.Workloads[0].LostWrites);
    }

    [Theory]
    [MemberData(nameof(Stores))]
    public void Nor_with_nodes_that_have_only_just_started_again(string store)
    {
        RunResult run = Run(store, "for: 1990ms, inject: crash");

        Assert.True(run.Workloads[0].AcknowledgedWrites > 50);
        Assert.Empty(run.Workloads[0].LostWrites);
    }

    [Theory]
    [MemberData(nameof(Stores))]
    public void All_is_lost_with_disks_that_are_gone(string store)
    {
        RunResult run = Run(store, "inject: wipe");

        Assert.Equal(run.Workloads[0].AcknowledgedWrites, run.Workloads[0].LostWrites.Count);
    }

    [Fact]
    public void A_lost_transaction_is_told_by_its_steps() =>
        Assert.Matches(
            """that \[\["r","k\d+",null],\["append","k\d+",1]] was committed, and no replica""",
            Run("kind: event-store", "inject: wipe").Expectations.Single().Because
        );

    private static string KindFor(string store) => store == "kind: event-store" ? "commands" : "register";

    private static RunResult Run(string store, string fault) =>
        TestScenario.Run(
            TestScenario
                .Load(
                    $$$"""
                    scenario: v1
                    name: off
                    seed: 3
                    duration: 10s
                    topology:
                      regions: {lab: {nodes: [n1, n2, n3]}}
                    components:
                      store: { {{{store}}} }
                    workload:
                      - {name: clerk, kind: {{{KindFor(
                        store
                    )}}}, clients: {lab: 1}, target: store, think: 20ms, mix: {write: 100%}}
                    faults:
                      - {id: off, at: 8s, {{{fault}}} }
                    expect:
                      - that: lost_writes == 0
                    """
                )
                .Single()
        );
}
