using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>
/// The node lifecycle controller. Marks nodes that stop sending heartbeats as not ready, and later evicts
/// their pods. Eviction slows or stops if many nodes fail, because the controller itself may be partitioned.
/// </summary>
/// <remarks>
/// Source: Kubernetes, node_lifecycle_controller.go: node leases, the <c>unreachable</c> taint, the default
/// toleration of 300 s, and eviction rates by zone state.
/// </remarks>
internal sealed class NodeMonitor(
    IApiHost host,
    NodeOptions nodes,
    EvictionOptions eviction,
    PodIndex podIndex,
    Action<string> onLost,
    CountSeries evictions
) : IReconciler
{
    private readonly Dictionary<string, SimTime> _lastHeartbeat = [];
    private readonly Dictionary<string, SimTime> _lastTaintByZone = [];

    public void OnHeartbeat(string node) => _lastHeartbeat[node] = host.Monotonic;

    /// <summary>Queues nodes that have timed out, have recovered or may need their taint changed.</summary>
    public void CheckHeartbeats(ObjectView view, Controller controller)
    {
        bool areAllNodesDown = AreAllNodesDown(view);
        foreach (WorkerNode node in view.All(WorkerNode.KindName).Cast<WorkerNode>())
        {
            bool needsTaint = !node.IsReady && !areAllNodesDown;
            if (HasTimedOut(node) == node.IsReady || needsTaint != node.TaintedSince.HasValue)
            {
                controller.Add(node.Key);
            }
        }
    }

    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        if (view.Find(key) is not WorkerNode node)
        {
            return null;
        }

        if (!HasTimedOut(node))
        {
            if (!node.IsReady || node.TaintedSince is not null)
            {
                writer.Update(node with { IsReady = true, TaintedSince = null });
            }

            return null;
        }

        if (node.IsReady || node.TaintedSince is null)
        {
            Taint(node, view, writer);
            return null;
        }

        if (AreAllNodesDown(view))
        {
            // The control plane is more likely to be cut off than every node to have failed.
            writer.Update(node with { TaintedSince = null });
            return null;
        }

        SimDuration left = node.TaintedSince.Value + eviction.After - host.Now;
        if (left > SimDuration.Zero)
        {
            return left;
        }

        foreach (Pod pod in podIndex.PodsOn(node.Name).Where(pod => !pod.IsLeaving))
        {
            writer.Delete(pod);
            evictions.Add();
        }

        return null;
    }

    /// <summary>Resets all state, so each node gets a full grace period again.</summary>
    public void Clear()
    {
        _lastHeartbeat.Clear();
        _lastTaintByZone.Clear();
    }

    private bool AreAllNodesDown(ObjectView view) =>
        view.All(WorkerNode.KindName).Cast<WorkerNode>().All(HasTimedOut);

    private bool HasTimedOut(WorkerNode node)
    {
        if (!_lastHeartbeat.TryGetValue(node.Name, out SimTime heard))
        {
            _lastHeartbeat.Add(node.Name, heard = host.Monotonic);
        }

        return host.Monotonic - heard > nodes.Grace;
    }

    private void Taint(WorkerNode node, ObjectView view, ObjectWriter writer)
    {
        if (node.IsReady)
        {
            onLost(node.Name);
        }

        WorkerNode[] zone =
        [
            .. view.All(WorkerNode.KindName).Cast<WorkerNode>().Where(other => other.Zone == node.Zone),
        ];
        bool isAllowed =
            TaintIntervalFor(zone, view) is { } interval
            && (
                !_lastTaintByZone.TryGetValue(node.Zone, out SimTime last)
                || host.Monotonic - last >= interval
            );
        if (isAllowed)
        {
            _lastTaintByZone[node.Zone] = host.Monotonic;
        }

        if (isAllowed || node.IsReady)
        {
            writer.Update(node with { IsReady = false, TaintedSince = isAllowed ? host.Now : null });
        }
    }

    /// <summary>
    /// Returns the minimum interval between node evictions in a zone, or null if eviction is stopped.
    /// </summary>
    private SimDuration? TaintIntervalFor(WorkerNode[] zone, ObjectView view)
    {
        int lostCount = zone.Count(HasTimedOut);
        bool isUnhealthy =
            lostCount > 2
            && (long)lostCount * Ratio.One.Millionths
                >= (long)zone.Length * eviction.UnhealthyZone.Millionths;
        if (lostCount == zone.Length)
        {
            // The whole zone is down. Evict at the normal rate, unless every node in the cluster is down too.
            return AreAllNodesDown(view) ? null : eviction.Rate.Interval;
        }

        return !isUnhealthy ? eviction.Rate.Interval
            : zone.Length > eviction.Large ? eviction.Reduced.Interval
            : null;
    }
}
