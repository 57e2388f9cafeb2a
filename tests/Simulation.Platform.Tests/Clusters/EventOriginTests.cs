using Simulation.Results.Recovery;
using Simulation.Scenarios.Running;

namespace Simulation.Platform.Tests.Clusters;

/// <summary>Tests that a report does not take one component's events for those of another.</summary>
public sealed class EventOriginTests
{
    [Fact]
    public void Rollout_outcome_comes_from_its_own_cluster()
    {
        RunResult run = PlatformRun.AssertHeld(
            """
            scenario: v1
            name: two-clusters
            duration: 3m
            topology: {regions: {eu: {nodes: 2}}}
            components:
              east: {kind: cluster, runs-on: [eu-1], deployments: {web: {service: {cold-start: 1h}}}}
              west: {kind: cluster, runs-on: [eu-2], deployments: {web: {}}}
            workload: []
            faults:
              - {id: a, optional: true, at: 30s, inject: rollout, component: east.web}
              - {id: b, at: 30s, inject: rollout, component: west.web}
            """,
            "east.violations == 0"
        );

        Assert.Contains("unfinished", run.Faults[0].Effect, StringComparison.Ordinal);
        Assert.Contains("completed at 35", run.Faults[1].Effect, StringComparison.Ordinal);
    }

    [Fact]
    public void Recovery_phases_ignore_a_store_that_the_workload_does_not_use()
    {
        RunResult run = PlatformRun.AssertHeld(
            """
            scenario: v1
            name: bystander
            duration: 30s
            topology: {regions: {eu: {nodes: [a, n1, n2, n3]}}}
            components:
              web: {kind: service, runs-on: [a]}
              store: {kind: kv-store, protocol: raft, runs-on: [n1, n2, n3]}
            workload: [{name: w, target: web, rate: 20/s, mix: {read: 100%}}]
            faults:
              - {id: outage, at: 10s, for: 10s, inject: crash, service: web}
              - {id: other, at: 12s, for: 5s, inject: crash, roles: [leader]}
            """,
            "elections >= 1 @ 12s..20s",
            "rto < 11s @ outage"
        );

        RecoveryOutcome recovery = run.Recoveries.First(one => one.Fault == "outage");
        Assert.Equal(recovery.Time, recovery.Phases[^1].Length);
    }
}
