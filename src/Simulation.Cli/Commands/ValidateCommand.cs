using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Output;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Results.Problems;
using Simulation.Scenarios.Loading;

namespace Simulation.Cli.Commands;

/// <summary>Lists all problems of scenario files without running them.</summary>
internal sealed class ValidateCommand : Command
{
    private const string HelpText = """
        Report all errors and warnings in scenario files without running them.

        Examples:
          simlab validate scenarios/*.yaml
          simlab validate scenarios/hello-partition.yaml --resolved
          simlab validate scenarios/hello-partition.yaml --settings
        """;

    public ValidateCommand(Shell shell, ILaboratory laboratory)
        : base("validate", HelpText)
    {
        Argument<string[]> files = CommonOptions.FilesArgument(
            "Scenario files, names of bundled scenarios, or - for standard input."
        );
        Option<bool> resolved = CommonOptions.Flag(
            "--resolved",
            "Print each run as a complete scenario, with the effective defaults as comments."
        );
        Option<bool> settings = CommonOptions.Flag(
            "--settings",
            "List the settings in force, each with its path for --set, its value and its source."
        );
        Option<ulong?> seed = CommonOptions.SeedOption();
        ScenarioFlags flags = new();
        Option<string?> form = CommonOptions.FormatOption("human", "plain", "github");
        Add(files.WithScenarioNames());
        Array.ForEach<Option>([resolved, settings, seed, .. flags.All, form], Add);
        SetAction(parsed =>
        {
            bool isForGitHub = OutputFormat.Choose(parsed.GetValue(form), shell) == OutputFormat.GitHub;
            ScenarioInput input = new(shell);
            int problems = 0;
            foreach (string file in parsed.GetValue(files)!)
            {
                LoadedScenario scenario = laboratory.Load(
                    flags.SourceOf(parsed, file, input) with
                    {
                        Seed = parsed.GetValue(seed),
                    }
                );
                problems += scenario.ProblemCount;
                PrintResult(
                    shell,
                    file,
                    scenario,
                    isForGitHub,
                    parsed.GetValue(resolved),
                    parsed.GetValue(settings)
                );
            }

            return (int)(problems == 0 ? ExitCode.Held : ExitCode.WrongInput);
        });
    }

    private static void PrintResult(
        Shell shell,
        string file,
        LoadedScenario scenario,
        bool isForGitHub,
        bool isResolved,
        bool listsSettings
    )
    {
        foreach (string loaded in scenario.Extensions)
        {
            shell.Say($"loaded {loaded}");
        }

        scenario.PrintProblems(shell, isForGitHub);
        if (scenario.ProblemCount > 0)
        {
            return;
        }

        OutputEstimate.Warn(shell.Say, file, scenario, storage: default);
        if (isResolved)
        {
            shell.Out.Write(
                string.Join(
                    "---\n",
                    scenario.Runs.Select(run =>
                        FormatPercentileFits(run) + Redaction.WithReferences(ResolveWithDefaults(run))
                    )
                )
            );
        }

        if (listsSettings)
        {
            shell.Out.Write(SettingsTable.Of(file, scenario.Runs));
        }
        else if (!isResolved)
        {
            string found =
                scenario.Found.Count == 0 ? "no problems" : Figures.Some(scenario.Found.Count, "warning");
            shell.Out.Write($"{file}: {found}, {Figures.Some(scenario.Runs.Count, "run")}\n");
        }
    }

    private static string ResolveWithDefaults(PlannedRun run) =>
        run.Scenario is { } cell ? ResolvedDefaults.Write(cell) : run.Resolved;

    /// <summary>Returns YAML comments that describe the distributions fitted to percentiles.</summary>
    private static string FormatPercentileFits(PlannedRun run) =>
        string.Concat(PercentileFits.Of(run.Resolved).Select(fit => $"# {fit}\n"));
}
