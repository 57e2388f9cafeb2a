using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel.Nodes;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Setup;

namespace Simulation.Scenarios.Running;

/// <summary>Lists the workloads and components of a cell in request order, with the calls between them.</summary>
internal sealed class TopologyMembers
{
    private readonly List<TopologyMember> _members = [];
    private readonly List<TopologyCall> _calls = [];
    private readonly Dictionary<string, int> _componentIndexes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _workloadIndexes = new(StringComparer.Ordinal);
    private readonly Dictionary<int, int> _workloadByNode = [];
    private readonly Dictionary<string, Component> _deployed;

    public TopologyMembers(
        ScenarioCell cell,
        IReadOnlyList<Component> deployed,
        IEnumerable<Workload> workloads
    )
    {
        _deployed = deployed.ToDictionary(one => one.Name, StringComparer.Ordinal);
        HashSet<string> called =
        [
            .. cell.Workloads.SelectMany(workload => workload.Callees),
            .. cell.Components.SelectMany(component => component.Callees),
        ];
        bool Consumes(PlannedComponent component, string used) =>
            !called.Contains(component.Name)
            && component.Kind.RequiredApi(component.Options, used) == ClientLanguage.Messages;
        (string From, string To, bool IsDelivery)[] arrows =
        [
            .. from component in cell.Components
            from used in component.Callees.Distinct()
            select Consumes(component, used) ? (used, component.Name, true) : (component.Name, used, false),
        ];
        ILookup<string, string> next = arrows.ToLookup(arrow => arrow.From, arrow => arrow.To);
        Workload[] running = [.. workloads];
        foreach ((int number, WorkloadOptions workload) in cell.Workloads.Index())
        {
            int index = AddWorkload(cell, number, running.ElementAtOrDefault(number));
            foreach (string target in workload.Callees.Append(workload.Guards).OfType<string>().Distinct())
            {
                AddFrom(target, cell, next);
                _calls.Add(new TopologyCall(index, _componentIndexes[target], CallRole.Request));
            }
        }

        int onRequestPathCount = _members.Count;
        foreach (PlannedComponent component in cell.Components.OrderBy(one => called.Contains(one.Name)))
        {
            AddFrom(component.Name, cell, next);
        }

        foreach ((string from, string to, bool isDelivery) in arrows)
        {
            PlannedComponent source = ComponentGraph.Find(cell.Components, from)!;
            bool isControl =
                _componentIndexes[from] >= onRequestPathCount
                && !source.Kind.HoldsData
                && !source.Kind.UsesClient(source.Options, to);
            CallRole role = isControl ? CallRole.Control : CallRole.Request;
            _calls.Add(
                new(_componentIndexes[from], _componentIndexes[to], isDelivery ? CallRole.Delivery : role)
            );
        }
    }

    public IReadOnlyList<TopologyMember> All => _members;

    public IReadOnlyList<TopologyCall> Calls => _calls;

    /// <summary>Returns the index of the workload or component that a process belongs to, or null.</summary>
    public int? Of(ProcessRef process) =>
        process.Node.IsClient
            ? (_workloadByNode.TryGetValue(process.Node.Index, out int index) ? index : null)
        : process.Owner is { } owner ? FindComponent(owner.Component)
        : null;

    /// <summary>Returns the deployed component of a member, or null for a workload.</summary>
    public Component? ComponentAt(int member) =>
        _members[member].Role == MemberRole.Clients
            ? null
            : _deployed.GetValueOrDefault(_members[member].Name);

    /// <summary>Returns the index of a component, or null if the name is unknown.</summary>
    public int? FindComponent(string name) =>
        _componentIndexes.TryGetValue(name, out int index) ? index : null;

    /// <summary>Returns the index of a workload, or null if the name is unknown.</summary>
    public int? FindWorkload(string name) => _workloadIndexes.TryGetValue(name, out int index) ? index : null;

    /// <summary>Returns the members with their facts.</summary>
    /// <param name="layouts">The replica groups of each deployed component.</param>
    public TopologyMember[] Describe(ScenarioCell cell, IReadOnlyDictionary<string, ShardLayout[]> layouts) =>
        [
            .. _members.Select(member =>
                member.Role == MemberRole.Clients
                    ? member
                    : new ComponentFacts(
                        cell,
                        ComponentGraph.Find(cell.Components, member.Name)!,
                        layouts
                    ).AddTo(member)
            ),
        ];

    private int AddWorkload(ScenarioCell cell, int number, Workload? running)
    {
        WorkloadOptions workload = cell.Workloads[number];
        int index = _workloadIndexes[workload.Name] = _members.Count;
        foreach (ProcessRef client in running?.Clients ?? [])
        {
            _workloadByNode[client.Node.Index] = index;
        }

        _members.Add(
            new TopologyMember(
                workload.Name,
                workload.Run is null ? workload.Kind : ScriptReader.Key,
                MemberRole.Clients,
                ""
            )
            {
                Facts = WorkloadFacts.Of(cell, number, running),
            }
        );
        return index;
    }

    /// <summary>Adds a component and those that it leads to, depth first.</summary>
    private void AddFrom(string start, ScenarioCell cell, ILookup<string, string> next)
    {
        Stack<string> pending = new([start]);
        while (pending.TryPop(out string? name))
        {
            if (!_componentIndexes.TryAdd(name, _members.Count))
            {
                continue;
            }

            (_, ComponentKind kind, object options) = ComponentGraph.Find(cell.Components, name)!;
            MemberRole role = kind.HoldsData ? MemberRole.Stateful : MemberRole.Stateless;
            _members.Add(
                new TopologyMember(
                    name,
                    kind.Name,
                    role,
                    _deployed.GetValueOrDefault(name)?.Description ?? ""
                )
                {
                    Title = (options as IKeyStoreOptions)?.Product?.Name ?? kind.Name,
                }
            );
            foreach (string target in next[name].Reverse())
            {
                pending.Push(target);
            }
        }
    }
}
