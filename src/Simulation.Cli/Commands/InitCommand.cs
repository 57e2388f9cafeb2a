using System.CommandLine;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>Sets up a folder with two scenarios and a .gitignore for results.</summary>
internal sealed class InitCommand : Command
{
    private static readonly string[] StarterScenarios = ["hello-partition", "swarm"];

    public InitCommand(Shell shell, ILaboratory laboratory)
        : base("init", "Set up a folder with two scenarios, their JSON Schema and a .gitignore for results.")
    {
        Option<string> folder = new("--folder")
        {
            Description = "The folder to set up.",
            HelpName = "DIR",
            DefaultValueFactory = _ => ".",
        };
        Add(folder);
        SetAction(parsed =>
        {
            string home = parsed.GetValue(folder)!;
            Output.FileOutput.WriteTo(home, () => Directory.CreateDirectory(Path.Combine(home, "scenarios")));
            foreach (string name in StarterScenarios)
            {
                WriteIfMissing(shell, Path.Combine(home, "scenarios", name + ".yaml"), path =>
                    ScenarioTemplate.Write(shell, laboratory, name, path)
                );
            }

            WriteIfMissing(shell, Path.Combine(home, ".gitignore"), path =>
                CommandFailure.Write(path, "/results/\n")
            );
            return (int)ExitCode.Held;
        });
    }

    private static void WriteIfMissing(Shell shell, string path, Action<string> write)
    {
        if (File.Exists(path))
        {
            shell.Say($"kept {path}");
            return;
        }

        write(path);
        shell.Say($"wrote {path}");
    }
}
