using System.CommandLine;
using System.CommandLine.Parsing;
using Simulation.Experiments.Invocation;
using Simulation.Reports;

namespace Simulation.Cli.Invocation;

/// <summary>Formats command-line usage errors, with suggestions.</summary>
internal static class UsageErrors
{
    public static string Explain(ParseResult parsed)
    {
        Command command = parsed.CommandResult.Command;
        List<string> lines = [];
        List<string> unknown = [.. parsed.UnmatchedTokens, .. OptionsParsedAsArguments(parsed)];
        foreach (string word in unknown.Distinct(StringComparer.Ordinal))
        {
            lines.Add(UnknownTokenMessage(word, command));
        }

        lines.AddRange(
            MissingArguments(parsed.CommandResult).Select(name => $"simlab: {command.Name} needs {name}")
        );
        if (lines.Count == 0)
        {
            lines.AddRange(parsed.Errors.Select(error => $"simlab: {error.Message}").Distinct());
        }

        if (command is { Name: "models" or "bench" } && unknown.Find(IsScenario) is { } scenario)
        {
            lines.Add(
                "to find the highest load that a scenario sustains, run '"
                    + $"{PrintedCommand.Of("capacity", scenario)}'"
            );
            lines.Add(
                "to compare levels on its topology, run '"
                    + $"{PrintedCommand.Of("bench", "models", "--topology", scenario)}'"
            );
        }

        lines.Add($"run '{FullNameOf(parsed.CommandResult)} --help' for usage");
        return string.Join('\n', lines);
    }

    private static bool IsScenario(string word) =>
        Path.GetExtension(word) is ".yaml" or ".yml" || BundledScenarios.Exists(word);

    private static string FullNameOf(CommandResult result) =>
        result.Parent is CommandResult parent ? $"{FullNameOf(parent)} {result.Command.Name}" : "simlab";

    /// <summary>Rejects an argument value that looks like a mistyped option.</summary>
    public static void RejectOptions(ArgumentResult result)
    {
        foreach (Token token in result.Tokens.Where(token => IsOption(token.Value)))
        {
            result.AddError($"{token.Value} is not an option");
        }
    }

    private static IEnumerable<string> MissingArguments(CommandResult result)
    {
        IEnumerable<string> arguments = result
            .Command.Arguments.Where(argument =>
                argument.Arity.MinimumNumberOfValues > 0
                && !argument.HasDefaultValue
                && result.GetResult(argument) is not { Tokens.Count: > 0 }
            )
            .Select(argument => argument.Name);
        IEnumerable<string> options = result
            .Command.Options.Where(option =>
                option.Required && result.GetResult(option) is not { Implicit: false }
            )
            .Select(option => option.Name);
        return arguments.Concat(options);
    }

    private static IEnumerable<string> OptionsParsedAsArguments(ParseResult parsed) =>
        parsed
            .CommandResult.Children.OfType<ArgumentResult>()
            .SelectMany(result => result.Tokens)
            .Select(token => token.Value)
            .Where(IsOption);

    private static bool IsOption(string word) => word.Length > 1 && word.StartsWith('-');

    private static string UnknownTokenMessage(string word, Command command)
    {
        string bare = word.Split('=')[0];
        if (IsOption(word))
        {
            string? option = Likeness.Nearest(
                bare,
                command.Options.SelectMany(known => known.Aliases.Append(known.Name))
            );
            string advice =
                bare == "--yes" ? ", which needs no confirmation: remove it" : FormatSuggestion(option);
            return $"simlab: {bare} is not an option of {command.Name}{advice}";
        }

        if (command is RootCommand)
        {
            string? verb =
                word == "help"
                    ? "--help"
                    : Likeness.Nearest(word, command.Subcommands.Select(known => known.Name));
            return $"simlab: '{word}' is not a command{FormatSuggestion(verb)}";
        }

        return $"simlab: {command.Name} does not take '{word}'";
    }

    private static string FormatSuggestion(string? nearest) =>
        nearest is null ? "" : $", did you mean {nearest}?";
}
