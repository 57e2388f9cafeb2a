using Simulation.Experiments.Availability;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Surveys;
using Simulation.Experiments.Variations;
using Simulation.Reports;
using Simulation.Reports.Surveys;
using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Layouts;

/// <summary>The searches for the layouts of one design, with the figures of those that they find.</summary>
internal sealed class DesignLayouts
{
    /// <summary>The usual number of runs that a passing layout needs.</summary>
    private const int TypicalTrialRuns = 20;

    private readonly ILaboratory _laboratory;
    private readonly BatchRunner _runner;
    private readonly DesignRuns _runs;
    private readonly LayoutSpace _space;
    private readonly LayoutTester _tester;
    private readonly FailureProbe _probe;
    private readonly SearchLedger _ledger;
    private readonly LayoutSearch _shared;
    private readonly TierSearch _tiers;
    private readonly OrderedDictionary<Proposal, PassingChange> _listed = [];
    private bool _isComplete;

    /// <summary>Runs the design as written, which gives the budget of the other runs.</summary>
    /// <exception cref="OperationCanceledException">The command was stopped.</exception>
    public DesignLayouts(ILaboratory laboratory, BatchRunner runner, ScenarioDesign design, SearchGoal goal)
    {
        (_laboratory, _runner, Design, Best) = (laboratory, runner, design, design.Seeds[0]);
        _space = new(design.Cell, goal.Level);

        // Each proposal that is screened needs a short run for its replicas too. Most searches end before half of them.
        int shared = _space.MayShare ? _space.ShapesOf(_space.Whole).Count() * (1 + _space.Words.Count) : 0;
        runner.ExpectedCount +=
            design.Seeds.Count + Math.Min(shared, 2 * goal.RunsMax) + (TypicalTrialRuns * _space.Tiers.Count);
        _runs = new(laboratory, design.Source, runner, design.Seeds);
        _tester = new(_runs, goal);
        (_probe, _ledger) = (new(_runs, _tester, goal), new(_tester, goal.RunsMax));
        _shared = new(_space, _runs, _tester, _ledger);
        _tiers = new(_space, new(_space, _runs), _tester, _probe, _ledger);
    }

    public ScenarioDesign Design { get; }

    /// <summary>The run of the best layout so far, or else that of the design as written.</summary>
    public PlannedRun Best { get; private set; }

    /// <summary>The layouts that meet all expectations but one, which they fail or lack a verdict on.</summary>
    public List<NearMiss> Misses { get; } = [];

    /// <summary>The component that cannot carry the load, or null if there is none or a layout passes.</summary>
    public LimitingComponent? Limit { get; private set; }

    public bool HasSurvivor => _listed.Count > 0;

    /// <summary>Whether it was shown for each tier why it cannot be smaller.</summary>
    public bool HasSizedAnswer => _tiers.Survivors.Exists(one => one.Caveats.Count == 0);

    /// <summary>The smallest layout without a caveat, on shared nodes if there is one. Null if there is none.</summary>
    public Proposal? Answer =>
        _shared.Answer ?? _tiers.Survivors.Find(one => one.Caveats.Count == 0)?.Proposal;

    /// <inheritdoc cref="SearchLedger.RuledOut"/>
    public OrderedDictionary<Proposal, Rejection> RuledOut => _ledger.RuledOut;

    public void FindSmallest()
    {
        if (_runs.Written[0].Exit == ExitCode.NotDeterministic)
        {
            return;
        }

        if (_space.Tiers.Count > 1)
        {
            _tiers.FindSmallest(List);
            FindShared();
        }
        else
        {
            _shared.FindSmallest(List);
            if (!HasSurvivor && _space.Whole.Components.Any(one => Tier.SizingOf(one).IsScalable))
            {
                _tiers.FindSmallest(List);
            }
        }

        if (!HasSurvivor && _tiers.Limit is var (part, proposal, rejection))
        {
            int? servers = part.Tier is null ? null : proposal.SizeOf(part.Tier).Total;
            Limit = new(part.Component, servers, Explain(proposal, rejection));
        }

        // A layout that only lacks a verdict may well pass.
        _isComplete =
            Answer is not null
            || (
                !_ledger.ReachedLimit
                && RuledOut.Values.All(one => one.Kind is DropKind.Failed or DropKind.Invalid)
            );
    }

    /// <summary>Adds the yearly downtime to the answers, and lists a larger layout if that has less.</summary>
    public void AddDowntime()
    {
        if (Design.Cell.Options.Availability is null)
        {
            return;
        }

        foreach (
            (Proposal listed, PassingChange change) in _listed.Where(one => one.Value.IsAnswer).ToArray()
        )
        {
            _listed[listed] = WithDowntime(listed, change);
        }

        if (_shared.Answer is { } answer && _shared.FindLarger(answer) is { } proposal)
        {
            PassingChange larger = WithDowntime(proposal, Describe(new(proposal, [])));
            if (larger.Figures!.Downtime?.Most < _listed[answer].Figures!.Downtime?.Least)
            {
                _listed[proposal] = larger;
            }
        }
    }

    /// <summary>Looks for a layout that meets all expectations but one, and returns whether there is one.</summary>
    /// <param name="written">The expectation in any design of the scenario.</param>
    /// <param name="kind">Whether the layout must fail the expectation, or only lack a verdict on it.</param>
    public bool FindWithout(PlannedExpectation written, DropKind kind)
    {
        IReadOnlyList<PlannedExpectation> own = Design.Cell.Expectations;
        if (
            _tiers.IsOverloaded
            || own.FirstOrDefault(one => Survival.KeyOf(one) == Survival.KeyOf(written))
                is not { } expectation
        )
        {
            return false;
        }

        Proposal? proposal = (_space.MayShare ? _shared.FindWithout(expectation) : null)
            ?? (_space.Tiers.Count > 1 ? _tiers.FindWithout(expectation) : null);
        Rejection? rejection = proposal is null
            ? null
            : _tester
                .RecordOf(proposal)
                .RejectionsUpTo(TrialDepth.All)
                .MinBy(one => one.Kind != DropKind.Failed);
        if (rejection?.Kind != kind)
        {
            return false;
        }

        bool isAmbiguous = own.Count(one => one.Text == expectation.Text) > 1;
        string name = isAmbiguous ? Requirements.Describe(expectation) : expectation.Text;
        Misses.Add(
            new(proposal!.Candidate.Changes, rejection.Check! with { Name = name })
            {
                Description = proposal.Description,
                Reason = rejection.Text,
            }
        );
        return true;
    }

    /// <inheritdoc cref="FailureProbe.Explain"/>
    public RuledOutLayout Explain(Proposal proposal, Rejection rejection) =>
        _probe.Explain(Design.Name, proposal, rejection);

    /// <summary>Returns what has been found so far.</summary>
    public VariedDesign ToResult() =>
        new(Design.Name, Design.Seeds[0].Cell, _runs.Written[0].Seed)
        {
            Exit = _runs.Written[0].Exit,
            LayoutsTried = _ledger.RunCount,
            IsSearchComplete = _isComplete,
            ReachedRunLimit = _ledger.ReachedLimit,
            PassesWith =
            [
                .. _listed
                    .OrderBy(one => (one.Value.Caveats.Count > 0, one.Key.IsSized))
                    .Select(one => one.Value),
            ],
            PassesWithout = Misses.FindAll(one => one.Failed.Judgement == Judgement.Failed),
            Undecided = Misses.FindAll(one => one.Failed.Judgement != Judgement.Failed),
            Limit = Limit,
            Dropped =
            [
                .. RuledOut.Select(one => new DroppedChange(
                    one.Key.Candidate.Changes,
                    one.Value.Kind,
                    one.Value.Text
                )
                {
                    Description = one.Key.Description,
                }),
            ],
        };

    /// <summary>Looks for the smallest layout in which several tiers share their nodes, as they do in a run.</summary>
    private void FindShared()
    {
        if (!_space.MayShare || _tiers.IsOverloaded)
        {
            return;
        }

        // Shared nodes cure neither a lack of capacity nor a caveat, so no other setting is worth its runs.
        if (_tiers.Survivors is [.., var best] && (_tiers.HasGrown || best.Caveats.Count > 0))
        {
            _shared.FindSmallestLike(best, List);
        }
        else
        {
            _shared.FindSmallest(List);
        }
    }

    private void List(Survivor survivor)
    {
        _listed[survivor.Proposal] = Describe(survivor);
        Proposal best = _listed.MaxBy(one => (one.Value.IsAnswer, one.Key.IsSized)).Key;
        Best = _tester.PlanOf(best).Layout.Run with { Cell = Best.Cell };
    }

    private PassingChange Describe(Survivor survivor) =>
        new LayoutDescriber(
            survivor,
            _tester.PlanOf(survivor.Proposal),
            _tester.RecordOf(survivor.Proposal)
        ).Describe(Explain);

    /// <summary>Surveys the failures that have a rate, as <c>simlab survey</c> does.</summary>
    private PassingChange WithDowntime(Proposal proposal, PassingChange change)
    {
        TrialPlan trials = _tester.PlanOf(proposal);
        SurveyPlan plan = new(trials.Layout.Run, SurveySettings.Default);
        IEnumerable<SingleFault> rated = SingleFault
            .AllOf(plan.Cell, trials.Census, plan.Settings.AddedTime)
            .Where(fault => RatedRows.EntryOf(fault, plan.Cell.Options.Availability!) is not null);
        SurveyTarget[] targets = [new(plan, trials.Census, [.. rated])];
        ScenarioSource source = _runs.SourceOf(proposal.Candidate) with { Metrics = [] };
        DerivedRuns runs = new(_runner, _laboratory, source);
        SurveyReport survey = new YearlySurveyor(runs, new FaultFilter([], [])).AddTo(
            new Surveyor(_laboratory, source, runs).Run(Design.Name, targets, []),
            targets
        );
        return runs.IsStopped
            ? throw new OperationCanceledException()
            : change with
            {
                Figures = change.Figures! with { Yearly = survey.Variants[0].Yearly },
            };
    }
}
