using Simulation.Components.Workloads;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Surveys;
using Simulation.Experiments.Variations;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Layouts;

/// <summary>Derives the scenarios in which one place of a layout fails, with the times of a survey.</summary>
/// <param name="times">The start and the window if an edge has moved, or null.</param>
internal sealed class LossScenarios(
    PlannedRun layout,
    Requirements requirements,
    SurveySettings? times = null
)
{
    /// <summary>The mode in the id with which <c>simlab run --fault</c> plays <see cref="CutOffThenLost"/>.</summary>
    public const string CutOffThenLostMode = "cut-off+lost";

    /// <summary>The same for <see cref="CutOffThenHealed"/>.</summary>
    public const string CutOffThenHealedMode = "cut-off+healed";

    /// <summary>The number of writes that should fall in the cut before a loss.</summary>
    private const double CutWrites = 6;
    private const double CutSecondsMin = 2;
    private const double CutSecondsMax = 30;

    /// <summary>The time that the measurement needs to see that an outage has ended.</summary>
    private static readonly SimDuration Confirmation = 13.Seconds;
    private static readonly SimDuration HealthyTime = 30.Seconds;
    private static readonly SimDuration Moment = 1.Seconds;

    /// <summary>The keys that name a fault and say when it is active.</summary>
    private static readonly string[] TimeKeys =
    [
        "id",
        "at",
        "upon",
        "delay",
        "for",
        "ends-upon",
        "every",
        "until",
        "jitter",
    ];

    private readonly SurveyPlan _plan = new(layout, times ?? SurveySettings.Default);

    /// <summary>The limit on an outage if the file has none. It covers all failovers that need no operator.</summary>
    public static SimDuration OutageMin => 45.Seconds;

    public SurveyPlan Plan => _plan;

    /// <summary>The time from a fault to the end of the load.</summary>
    public SimDuration Length => (times?.Window + _plan.Schedule.Recovery) ?? FirstLength;

    /// <summary>The length before any edge has moved. It outlasts every limit on an outage.</summary>
    private SimDuration FirstLength => requirements.OutageLimits.Append(OutageMin).Max() + Confirmation;

    /// <summary>The requests per second of the workloads that have a rate.</summary>
    public double Rate =>
        Steady.Where(one => one.Rate is not null).Sum(one => SurveySchedule.RateOf(_plan.Cell, one));

    /// <summary>Whether some load or expectation belongs to a time that the usual trials may not cover.</summary>
    public bool HasTimeline =>
        requirements.Timed.Any()
        || _plan.Cell.Workloads.Any(one => one.Stages.Count > 0 || one.Lasts is not null || one.IsJob());

    /// <summary>Whether the cut before a loss is too short to count as a separate outage.</summary>
    public bool IsCutBrief => CutLength.TotalSeconds <= CutSecondsMin;

    private SimDuration CutLength
    {
        get
        {
            double writesPerSecond = SurveySchedule.WriteRateOf(_plan.Cell);
            double seconds = writesPerSecond > 0 ? CutWrites / writesPerSecond : 0;
            return ((int)Math.Round(Math.Clamp(seconds, CutSecondsMin, CutSecondsMax))).Seconds;
        }
    }

    /// <summary>The id of the loss. That of the file's own outage makes the messages read as the file does.</summary>
    public string LossId => requirements.OwnOutage?.Id ?? "loss";

    private string CutId => $"cut-before-{LossId}";

    private IEnumerable<WorkloadOptions> Steady => _plan.Cell.Workloads.Where(one => !one.IsJob());

    /// <summary>The start of the first fault.</summary>
    public SimDuration Start => _plan.Schedule.Start;

    /// <summary>
    /// Returns the end of the period that a ratio or a percentile covers, given the start of the fault.
    /// </summary>
    public static SimTime AveragedUntil(SimDuration start) => SimTime.Zero + start + OutageMin + Confirmation;

    /// <summary>Returns the period in which the system must recover, or that of the baseline.</summary>
    public (SimDuration Start, SimDuration End) RecoveryPeriodOf(TrialKind kind) =>
        kind switch
        {
            TrialKind.Healthy => (Start, Start + HealthyTime),
            TrialKind.CutOffThenLost => (Start + CutLength, Start + CutLength + Length),
            _ => (Start, Start + Length),
        };

    /// <summary>The run covers all that the file calls steady, if its load or expectations need that.</summary>
    public TrialScenario Healthy()
    {
        IEnumerable<SimDuration> faults = PlacedDesign
            .FaultsOf(_plan.Cell)
            .Select(one => one.At - SimTime.Zero);
        SimDuration steady =
            HasTimeline || requirements.LimitsSteady ? faults.DefaultIfEmpty().Min() : SimDuration.Zero;
        SimDuration end = new[] { Start + HealthyTime, steady }.Max();
        return Derive([], faultId: null, end, SimTime.Zero + end);
    }

    public TrialScenario Lost(FailingPlace place) =>
        Derive([(LossOf(place), Start, null)], LossId, Start + Length, AveragedUntil(Start));

    /// <summary>A loss alone hides asynchronous replication, because few writes are in flight.</summary>
    public TrialScenario CutOffThenLost(FailingPlace place)
    {
        SimDuration loss = Start + CutLength;
        return Derive(
            [(CutOf(place), Start, loss + Moment), (LossOf(place), loss, null)],
            LossId,
            loss + Length,
            AveragedUntil(loss)
        );
    }

    /// <summary>The cut outlasts a failover, so that both sides may have had a leader when it heals.</summary>
    public TrialScenario CutOffThenHealed(FailingPlace place) =>
        Derive(
            [(CutOf(place), Start, Start + FirstLength - Confirmation)],
            CutId,
            Start + Length,
            AveragedUntil(Start)
        );

    /// <summary>The rest must carry each peak and burst of the file, whenever that comes.</summary>
    public TrialScenario LostFromStart(FailingPlace place)
    {
        SimDuration start = new[] { _plan.Cell.Options.Warmup, Moment }.Max();
        SimDuration end = new[] { _plan.Cell.Options.Duration, start + Length }.Max();
        return Derive([(LossOf(place), start, null)], LossId, end, averagedUntil: null);
    }

    /// <summary>
    /// Returns the file's own run, in which its outage hits another place. All its windows keep their meaning.
    /// </summary>
    public ScenarioDocument OwnOutageIn(FailingPlace place)
    {
        ScenarioDocument written = ScenarioDocument
            .Parse(layout.Resolved)
            .Without("reached", "stop", Assumptions.Key);
        var outage = (YamlMap)written.Find($"faults.{LossId}")!;
        var loss = (YamlMap)ScenarioDocument.ParseValue($"{{{place.Loss}}}");
        IEnumerable<YamlEntry> timing = outage.Entries.Where(one => TimeKeys.Contains(one.Key.Text));
        ScenarioDocument moved = written.With(
            $"faults.{LossId}",
            outage with
            {
                Entries = [.. timing, .. loss.Entries],
            }
        );

        // Only a crash has this key, which every other outage calls 'for'.
        return outage["restart-after"] is { } length ? moved.With($"faults.{LossId}.for", length) : moved;
    }

    /// <summary>Returns the arguments with which <c>simlab run</c> plays a trial, or null if it cannot.</summary>
    /// <param name="loss">The survey's row for the loss of the trial's place, or null.</param>
    public string[]? ArgumentsFor(TrialKind kind, PlaceFailure? loss)
    {
        SurveySettings given =
            kind == TrialKind.Lost
                ? _plan.Settings with
                {
                    Window = Length - _plan.Schedule.Recovery,
                }
                : _plan.Settings;
        string[] keep =
        [
            .. given.Arguments(),
            .. requirements.KeepsAny ? ["--keep-expect"] : Array.Empty<string>(),
        ];
        return (kind, loss) switch
        {
            (TrialKind.OwnRun or TrialKind.OwnFaults, _) => [],
            (TrialKind.Lost, not null) => ["--fault", loss.Id, .. keep],
            (TrialKind.CutOffThenLost or TrialKind.LongCutThenLost, not null) =>
            [
                "--fault",
                (loss with { Mode = CutOffThenLostMode }).Id,
                .. keep,
            ],
            (TrialKind.CutOffThenHealed, not null) =>
            [
                "--fault",
                (loss with { Mode = CutOffThenHealedMode }).Id,
                .. keep,
            ],
            _ => null,
        };
    }

    /// <summary>Returns the trial with a cut that an id of <see cref="ArgumentsFor"/> names, or null.</summary>
    /// <param name="rows">The rows of the layout's survey.</param>
    public TrialScenario? FindSequence(string id, IEnumerable<SingleFault> rows)
    {
        foreach (PlaceFailure loss in rows.Where(one => one.IsPermanent).Select(one => one.Failure!))
        {
            bool isLost = id == (loss with { Mode = CutOffThenLostMode }).Id;
            if (isLost || id == (loss with { Mode = CutOffThenHealedMode }).Id)
            {
                var node = TopologyBuilder.NodesOf(_plan.Cell.Options.Topology).First(loss.Includes);
                var place = FailingPlace.Of(loss.Level, node.Name, node.Place);
                return isLost ? CutOffThenLost(place) : CutOffThenHealed(place);
            }
        }

        return null;
    }

    private SingleFault LossOf(FailingPlace place) => new(LossId, "", place.Loss);

    /// <summary>The cut is optional, because servers without shared state may have no message to lose.</summary>
    private SingleFault CutOf(FailingPlace place) => new(CutId, "", $"{place.Partition}, optional: true");

    private TrialScenario Derive(
        (SingleFault, SimDuration Start, SimDuration?)[] faults,
        string? faultId,
        SimDuration loadEnd,
        SimTime? averagedUntil
    ) =>
        requirements.AddTo(
            _plan.ScenarioFor(faults, loadEnd).Without(Assumptions.Key),
            new(faultId, averagedUntil)
        );
}
