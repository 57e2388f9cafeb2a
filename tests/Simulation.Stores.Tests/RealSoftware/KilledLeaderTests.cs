using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Stores.Tests.RealSoftware;

/// <summary>
/// Compares with measurements of a three-member etcd cluster whose leader process is killed.
/// </summary>
public sealed class KilledLeaderTests
{
    // Measured on etcd 3.4 at 200 writes/s with a 1 s client timeout. With a 100 ms heartbeat and a 1 s
    // election timeout, the outage lasts 1.23 s (1.03 to 2.83), or 1.20 s (1.00 to 1.91) for the first one
    // after a start, and 261 writes fail. With 50 ms and 500 ms, it lasts 0.71 s (0.51 to 0.90) and 139
    // writes fail.
    [Theory]
    [InlineData("100ms", "1s", "1900ms", 1.03, 1.6, 200, 340)]
    [InlineData("50ms", "500ms", "950ms", 0.51, 0.9, 100, 200)]
    public void Writes_forwarded_to_the_killed_leader_time_out(
        string heartbeat,
        string shortest,
        string longest,
        double outageMin,
        double outageMax,
        int failedMin,
        int failedMax
    )
    {
        RunResult[] runs = Runs(
            $"forward: true, pre-vote: false, heartbeat-interval: {heartbeat}, election-timeout-min: {shortest}, "
                + $"election-timeout-max: {longest}",
            "lose-unsynced: false"
        );

        Assert.InRange(
            MeasuredScenarios.Median(runs.Select(run => MeasuredScenarios.Outage(run, 8))),
            outageMin,
            outageMax
        );
        Assert.InRange(
            MeasuredScenarios.Median(runs.Select(run => (double)Failed(run))),
            failedMin,
            failedMax
        );
        Assert.All(runs, run => Assert.Empty(run.Workloads[0].LostWrites));
        Assert.All(runs, run => Assert.Equal(Judgement.Held, run.Expectations[0].Judgement));
    }

    [Fact]
    public void No_write_fails_if_followers_redirect_instead_of_forwarding() =>
        Assert.All(Runs("pre-vote: false", "lose-unsynced: false"), run => Assert.Equal(0, Failed(run)));

    // A dead machine does not refuse connections. The election is just as fast, but the outage lasts as long
    // as the client timeout.
    [Theory]
    [InlineData("lose-unsynced: false", 0.1, 0.5)]
    [InlineData("lose-unsynced: true", 0.9, 1.1)]
    public void Machine_failure_causes_a_longer_outage_than_a_process_kill(
        string how,
        double outageMin,
        double outageMax
    )
    {
        RunResult[] runs = Runs("pre-vote: false", how);

        Assert.InRange(
            MeasuredScenarios.Median(runs.Select(run => MeasuredScenarios.Outage(run, 8))),
            outageMin,
            outageMax
        );
    }

    /// <summary>
    /// Counts the writes that failed because of the kill, excluding those before the first election.
    /// </summary>
    private static int Failed(RunResult run) =>
        run.Workloads[0]
            .History.InvokedIn(SimTime.Zero + 7.Seconds, SimTime.MaxValue)
            .Count(operation => operation.Outcome != Outcome.Succeeded);

    private static RunResult[] Runs(string raft, string how) =>
        MeasuredScenarios.Runs(
            $$"""
            scenario: v1
            name: killed
            duration: 16s
            matrix: {seed: [1, 2, 3, 4, 5, 6, 7, 8, 9]}
            topology:
              regions: {lab: {nodes: 3} }
              links: [{within: [lab], latency: 50us}]
            components:
              etcd: {kind: kv-store, protocol: raft, raft: { {{raft}} }, disk: {fsync: 1ms} }
            workload:
              - name: writers
                clients: {lab: 30}
                target: etcd
                rate: 200/s
                arrival: constant
                keys: {count: 1000}
                mix: {write: 100%}
                timeout: 1s
            faults:
              - {id: kill, at: 8s, for: 6s, inject: leader-kill, {{how}} }
            expect:
              - that: lost_writes == 0
            """
        );
}
