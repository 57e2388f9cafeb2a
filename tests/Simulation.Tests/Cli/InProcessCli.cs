using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;

namespace Simulation.Tests.Cli;

/// <summary>Runs a command in the test's process, with a scenario on standard input.</summary>
internal static class InProcessCli
{
    public static (int Exit, string Output, string Error) Run(string scenario, params string[] words) =>
        Run(scenario, _ => Laboratory.Create(), words);

    public static (int Exit, string Output, string Error) Run(
        string scenario,
        Func<Shell, ILaboratory> createLaboratory,
        string[] words
    )
    {
        using StringWriter output = new();
        using StringWriter error = new();
        using StringReader input = new($"scenario: v1\nname: test\n{scenario}");
        using Shell shell = new()
        {
            Out = output,
            Error = error,
            In = input,
            IsTerminal = false,
            HasProgress = false,
            Variable = _ => null,
        };
        int exit = CommandLine.Run(words, shell, createLaboratory(shell));
        return (exit, output.ToString(), error.ToString());
    }
}
