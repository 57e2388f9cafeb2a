using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>Tracks, for one application, which cache nodes hold a key and which are unresponsive.</summary>
/// <param name="layout">The cache's processes.</param>
/// <param name="localNode">The application's node.</param>
/// <param name="hosts">Probes the nodes that timed out.</param>
internal sealed class CacheNodeSelector(CacheLayout layout, Node localNode, HostMonitor hosts)
{
    private readonly Dictionary<ProcessRef, SimTime> _avoidedUntil = [];
    private readonly Dictionary<ProcessRef, SimTime> _lastReplyAt = [];

    /// <summary>The read order for each of the layout's holder lists, of which there is one per key range.</summary>
    private readonly Dictionary<IReadOnlyList<ProcessRef>, ProcessRef[]> _replicasByProximity = [];

    private bool HasReplicas => layout.Options.Replicas > 1;

    /// <summary>Whether a node is avoided: for a while after a timeout, and until it replies to a probe.</summary>
    public bool IsUnresponsive(ProcessRef holder) =>
        hosts.IsUnreachable(holder) || localNode.Clock.Monotonic < _avoidedUntil.GetValueOrDefault(holder);

    /// <summary>
    /// Returns the nearest cache node that holds a key and has not timed out lately, or the nearest of all if each
    /// has. Equally near nodes are tried in ring order.
    /// </summary>
    public ProcessRef SelectNode(string key)
    {
        if (!HasReplicas)
        {
            return layout.OwnerOf(key);
        }

        IReadOnlyList<ProcessRef> holders = layout.ReplicasOf(key);
        if (!_replicasByProximity.TryGetValue(holders, out ProcessRef[]? ordered))
        {
            ordered = CandidateOrder.SortByProximity(localNode.Place, 0, holders);
            _replicasByProximity.Add(holders, ordered);
        }

        return Array.Find(ordered, holder => !IsUnresponsive(holder)) ?? ordered[0];
    }

    /// <summary>Records that a lookup timed out, and returns whether another replica can be tried.</summary>
    public bool TryFailOver(ProcessRef timedOut, string key)
    {
        if (!HasReplicas)
        {
            return false;
        }

        Avoid(timedOut);
        return !IsUnresponsive(SelectNode(key));
    }

    /// <summary>Records that a cache node answered a forwarded request.</summary>
    public void RecordReply(ProcessRef holder) => _lastReplyAt[holder] = localNode.Clock.Monotonic;

    /// <summary>
    /// Records that a request through a cache node timed out. The node is avoided only if it has answered no other
    /// request within the timeout. Otherwise the store behind it is slow.
    /// </summary>
    public void RecordTimeout(ProcessRef holder, SimDuration timeout)
    {
        if (localNode.Clock.Monotonic - _lastReplyAt.GetValueOrDefault(holder) >= timeout)
        {
            Avoid(holder);
        }
    }

    private void Avoid(ProcessRef holder)
    {
        _avoidedUntil[holder] = localNode.Clock.Monotonic + hosts.Options.AvoidFor;
        hosts.OnFailure(holder);
    }
}
