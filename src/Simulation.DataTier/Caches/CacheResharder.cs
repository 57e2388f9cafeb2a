using Simulation.Components;
using Simulation.Components.Sharding;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;

namespace Simulation.DataTier.Caches;

/// <summary>
/// Changes the applications' list of cache nodes, as with client-side hashing. Nothing is copied or deleted, so a moved
/// key misses once, and a former owner's entry is served again if the key returns before it expires.
/// </summary>
internal sealed class CacheResharder(World world, CacheLayout layout, NodePool pool)
    : NodeResharder(world, layout.Name, pool, "cache")
{
    public static NodeRoster RosterOf(IEnumerable<Place> places) =>
        new([.. places]) { NoCopyReason = "a cache copies no entries to their new node" };

    protected override void Begin(NodeChange change)
    {
        RunNotes
            .Of(World)
            .State(
                "cache-list",
                $"all callers of {ComponentName} switch to its new nodes at once",
                $"All applications of '{ComponentName}' switch to a new list of cache nodes at once. A key's "
                    + "former node keeps its entry, gets no more invalidations for it, and still flushes its writes."
            );
        CacheKeyMap before = layout.Map;
        layout.Map = new CacheKeyMap(layout.Options, [.. MembersAfter(change).Select(one => Processes[one])]);
        long moved = 0;
        foreach (ProcessRef node in before.Nodes)
        {
            moved += (node.CurrentProcess as CacheNode)?.Table?.CountKeys(key =>
                before.ReplicasOf(key).Contains(node) && !layout.ReplicasOf(key).Contains(node)
            )
                ?? 0;
        }

        Finish(moved);
    }
}
