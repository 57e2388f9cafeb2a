using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Components.Scripts;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>Prints the JSON Schema of scenario files or the types of a script, for editors.</summary>
internal sealed class SchemaCommand : Command
{
    private const string HelpText = """
        Print the JSON Schema of scenario files, or the TypeScript declarations of a scenario's script, for editors.

        Examples:
          simlab schema > scenario.v1.schema.json
          simlab schema script sale.yaml > simlab.d.ts
        """;

    public SchemaCommand(Shell shell, ILaboratory laboratory)
        : base("schema", HelpText)
    {
        Argument<string> what = CommonOptions.WordArgument(
            "WHAT",
            "The schema to print: scenario or script."
        );
        what.DefaultValueFactory = _ => "scenario";
        what.AcceptOnlyFromAmong("scenario", "script");
        Argument<string> file = CommonOptions.WordArgument(
            "FILE",
            "The scenario whose script gets the declarations."
        );
        file.Arity = ArgumentArity.ZeroOrOne;
        Option<string[]> extension = CommonOptions.ExtensionOption();
        Add(what);
        Add(file.WithScenarioNames());
        Add(extension);
        SetAction(parsed =>
        {
            string[] extensions = parsed.GetValue(extension)!;
            string text = (parsed.GetValue(what), parsed.GetValue(file)) switch
            {
                ("scenario", null) => laboratory.With(extensions).Schema,
                ("script", { } path) => TypingsOf(
                    shell,
                    laboratory,
                    new ScenarioSource
                    {
                        Path = path,
                        Text = new ScenarioInput(shell).ReadText(path),
                        Extensions = extensions,
                    }
                ),
                _ => throw new CommandFailure(
                    ExitCode.WrongCommand,
                    "write 'simlab schema' without a file, or 'simlab schema script SCENARIO.yaml'"
                ),
            };
            shell.Out.Write(text.TrimEnd('\n') + "\n");
            return 0;
        });
    }

    /// <summary>Returns the declarations of a scenario's script, with every call that any design supports.</summary>
    public static string TypingsOf(Shell shell, ILaboratory laboratory, ScenarioSource source)
    {
        if (source.Path.EndsWith(".js", StringComparison.Ordinal))
        {
            throw new CommandFailure(
                ExitCode.WrongCommand,
                $"{source.Path} is a script; name the scenario that uses it"
            );
        }

        LoadedScenario scenario = laboratory.Load(
            source with
            {
                ExtensionsRefused = null,
                IsLargeMeant = true,
            }
        );
        ScriptPlan[] plans = [.. scenario.Runs.Select(run => run.Scenario?.Script).OfType<ScriptPlan>()];
        if (plans.Length == 0)
        {
            scenario.PrintProblems(shell);
            throw new CommandFailure(
                ExitCode.WrongInput,
                scenario.ProblemCount > 0
                    ? "the declarations need a valid scenario"
                    : $"{source.Path} has no 'script'; start with 'simlab new script'"
            );
        }

        IEnumerable<ScriptComponent> components =
            from component in plans.SelectMany(plan => plan.Components)
            group component by component.Name into same
            select new ScriptComponent(
                same.Key,
                [.. same.SelectMany(one => one.Endpoints).Distinct(StringComparer.Ordinal)]
            )
            {
                AddReturnsValue = same.Any(one => one.AddReturnsValue),
                FindRefusal = (method, options) =>
                    same.Any(one => one.FindRefusal(method, options) is null)
                        ? null
                        : same.First().FindRefusal(method, options),
            };
        return plans[0].Script.TypingsFor(plans[0] with { Components = [.. components] });
    }
}
