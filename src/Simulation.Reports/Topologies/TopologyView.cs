using Simulation.Results.Running;

namespace Simulation.Reports.Topologies;

/// <summary>The part of a topology that fits into a diagram.</summary>
internal sealed class TopologyView
{
    private const int MembersMax = 48;
    private const int CallsMax = 120;

    public TopologyView(TopologyOutcome topology)
    {
        Topology = topology;
        Members = [.. topology.Members.Take(MembersMax)];
        Calls = [.. topology.Calls.Where(call => Math.Max(call.From, call.To) < MembersMax).Take(CallsMax)];
    }

    public TopologyOutcome Topology { get; }

    /// <summary>The members that are drawn. They have the same indexes as in <see cref="Topology"/>.</summary>
    public IReadOnlyList<TopologyMember> Members { get; }

    /// <summary>The calls that are drawn.</summary>
    public IReadOnlyList<TopologyCall> Calls { get; }

    /// <summary>A sentence that counts what is not drawn, or an empty string if everything is drawn.</summary>
    public string Omitted
    {
        get
        {
            (int Count, string Noun)[] counts =
            [
                (Topology.Members.Count - Members.Count, "component"),
                (Topology.Calls.Count - Calls.Count, "call"),
            ];
            string list = string.Join(
                ", ",
                counts.Where(one => one.Count > 0).Select(one => Figures.Some(one.Count, one.Noun))
            );
            return list.Length == 0 ? "" : $"Not drawn: {list}.";
        }
    }

    /// <summary>Returns a comma-separated list of the first few items, followed by the number of the others.</summary>
    public static string List(IEnumerable<string> items, int countMax)
    {
        string[] all = [.. items];
        string rest = all.Length > countMax ? $" and {Figures.Count(all.Length - countMax)} more" : "";
        return string.Join(", ", all.Take(countMax)) + rest;
    }

    /// <summary>Returns the CSS class of a member's role.</summary>
    public static string StyleOf(MemberRole role) =>
        role switch
        {
            MemberRole.Clients => "clients",
            MemberRole.Stateful => "stateful",
            _ => "stateless",
        };

    /// <summary>Returns the number of replicas or clients with which a member started.</summary>
    public int InitialCountOf(int member) =>
        Topology
            .Units.Where(unit => unit.Member == member)
            .GroupBy(unit => unit.States[0].Time, unit => unit.States[0].Total)
            .MinBy(counts => counts.Key)
            ?.Sum()
        ?? 0;
}
