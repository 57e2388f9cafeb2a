using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>
/// Drains nodes by evicting their pods one at a time, and retries evictions that a disruption budget blocks.
/// </summary>
/// <remarks>
/// Source: Kubernetes, "Disruptions" and the eviction subresource. <c>kubectl drain</c> retries after 5 s.
/// </remarks>
internal sealed class Drainer(IApiHost host, PodIndex podIndex, DrainLog log) : IReconciler
{
    /// <summary>The event emitted when a draining node has no pods left. The detail names the node.</summary>
    public const string CompletedEvent = "drain-completed";

    /// <summary>
    /// The event emitted the first time in a drain that a deployment's budget refuses an eviction. The detail names
    /// the node and the deployment.
    /// </summary>
    public const string BlockedEvent = "drain-blocked";

    private static readonly SimDuration RetryDelay = 5.Seconds;

    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        if (view.Find(key) is not WorkerNode { IsDraining: true } node)
        {
            log.EndDrain(key.Name);
            return null;
        }

        if (podIndex.PodsOn(node.Name).Count == 0)
        {
            AnnounceOnce(node, CompletedEvent, node.Name);
            return null;
        }

        Pod[] staying = [.. podIndex.PodsOn(node.Name).Where(pod => !pod.IsLeaving)];
        if (Array.Find(staying, pod => DisruptionBudget.AllowsEviction(pod, view.Objects)) is { } leaving)
        {
            // The cache may be stale, so the store checks the budget again.
            writer.Add(new ObjectWrite(WriteVerb.Evict, leaving));
        }
        else
        {
            Array.ForEach(staying, pod => AnnounceOnce(node, BlockedEvent, $"{node.Name} {pod.Deployment}"));
        }

        return staying.Length > 0 ? RetryDelay : null;
    }

    private void AnnounceOnce(WorkerNode node, string name, string detail)
    {
        if (log.TryAdd(node.Name, detail))
        {
            host.Announce(name, detail);
        }
    }
}

/// <summary>
/// The events reported for the drains in progress. All controller instances share it, so that a new leader does not
/// repeat them.
/// </summary>
internal sealed class DrainLog
{
    private readonly HashSet<(string Node, string Detail)> _reported = [];

    /// <summary>Records an event. Returns false if it was already reported during this drain.</summary>
    public bool TryAdd(string node, string detail) => _reported.Add((node, detail));

    public void EndDrain(string node) => _reported.RemoveWhere(one => one.Node == node);
}
