using System.CommandLine;
using System.Runtime.ExceptionServices;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Cli.Runs;
using Simulation.Cli.Surveys;
using Simulation.Cli.Verification;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Determinism;
using Simulation.Reports;
using Simulation.Reports.Charts;
using Simulation.Reports.Files;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;

namespace Simulation.Cli.Commands;

/// <summary>Runs scenarios, checks them, writes results and prints the verdict.</summary>
internal sealed class RunCommand : Command
{
    private const string HelpText = """
        Run scenarios, check their expectations, write the results and print the verdict.

        Examples:
          simlab run scenarios/hello-partition.yaml
          simlab run scenarios/crash-and-recover.yaml --seed 7 --verify-determinism
          simlab run scenarios/consistency-under-partition.yaml --set cut=30s -o json
          cat my.yaml | simlab run -
        """;

    private readonly Argument<string[]> _files = CommonOptions.FilesArgument(
        "Scenario files, names of bundled scenarios, or - for standard input."
    );
    private readonly Option<ulong?> _seed = CommonOptions.SeedOption();
    private readonly SeedsFlag _seeds = new(
        "Run and store the seeds A to B, or N consecutive seeds that start at --seed or the scenario's seed. "
            + $"Without any seed, {SeedSeries.DefaultCount} are run and one is stored."
    );
    private readonly ScenarioFlags _scenario = new();
    private readonly SwarmFlags _swarm = new();
    private readonly Option<string> _outFolder = CommonOptions.OutOption();
    private readonly OutputFlags _output = new(OutputFormat.OfVerdicts);
    private readonly Option<bool> _verifyDeterminism = CommonOptions.Flag(
        "--verify-determinism",
        "Run again in a second process and check that the results are byte-identical."
    );
    private readonly Option<bool> _noReport = CommonOptions.Flag(
        "--no-report",
        "Do not write a results folder."
    );
    private readonly Option<string?> _summaryFile = new("--summary")
    {
        Description = "Also write the summary and charts to DIR/<scenario>, for version control.",
        HelpName = "DIR",
    };
    private readonly Option<bool> _quiet = CommonOptions.Flag(
        "--quiet",
        "Print only failed and unknown checks.",
        "-q"
    );
    private readonly Option<bool> _failFast = CommonOptions.Flag(
        "--fail-fast",
        "Stop a scenario after its first run that does not pass."
    );
    private readonly Option<string> _blame = new("--blame")
    {
        Description =
            "The faults to test by repeating the run without them. Default: likeliest, which repeats a "
            + "failed run once. See 'simlab explain blame'.",
        HelpName = "likeliest|all|none",
    };
    private readonly BatchFlags _batch = new("Unfinished runs are unknown. Default: no limit.");
    private readonly StorageOptions _storage = new();

    private readonly RunFaultOptions _surveyFault = new();
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public RunCommand(Shell shell, ILaboratory laboratory)
        : base("run", HelpText)
    {
        _shell = shell;
        _laboratory = laboratory;
        _blame.AcceptOnly("likeliest", "all", "none");
        Add(_files.WithScenarioNames());
        Option[] options =
        [
            _seed,
            _seeds.Option,
            .. _swarm.All,
            .. _scenario.All,
            _outFolder,
            .. _output.All,
            _verifyDeterminism,
            _noReport,
            _storage.Store,
            _storage.Events,
            _summaryFile,
            _quiet,
            .. _batch.All,
            _failFast,
            _blame,
            .. _surveyFault.All,
        ];
        Array.ForEach(options, Add);
        Validators.Add(result =>
        {
            if (result.GetValue(_noReport) && result.GetValue(_verifyDeterminism))
            {
                result.AddError(
                    "--verify-determinism compares results folders, so it cannot be used with --no-report"
                );
            }
        });
        SetAction(parsed => (int)Run(parsed));
    }

    private ExitCode Run(ParseResult parsed)
    {
        string[] files = parsed.GetValue(_files)!;
        RunPrinter printer = new(_shell, _output.Read(parsed, _shell), files.Length)
        {
            Root = parsed.GetValue(_outFolder),
            IsQuiet = parsed.GetValue(_quiet),
            IsBrief = !GlobalFlags.IsVerbose(parsed),
        };
        string form = printer.Format;
        SeedChoice? seeds = _seeds.Read(parsed);
        bool allowsBar = form is OutputFormat.Human or OutputFormat.Plain;
        BatchRunner runner = _batch.Start(parsed, _shell, parsed.GetValue(_quiet), allowsBar);
        ScenarioInput input = new(_shell);
        List<ScenarioSource> sources = [.. files.Select(file => CreateSource(input, file, parsed))];
        List<LoadedScenario> scenarios = sources.ConvertAll(source =>
            seeds is null && !_surveyFault.IsGiven(parsed)
                ? SeedSeries.WithFurtherSeeds(_laboratory, source, _laboratory.Load(source))
                : SeedSeries.Load(_laboratory, source, seeds)
        );
        scenarios.ForEach(scenario => scenario.PrintProblems(_shell, form == OutputFormat.GitHub));
        if (scenarios.Exists(scenario => scenario.ProblemCount > 0))
        {
            return ExitCode.WrongInput;
        }

        scenarios =
        [
            .. sources.Zip(scenarios, (source, one) =>
                _surveyFault.Apply(parsed, _laboratory, source, one, runner)
            ),
        ];
        return Execute(parsed, sources, scenarios, runner, printer);
    }

    private ExitCode Execute(
        ParseResult parsed,
        List<ScenarioSource> sources,
        List<LoadedScenario> scenarios,
        BatchRunner runner,
        RunPrinter printer
    )
    {
        string[] files = parsed.GetValue(_files)!;
        RunSettings settings = ReadSettings(parsed);
        foreach (
            (string file, LoadedScenario scenario) in settings.ResultsRoot is null ? [] : files.Zip(scenarios)
        )
        {
            OutputEstimate.Warn(_shell.Say, file, scenario, settings.Storage);
        }

        (runner.Progress as BatchDisplay)?.Advice = AdviceOnLongWait(scenarios, settings);

        // Read these first, because the new results may update them.
        List<StoredResult?> stored = sources.ConvertAll(source =>
            _surveyFault.IsGiven(parsed) ? null : StoredResult.Of(source)
        );
        return new ScenarioRuns(runner, settings).Execute(scenarios, PrintResults);

        ExitCode PrintResults(IReadOnlyList<CompletedScenario> completed)
        {
            DeterminismLayer.Release();
            List<ExitCode> exits = [.. completed.Select((one, index) => Finish(one, sources[index], parsed))];
            ExitCode exit =
                _shell.IsInterrupted ? ExitCode.Interrupted
                : FirstDefect(completed) is { } defect ? FailureExitCode.Of(defect)
                : WorstExitCode(exits);
            TerminalFacts FactsOf(CompletedScenario one, int index) =>
                one.ToTerminalFacts(exits[index]) with
                {
                    VaryCommand = _surveyFault.IsGiven(parsed)
                        ? null
                        : RunOutput.VaryCommandFor(
                            sources[index],
                            scenarios[index],
                            one,
                            _seeds.Read(parsed)
                        ),
                };

            printer.Print(
                [.. completed.Select((one, index) => (files[index], one.Report, FactsOf(one, index)))],
                exit
            );
            RunOutput.WarnOfChanges(_shell, completed, stored);
            RunOutput.PrintStorageNotes(_shell, completed, scenarios, settings.Storage);
            if (parsed.GetValue(_summaryFile) is { } summaries)
            {
                Summarize(completed, sources, summaries, parsed);
            }

            ReportErrors(completed, files);
            return exit;
        }
    }

    private static string AdviceOnLongWait(List<LoadedScenario> scenarios, RunSettings settings)
    {
        bool isFull =
            settings.ResultsRoot is not null
            && !scenarios.SelectMany(one => one.Runs).All(settings.Storage.IsLean);
        return scenarios.Exists(one => one.FurtherRuns.Count > 0)
                ? $"With --seeds 1, it runs one seed instead of {SeedSeries.DefaultCount}."
            : isFull ? "So is --store lean, which writes less."
            : "Ctrl+C or --time-limit reports the finished runs.";
    }

    private RunSettings ReadSettings(ParseResult parsed) =>
        new()
        {
            ResultsRoot = parsed.GetValue(_noReport) ? null : parsed.GetValue(_outFolder),
            Storage = _storage.Read(parsed),
            IsFailFast = parsed.GetValue(_failFast),
            Blame = Enum.Parse<BlameScope>(parsed.GetValue(_blame) ?? "likeliest", ignoreCase: true),
        };

    /// <summary>Prints errors after the results. Rethrows an exception that indicates a bug.</summary>
    private void ReportErrors(IReadOnlyList<CompletedScenario> completed, string[] files)
    {
        foreach ((CompletedScenario one, string file) in completed.Zip(files))
        {
            if (one is { Report: null, Failure: null })
            {
                _shell.Say(
                    $"simlab: {_shell.Stop.Reason ?? "stopped"} before a run of {file} finished, so it has no results"
                );
            }
        }

        if (FirstDefect(completed) is { } defect)
        {
            ExceptionDispatchInfo.Throw(defect);
        }

        foreach (Exception failure in completed.Select(one => one.Failure).OfType<Exception>())
        {
            _shell.Say("simlab: " + failure.Message);
        }
    }

    private static Exception? FirstDefect(IReadOnlyList<CompletedScenario> completed) =>
        completed.FirstOrDefault(one => one.Failure is not (null or CommandFailure))?.Failure;

    private ScenarioSource CreateSource(ScenarioInput input, string file, ParseResult parsed) =>
        _swarm.Apply(parsed, _scenario.SourceOf(parsed, file, input) with { Seed = parsed.GetValue(_seed) });

    private ExitCode Finish(CompletedScenario completed, ScenarioSource source, ParseResult parsed)
    {
        if (
            !parsed.GetValue(_verifyDeterminism)
            || completed.Folder is null
            || completed.Exit is ExitCode.Interrupted or ExitCode.CannotWrite
        )
        {
            return completed.Exit;
        }

        if (_shell.Stop.IsStopped && completed.Report?.JudgedRuns.Count < completed.Planned)
        {
            _shell.Say($"simlab: {source.Path} did not finish, so determinism was not verified");
            return completed.Exit;
        }

        if (_shell.DeterminismProblems.Count > 0)
        {
            _shell.Say("simlab: determinism is not guaranteed on this machine, so it cannot be verified");
            return ExitCode.NotDeterministic;
        }

        string? difference = SecondProcess.RerunAndCompare(
            completed.Folder,
            [source.Path, .. RerunArguments(parsed, source), .. _storage.ToArguments(parsed)],
            source.Text,
            _shell.Cancellation
        );
        if (_shell.IsInterrupted)
        {
            _shell.Say("simlab: interrupted before determinism was verified");
            return ExitCode.Interrupted;
        }

        _shell.Say(
            difference is null
                ? "verified: a second process gave the same bytes"
                : "simlab: same seed, different bytes\n" + difference
        );
        return difference is null ? completed.Exit : ExitCode.NotDeterministic;
    }

    /// <summary>
    /// Writes the summaries. Unfinished scenarios are skipped, because their results are not reproducible.
    /// </summary>
    private void Summarize(
        IReadOnlyList<CompletedScenario> completed,
        List<ScenarioSource> sources,
        string root,
        ParseResult parsed
    )
    {
        for (int index = 0; index < completed.Count; index++)
        {
            if (
                completed[index].Report is not { } report
                || report.JudgedRuns.Count < completed[index].Planned
            )
            {
                _shell.Say($"simlab: {sources[index].Path} did not finish, so no summary was written");
                continue;
            }

            // The summary is meant for version control, so it names no folder of this machine.
            string folder = Path.IsPathRooted(root) ? "results/reports" : root;
            string command = PrintedCommand.Of([
                "run",
                sources[index].Path,
                .. RerunArguments(parsed, sources[index]),
                "--summary",
                folder,
            ]);
            Chart[] pictures = [];
            try
            {
                pictures = [PlaybackPicture.Draw(report)];
            }
            finally
            {
                // A bug in the picture is reported, but does not cost the summary.
                FileOutput.WriteTo(root, () => SummaryFolder.Write(report, root, command, pictures));
            }
        }
    }

    private IEnumerable<string> RerunArguments(ParseResult parsed, ScenarioSource source)
    {
        if (parsed.GetValue(_seed) is { } seed)
        {
            yield return $"--seed={seed}";
        }

        if (_seeds.Read(parsed) is { } seeds)
        {
            yield return $"--seeds={seeds}";
        }

        foreach (
            string word in source
                .SwarmArguments.Concat(
                    ScenarioSource.ToArguments(source.Sets, source.ParamsPath, source.Extensions)
                )
                .Concat(_surveyFault.Arguments(parsed))
        )
        {
            yield return word;
        }

        if (parsed.GetValue(_blame) is { } blame)
        {
            yield return $"--blame={blame}";
        }

        if (parsed.GetValue(_failFast))
        {
            yield return "--fail-fast";
        }
    }

    /// <summary>Returns the most severe exit code.</summary>
    private static ExitCode WorstExitCode(List<ExitCode> exits)
    {
        ExitCode[] order =
        [
            ExitCode.Interrupted,
            ExitCode.CannotWrite,
            ExitCode.NotDeterministic,
            ExitCode.Failed,
            ExitCode.Unknown,
        ];
        return order.FirstOrDefault(exits.Contains, exits.Find(exit => exit != ExitCode.Held));
    }
}
