using Simulation.Components.Placement;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Causes;

/// <summary>The processes that share a name, such as the replicas of one shard.</summary>
/// <param name="component">The component's name, or an empty string for clients.</param>
/// <param name="title">The name in reports, without the shard.</param>
/// <param name="shard">The shard in reports, such as <c>shard 0</c>, or null.</param>
/// <param name="holdsData">Whether the members replicate data, so that each depends on the others.</param>
internal sealed class ProcessGroup(string component, string title, string? shard, bool holdsData)
{
    private ReplicaGroup[]? _partitions;
    private bool? _isRing;

    public string Component => component;

    /// <summary>The name in reports, such as <c>pg shard 0</c>.</summary>
    public string Place { get; } = shard is null ? title : $"{title} {shard}";

    /// <inheritdoc cref="Cause.Shard"/>
    public string? Shard { get; } = shard;

    public bool HoldsData => holdsData;

    /// <summary>Whether the group is one shard of a database, behind its servers or coordinators.</summary>
    public bool IsShard { get; init; }

    public List<ProcessRef> Members { get; } = [];

    /// <summary>Whether each key is on only some members of a ring, which are then nodes and not replicas.</summary>
    public bool IsRing =>
        _isRing ??=
            PlacedReplicas.In(Members[0].World).FirstOrDefault(placed => placed.Component == component)
                is { Unit: PlacedReplicas.KeyRange } ring
            && ring.Groups.First().Replicas.Count < Members.Count;

    /// <summary>Returns the members that hold a partition, or all members if its placement is not recorded.</summary>
    public List<ProcessRef> ReplicasOf(int partition)
    {
        _partitions ??=
        [
            .. PlacedReplicas
                .In(Members[0].World)
                .Where(placed => placed.Component == component && placed.Unit == PlacedReplicas.Partition)
                .SelectMany(placed => placed.Groups),
        ];
        return _partitions.ElementAtOrDefault(partition) is { } holders
            ? Members.FindAll(member => holders.Replicas.Contains(member.Node))
            : Members;
    }

    public bool HasMemberOn(Node node) => Members.Exists(member => member.Node == node);

    /// <summary>Returns a cause at this group.</summary>
    public Cause CauseOf(CauseVerb verb, string? state, FailureReason? error) =>
        new(verb, title)
        {
            Shard = Shard,
            State = state,
            Error = state is null ? error : null,
        };
}

/// <summary>Finds the group and the component of a process, including processes that start during the run.</summary>
/// <param name="components">The scenario's components.</param>
/// <param name="isSharded">Returns whether a component has several shards.</param>
internal sealed class ProcessGroups(
    World world,
    IReadOnlyList<PlannedComponent> components,
    Func<string, bool> isSharded
)
{
    /// <summary>A deployment named <c>api</c> shares its name with the cluster's API servers.</summary>
    private readonly Dictionary<(string Name, ProcessOwner? Owner), ProcessGroup> _groupsByName = [];
    private readonly Dictionary<string, IReadOnlyList<string>> _dependencies = new(StringComparer.Ordinal);
    private readonly List<ProcessGroup> _groups = [];
    private readonly List<ProcessGroup> _groupByProcess = [];

    public ObservedLinks Links { get; } = ObservedLinks.Of(world);

    public ProcessGroup Of(ProcessRef process)
    {
        while (_groupByProcess.Count < world.Processes.Count)
        {
            ProcessRef next = world.Processes[_groupByProcess.Count];
            if (!_groupsByName.TryGetValue((next.GroupName, next.Owner), out ProcessGroup? group))
            {
                _groupsByName.Add((next.GroupName, next.Owner), group = Create(next));
                _groups.Add(group);
            }

            group.Members.Add(next);
            _groupByProcess.Add(group);
        }

        return _groupByProcess[process.Index];
    }

    /// <summary>Returns the group whose processes have a name such as <c>pg.0</c>, or null.</summary>
    public ProcessGroup? Find(string name) =>
        world.Processes.LastOrDefault(process => process.GroupName == name) is { } member ? Of(member) : null;

    /// <summary>Returns the groups of a component, as far as <see cref="Of"/> has found them.</summary>
    public IEnumerable<ProcessGroup> GroupsOf(string component) =>
        _groups.Where(group => group.Component == component);

    /// <inheritdoc cref="PlannedComponent.Parent"/>
    public string? ParentOf(string component) => ComponentGraph.Find(components, component)?.Parent;

    /// <summary>Returns the components that call a component directly.</summary>
    public string[] CallersOf(string component) =>
        [
            .. components
                .Where(one => one.Callees.Contains(component, StringComparer.Ordinal))
                .Select(one => one.Name),
        ];

    /// <summary>Returns a component and all components that it uses, directly or not.</summary>
    public IReadOnlyList<string> ReachableFrom(string component)
    {
        if (!_dependencies.TryGetValue(component, out IReadOnlyList<string>? reachable))
        {
            _dependencies.Add(component, reachable = ComponentGraph.ReachableFrom(components, component));
        }

        return reachable;
    }

    private ProcessGroup Create(ProcessRef first)
    {
        string component = (first.SidecarOf ?? first).Owner?.Component ?? "";
        return new ProcessGroup(
            component,
            first.SidecarOf is null ? component : $"the sidecar of {component}",
            first.Shard is { } shard && isSharded(component) ? $"shard {shard}" : null,
            ComponentGraph.Find(components, component)?.Kind.HoldsData == true
                && Links.ApplicationOf(first) is null
        )
        {
            IsShard = first.Shard is not null,
        };
    }
}
