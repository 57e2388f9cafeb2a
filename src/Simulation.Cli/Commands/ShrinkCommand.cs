using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Cli.Sweeps;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Language.Shrinking;
using Simulation.Reports;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Commands;

/// <summary>Finds the smallest scenario that still fails in the same way.</summary>
internal sealed class ShrinkCommand : Command
{
    private const string HelpText = """
        Reduce a failing scenario to a minimal one that fails the same check with the same kind of anomaly.
        Shrinking removes faults, nodes, clients, operations, thread switches and options,
        halves numbers, and may change the seed.

        Examples:
          simlab shrink 7f3c91
          simlab shrink scenarios/negative/raft-trusts-the-disk.yaml --seed 17 --mutate 5+1
          simlab shrink scenarios/negative/raft-local-reads.yaml --seed 20 --time-limit 1m
        """;

    private static readonly TimeSpan DefaultTimeLimit = TimeSpan.FromMinutes(2);

    private readonly Argument<string> _runOrFile = CommonOptions.WordArgument(
        "RUN",
        "A stored run, or a scenario file."
    );
    private readonly RunSelector _runSelector = new();
    private readonly BatchFlags _batch = new(
        "The time starts once the failure is reproduced, and the smallest scenario so far is kept. Default: 2m."
    );
    private readonly Option<string?> _file = CommonOptions.FileOption("NAME.shrunk.yaml");

    private readonly OutputFlags _output = new();
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public ShrinkCommand(Shell shell, ILaboratory laboratory)
        : base("shrink", HelpText)
    {
        _shell = shell;
        _laboratory = laboratory;
        Add(_runOrFile.WithScenarioNames().WithRunIds());
        Array.ForEach<Option>([.. _runSelector.Options, .. _batch.All, _file, .. _output.All], Add);
        SetAction(parsed => (int)Run(parsed));
    }

    private ExitCode Run(ParseResult parsed)
    {
        ScenarioSource source = _runSelector.CreateSource(parsed, parsed.GetValue(_runOrFile)!, _shell);
        LoadedScenario scenario = _laboratory.Load(source);
        scenario.PrintProblems(_shell);
        if (scenario.ProblemCount > 0)
        {
            return RunSelector.Reject(source, scenario);
        }

        var stored = StoredResult.Of(source);
        ApplicationOutput? applications = null;
        if (FirstFailure(scenario, OnResult) is not ({ } run, { Signature: { } signature } original))
        {
            _shell.Say(_shell.IsInterrupted ? "interrupted" : "nothing fails, so there is nothing to shrink");
            return _shell.IsInterrupted ? ExitCode.Interrupted : ExitCode.Unknown;
        }

        _shell.Say($"shrinking: {signature}");
        _shell.Stop.DelayExit();
        _batch.Apply(parsed, _shell, DefaultTimeLimit);
        FailureShrinker shrinker = new(_laboratory, _batch.JobsOf(parsed), () => _shell.Stop.IsStopped)
        {
            HasUserCode = run.Scenario is { HasPrograms: false, UserCode.Assemblies.IsEmpty: false },
        };
        (string smallest, Tried outcome, int trials) = shrinker.Shrink(
            applications is { SwitchedPlaces: [_, ..] places }
                ? ScenarioShrinker.WithSwitchesAt(run.Resolved, places)
                : run.Resolved,
            original
        );
        string path = parsed.GetValue(_file) ?? FileName.Within(FileName.Of(scenario.Name), ".shrunk.yaml");
        string? script = run.Scenario?.Script?.Script.Source.File;
        WriteResult(
            parsed,
            path,
            new ShrinkSummary(WithScriptPath(smallest, script, path), signature.Claim, outcome, trials)
            {
                HasScript = script is not null,
                ReachedTimeLimit = _shell.Stop.IsStopped && !_shell.IsInterrupted,
            }
        );
        return _shell.IsInterrupted ? ExitCode.Interrupted : ExitCode.Held;

        void OnResult(RunResult result)
        {
            CheckOriginal(stored, result, _runSelector.AllowsChange(parsed));
            applications = result.Applications;
        }
    }

    private (PlannedRun? Run, Tried? Outcome) FirstFailure(LoadedScenario scenario, Action<RunResult> check)
    {
        foreach (PlannedRun run in scenario.Runs)
        {
            Tried? tried = Tried.Of(run, () => _shell.IsInterrupted, check);
            if (tried?.Signature is not null)
            {
                return (run, tried);
            }
        }

        return (null, null);
    }

    private void CheckOriginal(StoredResult? stored, RunResult result, bool allowsChange)
    {
        if (result is { Applications: not null, Offences: [string violation, ..] })
        {
            throw new CommandFailure(ExitCode.NotDeterministic, "not deterministic: " + violation);
        }

        if (stored?.Compare(result, allowsChange) is { } warning)
        {
            _shell.Say(warning);
        }
    }

    /// <summary>Names the script relative to the shrunk file, so that its runs notice changes to the script.</summary>
    private static string WithScriptPath(string scenario, string? script, string file) =>
        File.Exists(script) && Path.GetDirectoryName(Path.GetFullPath(file)) is { } folder
            ? ScenarioShrinker.WithScriptPath(
                scenario,
                Path.GetRelativePath(folder, script).Replace('\\', '/')
            )
            : scenario;

    private void WriteResult(ParseResult parsed, string path, ShrinkSummary summary)
    {
        string text = Redaction.WithReferences(summary.FileText);

        // A search that reaches its time limit has succeeded, so only an interrupt makes the result partial.
        path = parsed.GetValue(_file) is null
            ? DefaultName.Write(path, _shell.IsInterrupted ? text + PartialOutput.ScenarioMarker : text)
            : PartialOutput.WriteScenario(_shell, path, text, _shell.IsInterrupted);
        if (path != "-")
        {
            _output.Read(parsed, _shell).Print(summary.ToReport(path));
        }
    }
}
