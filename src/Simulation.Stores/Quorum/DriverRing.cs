using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Shows a store's ring to token-aware drivers, and records which nodes accept clients.</summary>
internal sealed class DriverRing(World world, RingView ring, IReadOnlyList<Node> nodes, DriverRules rules)
    : ITokenRing
{
    private readonly Dictionary<Node, int> _indexByNode = nodes
        .Index()
        .ToDictionary(node => node.Item, node => node.Index);
    private readonly SimTime[] _acceptsClientsAt = new SimTime[nodes.Count];

    public int NodeCount => nodes.Count;

    public bool FailsOver => rules.FailsOver;

    /// <summary>Registers the ring of a store, if its product has a token-aware driver.</summary>
    public static DriverRing? Install(StoreDeployment deployment, RingView ring, DriverRules? rules)
    {
        if (rules is null)
        {
            return null;
        }

        string component = deployment.Component ?? deployment.Name;
        var shown = new DriverRing(deployment.World, ring, deployment.Nodes, rules);
        deployment.World.Install(component, shown);
        if (rules.FailsOver && ring.Current.RegionOf.Max() == 0)
        {
            RunNotes
                .Of(deployment.World)
                .Add(
                    "idle-key",
                    $"'dc-failover' has no effect, because '{component}' has only one datacenter."
                );
        }

        return shown;
    }

    public int IndexOf(Node machine) => _indexByNode.GetValueOrDefault(machine, -1);

    public ReadOnlySpan<int> ReplicasOf(string key) => ring.Current.OwnerSpanOf(key);

    public bool IsStarting(int node) => world.Loop.Now < _acceptsClientsAt[node];

    public void OnRestarted(int node) => _acceptsClientsAt[node] = world.Loop.Now + rules.StartDelay;
}
