using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;
using Simulation.Stores.Chain;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Chain;

/// <summary>
/// Tests that a chain replica with a corrupt log leaves the chain and is restored from the others.
/// </summary>
public sealed class ChainDamageTests
{
    private const string SafetyExpectations =
        "{that: history(clerks) is linearizable}, {that: lost_writes == 0}, {that: converged within 4s}";

    [Theory]
    [InlineData("chain", "n1")]
    [InlineData("chain", "n2")]
    [InlineData("chain", "n3")]
    [InlineData("craq", "n2")]
    public void Bit_rot_in_one_log_is_detected_and_repaired_from_other_replicas(string protocol, string node)
    {
        RunResult run = FaultScenario.Run(
            $"{{id: rot, at: 3s, for: 1s, inject: bit-rot, nodes: [{node}], share: 20%}}, "
                + $"{{id: crash, at: 3500ms, for: 300ms, inject: crash, nodes: [{node}]}}",
            "kind: kv-store, protocol: " + protocol,
            SafetyExpectations
        );

        Assert.Equal("", FaultScenario.UnmetExpectations(run));
        Assert.Contains(run.Happenings, what => what.Name == RaftStore.DamageFound && what.Count > 0);
        Assert.Contains(run.Happenings, what => what.Name == RaftStore.DamageRepaired && what.Count > 0);
    }

    [Fact]
    public void Torn_writes_in_a_full_power_failure_lose_no_acknowledged_writes()
    {
        for (int seed = 1; seed <= 5; seed++)
        {
            RunResult run = FaultScenario.Run(
                "{id: torn, at: 3s, for: 2s, inject: torn-write}, "
                    + "{id: cut, at: 4s, for: 500ms, inject: crash}",
                "kind: kv-store, protocol: chain",
                SafetyExpectations,
                seed
            );

            Assert.Equal("", FaultScenario.UnmetExpectations(run));
        }
    }

    [Fact]
    public void New_tail_serves_only_after_receiving_all_possibly_committed_updates()
    {
        using var test = new TestWorld();
        var isComplete = new List<bool>();
        test.Add("a", process =>
        {
            var log = new ChainLog(process.Disk);
            process.Synced = ticket =>
            {
                log.OnSynced(ticket);
                isComplete.Add(log.IsComplete);
            };
            log.Install(RaftSnapshot.Empty, upTo: 2);
            process.RunAfter(1.Seconds, () => log.Append(new ChainEntry(1, Write(1), process.Address)));
            process.RunAfter(2.Seconds, () => log.Append(new ChainEntry(2, Write(2), process.Address)));
        });

        test.RunTo(3.Seconds);

        Assert.Equal([false, false, true], isComplete);
    }

    private static KvRequest Write(int number) =>
        new(number, 1, number, KvFunction.Write, "k", Value.Of(number), Value.Nil);
}
