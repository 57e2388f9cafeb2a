using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Surveys;
using Simulation.Experiments.Variations;
using Simulation.Kernel.Quantities;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Layouts;

/// <summary>How many of a layout's trials must pass.</summary>
internal enum TrialDepth
{
    /// <summary>The home is cut off and then lost.</summary>
    Screens,

    /// <summary>Each place is lost too.</summary>
    Losses,
    All,
}

/// <summary>Lists the trials of one layout. Those that most often rule a layout out come first.</summary>
internal sealed class TrialPlan
{
    /// <summary>The requests per second above which a layout is first screened with a thinner load.</summary>
    private const double HighRate = 150;
    private const double ThinRate = 50;

    /// <summary>The requests per second that still show an outage.</summary>
    private const double MinimalRate = 3;
    private const int FurtherSeedCount = 2;

    /// <summary>The number of further seeds for a value that another seed might push over its limit.</summary>
    private const int CloseSeedCount = 16;

    /// <summary>The same for a steady value, which every second of a run measures.</summary>
    private const int CloseSteadySeedCount = 4;

    /// <summary>The fraction of a limit from which a value is close to it.</summary>
    private const double CloseFraction = 0.5;

    private readonly DesignRuns _runs;
    private readonly Proposal _proposal;
    private readonly FailingPlace[] _places;

    /// <summary>Plans the trials.</summary>
    /// <param name="census">The replicas when a fault starts.</param>
    /// <param name="level">The level of the places whose loss the design must survive.</param>
    public TrialPlan(
        DesignRuns runs,
        Proposal proposal,
        PlannedRun planned,
        ReplicaCensus census,
        string level
    )
    {
        (_runs, _proposal, Census, Requirements) = (runs, proposal, census, new(planned.Scenario!));
        (Layout, Scenarios) = (new(planned, census), new(planned, Requirements));
        _places = [.. PlacesOf(level)];
    }

    /// <summary>The trial without a fault, which gives the latency, the cost and the baseline of a recovery.</summary>
    public static LayoutTrial Healthy { get; } = new(TrialKind.Healthy);

    public PlacedDesign Layout { get; }

    public ReplicaCensus Census { get; }

    public Requirements Requirements { get; }

    public LossScenarios Scenarios { get; }

    /// <summary>Whether the load can be lowered enough to rule out a lack of capacity.</summary>
    public bool HasMinimalLoad => Scenarios.Rate >= 2 * MinimalRate;

    private TrialKind CutThenLoss =>
        Scenarios.IsCutBrief ? TrialKind.CutOffThenLost : TrialKind.LongCutThenLost;

    /// <summary>The tiers that have their own servers, and that more servers can relieve.</summary>
    private IEnumerable<Tier> ScalableTiers =>
        _proposal.Sizes.Select(size => size.Tier).Where(tier => _proposal.IsSized && tier.IsScalable);

    /// <summary>Returns the trials that a depth adds, apart from <see cref="FollowUps"/>.</summary>
    public LayoutTrial[] TrialsOf(TrialDepth depth)
    {
        IEnumerable<LayoutTrial> InEachPlace(TrialKind kind, bool isNeeded = true) =>
            isNeeded ? _places.Select(place => new LayoutTrial(kind, place)) : [];

        LayoutTrial screen = new(CutThenLoss, _places[0]);
        LayoutTrial ofHome = screen.NeedsRecovery ? screen : new(TrialKind.Lost, _places[0]);
        string? outage = Requirements.OwnOutage?.Id;
        return depth switch
        {
            TrialDepth.Screens => Scenarios.Rate > HighRate
                ? [screen with { Load = TrialLoad.Thin }, screen]
                : [screen],
            TrialDepth.Losses =>
            [
                Healthy,
                .. InEachPlace(TrialKind.Lost),
                .. InEachPlace(TrialKind.LostFromStart, Scenarios.HasTimeline),
            ],
            _ =>
            [
                .. InEachPlace(TrialKind.CutOffThenHealed, Requirements.LimitsData),
                .. OwnRuns(),
                .. InEachPlace(CutThenLoss).Skip(1),
                .. InEachPlace(TrialKind.OwnOutageMoved, outage is not null)
                    .Select(one => one with { OutageId = outage }),
                .. _runs.NewSeeds(FurtherSeedCount).Select(seed => ofHome with { Seed = seed }),
            ],
        };
    }

    /// <summary>Returns the last trials, which repeat those that came closest to a limit.</summary>
    public LayoutTrial[] FollowUps(IReadOnlyList<TrialOutcome> outcomes)
    {
        TrialOutcome healthy = outcomes.First(one => one.Trial == Healthy);
        TrialOutcome worst = outcomes
            .Where(one => one.Trial is { NeedsRecovery: true, Load: TrialLoad.Written })
            .MaxBy(one => (one.Usage, one.Rto))!;

        // A value beyond its limit belongs to a waived expectation.
        IEnumerable<LayoutTrial> WithSeeds(TrialOutcome outcome, int count) =>
            _runs
                .NewSeeds(FurtherSeedCount + (outcome.Usage is > CloseFraction and <= 1 ? count : 0))
                .Skip(FurtherSeedCount)
                .Select(seed => outcome.Trial with { Seed = seed });

        // A closed loop slows down instead of overloading the system.
        bool needsMargin =
            Requirements.LimitsService && Layout.Run.Scenario!.Workloads.Any(one => one.Rate is not null);
        LayoutTrial[] loaded = needsMargin
            ? [Healthy, worst.Trial, .. HeavierLosses(worst.Trial.Place!)]
            : [];
        return
        [
            .. from one in outcomes
            where
                Requirements.LimitsLosses
                && one is { Trial: { Kind: TrialKind.Lost, Load: TrialLoad.Written, Seed: null }, Rpo: > 0 }
            select one.Trial with
            {
                Times = null,
                MovesStart = true,
            },
            .. loaded.Select(one => one with { Load = TrialLoad.Raised }),
            .. WithSeeds(healthy, CloseSteadySeedCount),
            .. WithSeeds(worst, CloseSeedCount),
        ];
    }

    /// <summary>Returns the scenarios with the times of a trial.</summary>
    public LossScenarios ScenariosOf(LayoutTrial trial) =>
        trial.Times is null ? Scenarios : new(Layout.Run, Requirements, trial.Times);

    public TrialScenario ScenarioOf(LayoutTrial trial)
    {
        LossScenarios timed = ScenariosOf(trial);
        TrialScenario AsWritten(ScenarioDocument own) => new(own, Layout.Run.Scenario!.Expectations);
        TrialScenario scenario = trial.Kind switch
        {
            TrialKind.Healthy => Scenarios.Healthy(),
            TrialKind.Lost => timed.Lost(trial.Place!),
            TrialKind.CutOffThenLost or TrialKind.LongCutThenLost => timed.CutOffThenLost(trial.Place!),
            TrialKind.CutOffThenHealed => timed.CutOffThenHealed(trial.Place!),
            TrialKind.LostFromStart => Scenarios.LostFromStart(trial.Place!),
            TrialKind.OwnOutageMoved => AsWritten(Scenarios.OwnOutageIn(trial.Place!)),
            _ => AsWritten(ScenarioDocument.Parse(_runs.Plan(_proposal.Candidate, trial.Seed).Resolved)),
        };
        ScenarioDocument seeded = trial.Seed is { } seed
            ? scenario.Document.With("seed", $"{seed}")
            : scenario.Document;
        return scenario with { Document = WithLoad(seeded, trial) };
    }

    /// <summary>Returns the command that plays a trial, or null if <c>simlab run</c> cannot.</summary>
    public string? CommandOf(LayoutTrial trial)
    {
        PlaceFailure? loss = PlaceFaults
            .OfEachNode(Layout.Run.Scenario!, Census)
            .Concat(PlaceFaults.Of(Layout.Run.Scenario!, Census))
            .Where(one => one.IsPermanent && one.Failure!.Level == trial.Place?.Level)
            .Select(one => one.Failure!)
            .FirstOrDefault(one =>
                ServersIn(trial.Place!).Any(node => one.Includes((node.Name, node.Place)))
            );
        return
            trial.Load != TrialLoad.Raised
            && ScenariosOf(trial).ArgumentsFor(trial.Kind, loss) is { } arguments
            ? _runs.CommandOf(_proposal.Candidate, trial.Seed, arguments)
            : null;
    }

    private static bool IsIn(NodeSite node, FailingPlace place) =>
        FailingPlace.Of(place.Level, node.Name, node.Place) == place;

    private ScenarioDocument WithLoad(ScenarioDocument scenario, LayoutTrial trial)
    {
        ScenarioDocument WithRate(double rate) =>
            new StretchedScenario(Layout.Run).WithRates(
                scenario,
                Math.Max(0.0001m, Math.Round((rate / Scenarios.Rate).ToShortDecimal(), 4))
            );
        return trial.Load switch
        {
            TrialLoad.Thin => WithRate(ThinRate),
            TrialLoad.Minimal => WithRate(
                Math.Max(MinimalRate, Scenarios.Rate / (1 << TierSearch.DoublingsMax))
            ),
            TrialLoad.Raised => new StretchedScenario(
                _runs.Plan(scenario, trial.Condition).Value!
            ).WithMoreLoad(),
            _ => scenario,
        };
    }

    /// <summary>
    /// Returns each place of a level, starting with the leader's, and then the leader's narrower places.
    /// </summary>
    private IEnumerable<FailingPlace> PlacesOf(string level)
    {
        // In each region, the first and the last server of a service represent the others. The servers of a cache or
        // of consumers differ, because they own keys or partitions.
        IEnumerable<NodeSite> alike =
            from tier in ScalableTiers
            where level == "node" && tier.Components.All(one => one.Kind.Part == ComponentPart.Front)
            from region in ServersOf(tier).GroupBy(node => node.Place.Region)
            from node in region.Skip(1).SkipLast(1)
            select node;
        NodeSite[] nodes =
        [
            .. Layout.Leaders.Union(Layout.UsedNodes.Except(alike)).DefaultIfEmpty(Layout.Nodes[0]),
        ];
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

    private NodeSite[] ServersOf(Tier tier) => tier.NodesIn(Layout.Run.Scenario!);

    private IEnumerable<NodeSite> ServersIn(FailingPlace place) =>
        Layout.UsedNodes.Where(node => IsIn(node, place));

    /// <summary>Returns the losses that take more servers of some tier than that of a place does.</summary>
    private IEnumerable<LayoutTrial> HeavierLosses(FailingPlace tested) =>
        ScalableTiers
            .Select(ServersOf)
            .Select(tier => _places.Prepend(tested).MaxBy(place => tier.Count(node => IsIn(node, place)))!)
            .Except([tested])
            .Select(place => new LayoutTrial(TrialKind.Lost, place));

    /// <summary>Returns the file's own run with each of its seeds, so that <c>simlab run</c> passes too.</summary>
    private IEnumerable<LayoutTrial> OwnRuns()
    {
        TrialKind kind = PlacedDesign.FaultsOf(Layout.Run.Scenario!).Any()
            ? TrialKind.OwnFaults
            : TrialKind.OwnRun;
        return _runs.Written.Select(written => new LayoutTrial(kind)
        {
            Seed = _runs.Written.Count > 1 ? written.Seed : null,
        });
    }
}
