using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Cli.Output;
using Simulation.Cli.Runs;
using Simulation.Cli.Validation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Real;
using Simulation.Real.Adapters;
using Simulation.Real.Faults;
using Simulation.Real.Targets;
using Simulation.Reports;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Commands;

/// <summary>Compares the simulation with the real software that is installed on this machine.</summary>
internal sealed class ValidateRealCommand : Command
{
    private const int RunsMax = 100;
    private const string HelpText = """
        Compare the simulation with PostgreSQL, Patroni, MongoDB, etcd, Redis, RabbitMQ, Kubernetes and Prometheus.

        It starts the servers on this machine and removes them afterwards. Scenarios whose software is not
        installed are listed and skipped. Each comparison must also reject a deliberately wrong configuration.
        A row that is unknown because the machine was too busy is measured again, up to three times in all.

        Examples:
          simlab validate-real
          simlab validate-real real-postgres --runs 5 --out results/validation
        """;

    private readonly ISoftwareCheck[] _checks;
    private readonly Argument<string[]> _scenarioNames = new("SCENARIOS")
    {
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly Option<int> _runCount = new("--runs")
    {
        Description = $"Number of runs of each design on real software, from 1 to {RunsMax}.",
        HelpName = "N",
        DefaultValueFactory = _ => 3,
    };
    private readonly Option<string?> _outFolder = new("--out")
    {
        Description = "Also write the table to this folder, as Markdown.",
        HelpName = "DIR",
    };
    private readonly Option<bool> _strict = CommonOptions.Flag(
        "--strict",
        "Also fail if software is missing or a verdict stays unknown."
    );
    private readonly Option<string[]> _allowMissing = new("--allow-missing")
    {
        Description = "With --strict, let the software of scenarios with this prefix be missing. Repeatable.",
        HelpName = "PREFIX",
    };
    private readonly Option<string[]> _allowUnknown = new("--allow-unknown")
    {
        Description = "With --strict, let the rows that start with this text be unknown. Repeatable.",
        HelpName = "PREFIX",
    };
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public ValidateRealCommand(Shell shell, ILaboratory laboratory)
        : base("validate-real", HelpText)
    {
        _shell = shell;
        _laboratory = laboratory;
        _checks = CreateChecks(shell, laboratory);
        _scenarioNames.Description = $"Run only these scenarios: {string.Join(", ", AllNames)}.";
        _scenarioNames.Validators.Add(UsageErrors.RejectOptions);
        _scenarioNames.Validators.Add(result =>
        {
            foreach (string name in result.Tokens.Select(token => token.Value))
            {
                if (!AllNames.Contains(name, StringComparer.Ordinal))
                {
                    string? nearest = Likeness.Nearest(name, AllNames);
                    result.AddError(
                        $"unknown validation scenario '{name}'"
                            + (nearest is null ? "" : $", did you mean {nearest}?")
                    );
                }
            }
        });
        _runCount.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<int>() is < 1 or > RunsMax)
            {
                result.AddError($"--runs must be from 1 to {RunsMax}");
            }
        });
        Add(_scenarioNames);
        Add(_runCount);
        Add(_outFolder);
        Add(_strict);
        AddException(_allowMissing);
        AddException(_allowUnknown);
        SetAction(parsed => (int)Run(parsed));
    }

    private string[] AllNames => [.. SoftwareFigures.Scenarios, .. _checks.Select(check => check.Name)];

    /// <summary>Creates the comparisons that are not bundled scenarios.</summary>
    public static ISoftwareCheck[] CreateChecks(Shell shell, ILaboratory laboratory) =>
        [
            .. FailoverCases.CreateChecks(laboratory),
            new StorageCheck(),
            new KubernetesCheck(laboratory),
            new PrometheusCheck(),
            new EtcdReadCheck(laboratory, shell),
        ];

    /// <summary>Adds an option that lists exceptions to <c>--strict</c>, each starting with a scenario.</summary>
    private void AddException(Option<string[]> option)
    {
        Add(option);
        option.Validators.Add(result =>
        {
            if (!result.GetValue(_strict))
            {
                result.AddError($"{option.Name} has no effect without --strict");
            }

            foreach (string scenario in result.Tokens.Select(token => token.Value.Split(',', ':')[0]))
            {
                if (!AllNames.Any(name => name.StartsWith(scenario, StringComparison.Ordinal)))
                {
                    result.AddError($"{option.Name}: no validation scenario starts with '{scenario}'");
                }
            }
        });
    }

    private ExitCode Run(ParseResult parsed)
    {
        _shell.Stop.DelayExit();
        var options = new RealWishes
        {
            Guard = () => SimlabExecutable.CreateStartInfo(GuardCommand.Verb, []),
            CalledOff = _shell.Cancellation,
            ServerFolder = MemoryFolder.Find(),
        };
        string[] names = parsed.GetValue(_scenarioNames) is { Length: > 0 } some ? some : AllNames;
        List<SoftwarePlan> plans = [];
        List<(string, string)> absent = [];
        foreach (string name in names.Intersect(SoftwareFigures.Scenarios))
        {
            var plan = new SoftwarePlan(_laboratory, name, parsed.GetValue(_runCount));
            Problem? missing = plan
                .RealRuns.SelectMany(run => new RealRun(run.Scenario!, options).Problems)
                .FirstOrDefault();
            if (!plan.RealRuns.Any())
            {
                throw new CommandFailure(
                    ExitCode.WrongInput,
                    $"cannot load '{name}': run simlab validate {name}"
                );
            }

            if (missing is null)
            {
                plans.Add(plan);
            }
            else
            {
                absent.Add((name, missing.Message));
            }
        }

        ISoftwareCheck[] checks = [.. _checks.Where(check => names.Contains(check.Name))];
        absent.AddRange(
            from check in checks
            let missing = check.FindMissingSoftware()
            where missing is not null
            select (check.Name, missing)
        );
        return Compare(
            plans,
            [.. checks.Where(check => check.FindMissingSoftware() is null)],
            absent,
            options,
            parsed
        );
    }

    private ExitCode Compare(
        List<SoftwarePlan> plans,
        List<ISoftwareCheck> checks,
        List<(string, string)> absent,
        RealWishes options,
        ParseResult parsed
    )
    {
        List<PlannedRun> planned = [.. plans.SelectMany(plan => plan.RealRuns)];
        OwnNetwork.EnterIf(
            checks.Exists(check => check.NeedsOwnNetwork)
                || planned.Exists(run => NetworkChoice.IsRequested(run.Scenario!)),
            input: null
        );
        plans.ForEach(plan => plan.Simulate(() => _shell.IsInterrupted));
        int runCount = parsed.GetValue(_runCount);
        checks.ForEach(check => check.Simulate(runCount, () => _shell.IsInterrupted));
        var worlds = new SimulatedAndRealRuns(_shell, planned, options)
        {
            MayOverlap = SoftwareFigures.MayOverlap,
        };
        (List<SoftwareRow> rows, IReadOnlyList<Problem> problems) = Measure(plans, planned, worlds);
        if (problems.Count > 0)
        {
            _shell.Say(ProblemRenderer.Render(problems, _ => null));
            return ExitCode.WrongInput;
        }

        if (_shell.IsInterrupted)
        {
            return ExitCode.Interrupted;
        }

        List<SoftwareVersion> versions = [.. SoftwareVersion.Of(worlds.RealResults)];
        foreach (ISoftwareCheck check in checks)
        {
            if (RunCheck(check, runCount, options) is not var (checkRows, software))
            {
                return ExitCode.Interrupted;
            }

            rows.AddRange(checkRows);
            versions.Add(new SoftwareVersion(check.Name, check.Question, runCount, software));
        }

        return Report(
            new SoftwareTable(rows, versions, absent)
            {
                IsInMemory = options.ServerFolder is not null,
                Strictness = parsed.GetValue(_strict)
                    ? new SoftwareStrictness(parsed.GetValue(_allowMissing)!, parsed.GetValue(_allowUnknown)!)
                    : SoftwareStrictness.Lenient,
            },
            parsed
        );
    }

    /// <summary>Makes the real runs and compares them. The rows are incomplete after a problem or Ctrl+C.</summary>
    private (List<SoftwareRow> Rows, IReadOnlyList<Problem> Problems) Measure(
        List<SoftwarePlan> plans,
        List<PlannedRun> planned,
        SimulatedAndRealRuns worlds
    )
    {
        IReadOnlyList<Problem> problems = worlds.Run();
        bool IsComplete() => problems.Count == 0 && !_shell.IsInterrupted;
        RunResult ResultOf(PlannedRun run) =>
            worlds.RealResults[planned.FindIndex(other => ReferenceEquals(other, run))];
        bool TryRepeat(List<SoftwareRow> undecided)
        {
            undecided.ForEach(row => _shell.Say($"the machine was too busy; measuring again: {row.Label}"));
            problems = worlds.Repeat(undecided.SelectMany(row => row.RealRuns));
            return IsComplete();
        }

        List<SoftwareRow> rows = IsComplete()
            ? SoftwareRetries.Decide(() => plans.SelectMany(plan => plan.Compare(ResultOf)), TryRepeat)
            : [];
        return (rows, problems);
    }

    private ExitCode Report(SoftwareTable table, ParseResult parsed)
    {
        if (parsed.GetValue(_outFolder) is { } folder)
        {
            FileOutput.WriteTo(folder, () => table.Write(folder));
        }

        _shell.Print(table.ToText());
        return table.IsMet ? ExitCode.Held : ExitCode.Failed;
    }

    /// <summary>Runs the real side of a check. Returns null if the user interrupts it.</summary>
    private static (IReadOnlyList<SoftwareRow> Rows, string Software)? RunCheck(
        ISoftwareCheck check,
        int runCount,
        RealWishes options
    )
    {
        try
        {
            return check.Compare(runCount, options).GetAwaiter().GetResult();
        }
        catch (Exception failure)
            when (failure is OperationCanceledException or RealSystemException
                && options.CalledOff.IsCancellationRequested
            )
        {
            return null;
        }
        catch (RealSystemException failure)
        {
            throw new CommandFailure(ExitCode.WrongInput, $"cannot run {check.Name}: {failure.Message}");
        }
    }
}
