using Simulation.Cli.Invocation;
using Simulation.Components.Scripts;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Results.Problems;

namespace Simulation.Cli.Lab;

/// <summary>Prints the diagnostics of a loaded scenario.</summary>
internal static class ProblemPrinter
{
    /// <summary>Prints all errors and warnings to standard error.</summary>
    public static void PrintProblems(this LoadedScenario scenario, Shell shell, bool isForGitHub = false)
    {
        string text = scenario.Problems(isForGitHub);
        if (text.Length > 0)
        {
            shell.Say(text);
        }
    }

    /// <summary>Formats problems with their source lines, in which secrets are masked.</summary>
    /// <param name="problems">The problems, in display order.</param>
    /// <param name="textOf">Returns a file's text, or null if it is not available.</param>
    public static string Render(IReadOnlyList<Problem> problems, Func<string, string?> textOf) =>
        ProblemRenderer.Render(problems, textOf, Redaction.MaskSourceLine);

    /// <summary>Formats a mistake that a script made at run time like one that validation finds.</summary>
    /// <param name="label">The matrix values and seed of the run.</param>
    public static ScriptMistake Describe(
        ScriptException cause,
        string label,
        SimTime? at,
        IReadOnlyList<string>? runArguments
    )
    {
        (ScriptText script, ScriptSite site) = (cause.Script, cause.Site);
        (string message, string? suggestion) = Suggestion.Split(cause.Problem);
        Problem problem = new(
            new SourceSpan(script.File, site.Line, site.Column, 1),
            ProblemCode.Script,
            ProblemSeverity.Error,
            message,
            suggestion
        );
        string line = script.Text.Split('\n').ElementAtOrDefault(site.Line - script.FirstLine) ?? "";
        return new ScriptMistake($"{cause.Message}. The line is: {line.Trim()}", cause)
        {
            Position = script.Describe(site),
            Report =
                ProblemRenderer.RenderOne(
                    problem,
                    new string(' ', script.Indent) + Redaction.MaskSourceLine(line)
                ) + $"The script stopped the run ({label}){(at is null ? "" : $" at {at}")}.",
            At = at,
            RunArguments = runArguments,
        };
    }
}
