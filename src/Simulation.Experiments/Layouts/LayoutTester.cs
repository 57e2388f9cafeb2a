using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Surveys;
using Simulation.Experiments.Variations;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Reports;
using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Layouts;

/// <summary>
/// Runs the trials of proposals on demand, each at most once. No result depends on the number of jobs.
/// </summary>
internal sealed class LayoutTester(DesignRuns runs, SearchGoal goal)
{
    private readonly Dictionary<Proposal, LayoutRecord> _records = [];
    private readonly Requirements _requirements = new(runs.Original.Scenario!);

    /// <summary>The latest plan. The others are made again when needed, because each holds a whole scenario.</summary>
    private (Proposal Proposal, TrialPlan Plan)? _latest;

    /// <summary>Returns whether a proposal has been loaded, and screened if it is valid.</summary>
    public bool Knows(Proposal proposal) => _records.ContainsKey(proposal);

    public LayoutRecord RecordOf(Proposal known) => _records[known];

    public TrialPlan PlanOf(Proposal valid)
    {
        if (_latest is null || !valid.Equals(_latest.Value.Proposal))
        {
            _latest = (
                valid,
                new(runs, valid, runs.Plan(valid.Candidate), _records[valid].Census!, goal.Level)
            );
        }

        return _latest.Value.Plan;
    }

    /// <summary>Loads unknown proposals until each job has a valid one, and runs their first trials.</summary>
    public void Screen(IEnumerable<Proposal> proposals)
    {
        List<LoadedLayout> valid = [];
        foreach (Proposal proposal in proposals.TakeWhile(_ => valid.Count < runs.Jobs))
        {
            (LoadedLayout? loaded, string? problem) = Load(proposal);
            if (loaded is null)
            {
                _records[proposal] = new() { Refusal = Rejection.Invalid(problem!) };
            }
            else
            {
                valid.Add(loaded);
            }
        }

        SimTime start =
            SimTime.Zero + SurveySchedule.Of(runs.Original.Scenario!, SurveySettings.Default).Start;
        DerivedOutcome<ReplicaCensus>[] censuses = runs.TakeCensus(start, valid.ConvertAll(WithoutFaults));
        List<(LayoutRecord, TrialChecker)> screens = [];
        foreach ((LoadedLayout layout, DerivedOutcome<ReplicaCensus> census) in valid.Zip(censuses))
        {
            if (FindRefusal(layout.Run, census) is { } refusal)
            {
                _records[layout.Proposal] = new() { Refusal = refusal };
                continue;
            }

            TrialPlan plan = new(runs, layout.Proposal, layout.Run, census.Value!, goal.Level);
            LayoutRecord record = new()
            {
                Census = census.Value,
                Caveats = layout.Caveats,
                Warnings = layout.Warnings,
                OfReplication = FindAsynchronousStore(layout.Run.Scenario!),
                Trials =
                [
                    .. Enum.GetValues<TrialDepth>()
                        .SelectMany(plan.TrialsOf, (depth, trial) => (depth, trial)),
                ],
            };
            _records[layout.Proposal] = record;
            screens.Add((record, new(plan, record.Trials[0].Trial, goal.Latency)));
        }

        Run(screens);
    }

    /// <summary>Runs the trials of a known proposal until one rejects it, and returns that reason or null.</summary>
    /// <param name="counts">Selects the reasons that end the trials.</param>
    public Rejection? RunUntilRejected(Proposal proposal, TrialDepth depth, Predicate<Rejection> counts)
    {
        LayoutRecord record = _records[proposal];
        while (true)
        {
            Rejection? rejection = Array.Find(record.RejectionsUpTo(depth), counts);
            if (rejection is not null || record.Refusal is not null)
            {
                return rejection ?? record.Refusal;
            }

            if (
                depth == TrialDepth.All
                && !record.HasFollowUps
                && record.Outcomes.Count == record.Trials.Count
            )
            {
                record.Trials.AddRange(
                    PlanOf(proposal).FollowUps(record.Outcomes).Select(trial => (depth, trial))
                );
                record.HasFollowUps = true;
            }

            int count = Math.Min(runs.Jobs, record.CountUpTo(depth) - record.Outcomes.Count);
            if (count <= 0)
            {
                return null;
            }

            Run(
                record
                    .Trials.Slice(record.Outcomes.Count, count)
                    .ConvertAll(next =>
                        (record, new TrialChecker(PlanOf(proposal), next.Trial, goal.Latency))
                    )
            );
        }
    }

    /// <summary>
    /// A search for the smallest layout would otherwise rely on the nodes that the model adds for free.
    /// </summary>
    private static Rejection? FindRefusal(PlannedRun run, DerivedOutcome<ReplicaCensus> outcome)
    {
        if (outcome.Value is not { } census)
        {
            return new(DropKind.NotJudged, RejectionCause.NoVerdict, $"has no verdict: {outcome.Problem}");
        }

        int forData = run.Scenario!.Components.Where(one => one.Kind.HoldsData)
            .SelectMany(one => census.Of(one.Name) ?? [], (_, replica) => replica.Node)
            .Intersect(new PlacedDesign(run, census).AddedNodes, StringComparer.Ordinal)
            .Count();
        (int added, string purpose) =
            census.AddedVoters.Count > 0
                ? (census.AddedVoters.Count, "the majority that decides a failover")
                : (forData, "its replicas");
        return added == 0
            ? null
            : new(
                DropKind.Invalid,
                RejectionCause.AddedNodes,
                $"needs {Figures.Some(added, "more node")} for {purpose}"
            );
    }

    /// <summary>
    /// Compares a changed setting with the same layout without it, because the written layout is arbitrary. A warning
    /// about the layout itself is left to the trials.
    /// </summary>
    private DerivedOutcome<LoadedLayout> Load(Proposal proposal)
    {
        ((PlannedRun? run, string? problem), Problem[] warnings) = runs.TryPlanLayout(proposal.Candidate);
        problem ??= ManagedProducts.FindProblem(run!.Scenario!);
        Caveat[] caveats = [];
        if (problem is null && proposal.Setting is not null)
        {
            ((PlannedRun? before, _), Problem[] usual) = runs.TryPlanLayout(proposal.With(null).Candidate);
            problem = Array
                .Find(warnings, one => before is not null && usual.All(old => old.Code != one.Code))
                ?.Message;
            caveats = GuaranteeChanges
                .Compare((before ?? runs.Original).Scenario!, run!.Scenario!, proposal.Candidate)
                .Caveats;
        }

        return new(
            problem is null ? new(proposal, run!, caveats, [.. warnings.Select(one => one.Message)]) : null,
            problem
        );
    }

    /// <summary>A fault of the file may move the leaders before the census finds them.</summary>
    private PlannedRun WithoutFaults(LoadedLayout layout) =>
        PlacedDesign.FaultsOf(layout.Run.Scenario!).Any()
            ? runs.Plan(
                new LossScenarios(layout.Run, _requirements).Healthy().Document,
                layout.Run.Label
            ).Value
                ?? layout.Run
            : layout.Run;

    private Rejection[] FindAsynchronousStore(ScenarioCell layout) =>
        [
            .. from expectation in _requirements.NoLoss
            let claim = Claims.Of(expectation.Expectation)
            let caveat = GuaranteeChanges.FindAsynchronousStore(layout, claim)
            where caveat is not null
            select new Rejection(DropKind.Failed, RejectionCause.Check, caveat.Text)
            {
                Check = new(expectation.Text, Judgement.Failed, "") { Claim = claim },
                Expectation = expectation,
            },
        ];

    /// <summary>Runs trials until their results have settled. A record's baseline precedes its later trials.</summary>
    private void Run(List<(LayoutRecord Record, TrialChecker Checker)> batch)
    {
        DerivedOutcome<TrialRun>[] first = Execute(batch.ConvertAll(one => one.Checker));
        foreach (
            ((LayoutRecord record, TrialChecker checker), DerivedOutcome<TrialRun> run) in batch.Zip(first)
        )
        {
            record.Outcomes.Add(Settle(checker, run, record.Baseline));
            record.Baseline ??= checker.Trial == TrialPlan.Healthy ? run.Value?.Recovery : null;
        }
    }

    /// <summary>Returns the outcome of a trial's last run, or of an earlier pass with a larger RPO.</summary>
    private TrialOutcome Settle(
        TrialChecker checker,
        DerivedOutcome<TrialRun> result,
        TrialRecovery? baseline
    )
    {
        if (result.Value is not { } run)
        {
            return checker.Unfinished(result.Problem!);
        }

        TrialOutcome outcome = checker.OutcomeOf(run, baseline);
        if (checker.Repeat(run, outcome) is not { } next)
        {
            return outcome;
        }

        TrialOutcome later = Settle(next, Execute([next])[0], baseline);
        return outcome.Rejections is [] && later.Rejections is [] && outcome.Rpo > later.Rpo
            ? outcome
            : later;
    }

    private DerivedOutcome<TrialRun>[] Execute(List<TrialChecker> checkers)
    {
        List<DerivedOutcome<PlannedRun>> loaded = checkers.ConvertAll(one =>
            runs.Plan(one.Scenario.Document, one.Trial.Condition, one.Metrics)
        );
        int[] valid =
        [
            .. Enumerable.Range(0, checkers.Count).Where(index => loaded[index].Value is not null),
        ];
        Queue<DerivedOutcome<TrialRun>> finished = new(
            runs.Trials.Run(
                [.. valid.Select(index => loaded[index].Value!)],
                (index, run) => checkers[valid[index]].Summarize(run),
                (_, options) => options with { Recovery = RecoveryChecks.Undecided }
            )
        );
        return [.. loaded.Select(plan => plan.Value is null ? new(null, plan.Problem) : finished.Dequeue())];
    }

    private sealed record LoadedLayout(
        Proposal Proposal,
        PlannedRun Run,
        Caveat[] Caveats,
        string[] Warnings
    );
}
