using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Clusters.Scaling;

/// <summary>
/// Starts and stops autoscaled nodes through the cloud provider's control plane. The nodes are initially off.
/// </summary>
internal sealed class NodeProvider(World world, IReadOnlyList<Node> nodes, SimDuration provisionTime)
{
    private readonly SortedSet<string> _requestedNodes = new(StringComparer.Ordinal);

    /// <summary>The nodes that have been requested, including those already running.</summary>
    public IReadOnlyCollection<string> RequestedNodes => _requestedNodes;

    /// <summary>Requests more nodes, up to the number available.</summary>
    public void Provision(int count)
    {
        foreach (Node node in nodes.Where(node => !_requestedNodes.Contains(node.Name)).Take(count).ToArray())
        {
            _requestedNodes.Add(node.Name);
            world.Loop.After(provisionTime, new Arrival(world, node));
        }
    }

    /// <summary>Shuts down a node.</summary>
    public void Release(string name)
    {
        if (_requestedNodes.Remove(name))
        {
            nodes.First(node => node.Name == name).Crash();
        }
    }

    private sealed class Arrival(World world, Node node) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag) =>
            world.ControlPlane.Do(node.Restart);
    }
}
