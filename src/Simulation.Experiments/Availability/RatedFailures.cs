using Simulation.Experiments.Invocation;
using Simulation.Experiments.Surveys;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Reports;
using Simulation.Reports.Surveys;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Availability;

/// <summary>A fault with its rate and repair time.</summary>
/// <param name="Fault">The fault.</param>
/// <param name="Entry">The key of the entry that gives the rate.</param>
/// <param name="Injected">The fault that is simulated for it. Faults that stop the same servers share one.</param>
internal sealed record RatedFailure(
    SingleFault Fault,
    string Entry,
    double PerYear,
    SimDuration Repair,
    SingleFault Injected
)
{
    /// <summary>The fault whose measurement as a single failure applies, which may be that of a similar node.</summary>
    public SingleFault Measured { get; init; } = Injected;

    /// <summary>The servers in the fault's place. Empty for the fault of a component.</summary>
    public IReadOnlySet<string> Nodes { get; init; } = new HashSet<string>(StringComparer.Ordinal);

    /// <summary>The components that the fault hits, and their replicas' roles as <c>component role</c>.</summary>
    public IReadOnlySet<string> Tenants { get; init; } = new HashSet<string>(StringComparer.Ordinal);

    /// <summary>Whether no server is left that could end the outage.</summary>
    public bool StopsEverything { get; init; }

    /// <summary>Whether it hits every replica of a component, whose callers may notice that only later.</summary>
    public bool StopsComponent { get; init; }

    /// <summary>Whether the fault is a planned restart.</summary>
    public bool IsPlanned => Fault.Failure?.Mode == PlaceFailure.Restarted;

    /// <summary>Returns whether this failure stops every server that another one stops.</summary>
    public bool Covers(RatedFailure other) =>
        Fault.IsPermanent && (other.Fault.IsPermanent || other.IsPlanned) && Nodes.IsSupersetOf(other.Nodes);
}

/// <summary>Matches the rates under <c>availability</c> with the faults of one matrix cell.</summary>
internal sealed class RatedFailures
{
    /// <summary>The number of nodes up to which each is simulated, instead of one for each set of roles.</summary>
    private const int SeparateNodesMax = 16;

    /// <summary>Limits the pairs that the model adds up.</summary>
    private const int FailuresMax = 1_000;

    private readonly ScenarioCell _cell;
    private readonly ReplicaCensus _census;
    private readonly AvailabilityOptions _options;
    private readonly (string Name, Place Place)[] _nodes;
    private readonly (string Name, Place Place)[] _servers;

    /// <summary>The nodes that components add outside the topology, such as a control plane.</summary>
    private readonly string[] _addedNodes;

    private readonly Dictionary<string, SingleFault> _injectedByEffect = new(StringComparer.Ordinal);

    /// <summary>Matches the rates.</summary>
    /// <param name="rows">The survey's rows of the cell.</param>
    public RatedFailures(
        SurveyPlan plan,
        ReplicaCensus census,
        FaultFilter filter,
        IReadOnlyList<SurveyRow> rows
    )
    {
        (_cell, _census, _options) = (plan.Cell, census, plan.Cell.Options.Availability!);
        _nodes = [.. TopologyBuilder.NodesOf(_cell.Options.Topology)];
        _servers = [.. _nodes.Where(node => census.IsUsed(node.Name))];
        _addedNodes = [.. census.UsedNodes.Except(_nodes.Select(node => node.Name), StringComparer.Ordinal)];
        (SingleFault Fault, SingleFault Twin)[] candidates = CandidatesOf(plan, census);
        SingleFault[] all = [.. candidates.Select(one => one.Fault)];
        foreach ((SingleFault fault, SingleFault twin) in candidates)
        {
            SurveyRow? row = rows.FirstOrDefault(one => one.Fault == fault.Id);
            if (row?.Status != RowStatus.Measured && CutsNothing(fault))
            {
                continue;
            }

            if (RatedRows.EntryOf(fault, _options) is not { } entry)
            {
                Unrated.Add(fault.Kind);
            }
            else
            {
                Counts[entry.Key] = Counts.GetValueOrDefault(entry.Key) + 1;
                Add(
                    fault,
                    twin,
                    entry,
                    filter.Includes(fault, all) ? GapOf(row) : "left out by --fault or --skip"
                );
            }
        }

        Unrated.AddRange(_addedNodes.Select(node => $"added node {node}"));
        CheckEntries([.. all.Select(fault => fault.Id)]);
    }

    /// <summary>The failures to measure.</summary>
    public List<RatedFailure> Failures { get; } = [];

    /// <summary>The number of faults to which each entry applies.</summary>
    public Dictionary<string, int> Counts { get; } = new(StringComparer.Ordinal);

    /// <summary>The kinds and rows that have no rate, with repetitions.</summary>
    public List<string> Unrated { get; } = [];

    /// <summary>The entries that cannot occur in this design.</summary>
    public List<string> Inapplicable { get; } = [];

    /// <summary>The entries that name no row of this design, each with advice.</summary>
    public Dictionary<string, string> Unmatched { get; } = new(StringComparer.Ordinal);

    /// <summary>What has a rate but cannot be measured.</summary>
    public List<YearlyGap> Gaps { get; } = [];

    private static string? GapOf(SurveyRow? row) =>
        row?.Status switch
        {
            null or RowStatus.Measured => null,
            RowStatus.NotRun => "did not run",
            _ => string.Join("; ", row.Notes),
        };

    /// <summary>Returns every fault that can have a rate, each with the fault that is measured for it.</summary>
    private (SingleFault Fault, SingleFault Twin)[] CandidatesOf(SurveyPlan plan, ReplicaCensus census)
    {
        Func<string, string, SingleFault>[] modes = [PlaceFaults.OfNode, RatedRows.RestartOf];
        IEnumerable<(SingleFault Fault, SingleFault Twin)> ofNodes =
            from alike in RatedRows.NodeGroups(_cell, census)
            from mode in modes
            from node in alike.Nodes
            select (
                mode(node, alike.Tenants),
                mode(_servers.Length > SeparateNodesMax ? alike.Nodes[0] : node, alike.Tenants)
            );
        IEnumerable<SingleFault> others = SingleFault
            .AllOf(_cell, census, plan.Settings.AddedTime)
            .Concat(RatedRows.OfPlaces(_cell, census));
        return
        [
            .. ofNodes
                .Concat(others.Select(fault => (Fault: fault, Twin: fault)))
                .DistinctBy(one => one.Fault.Id, StringComparer.Ordinal),
        ];
    }

    private void Add(
        SingleFault fault,
        SingleFault twin,
        KeyValuePair<string, FailureRateOptions> entry,
        string? gap
    )
    {
        if (entry.Value.Rate.PerYear == 0)
        {
            return;
        }

        if (gap is not null || Failures.Count == FailuresMax)
        {
            Gaps.Add(new(fault.Id, gap ?? $"at most {Figures.Count(FailuresMax)} failures are counted"));
            return;
        }

        HashSet<string> nodes = ServersOf(fault);
        Failures.Add(
            new(
                fault,
                entry.Key,
                (double)entry.Value.Rate.PerYear,
                entry.Value.Repair.GetValueOrDefault(),
                InjectedFor(fault)
            )
            {
                Measured = InjectedFor(twin),
                Nodes = nodes,
                Tenants = TenantsOf(fault, nodes),
                StopsComponent = _cell.Components.Any(component =>
                    _census.Of(component.Name) is [_, ..] replicas
                    && (
                        replicas.All(replica => nodes.Contains(replica.Node))
                        || (
                            fault.StopsAllReplicas
                            && fault.Injected.Any(one => one.Component == component.Name)
                        )
                    )
                ),
                StopsEverything =
                    fault.IsPermanent && _addedNodes.Length == 0 && nodes.Count == _servers.Length,
            }
        );
    }

    private HashSet<string> ServersOf(SingleFault fault) =>
        [.. _servers.Where(node => fault.Failure?.Includes(node) == true).Select(node => node.Name)];

    private HashSet<string> TenantsOf(SingleFault fault, HashSet<string> nodes)
    {
        (string Component, CensusEntry Replica)[] hit =
        [
            .. from component in _cell.Components
            from replica in _census.Of(component.Name) ?? []
            where nodes.Contains(replica.Node) || fault.Injected.Any(one => one.Component == component.Name)
            select (component.Name, replica),
        ];
        return
        [
            .. hit.SelectMany(one =>
                one.Replica.Roles.Select(role => $"{one.Component} {role}").Append(one.Component)
            ),
            .. nodes
                .Except(hit.Select(one => one.Replica.Node), StringComparer.Ordinal)
                .Take(1)
                .Select(_ => RatedRows.Supporting),
        ];
    }

    private SingleFault InjectedFor(SingleFault fault)
    {
        string effect =
            fault.IsPermanent && _addedNodes.Length == 0
                ? string.Join('\n', ServersOf(fault).Order(StringComparer.Ordinal))
                : fault.Keys;
        _injectedByEffect.TryAdd(effect, fault);
        return _injectedByEffect[effect];
    }

    /// <summary>Returns whether a fault cuts off a place with nothing on the other side.</summary>
    private bool CutsNothing(SingleFault fault) =>
        fault.Failure is { Mode: PlaceFailure.CutOff } cut
        && _servers.All(cut.Includes)
        && (
            cut.Level == "zone"
            || ClientRegions()
                .All(region => _nodes.Any(node => node.Place.Region == region && cut.Includes(node)))
        );

    private IEnumerable<string> ClientRegions() =>
        _cell.Workloads.SelectMany(workload =>
            workload.Clients.Count > 0
                ? workload.Clients.Select(group =>
                    TopologyBuilder.ClientPlace(_cell.Options.Topology, group.Key).Region
                )
                : _cell.Options.Topology.Regions.Select(region => region.Key)
        );

    /// <summary>Accounts for each entry that matches no fault, or only some of the servers.</summary>
    private void CheckEntries(string[] ids)
    {
        foreach ((string name, FailureRateOptions entry) in _options.Failures)
        {
            string? level = AvailabilityOptions
                .Kinds.Where(one => one.Kind == name)
                .Select(one => one.Level)
                .FirstOrDefault();
            bool occurs = entry.Rate.PerYear > 0;
            bool isUnused = !Counts.ContainsKey(name);
            PlaceFailure? place =
                PlaceFailure.Parse(name) is { } named && _nodes.Any(named.Includes) ? named : null;
            if ((level ?? place?.Level) is { } known && GapAt(known) is { } gap)
            {
                Gaps.AddRange(occurs ? [new(name, gap)] : []);
            }
            else if (isUnused && (level is not null || (place is not null && CannotOccur(place))))
            {
                Inapplicable.AddRange(occurs ? [name] : []);
            }
            else if (isUnused)
            {
                string advice = Likeness.Nearest(name, ids) is { } nearest
                    ? $"did you mean {nearest}?"
                    : "use an id from 'simlab survey --list'";
                Unmatched[name] = advice;
                Gaps.AddRange(
                    occurs ? [new(name, $"has a rate, but the survey has no such row; {advice}")] : []
                );
            }
        }
    }

    /// <summary>Returns whether a place has no server, or has all servers and is not lost.</summary>
    private bool CannotOccur(PlaceFailure place) =>
        !_servers.Any(place.Includes) || (place.Mode != PlaceFailure.Lost && _servers.All(place.Includes));

    /// <summary>Returns why some servers are in no place of a level, or null if all are in one.</summary>
    private string? GapAt(string level) =>
        level switch
        {
            "node" when _cell.IsImported() => "an imported scenario has no node rows",
            "zone" when _servers.Where(node => node.Place.Zone.Length == 0).ToList() is [var node, ..] =>
                $"has a rate, but region {node.Place.Region} has no 'zones' in the topology",
            "cloud" when _servers.Where(node => node.Place.Cloud.Length == 0).ToList() is [var node, ..] =>
                $"has a rate, but region {node.Place.Region} has no 'cloud' in the topology",
            _ => null,
        };
}
