using Simulation.Components.Placement;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Warns about written faults that select nothing in a valid cell, or that end in its warm-up.</summary>
internal sealed class IdleFaultCheck(ScenarioCell cell, YamlMap root, ProblemList problems)
{
    private const string OrOptional = ", or set 'optional: true'";

    private NodeSite[] Nodes =>
        field ??= [
            .. TopologyBuilder
                .NodesOf(cell.Options.Topology)
                .Select(node => new NodeSite(node.Name, node.Place)),
        ];

    private bool HasLeaders => cell.Components.SelectMany(one => one.Roles).Any(Roles.IsLeadingRole);

    public void Check()
    {
        IEnumerable<YamlMap> entries = (root["faults"] as YamlList)?.Items.OfType<YamlMap>() ?? [];
        foreach ((YamlMap entry, PlannedFault fault) in entries.Zip(cell.Faults))
        {
            if (FaultTargetCheck.IsRequired(entry) && FindObstacle(fault, entry) is { } found)
            {
                Warn($"fault '{fault.Id}'", found with { Remedy = found.Remedy + OrOptional });
            }
        }
    }

    /// <summary>Returns whether a target selects any of the roles that processes can have.</summary>
    private static bool SelectsAny(NodeTarget target, string[] roles) =>
        target.Roles.Intersect(roles, StringComparer.Ordinal).Any()
        || (target.Roles.Any(Roles.IsLeadingRole) && roles.Any(Roles.IsLeadingRole))
        || (HasStandbys(roles) && MeansAnyStandby(target));

    private static bool HasStandbys(string[] roles) =>
        roles.Any(Roles.IsLeadingRole) && roles.Any(Roles.IsStandbyRole);

    private static bool MeansAnyStandby(NodeTarget target) =>
        target.Roles.All(Roles.IsStandbyRole) || target.Roles.Any(Roles.IsGeneralStandbyRole);

    /// <summary>Returns whether a replica group, such as <c>db.3</c> or <c>db-master</c>, is a component's.</summary>
    private static bool Owns(PlannedComponent component, string group) =>
        group.StartsWith(component.Name, StringComparison.Ordinal)
        && (group.Length == component.Name.Length || !char.IsLetterOrDigit(group[component.Name.Length]));

    private void Warn(string subject, Obstacle obstacle) =>
        problems.Warning(
            ProblemCode.DoesNotFit,
            obstacle.Where.Span,
            $"{subject} has no effect {obstacle.Cause}",
            obstacle.Remedy
        );

    private Obstacle? FindObstacle(PlannedFault fault, YamlMap entry) =>
        CheckShards(entry)
        ?? CheckRoles(fault, entry)
        ?? CheckKind(fault.Kind, entry["inject"]!, fault.Options as NodeTarget)
        ?? CheckWorkload(entry)
        ?? CheckLeavingMember(fault, entry)
        ?? CheckSpareNode(fault, entry)
        ?? CheckHealing(fault, entry)
        ?? CheckWarmup(fault, entry);

    private Obstacle? CheckShards(YamlMap entry) =>
        DeclaredNames
            .ScalarsOf(entry["shards"])
            .FirstOrDefault(name => !cell.Components.Any(one => Owns(one, name.Text)))
            is { } shard
            ? new(
                shard,
                $"on '{shard.Text}', which is not a shard",
                "write a component and an index, such as db.0"
            )
            : null;

    /// <summary>One existing role is enough, because a list may name the roles of several designs.</summary>
    private Obstacle? CheckRoles(PlannedFault fault, YamlMap entry)
    {
        if (fault.Options is not NodeTarget { Roles.Count: > 0 } target || target is LeaderKillOptions)
        {
            return null;
        }

        string? service = target.SelectedComponent;
        string[] roles =
        [
            .. cell
                .Components.Where(one => service is null || one.Name == service)
                .Where(one => target.Shards.Count == 0 || target.Shards.Any(shard => Owns(one, shard)))
                .SelectMany(one => one.Roles)
                .Distinct(StringComparer.Ordinal),
        ];
        string[] others = [FaultTrigger.Role, .. service is null ? ClientRoles() : []];
        if (
            HasStandbys(roles)
            && !MeansAnyStandby(target)
            && target.Roles.Where(Roles.IsStandbyRole).ToArray() is [var literal]
            && !roles.Contains(literal, StringComparer.Ordinal)
        )
        {
            Warn(
                $"'{literal}'",
                new(
                    entry["roles"] ?? entry,
                    "in this list, because no process has that role",
                    $"write '{Roles.Standby}' to select the standbys of any protocol"
                )
            );
        }

        return SelectsAny(target, [.. roles, .. others])
            ? null
            : new(
                entry["roles"] ?? entry,
                $"because no process{(service is null ? "" : $" of '{service}'")} can have the role "
                    + string.Join(" or ", target.Roles.Select(role => $"'{role}'")),
                roles.Length == 0 ? "remove 'roles'" : $"add {string.Join(" or ", roles)} to 'roles'"
            );
    }

    private string[] ClientRoles() =>
        cell.Workloads.Any(one => one.Kind == LockWorkload.Name)
            ? ["client", LockWorkload.HolderRole]
            : ["client"];

    private Obstacle? CheckKind(FaultKind kind, YamlNode name, NodeTarget? target) =>
        kind.Name == LeaderKill.Kind.Name && !HasLeaders
            ? new(name, "because no component has a leader", "use 'crash'")
        : kind.NeedsRecords ? CheckRecords(name, target)
        : null;

    private Obstacle? CheckRecords(YamlNode name, NodeTarget? target)
    {
        if (cell.Components.All(one => one.Kind.Programs?.Server is null))
        {
            return null;
        }

        HashSet<NodeSite> selected = [.. Nodes.Where(node => target is null || CanSelect(target, node))];
        PlannedComponent[] reached = [.. cell.Components.Where(one => NodesOf(one).Any(selected.Contains))];
        bool hasRecords = reached.Any(one =>
            one.Kind.Programs is null && (one.Kind.HoldsData || one.Kind.SyncsOwnState)
        );
        return !hasRecords && Array.Find(reached, one => one.Kind.Programs?.Server is not null) is { } real
            ? new(
                name,
                $"on the files of the real server '{real.Name}'",
                $"use 'product: {real.Kind.Programs!.Server!.Model}'"
            )
            : null;
    }

    private bool CanSelect(NodeTarget target, NodeSite node) =>
        new[] { target.Nodes, target.Zones, target.Regions, target.Clouds }.All(places =>
            places.Count == 0 || places.Any(node.IsIn)
        )
        && (
            target.Roles.Count == 0
            || target.Roles.Contains(FaultTrigger.Role, StringComparer.Ordinal)
            || cell.Components.Any(one => SelectsAny(target, [.. one.Roles]) && NodesOf(one).Contains(node))
        );

    /// <summary>Returns the nodes on which a component may run.</summary>
    private IEnumerable<NodeSite> NodesOf(PlannedComponent component)
    {
        IReadOnlyList<string> places = component.Kind.Replicas(component.Options).Places;
        return Nodes.Where(node => places.Count == 0 || places.Any(node.IsIn));
    }

    private Obstacle? CheckWorkload(YamlMap entry)
    {
        if (entry["workload"] is not YamlScalar { IsNull: false } name)
        {
            return null;
        }

        if (cell.Workloads.FirstOrDefault(one => one.Name == name.Text) is not { } workload)
        {
            return new(
                name,
                $"because '{name.Text}' is not a workload",
                cell.Workloads.Count == 0
                    ? "add the workload"
                    : "use " + string.Join(" or ", cell.Workloads.Select(one => one.Name))
            );
        }

        return entry["key"] is YamlScalar { IsNull: false } key && workload.Keys.Space.IndexOf(key.Text) < 0
            ? new(
                key,
                $"because '{key.Text}' is not a key of '{workload.Name}'",
                "remove 'key' to use a random one"
            )
            : null;
    }

    private Obstacle? CheckLeavingMember(PlannedFault fault, YamlMap entry) =>
        fault.Kind.Requires == StoreAbilities.MemberChanges
        && entry["leaves"] is YamlScalar { IsNull: false } name
        && !Roles.IsLeadingRole(name.Text)
        && Nodes.All(node => node.Name != name.Text)
            ? new(name, $"because '{name.Text}' is not a node", "write a node's name or 'leader'")
            : null;

    private Obstacle? CheckSpareNode(PlannedFault fault, YamlMap entry)
    {
        if (
            fault.Kind.Requires != StoreAbilities.ReplicaMoves
            || entry["component"] is not YamlScalar name
            || ComponentGraph.Find(cell.Components, name.Text) is not { } store
            || store.Kind.Abilities(store.Options)?.HasFlag(StoreAbilities.ReplicaMoves) != true
        )
        {
            return null;
        }

        return store.Kind.Replicas(store.Options).Count < NodesOf(store).Count()
            ? null
            : new(
                name,
                $"because every node of '{store.Name}' already has a replica of each shard",
                "use more nodes than 'replication.factor'"
            );
    }

    private Obstacle? CheckHealing(PlannedFault fault, YamlMap entry) =>
        cell.Options.Liveness is { HealAt: var healAt }
        && fault.At > SimTime.Zero + healAt
        && !fault.IsAutomation
            ? new(
                entry["at"] ?? entry,
                $"because no fault starts after 'liveness.heal-at' of {healAt}",
                "start it earlier"
            )
            : null;

    private Obstacle? CheckWarmup(PlannedFault fault, YamlMap entry)
    {
        SimDuration warmup = cell.Options.Warmup;
        SimTime lastStart = fault is { Every: null, Upon: null } ? fault.At : fault.Until;
        return
            fault.Length is { } length && lastStart - SimTime.Zero <= warmup - length && !IsPreparation(fault)
            ? new(
                entry["at"] ?? entry,
                $"in the measured period, because it ends within the warm-up of {warmup}",
                "start it later, shorten 'warmup'"
            )
            : null;
    }

    /// <summary>Returns whether an expectation or another fault refers to the time after a fault.</summary>
    private bool IsPreparation(PlannedFault fault) =>
        cell.Expectations.Any(one => one.After == fault.Id)
        || cell.Faults.Any(one =>
            one.Upon?.Signal == FaultTrigger.Healed(fault.Id) || one.EndsUpon == FaultTrigger.Healed(fault.Id)
        );

    private sealed record Obstacle(YamlNode Where, string Cause, string Remedy);
}
