using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using static Simulation.Reports.Playbacks.CompactJson;
using static Simulation.Reports.Playbacks.PlaybackClock;

namespace Simulation.Reports.Playbacks;

/// <summary>
/// Writes the nodes, replicas, leaders and faults of a playback. The clients of a workload in one region become one
/// node, so the playback has its own node numbers.
/// </summary>
internal sealed class StageJson
{
    private const int FaultsMax = 300;

    private readonly TopologyOutcome _topology;
    private readonly PlaybackClock _clock;

    /// <summary>The nodes of the run that each node of the playback represents.</summary>
    private readonly int[][] _nodes;
    private readonly Dictionary<int, int> _numbers;

    public StageJson(TopologyOutcome topology, PlaybackClock clock)
    {
        (_topology, _clock) = (topology, clock);
        _nodes =
        [
            .. from node in topology.Nodes.Index() where !node.Item.IsClient select new[] { node.Index },
            .. from unit in topology.Units
            where topology.Nodes[unit.Node].IsClient
            group unit.Node by (unit.Member, topology.Nodes[unit.Node].Place?.Region) into clients
            select clients.ToArray(),
        ];
        _numbers = _nodes.SelectMany((nodes, number) => nodes.Select(node => (node, number))).ToDictionary();
    }

    /// <summary>Returns the playback's number for a node of the run, or null if it is not drawn.</summary>
    public int? NumberOf(int? node) =>
        node is { } known && _numbers.TryGetValue(known, out int number) ? number : null;

    public void AddTo(JsonMap playback, IEnumerable<LeaderTerm> terms, FaultPeriod[] faults)
    {
        // If there are too many activations, each fault keeps its first ones.
        FaultPeriod[] omitted =
        [
            .. faults
                .GroupBy(one => one.Fault.Id, StringComparer.Ordinal)
                .SelectMany(same => same.Index())
                .OrderBy(one => one.Index)
                .Skip(FaultsMax)
                .Select(one => one.Item),
        ];
        playback
            .With("nodes", _nodes.Select(nodes => ToJson(_topology.Nodes[nodes[0]])))
            .With("members", _topology.Members.Select(ToJson))
            .With("calls", _topology.Calls.Select(call => Tuple(call.From, call.To, NameOf(call.Role))))
            .With(
                "units",
                _topology
                    .Units.DistinctBy(unit => (unit.Member, unit.Shard, NumberOf(unit.Node)))
                    .Select(ToJson)
            )
            .With(
                "groups",
                terms
                    .Where(term => term.Start < _clock.End)
                    .GroupBy(term => (term.Group, term.Partition))
                    .Select(group => ToJson([.. group]))
            )
            .With(
                "faults",
                faults.Except<FaultPeriod>(omitted, ReferenceEqualityComparer.Instance).Select(ToJson)
            )
            .With(
                "faultsOmittedFrom",
                omitted.Length > 0 ? Milliseconds(omitted.Min(one => one.Start)) : null
            );
    }

    private static JsonMap ToJson(TopologyMember member) =>
        new JsonMap()
            .With("name", member.Name)
            .With("kind", member.Kind)
            .With("role", NameOf(member.Role))
            .With("leader", member.LeaderRole)
            .With("facts", SystemLines.Describe(member));

    /// <summary>Returns a state without the zeros at its end.</summary>
    private static object?[] ToJson(UnitState state)
    {
        int[] rest = [state.Down, state.Paused, state.IsStarting ? 1 : 0];
        return
        [
            Milliseconds(state.Time),
            state.Total,
            .. rest[..(Array.FindLastIndex(rest, value => value > 0) + 1)],
        ];
    }

    private JsonMap ToJson(TopologyNode node) =>
        new JsonMap()
            .With("name", node.IsClient ? "" : node.Name)
            .WithOnly(node.Place?.Cloud.Length > 0, "cloud", node.Place?.Cloud)
            .With("region", node.Place?.Region ?? "")
            .WithOnly(node.Place?.Zone.Length > 0, "zone", node.Place?.Zone)
            .WithOnly(
                node.Outages.Count > 0,
                "outages",
                Thin(node.Outages, one => one.Start)
                    .Select(one => Tuple(Milliseconds(one.Start), _clock.EndOf(one.End)))
            );

    private object?[] ToJson(TopologyUnit unit) =>
        [unit.Member, unit.Shard, NumberOf(unit.Node), Thin(unit.States, state => state.Time).Select(ToJson)];

    private JsonMap ToJson(LeaderTerm[] terms) =>
        new JsonMap()
            .With("label", terms[0].Title)
            .With("component", terms[0].Component)
            .With("shard", terms[0].Shard)
            .With(
                "terms",
                from term in terms
                where NumberOf(term.Node) is not null
                where
                    terms.Length <= _clock.StepCount
                    || term.End >= _clock.EndOfStep(_clock.StepOf(term.Start))
                select Tuple(Milliseconds(term.Start), _clock.EndOf(term.End), NumberOf(term.Node))
            );

    private JsonMap ToJson(FaultPeriod fault) =>
        new JsonMap()
            .With("id", fault.Fault.Id)
            .With("kind", fault.Fault.Kind)
            .With("start", Milliseconds(fault.Start))
            .With("end", _clock.EndOf(fault.End))
            .With("nodes", Covered(fault.NeedsMark ? fault.Hit.Nodes : []))
            .With("members", (fault.NeedsMark ? fault.Hit.Members : []).Cast<object?>())
            .With(
                "links",
                fault.Hit.Links.Select(link =>
                    Tuple(Covered(link.From), Covered(link.To), link.IsCut, link.IsOneWay)
                )
            );

    /// <summary>Returns the playback's nodes that lie entirely within some nodes of the run.</summary>
    private IEnumerable<object?> Covered(IEnumerable<int> nodes) =>
        from same in nodes.CountBy(node => NumberOf(node) ?? -1)
        where same.Key >= 0 && same.Value == _nodes[same.Key].Length
        orderby same.Key
        select (object?)same.Key;

    /// <summary>Returns the changes within the run, or only the last of each step if there are many.</summary>
    private IEnumerable<T> Thin<T>(IReadOnlyList<T> changes, Func<T, SimTime> timeOf) =>
        from change in changes
        let time = timeOf(change)
        where time <= _clock.End
        group change by changes.Count > _clock.StepCount ? _clock.StepOf(time) : Milliseconds(time) into same
        select same.Last();
}
