using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Setup;

namespace Simulation.Experiments.Surveys;

/// <summary>Finds what a fault leaves of each component, which no run of a limited length can show.</summary>
internal sealed class FaultReach(ScenarioCell cell, ReplicaCensus census, SingleFault fault)
{
    /// <summary>The nodes that never return.</summary>
    private readonly HashSet<string> _lost =
    [
        .. TopologyBuilder
            .NodesOf(cell.Options.Topology)
            .Where(node => fault.IsPermanent && fault.Failure!.Includes(node))
            .Select(node => node.Name),
    ];

    /// <summary>Whether some component loses every copy of its data.</summary>
    public bool DestroysStore => cell.Components.Any(one => IsStore(one) && IsGone(one));

    /// <summary>Whether a store that can lose acknowledged writes loses its leader or half of its replicas.</summary>
    public bool HitsLossyStore => LossyStoresOf(cell).Any(one => IsDisabled(one.Name));

    /// <summary>Whether a component behind a cache loses its leader, or at least half of its replicas.</summary>
    public bool MayBeHiddenByCache =>
        cell
            .Components.Where(one => one.Options is ICacheOptions)
            .SelectMany(cache => ComponentGraph.ReachableFrom(cell.Components, cache.Name))
            .Any(IsDisabled);

    /// <summary>Returns whether a component has the data itself, which a cache does not.</summary>
    public static bool IsStore(PlannedComponent component) =>
        component is { Kind.HoldsData: true, Options: not ICacheOptions };

    /// <summary>Returns the stores that do not promise to keep the writes that they have acknowledged.</summary>
    public static IEnumerable<PlannedComponent> LossyStoresOf(ScenarioCell cell) =>
        cell.Components.Where(store =>
            IsStore(store)
            && StoreAssurance
                .ForEachCaller(cell, store)
                .Any(promise => promise?.CanLoseAcknowledgedWrites != false)
        );

    /// <summary>
    /// Returns whether nothing is left that could serve a workload whose requests fail. That is so if its target has
    /// no process left, or if every component that the fault hits has none and no failover can be pending.
    /// </summary>
    public bool LeavesNoServer(WorkloadOptions workload)
    {
        // The callers of a cache can do without it.
        bool IsMissed(PlannedComponent one) => IsGone(one) && one.Options is not ICacheOptions;

        PlannedComponent[] hit =
        [
            .. cell.Components.Where(one => census.HostsOf(one.Name).Any(_lost.Contains)),
        ];
        return census.UsedNodes.All(_lost.Contains)
            || hit.Any(one => one.Name == workload.Target && IsMissed(one))
            || (hit.Length > 0 && hit.All(one => IsMissed(one) && !CanBeBypassed(one)));
    }

    /// <summary>Returns whether this fault loses all nodes that another one loses, and more.</summary>
    public bool Contains(FaultReach other) => other._lost.Count > 0 && _lost.IsProperSupersetOf(other._lost);

    private bool IsGone(PlannedComponent component) =>
        census.HostsOf(component.Name) is [_, ..] hosts && hosts.All(_lost.Contains);

    /// <summary>A runbook can take minutes to act, as can a caller that has another target of the same kind.</summary>
    private bool CanBeBypassed(PlannedComponent lost)
    {
        bool Reaches(PlannedComponent from, PlannedComponent to) =>
            ComponentGraph
                .ReachableFrom(cell.Components, from.Name)
                .Contains(to.Name, StringComparer.Ordinal);

        return cell.AutomationIds.Any()
            || cell.Components.Any(other =>
                other.Kind == lost.Kind
                && !IsGone(other)
                && !Reaches(other, lost)
                && !Reaches(lost, other)
                && cell.Components.Any(caller => Reaches(caller, lost) && Reaches(caller, other))
            );
    }

    private bool IsDisabled(string component)
    {
        bool isTarget = fault.Injected.Any(one => one.Component == component);
        IReadOnlyList<CensusEntry> replicas = census.Of(component) ?? [];
        CensusEntry[] hit =
        [
            .. replicas.Where(one =>
                _lost.Contains(one.Node) || (isTarget && (fault.StopsAllReplicas || fault.Node == one.Node))
            ),
        ];
        return hit.Length > 0
            && (2 * hit.Length >= replicas.Count || hit.Any(one => one.LeadingRole is not null));
    }
}
