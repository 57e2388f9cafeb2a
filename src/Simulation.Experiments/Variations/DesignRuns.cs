using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Reports;
using Simulation.Reports.Variations;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Variations;

/// <summary>The outcome of a candidate with one seed.</summary>
/// <param name="Summary">The result, or null if the candidate is invalid or its run did not finish.</param>
/// <param name="Drop">Why the candidate does not pass, or null if it does.</param>
internal sealed record Attempt(Candidate Candidate, RunSummary? Summary, DroppedChange? Drop)
{
    public bool HasRun { get; init; } = true;
}

/// <summary>Loads and runs the candidates of one design, and compares them with the design as written.</summary>
internal sealed class DesignRuns
{
    /// <summary>The number of runs that are loaded at once. No result may depend on the number of jobs.</summary>
    public const int BatchSize = 16;

    /// <summary>The number of seeds that are run as written in addition to those of the file.</summary>
    public const int NewSeedCount = SeedSeries.DefaultCount - 1;
    private const long EventsMin = 100_000;
    private const int CandidateBudgetFactor = 20;
    private const int TrialBudgetFactor = 100;

    private readonly ILaboratory _laboratory;
    private readonly ScenarioSource _source;
    private readonly BatchRunner _runner;
    private readonly ulong[] _writtenSeeds;
    private readonly BoundedRuns _candidateRuns;
    private readonly IReadOnlyList<Problem> _warnings;
    private readonly Dictionary<(string Key, ulong Seed), Attempt> _attempts = [];

    /// <summary>Runs the design as written.</summary>
    /// <param name="source">The scenario, with the overrides that select the design.</param>
    /// <param name="planned">The design's run for each seed of the file.</param>
    /// <exception cref="OperationCanceledException">The command was stopped.</exception>
    public DesignRuns(
        ILaboratory laboratory,
        ScenarioSource source,
        BatchRunner runner,
        IReadOnlyList<PlannedRun> planned,
        IEnumerable<ulong>? furtherSeeds = null
    )
    {
        _writtenSeeds = [.. planned.Select(one => one.Seed)];
        (_laboratory, _runner, Original) = (laboratory, runner, planned[0]);
        Metrics = WatchedMetric.Of(Original.Scenario!);
        _source = source with { Metrics = [.. Metrics.Select(one => one.Request)] };
        _warnings = Load(Candidate.AsWritten, Original.Seed).Found;
        RunResult[] results = RunAsWritten([.. _writtenSeeds, .. furtherSeeds ?? []]);
        ulong shown = SeedVerdicts.ChooseShown(results);
        Written =
        [
            .. SeedVerdicts
                .Combine(results)
                .OrderBy(one => one.Seed != shown)
                .Select(one => new RunSummary(one)),
        ];
        long events = Math.Max(Written[0].EventCount, EventsMin);
        _candidateRuns = new(runner, events * CandidateBudgetFactor);
        Trials = new(runner, events * TrialBudgetFactor);
    }

    public PlannedRun Original { get; }

    public IReadOnlyList<WatchedMetric> Metrics { get; }

    /// <summary>The results of the design as written with each seed. The search uses the first.</summary>
    public IReadOnlyList<RunSummary> Written { get; private set; }

    /// <inheritdoc cref="BatchRunner.Jobs"/>
    public int Jobs => _runner.Jobs;

    /// <summary>Executes the longer runs that try to break a change.</summary>
    public BoundedRuns Trials { get; }

    /// <summary>Returns the seeds that follow those that have run as written.</summary>
    public ulong[] NewSeeds(int count)
    {
        ulong last = Written.Max(one => one.Seed);
        return [.. Enumerable.Range(1, count).Select(step => unchecked(last + (ulong)step) & long.MaxValue)];
    }

    /// <summary>Runs the design as written with the seeds that follow those of the file.</summary>
    public void AddNewSeeds() =>
        Written = [.. Written, .. RunAsWritten(NewSeeds(NewSeedCount)).Select(one => new RunSummary(one))];

    /// <summary>Returns the run of a valid candidate, by default with the seed of the search.</summary>
    public PlannedRun Plan(Candidate candidate, ulong? seed = null) =>
        Load(candidate, seed ?? Written[0].Seed).Runs[0];

    /// <summary>Returns the run of a candidate, or why it is invalid.</summary>
    public DerivedOutcome<PlannedRun> TryPlan(Candidate candidate, ulong seed)
    {
        LoadedScenario loaded = Load(candidate, seed);
        return FindProblem(loaded, seed) is { } problem
            ? new(null, problem)
            : new(loaded.Runs[0] with { Label = candidate.Key }, null);
    }

    /// <summary>Loads a layout that replaces the written one, so that the warnings of that are no baseline.</summary>
    public (DerivedOutcome<PlannedRun> Plan, Problem[] Warnings) TryPlanLayout(Candidate candidate)
    {
        LoadedScenario loaded = Load(candidate, Written[0].Seed);
        string? problem = loaded.Found.FirstOrDefault(one => one.Severity == ProblemSeverity.Error)?.Message
            ?? FindOtherExpectations(loaded);
        return (
            new(problem is null ? loaded.Runs[0] with { Label = candidate.Key } : null, problem),
            [.. loaded.Found.Where(one => one.Code != ProblemCode.BadOverride)]
        );
    }

    /// <summary>Runs a derived scenario, and returns only how busy its resources were.</summary>
    public LoadOutcome? MeasureLoad(ScenarioDocument scenario, string label) =>
        _laboratory
            .Load(DerivedRuns.SourceOf(_source with { Metrics = [], MeasuresLoad = true }, scenario))
            .Runs
            is [var run, ..]
            ? Trials.Run([run with { Label = label }], (_, result) => result.Load!)[0].Value
            : null;

    /// <summary>Loads a scenario that was derived from a resolved one, and measures some further metrics.</summary>
    public DerivedOutcome<PlannedRun> Plan(
        ScenarioDocument scenario,
        string label,
        params IReadOnlyList<MetricRequest> metrics
    )
    {
        LoadedScenario loaded = _laboratory.Load(
            DerivedRuns.SourceOf(_source with { Metrics = metrics }, scenario)
        );
        return loaded.Runs is [var run, ..]
            ? new(run with { Label = label }, null)
            : new(null, loaded.Found.First(one => one.Severity == ProblemSeverity.Error).Message);
    }

    /// <summary>Runs a scenario that was derived from a resolved one, unless it would exceed the budget.</summary>
    public DerivedOutcome<RunSummary> RunTrial(ScenarioDocument scenario, string label)
    {
        (PlannedRun? run, string? problem) = Plan(scenario, label);
        if (run is null)
        {
            return new(null, problem);
        }

        double growth =
            run.Scenario!.Options.Duration.TotalSeconds / Original.Scenario!.Options.Duration.TotalSeconds;
        return Written[0].EventCount * growth > Trials.EventsMax
            ? new(null, $"that needs over {Figures.Count(Trials.EventsMax)} events")
            : Trials.Run([run], (_, result) => new RunSummary(result))[0];
    }

    /// <summary>Runs scenarios until a time, and returns the replicas of each.</summary>
    public DerivedOutcome<ReplicaCensus>[] TakeCensus(SimTime time, params IReadOnlyList<PlannedRun> runs)
    {
        ReplicaCensus[] censuses = [.. runs.Select(_ => new ReplicaCensus())];
        return Trials.Run(
            runs,
            (index, _) => censuses[index],
            (index, options) => options with { Until = time, Census = censuses[index] }
        );
    }

    /// <summary>Returns the scenario with the overrides that select the design and a candidate.</summary>
    public ScenarioSource SourceOf(Candidate candidate) =>
        _source with
        {
            Sets = [.. _source.Sets, .. candidate.Sets],
        };

    /// <summary>Returns the command that runs the design with a candidate, by default with the file's seeds.</summary>
    public string CommandOf(Candidate candidate, ulong? seed = null, params IEnumerable<string> further) =>
        RepeatCommand.Of(
            _source,
            [
                .. RepeatCommand.ArgumentsOf(SourceOf(candidate) with { Seed = seed ?? _source.Seed }),
                .. further,
            ]
        );

    /// <summary>Returns the outcome of each candidate. A run that is already known is not repeated.</summary>
    /// <param name="hasHeadlines">Whether to also measure the headline metrics, which costs more.</param>
    /// <param name="mayEndEarly">Whether the caller needs no summary of a run that fails.</param>
    public Attempt[] Run(
        IReadOnlyList<(Candidate Candidate, ulong Seed)> wanted,
        bool hasHeadlines = false,
        bool mayEndEarly = false
    )
    {
        // A run that fails only one of several checks may be a near miss.
        int? failuresMax = mayEndEarly ? Math.Min(Written[0].Checks.Count, 2) : null;
        Dictionary<(string Key, ulong Seed), Attempt> attempts = hasHeadlines ? [] : _attempts;
        foreach (
            (Candidate Candidate, ulong Seed)[] batch in wanted
                .Where(one => !attempts.ContainsKey((one.Candidate.Key, one.Seed)))
                .Chunk(BatchSize)
        )
        {
            List<(Candidate Candidate, PlannedRun Run)> valid = [];
            foreach ((Candidate candidate, ulong seed) in batch)
            {
                (PlannedRun? run, string? problem) = TryPlan(candidate, seed);
                if (run is null)
                {
                    attempts[(candidate.Key, seed)] = new(
                        candidate,
                        null,
                        new(candidate.Changes, DropKind.Invalid, problem!)
                    )
                    {
                        HasRun = false,
                    };
                }
                else
                {
                    valid.Add((candidate, run));
                }
            }

            DerivedOutcome<RunSummary>[] outcomes = _candidateRuns.Run(
                valid.ConvertAll(one => one.Run),
                (_, result) => new RunSummary(result),
                (index, options) => WishesFor(valid[index].Run, options, hasHeadlines),
                failuresMax
            );
            foreach (
                ((Candidate candidate, PlannedRun run), DerivedOutcome<RunSummary> outcome) in valid.Zip(
                    outcomes
                )
            )
            {
                attempts[(candidate.Key, run.Seed)] = ToAttempt(candidate, outcome);
            }
        }

        return [.. wanted.Select(one => attempts[(one.Candidate.Key, one.Seed)])];
    }

    private LoadedScenario Load(Candidate candidate, ulong seed) =>
        _runner.Stop.IsStopped
            ? throw new OperationCanceledException()
            : _laboratory.Load(SourceOf(candidate) with { Seed = seed });

    private RunResult[] RunAsWritten(IEnumerable<ulong> seeds)
    {
        PlannedRun[] runs = [.. seeds.SelectMany(seed => Load(Candidate.AsWritten, seed).Runs.Take(1))];
        return
        [
            .. new BoundedRuns(_runner, long.MaxValue)
                .Run(
                    runs,
                    (_, result) => result,
                    (index, options) => WishesFor(runs[index], options, hasHeadlines: true)
                )
                .Select(one => one.Value!),
        ];
    }

    /// <summary>Checks an RTO as <c>run</c> does, which would otherwise fail an answer.</summary>
    private RunWishes WishesFor(PlannedRun run, RunWishes options, bool hasHeadlines) =>
        options with
        {
            NamesObserved = hasHeadlines,
            Recovery = _writtenSeeds.Contains(run.Seed) ? RecoveryChecks.All : RecoveryChecks.Undecided,
        };

    /// <summary>Returns why a candidate is invalid, such as an error or a new warning, or null.</summary>
    private string? FindProblem(LoadedScenario loaded, ulong seed)
    {
        // The note that a change replaces another key is no objection. Another seed may draw other faults.
        Problem? problem = loaded.Found.FirstOrDefault(one => one.Severity == ProblemSeverity.Error)
            ?? loaded.Found.FirstOrDefault(one =>
                one is { Code: not ProblemCode.BadOverride, IsAdvice: false }
                && (seed == Original.Seed || Original.Scenario!.Options.Swarm is null)
                && !_warnings.Any(old =>
                    old.Code == one.Code && (old.Where == one.Where || old.Message == one.Message)
                )
            );
        if (problem is not null)
        {
            return problem.Message;
        }

        if (FindOtherExpectations(loaded) is { } other)
        {
            return other;
        }

        // A file may compare managed products on one topology, whatever its clouds are called.
        return ManagedProducts.FindProblem(Original.Scenario!) is null
            ? ManagedProducts.FindProblem(loaded.Runs[0].Scenario!)
            : null;
    }

    /// <summary>A candidate must keep the expectations and their order, so that they keep their ids.</summary>
    private string? FindOtherExpectations(LoadedScenario loaded)
    {
        static IEnumerable<(string, object?, string?)> ChecksOf(PlannedRun run) =>
            run.Scenario!.Expectations.Select(one => (one.Text, (object?)one.During, one.After));

        return loaded.Runs is [var run, ..] && ChecksOf(run).SequenceEqual(ChecksOf(Original))
            ? null
            : "other expectations apply";
    }

    private Attempt ToAttempt(Candidate candidate, DerivedOutcome<RunSummary> outcome)
    {
        if (outcome.EndedBy is { } failure)
        {
            string reason = $"fails: {failure.That} failed by {Figures.Length(failure.By - SimTime.Zero)}";
            return new(candidate, null, new(candidate.Changes, DropKind.Failed, reason));
        }

        if (outcome.Value is not { } summary)
        {
            return new(
                candidate,
                null,
                new(candidate.Changes, DropKind.NotJudged, $"no verdict: {outcome.Problem}")
            );
        }

        if (summary.FindMissingFault(Written.First(one => one.Seed == summary.Seed)) is { } missing)
        {
            return new(candidate, null, new(candidate.Changes, DropKind.Invalid, missing));
        }

        string seed = summary.Seed == Written[0].Seed ? "" : $" with seed {summary.Seed}";
        return new(
            candidate,
            summary,
            summary.Exit switch
            {
                ExitCode.Held => null,
                ExitCode.Failed => new(
                    candidate.Changes,
                    DropKind.Failed,
                    $"fails{seed}: {summary.Checks[0].Result}"
                ),
                ExitCode.Unknown => new(
                    candidate.Changes,
                    DropKind.Unknown,
                    $"unknown{seed}: {summary.Checks[0].Result}"
                ),
                _ => new(candidate.Changes, DropKind.NotJudged, "no verdict: the run is not deterministic"),
            }
        );
    }
}
