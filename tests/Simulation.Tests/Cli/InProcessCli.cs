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
        using Shell shell = CreateShell(output, error, input);
        int exit = CommandLine.Run(words, shell, createLaboratory(shell));
        return (exit, output.ToString(), error.ToString());
    }

    /// <summary>Creates a shell that is no terminal, and has no environment variables.</summary>
    public static Shell CreateShell(
        TextWriter output,
        TextWriter error,
        TextReader? input = null,
        int? width = null
    ) =>
        new()
        {
            Out = output,
            Error = error,
            In = input ?? TextReader.Null,
            IsTerminal = false,
            HasProgress = false,
            Variable = _ => null,
            DeterminismProblems = [],
            Width = width,
        };
}
