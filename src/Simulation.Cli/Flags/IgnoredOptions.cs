using System.CommandLine;
using System.CommandLine.Parsing;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Reports;

namespace Simulation.Cli.Flags;

/// <summary>
/// Reports options that have no effect in the chosen mode. That is a warning, so that existing scripts keep working.
/// It is an error only if the command would otherwise answer a different question from the one that was asked.
/// </summary>
internal static class IgnoredOptions
{
    /// <summary>Applies the rules that depend only on the command line.</summary>
    /// <exception cref="CommandFailure">An option has no effect.</exception>
    public static void Check(ParseResult parsed, Shell shell)
    {
        if (ValueOf(parsed, "--color") == "always" && ValueOf(parsed, "-o") is { } form and not "human")
        {
            Warn(parsed, shell, $"with -o {form}", "--color");
        }

        if (IsGiven(parsed, "--no-report"))
        {
            Warn(parsed, shell, "with --no-report", "--out", "--store");
            if (ValueOf(parsed, "--events") != "none")
            {
                Warn(parsed, shell, "with --no-report", "--events");
            }
        }

        if (ValueOf(parsed, "-o") == "json")
        {
            Warn(parsed, shell, "with -o json", "--quiet");
            Warn(parsed, shell, "with -o json; use --at to get the records as JSON", "--step");
        }

        CheckCommand(parsed, shell);
    }

    private static void CheckCommand(ParseResult parsed, Shell shell)
    {
        switch (parsed.CommandResult.Command.Name)
        {
            case "compare":
                CheckCompare(parsed, shell);
                break;
            case "replay" when IsGiven(parsed, "--at"):
                Warn(parsed, shell, "with --at, which means the same", "--until");
                break;
            case "export" when ValueOf(parsed, "--to") == "shiviz":
                Warn(parsed, shell, "with --to shiviz, which exports all messages", "--workload");
                break;
            case "real" when IsGiven(parsed, "--heal"):
                string[] given = [.. GivenOptions(parsed.CommandResult).Select(one => one.Option.Name)];
                Warn(
                    parsed,
                    shell,
                    "with --heal",
                    [.. given.Except(["--heal", "--out", .. GlobalFlags.Names])]
                );
                break;
            case "sweep" when IsGiven(parsed, "--only-coordinate"):
                Warn(parsed, shell, "with --only-coordinate; pass it to the workers", "--jobs", "--isolate");
                break;
            case "shrink" when ValueOf(parsed, "--file") == "-":
                Reject(
                    parsed,
                    "cannot be combined with --file -, which prints only the scenario",
                    "-o",
                    "--html"
                );
                break;
            case "list":
                CheckList(parsed, shell);
                break;
            case "bench" or "models":
                CheckBench(parsed, shell);
                break;
        }
    }

    /// <summary>Fails with the option's name followed by the reason, if the user gave one of the options.</summary>
    /// <exception cref="CommandFailure">One of the options was given.</exception>
    public static void Reject(ParseResult parsed, string reason, params string[] names)
    {
        if (Array.Find(names, name => IsGiven(parsed, name)) is { } given)
        {
            throw new CommandFailure(ExitCode.WrongCommand, $"{given} {reason}");
        }
    }

    /// <summary>Prints a warning for each of the options that the user gave.</summary>
    public static void Warn(ParseResult parsed, Shell shell, string reason, params string[] names)
    {
        foreach (string name in names.Where(name => IsGiven(parsed, name)))
        {
            shell.Say($"warning: {name} has no effect {reason}");
        }
    }

    private static void CheckCompare(ParseResult parsed, Shell shell)
    {
        if (ValueOf(parsed, "--by") != "world")
        {
            Reject(parsed, "applies only with --by world", "--on");
            Warn(parsed, shell, "without --by world", "--allow-remote", "--skip-impossible");
        }
        else
        {
            Reject(parsed, "does not apply with --by world, whose runs take real time", "--time-limit");
            Warn(parsed, shell, "with --by world, which executes one run at a time", "--jobs");
        }

        if (ValueOf(parsed, "-o") == "junit" && !IsGiven(parsed, "--fail-on"))
        {
            Reject(parsed, "junit needs --fail-on, whose rules are the test cases", "-o");
        }
    }

    private static void CheckList(ParseResult parsed, Shell shell)
    {
        string? what = parsed.GetValue<string?>("WHAT");
        if (IsGiven(parsed, "--reference"))
        {
            Warn(parsed, shell, "with --reference, which writes Markdown files", "-o");
            if (what is not null)
            {
                shell.Say($"warning: '{what}' has no effect with --reference, which writes all catalogues");
            }
        }

        if (what is "runs" or "scenarios")
        {
            Warn(parsed, shell, $"on 'list {what}'", "--extension");
        }

        if (what != "runs")
        {
            Warn(parsed, shell, "except on 'list runs'", "--out");
        }
    }

    private static void CheckBench(ParseResult parsed, Shell shell)
    {
        if (
            parsed.CommandResult.Parent is CommandResult { Command.Name: "bench" } bench
            && GivenOptions(bench)
                .FirstOrDefault(one => !GlobalFlags.Names.Contains(one.Option.Name, StringComparer.Ordinal))
                is { } misplaced
        )
        {
            shell.Say(
                $"warning: {misplaced.Option.Name} has no effect before 'models'; move it after 'models'"
            );
        }

        if (ValueOf(parsed, "-o") is "json" or "md" && !IsGiven(parsed, "--fail-on"))
        {
            Warn(parsed, shell, "without --fail-on, -o human or -o plain", "--baseline");
        }

        if (
            Find(parsed, "--beside") is { Tokens: { Count: > 1 } names }
            && names.Any(name => name.Value == "none")
        )
        {
            shell.Say("warning: --beside none has no effect together with other simulators");
        }
    }

    private static bool IsGiven(ParseResult parsed, string name) => Find(parsed, name) is not null;

    private static string? ValueOf(ParseResult parsed, string name) =>
        Find(parsed, name)?.Tokens is [var token] ? token.Value : null;

    private static OptionResult? Find(ParseResult parsed, string name) =>
        GivenOptions(parsed.CommandResult).FirstOrDefault(result => result.Option.Name == name);

    private static IEnumerable<OptionResult> GivenOptions(CommandResult command) =>
        command.Children.OfType<OptionResult>().Where(result => !result.Implicit);
}
