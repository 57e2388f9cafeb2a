using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.Components.Services;

/// <summary>
/// The metrics of a worker pool. Arrivals, jobs in the system and response times are measured independently, so
/// that they can be tested against Little's law.
/// </summary>
/// <remarks>
/// Source: Little, "A Proof for the Queuing Formula: L = lambda W", Operations Research 9(3), 1961.
/// </remarks>
internal sealed class StationMeters
{
    private readonly CountSeries _arrivals;
    private readonly CountSeries _rejectedCount;
    private readonly CountSeries _shedCount;
    private readonly LevelSeries _jobsInSystem;
    private readonly SampleSeries _responseTimes;

    /// <summary>Registers the series of one pool, and resets the gauges that an earlier incarnation left.</summary>
    public StationMeters(
        MetricRegistry metrics,
        string component,
        params ReadOnlySpan<(string Key, string Value)> labels
    )
    {
        _arrivals = metrics.Counts(component, "arrivals", labels);
        _rejectedCount = metrics.Counts(component, "rejected", labels);
        _shedCount = metrics.Counts(component, "shed", labels);
        _jobsInSystem = metrics.Levels(component, "present", labels);
        _responseTimes = metrics.Samples(component, "stay", labels);
        Queue = metrics.Levels(component, "queue", labels);
        Waits = metrics.Samples(component, "wait", labels);
        Queue.Set(0);
        _jobsInSystem.Set(0);
    }

    /// <summary>Returns the metric declarations for a component kind that has worker pools.</summary>
    public static IReadOnlyList<ComponentMetric> Declared(string label) =>
        [
            ComponentMetric.WorkCount("arrivals", "Jobs that a worker pool accepted.", label) with
            {
                IsLoad = true,
            },
            ComponentMetric
                .Count("rejected", MetricUnit.Count, "Jobs rejected by a full queue.", label)
                .RestingOn("arrivals"),
            ComponentMetric
                .Count("shed", MetricUnit.Count, "Jobs dropped for newer ones.", label)
                .RestingOn("arrivals"),
            ComponentMetric.WorkLevel("present", "Jobs queued or in service.", label),
            ComponentMetric.WorkLevel("queue", "Jobs waiting for a worker.", label),
            ComponentMetric
                .Samples("wait", MetricUnit.Duration, "The time a job spent queued.", label)
                .RestingOn("arrivals")
                .WaitingIn("queue"),
            ComponentMetric
                .Samples("stay", MetricUnit.Duration, "Queueing plus service time.", label)
                .RestingOn("arrivals")
                .WaitingIn("present"),
        ];

    /// <summary>The number of queued jobs.</summary>
    public LevelSeries Queue { get; }

    /// <summary>The time that each job spent queued.</summary>
    public SampleSeries Waits { get; }

    /// <summary>The delay of each job due to CPU contention, or null if jobs do not share cores.</summary>
    public SampleSeries? CpuWaits { get; init; }

    /// <summary>Records an accepted job.</summary>
    public void Enter()
    {
        _arrivals.Add(1);
        _jobsInSystem.Add(1);
    }

    /// <summary>Records a job that was rejected because the queue was full.</summary>
    public void TurnAway() => _rejectedCount.Add(1);

    /// <summary>Records a queued job that was dropped for a newer one.</summary>
    public void Shed()
    {
        _shedCount.Add(1);
        _jobsInSystem.Add(-1);
    }

    /// <summary>Records a queued job that was cancelled.</summary>
    public void Withdraw() => _jobsInSystem.Add(-1);

    /// <summary>Records a completed job and its response time.</summary>
    public void Leave(SimDuration stay)
    {
        _jobsInSystem.Add(-1);
        _responseTimes.Record(stay);
    }
}
