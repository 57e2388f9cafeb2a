using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Reports.Html.Sections;
using Simulation.Scenarios.Running;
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
internal sealed partial class Workbench(
    ILaboratory laboratory,
    string root,
    ValidatorProcess? validator = null,
    ValidatorProcess? rerunner = null
) : IWorkbench
{
    /// <summary>The maximum number of output characters sent to the browser.</summary>
    private const int OutputLengthMax = 64 << 10;

    private const int ProblemsMax = 1_000;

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
                .Found.Take(ProblemsMax)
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
                    );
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
    public async Task<FinishedRun> RunAsync(string text, Action<RunProgress> told, CancellationToken cancel)
    {
        StringBuilder errors = new();
        using ChildProcess process = new(CreateStartInfo(), line => HandleLine(line, errors, told));
        await SendAsync(process.Input, text, cancel).ConfigureAwait(false);
        (int exit, string report) = await process.FinishAsync(cancel).ConfigureAwait(false);
        string output = errors + report;
        Match folder = ReportLineRegex().Match(output);
        return new FinishedRun(
            exit,
            folder.Success ? $"{folder.Groups["scenario"].Value}/{folder.Groups["id"].Value}" : null,
            output.Length > OutputLengthMax ? output[..OutputLengthMax] : output
        );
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

        ValidatorReply reply = await rerunner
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

    private ProcessStartInfo CreateStartInfo()
    {
        ProcessStartInfo start = ConfinedProcess.StartInfo(
            Directory.GetCurrentDirectory(),
            "run",
            [ScenarioInput.StdinName, "-o", "plain", "--color", "never", "--out", root],
            validator?.AllowsScripts == true
        );
        start.Environment[Shell.ProgressVariable] = "always";
        return start;
    }

    private static async Task SendAsync(StreamWriter input, string text, CancellationToken cancel)
    {
        try
        {
            await using (input.ConfigureAwait(false))
            {
                await input.WriteAsync(text.AsMemory(), cancel).ConfigureAwait(false);
            }
        }
        catch (IOException)
        {
            // The process exited early. Its output gives the reason.
        }
    }

    /// <summary>Reports progress by parsing the child's progress bar, and collects all other lines.</summary>
    private static void HandleLine(string line, StringBuilder output, Action<RunProgress> onProgress)
    {
        if (ProgressBarRegex().Match(line) is { Success: true } bar)
        {
            int percent = int.Parse(bar.Groups["percent"].ValueSpan, CultureInfo.InvariantCulture);
            (string done, string all) = (bar.Groups["done"].Value, bar.Groups["all"].Value);
            onProgress(
                new RunProgress(percent, $"{done} of {all} runs done, now {bar.Groups["label"].Value}")
            );
        }
        else if (line.Trim().Length > 0 && output.Length < OutputLengthMax)
        {
            output.Append(line).Append('\n');
        }
    }

    [GeneratedRegex(@"^  [#.]+ +(?<percent>\d+)%  (?<done>\d+)/(?<all>\d+)  (?<label>.*?) *$")]
    private static partial Regex ProgressBarRegex();

    [GeneratedRegex(
        @"^Report   .*?(?<scenario>[^/\\\n]+)[/\\](?<id>[^/\\\n]+)[/\\]report\.html$",
        RegexOptions.Multiline
    )]
    private static partial Regex ReportLineRegex();
}
