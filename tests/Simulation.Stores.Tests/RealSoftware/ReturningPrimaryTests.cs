using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores.Tests.RealSoftware;

/// <summary>Compares with Redis and Patroni when the primary restarts before a failover.</summary>
[Landing]
public sealed class ReturningPrimaryTests
{
    private const string Store = """
        scenario: v1
        name: return
        duration: 50s
        params: {back: 1s}
        matrix: {seed: [1, 2, 3, 4, 5, 6, 7]}
        topology:
          regions: {lab: {nodes: [n1, n2, n3]} }
          links: [{within: [lab], latency: 50us}]
        components:
          store: {kind: kv-store, disk: {fsync: 200us}, STORE}
        workload:
          - name: writers
            clients: {lab: 2}
            target: store
            rate: 50/s
            arrival: constant
            keys: {count: 20000}
            mix: {write: 100%}
            timeout: 500ms
        faults:
          - {id: kill, at: 10s, for: "${back}", inject: leader-kill}
        """;

    // Measured on Redis 7.0 with a supervisor that restarts it after 1 s. The outage lasts 1.03 s, and all
    // earlier acknowledged writes are lost.
    [Theory]
    [InlineData("1s", 1.0, 1.1)]
    [InlineData("3s", 3.0, 3.1)]
    public void Redis_without_persistence_resumes_as_primary_with_no_data(
        string back,
        double least,
        double greatest
    )
    {
        RunResult[] runs = Runs("failover: redis-sentinel, primary-backup: {persistence: none}", back);

        Assert.All(runs, run => Assert.InRange(MeasuredScenarios.Outage(run, 10), least, greatest));
        Assert.All(runs, run => Assert.InRange(run.Workloads[0].LostWrites.Count, 480, 500));
        Assert.All(runs, run => Assert.Equal(0, MeasuredScenarios.Count(run, PrimaryBackupStore.Promoted)));
    }

    // Kubernetes documentation, "Taints and Tolerations": a pod stays bound for 300 s after its node is
    // marked unreachable.
    [Fact]
    public void Pod_resumes_if_its_node_returns_before_eviction()
    {
        RunResult[] runs = Runs("failover: kubernetes-eviction", "20s");

        Assert.All(runs, run => Assert.InRange(MeasuredScenarios.Outage(run, 10), 20, 20.1));
        Assert.All(runs, run => Assert.Empty(run.Workloads[0].LostWrites));
    }

    [Fact]
    public void Redis_with_a_synced_log_resumes_as_primary_without_data_loss() =>
        Assert.All(Runs("failover: redis-sentinel, appendfsync: always", "1s"), run =>
        {
            Assert.InRange(MeasuredScenarios.Outage(run, 10), 1, 1.1);
            Assert.Empty(run.Workloads[0].LostWrites);
        });

    // Measured on Patroni 3.0 with loop_wait 10 s, killing only PostgreSQL: a 9.0 s (3.1 to 11.9) outage and
    // no failover.
    [Theory]
    [InlineData("failover: patroni", 3.1, 11.9, 12.1)]
    [InlineData("failover: patroni, primary-backup: {resumes-after: \"uniform(0s, 1s)\"}", 2, 3, 3.1)]
    public void Patroni_restarts_PostgreSQL_in_place(
        string store,
        double least,
        double greatest,
        double longest
    )
    {
        RunResult[] runs = Runs(store, "2s");

        double[] outages = [.. runs.Select(run => MeasuredScenarios.Outage(run, 10))];
        Assert.InRange(MeasuredScenarios.Median(outages), least, greatest);
        Assert.All(outages, outage => Assert.InRange(outage, 2, longest));
        Assert.All(runs, run => Assert.Empty(run.Workloads[0].LostWrites));
        Assert.All(runs, run => Assert.Equal(0, MeasuredScenarios.Count(run, PrimaryBackupStore.Promoted)));
    }

    // Measured on Patroni 3.0, killing the whole node: a 26.5 s (21.7 to 30.3) outage.
    [Fact]
    public void Primary_that_does_not_return_in_time_is_replaced()
    {
        RunResult[] runs = Runs("failover: patroni", "35s");

        Assert.InRange(
            MeasuredScenarios.Median(runs.Select(run => MeasuredScenarios.Outage(run, 10))),
            21.7,
            30.3
        );
        Assert.All(runs, run => Assert.Equal(1, MeasuredScenarios.Count(run, PrimaryBackupStore.Promoted)));
        Assert.All(runs, run => Assert.Equal(0, MeasuredScenarios.Count(run, PrimaryBackupStore.Resumed)));
    }

    [SlowTheory]
    [InlineData("mode: sync")]
    [InlineData("mode: sync, witnesses: [n3]")]
    public void Synchronous_replication_loses_no_writes_across_repeated_restarts(string settings)
    {
        RunResult[] runs = MeasuredScenarios.Runs(
            $$"""
            scenario: v1
            name: churn
            duration: 40s
            matrix: {seed: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]}
            topology: {regions: {lab: {nodes: [n1, n2, n3]} } }
            components:
              store:
                kind: kv-store
                protocol: primary-backup
                primary-backup: {resumes-after: 0s, election-timeout: 500ms, step-down-after: 400ms, {{settings}} }
            workload:
              - {name: users, clients: {lab: 4}, target: store, rate: 100/s, keys: {count: 5}, timeout: 1s}
            faults:
              - {id: one, at: 3s, every: 3s, for: 2s, inject: crash, restart-after: 400ms, mode: one}
              - {id: cut, at: 4s, every: 7s, for: 2s, inject: partition, roles: [primary]}
              - {id: all, at: 20s, for: 2s, inject: crash, restart-after: 300ms, nodes: [n1, n2, n3]}
            expect:
              - that: history(users) is linearizable
              - that: lost_writes == 0
            """
        );

        Assert.All(runs.SelectMany(run => run.Expectations), one =>
            Assert.Equal(Judgement.Held, one.Judgement)
        );
        Assert.Contains(runs, run => MeasuredScenarios.Count(run, PrimaryBackupStore.Resumed) > 0);
        Assert.Contains(runs, run => MeasuredScenarios.Count(run, PrimaryBackupStore.Promoted) > 0);
    }

    private static RunResult[] Runs(string store, string back) =>
        MeasuredScenarios.Runs(Store.Replace("STORE", store, StringComparison.Ordinal), $"back={back}");
}
