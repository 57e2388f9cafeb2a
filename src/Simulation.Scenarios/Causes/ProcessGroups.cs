using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Causes;

/// <summary>The processes that share a name, such as the replicas of one shard.</summary>
/// <param name="component">The component's name, or an empty string for clients.</param>
/// <param name="place">The name in reports, such as <c>pg shard 0</c>.</param>
/// <param name="holdsData">Whether the members replicate data, so that each depends on the others.</param>
internal sealed class ProcessGroup(string component, string place, bool holdsData)
{
    private const int CausesMax = 32;

    private readonly List<(string Verb, string? Detail, string Text)> _causes = [];

    public string Component => component;

    public string Place => place;

    public bool HoldsData => holdsData;

    /// <summary>Whether the group is one shard of a database, behind its servers or coordinators.</summary>
    public bool IsShard { get; init; }

    public List<ProcessRef> Members { get; } = [];

    /// <summary>Returns a text such as <c>queued at api (workers busy)</c>, which is built only once.</summary>
    public string CauseOf(string verb, string? detail)
    {
        foreach ((string knownVerb, string? knownDetail, string text) in _causes)
        {
            if (knownVerb == verb && knownDetail == detail)
            {
                return text;
            }
        }

        string cause = detail is null ? $"{verb} {place}" : $"{verb} {place} ({detail})";
        if (_causes.Count < CausesMax)
        {
            _causes.Add((verb, detail, cause));
        }

        return cause;
    }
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
    private readonly Dictionary<string, ProcessGroup> _groupsByName = new(StringComparer.Ordinal);
    private readonly Dictionary<string, IReadOnlyList<string>> _dependencies = new(StringComparer.Ordinal);
    private readonly List<ProcessGroup> _groups = [];
    private readonly List<ProcessGroup> _groupByProcess = [];

    public ObservedLinks Links { get; } = ObservedLinks.Of(world);

    public ProcessGroup Of(ProcessRef process)
    {
        while (_groupByProcess.Count < world.Processes.Count)
        {
            ProcessRef next = world.Processes[_groupByProcess.Count];
            if (!_groupsByName.TryGetValue(next.GroupName, out ProcessGroup? group))
            {
                _groupsByName.Add(next.GroupName, group = Create(next));
                _groups.Add(group);
            }

            group.Members.Add(next);
            _groupByProcess.Add(group);
        }

        return _groupByProcess[process.Index];
    }

    /// <summary>Returns the group whose processes have a name such as <c>pg.0</c>, or null.</summary>
    public ProcessGroup? Find(string name) =>
        world.Processes.FirstOrDefault(process => process.GroupName == name) is { } member
            ? Of(member)
            : null;

    /// <summary>Returns the groups of a component, as far as <see cref="Of"/> has found them.</summary>
    public IEnumerable<ProcessGroup> GroupsOf(string component) =>
        _groups.Where(group => group.Component == component);

    /// <inheritdoc cref="ComponentGraph.RootOf"/>
    public string RootOf(string component) => ComponentGraph.RootOf(components, component);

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
        string place =
            first.SidecarOf is not null ? $"the sidecar of {component}"
            : first.Shard is { } shard && isSharded(component) ? $"{component} shard {shard}"
            : component;
        return new ProcessGroup(
            component,
            place,
            ComponentGraph.Find(components, component)?.Kind.HoldsData == true
                && Links.ApplicationOf(first) is null
        )
        {
            IsShard = first.Shard is not null,
        };
    }
}
