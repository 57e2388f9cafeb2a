using Simulation.Components.Calls;
using Simulation.Components.Sharding;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Quorum;

/// <summary>Leads clients to the current members of a ring, as a driver that follows topology events does.</summary>
/// <param name="servers">The process that clients call on each node of the pool.</param>
internal sealed class MemberRoute(NodePool pool, IReadOnlyList<ProcessRef> servers) : Route
{
    private (IReadOnlyList<int>? Members, ProcessRef[] Servers, int Version) _known;

    public override IReadOnlyList<ProcessRef> DiscoveredReplicas => Refresh()._known.Servers;

    public override int Version => Refresh()._known.Version;

    private MemberRoute Refresh()
    {
        if (!ReferenceEquals(_known.Members, pool.Members))
        {
            _known = (pool.Members, [.. pool.Members.Select(shard => servers[shard])], _known.Version + 1);
        }

        return this;
    }
}
