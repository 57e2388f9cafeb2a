using Simulation.Experiments.Surveys;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Layouts;

/// <summary>The requests and backlogs of a trial, to which a survey's rule for recovery applies.</summary>
/// <param name="period">The time from the loss to the end of the load.</param>
internal sealed class TrialRecovery(RunResult run, (SimDuration Start, SimDuration End) period)
{
    /// <summary>The time for which requests must succeed to end an outage, as for the RTO.</summary>
    private static readonly SimDuration Confirmation = 5.Seconds;

    private readonly SimDuration _length = period.End - period.Start;
    private readonly RecoveryTimeline[] _clients =
    [
        .. run.Workloads.Select(one => new RecoveryTimeline(one.Requests.ForRecovery(), period)),
    ];
    private readonly BacklogTimeline[] _backlogs =
    [
        .. run.Backlogs.Select(one => new BacklogTimeline(one, period, Workloads: [])),
    ];

    /// <summary>The backlogs that grow throughout the run, and so are no baseline.</summary>
    public IEnumerable<BacklogOutcome> GrowingBacklogs =>
        _backlogs.Where(one => one.IsGrowing).Select(one => one.Backlog);

    /// <summary>The backlogs that still grow when the load ends, whatever it was before.</summary>
    public IEnumerable<BacklogOutcome> BacklogsGrowingAtEnd =>
        from timeline in _backlogs
        let levels = timeline.Levels
        let tenth = levels.Length / 10
        where tenth > 0 && levels[^1] > levels[^tenth]
        let earlier = levels.Take(^(3 * tenth)..^(2 * tenth))
        where levels.TakeLast(tenth).Min() > earlier.Max() + BacklogTimeline.InFlightMax
        select timeline.Backlog;

    /// <summary>Returns whether requests still fail or wait in a queue when the run ends.</summary>
    public bool HasUnservedClients(TrialRecovery baseline) =>
        _clients
            .Zip(baseline._clients, (own, usual) => own.RelativeTo(usual))
            .Any(one => one is { IsComplete: false } && one.Time > _length - Confirmation);

    /// <summary>Returns a backlog that has not drained when the run ends, or null.</summary>
    public BacklogOutcome? FindBacklog(TrialRecovery baseline) =>
        Array.Find(_backlogs, one => !one.RelativeTo(baseline._backlogs).Recovery!.IsComplete)?.Backlog;
}
