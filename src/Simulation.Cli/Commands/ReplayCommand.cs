using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Cli.Replays;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Determinism;
using Simulation.Kernel.Time;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>Replays a run and shows its trace records and node states at a point in time.</summary>
internal sealed class ReplayCommand : Command
{
    private const string HelpText = """
        Replay a run up to a point in time, and show the surrounding trace records and the state of every node.
        By default it stops at the first failure. It takes a stored run, or a scenario file and a seed.
        If a stored run no longer repeats, its stored events are shown, and data from the new run is labelled.

        Examples:
          simlab replay 7f3c91
          simlab replay 7f3c91 --at 26.204s --focus key=k17
          simlab replay results/crash-and-recover/latest --focus n3 --focus n5
          simlab replay scenarios/negative/raft-local-reads.yaml --seed 20 --step
        """;

    private readonly Argument<string> _run = CommonOptions.WordArgument(
        "RUN",
        "A run's id, its results folder, or a scenario file."
    );
    private readonly RunSelector _runSelector = new();
    private readonly Option<SimDuration?> _stopAt = CommonOptions.DurationOption(
        "--at",
        "Stop at this simulated time. Default: the first failure, or the end of the run.",
        "T"
    );
    private readonly Option<SimDuration?> _stopAtAlias = CommonOptions.DurationOption(
        "--until",
        "The same as --at.",
        "T"
    );
    private readonly Option<bool> _step = CommonOptions.Flag(
        "--step",
        "Step forward and backward through the records. In a pipe, print the surrounding records and "
            + "state changes."
    );
    private readonly Option<string[]> _focus = new("--focus")
    {
        Description =
            "Show only records that mention this node, key or message. If repeated, a record must "
            + "match any one.",
        HelpName = "WORD",
        DefaultValueFactory = _ => [],
    };
    private readonly Option<string?> _key = new("--key")
    {
        Description =
            "Show the latest write of this key on each replica. Default: the key of the first failure.",
        HelpName = "KEY",
    };
    private readonly Option<string?> _format = CommonOptions.FormatOption(
        OutputFormat.Plain,
        OutputFormat.Json
    );
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public ReplayCommand(Shell shell, ILaboratory laboratory)
        : base("replay", HelpText)
    {
        _shell = shell;
        _laboratory = laboratory;
        Add(_run.WithScenarioNames().WithRunIds());
        Array.ForEach<Option>(
            [.. _runSelector.Options, _stopAt, _stopAtAlias, _step, _focus, _key, _format],
            Add
        );
        SetAction(parsed => (int)Run(parsed));
    }

    private ExitCode Run(ParseResult parsed)
    {
        if (parsed.GetValue(_step))
        {
            IgnoredOptions.Warn(parsed, _shell, "with --step", "--key");
        }

        SimDuration? wanted = parsed.GetValue(_stopAt) ?? parsed.GetValue(_stopAtAlias);
        SimTime? until = wanted is { } length ? SimTime.Zero + length : null;
        try
        {
            if (
                Open(new ReplayOpener(_shell, until, _runSelector.AllowsChange(parsed)), parsed)
                is not { } run
            )
            {
                return ExitCode.WrongInput;
            }

            ExitCode exit = _shell.IsInterrupted
                ? ExitCode.Interrupted
                : Show(run, until ?? run.Repeat?.Mistake?.At, parsed);
            if (run.Repeat?.Mistake is not { } mistake)
            {
                return exit;
            }

            _shell.Say(mistake.Report);
            return ExitCode.WrongInput;
        }
        finally
        {
            DeterminismLayer.Release();
        }
    }

    /// <summary>Opens the selected run. Returns null if it is not stored and its scenario has errors.</summary>
    private ReplayedRun? Open(ReplayOpener opener, ParseResult parsed)
    {
        string what = parsed.GetValue(_run)!;
        string? folder = _runSelector.FindStored(parsed, what);
        if (
            folder is not null
            && !File.Exists(Path.Combine(folder, StoredResult.ScenarioFile))
            && opener.OpenWithoutRepeat(folder, "is missing") is { } stored
        )
        {
            return stored;
        }

        LoadedScenario scenario = _laboratory.Load(_runSelector.CreateSource(parsed, what, _shell));
        if (scenario.ProblemCount > 0)
        {
            scenario.PrintProblems(_shell);
            string reason = scenario.NamesUserCode
                ? "or its code does not load (see --code)"
                : "does not load";
            return folder is null
                ? null
                : opener.OpenWithoutRepeat(folder, reason) ?? throw StoredResult.CannotLoad(folder, scenario);
        }

        if (scenario.Runs.Count > 1 && RunSelector.IsScenario(what))
        {
            string labels = string.Join("; ", scenario.Runs.Select(one => one.Label));
            throw new CommandFailure(
                ExitCode.WrongCommand,
                $"the scenario has {scenario.Runs.Count} runs; choose one with --seed and --set: {labels}"
            );
        }

        return folder is null ? opener.Open(scenario) : opener.Open(scenario, folder);
    }

    private ExitCode Show(ReplayedRun run, SimTime? until, ParseResult parsed)
    {
        if (run.Warning is not null)
        {
            _shell.Say(run.Warning);
        }

        RunVerdict? verdict = until is null ? run.Verdict : null;
        until ??= verdict?.FailedAt;
        bool isJson = parsed.GetValue(_format) == OutputFormat.Json;
        if (!isJson && verdict?.Reason is { } reason)
        {
            _shell.Print(reason + "\n\n");
        }

        string[] focus = parsed.GetValue(_focus)!;
        if (parsed.GetValue(_step))
        {
            RunStepper(run, until ?? (SimTime.Zero + verdict!.Run.Duration), focus);
        }
        else
        {
            string? key = parsed.GetValue(_key);
            ReplayView view = run.ViewAt(until, verdict?.FailedAt is not null, focus, key ?? verdict?.Key);
            if (_shell.IsInterrupted)
            {
                return ExitCode.Interrupted;
            }

            if (isJson)
            {
                _shell.Out.Write(view.ToJson());
            }
            else
            {
                view.Print(_shell, isKeyRequested: key is not null);
            }
        }

        return _shell.IsInterrupted ? ExitCode.Interrupted : verdict?.Exit ?? ExitCode.Held;
    }

    private void RunStepper(ReplayedRun run, SimTime moment, string[] focus)
    {
        Stepper stepper = new(run, _shell, moment, focus);
        _shell.Print($"{run.Name}, {run.Label}, from {moment}{run.RecordSource.Label}\n");
        _shell.Print(run.Gaps is { } gaps ? gaps.Describe() + "\n\n" : "\n");
        if (_shell is { IsTerminal: true, HasKeyboard: true })
        {
            stepper.RunInteractively();
        }
        else
        {
            stepper.Print();
        }
    }
}
