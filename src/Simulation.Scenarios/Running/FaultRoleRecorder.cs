using Simulation.Components;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Setup;

namespace Simulation.Scenarios.Running;

/// <summary>Records what the first activation of each fault hits. It only reads the world.</summary>
internal sealed class FaultRoleRecorder
{
    private readonly ScenarioCell _cell;
    private readonly LiveRun _live;
    private readonly Func<Dictionary<string, ShardLayout[]>> _readLayouts;
    private readonly ClientReplicas[] _clients;
    private readonly Dictionary<string, FaultRoles> _rolesByFault = new(StringComparer.Ordinal);

    /// <summary>Starts to observe a run that has not started.</summary>
    /// <param name="readLayouts">Returns the current replica groups of each component.</param>
    public FaultRoleRecorder(
        ScenarioCell cell,
        LiveRun live,
        Func<Dictionary<string, ShardLayout[]>> readLayouts
    )
    {
        (_cell, _live, _readLayouts) = (cell, live, readLayouts);
        _clients =
            live.Faults.Count == 0
                ? []
                : [.. live.Workloads.Select(workload => new ClientReplicas(workload))];
        foreach (ScheduledFault fault in live.Faults)
        {
            // A crash ends leaderships and removes pods, so those are read before it.
            ReplicaRoles? before = null;
            fault.Injecting += () => before = fault.Hits.Count == 1 ? ReadState() : null;
            fault.Injected += _ =>
            {
                if (before is not null)
                {
                    Record(fault, before);
                }
            };
        }
    }

    /// <summary>Returns the roles of a fault, or null if it hit no replica and cut no link.</summary>
    public FaultRoles? Of(string fault) =>
        _rolesByFault.GetValueOrDefault(fault) is { } roles
            ? roles with
            {
                Components = [.. roles.Components.Select(one => WithTie(one, fault))],
            }
            : null;

    /// <summary>Adds the first tie between successors during a fault that hit or cut off a leader.</summary>
    private ComponentRoles WithTie(ComponentRoles roles, string fault)
    {
        var first = _live.Faults.First(one => one.Plan.Id == fault).Activations[0];
        IEnumerable<ProcessRef[]> ties =
            from tie in _live.World.Roles.Ties
            where
                roles.HitLeaders + roles.SplitLeaders > 0 && tie.Successors[0].Owner?.Component == roles.Name
            where first.Start <= tie.Time && !(first.End < tie.Time)
            select tie.Successors;
        return roles with
        {
            TiedSuccessors = [.. ties.Take(1).SelectMany(tie => tie).Select(one => one.Node.Name)],
        };
    }

    private static bool? LosesUnsynced(object options) =>
        options switch
        {
            CrashOptions crash => crash.LoseUnsynced,
            LeaderKillOptions kill => kill.LoseUnsynced,
            ChurnOptions churn => churn.LoseUnsynced,
            _ => null,
        };

    private ReplicaRoles ReadState()
    {
        // A deposed leader can still hold its role, so the latest term of each group counts.
        ILookup<string, LeaderTerm> leaders = LeaderTerms
            .Of(_live.World.Roles.LeaderChanges)
            .Where(term => term.End == SimTime.MaxValue)
            .GroupBy(term => (term.Group, term.Partition), (_, terms) => terms.Last())
            .ToLookup(term => term.Component, StringComparer.Ordinal);
        Dictionary<string, ShardLayout?> coordinators = _live.Components.ToDictionary(
            one => one.Name,
            one => ReplicaLayout.CoordinatorOf(_live.World, one),
            StringComparer.Ordinal
        );
        return new(_readLayouts(), coordinators, leaders, [.. _live.World.Processes.Where(one => one.IsUp)])
        {
            SynchronousStandbys = _live.World.Roles.SynchronousStandbys(),
        };
    }

    private void Record(ScheduledFault fault, ReplicaRoles before)
    {
        FaultedPaths[] cuts =
        [
            .. from other in _live.Faults
            where other == fault || other.Activations is [.., { End: null }]
            let paths = other.Hits[^1].Paths
            where paths is { IsCut: true }
            select paths,
        ];
        FaultImpact impact = new(
            fault.Plan,
            fault.Hits[0],
            cuts,
            before.Running.Where(one => !one.IsUp).ToLookup(one => one.Node)
        );
        if (!impact.HitsReplicas && !impact.IsCut)
        {
            return;
        }

        ComponentRoles[] components =
        [
            .. before
                .Layouts.Select(one => impact.On(one.Key, one.Value, LeadersOf(one.Key, before)))
                .OfType<ComponentRoles>()
                .Select(one => one with { SynchronousStandbys = SynchronousStandbysOf(one.Name, before) }),
        ];
        bool hitsData = Array.Exists(components, one =>
            one.HitReplicas > 0
            && ComponentGraph.Find(_cell.Components, one.Name)!.Kind
                is { HoldsData: true, Part: not ComponentPart.Cache }
        );
        WorkloadImpact clients = new(_cell, _live.World, _live.Components, impact, before);
        _rolesByFault[fault.Plan.Id] = new(
            components,
            [
                .. _live.Workloads.Select(
                    (workload, index) => clients.On(_cell.Workloads[index], workload, _clients[index])
                ),
            ]
        )
        {
            Coordinators = [.. CoordinatorsHit(impact, before)],
            LosesUnsynced = hitsData ? LosesUnsynced(fault.Plan.Options) : null,
            IsDefaultCrash = !FactSources
                .OfItem(_cell, "faults", _live.Faults.TakeWhile(one => one != fault).Count())
                .IsWritten("lose-unsynced"),
        };
    }

    private static string[] SynchronousStandbysOf(string component, ReplicaRoles before) =>
        [
            .. before
                .SynchronousStandbys.Where(one => one.Owner?.Component == component)
                .Select(one => one.Node.Name)
                .Distinct(),
        ];

    private IEnumerable<ComponentRoles> CoordinatorsHit(FaultImpact impact, ReplicaRoles before) =>
        from component in _live.Components
        let layout = before.Coordinators.GetValueOrDefault(component.Name)
        where layout is not null
        let leaders = LeadersOf(component.Name, before)
            .Where(one => one.Term.Group == component.Replicas[0].GroupName)
        let roles = impact.On(component.Name, [layout], [.. leaders])
        where roles is not null
        select roles;

    /// <summary>Returns the leaders and nodes. Beside partition leaders, a broker's controller is none.</summary>
    private (LeaderTerm Term, Node Node)[] LeadersOf(string component, ReplicaRoles before)
    {
        bool hasPartitions = before.Layouts.GetValueOrDefault(component) is [{ Partitions.Count: > 0 }];
        return
        [
            .. from term in before.Leaders[component]
            where !hasPartitions || term.Partition is not null
            select (term, _live.World.Topology.Nodes[term.Node]),
        ];
    }
}
