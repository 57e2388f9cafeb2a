using System.ComponentModel;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;

namespace Simulation.Components.Services;

/// <summary>The options of a worker pool.</summary>
internal sealed record StationOptions
{
    /// <summary>The number of jobs that can be served concurrently.</summary>
    public int Workers { get; init; } = 1;

    /// <summary>The service time of one job on a healthy node, in nanoseconds.</summary>
    public Distribution ServiceTime { get; init; } = Distribution.Constant(0);

    /// <summary>Whether a worker stays occupied after its service time, until it is explicitly released.</summary>
    public bool HoldsWorkers { get; init; }

    /// <summary>The queue for jobs that arrive while all workers are busy.</summary>
    public QueueOptions Queue { get; init; } = new();
}

/// <summary>The request queue options under <c>queue:</c>.</summary>
[DefaultProperty(nameof(Limit))]
internal sealed record QueueOptions
{
    [Option(
        "The maximum number of requests that can wait for a worker. If off, the queue is unbounded.",
        Min = "0"
    )]
    [Decision("10", "100", IsMain = true, Alternative = "100", AlternativeNeeds = ["workers", "capacity"])]
    public int? Limit { get; init; }

    [Option(
        "The overflow policy of a full queue. 'reject' refuses the new request, and 'shed' drops the oldest."
    )]
    [Decision]
    public WhenFull WhenFull { get; init; } = WhenFull.Reject;
}

/// <summary>The overflow policy of a full queue.</summary>
internal enum WhenFull
{
    /// <summary>Rejects the new job.</summary>
    Reject,

    /// <summary>Accepts the new job and drops the oldest queued one.</summary>
    Shed,
}
