using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>A call to a replica group during an interval.</summary>
/// <param name="Caller">The calling process.</param>
/// <param name="Target">The called process, or null if it is not known.</param>
/// <param name="Group">The group that serves the request, which may be behind the called process.</param>
/// <param name="Partition">The partition of a topic, or null.</param>
/// <param name="From">The start of the interval.</param>
/// <param name="To">The end of the interval.</param>
internal readonly record struct GroupCall(
    ProcessRef Caller,
    ProcessRef? Target,
    ProcessGroup Group,
    int? Partition,
    SimTime From,
    SimTime To
)
{
    /// <summary>The group's name in reports, with the partition.</summary>
    public string Place =>
        Partition is { } partition
            ? FormattableString.Invariant($"{Group.Place} partition {partition}")
            : Group.Place;

    /// <summary>The members that hold the called partition, or the whole group if there is no partition.</summary>
    public List<ProcessRef> Replicas =>
        Partition is { } partition ? Group.ReplicasOf(partition) : Group.Members;

    /// <summary>Returns a cause at the called group and partition.</summary>
    public Cause CauseOf(CauseVerb verb, string? state, FailureReason? error = null)
    {
        Cause cause = Group.CauseOf(verb, state, error);
        return Partition is { } partition ? cause with { Shard = $"partition {partition}" } : cause;
    }

    public SimTime Middle => From + (To - From) / 2;

    /// <summary>Returns the call that a wait stands for.</summary>
    public static GroupCall Of(WaitEntry entry, ProcessGroup group, SimTime from, SimTime to) =>
        new(entry.At, entry.Kind == WaitKind.Attempt ? entry.Target : null, group, entry.Partition, from, to);
}
