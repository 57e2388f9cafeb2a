using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Simulation.Cli.Benchmarks;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Reports.Benchmarks;
using Simulation.Reports.Files;

namespace Simulation.Cli.Commands;

/// <summary>
/// Benchmarks simlab itself. The <c>models</c> subcommand benchmarks the simulated systems.
/// </summary>
internal sealed class BenchCommand : Command
{
    private const string HelpText = """
        Benchmark cold runs of the installed tool, then the kernel beside other simulators.
        Requires a clone of the simlab repository.

        Examples:
          simlab bench --filter 'kernel/*'
          simlab bench --beside ns-3 --beside simpy
          simlab bench --all --out results/benchmarks
          simlab bench --only processes --all --out results/benchmarks
          simlab bench --baseline results/benchmarks/baseline.json --fail-on 5%
          simlab bench models --quick
        """;

    private const string BaselineFile = "baseline.json";
    private const int DefaultLaunches = 5;
    private const int DefaultRounds = 3;

    /// <summary>
    /// The limit on end-to-end samples, which take seconds each and are less noisy than microbenchmarks.
    /// </summary>
    private const int EndToEndSamplesMax = 3;

    private const string AllSimulators = "all";
    private const string NoSimulators = "none";
    private const string ProcessPart = "processes";
    private const string SimulatorPart = "simulators";
    private const string MicrobenchmarkPart = "microbenchmarks";
    private const double QuickFraction = 0.05;

    private readonly Option<string> _filter = new("--filter")
    {
        Description = "Run only the benchmarks whose names match, such as 'kernel/*' or '*raft'.",
        HelpName = "GLOB",
        DefaultValueFactory = _ => "*",
    };
    private readonly Option<string?> _baseline = new("--baseline")
    {
        Description = "Compare the results with this baseline file.",
        HelpName = "FILE",
    };
    private readonly Option<string?> _failOn = new("--fail-on")
    {
        Description =
            "Exit with 1 if a benchmark is significantly slower than the baseline by this much, or with 2 if the "
            + "evidence is inconclusive.",
        HelpName = "5%",
    };
    private readonly Option<int> _launches = new("--launches")
    {
        Description = "Number of processes that run each benchmark. Each process gives one sample.",
        HelpName = "N",
        DefaultValueFactory = _ => DefaultLaunches,
    };
    private readonly Option<int> _rounds = new("--rounds")
    {
        Description = "Number of rounds per process. The fastest round is used.",
        HelpName = "N",
        DefaultValueFactory = _ => DefaultRounds,
    };
    private readonly Option<string[]> _otherSimulators = new("--beside")
    {
        Description =
            "Run the same workload on this simulator too. Can be repeated. Default: all, or none "
            + "with --filter or --baseline.",
        HelpName = "NAME",
        DefaultValueFactory = _ => [],
    };
    private readonly Option<bool> _measureAll = CommonOptions.Flag(
        "--all",
        "Also measure more scenarios, the first build, vary and scalability. Adds about ten minutes."
    );
    private readonly Option<string?> _only = new("--only")
    {
        Description =
            "Measure one part: processes, simulators or microbenchmarks. With --out, the folder keeps its "
            + "other parts.",
        HelpName = "PART",
    };
    private readonly Option<bool> _quick = CommonOptions.Flag(
        "--quick",
        "Run each benchmark once, with 5% of the messages. This is a smoke test, not a measurement."
    );
    private readonly Option<bool> _noBuild = CommonOptions.Flag(
        "--no-build",
        "Do not build the benchmarks or install the tool first. Processes then run this simlab."
    );
    private readonly Option<string?> _outFolder = new("--out")
    {
        Description = "Write README.md and baseline.json to this folder.",
        HelpName = "DIR",
    };
    private readonly Option<string?> _format = CommonOptions.FormatOption("human", "plain", "json", "md");
    private readonly Option<string> _color = CommonOptions.ColorOption();
    private readonly Shell _shell;

    public BenchCommand(Shell shell, ILaboratory laboratory)
        : base("bench", HelpText)
    {
        _shell = shell;
        Add(new BenchModelsCommand(shell, laboratory));
        Add(new BenchYcsbCommand(shell, laboratory));
        Array.ForEach<Option>(
            [
                _filter,
                _baseline,
                _failOn,
                _launches,
                _rounds,
                _otherSimulators,
                _measureAll,
                _only,
                _quick,
                _noBuild,
                _outFolder,
            ],
            Add
        );
        Array.ForEach<Option>([_format, _color], Add);
        string[] others =
        [
            .. OtherSimulator.All.Select(one => one.Key).Where(key => key != OtherSimulator.SimlabKey),
        ];
        _otherSimulators.AcceptOnly([AllSimulators, NoSimulators, .. others.Distinct()]);
        _only.AcceptOnly(ProcessPart, SimulatorPart, MicrobenchmarkPart);
        Validators.Add(RejectOptionsOfOtherParts);
        _launches.RequirePositive();
        _rounds.RequirePositive();
        _failOn.Validators.Add(result =>
        {
            string text = result.Tokens.Count == 1 ? result.Tokens[0].Value : "";
            if (ParsePercentage(text) is null)
            {
                result.AddError($"--fail-on takes a percentage such as 5%, not '{text}'");
            }
        });
        Validators.Add(result =>
        {
            if (result.GetResult(_failOn) is not null && result.GetResult(_baseline) is null)
            {
                result.AddError("--fail-on needs a --baseline to compare with");
            }
        });
        SetAction(parsed => (int)Run(parsed));
    }

    private void RejectOptionsOfOtherParts(CommandResult result)
    {
        if (result.GetResult(_only) is not { Tokens: [{ Value: var only }] })
        {
            return;
        }

        (Option Option, string Part)[] options =
        [
            (_measureAll, ProcessPart),
            (_otherSimulators, SimulatorPart),
            (_filter, MicrobenchmarkPart),
            (_baseline, MicrobenchmarkPart),
            (_rounds, MicrobenchmarkPart),
        ];
        foreach ((Option option, string part) in options)
        {
            if (part != only && result.GetResult(option) is { Implicit: false })
            {
                result.AddError($"{option.Name} applies to {part}, so it has no effect with --only {only}");
            }
        }
    }

    private ExitCode Run(ParseResult parsed)
    {
        string? path = parsed.GetValue(_baseline);
        BenchmarkRecord? before = path is null ? null : ReadRecord(path);
        string? folder = parsed.GetValue(_outFolder);
        string? storedPath = folder is null ? null : Path.Combine(folder, BaselineFile);
        BenchmarkRecord? stored =
            parsed.GetValue(_only) is not null && File.Exists(storedPath) ? ReadRecord(storedPath) : null;
        BenchmarkRecord now = Measure(parsed);
        if (folder is not null)
        {
            BenchmarkRecord record = stored is null ? now : now.WithMissingPartsOf(stored);
            FileOutput.WriteTo(folder, () =>
                WriteResults(folder, record, BenchmarkMarkdown.Write(record, CommandText(parsed, folder)))
            );
        }

        Show(parsed, now, before);
        return before is not null && parsed.GetValue(_failOn) is { } threshold
            ? BenchmarkGate.Check(_shell, now, before, ParsePercentage(threshold)!.Value)
            : ExitCode.Held;
    }

    private BenchmarkRecord Measure(ParseResult parsed)
    {
        bool Includes(string part) => (parsed.GetValue(_only) ?? part) == part;
        int launches = RepeatCount(parsed, _launches);
        int turns = Math.Min(launches, EndToEndSamplesMax);
        string root = Microbenchmarks.FindRepositoryRoot();
        Microbenchmarks benchmarks = new(_shell, parsed.GetValue(_filter)!, RepeatCount(parsed, _rounds));
        if (!parsed.GetValue(_noBuild) && (Includes(MicrobenchmarkPart) || Includes(SimulatorPart)))
        {
            benchmarks.Build();
        }

        BenchmarkRecord record = Includes(MicrobenchmarkPart)
            ? benchmarks.Measure(launches)
            : new(new ConditionsWatch().Stop(), []);
        if (Includes(SimulatorPart) && SelectedSimulators(parsed) is [_, ..] others)
        {
            ConditionsWatch watch = new();
            double fraction = parsed.GetValue(_quick) ? QuickFraction : 1;
            record = record with
            {
                Beside = new SimulatorComparison(_shell, root, fraction).Run(others, turns),
                BesideConditions = watch.Stop(),
            };
        }

        return Includes(ProcessPart) && (parsed.GetValue(_measureAll) || !IsPartial(parsed))
            ? WithProcesses(record, parsed, root, turns)
            : record;
    }

    private BenchmarkRecord WithProcesses(BenchmarkRecord record, ParseResult parsed, string root, int turns)
    {
        string folder = Directory.CreateTempSubdirectory("simlab-bench-").FullName;
        try
        {
            bool isQuick = parsed.GetValue(_quick);
            ProcessSampler sampler = new(_shell, root);
            MeasuredTool tool = parsed.GetValue(_noBuild)
                ? MeasuredTool.Running()
                : MeasuredTool.Install(sampler, folder);
            ConditionsWatch watch = new();
            IReadOnlyList<ProcessFigure> cold = new ColdRuns(sampler, tool, turns, isQuick).Run(folder);
            IReadOnlyList<ProcessFigure> others = parsed.GetValue(_measureAll)
                ? new ProcessBenchmarks(sampler, tool, root, turns, isQuick).Run(folder)
                : [];
            return record with { Processes = [.. cold, .. others], ProcessConditions = watch.Stop() };
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>
    /// Returns simlab and the selected simulators, or an empty list if there is nothing to compare.
    /// </summary>
    private List<OtherSimulator> SelectedSimulators(ParseResult parsed)
    {
        string[] requested = parsed.GetValue(_otherSimulators)!;
        string[] selected =
            requested.Length > 0 ? requested : [IsPartial(parsed) ? NoSimulators : AllSimulators];
        return selected.Contains(NoSimulators)
            ? []
            :
            [
                .. OtherSimulator.All.Where(one =>
                    one.Key == OtherSimulator.SimlabKey
                    || selected.Contains(AllSimulators)
                    || selected.Contains(one.Key)
                ),
            ];
    }

    /// <summary>Returns whether the command asks only for microbenchmarks.</summary>
    private bool IsPartial(ParseResult parsed) =>
        parsed.GetValue(_filter) != "*" || parsed.GetValue(_baseline) is not null;

    /// <summary>Returns the option's value. With <c>--quick</c>, the default is 1.</summary>
    private int RepeatCount(ParseResult parsed, Option<int> option) =>
        parsed.GetValue(_quick) && parsed.GetResult(option) is null or { Implicit: true }
            ? 1
            : parsed.GetValue(option);

    /// <summary>Returns the command that regenerates the report.</summary>
    private string CommandText(ParseResult parsed, string folder)
    {
        string glob = parsed.GetValue(_filter)!;
        return "simlab bench"
            + (parsed.GetValue(_only) is { } part ? $" {_only.Name} {part}" : "")
            + (glob == "*" ? "" : $" --filter '{glob}'")
            + (parsed.GetValue(_quick) ? $" {_quick.Name}" : "")
            + OptionIfChanged(_launches, parsed.GetValue(_launches), DefaultLaunches)
            + OptionIfChanged(_rounds, parsed.GetValue(_rounds), DefaultRounds)
            + string.Concat(
                parsed.GetValue(_otherSimulators)!.Select(name => $" {_otherSimulators.Name} {name}")
            )
            + (parsed.GetValue(_measureAll) ? $" {_measureAll.Name}" : "")
            + $" --out {folder}";
    }

    private void Show(ParseResult parsed, BenchmarkRecord now, BenchmarkRecord? before)
    {
        string color = parsed.GetValue(_color)!;
        switch (OutputFormat.Choose(parsed.GetValue(_format), _shell, color))
        {
            case "md":
                _shell.Out.Write(BenchmarkMarkdown.Write(now, "simlab bench"));
                break;
            case OutputFormat.Json:
                _shell.Out.Write(now.ToJson());
                break;
            case OutputFormat.Human:
                _shell.Print(BenchmarkPage.Compose(now, before), color);
                break;
            default:
                _shell.Print(BenchmarkPage.Compose(now, before), color: null);
                break;
        }
    }

    private static BenchmarkRecord ReadRecord(string path)
    {
        try
        {
            return BenchmarkRecord.Parse(CommandFailure.Read(path));
        }
        catch (FormatException wrong)
        {
            throw new CommandFailure(ExitCode.WrongInput, $"{path} is not a baseline file: {wrong.Message}");
        }
    }

    private static void WriteResults(string folder, BenchmarkRecord record, string page)
    {
        string path = Path.Combine(folder, "README.md");
        string previous = File.Exists(path) ? File.ReadAllText(path) : "";
        AtomicFiles.WriteInto(
            folder,
            (BaselineFile, record.ToJson()),
            ("README.md", page + BenchmarkMarkdown.HandWrittenPart(previous))
        );
    }

    private static string OptionIfChanged(Option<int> option, int value, int defaultValue) =>
        value == defaultValue ? "" : $" {option.Name} {value}";

    /// <summary>Parses a percentage such as 5% into a fraction, or returns null.</summary>
    private static double? ParsePercentage(string text) =>
        text.EndsWith('%')
        && double.TryParse(text[..^1], NumberStyles.Float, CultureInfo.InvariantCulture, out double percent)
        && percent >= 0
            ? percent / 100
            : null;
}
