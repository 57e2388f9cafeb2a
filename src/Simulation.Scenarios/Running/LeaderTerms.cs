using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Turns the changes of leadership into periods.</summary>
internal static class LeaderTerms
{
    /// <summary>Returns the terms in the order of their start.</summary>
    public static List<LeaderTerm> Of(IEnumerable<LeaderChange> changes)
    {
        List<LeaderTerm> terms = [];
        Dictionary<(int Process, int? Partition), int> open = [];
        foreach (LeaderChange change in changes)
        {
            (SimTime time, ProcessRef process, bool leads) = change;
            if (leads)
            {
                open[(process.Index, change.Partition)] = terms.Count;
                terms.Add(
                    new(
                        process.Owner?.Component ?? "",
                        process.GroupName,
                        change.Partition,
                        process.Node.Index,
                        time,
                        SimTime.MaxValue
                    )
                    {
                        Shard = process.Shard,
                    }
                );
            }
            else if (open.Remove((process.Index, change.Partition), out int index))
            {
                terms[index] = terms[index] with { End = time };
            }
        }

        return terms;
    }
}
