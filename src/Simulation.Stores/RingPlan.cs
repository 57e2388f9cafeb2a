using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Sharding;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Stores.Quorum;

namespace Simulation.Stores;

/// <summary>Prepares a quorum store for faults that add and remove its nodes.</summary>
internal static class RingPlan
{
    public static bool IsRing(StorePlan plan) => plan.Protocol.Sections.Contains("quorum");

    /// <summary>Returns the initial roster of a ring, given all servers of the topology.</summary>
    public static NodeRoster RosterOf(KvStoreOptions store, IEnumerable<NodeSite> servers) =>
        RosterOf(
            store.Quorum,
            servers
                .Where(node => store.RunsOn.Count == 0 || store.RunsOn.Any(node.IsIn))
                .Select(node => node.Place)
                .Where(place => !store.Quorum.IsRegional || store.Quorum.CopiesIn(place.Region) > 0)
                .Take((store.Quorum.IsRegional ? null : store.Replication.Factor) ?? int.MaxValue)
        );

    /// <summary>Installs a resharder if faults change a ring. The store must then deploy on all of its pool.</summary>
    public static RingResharder? Prepare(ComponentDeployment deployment, StorePlan plan, Node[] nodes)
    {
        if (deployment.PlannedChanges.Count == 0 || !IsRing(plan))
        {
            return null;
        }

        KvStoreOptions store = plan.Settings;
        var pool = new NodePool(nodes, RosterOf(store.Quorum, nodes.Select(node => node.Place)));
        pool.Reserve(deployment.World, deployment.Name, deployment.PlannedChanges, store.RunsOn);
        var resharder = new RingResharder(
            deployment,
            pool,
            QuorumRules.ApplyTo(store.Quorum, store.Product),
            store.Placement
        );
        IReshardable.Install(deployment.World, deployment.Name, resharder);
        return resharder;
    }

    private static NodeRoster RosterOf(QuorumOptions quorum, IEnumerable<Place> nodes)
    {
        Place[] places = [.. nodes];
        return new NodeRoster(places)
        {
            CheckRemaining = left =>
                quorum.IsRegional
                    ? places
                        .Select(place => place.Region)
                        .Distinct(StringComparer.Ordinal)
                        .Select(region =>
                            CheckCopies(
                                $"region '{region}'",
                                left.Count(one => one.Region == region),
                                quorum.CopiesIn(region)
                            )
                        )
                        .FirstOrDefault(obstacle => obstacle is not null)
                    : CheckCopies("the ring", left.Count, quorum.Copies),
        };
    }

    /// <summary>Source: Cassandra's StorageService.decommission refuses this unless it is forced.</summary>
    private static FaultShortfall? CheckCopies(string scope, int nodes, int copies) =>
        nodes < copies
            ? new(
                $"{scope} would have fewer nodes than its replication factor of {copies}",
                "add a node first, or start with more nodes"
            )
            : null;
}
