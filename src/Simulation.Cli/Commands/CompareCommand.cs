using System.CommandLine;
using Simulation.Cli.Comparisons;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Experiments.Comparisons;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Overviews;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Determinism;
using Simulation.Real;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Reports.Exporters;
using Simulation.Results.Running;

namespace Simulation.Cli.Commands;

/// <summary>Compares scenario files, matrix values or stored results, and optionally fails on a regression.</summary>
internal sealed class CompareCommand : Command
{
    private const string HelpText = """
        Compare designs in one table: their guarantees, capacity, latency, failures, downtime and cost.
        With --baseline, --metric or --fail-on, report instead which differences are statistically significant.

        Examples:
          simlab compare three-clouds --html three-clouds.html
          simlab compare a.yaml b.yaml --only guarantees --only capacity
          simlab compare old.yaml new.yaml --fail-on 'p99 worse by 5%'
          simlab compare baseline.json new.yaml --fail-on 'any worse by 10%' -o junit
          simlab compare hello-partition --by protocol --baseline multi-leader -o md
          simlab compare hello-partition --during cut --metric availability --metric 'max(staleness)'
          simlab compare old.yaml new.yaml --fail-on 'max(staleness) during power-cut worse by 10%'
          simlab compare 7f3c91 a41b02 --html compared.html
        """;

    private const int MatrixSeedsMin = 4;

    private readonly Argument<string[]> _inputs = CommonOptions.FilesArgument(
        "Scenario files, or stored results: run ids, results folders or result.json files."
    );
    private readonly OverviewFlag _only = new();
    private readonly Option<string?> _byKey = new("--by")
    {
        Description = "Compare the values of this matrix key within one input.",
        HelpName = "KEY",
    };
    private readonly SeedsFlag _seeds = new(
        "Run each scenario file under the seeds A to B, or under N consecutive seeds that start at the baseline's "
            + $"seed. Default: {SeedSeries.DefaultCount}, or the seeds of its matrix if it has at least "
            + $"{MatrixSeedsMin}."
    );
    private readonly Option<int?> _seedsMax = new("--max-seeds")
    {
        Description =
            "While --fail-on is inconclusive, double the seeds up to this number. Default: "
            + $"{SeedRounds.DefaultCountMax}, or no more seeds if --seeds is given.",
        HelpName = "N",
    };
    private readonly Option<string?> _baseline = new("--baseline")
    {
        Description = "The input, matrix value or run id to compare the others with. Default: the first.",
        HelpName = "ID",
    };
    private readonly Option<string[]> _metrics = new("--metric")
    {
        Description =
            "Compare this metric instead of the standard ones. Takes any metric that 'expect' can use, optionally "
            + "followed by 'during WINDOW' or 'after FAULT'. Can be repeated.",
        HelpName = "METRIC",
        DefaultValueFactory = _ => [],
    };
    private readonly Option<string?> _during = new("--during")
    {
        Description =
            "The window of the metrics that name none: a fault's id, steady, recovery, or a range such as "
            + "20s..40s. Default: everything after the warm-up.",
        HelpName = "WINDOW",
    };
    private readonly Option<string[]> _failOn = new("--fail-on")
    {
        Description =
            "Exit with 1 on a significant regression, or with 2 if the evidence is inconclusive. Takes "
            + $"{FailureRule.Form}, with any metric that --metric takes. Use 'higher' or 'lower' instead of 'worse' "
            + "to set the direction. A rule such as 'lost_writes > 0' limits the mean instead. Can be repeated.",
        HelpName = "RULE",
        DefaultValueFactory = _ => [],
    };
    private readonly Option<bool> _quiet = CommonOptions.Flag(
        "--quiet",
        "Print only the verdict of --fail-on, without the tables.",
        "-q"
    );
    private readonly Option<string> _outFolder = CommonOptions.OutOption();
    private readonly OutputFlags _output = new([OutputFormat.Csv, .. OutputFormat.OfVerdicts]);
    private readonly ScenarioFlags _scenario = new("a matrix of more than 256 runs");
    private readonly BatchFlags _batch = new("The finished seeds are compared. Default: no limit.");
    private readonly RealSystemOptions _realOptions = new();
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public CompareCommand(Shell shell, ILaboratory laboratory)
        : base("compare", HelpText)
    {
        _shell = shell;
        _laboratory = laboratory;
        Add(_inputs.WithScenarioNames().WithResultIds());
        Array.ForEach<Option>(
            [
                _only.Option,
                _byKey,
                _seeds.Option,
                _seedsMax,
                _baseline,
                _metrics,
                _during,
                _failOn,
                _quiet,
                .. _scenario.All,
                .. _batch.All,
                _outFolder,
                .. _output.All,
            ],
            Add
        );
        _realOptions.AddTo(this);
        _failOn.Validators.Add(result =>
        {
            foreach (string rule in result.Tokens.Select(token => token.Value))
            {
                if (FailureRule.ParseAnyMetric(rule) is null)
                {
                    result.AddError($"--fail-on takes {FailureRule.Form}, not '{rule}'");
                }
            }
        });
        SetAction(parsed => (int)Run(parsed));
    }

    private ExitCode Run(ParseResult parsed)
    {
        List<ComparedInput> inputs = ReadInputs(parsed);
        CompareChecks.CheckOptions(parsed, _shell, inputs);
        SeedChoice? requested = _seeds.Read(parsed);
        BatchRunner runner = _batch.Start(parsed, _shell, parsed.GetValue(_quiet));
        ScenarioInput reader = new(_shell);
        bool isReal = parsed.GetValue(_byKey) == WorldSampler.WorldKey;
        ReportPrinter printer = _output.Read(parsed, _shell);
        OverviewParts? parts = _only.Read(parsed, printer, inputs, isReal);
        List<ScenarioFile> files =
        [
            .. Enumerable
                .Range(0, inputs.Count)
                .Where(index => !inputs[index].IsStored)
                .Select(index => Load(parsed, reader, index, inputs[index].Name, isReal)),
        ];
        if (files.Exists(file => file.Scenario.ProblemCount > 0))
        {
            return ExitCode.WrongInput;
        }

        if (parts is { } sections)
        {
            files = ScenarioFile.WithShortLabels(files);
            return Tabulate(parsed, inputs, files, new(_laboratory, runner, files, sections), runner);
        }

        string? by = parsed.GetValue(_byKey)
            ?? (inputs.Count == 1 && files is [var only] ? only.FindOnlyVariedKey() : null);
        SeedRounds rounds = PlanRounds(
            parsed,
            ChooseSeeds(parsed, requested, inputs, files),
            requested is not null || isReal || files.Count < inputs.Count
        );
        return Compare(parsed, inputs, files, by, rounds, runner);
    }

    /// <summary>Prints the table, which has no verdict. Its runs also give the tables of significance.</summary>
    private ExitCode Tabulate(
        ParseResult parsed,
        List<ComparedInput> inputs,
        List<ScenarioFile> files,
        OverviewBuilder builder,
        BatchRunner runner
    )
    {
        SelectedRuns selected = new(new([], during: null, []), inputs, files.Select(file => file.Scenario));
        ScenarioSampler sampler = new(
            _laboratory,
            runner,
            files.ConvertAll(file =>
                file.Source with
                {
                    Metrics = [.. selected.Requests.Union(builder.Requests)],
                }
            ),
            run => selected.Select(run) with { Written = WrittenRun.Of(run) }
        );
        builder.ExpectSectionsAfter(OverviewParts.AsWritten);
        if (sampler.AddSeeds(ChooseSeeds(parsed, _seeds.Read(parsed), inputs, files)) is { } invalid)
        {
            invalid.PrintProblems(_shell);
            return ExitCode.WrongInput;
        }

        inputs = [.. inputs.Select((input, index) => input with { Runs = sampler.RunsOf(index) })];
        CompareChecks.RequireRuns(_shell, inputs);
        ReportPrinter printer = _output.Read(parsed, _shell);
        string? by = parsed.GetValue(_byKey) ?? (files is [{ VariedKeys: [var only] }] ? only : null);
        bool hasSeveral = files is not [{ VariedKeys: [] }];
        bool showsTests = GlobalFlags.IsVerbose(parsed) || OverviewFlag.AsksForSignificance(parsed, printer);
        ComparisonSet? set =
            (hasSeveral && showsTests)
            || parsed.GetValue(_byKey) is not null
            || parsed.GetValue(_baseline) is not null
                ? SetOf(parsed, inputs, by)
                : null;
        bool isPartial = new OverviewPrinter(_shell, parsed, printer).Print(
            builder,
            files,
            inputs,
            showsTests ? set?.Comparisons ?? [] : []
        );
        bool lacksFault = inputs.Exists(input => input.Runs.Any(run => run.UnmetPrecondition is not null));
        return isPartial ? _shell.Stop.Exit
            : lacksFault ? ExitCode.Unknown
            : ExitCode.Held;
    }

    private ComparisonSet SetOf(ParseResult parsed, List<ComparedInput> inputs, string? by) =>
        by is null
            ? ComparisonSet.AcrossInputs(inputs, parsed.GetValue(_baseline))
            : ComparisonSet.ByKey(inputs[0].Runs, by, parsed.GetValue(_baseline));

    private SeedRounds PlanRounds(ParseResult parsed, List<ulong> seeds, bool areFixed)
    {
        int? limit = parsed.GetValue(_seedsMax);
        return limit < seeds.Count || limit > SeedSeries.CountMax
            ? throw new CommandFailure(
                ExitCode.WrongCommand,
                $"--max-seeds must be from {seeds.Count} to {SeedSeries.CountMax}, not {limit}"
            )
            : new SeedRounds(seeds, limit ?? (areFixed ? seeds.Count : SeedRounds.DefaultCountMax));
    }

    /// <summary>Runs the files in rounds until the rules are decided, and prints the report.</summary>
    private ExitCode Compare(
        ParseResult parsed,
        List<ComparedInput> inputs,
        List<ScenarioFile> files,
        string? by,
        SeedRounds rounds,
        BatchRunner runner
    )
    {
        MetricSelection selection = new(
            parsed.GetValue(_metrics)!,
            parsed.GetValue(_during),
            parsed.GetValue(_failOn)!.Select(rule => FailureRule.ParseAnyMetric(rule)!)
        );
        SelectedRuns selected = new(selection, inputs, files.Select(file => file.Scenario));
        inputs = inputs.ConvertAll(selected.Select);
        var sources = files.ConvertAll(file => file.Source with { Metrics = selected.Requests });
        ScenarioSampler sampler = new(_laboratory, runner, sources, selected.Select);
        bool isReal = parsed.GetValue(_byKey) == WorldSampler.WorldKey;
        ComparisonSet set;
        List<GateCheck> checks;
        do
        {
            if (files.Count > 0 && !isReal && sampler.AddSeeds(rounds.Seeds) is { } invalid)
            {
                invalid.PrintProblems(_shell);
                return ExitCode.WrongInput;
            }

            foreach ((int index, ScenarioFile file) in files.Index())
            {
                List<MeasuredRun>? runs = isReal
                    ? SampleBothWorlds(parsed, sources[index], rounds.Seeds, selected)
                    : sampler.RunsOf(index);
                if (runs is null)
                {
                    return ExitCode.WrongInput;
                }

                inputs[file.Index] = inputs[file.Index] with { Runs = runs };
            }

            CompareChecks.RequireRuns(_shell, inputs);
            set = SetOf(parsed, inputs, by);
            checks =
                selection.Rules.Count == 0
                    ? RegressionGate.CheckPreconditions(set)
                    : RegressionGate.Check(set, selection.Rules, rounds.Level);
        } while (!runner.Stop.IsStopped && rounds.TryAdvance(checks));

        if (files.Count > 0)
        {
            DeterminismLayer.Release();
        }

        // A stored result is not loaded again, because the defaults may have changed since it was run.
        BuiltDesign[] built =
            files.Count < inputs.Count
                ? []
                : [.. files.SelectMany(file => file.Describe(isNamed: files.Count > 1))];
        return Report(parsed, inputs, built, set, checks, sampler.Shortfall);
    }

    /// <summary>Reads the stored results among the arguments.</summary>
    private List<ComparedInput> ReadInputs(ParseResult parsed) =>
        [
            .. parsed
                .GetValue(_inputs)!
                .Select(name => StoredRuns.ReadCompared(parsed.GetValue(_outFolder)!, name)),
        ];

    private ScenarioFile Load(ParseResult parsed, ScenarioInput reader, int index, string path, bool isReal)
    {
        ScenarioSource source = _scenario.SourceOf(parsed, path, reader);
        source = isReal ? _realOptions.ApplyTo(source, parsed) : source;
        LoadedScenario scenario = isReal
            ? RealSystemOptions.Load(_laboratory, source)
            : _laboratory.Load(source);
        scenario.PrintProblems(_shell);
        return new ScenarioFile(index, source, scenario);
    }

    /// <summary>Returns the seeds for all scenario files: those of a stored result, or else of the baseline.</summary>
    private List<ulong> ChooseSeeds(
        ParseResult parsed,
        SeedChoice? requested,
        List<ComparedInput> inputs,
        List<ScenarioFile> files
    )
    {
        if (inputs.Find(input => input.IsStored) is { } stored)
        {
            return [.. stored.Runs.Select(run => run.Seed).Distinct()];
        }

        ScenarioFile first = files.Find(file => file.Source.Path == parsed.GetValue(_baseline)) ?? files[0];
        List<ulong> listed = [.. first.Scenario.Runs.Select(run => run.Seed).Distinct()];
        return requested is null && listed.Count >= MatrixSeedsMin
            ? listed
            : (requested ?? new SeedChoice(null, SeedSeries.DefaultCount)).SeedsFor(first.Scenario);
    }

    /// <summary>Runs a file in the simulator and on real systems. Returns null after printing its problems.</summary>
    private List<MeasuredRun>? SampleBothWorlds(
        ParseResult parsed,
        ScenarioSource source,
        IReadOnlyList<ulong> seeds,
        SelectedRuns selected
    )
    {
        LoadedScenario scenario = SeedSeries.Load(_laboratory, source, seeds);
        if (scenario.ProblemCount > 0)
        {
            scenario.PrintProblems(_shell);
            return null;
        }

        RealWishes options = _realOptions.RunOptions(parsed, journals: null, _shell.Cancellation);
        List<MeasuredRun>? runs = WorldSampler.RunInBothWorlds(_shell, scenario, options, selected.Select);
        _shell.Cancellation.ThrowIfCancellationRequested();
        return runs;
    }

    private ExitCode Report(
        ParseResult parsed,
        List<ComparedInput> inputs,
        BuiltDesign[] built,
        ComparisonSet set,
        List<GateCheck> checks,
        string? shortfall
    )
    {
        bool isGate = parsed.GetValue(_failOn) is not [];
        string advice = MoreSeedsAdvice.For(parsed, inputs, _seeds.Read(parsed), SeedSeries.DefaultCount);
        if (BaselineVersion.FindMismatch(inputs) is { } mismatch)
        {
            if (isGate)
            {
                string message = $"{mismatch}.\n{BaselineVersion.Advice(parsed, inputs)}";
                checks = [new GateCheck("baseline", "same version", Judgement.Unknown, message)];
            }
            else
            {
                _shell.Say("warning: " + mismatch);
            }
        }

        if (shortfall is not null)
        {
            checks.Add(new GateCheck("seeds", "all seeds finish", Judgement.Unknown, shortfall));
        }

        IReadOnlyList<Comparison> comparisons = set.Comparisons;
        string command = CommandText.Without(parsed, [.. _output.Names, "--jobs", "--time-limit"]);
        _output
            .Read(parsed, _shell)
            .Print(
                new CommandReport(
                    ComparisonDocument
                        .Of(comparisons, command, isGate ? GateOutput.Verdict(checks) : null)
                        .WithSetup(built),
                    () => ComparisonTexts.Json(comparisons)
                )
                {
                    Tests = GateOutput.Tests(checks, advice),
                    Csv = () => ComparisonTexts.Csv(comparisons),
                    IsPartial = shortfall is not null,
                },
                parsed.GetValue(_quiet)
            );
        if (!isGate)
        {
            IEnumerable<string> warnings = set.UnmatchedCells.Concat(checks.Select(check => check.Message));
            warnings.ToList().ForEach(warning => _shell.Say("warning: " + warning));
            return RegressionGate.ExitCodeOf(checks);
        }

        GateOutput.Print(_shell, checks, advice);
        return RegressionGate.ExitCodeOf(checks);
    }
}
