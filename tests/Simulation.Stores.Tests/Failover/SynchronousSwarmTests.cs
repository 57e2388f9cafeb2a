using Simulation.Kernel.Randomness;

namespace Simulation.Stores.Tests.Failover;

/// <summary>No mix of faults that keeps the disks may cost a synchronous mode an acknowledged write.</summary>
public sealed class SynchronousSwarmTests
{
    private const string Fast =
        "election-timeout: 500ms, election-spread: 10%, resumes-after: 0s, log-kept: 30, "
        + "handover: {on-stop: transfer}, ";
    private const string FastLease = "arbiter: {by: lease, interval: 200ms}, step-down-after: 300ms, ";
    private const string FastMonitors = "arbiter: {by: monitors, interval: 200ms, quorum: 1}, ";

    private static readonly string[] Faults =
    [
        "crash, mode: one",
        "crash, roles: [primary]",
        "crash, service: db, roles: [arbiter, storage], mode: one",
        "restart, roles: [primary]",
        "pause, roles: [primary]",
        "pause, mode: one",
        "partition, shape: random",
        "partition, shape: leader-and-follower",
        "partition, roles: [primary], direction: to",
        "partition, roles: [primary, backup], mode: one, direction: from",
        "packet-loss, loss: 30%",
        "clock-skew, mode: one, offset: 5s",
        "clock-skew, mode: one, offset: -2s",
        "move-leaders, component: db",
    ];

    [SlowTheory]
    [Generator]
    [InlineData(FastLease + "mode: sync", 2)]
    [InlineData(FastLease + "mode: semi-sync, go-alone-after: 300ms, promotion: {from: in-sync}", 3)]
    [InlineData(FastMonitors + "mode: semi-sync, promotion: {from: in-sync, catch-up: true}", 3)]
    [InlineData(
        FastMonitors + "mode: semi-sync, sync-backups: 2, go-alone-after: 300ms, promotion: {from: quorum}",
        4
    )]
    [InlineData(
        FastLease
            + "mode: semi-sync, promotion: {from: quorum, rank-by: priority}, members: [{at: n3, priority: 2}]",
        3
    )]
    [InlineData(FastMonitors + "shared-storage: true, lag: 200ms", 2)]
    [InlineData("mode: majority, promotion: {catch-up: true}, members: [{at: n3, priority: 0}]", 3)]
    public void No_acknowledged_write_is_lost_and_service_returns(string settings, int nodes)
    {
        int promotions = 0;
        int[] seeds = TestScale.MemberSeeds(6);
        foreach (int seed in seeds)
        {
            var random = new RandomStream((ulong)seed);
            IEnumerable<string> faults = Enumerable
                .Range(0, 20)
                .Select(_ =>
                    $"{{at: {1000 + random.NextBelow(28_000)}ms, for: {200 + random.NextBelow(4000)}ms, "
                    + $"optional: true, inject: {Faults[random.NextBelow(Faults.Length)]}}}"
                );
            var store = new FailoverCase(Fast + settings, nodes)
            {
                Seed = seed,
                Faults = string.Join(", ", faults),
            };

            promotions += store
                .Expect("lost_writes == 0", "rolled_back_writes == 0", "availability == 100% @ 40s..44s")
                .Happened.Count(one => one.Name == "failover");
        }

        Assert.True(promotions >= seeds.Length, $"only {promotions} failovers");
    }
}
