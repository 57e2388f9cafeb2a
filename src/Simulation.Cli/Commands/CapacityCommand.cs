using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Experiments.Capacity;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Determinism;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Reports;
using Simulation.Reports.Capacity;
using Simulation.Reports.Documents;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Cli.Commands;

/// <summary>Finds the highest load that each design of a scenario sustains, and its bottleneck.</summary>
internal sealed class CapacityCommand : Command
{
    private const string HelpText = """
        Find the highest load that each design of a scenario sustains, and name the bottleneck.
        All workloads are scaled together. A sustained load meets the scenario's SLOs, has at most 1% errors and
        builds no backlog. With --load, say which designs carry that load instead.

        Examples:
          simlab capacity shop-in-two-clouds
          simlab capacity consistency-ladder --max-p99 100ms --html capacity.html
          simlab capacity shop-in-two-clouds --fault clouds-apart -o json
          simlab capacity hot-shard --load 300/s --survive node --for 3s
        """;

    /// <summary>The usual number of runs in the search of one design, for the progress bar.</summary>
    private const int TypicalRuns = 12;
    private const int TypicalRecoveryRuns = 4;

    private readonly Argument<string> _file = CommonOptions.WordArgument("FILE", "The scenario file.");
    private readonly Option<string?> _fault = new("--fault")
    {
        Description =
            "Measure while this fault is active, after the failover. Takes the id of a fault in the scenario, or of "
            + "one that 'simlab survey' tries, such as store:slow. Default: no faults.",
        HelpName = "ID",
    };
    private readonly Option<double?> _load = CommonOptions.QuantityOption(
        "--load",
        "RATE",
        "Say which designs carry this total load, such as 20000/s. The exit code is 0 if any does. Default: search "
            + "for the highest load.",
        "a rate above zero and up to 1000000/s, such as 20000/s",
        text =>
            QuantityText.TryRate(text, out Rate rate, out _) && rate.PerSecond is > 0 and <= 1_000_000
                ? rate.PerSecond
                : null
    );
    private readonly Option<string[]> _survive = new("--survive")
    {
        Description =
            "With --load, also require that load while any one node, zone or region is down. Can be repeated. "
            + "Default: no outage.",
        HelpName = "DOMAIN",
        DefaultValueFactory = _ => [],
    };
    private readonly Option<Ratio?> _errorsMax = PercentOption(
        "--max-errors",
        "The highest acceptable error rate of each workload. Replaces the scenario's SLOs. Default: 1% more "
            + "than at a light load."
    );
    private readonly Option<Ratio?> _abortsMax = PercentOption(
        "--max-aborts",
        "The highest acceptable percentage of a workload's transactions that abort. Default: 10%."
    );
    private readonly Option<SimDuration?> _p99Max = CommonOptions.DurationOption(
        "--max-p99",
        "The highest acceptable p99 latency of each workload. Replaces the scenario's SLOs. Default: no limit.",
        "D"
    );
    private readonly Option<SimDuration?> _measured = CommonOptions.DurationOption(
        "--for",
        "Measure each load for this much simulated time. Default: long enough for 10,000 to 30,000 "
            + "requests near the limit.",
        "D"
    );
    private readonly Option<SimDuration?> _stall = CommonOptions.DurationOption(
        "--stall",
        "Also find the highest load from which each design recovers after its bottleneck pauses for this time. "
            + "0s turns that off. Default: 2s, for capacities up to 5,000/s.",
        "D"
    );
    private readonly Option<bool> _quiet = CommonOptions.Flag(
        "--quiet",
        "Do not list the measured loads or show progress.",
        "-q"
    );
    private readonly Option<ulong?> _seed = CommonOptions.SeedOption();
    private readonly SeedsFlag _seeds = new(
        "Repeat the search under the seeds A to B, or under N consecutive seeds that start at the scenario's. "
            + "Default: 1."
    );
    private readonly OutputFlags _output = new(OutputFormat.OfVerdicts);
    private readonly ScenarioFlags _scenario = new();
    private readonly BatchFlags _batch = new();
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public CapacityCommand(Shell shell, ILaboratory laboratory)
        : base("capacity", HelpText)
    {
        _shell = shell;
        _laboratory = laboratory;
        _survive.AcceptOnly([.. Outage.Domains]);
        Add(_file.WithScenarioNames());
        Array.ForEach<Option>(
            [_load, _survive, _fault, _errorsMax, _abortsMax, _p99Max, _measured, _stall, .. _batch.All],
            Add
        );
        Array.ForEach<Option>([_seed, _seeds.Option, .. _scenario.All, _quiet, .. _output.All], Add);
        SetAction(parsed => (int)Run(parsed));
    }

    private static Option<Ratio?> PercentOption(string name, string description) =>
        new(name)
        {
            Description = description,
            HelpName = "PERCENT",
            CustomParser = result =>
            {
                string text = result.Tokens[0].Value;
                if (
                    text.EndsWith('%')
                    && QuantityText.TryRatio(text, out Ratio ratio, out _)
                    && ratio.Value is >= 0 and <= 1
                )
                {
                    return ratio;
                }

                result.AddError($"{name} takes a percentage from 0% to 100%, such as 0.5%, not '{text}'");
                return null;
            },
        };

    private static void RejectApplications(LoadedScenario scenario)
    {
        if (scenario.Runs.Any(run => run.Scenario?.HasPrograms == true))
        {
            throw new CommandFailure(
                ExitCode.WrongInput,
                "cannot measure the capacity of a scenario with an application, because application code takes "
                    + "no simulated time, so no load saturates it. Load-test the real application, or model it as "
                    + "a service. To test it under faults, use 'simlab survey'."
            );
        }
    }

    private ExitCode Run(ParseResult parsed)
    {
        CapacityOptions options = ReadOptions(parsed);
        BatchRunner runner = _batch.Start(parsed, _shell, parsed.GetValue(_quiet));
        ScenarioSource source = CreateSource(parsed, parsed.GetValue(_file)!);
        SeedChoice? seeds = _seeds.Read(parsed);
        LoadedScenario scenario = SeedSeries.Load(_laboratory, source, seeds);
        scenario.PrintProblems(_shell);
        if (scenario.ProblemCount > 0)
        {
            return ExitCode.WrongInput;
        }

        RejectApplications(scenario);
        List<PlannedRun> designs = SeedSeries.RunsByCell(scenario, seeds);
        List<CapacityFault?> faults = FindFaults(
            options.Fault,
            designs,
            source with
            {
                MeasuresLoad = false,
            },
            runner
        );
        DerivedRuns runs = new(runner, _laboratory, source);
        return options.Load is null
            ? FindLimits(
                parsed,
                scenario.Name,
                designs,
                [.. designs.Zip(faults, (design, fault) => new DesignSearch(design, options, fault))],
                runs
            )
            : TestLoad(
                parsed,
                scenario.Name,
                designs,
                [.. designs.Zip(faults, (design, fault) => new SizingSearch(design, options, fault))],
                runs
            );
    }

    private ExitCode FindLimits(
        ParseResult parsed,
        string name,
        List<PlannedRun> designs,
        List<DesignSearch> searches,
        DerivedRuns runs
    )
    {
        LoadSearches.Run(searches, runs, TypicalRuns);
        LoadSearches.Run(searches.Select(search => search.StartRecoverySearch()), runs, TypicalRecoveryRuns);
        DeterminismLayer.Release();
        bool showsSeed = _seeds.Read(parsed)?.Count > 1;
        CapacityReport report = new(
            name,
            parsed.GetValue(_fault),
            searches.ConvertAll(search => search.Result(runs.StopReason) with { ShowsSeed = showsSeed })
        )
        {
            Command = CommandOf(parsed),
            Assumptions = AssumptionsOf(designs),
        };
        return Print(
            parsed,
            report.Exit,
            CapacityDocument.Of(report, showsPoints: !parsed.GetValue(_quiet)).WithSetup(designs),
            CapacityDocument.Tests(report),
            exit => CapacityJson.Write(report, exit)
        );
    }

    private ExitCode TestLoad(
        ParseResult parsed,
        string name,
        List<PlannedRun> designs,
        List<SizingSearch> searches,
        DerivedRuns runs
    )
    {
        LoadSearches.Run(searches, runs, TypicalRuns);
        DeterminismLayer.Release();
        CapacityOptions options = ReadOptions(parsed);
        SizingReport report = new(
            name,
            options.Load!.Value,
            searches.ConvertAll(search => search.Result(runs.StopReason))
        )
        {
            P99Max = options.P99Max,
            Survives = options.Survives,
            Fault = options.Fault,
            Command = CommandOf(parsed),
            Assumptions = AssumptionsOf(designs),
        };
        return Print(
            parsed,
            report.Exit,
            SizingDocument.Of(report).WithSetup(designs),
            SizingDocument.Tests(report),
            exit => CapacityJson.Write(report, exit)
        );
    }

    private string CommandOf(ParseResult parsed) =>
        CommandText.Without(parsed, [.. _output.Names, "--jobs", "--time-limit"]);

    private static AssumptionOutcome[] AssumptionsOf(List<PlannedRun> designs) =>
        [
            .. designs
                .SelectMany(design => Assumptions.OutcomesOf(design.Scenario!))
                .DistinctBy(one => (one.Id, one.Path, one.Reason)),
        ];

    private ScenarioSource CreateSource(ParseResult parsed, string path) =>
        _scenario.SourceOf(parsed, path, new ScenarioInput(_shell)) with
        {
            Seed = parsed.GetValue(_seed),
            MeasuresLoad = true,
        };

    private CapacityOptions ReadOptions(ParseResult parsed)
    {
        if (parsed.GetValue(_load) is null)
        {
            IgnoredOptions.Reject(parsed, "needs --load", "--survive");
        }
        else
        {
            IgnoredOptions.Reject(parsed, "cannot be combined with --load", "--stall");
        }

        if (parsed.GetValue(_stall) is { TotalSeconds: < 0 or > 3_600 } stall)
        {
            throw new CommandFailure(ExitCode.WrongCommand, $"--stall is from 0s to 1h, not {stall}");
        }

        return parsed.GetValue(_measured) is { TotalSeconds: < 1 or > 7 * 86_400 } length
            ? throw new CommandFailure(
                ExitCode.WrongCommand,
                $"--for is at least 1s and at most 7d, not {length}"
            )
            : new(
                parsed.GetValue(_fault),
                parsed.GetValue(_errorsMax),
                parsed.GetValue(_p99Max),
                parsed.GetValue(_measured)
            )
            {
                AbortsMax = parsed.GetValue(_abortsMax),
                Stall = parsed.GetValue(_stall),
                Load = parsed.GetValue(_load),
                Survives = [.. Outage.Domains.Intersect(parsed.GetValue(_survive)!, StringComparer.Ordinal)],
            };
    }

    /// <summary>Returns the fault with the given id in each design, or null if the design has none.</summary>
    private List<CapacityFault?> FindFaults(
        string? id,
        List<PlannedRun> designs,
        ScenarioSource source,
        BatchRunner runner
    )
    {
        IEnumerable<CapacityFault> FaultsOf(PlannedRun design) =>
            id is null ? [] : CapacityFault.AllOf(design, _laboratory, source, runner);
        List<CapacityFault?> found = designs.ConvertAll(design =>
            FaultsOf(design).FirstOrDefault(fault => fault.Id == id)
        );
        if (id is null || found.Exists(fault => fault is not null))
        {
            return found;
        }

        string advice = Suggestion.DidYouMean(id, FaultsOf(designs[0]).Select(fault => fault.Id))
            ?? "use an id under 'faults', or one that 'simlab survey' prints";
        throw new CommandFailure(ExitCode.WrongCommand, $"--fault: unknown fault '{id}'; {advice}");
    }

    private ExitCode Print(
        ParseResult parsed,
        ExitCode verdict,
        Document document,
        TestReport tests,
        Func<ExitCode, string> json
    )
    {
        ExitCode exit = _shell.IsInterrupted ? ExitCode.Interrupted : verdict;
        _output
            .Read(parsed, _shell)
            .Print(
                new CommandReport(document, () => json(exit))
                {
                    Tests = tests,
                    IsPartial = _shell.Stop.IsStopped,
                }
            );
        return exit;
    }
}
