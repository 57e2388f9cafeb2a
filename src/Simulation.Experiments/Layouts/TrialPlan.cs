using Simulation.Cli.Lab;
using Simulation.Components.Placement;
using Simulation.Experiments.Surveys;
using Simulation.Experiments.Variations;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Layouts;

/// <summary>Lists the trials of one layout. Those that most often rule a layout out come first.</summary>
internal sealed class TrialPlan
{
    /// <summary>The requests per second above which a layout is first screened with a thinner load.</summary>
    private const double HighRate = 150;
    private const double ThinRate = 50;
    private const int FurtherSeedCount = 2;

    /// <summary>The number of further seeds for a value that another seed might push over its limit.</summary>
    private const int CloseSeedCount = 16;

    /// <summary>The fraction of a limit from which a value is close to it.</summary>
    private const double CloseFraction = 0.5;

    private readonly DesignRuns _runs;
    private readonly Candidate _candidate;
    private readonly Requirements _requirements;
    private readonly SingleFault[] _surveyRows;

    /// <summary>Plans the trials.</summary>
    /// <param name="census">The replicas when a fault starts.</param>
    /// <param name="level">The level of the places whose loss the design must survive.</param>
    public TrialPlan(
        DesignRuns runs,
        Candidate candidate,
        PlannedRun planned,
        ReplicaCensus census,
        string level
    )
    {
        (_runs, _candidate, _requirements) = (runs, candidate, new(planned.Scenario!));
        (Layout, Scenarios) = (new(planned, census), new(planned, _requirements));
        _surveyRows =
        [
            .. PlaceFaults.OfEachNode(planned.Scenario!, census),
            .. PlaceFaults.Of(planned.Scenario!, census),
        ];
        FailingPlace[] places = [.. PlacesOf(level)];
        LayoutTrial screen = CutOffThenLost(places[0]);
        Healthy = new("without any fault", Scenarios.Healthy)
        {
            NeedsVerdict = check => _requirements.IsSteady(check.That),
        };
        LayoutTrial[] screens = Scenarios.Rate > HighRate ? [Thinned(screen), screen] : [screen];
        ScreenCount = screens.Length;
        Fixed =
        [
            .. screens,
            .. OwnRuns(),
            Healthy,
            .. places.Select(Lost),
            .. places.Skip(1).Select(CutOffThenLost),
            .. _requirements.LimitsData ? places.Select(CutOffThenHealed) : [],
            .. Scenarios.HasTimeline ? places.Select(LostFromStart) : [],
            .. _requirements.OwnOutage is { } outage
                ? places.Select(place => OwnOutageIn(place, outage.Id))
                : [],
            .. runs.NewSeeds(FurtherSeedCount)
                .Select(seed => WithSeed(Scenarios.IsCutBrief ? screen : Lost(places[0]), seed)),
        ];
    }

    public PlacedDesign Layout { get; }

    public LossScenarios Scenarios { get; }

    /// <summary>The trials that do not depend on any outcome.</summary>
    public IReadOnlyList<LayoutTrial> Fixed { get; }

    /// <summary>
    /// The number of the first trials that screen the layout, by cutting off its home and then losing it.
    /// </summary>
    public int ScreenCount { get; }

    /// <summary>The trial without a fault, which gives the latency and the cost.</summary>
    public LayoutTrial Healthy { get; }

    /// <summary>
    /// Returns all trials. Once the fixed ones have run, the loss that came closest to a limit is repeated.
    /// </summary>
    public IReadOnlyList<LayoutTrial> After(IReadOnlyList<TrialOutcome> outcomes)
    {
        if (outcomes.Count < Fixed.Count)
        {
            return Fixed;
        }

        (LayoutTrial worst, TrialOutcome outcome) = Fixed
            .Zip(outcomes)
            .Skip(ScreenCount - 1)
            .Where(one => one.First.RecoveryTime is not null)
            .MaxBy(one => (one.Second.Usage, one.Second.Rto));

        // A value beyond its limit belongs to a waived expectation.
        bool isClose = outcome.Usage is > CloseFraction and <= 1;
        IEnumerable<ulong> seeds = _runs
            .NewSeeds(FurtherSeedCount + (isClose ? CloseSeedCount : 0))
            .Skip(FurtherSeedCount);

        // A closed loop slows down instead of overloading the system.
        bool needsMargin =
            _requirements.LimitsService && Layout.Run.Scenario!.Workloads.Any(one => one.Rate is not null);
        LayoutTrial[] loaded = needsMargin ? [WithMoreLoad(Healthy), WithMoreLoad(worst)] : [];
        return [.. Fixed, .. seeds.Select(seed => WithSeed(worst, seed)), .. loaded];
    }

    private static LayoutTrial WithSeed(LayoutTrial trial, ulong seed) =>
        trial with
        {
            Condition = $"{trial.Condition}, with seed {seed}",
            Scenario = () => trial.Scenario().With("seed", $"{seed}"),
            Seed = seed,
        };

    /// <summary>
    /// Returns each place of a level, starting with the leader's, and then the leader's narrower places.
    /// </summary>
    private IEnumerable<FailingPlace> PlacesOf(string level)
    {
        NodeSite[] nodes = [.. Layout.Leaders.Union(Layout.UsedNodes).DefaultIfEmpty(Layout.Nodes[0])];
        IEnumerable<string> narrower = FailingPlace.Levels.TakeWhile(one => one != level).Reverse();

        // Places with the same servers fail alike.
        return nodes
            .Select(node => FailingPlace.Of(level, node.Name, node.Place))
            .Concat(narrower.Select(one => FailingPlace.Of(one, nodes[0].Name, nodes[0].Place)))
            .DistinctBy(
                place => string.Join('\n', ServersIn(place).Select(node => node.Name)),
                StringComparer.Ordinal
            );
    }

    private IEnumerable<NodeSite> ServersIn(FailingPlace place) =>
        Layout.UsedNodes.Where(node => FailingPlace.Of(place.Level, node.Name, node.Place) == place);

    /// <summary>Returns the file's own run with each of its seeds, so that <c>simlab run</c> passes too.</summary>
    private IEnumerable<LayoutTrial> OwnRuns()
    {
        // Without a fault, an RTO has no verdict.
        bool hasFaults = PlacedDesign.FaultsOf(Layout.Run.Scenario!).Any();
        return _runs.Written.Select(written => new LayoutTrial(
            (hasFaults ? "under the file's own faults" : "in the file's own run")
                + (_runs.Written.Count > 1 ? $", with seed {written.Seed}" : ""),
            () => ScenarioDocument.Parse(_runs.Plan(_candidate, written.Seed).Resolved)
        )
        {
            MayMissFault = _requirements.OwnOutage is not null,
            NeedsVerdict = check => hasFaults || !_requirements.IsUnderFailure(check.That),
        });
    }

    /// <summary>Rare writes may miss this trial, so the one with a cut decides the expectations on data.</summary>
    private LayoutTrial Lost(FailingPlace place) =>
        OfLoss(place, "is lost", Scenarios.Lost) with
        {
            NeedsVerdict = check =>
                !_requirements.IsSteady(check.That) && !DataClaims.IsAboutData(check.Claim),
        };

    /// <summary>A long cut is a separate partition, so only the expectations on data apply.</summary>
    private LayoutTrial CutOffThenLost(FailingPlace place)
    {
        LayoutTrial trial = OfLoss(place, "is cut off and then lost", Scenarios.CutOffThenLost);
        return Scenarios.IsCutBrief
            ? trial
            : trial with
            {
                Applies = check => DataClaims.IsAboutData(check.Claim),
                RecoveryTime = null,
            };
    }

    private LayoutTrial OfLoss(FailingPlace place, string fate, Func<FailingPlace, ScenarioDocument> derive)
    {
        SingleFault? row = Array.Find(
            _surveyRows,
            one =>
                one.IsPermanent
                && one.Failure!.Level == place.Level
                && ServersIn(place).Any(node => one.Failure.Includes((node.Name, node.Place)))
        );
        return new($"if {place} {fate}", () => derive(place))
        {
            NeedsVerdict = check => !_requirements.IsSteady(check.That),
            RecoveryTime = Scenarios.Length,
            Repeat = row is null ? [] : Scenarios.ArgumentsFor(row.Id),
        };
    }

    /// <summary>
    /// The first elections may not have finished at the start, so the other trials measure the outage.
    /// </summary>
    private LayoutTrial LostFromStart(FailingPlace place) =>
        new($"if {place} is lost from the start", () => Scenarios.LostFromStart(place))
        {
            Applies = check => !Requirements.LimitsOutageLength(check.Claim),
            NeedsVerdict = check => !_requirements.IsSteady(check.That),
        };

    /// <summary>The file's run may be too short for a failover, so the other trials measure the outage.</summary>
    private LayoutTrial OwnOutageIn(FailingPlace place, string faultId) =>
        new($"if '{faultId}' hits {place}", () => Scenarios.OwnOutageIn(place))
        {
            Applies = check =>
                check.Claim.LimitsHarm
                && !(
                    Requirements.LimitsOutageLength(check.Claim) && _requirements.IsUnderFailure(check.That)
                ),
            NeedsVerdict = check => !_requirements.IsUnderFailure(check.That),
        };

    /// <summary>
    /// Requests may fail for as long as a partition lasts, so only the expectations on data apply.
    /// </summary>
    private LayoutTrial CutOffThenHealed(FailingPlace place) =>
        new($"if {place} is cut off and returns", () => Scenarios.CutOffThenHealed(place))
        {
            Applies = check => DataClaims.IsAboutData(check.Claim),
            NeedsVerdict = check => !_requirements.IsSteady(check.That),
        };

    /// <summary>
    /// Less load can hide a failure, but causes no loss and no longer outage. Other checks wait for the full load.
    /// </summary>
    private LayoutTrial Thinned(LayoutTrial trial)
    {
        decimal factor = Math.Max(0.0001m, Math.Round((decimal)(ThinRate / Scenarios.Rate), 4));
        return new(
            $"{trial.Condition}, even with less load",
            () => new StretchedScenario(Layout.Run).WithRates(trial.Scenario(), factor)
        )
        {
            Applies = check =>
                trial.Applies(check)
                && (
                    check.Claim is { MeasuresLosses: true, IsDuration: false }
                    || Requirements.LimitsOutageLength(check.Claim)
                ),
            RecoveryTime = trial.RecoveryTime,
            Repeat = trial.Repeat,
        };
    }

    private LayoutTrial WithMoreLoad(LayoutTrial trial) =>
        new(
            $"{StretchedScenario.MoreLoadCondition}, {trial.Condition}",
            () => new StretchedScenario(_runs.Plan(trial.Scenario(), trial.Condition).Value!).WithMoreLoad()
        )
        {
            Applies = check => !DataClaims.IsAboutData(check.Claim),
            IsOfMargin = true,
        };
}
