using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Cli.Runs;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Determinism;
using Simulation.Language.Problems;
using Simulation.Real.Guarding;
using Simulation.Reports;
using Simulation.Reports.Terminal;

namespace Simulation.Cli.Commands;

/// <summary>
/// Runs a scenario in the simulator and on real systems, and prints the results side by side.
/// </summary>
internal sealed class RealCommand : Command
{
    private const string HelpText = """
        Run a scenario both in the simulator and on real systems, and show the results side by side.

        The 'real' section locates each component. Servers that simlab starts are local and are removed afterwards.
        An existing system receives load only if it is marked as a test system.

        Examples:
          simlab new real-postgres && simlab real real-postgres.yaml
          simlab compare real-postgres --by world --seeds 2
        """;

    private readonly Argument<string?> _file = new("FILE")
    {
        Description = "A scenario file with a 'real' section, or - for standard input.",
        Arity = ArgumentArity.ZeroOrOne,
    };
    private readonly Option<bool> _heal = CommonOptions.Flag(
        "--heal",
        "Clean up what earlier runs left behind, for example after a power failure."
    );
    private readonly RealSystemOptions _realOptions = new();
    private readonly Option<ulong?> _seed = CommonOptions.SeedOption();
    private readonly ScenarioFlags _scenario = new();
    private readonly Option<string> _outFolder = CommonOptions.OutOption();
    private readonly Option<bool> _noReport = CommonOptions.Flag(
        "--no-report",
        "Do not write a results folder."
    );
    private readonly OutputFlags _output = new(OutputFormat.OfVerdicts);
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public RealCommand(Shell shell, ILaboratory laboratory)
        : base("real", HelpText)
    {
        _shell = shell;
        _laboratory = laboratory;
        Add(_file.WithScenarioNames());
        _file.Validators.Add(UsageErrors.RejectOptions);
        Validators.Add(result =>
        {
            if (result.GetValue(_file) is null != result.GetValue(_heal))
            {
                result.AddError("real takes either a scenario file or --heal");
            }
        });
        Array.ForEach<Option>([_heal, _seed, .. _scenario.All, _outFolder, _noReport, .. _output.All], Add);
        _realOptions.AddTo(this);
        SetAction(parsed => (int)Run(parsed));
    }

    private ExitCode Run(ParseResult parsed)
    {
        if (parsed.GetValue(_file) is not { } file)
        {
            DeterminismLayer.Release();
            return Heal(parsed.GetValue(_outFolder)!).GetAwaiter().GetResult();
        }

        LoadedScenario scenario = RealSystemOptions.Load(
            _laboratory,
            _realOptions.ApplyTo(_scenario.SourceOf(parsed, file, new ScenarioInput(_shell)), parsed) with
            {
                Seed = parsed.GetValue(_seed),
            }
        );
        scenario.PrintProblems(_shell);
        if (scenario.ProblemCount > 0)
        {
            return ExitCode.WrongInput;
        }

        string? journals = parsed.GetValue(_noReport) ? null : parsed.GetValue(_outFolder);
        var worlds = new SimulatedAndRealRuns(
            _shell,
            scenario.Runs,
            _realOptions.RunOptions(parsed, journals, _shell.Cancellation)
        );
        IReadOnlyList<Problem> problems = worlds.Run();
        if (problems.Count > 0)
        {
            _shell.Say(ProblemPrinter.Render(problems, path => scenario.Texts.GetValueOrDefault(path)));
            return ExitCode.WrongInput;
        }

        return Show(worlds, parsed);
    }

    private async Task<ExitCode> Heal(string root)
    {
        (int healed, IReadOnlyList<string> left) = await GuardDuty.Heal(root);
        _shell.Out.Write($"{Figures.Some(healed, "run")} healed\n");
        left.ToList().ForEach(one => _shell.Say("simlab: cleanup failed: " + one));
        return left.Count == 0 ? ExitCode.Held : ExitCode.Failed;
    }

    private ExitCode Show(SimulatedAndRealRuns worlds, ParseResult parsed)
    {
        if (worlds.BuildReport() is not { } report)
        {
            _shell.Say("simlab: interrupted before anything was measured, so no results were written");
            return ExitCode.Interrupted;
        }

        string? folder = parsed.GetValue(_noReport)
            ? null
            : worlds.Write(report, parsed.GetValue(_outFolder)!);
        RunPrinter printer = new(_shell, _output.Read(parsed, _shell), scenarios: 1)
        {
            Root = parsed.GetValue(_outFolder),
        };
        ExitCode exit = _shell.IsInterrupted ? ExitCode.Interrupted : report.Exit;
        string? page = folder is null ? null : Path.Combine(folder, "report.html");
        TerminalFacts facts = new(
            _shell.Elapsed,
            page,
            report.JudgedRuns.Count,
            Width: null,
            HasBar: false,
            exit
        );
        if (printer.Format is not (OutputFormat.Human or OutputFormat.Plain))
        {
            // Machine-readable formats have no place for notes, such as the options that were not applied.
            foreach (string note in worlds.RealResults.SelectMany(run => run.Notes).Distinct())
            {
                _shell.Say("simlab: " + note);
            }
        }

        printer.Print([(report.Scenario, report, facts)], exit);
        return exit;
    }
}
