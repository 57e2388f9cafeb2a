using Simulation.Cli.Lab;
using Simulation.Cli.Learning;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Reports;
using Simulation.Reports.Html.Sections;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;
using Simulation.Server.Lab;

namespace Simulation.Cli.Serving;

/// <summary>
/// Checks and runs scenario text from the page. Assemblies are refused, and paths are confined to the current
/// folder. Each run has its own process, which a deterministic run needs and which can be killed if it hangs.
/// </summary>
/// <param name="laboratory">The scenario loader.</param>
/// <param name="root">The results folder.</param>
/// <param name="validator">The process that checks text for the server, or null to check in this
/// process.</param>
/// <param name="rerunner">The process for reruns, so that typing does not wait for them, or null to rerun in this
/// process.</param>
/// <param name="searcher">The process for searches, so that reruns do not wait for them.</param>
internal sealed class Workbench(
    ILaboratory laboratory,
    string root,
    ValidatorProcess? validator = null,
    ValidatorProcess? rerunner = null,
    ValidatorProcess? searcher = null
) : IWorkbench
{
    private const int ProblemsMax = 1_000;

    private readonly PageCommand _command = new(root, validator?.AllowsScripts == true);

    /// <inheritdoc/>
    public IReadOnlyList<OfferedScenario> Scenarios() =>
        [
            .. ScenarioFiles
                .ListNearby()
                .Select(file => new OfferedScenario(file.Name, file.Summary, IsFile: true)),
            .. BundledScenarios.Names.Select(name => new OfferedScenario(
                name,
                ScenarioFiles.ParseTitle(BundledScenarios.Find(name)!.Split('\n')),
                IsFile: false
            )),
        ];

    /// <inheritdoc/>
    public string? Text(string name)
    {
        if (ScenarioFiles.ListNearby().Exists(file => file.Name == name))
        {
            ScenarioFileReader files = new(Directory.GetCurrentDirectory());
            return files.Read(name) is { } text
                ? ScriptFiles.Inline(text, script =>
                    files.Read(Path.Combine(Path.GetDirectoryName(name)!, script))
                )
                : null;
        }

        return BundledScenarios.Names.Contains(name, StringComparer.Ordinal)
            ? BundledScenarios.Find(name)
            : null;
    }

    /// <inheritdoc/>
    public string Schema => laboratory.Schema;

    /// <inheritdoc/>
    public IReadOnlyList<string> KeysByUse =>
        field ??= [
            .. BundledScenarios
                .Names.SelectMany(name => KeysIn(ScenarioDocument.ParseValue(BundledScenarios.Find(name)!)))
                .CountBy(key => key, StringComparer.Ordinal)
                .OrderByDescending(one => one.Value)
                .Select(one => one.Key),
        ];

    /// <inheritdoc/>
    public string Folder => Directory.GetCurrentDirectory();

    /// <inheritdoc/>
    public async Task<IReadOnlyList<ScenarioProblem>> CheckAsync(string text, CancellationToken cancel) =>
        validator is null
            ? Check(laboratory, text)
            : (
                await validator.SendAsync(new ValidatorRequest(text, null), cancel).ConfigureAwait(false)
            ).Problems;

    /// <summary>Returns the problems in scenario text, which is loaded in this process.</summary>
    public static IReadOnlyList<ScenarioProblem> Check(ILaboratory laboratory, string text)
    {
        const string Here = ScenarioInput.StdinName;
        LoadedScenario scenario = Load(laboratory, text);
        return
        [
            .. scenario
                .Found.Concat(BrokenRulesIn(text))
                .Take(ProblemsMax)
                .Select(problem =>
                {
                    bool isHere = problem.Where.File == Here;
                    string place = isHere ? "" : $"{problem.Where}: ";
                    string advice = problem.Suggestion is null ? "" : $"; {problem.Suggestion}";
                    return new ScenarioProblem(
                        isHere ? problem.Where.Line : 0,
                        problem.Where.Column,
                        problem.Where.Length,
                        problem.Severity == ProblemSeverity.Warning,
                        $"{place}{problem.Message}{advice}"
                    )
                    {
                        BreaksRule = problem.Code == ProblemCode.ExerciseRule,
                    };
                }),
        ];
    }

    /// <inheritdoc/>
    public async Task<ScenarioDiagram?> DrawAsync(string text, int design, CancellationToken cancel)
    {
        var request = new ValidatorRequest(text, null) { DrawnDesign = design };
        return validator is null
            ? Draw(laboratory, text, design)
            : (await validator.SendAsync(request, cancel).ConfigureAwait(false)).Diagram;
    }

    /// <summary>Deploys and draws one design. Returns null if the scenario has errors or no components.</summary>
    public static ScenarioDiagram? Draw(ILaboratory laboratory, string text, int design)
    {
        static string NameOf(PlannedRun run) =>
            string.Join(' ', run.Cell.Select(one => $"{one.Key}={one.Value}"));
        PlannedRun[] designs = [.. Load(laboratory, text).Runs.DistinctBy(NameOf)];
        int index = design >= 0 && design < designs.Length ? design : 0;
        return designs.ElementAtOrDefault(index)?.Scenario is { Components.Count: > 0 } cell
            ? new ScenarioDiagram(
                [.. designs.Select(NameOf)],
                index,
                TopologySection.Preview(TopologyRecorder.Preview(cell))
            )
            : null;
    }

    /// <inheritdoc/>
    public async Task<FinishedRun> RunAsync(
        string text,
        Action<RunProgress> onProgress,
        CancellationToken cancel
    )
    {
        IReadOnlyList<ScenarioProblem> problems = MayBeAnswer(text)
            ? await CheckAsync(text, cancel).ConfigureAwait(false)
            : [];
        return problems.Any(one => one.BreaksRule)
            ? Refuse(problems.Where(one => !one.IsWarning))
            : await _command.RunAsync(text, [], onProgress, cancel).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public Task<FinishedRun> TabulateAsync(
        string text,
        Action<RunProgress> onProgress,
        CancellationToken cancel
    ) => _command.TabulateAsync(text, onProgress, cancel);

    /// <inheritdoc/>
    public async Task<FinishedRun> RunTrialAsync(
        string brief,
        int trial,
        Action<RunProgress> onProgress,
        CancellationToken cancel
    )
    {
        ValidatorReply reply = validator is null
            ? LoadTrial(laboratory, brief, trial)
            : await validator.SendAsync(new(null, brief) { Trial = trial }, cancel).ConfigureAwait(false);
        string[] seed = ["--seed", $"{SweepBrief.ReadOfAnyVersion(brief)!.SeedOf(trial)}"];
        return reply.Scenario is { } text
            ? await _command.RunAsync(text, seed, onProgress, cancel).ConfigureAwait(false)
            : Refuse(reply.Problems);
    }

    /// <summary>Returns the scenario of one trial of a sweep, which is loaded in this process.</summary>
    public static ValidatorReply LoadTrial(ILaboratory laboratory, string brief, int trial)
    {
        // Loading only parses a script. The run refuses one that is not allowed.
        SweepBrief sweep = SweepBrief.ReadOfAnyVersion(brief)!;
        LoadedScenario loaded = laboratory.Load(sweep.Source(trial) with { AllowsScripts = true });
        return loaded.Runs.ElementAtOrDefault(sweep.CellOf(trial))?.Scenario is { } cell
            ? new([], null) { Scenario = cell.WrittenText ?? cell.Resolved }
            : ValidatorReply.Error("This trial cannot be loaded here. Run its command in a terminal.");
    }

    /// <inheritdoc/>
    public async Task<Rerun> RerunAsync(
        RerunRequest request,
        Action<int> onProgress,
        CancellationToken cancel
    )
    {
        if (rerunner is null)
        {
            return WhatIf.Run(laboratory, request, onProgress, () => cancel.IsCancellationRequested);
        }

        ValidatorReply reply = await (request.Action == RerunAction.Vary ? searcher ?? rerunner : rerunner)
            .SendAsync(new(null, null) { Rerun = request }, onProgress, cancel)
            .ConfigureAwait(false);
        return reply.Rerun ?? new Rerun(null, "", [.. reply.Problems.Select(problem => problem.Message)]);
    }

    /// <summary>Loads untrusted scenario text in this process.</summary>
    public static LoadedScenario Load(ILaboratory laboratory, string text) => laboratory.Load(SourceOf(text));

    /// <summary>Returns the source of untrusted scenario text, which can use no assembly and no outside file.</summary>
    public static ScenarioSource SourceOf(string text) =>
        new()
        {
            Path = ScenarioInput.StdinName,
            Text = text,
            FileRoot = Directory.GetCurrentDirectory(),
        };

    private static IEnumerable<string> KeysIn(YamlNode node) =>
        node switch
        {
            YamlMap map => map.Entries.SelectMany(entry => KeysIn(entry.Value).Prepend(entry.Key.Text)),
            YamlList list => list.Items.SelectMany(KeysIn),
            YamlScalar => [],
        };

    /// <summary>A scenario with the name of an exercise is an answer to it, as it is for <c>simlab learn</c>.</summary>
    private static IReadOnlyList<Problem> BrokenRulesIn(string text) =>
        MayBeAnswer(text)
        && YamlReader.Read(ScenarioInput.StdinName, text, new ProblemList()) is YamlMap map
        && Exercise.Find((map["name"] as YamlScalar)?.Text) is { } exercise
            ? exercise.Rules.Check(new(map))
            : [];

    private static bool MayBeAnswer(string text) =>
        Exercise.All.Any(one => text.Contains(one.Name, StringComparison.Ordinal));

    private static FinishedRun Refuse(IEnumerable<ScenarioProblem> problems) =>
        new((int)ExitCode.WrongInput, null, string.Join('\n', problems.Select(one => one.Message)));
}
