using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Kernel.Nodes;

/// <summary>Something with a limited throughput that work can queue for, such as a worker pool or a link.</summary>
/// <param name="Kind">The name in reports, such as <c>workers</c>.</param>
/// <param name="Setting">The scenario key that determines the throughput.</param>
/// <param name="Read">Returns the current totals, without affecting the run.</param>
internal sealed record Resource(string Kind, string Setting, Func<ResourceReading> Read)
{
    private readonly int _incarnation;

    /// <summary>The number of jobs that can be served at once, or 0 if the resource has only a queue.</summary>
    public double Size { get; init; } = 1;

    /// <summary>The process that owns the resource, or null if it belongs to the topology.</summary>
    public ProcessRef? Process
    {
        get;
        init => (field, _incarnation) = (value, value?.Incarnation ?? 0);
    }

    /// <summary>The node that the resource is a part of, or null for a link or a resource of a process.</summary>
    public Node? Node { get; init; }

    /// <summary>The pairs of locations that share a link, or null for any other resource.</summary>
    public IReadOnlyList<(Place Source, Place Target)>? Link { get; init; }

    /// <summary>The throughput of a resource that is limited in bytes, or null.</summary>
    public Bandwidth? Bandwidth { get; init; }

    /// <summary>Returns whether another resource has reported all of this one's work so far.</summary>
    public Func<bool>? IsDuplicate { get; init; }

    /// <summary>Whether the resource is measured now. The incarnation that created it must be running.</summary>
    public bool IsLive =>
        Process is null
            ? IsDuplicate?.Invoke() != true
            : Process.IsAlive && Process.Incarnation == _incarnation;

    /// <summary>The component's name, or null for the component that deployed <see cref="Process"/>.</summary>
    public string? Component { get; init; }

    /// <summary>The name of the component that owns the resource, or null for a node or link.</summary>
    public string? Owner => Component ?? Process?.Owner?.Component;

    /// <summary>The words before the owner's name in messages, such as <c>the disk of </c>.</summary>
    public string KindPrefix =>
        Link is not null ? "the link from "
        : Kind == "capacity" ? ""
        : $"the {Kind} of ";

    /// <summary>The node, shard or link, or null for <see cref="Node"/> or the node of the process.</summary>
    public string? Location { get; init; }

    /// <summary>Returns the only shard that uses the resource, or null if there is none or several.</summary>
    public Func<string?>? Shard { get; init; }

    /// <summary>The shard that owns the resource if its process serves several, and otherwise null.</summary>
    public int? OwningShard { get; init; }

    /// <summary>Whether other resources, such as workers, stay busy while they wait for this one.</summary>
    public bool DelaysWorkers { get; init; }
}

/// <summary>The totals of a <see cref="Resource"/> since it was created.</summary>
/// <param name="BusyNanoseconds">The time for which its servers have been occupied, summed over the servers.</param>
/// <param name="Jobs">The number of jobs that it has accepted.</param>
/// <param name="Waiting">The number of jobs that are queued now.</param>
internal readonly record struct ResourceReading(double BusyNanoseconds, long Jobs, double Waiting)
{
    /// <summary>The part of the busy time that was spent waiting for other components.</summary>
    public double BlockedNanoseconds { get; init; }

    /// <summary>The number of jobs that have arrived, including those that were rejected.</summary>
    public double Offered { get; init; } = Jobs;

    /// <summary>The service time of all work that has arrived. Only a FIFO server records it.</summary>
    public double OfferedNanoseconds { get; init; }

    /// <summary>The I/O operations of all jobs that have arrived. Only a data disk records them.</summary>
    public double Operations { get; init; }

    /// <summary>The number of jobs that it has started to serve.</summary>
    public double Started { get; init; } = Jobs - Waiting;

    /// <summary>Returns the reading of a FIFO server that has the given amount of submitted work left.</summary>
    public static ResourceReading Of(WorkTotal submitted, SimDuration backlog)
    {
        double left = Math.Clamp(backlog.Nanoseconds, 0, submitted.Nanoseconds);
        double waiting = left == 0 ? 0 : left / submitted.Nanoseconds * submitted.Jobs;
        return new(submitted.Nanoseconds - left, submitted.Jobs, waiting)
        {
            OfferedNanoseconds = submitted.Nanoseconds,
        };
    }
}
