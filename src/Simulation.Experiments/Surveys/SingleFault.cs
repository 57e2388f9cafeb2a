using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Reports.Surveys;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using static Simulation.Scenarios.Yaml.ScenarioDocument;

namespace Simulation.Experiments.Surveys;

/// <summary>One failure that a survey tries.</summary>
/// <param name="Id">The id, such as <c>store:slow</c> or <c>region:eu:lost</c>.</param>
/// <param name="Description">The failure in words.</param>
/// <param name="Keys">The keys of the entry in <c>faults:</c> in flow syntax, without its id and times.</param>
internal sealed record SingleFault(string Id, string Description, string Keys)
{
    /// <summary>The baseline, in which nothing fails.</summary>
    public static SingleFault None { get; } = new("none", "no fault (baseline)", "");

    /// <summary>The further ids that select the fault. Reports show only <see cref="Id"/>.</summary>
    public IReadOnlyList<string> Aliases { get; init; } = [];

    /// <summary>The component that fails, or null for a node, zone, region or cloud.</summary>
    public string? Component { get; init; }

    /// <summary>The node, zone, region or cloud that fails, or null for a component.</summary>
    public string? Place { get; init; }

    /// <summary>The node of the one replica that fails, or null if the fault names none.</summary>
    public string? Node { get; private init; }

    /// <summary>What happens to <see cref="Place"/>, or null for a component.</summary>
    public PlaceFailure? Failure { get; private init; }

    /// <summary>The kind of the failure of a place, and the id of any other.</summary>
    public string Kind => Failure?.Kind ?? Id;

    /// <summary>The part of the system that fails.</summary>
    public FaultScale Scale =>
        Keys.Length == 0 ? FaultScale.None
        : Whole is not null ? FaultScale.Whole
        : Failure?.Mode is PlaceFailure.CutOff or PlaceFailure.Partitioned ? FaultScale.CutOff
        : FaultScale.Part;

    /// <summary>What fails with all its replicas and how, or null for any other fault.</summary>
    public WholeFailure? Whole { get; private init; }

    /// <summary>Whether every replica of <see cref="Component"/> crashes or hangs.</summary>
    public bool StopsAllReplicas { get; private init; }

    /// <summary>The part of the component that fails, such as <c>relay</c>, or null for all of it.</summary>
    public string? Scope { get; init; }

    /// <summary>Whether callers have to wait for the failed target, instead of being refused.</summary>
    public bool MakesCallersWait { get; init; }

    /// <summary>Whether the failed nodes never return, so that data which only they hold is lost.</summary>
    public bool IsPermanent => Failure?.Mode == PlaceFailure.Lost;

    /// <summary>Whether processes end, instead of hanging, slowing down or being cut off.</summary>
    public bool EndsProcesses =>
        Failure is null
            ? Component is not null && !MakesCallersWait
            : Failure.Mode is PlaceFailure.Lost or PlaceFailure.Restarted;

    /// <summary>Whether the fault adds time to each request.</summary>
    public bool IsSlow { get; init; }

    /// <summary>The stores whose arbiter is <see cref="Component"/>.</summary>
    private IReadOnlyList<string> Arbitrated { get; init; } = [];

    /// <summary>The faults to inject: this one, or one for each component on the failed servers.</summary>
    public IReadOnlyList<SingleFault> Injected
    {
        get => field ?? [this, .. Arbitrated.Select(OfArbiterOf)];
        private init;
    }

    /// <summary>Returns the failure of all replicas of a component.</summary>
    public static SingleFault Down(string component) =>
        new(
            $"{component}:down",
            $"{component} crashes and refuses requests",
            $"inject: crash, service: {Quote(component)}"
        )
        {
            Component = component,
            StopsAllReplicas = true,
            Whole = new(component, "down"),
        };

    /// <summary>Returns the failure of a place.</summary>
    public static SingleFault OfPlace(PlaceFailure failure, string description, string keys) =>
        new(failure.Id, description, keys)
        {
            Failure = failure,
            Place = failure.Name,
            MakesCallersWait = true,
        };

    /// <summary>Returns all single failures of a scenario.</summary>
    /// <param name="census">The replicas at the time when the faults start.</param>
    /// <param name="slow">The time that a slow component adds to each request.</param>
    public static IReadOnlyList<SingleFault> AllOf(ScenarioCell cell, ReplicaCensus census, SimDuration slow)
    {
        HashSet<string> nodes = [.. TopologyBuilder.NodesOf(cell.Options.Topology).Select(node => node.Name)];
        SingleFault[] faults =
        [
            .. cell.Components.SelectMany(component =>
                census.Of(component.Name) is { } replicas
                    ? OfWhole(component.Name, slow)
                        .Concat(OfReplicas(component.Name, replicas, nodes))
                        .Select(fault => fault.LimitedTo(component.Kind.FaultScope(component.Options)))
                        .Select(fault =>
                            fault.IsSlow
                                ? fault
                                : fault with
                                {
                                    Arbitrated = StoresArbitratedBy(component.Name, cell),
                                }
                        )
                    : []
            ),
            .. cell.Components.SelectMany(component => OfArbiter(component.Name, cell, census)),
            .. PartsByServer(cell, census).SelectMany(parts => OfShared(parts, census, slow)),
            .. PlaceFaults.OfNodes(cell, census),
            .. PlaceFaults.Of(cell, census),
        ];
        return FaultAliases.Add(cell, [.. faults, .. RatedRows.Besides(faults, cell, census)]);
    }

    /// <summary>The id that selects the same replica at any time, although another may then be the busiest.</summary>
    public string PinnedId => Node is null ? Id : $"{Id}@{Node}";

    /// <summary>Returns the same failure of the replica on another node.</summary>
    public SingleFault MovedTo(string node) =>
        this with
        {
            Node = node,
            Keys = KeysOfReplica(Component!, MakesCallersWait, $"nodes: [{Quote(node)}], "),
        };

    private static string KeysOfReplica(string component, bool hangs, string selector) =>
        $"inject: {(hangs ? "pause" : "crash")}, service: {Quote(component)}, {selector}replicas: 1";

    /// <summary>Returns the failures of all members of a store's arbiter, unless that is a component.</summary>
    private static IEnumerable<SingleFault> OfArbiter(
        string store,
        ScenarioCell cell,
        ReplicaCensus census
    ) =>
        from hangs in (bool[])[false, true]
        where
            census.HasArbiter(store)
            && !cell.Options.Assumptions.Any(one =>
                one.Marks == AssumptionMark.Arbiter && Assumptions.ComponentOf(one, cell) == store
            )
        let mode = hangs ? "hung" : "down"
        select new SingleFault(
            $"{store}:arbiter-{mode}",
            $"every member of the arbiter of {store} {(hangs ? "stops responding" : "crashes")}",
            KeysOfArbiter(store, hangs)
        )
        {
            Component = store,
            MakesCallersWait = hangs,
            Whole = new($"{store}'s arbiter", mode, IsArbiter: true),
        };

    private static string KeysOfArbiter(string store, bool hangs) =>
        $"inject: {(hangs ? "pause" : "crash")}, service: {Quote(store)}, roles: [{ReplicaCensus.ArbiterRole}]";

    private static string[] StoresArbitratedBy(string component, ScenarioCell cell) =>
        [
            .. cell
                .Options.Assumptions.Where(one =>
                    one.Marks == AssumptionMark.Arbiter && one.Value == component
                )
                .Select(one => Assumptions.ComponentOf(one, cell)!)
                .Distinct(StringComparer.Ordinal),
        ];

    /// <summary>Returns the same failure of a store's arbiter, whose processes are separate in the model.</summary>
    private SingleFault OfArbiterOf(string store) =>
        new(
            $"{Id}:{store}",
            Description,
            KeysOfArbiter(store, MakesCallersWait) + (Node is null ? "" : $", nodes: [{Quote(Node)}]")
        )
        {
            Component = store,
            MakesCallersWait = MakesCallersWait,
        };

    /// <summary>Groups the running components that are marked as parts, under a name that no component has.</summary>
    private static IEnumerable<IGrouping<string, string>> PartsByServer(
        ScenarioCell cell,
        ReplicaCensus census
    ) =>
        from assumption in cell.Options.Assumptions
        where assumption.Marks == AssumptionMark.PartOf
        let part = Assumptions.ComponentOf(assumption, cell)!
        where census.Of(part) is not null
        group part by census.Of(assumption.Value!) is null ? assumption.Value! : $"{assumption.Value}:parts";

    /// <summary>Returns the failures of all servers that components share, and of the busiest one.</summary>
    private static IEnumerable<SingleFault> OfShared(
        IGrouping<string, string> parts,
        ReplicaCensus census,
        SimDuration slow
    )
    {
        string[] names = [.. parts.Distinct(StringComparer.Ordinal)];
        foreach ((int index, SingleFault whole) in OfWhole(parts.Key, slow).Index())
        {
            yield return whole with
            {
                Injected = [.. names.Select(part => OfWhole(part, slow).ElementAt(index))],
            };
        }

        string[] nodes =
        [
            .. names
                .SelectMany(part => census.Of(part)!)
                .GroupBy(replica => replica.Node, StringComparer.Ordinal)
                .OrderByDescending(replicas => replicas.Sum(replica => replica.ReceivedCount))
                .Select(replicas => replicas.Key),
        ];
        if (nodes is [var node, _, ..])
        {
            SingleFault OnNode(string name) =>
                Down(name) with
                {
                    Id = $"{name}:one-down",
                    Description = $"1 of {nodes.Length} replicas of {name}, on {node}, crashes",
                    Keys = $"{Down(name).Keys}, nodes: [{Quote(node)}]",
                    StopsAllReplicas = false,
                    Whole = null,
                };
            yield return OnNode(parts.Key) with
            {
                Injected =
                [
                    .. names.Where(part => census.Of(part)!.Any(one => one.Node == node)).Select(OnNode),
                ],
            };
        }
    }

    private SingleFault LimitedTo(string? scope) =>
        scope is null ? this : this with { Scope = scope, Description = $"{Description} ({scope} only)" };

    private static IEnumerable<SingleFault> OfWhole(string component, SimDuration slow)
    {
        SingleFault down = Down(component);
        string service = $"service: {Quote(component)}";
        yield return down;
        yield return down with
        {
            Id = $"{component}:hung",
            Description = $"{component} stops responding",
            Keys = $"inject: pause, {service}",
            Whole = new(component, "hung"),
            MakesCallersWait = true,
        };
        yield return down with
        {
            Id = $"{component}:slow",
            Description = $"{component} takes {slow} longer for each request",
            Keys = $"inject: slow-service, {service}, add: {slow}",
            IsSlow = true,
            Whole = new(component, "slow"),
            StopsAllReplicas = false,
            MakesCallersWait = true,
        };
    }

    /// <summary>
    /// Returns the failure of one ordinary replica, and of one replica with each other role. Each hits the busiest
    /// candidate, because the failure of an idle replica would prove nothing.
    /// </summary>
    private static IEnumerable<SingleFault> OfReplicas(
        string component,
        IReadOnlyList<CensusEntry> replicas,
        HashSet<string> nodes
    )
    {
        if (replicas.Count < 2)
        {
            yield break;
        }

        SingleFault Of(CensusEntry replica, string? role, bool hangs)
        {
            // A scenario cannot name the nodes that a component adds, such as a cluster's control plane.
            bool isNamed = nodes.Contains(replica.Node);
            string selector =
                isNamed ? $"nodes: [{Quote(replica.Node)}], "
                : role is null ? ""
                : $"roles: [{Quote(role)}], ";
            return new(
                $"{component}:{role ?? "one"}-{(hangs ? "hung" : "down")}",
                (role is null ? $"1 of {replicas.Count} replicas" : $"the {role}")
                    + $" of {component}{(isNamed ? $", on {replica.Node}," : "")} "
                    + (hangs ? "stops responding" : "crashes"),
                KeysOfReplica(component, hangs, selector)
            )
            {
                Component = component,
                Node = isNamed ? replica.Node : null,
                MakesCallersWait = hangs,
            };
        }

        CensusEntry[] busiest = [.. replicas.OrderByDescending(replica => replica.ReceivedCount)];
        CensusEntry ordinary = Array.Find(busiest, replica => replica.LeadingRole is null) ?? busiest[0];
        yield return Of(ordinary, role: null, hangs: false);

        HashSet<string> covered = [.. ordinary.Roles];
        if (
            Array.Find(busiest, replica => replica.LeadingRole is not null) is
            { LeadingRole: { } leading } leader
        )
        {
            covered.UnionWith(leader.Roles);
            yield return Of(leader, leading, hangs: false);
            yield return Of(leader, leading, hangs: true);
        }

        foreach (CensusEntry replica in busiest)
        {
            if (replica.Roles.FirstOrDefault(role => !covered.Contains(role)) is { } role)
            {
                covered.UnionWith(replica.Roles);
                yield return Of(replica, role, hangs: false);
            }
        }
    }
}
