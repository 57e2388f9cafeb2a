using Simulation.Experiments.Surveys;
using Simulation.Experiments.Variations;
using Simulation.Reports;
using Simulation.Results.Running;

namespace Simulation.Experiments.Layouts;

/// <summary>What happens in a trial.</summary>
internal enum TrialKind
{
    Healthy,
    Lost,

    /// <summary>A place is cut off too briefly for a separate outage, and then lost.</summary>
    CutOffThenLost,

    /// <summary>The same with a cut that is long enough for rare writes.</summary>
    LongCutThenLost,
    CutOffThenHealed,
    LostFromStart,

    /// <summary>The run of a file without faults.</summary>
    OwnRun,

    /// <summary>The run of a file with faults.</summary>
    OwnFaults,

    /// <summary>The file's run, with its outage in another place.</summary>
    OwnOutageMoved,
}

/// <summary>The load of a trial, relative to the written one.</summary>
internal enum TrialLoad
{
    Written,

    /// <summary>A high rate is lowered, to rule out a layout cheaply.</summary>
    Thin,

    /// <summary>The rate is so low that no tier lacks capacity.</summary>
    Minimal,

    /// <summary>The rate is a little higher, to test the margin.</summary>
    Raised,
}

/// <summary>What a trial requires of a check.</summary>
internal enum CheckRole
{
    Ignored,

    /// <summary>It may lack a verdict, because another trial decides it.</summary>
    MustNotFail,
    MustPass,
}

/// <summary>One run that a layout must pass.</summary>
/// <param name="Place">The place that fails, or null.</param>
internal sealed record LayoutTrial(TrialKind Kind, FailingPlace? Place = null)
{
    public TrialLoad Load { get; init; }

    /// <summary>The seed if it is not that of the search, and otherwise null.</summary>
    public ulong? Seed { get; init; }

    /// <summary>The start and the window if an edge of the trial has moved, and otherwise null.</summary>
    public SurveySettings? Times { get; init; }

    /// <summary>Whether the start moves until the run shows the worst RPO.</summary>
    public bool MovesStart { get; init; }

    /// <summary>The id of the file's outage that moves to <see cref="Place"/>, or null.</summary>
    public string? OutageId { get; init; }

    /// <summary>Whether the system must recover from the loss of <see cref="Place"/> in time.</summary>
    public bool NeedsRecovery => IsLoss && Load != TrialLoad.Raised;

    /// <summary>Whether a running system loses <see cref="Place"/>, so that the trial has an RTO.</summary>
    public bool IsLoss => Kind is TrialKind.Lost or TrialKind.CutOffThenLost;

    /// <summary>Whether its load may exceed that of the run without a fault, which is then no baseline.</summary>
    public bool TestsLoad => Load == TrialLoad.Raised || Kind == TrialKind.LostFromStart;

    /// <summary>Words such as <c>if cloud aws is lost</c>.</summary>
    public string Condition
    {
        get
        {
            string events = Kind switch
            {
                TrialKind.Healthy => "without any fault",
                TrialKind.Lost => $"if {Place} is lost"
                    + (Times?.Start is { } start ? $" at {Figures.Length(start)}" : ""),
                TrialKind.CutOffThenLost or TrialKind.LongCutThenLost =>
                    $"if {Place} is cut off and then lost",
                TrialKind.CutOffThenHealed => $"if {Place} is cut off and returns",
                TrialKind.LostFromStart => $"if {Place} is lost from the start",
                TrialKind.OwnRun => "in the file's own run",
                TrialKind.OwnFaults => "under the file's own faults",
                _ => $"if '{OutageId}' hits {Place}",
            };
            string seeded = Seed is { } seed ? $"{events}, with seed {seed}" : events;
            return Load switch
            {
                TrialLoad.Written => seeded,
                TrialLoad.Raised => $"{StretchedScenario.MoreLoadCondition}, {seeded}",
                _ => $"{seeded}, even with less load",
            };
        }
    }

    /// <summary>Returns what the trial requires of a check.</summary>
    public CheckRole RoleOf(Claim claim, RequirementScope scope)
    {
        CheckRole role = RoleAtWrittenLoad(claim, scope);
        bool applies = Load switch
        {
            // Less load can hide a failure, but causes no loss and no longer outage.
            TrialLoad.Thin => claim is { MeasuresLosses: true, IsDuration: false }
                || Requirements.LimitsOutageLength(claim),
            TrialLoad.Minimal or TrialLoad.Raised => !DataClaims.IsAboutData(claim),
            _ => true,
        };
        return !applies || role == CheckRole.Ignored ? CheckRole.Ignored
            : Load == TrialLoad.Written ? role
            : CheckRole.MustNotFail;
    }

    private CheckRole RoleAtWrittenLoad(Claim claim, RequirementScope scope)
    {
        bool isData = DataClaims.IsAboutData(claim);
        bool isOutageLength = Requirements.LimitsOutageLength(claim);
        return (Kind, scope) switch
        {
            // Without a fault, an RTO has no verdict.
            (TrialKind.Healthy, not RequirementScope.Steady) => CheckRole.MustNotFail,
            (TrialKind.OwnRun, RequirementScope.UnderFailure) => CheckRole.MustNotFail,
            (TrialKind.Healthy or TrialKind.OwnRun, _) => CheckRole.MustPass,

            // A fault also fails the requests that were sent just before it.
            (_, RequirementScope.Steady) => CheckRole.Ignored,

            // Rare writes may miss a plain loss, so the trial with a cut decides the expectations on data.
            (TrialKind.Lost, _) when isData => CheckRole.MustNotFail,

            // Requests may fail for as long as a partition lasts.
            (TrialKind.LongCutThenLost or TrialKind.CutOffThenHealed, _) when !isData => CheckRole.Ignored,

            // The first elections may not have finished at the start, so the other trials measure the outage.
            (TrialKind.LostFromStart, _) when isOutageLength => CheckRole.Ignored,

            // An expectation that requires harm describes the written place.
            (TrialKind.OwnOutageMoved, _) when !claim.LimitsHarm => CheckRole.Ignored,

            // The file's run may be too short for a failover.
            (TrialKind.OwnOutageMoved, RequirementScope.UnderFailure) => isOutageLength
                ? CheckRole.Ignored
                : CheckRole.MustNotFail,
            _ => CheckRole.MustPass,
        };
    }
}
