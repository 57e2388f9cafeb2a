using System.CommandLine;
using System.Text.Json;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>
/// The child process of <c>shrink</c>. It reads one scenario per line and replies with one line of JSON.
/// </summary>
internal sealed class TryCommand : Command
{
    public TryCommand(Shell shell, ILaboratory laboratory)
        : base("try", "Run candidate scenarios for 'shrink', which starts this command itself.")
    {
        Hidden = true;
        SetAction(_ =>
        {
            while (shell.In.ReadLine() is { } line)
            {
                string text = JsonSerializer.Deserialize(line, TriedJson.Default.String)!;
                Tried? tried = Tried.Run(laboratory, text, () => shell.IsInterrupted);
                shell.Out.WriteLine(
                    tried is null ? "null" : JsonSerializer.Serialize(tried, TriedJson.Default.Tried)
                );
                shell.Out.Flush();
            }

            return (int)ExitCode.Held;
        });
    }
}
