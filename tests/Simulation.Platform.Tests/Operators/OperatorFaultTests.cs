using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Platform.Operators;
using Simulation.Scenarios.Running;

namespace Simulation.Platform.Tests.Operators;

/// <summary>
/// Injects each of three fault patterns at every write and compares with the fault-free run.
/// </summary>
public sealed class OperatorFaultTests
{
    private const string Recreated =
        "objects: [{name: a, members: 1, until: 20s}, {name: a, members: 1, from: 30s}]";
    private const string Shrunk = "objects: [{name: a, members: 1}, {name: a, members: 0, from: 20s}]";

    [Theory]
    [InlineData("crash")]
    [InlineData("stale-start")]
    [InlineData("missed-events")]
    public void Operator_with_uncached_reads_tolerates_a_fault_at_any_write(string pattern) =>
        Assert.Empty(DifferencesOf("reads: server, " + Recreated, pattern));

    [Fact]
    public void Stale_start_fault_exposes_deletion_of_a_live_volume() =>
        Assert.Equal(["deleted: volume-claim/a-0"], DifferencesOf(Recreated, "stale-start"));

    [Fact]
    public void Crash_fault_exposes_non_atomic_writes() =>
        Assert.Equal(
            ["missing: pod/a-0 v1 ready"],
            DifferencesOf(CustomReconciler<CarelessGroup>() + "objects: [{name: a, members: 1}]", "crash")
        );

    [Fact]
    public void Missed_events_fault_exposes_cleanup_that_depends_on_a_transient_state() =>
        Assert.Equal(
            ["extra: volume-claim/a-0"],
            DifferencesOf(CustomReconciler<CarelessGroup>() + Shrunk, "missed-events")
        );

    [Fact]
    public void Hot_loops_are_reported_only_for_a_constantly_requeuing_reconciler()
    {
        PlatformRun.AssertHeld(Text(Recreated), "op.hot-loops == 0", "max(op.reconcile-time) < 1s");
        PlatformRun.AssertHeld(
            Text(CustomReconciler<RestlessGroup>() + Shrunk),
            "op.hot-loops >= 9",
            "op.hot-loops <= 11"
        );
    }

    [Fact]
    public void Watch_recovers_after_an_API_server_crash() =>
        PlatformRun.AssertHeld(
            Text(
                "objects: [{name: a, from: 30s}]",
                "{id: power, at: 10s, for: 5s, inject: crash, roles: [control-plane]}"
            ),
            "max(op.differences) == 0"
        );

    private static string CustomReconciler<T>() =>
        $"reconciler: {{type: {typeof(T).FullName}, assembly: '{typeof(T).Assembly.Location}'}}, ";

    private static SortedSet<string> DifferencesOf(string options, string pattern)
    {
        RunResult faultFree = PlatformRun.AssertHeld(
            Text(options),
            "op.writes > 1",
            "max(op.astray) == 0 @ 110s..120s"
        );
        SortedSet<string> found = new(StringComparer.Ordinal);
        for (int write = 1; write <= faultFree.Metrics.Single(one => one.Name == "op.writes").Value; write++)
        {
            string fault =
                $"{{id: f, at: 0s, inject: operator-fault, component: op, pattern: {pattern}, "
                + $"write: {write}, gap: 30s}}";
            RunResult run = PlatformRun.AssertHeld(Text(options, fault), "max(op.differences) >= 0");
            Assert.Equal(1, run.Faults[0].Touched);
            found.UnionWith(
                run.Tables.Single(table => table.Component == "op")
                    .Parts.Select(row => ((TableValue.Name)row[0].Value).Value)
            );
        }

        return found;
    }

    private static string Text(string options, string fault = "") =>
        $$"""
            scenario: v1
            name: patterns
            duration: 2m
            topology: {regions: {eu: {nodes: 2} } }
            components:
              shop: {kind: cluster, runs-on: [eu-1], deployments: {db: {replicas: 0} } }
              op: {kind: operator, runs: shop.db, runs-on: [eu-2], backup: 2s, {{options}} }
            workload: []
            faults: [{{fault}}]
            """;
}

/// <summary>
/// A buggy reconciler. It assumes that the pod exists if its volume does, and deletes the volume only if it
/// observes the pod terminating.
/// </summary>
public sealed class CarelessGroup : IReconciler
{
    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        var group = (CustomObject)view.Find(key)!;
        ClusterObject? claim = view.Find(new ObjectKey(VolumeClaim.KindName, group.MemberName(0)));
        if (group.Members > 0 && claim is null)
        {
            return new SparePod().Reconcile(key, view, writer);
        }

        if (group.Members == 0 && claim is not null && view.OwnedBy(key).FirstOrDefault() is { } pod)
        {
            writer.Delete(pod.IsLeaving ? claim : pod);
        }

        return null;
    }
}

/// <summary>A reconciler that requeues almost immediately for the first 11 seconds.</summary>
public sealed class RestlessGroup : IReconciler
{
    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer) =>
        view.Now < SimTime.Zero + 11.Seconds ? (10 + view.Chance.NextBelow(10)).Milliseconds : null;
}
