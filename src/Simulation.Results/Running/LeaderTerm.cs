using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Running;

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
    public bool Includes(SimTime time) => Start <= time && time <= End;
}
