using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Quantities;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>
/// Indexes pods and their requests by node. Includes bindings that are assumed but not yet committed.
/// </summary>
internal sealed class PodIndex
{
    private readonly Dictionary<string, NodeEntry> _nodes = [];
    private readonly Dictionary<ObjectKey, Pod> _indexedPods = [];

    /// <summary>Returns the pods on a node, ordered by name.</summary>
    public IReadOnlyCollection<Pod> PodsOn(string node) => EntryFor(node).Pods.Values;

    /// <summary>Returns the total requests of the pods on a node.</summary>
    public PodRequests RequestedOn(string node) =>
        new(EntryFor(node).Cores, new ByteSize(EntryFor(node).Memory));

    /// <summary>Returns the number of a deployment's pods on a node.</summary>
    public int CountOf(string node, string deployment) =>
        EntryFor(node).CountByDeployment.GetValueOrDefault(deployment);

    /// <summary>Returns how many pods on a node have a pod's deployment and version and are not terminating.</summary>
    public int CountPeersOn(string node, Pod pod) =>
        EntryFor(node).CountByVersion.GetValueOrDefault((pod.Deployment, pod.Version));

    /// <summary>Returns the node that a pod is bound to, or null.</summary>
    public string? NodeOf(ObjectKey pod) => _indexedPods.GetValueOrDefault(pod)?.Node;

    /// <summary>Replaces a pod's entry. A null or unbound pod removes it.</summary>
    public void Update(ObjectKey key, Pod? now)
    {
        if (_indexedPods.Remove(key, out Pod? before))
        {
            UpdateTotals(before, -1);
        }

        if (now is { Node: not null })
        {
            _indexedPods.Add(key, now);
            UpdateTotals(now, 1);
        }
    }

    public void Clear()
    {
        _nodes.Clear();
        _indexedPods.Clear();
    }

    private void UpdateTotals(Pod pod, int sign)
    {
        NodeEntry entry = EntryFor(pod.Node!);
        entry.Cores += sign * pod.Requests.Cores;
        entry.Memory += sign * pod.Requests.Memory.Bytes;
        entry.CountByDeployment[pod.Deployment] =
            entry.CountByDeployment.GetValueOrDefault(pod.Deployment) + sign;
        if (!pod.IsLeaving)
        {
            (string, string) version = (pod.Deployment, pod.Version);
            entry.CountByVersion[version] = entry.CountByVersion.GetValueOrDefault(version) + sign;
        }

        if (sign > 0)
        {
            entry.Pods.Add(pod.Name, pod);
        }
        else
        {
            entry.Pods.Remove(pod.Name);
        }
    }

    private NodeEntry EntryFor(string node)
    {
        if (!_nodes.TryGetValue(node, out NodeEntry? entry))
        {
            _nodes.Add(node, entry = new NodeEntry());
        }

        return entry;
    }

    private sealed class NodeEntry
    {
        public SortedDictionary<string, Pod> Pods { get; } = new(StringComparer.Ordinal);

        public Dictionary<string, int> CountByDeployment { get; } = [];

        public Dictionary<(string Deployment, string Version), int> CountByVersion { get; } = [];

        public int Cores { get; set; }

        public long Memory { get; set; }
    }
}
