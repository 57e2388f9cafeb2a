using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>A period in which one node acted as the leader or primary of a replica group.</summary>
/// <param name="Group">The name that the group's processes share, such as <c>db.1</c>.</param>
/// <param name="Partition">The partition of a topic, or null.</param>
/// <param name="Node">The node's number.</param>
/// <param name="End">The end, or <see cref="SimTime.MaxValue"/> if the node still led at the end of the run.</param>
internal sealed record LeaderTerm(
    string Component,
    string Group,
    int? Partition,
    int Node,
    SimTime Start,
    SimTime End
)
{
    /// <summary>The number of the shard, or null if the group is not one.</summary>
    public int? Shard { get; init; }

    /// <summary>The name of the replica group in reports.</summary>
    public string Title => Partition is null ? Group : $"{Group} partition {Partition}";

    /// <summary>Returns the parts of some terms that lie in a period.</summary>
    public static IEnumerable<LeaderTerm> Within(IEnumerable<LeaderTerm> terms, SimTime start, SimTime end) =>
        from term in terms
        where term.Start < end && term.End > start
        select term with
        {
            Start = term.Start > start ? term.Start : start,
            End = term.End < end ? term.End : end,
        };

    /// <summary>Returns the part of each term in which an earlier leader of its group still had the role.</summary>
    /// <param name="terms">The terms, in the order of their start.</param>
    public static IEnumerable<LeaderTerm> Overlaps(IEnumerable<LeaderTerm> terms)
    {
        Dictionary<(string, int?), SimTime> lastEnds = [];
        foreach (LeaderTerm term in terms)
        {
            SimTime last = lastEnds.GetValueOrDefault((term.Group, term.Partition));
            if (last > term.Start)
            {
                yield return last < term.End ? term with { End = last } : term;
            }

            lastEnds[(term.Group, term.Partition)] = last > term.End ? last : term.End;
        }
    }

    public bool Includes(SimTime time) => Start <= time && time <= End;
}
