using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.DataTier.Tests.RealSoftware;

/// <summary>Compares transactions that contend for a few rows with measurements of PostgreSQL.</summary>
public sealed class DeadlockTests
{
    // Measured on PostgreSQL 15 under READ COMMITTED with 8 clients and 4 rows. With the default
    // deadlock_timeout of 1 s: 32 (26 to 42) transactions/s and a p99 of 2.0 to 3.0 s. With 10 ms: 281
    // transactions/s and 64 ms.
    [Theory]
    [InlineData("1s", 26, 42, 1.9, 3.1)]
    [InlineData("10ms", 200, 400, 0.03, 0.1)]
    public void Deadlock_timeout_limits_throughput_on_hot_rows(
        string timeout,
        double rateMin,
        double rateMax,
        double latencyMin,
        double latencyMax
    )
    {
        RunResult[] runs = MeasuredScenarios.Runs(
            $$"""
            scenario: v1
            name: hot-rows
            duration: 12s
            warmup: 2s
            matrix: {seed: [1, 2, 3, 4, 5]}
            topology:
              regions: {lab: {nodes: [db]}, apps: {nodes: [a1]} }
              links: [{between: [lab, apps], latency: "uniform(0ms, 3ms)"}]
            components:
              postgres:
                kind: database
                runs-on: [db]
                isolation: read-committed
                deadlock: detect
                deadlock-timeout: {{timeout}}
                lock-timeout: 60s
                disk: {fsync: 200us}
            workload:
              - name: lists
                kind: list-append
                clients: {apps: 8}
                target: postgres
                think: 10ms
                keys: {count: 4, pick: uniform}
                min-txn-length: 1
                max-txn-length: 4
                common-keys: true
                max-writes-per-key: 20
                timeout: 50s
            expect: [{that: history(lists) is read-committed}]
            """
        );

        WindowOutcome[] whole = [.. runs.Select(run => run.Workloads[0].Windows[0])];
        Assert.InRange(
            MeasuredScenarios.Median(whole.Select(window => window.Succeeded / 10.0)),
            rateMin,
            rateMax
        );
        Assert.InRange(
            MeasuredScenarios.Median(whole.Select(window => window.LatencyP99!.Value.TotalSeconds)),
            latencyMin,
            latencyMax
        );
        Assert.All(runs, run => Assert.Equal(Judgement.Held, run.Expectations[0].Judgement));
    }
}
