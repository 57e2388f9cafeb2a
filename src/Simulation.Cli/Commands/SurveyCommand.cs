using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Cli.Surveys;
using Simulation.Experiments.Availability;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Experiments.Surveys;
using Simulation.Kernel.Determinism;
using Simulation.Language.Problems;
using Simulation.Reports;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;
using Simulation.Reports.Surveys;

namespace Simulation.Cli.Commands;

/// <summary>Tries every single failure of a scenario and ranks the failures by their effect.</summary>
internal sealed class SurveyCommand : Command
{
    private const string HelpText = """
        Try every single failure, and show the single points of failure, the outages and the lost writes.

        Each component goes down, hangs, slows down and loses a replica. Nodes are lost, and each zone, region
        and cloud is lost and cut off. The scenario's own faults are not injected. With failure rates under
        'availability', it also prints the downtime per year; see 'simlab explain yearly-availability'.

        Examples:
          simlab survey shop-in-two-clouds
          simlab survey shop.yaml --fault 'store:*' --slow 1s --all
          simlab survey shop.yaml --fault '*:one-down' --fail-on 'errors > 1%' -o junit
        """;

    private const int UnconfirmedRunsMax = 2_000;

    private readonly Argument<string> _file = CommonOptions.WordArgument(
        "FILE",
        "A scenario file, the name of a bundled scenario, or - for standard input."
    );
    private readonly Option<string[]> _only = Repeatable(
        "--fault",
        "PATTERN",
        "Try only the faults whose ids match, such as '*:one-down' or 'region:*'."
    );
    private readonly Option<string[]> _skip = Repeatable(
        "--skip",
        "PATTERN",
        "Leave out the faults whose ids match."
    );
    private readonly Option<string[]> _failOn = Repeatable(
        "--fail-on",
        "RULE",
        $"Exit with 1 if a row breaks this rule, and with 2 if a row cannot be decided: {SurveyRule.Examples}. "
            + "Also takes any metric of 'expect', as in 'availability < 99%', "
            + $"and {SurveyReport.TargetRule} for the target under 'availability'."
    );
    private readonly Option<bool> _all = CommonOptions.Flag(
        "--all",
        "Print every fault with the results of each workload, instead of the summary."
    );
    private readonly Option<bool> _list = CommonOptions.Flag(
        "--list",
        "List the faults without trying them."
    );
    private readonly Option<ulong?> _seed = CommonOptions.SeedOption();
    private readonly SeedsFlag _seeds = new(
        "Repeat the survey under the seeds A to B, or under N consecutive seeds that start at the scenario's. "
            + "Default: 1."
    );
    private readonly Option<string> _outFolder = CommonOptions.OutOption();
    private readonly Option<bool> _noReport = CommonOptions.Flag(
        "--no-report",
        "Do not write the HTML heat map."
    );
    private readonly OutputFlags _output = new(OutputFormat.OfVerdicts);
    private readonly SurveySettingOptions _settings = new();
    private readonly ScenarioFlags _scenario = new("more than 2,000 runs");
    private readonly BatchFlags _batch = new();
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public SurveyCommand(Shell shell, ILaboratory laboratory)
        : base("survey", HelpText)
    {
        _shell = shell;
        _laboratory = laboratory;
        Add(_file.WithScenarioNames());
        Option[] options =
        [
            _only,
            _skip,
            .. _settings.All,
            _failOn,
            _all,
            _list,
            _seed,
            _seeds.Option,
            .. _scenario.All,
            _outFolder,
            _noReport,
            .. _output.All,
            .. _batch.All,
        ];
        Array.ForEach(options, Add);
        SetAction(parsed => (int)Run(parsed));
    }

    private static Option<string[]> Repeatable(string name, string placeholder, string description) =>
        new(name)
        {
            Description = description + " Can be repeated.",
            HelpName = placeholder,
            DefaultValueFactory = _ => [],
        };

    private ExitCode Run(ParseResult parsed)
    {
        ReportPrinter printer = _output.Read(parsed, _shell);
        string[] written = ReadRules(parsed, printer);
        SurveySettings settings = _settings.Read(parsed);
        BatchRunner runner = _batch.Start(parsed, _shell);
        ScenarioSource source = CreateSource(parsed);
        SeedChoice? seeds = _seeds.Read(parsed);
        LoadedScenario scenario = SeedSeries.Load(_laboratory, source, seeds);
        scenario.PrintProblems(_shell, printer.Format == OutputFormat.GitHub);
        if (scenario.ProblemCount > 0)
        {
            return ExitCode.WrongInput;
        }

        SurveyPlan[] plans =
        [
            .. SeedSeries.RunsByCell(scenario, seeds).Select(run => new SurveyPlan(run, settings)),
        ];
        SurveyRule[] rules = [.. RowRules(written).Select(text => SurveyRuleReader.Read(text, plans))];
        bool checksTarget = ChecksTarget(written, plans);
        DerivedRuns runs = new(runner, _laboratory, source);
        Surveyor surveyor = new(_laboratory, source, runs)
        {
            ShowsSeeds = seeds?.Count > 1,
            ListsOnly = parsed.GetValue(_list),
        };
        FaultFilter filter = new(parsed.GetValue(_only)!, parsed.GetValue(_skip)!);
        IReadOnlyList<SurveyTarget> targets = surveyor.FindTargets(plans, filter);
        if (!runs.IsStopped)
        {
            WarnOfIgnoredOptions(parsed, targets);
        }

        if (parsed.GetValue(_list))
        {
            return List(targets, runs);
        }

        if (!CheckRates(scenario, targets, printer))
        {
            return ExitCode.WrongInput;
        }

        CheckRunCount(targets, source);
        SurveyReport survey = new YearlySurveyor(runs, filter).AddTo(
            surveyor.Run(scenario.Name, targets, rules) with
            {
                ChecksTarget = checksTarget,
            },
            targets
        );
        DeterminismLayer.Release();
        return Report(survey, plans, printer, parsed);
    }

    private ExitCode Report(
        SurveyReport survey,
        SurveyPlan[] plans,
        ReportPrinter printer,
        ParseResult parsed
    )
    {
        ExitCode exit = _shell.IsInterrupted ? ExitCode.Interrupted : survey.Exit;

        // A skeleton is not simulated, so its defaults decide nothing.
        Document document = SurveyDocument
            .Of(survey, parsed.GetValue(_all))
            .WithSetup(plans.Where(plan => !plan.IsSkeleton).Select(plan => plan.Original));
        printer.Print(
            new CommandReport(document, () => SurveyJson.Write(survey, exit))
            {
                Tests = SurveyDocument.Tests(survey),
                IsPartial = survey.StopReason is not null,
            }
        );
        WriteHeatMap(survey, document, printer, parsed);
        return exit;
    }

    /// <summary>Prints the problems of the failure rates, and returns whether the survey can run.</summary>
    private bool CheckRates(LoadedScenario scenario, IEnumerable<SurveyTarget> targets, ReportPrinter printer)
    {
        IReadOnlyList<Problem> problems = RateCheck.ProblemsOf(targets);
        if (problems.Count > 0)
        {
            _shell.Say(
                printer.Format == OutputFormat.GitHub
                    ? ProblemRenderer.RenderForGitHub(problems)
                    : ProblemPrinter.Render(problems, path => scenario.Texts.GetValueOrDefault(path))
            );
        }

        return problems.All(problem => problem.Severity != ProblemSeverity.Error);
    }

    private static void CheckRunCount(IEnumerable<SurveyTarget> targets, ScenarioSource source)
    {
        int count = targets.Sum(target => Surveyor.RunCountOf(target) + YearlySurveyor.RunCountOf(target));
        if (count > UnconfirmedRunsMax && !source.IsLargeMeant)
        {
            throw new CommandFailure(
                ExitCode.WrongCommand,
                $"the survey needs {Figures.Count(count)} runs; select fewer with --fault or --set, or add --yes"
            );
        }
    }

    private static string[] RowRules(string[] rules) =>
        Array.FindAll(rules, rule => rule != SurveyReport.TargetRule);

    /// <summary>Returns whether a rule checks the yearly target, which every matrix cell must then have.</summary>
    private static bool ChecksTarget(string[] rules, SurveyPlan[] plans)
    {
        bool isGiven = rules.Contains(SurveyReport.TargetRule, StringComparer.Ordinal);
        return isGiven && plans.Any(plan => plan.Cell.Options.Availability is null)
            ? throw new CommandFailure(
                ExitCode.WrongCommand,
                $"--fail-on {SurveyReport.TargetRule} needs 'availability' in the scenario; "
                    + "see 'simlab explain yearly-availability'"
            )
            : isGiven;
    }

    private void WarnOfIgnoredOptions(ParseResult parsed, IReadOnlyList<SurveyTarget> targets)
    {
        if (!targets.Any(target => target.Faults.Any(fault => fault.IsSlow)))
        {
            IgnoredOptions.Warn(parsed, _shell, "without a 'slow' fault", "--slow");
        }

        if (targets.All(target => target.Plan.IsSkeleton))
        {
            IgnoredOptions.Warn(parsed, _shell, "because nothing is simulated", "--seeds");
        }
    }

    /// <summary>Returns the rules as written, and rejects the options that do not apply.</summary>
    private string[] ReadRules(ParseResult parsed, ReportPrinter printer)
    {
        if (parsed.GetValue(_list))
        {
            IgnoredOptions.Reject(
                parsed,
                "cannot be combined with --list",
                "--fail-on",
                "-o",
                "--html",
                "--all",
                "--seeds",
                "--out"
            );
        }

        if (!printer.IsText)
        {
            IgnoredOptions.Warn(parsed, _shell, $"with -o {printer.Format}, which has every row", "--all");
        }

        string[] rules = parsed.GetValue(_failOn)!;
        Array.ForEach(RowRules(rules), SurveyRuleReader.CheckForm);
        return printer.Format == OutputFormat.JUnit && rules.Length == 0
            ? throw new CommandFailure(
                ExitCode.WrongCommand,
                "-o junit needs --fail-on, which decides each test case"
            )
            : rules;
    }

    private ScenarioSource CreateSource(ParseResult parsed) =>
        _scenario.SourceOf(parsed, parsed.GetValue(_file)!, new ScenarioInput(_shell)) with
        {
            Seed = parsed.GetValue(_seed),
        };

    private ExitCode List(IReadOnlyList<SurveyTarget> targets, DerivedRuns runs)
    {
        if (runs.StopReason is { } reason)
        {
            throw new CommandFailure(_shell.Stop.Exit, $"{reason} before the faults were listed");
        }

        SingleFault[] faults =
        [
            .. targets
                .SelectMany(target => target.Faults)
                .DistinctBy(fault => fault.Id, StringComparer.Ordinal),
        ];
        int width = faults.Max(fault => fault.Id.Length);
        _shell.Print(
            string.Concat(faults.Select(fault => $"{fault.Id.PadRight(width)}  {fault.Description}\n"))
        );
        return ExitCode.Held;
    }

    private void WriteHeatMap(
        SurveyReport survey,
        Document document,
        ReportPrinter printer,
        ParseResult parsed
    )
    {
        if (parsed.GetValue(_noReport) || survey.Rows.All(row => row.Status == RowStatus.NotRun))
        {
            return;
        }

        string folder = Path.Combine(parsed.GetValue(_outFolder)!, survey.Scenario);
        FileOutput.WriteTo(folder, () => Directory.CreateDirectory(folder));
        string path = PartialOutput.WritePage(
            _shell,
            Path.Combine(folder, "survey.html"),
            HtmlRenderer.Render(document),
            isPartial: survey.StopReason is not null
        );
        if (!printer.IsText)
        {
            _shell.Say($"Heat map: {path}");
        }
        else
        {
            _shell.Print($"\nHeat map: {path}\n");
        }
    }
}
