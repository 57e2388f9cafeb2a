using System.CommandLine;
using System.CommandLine.Parsing;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Real;
using Simulation.Real.Calibration;
using Simulation.Reports;
using Simulation.Scenarios.Loading;

namespace Simulation.Cli.Commands;

/// <summary>Measures real systems and fits a scenario's timings to them.</summary>
internal sealed class CalibrateCommand : Command
{
    private const string HelpText = """
        Measure a scenario's real systems and write a copy of the scenario whose simulated timings match them.
        Requests are sent one at a time. A server that simlab started is also killed once, to time its recovery.
        To set the CPU time of reads and writes, which limits throughput, use --cpu or --from.

        Examples:
          simlab calibrate real-postgres.yaml && simlab real real-postgres-calibrated.yaml
          simlab calibrate real-postgres.yaml --cpu
          simlab calibrate throughput.yaml --from select-only.txt --from write=update.txt
        """;

    private readonly Argument<string> _file = CommonOptions.WordArgument(
        "FILE",
        "A scenario file, which needs a 'real' section unless --from is given."
    );
    private readonly Option<string?> _output = CommonOptions.FileOption("FILE-calibrated.yaml");
    private readonly Option<bool> _limit = CommonOptions.Flag(
        "--find-limit",
        "Also measure the maximum throughput under full load, and give the simulated systems the "
            + "same capacity."
    );
    private readonly Option<bool> _cpu = CommonOptions.Flag(
        "--cpu",
        "Also set 'cpu' to the leader's CPU time per read and per write under full load. Requires Linux, and "
            + "servers that simlab starts."
    );
    private readonly Option<string[]> _benchmarks = new("--from")
    {
        Description =
            "Set 'cpu' from the saved output of pgbench or redis-benchmark, without running a server. The "
            + "scenario's first design must have the measured server's cores and replicas. For a pgbench "
            + "script with one statement, write read=FILE or write=FILE. Can be repeated.",
        HelpName = "FILE",
    };
    private readonly Option<string?> _component = new("--component")
    {
        Description = "The component that --from describes. Default: the only one that fits the benchmark.",
        HelpName = "NAME",
    };
    private readonly RealSystemOptions _real = new();
    private readonly ScenarioFlags _flags = new(runLimit: null);
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public CalibrateCommand(Shell shell, ILaboratory laboratory)
        : base("calibrate", HelpText)
    {
        (_shell, _laboratory) = (shell, laboratory);
        Add(_file.WithScenarioNames());
        Array.ForEach<Option>([_output, _limit, _cpu, _benchmarks, _component], Add);
        _real.AddTo(this);
        Array.ForEach(_flags.All, Add);
        Validators.Add(CheckCombination);
        SetAction(async (parsed, _) => (int)await Run(parsed));
    }

    private void CheckCombination(CommandResult result)
    {
        bool Has(Option option) => result.GetResult(option) is { Implicit: false };
        Option[] measuring = [_limit, _cpu, .. _real.All];
        if (Has(_benchmarks) && Array.Find(measuring, Has) is { } other)
        {
            result.AddError($"{other.Name} cannot be combined with --from, which runs no server");
        }
        else if (Has(_cpu) && Has(_limit))
        {
            result.AddError("--cpu and --find-limit both set the capacity: remove one of them");
        }
        else if (Has(_component) && !Has(_benchmarks))
        {
            result.AddError("--component requires --from");
        }
    }

    private async Task<ExitCode> Run(ParseResult parsed)
    {
        string path = parsed.GetValue(_file)!;
        bool isImport = parsed.GetValue(_benchmarks) is [_, ..];
        ScenarioSource source = _flags.SourceOf(parsed, path, new ScenarioInput(_shell));
        LoadedScenario scenario = isImport
            ? _laboratory.Load(source)
            : RealSystemOptions.Load(_laboratory, _real.ApplyTo(source, parsed));
        if (scenario.ProblemCount > 0 || !isImport)
        {
            scenario.PrintProblems(_shell);
        }

        if (
            scenario.ProblemCount > 0
            || (isImport ? Import(parsed, source, scenario) : await Measure(parsed, scenario)) is not { } text
        )
        {
            return ExitCode.WrongInput;
        }

        string target = parsed.GetValue(_output) ?? CalibratedPath(path);
        bool setsCpu = isImport || parsed.GetValue(_cpu);
        ScenarioSource copy = isImport ? source : source with { Sets = [], ParamsPath = null };
        if (
            setsCpu
            && _laboratory.Load(copy with { Path = target == "-" ? path : target, Text = text })
                is { ProblemCount: > 0 } invalid
        )
        {
            _shell.Say("nothing was written, because the calibrated copy would have these problems:");
            invalid.PrintProblems(_shell);
            return ExitCode.WrongInput;
        }

        if (parsed.GetValue(_output) is null && target != "-")
        {
            target = DefaultName.Write(target, text);
        }
        else
        {
            FileOutput.WriteFile(_shell, target, text);
        }

        if (target != "-")
        {
            string header = string.Concat(
                text.Split('\n')
                    .TakeWhile(line => setsCpu && line.StartsWith('#'))
                    .Select(line => line[2..] + "\n")
            );
            _shell.Say($"{header}wrote {target}; next: simlab {(isImport ? "capacity" : "real")} {target}");
        }

        return ExitCode.Held;
    }

    private async Task<string?> Measure(ParseResult parsed, LoadedScenario scenario)
    {
        _shell.Say("measuring; this may take about 30 seconds");
        _shell.Stop.DelayExit();
        RealWishes options = _real.RunOptions(parsed, journals: null, _shell.Cancellation);
        Calibrated calibrated = await Calibrator.Run(
            scenario.Runs[0].Scenario!,
            options,
            parsed.GetValue(_limit),
            parsed.GetValue(_cpu)
        );
        _shell.Cancellation.ThrowIfCancellationRequested();
        Print(calibrated.Problems, scenario, []);
        return calibrated.Text;
    }

    private string? Import(ParseResult parsed, ScenarioSource source, LoadedScenario scenario)
    {
        ProblemList problems = new();
        BenchmarkFile[] files =
        [
            .. parsed.GetValue(_benchmarks)!.Select(argument => ReadBenchmark(argument, problems)),
        ];
        BenchmarkRate[] rates = [.. files.SelectMany(file => file.ReadRates())];
        ScenarioCell cell = scenario.Runs[0].Scenario!;
        string? text = problems.HasErrors
            ? null
            : new BenchmarkCalibration(cell, problems).Write(
                source.Text ?? scenario.Texts[cell.File],
                parsed.GetValue(_component),
                rates
            );
        Print(problems.Sorted(), scenario, files);
        return text;
    }

    private BenchmarkFile ReadBenchmark(string argument, ProblemList problems)
    {
        (bool? isWrite, string path) = argument.Split('=', 2) switch
        {
            ["read", string rest] => (false, rest),
            ["write", string rest] => (true, rest),
            _ => ((bool?)null, argument),
        };
        _shell.Outputs.CheckInputs([path]);
        ScenarioFileReader reader = new(root: null);
        string? text = reader.ReadArgument(path);
        return reader.RefusalOf(path) is { } refusal
            ? throw new CommandFailure(ExitCode.WrongInput, refusal)
            : new BenchmarkFile(path, text ?? throw CommandFailure.Missing(path), problems)
            {
                IsWrite = isWrite,
            };
    }

    private void Print(IReadOnlyList<Problem> problems, LoadedScenario scenario, BenchmarkFile[] files)
    {
        if (problems.Count > 0)
        {
            _shell.Say(
                ProblemPrinter.Render(problems, name =>
                    Array.Find(files, file => file.Path == name)?.Text
                    ?? scenario.Texts.GetValueOrDefault(name)
                )
            );
        }
    }

    private static string CalibratedPath(string path) =>
        Path.Combine(
            Path.GetDirectoryName(path) ?? "",
            Path.GetFileNameWithoutExtension(path) + "-calibrated.yaml"
        );
}
