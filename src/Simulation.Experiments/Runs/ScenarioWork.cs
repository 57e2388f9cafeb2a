using Simulation.Components;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Runs;

/// <summary>
/// Tracks one scenario's runs across threads. Each run's files are written when it finishes, and the combined
/// report is written after the last run.
/// </summary>
internal sealed class ScenarioWork
{
    /// <summary>The usual fractions of a large run's time until it is simulated, and until it is checked.</summary>
    private const double SimulatedShare = 0.85;
    private const double JudgedShare = 0.93;

    private readonly StopRule _stop;
    private readonly RunSettings _settings;
    private readonly LoadedScenario _scenario;
    private readonly RunCutoff _scenarioCutoff = new();
    private readonly ResultsFolder? _folder;
    private readonly Lock _lock = new();
    private readonly RunOutcome?[] _outcomes;
    private readonly bool[] _isBrief;
    private CommandFailure? _refusal;
    private int _remainingRuns;
    private TimeSpan? _startedAt;
    private CompletedScenario? _completedScenario;

    /// <summary>Creates the results folder.</summary>
    /// <param name="stop">The rule that stops the runs.</param>
    /// <param name="settings">What to store, and when to give up.</param>
    /// <param name="scenario">The scenario to run.</param>
    /// <param name="number">A number that no other work of the command has.</param>
    /// <param name="earlier">The work of the scenario's first seed if this one replaces it, or null.</param>
    /// <exception cref="CommandFailure">The folder cannot be created.</exception>
    public ScenarioWork(
        StopRule stop,
        RunSettings settings,
        LoadedScenario scenario,
        int number,
        ScenarioWork? earlier = null
    )
    {
        (_stop, _settings, _scenario) = (stop, settings, scenario);
        (Further, _startedAt) = (earlier?.Further ?? new(scenario, settings), earlier?._startedAt);
        _outcomes = new RunOutcome?[scenario.Runs.Count];
        _remainingRuns = _outcomes.Length;
        _isBrief = LaterSeeds.Find(scenario.Runs, settings);
        _folder = settings.ResultsRoot is { } root
            ? WriteToResults(() => CreateFolder(root, $"{Environment.ProcessId}-{number}"))
            : null;
    }

    /// <summary>The runs to execute, in matrix order.</summary>
    public IEnumerable<BatchItem> Items =>
        Runs.Select(
            (run, index) =>
                new BatchItem(run, context => Execute(index, context))
                {
                    IsWanted = () => _scenarioCutoff.Includes(index),
                    Summarize = () =>
                        _outcomes[index]?.Result is { } done ? ProgressVerdict.Of(run.Label, done) : null,
                }
        );

    /// <summary>The repeats of the finished later seeds that need their explanations.</summary>
    public IEnumerable<BatchItem> Repeats =>
        from run in _isBrief.Contains(true) && Results is [_, ..] all ? LaterSeeds.ToExplain(all) : []
        let index = Array.FindIndex(_outcomes, one => ReferenceEquals(one?.Result, run))
        where _isBrief[index] && _outcomes[index]!.Failure is null
        group run by index into same
        select new BatchItem(Runs[same.Key], context => Execute(same.Key, context));

    public FurtherSeeds Further { get; }

    /// <summary>The results of the finished <see cref="Items"/>.</summary>
    public List<RunResult> Results => [.. Outcomes.Select(run => run.Result).OfType<RunResult>()];

    private List<RunOutcome> Outcomes =>
        [.. _outcomes.Where((_, index) => _scenarioCutoff.Includes(index)).OfType<RunOutcome>()];

    private IReadOnlyList<PlannedRun> Runs => _scenario.Runs;

    /// <summary>Executes a run and writes its files. Errors are reported by <see cref="Complete"/>.</summary>
    private void Execute(int index, RunContext context)
    {
        lock (_lock)
        {
            _startedAt ??= _stop.Elapsed;
        }

        RunOutcome? brief = _outcomes[index];
        RunOutcome outcome = _outcomes[index] = new RunOutcome { IsBrief = _isBrief[index] && brief is null };
        try
        {
            // A repeat that is cancelled leaves the first result.
            outcome.Result = Run(index, context, outcome) ?? brief?.Result;
            context.Options.Progress?.Invoke(JudgedShare);
            if (_settings.IsFailFast && outcome.Result is { } result && CannotPass(result))
            {
                _scenarioCutoff.StopAfter(index);
            }

            outcome.Kept = outcome.Result is null ? null : Store(outcome.Result, index);
        }
        catch (CommandFailure refused)
        {
            // The verdict is still reported if the files cannot be written.
            outcome.Failure = refused;
        }
        catch (Exception defect)
        {
            outcome.Failure ??= defect;
            throw;
        }

        bool hasSecondBatch = _scenario.FurtherRuns.Count > 0 || _isBrief.Contains(true);
        if (Interlocked.Decrement(ref _remainingRuns) == 0 && !hasSecondBatch)
        {
            Complete();
        }
    }

    /// <summary>Writes the combined report, once. No run may be in progress.</summary>
    public CompletedScenario Complete() => _completedScenario ??= BuildReport();

    /// <summary>Deletes any partially written results.</summary>
    public void Discard() => _folder?.Discard();

    /// <summary>
    /// Creates the folder. Returns null if the disk is full, so that the verdict is still reported.
    /// </summary>
    private ResultsFolder? CreateFolder(string root, string name)
    {
        try
        {
            return new ResultsFolder(root, _scenario.Name, name)
            {
                DefersDefects = true,
                IsInterrupted = () => _stop.IsInterrupted,
                IsLean = index => _settings.Storage.IsLean(Runs[index]),
                MayOmit = index =>
                    _settings.Storage.IsLean(Runs[index])
                    || _settings.Storage.EventBytesMax(Runs[index]) is not null,
                DiagramsOf = index => _outcomes[index]?.EventLog?.Diagrams,
                StatesOf = index => _outcomes[index]?.EventLog?.States,
            };
        }
        catch (IOException full) when (DiskSpace.IsUsedUp(full))
        {
            _refusal = new CommandFailure(ExitCode.CannotWrite, $"cannot write to {root}: {full.Message}");
            return null;
        }
    }

    private bool CannotPass(RunResult run) =>
        (
            Runs.All(one => one.Seed == run.Seed) && _scenario.FurtherRuns.Count == 0
                ? Verdicts.Exit([run])
                : SeedVerdicts.BestExit(run)
        ) != ExitCode.Held;

    private RunResult? Run(int index, RunContext context, RunOutcome outcome)
    {
        PlannedRun run = Runs[index];
        RunWishes options = context.Options with
        {
            Progress = fraction => context.Options.Progress?.Invoke(fraction * SimulatedShare),
            NamesObserved = !_settings.IsVerdictOnly,
            RecordsTopology = !_settings.IsVerdictOnly,
            RecordsCauses = !_settings.IsVerdictOnly,
            IsStored = !_settings.IsVerdictOnly,
            Blame = outcome.IsBrief ? BlameScope.None : _settings.Blame,
            Recovery = RecoveryChecks.All,
        };
        EventsKept events = _settings.Storage.EventsOf(run);
        if (_folder is null || events == EventsKept.None || outcome.IsBrief)
        {
            return run.Run(options);
        }

        EventLogRun logged = outcome.EventLog = new(
            run,
            () => _folder.CreateRunDirectory(index),
            context.HasIdleCore,
            _folder.Defects
        );
        RunResult? result =
            events == EventsKept.All
                ? logged.WriteAll(options)
                : logged.WriteScenes(options, _stop, _settings.Storage);
        if (logged.WriteFailure is { } failure)
        {
            outcome.Failure = new CommandFailure(
                ExitCode.CannotWrite,
                $"cannot write all events to {_settings.ResultsRoot}: {failure.Message}; the event log is omitted"
            );
        }

        return result;
    }

    private CommandFailure DiskFullFailure(IOException full) =>
        new(
            ExitCode.CannotWrite,
            $"cannot write all files to {_settings.ResultsRoot}: {full.Message}; event logs or histories are "
                + "omitted, and 'simlab fill' can recreate them"
        );

    /// <summary>
    /// Writes one matrix run's files. A scenario's only run is written with the report instead.
    /// </summary>
    private KeptRun? Store(RunResult result, int index) =>
        _folder is null || Runs.Count == 1 ? null : WriteToResults(() => _folder.Keep(result, index));

    /// <summary>
    /// Stores the runs that found the disk full. The large files of concurrent runs can only be deleted now.
    /// </summary>
    private void RetryAfterFullDisk()
    {
        for (int index = 0; index < _outcomes.Length && _folder?.Refusal is not null; index++)
        {
            if (_outcomes[index] is { Result: { } result, Kept: null, Failure: CommandFailure } outcome)
            {
                try
                {
                    outcome.Kept = Store(result, index);
                    outcome.Failure = null;
                }
                catch (CommandFailure stillFull)
                {
                    outcome.Failure = stillFull;
                }
            }
        }
    }

    private CompletedScenario BuildReport()
    {
        RetryAfterFullDisk();
        TimeSpan startedAt = _startedAt ?? _stop.Elapsed;
        (List<RunOutcome> outcome, List<RunResult> results) = (Outcomes, Results);
        Exception? failure = outcome.Find(run => run.Failure is not null)?.Failure ?? Further.Failure;
        int planned = Runs.Count + Further.PlannedCount;
        if (results.Count == 0)
        {
            return new CompletedScenario(null, null, _stop.Exit, planned, _stop.Elapsed - startedAt)
            {
                Failure = failure,
            };
        }

        RunResult[] others = Further.Except(Runs[0].Seed);
        bool hasFailedFast = _settings.IsFailFast && results.Exists(CannotPass);
        Report report = new(results, others)
        {
            MissingRuns = hasFailedFast ? 0 : planned - results.Count - others.Length,
        };
        string? path = null;
        try
        {
            path = CompleteFolder(
                report,
                [.. outcome.Select(run => run.Kept).OfType<KeptRun>()],
                BuildMetadata(startedAt)
            );
        }
        catch (Exception wrong)
        {
            // This error takes precedence over an omitted event log.
            failure = failure is null or CommandFailure ? wrong : failure;
        }

        if (_folder?.Defects.First is { } bug && failure is null or CommandFailure)
        {
            // The terminal has some of the same sections.
            (failure, report.Defects) = (bug, _folder.Defects);
        }

        failure ??= _refusal ?? (_folder?.Refusal is { } full ? DiskFullFailure(full) : null);
        ExitCode exit =
            failure is CommandFailure { Exit: var refusal } ? refusal
            : report.MissingRuns == 0 ? report.Exit
            : _stop.Exit;
        return new CompletedScenario(
            path is null
                ? new Report(results, others) { IsStored = false, MissingRuns = report.MissingRuns }
                : report,
            path,
            exit,
            planned,
            _stop.Elapsed - startedAt
        )
        {
            Failure = failure,
            Notes = [.. _folder?.Notes ?? [], .. LogNotes(), .. DiagramNotes(outcome), .. BlameNotes()],
        };
    }

    private string[] BlameNotes() =>
        _settings.Blame == BlameScope.All && Runs.Any(run => run.Scenario is { Isolation: Isolation.Machine })
            ? [$"--blame cannot repeat {_scenario.Name}, which needs its own process. Use 'simlab shrink'."]
            : [];

    private string[] LogNotes() =>
        Runs.Zip(_outcomes)
            .Any(one => one.Second?.EventLog?.IsCut == true && !_settings.Storage.IsLean(one.First))
            ?
            [
                $"the event log of {_scenario.Name} is cut at 4 MB. Commands repeat the run for the rest, "
                    + "and --store full keeps it.",
            ]
            : [];

    private string[] DiagramNotes(List<RunOutcome> outcomes) =>
        outcomes.Exists(run => run.EventLog?.HasSkippedDiagrams == true)
            ?
            [
                $"the report of {_scenario.Name} omits space-time diagrams that need a long run to be repeated. "
                    + "To draw them, run it again with --events scenes.",
            ]
            : [];

    private string? CompleteFolder(Report report, List<KeptRun> kept, JsonMap meta) =>
        _folder is null ? null
        : Runs.Count == 1 ? WriteToResults(() => _folder.Complete(report, meta))
        : kept.Count == 0 ? null
        : WriteToResults(() =>
            _folder.Complete(
                kept,
                meta,
                report.MissingRuns + report.StoredRuns.Count - kept.Count,
                report.OtherSeeds
            )
        );

    private JsonMap BuildMetadata(TimeSpan startedAt) =>
        new JsonMap()
            .With("elapsed_ms", (long)(_stop.Elapsed - startedAt).TotalMilliseconds)
            .With("host", Environment.MachineName)
            .With("operating_system", Environment.OSVersion.ToString())
            .With("runtime", Environment.Version.ToString())
            .With("version", SimlabExecutable.BuildId)
            .With("written_at", DateTimeOffset.UtcNow.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'"));

    private T WriteToResults<T>(Func<T> write) => CommandFailure.WriteTo(_settings.ResultsRoot!, write);

    private sealed class RunOutcome
    {
        /// <summary>Whether the run is a later seed without explanations.</summary>
        public required bool IsBrief { get; init; }

        /// <summary>The result, or null if the run was cancelled or threw an exception.</summary>
        public RunResult? Result { get; set; }

        /// <summary>The run's stored files, or null if none were written.</summary>
        public KeptRun? Kept { get; set; }

        /// <summary>The writer of the run's event log, or null if the run stores no events.</summary>
        public EventLogRun? EventLog { get; set; }

        public Exception? Failure { get; set; }
    }
}
