using Simulation.Applications.Workers;
using Simulation.Cli.Invocation;
using Simulation.Cli.Reference;
using Simulation.Components;
using Simulation.Components.Extensions;
using Simulation.Components.Scripts;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Reference;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Variations;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Reports;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Schema;

namespace Simulation.Cli.Lab;

/// <summary>Connects the catalogues, the scenario loader and the scenario runner.</summary>
/// <param name="kinds">The available component, workload and fault kinds.</param>
/// <param name="shell">The shell whose interrupts and time limit abort user code, or null to never abort
/// it.</param>
internal sealed class Laboratory(KindCatalog kinds, Shell? shell = null) : ILaboratory
{
    private readonly ApplicationWorkers _workers = new(shell);
    private IReadOnlyList<CatalogueEntry>? _entries;
    private string? _schema;

    /// <inheritdoc/>
    public KindCatalog Kinds => kinds;

    /// <inheritdoc/>
    public IReadOnlyList<CatalogueEntry> Entries => _entries ??= new Catalogues(kinds).All();

    /// <inheritdoc/>
    public string Schema => _schema ??= ScenarioSchema.Text(kinds);

    /// <inheritdoc/>
    public IReadOnlyList<ReferencePage> Reference => ReferencePages.All(kinds);

    /// <summary>Creates an instance with the built-in kinds.</summary>
    public static ILaboratory Create(Shell? shell = null) => new Laboratory(ApplicationWorkers.Kinds, shell);

    /// <inheritdoc/>
    public ILaboratory With(IReadOnlyList<string> extensions)
    {
        if (extensions.Count == 0)
        {
            return this;
        }

        ProblemList problems = new();
        KindCatalog extended = RunUnderWatchdog(onLoaded =>
        {
            ExtensionBinder binder = new(
                new LoadOptions
                {
                    ReadFile = _ => null,
                    Kinds = kinds,
                    Extensions = extensions,
                    ExtensionsRefused = null,
                    OnUserCodeLoaded = onLoaded,
                },
                problems
            );
            binder.Bind(new YamlMap(SourceSpan.OfFlag("--extension"), []));
            return binder.Kinds;
        });
        return problems.HasErrors
            ? throw new CommandFailure(
                ExitCode.WrongInput,
                "some extensions failed to load\n"
                    + ProblemRenderer.Render(problems.Sorted(), _ => null).TrimEnd()
            )
            : new Laboratory(extended, shell);
    }

    /// <inheritdoc/>
    public LoadedScenario Load(ScenarioSource source) =>
        source.ExtensionsRefused is null
            ? RunUnderWatchdog(onLoaded => LoadWithUserCode(source, onLoaded))
            : Load(source, null);

    /// <summary>
    /// Loads a scenario. For a stored run, it finds user code that has moved, and prefers the stored build.
    /// </summary>
    private LoadedScenario LoadWithUserCode(ScenarioSource source, Action<UserCodeGate>? onLoaded)
    {
        if (
            source is not { Text: null, Texts: null }
            || Path.GetFileName(source.Path) != StoredResult.ScenarioFile
            || CreateReader(source).ReadArgument(source.Path) is not { } text
        )
        {
            return Load(source, onLoaded);
        }

        List<string> texts = new MovedUserCode(source).Relocate(text);
        StoredResult? stored = texts.Count > 1 ? StoredResult.Of(source) : null;
        LoadedScenario? first = null;
        foreach (string candidate in texts)
        {
            LoadedScenario loaded = Load(source with { Text = candidate }, onLoaded);
            if (stored is null || (loaded.Runs is [var run] && stored.HasIdOf(run)))
            {
                return loaded;
            }

            first ??= loaded;
        }

        return first!;
    }

    private ScenarioFileReader CreateReader(ScenarioSource source) =>
        new(source.FileRoot ?? shell?.Variable(ScenarioFileReader.RootVariable));

    /// <summary>Calls a function that may load user code, under a watchdog that starts once it does.</summary>
    private T RunUnderWatchdog<T>(Func<Action<UserCodeGate>?, T> load, Simulator? simulator = null)
    {
        if (shell is null)
        {
            return load(null);
        }

        UserCodeWatchdog watchdog = new(shell, simulator);
        return watchdog.Run(() => load(watchdog.Watch));
    }

    private LoadedScenario Load(ScenarioSource source, Action<UserCodeGate>? onUserCodeLoaded)
    {
        ScenarioFileReader files = CreateReader(source);
        var texts = new SortedDictionary<string, string>(
            source.Tables.ToDictionary(StringComparer.Ordinal),
            StringComparer.Ordinal
        );
        string? Read(string path) =>
            source.Texts is { } given ? given.GetValueOrDefault(path)
            : texts.TryGetValue(path, out string? text) ? text
            : RecordFileText(
                texts,
                path,
                IsArgument(source, path) ? files.ReadArgument(path) : files.Read(path)
            );
        if (source.Text is not null)
        {
            texts[source.Path] = source.Text;
        }

        if (Read(source.Path) is null && files.RefusalOf(source.Path) is { } refusal)
        {
            throw new CommandFailure(ExitCode.WrongInput, refusal);
        }

        LoadOptions options = source.ToLoadOptions(Read) with
        {
            FileRefusal = files.RefusalOf,
            OnUserCodeLoaded = onUserCodeLoaded,
            IsReceived = path => ReceivedCode.Includes(source, path),
            IsScriptTrusted = code =>
                source.AllowsScripts
                || shell?.Variable(ScenarioFileReader.ScriptsVariable) == "1"
                || ScriptFiles.IsBundled(code),
            Kinds = kinds,
        };
        LoadResult loaded = ScenarioLoader.Load(source.Path, Read(source.Path) ?? "", options);
        shell?.Outputs.CheckInputs(texts.Keys);
        ScenarioSnapshot? snapshot = loaded.Cells.Any(cell => cell.HasPrograms)
            ? SnapshotOf(source, source.Texts ?? texts, options, loaded)
            : null;
        return ToLoadedScenario(
            source,
            loaded.Measuring(source.Metrics, source.MeasuresLoad),
            texts,
            snapshot
        );
    }

    /// <summary>Returns the inputs from which a worker process loads the same cells.</summary>
    internal static ScenarioSnapshot SnapshotOf(
        ScenarioSource source,
        IReadOnlyDictionary<string, string> texts,
        LoadOptions options,
        LoadResult loaded
    ) =>
        ScenarioSnapshot.Of(source.Path, texts, options, loaded) with
        {
            Metrics = source.Metrics,
            MeasuresLoad = source.MeasuresLoad,
        };

    private LoadedScenario ToLoadedScenario(
        ScenarioSource source,
        LoadResult loaded,
        SortedDictionary<string, string> texts,
        ScenarioSnapshot? snapshot
    ) =>
        new(
            loaded.Name,
            [.. loaded.Cells.Select((cell, index) => Plan(source, cell, index, snapshot))],
            loaded.Problems.Count(problem => problem.Severity == ProblemSeverity.Error),
            forGitHub =>
                forGitHub
                    ? ProblemRenderer.RenderForGitHub(loaded.Problems)
                    : ProblemPrinter.Render(loaded.Problems, path => texts.GetValueOrDefault(path))
        )
        {
            Found = loaded.Problems,
            Texts = texts,
            Extensions = loaded.Loaded,
            ExtensionHashes = loaded.LoadedHashes,
            NamesUserCode = loaded.NamesUserCode,
        };

    private static bool IsArgument(ScenarioSource source, string path) =>
        path == source.Path || path == source.ParamsPath || path == source.RealPath;

    private static string? RecordFileText(
        SortedDictionary<string, string> texts,
        string path,
        string? text
    ) => text is null ? null : texts[path] = text;

    private PlannedRun Plan(ScenarioSource source, ScenarioCell cell, int index, ScenarioSnapshot? snapshot)
    {
        IEnumerable<string> values = cell.Cell.Select(value => $"{value.Key}={value.Value}");
        string label = string.Join(" ", values.Append($"seed={cell.Seed}"));
        RunResult? Execute(RunWishes options)
        {
            try
            {
                return cell.HasPrograms ? _workers.Run(snapshot!, index, cell, options)
                    : cell.UserCode.Assemblies.IsEmpty ? Run(cell, options)
                    : RunSupervised(cell, options);
            }
            catch (Exception failure)
                when (failure.GetBaseException() is ScriptException { IsTimeLimit: true } limit)
            {
                return CellRun.Aborted(cell, $"At {limit.Message}.").Result;
            }
            catch (Exception failure) when (failure.GetBaseException() is ScriptException cause)
            {
                throw ProblemPrinter.Describe(
                    cause,
                    label,
                    (failure as SimulationFailure)?.At,
                    source is { Text: null, Texts: null } ? ArgumentsOf(source, cell) : null
                );
            }
        }

        PlannedRun planned = new(label, cell.Seed, cell.Resolved, Execute)
        {
            Cell = cell.Cell,
            Scenario = cell,
            Under = seed => cell.Under(seed) is { } other ? Plan(source, other, index, snapshot) : null,
            Isolation = cell.Isolation,
        };
        return planned with
        {
            Run = options =>
                Execute(options) is not { } run ? null
                : options.Recovery == RecoveryChecks.None ? run
                : new LongerRun(this, source, planned).Confirm(run, options),
        };
    }

    private string[] ArgumentsOf(ScenarioSource source, ScenarioCell cell) =>
        [
            source.Path,
            .. RepeatCommand.ArgumentsFor(this, source, cell.Cell, cell.Seed),
            .. source.SwarmArguments,
        ];

    private RunResult? RunSupervised(ScenarioCell cell, RunWishes options) =>
        RunUnderWatchdog(
            watch =>
            {
                watch?.Invoke(cell.UserCode);
                return Run(cell, options);
            },
            Simulator.Current
        );

    private static RunResult? Run(ScenarioCell cell, RunWishes options)
    {
        RunOptions runOptions = new()
        {
            Progress = options.Progress,
            IsCancelled = options.IsCancelled,
            Sink = options.Sink,
            NamesObserved = options.NamesObserved,
            RecordsTopology = options.RecordsTopology,
            RecordsCauses = options.RecordsCauses,
            IsStored = options.IsStored,
            Blame = options.Blame,
            RecordsStates = options.RecordsStates,
            OnWorldCreated = options.OnWorldCreated,
            OnCertainFailure = options.OnCertainFailure,
            Until = options.Until,
            Census = options.Census,
            KeyCensus = options.KeyCensus,
            Looks = options.Looks,
            AtLook = options.StateAt is { } onStateAt
                ? (at, processes) =>
                    ReportProcessStates(processes, options.NamesProcesses, (node, state) =>
                        onStateAt(at, node, state)
                    )
                : null,
            AtEnd = options.NodeState is { } onState
                ? processes => ReportProcessStates(processes, options.NamesProcesses, onState)
                : null,
        };
        if (options.IsTraceOnly)
        {
            ScenarioRunner.Trace(cell, runOptions);
            return null;
        }

        return ScenarioRunner.TryRun(cell, runOptions);
    }

    private static void ReportProcessStates(
        IReadOnlyList<ProcessRef> processes,
        bool namesProcesses,
        Action<string, string> onState
    )
    {
        foreach (ProcessRef process in processes)
        {
            onState(namesProcesses ? process.Name : process.Node.Name, process.Describe());
        }
    }
}
