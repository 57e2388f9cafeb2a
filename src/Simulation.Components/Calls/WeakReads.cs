using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Calls;

/// <summary>The reads of a store for which its clients draw a replica, instead of staying with the nearest.</summary>
/// <param name="isWeak">Whether a read that starts in the region of a node may miss its client's own write.</param>
internal sealed class WeakReads(Func<KvRequest, Node, bool> isWeak)
{
    /// <summary>Registers the weak reads of a store, if its product spreads them.</summary>
    public static void Install(StoreDeployment deployment, Func<KvRequest, Node, bool> isWeak)
    {
        string component = deployment.Component ?? deployment.Name;
        if (
            deployment.KeyRules is { SpreadsWeakReads: true } or { DrawsSecondaries: true }
            && deployment.World.Installed<WeakReads>(component) is null
        )
        {
            deployment.World.Install(component, new WeakReads(isWeak));
        }
    }

    /// <summary>Returns the reads that a client spreads over a server's peers, or null if there are none.</summary>
    /// <remarks>A server that forwards a read has already been drawn by the read's client.</remarks>
    public static WeakReads? Of(ProcessRef client, ProcessRef server) =>
        server.Owner?.Component is { } component && component != client.Owner?.Component
            ? server.World.Installed<WeakReads>(component)
            : null;

    public bool Includes(KvRequest read, Node nearest) => isWeak(read, nearest);
}
