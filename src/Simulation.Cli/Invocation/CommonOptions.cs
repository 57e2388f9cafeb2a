using System.CommandLine;
using System.Globalization;
using Simulation.Experiments.Invocation;
using Simulation.Kernel.Time;
using Simulation.Reports;

namespace Simulation.Cli.Invocation;

/// <summary>Creates the options and arguments that several commands share.</summary>
internal static class CommonOptions
{
    public static Argument<string[]> FilesArgument(string summary)
    {
        Argument<string[]> files = new("FILES")
        {
            Description = summary,
            Arity = ArgumentArity.OneOrMore,
            CustomParser = result => [.. result.Tokens.SelectMany(token => FilePatterns.Expand(token.Value))],
        };
        files.Validators.Add(UsageErrors.RejectOptions);
        return files;
    }

    public static Argument<string> WordArgument(string name, string summary)
    {
        Argument<string> word = new(name) { Description = summary };
        word.Validators.Add(UsageErrors.RejectOptions);
        return word;
    }

    public static Option<ulong?> SeedOption() =>
        new("--seed")
        {
            Description = "Use this seed instead of the scenario's, including any seeds in its matrix.",
            HelpName = "N",
            CustomParser = result =>
            {
                string text = result.Tokens[0].Value;
                if (ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong seed))
                {
                    return seed;
                }

                result.AddError($"--seed takes an integer from 0 to {ulong.MaxValue}, not '{text}'");
                return null;
            },
        };

    public static Option<string[]> ExtensionOption() =>
        new("--extension")
        {
            Description =
                "Load custom components, workloads, faults, models and checkers from this assembly. "
                + "Can be repeated.",
            HelpName = "FILE",
            DefaultValueFactory = _ => [],
        };

    /// <summary>The default results folder.</summary>
    public const string DefaultResultsFolder = PrintedCommand.DefaultRoot;

    public static Option<string> OutOption() =>
        new("--out")
        {
            Description = "The folder in which results are stored.",
            HelpName = "DIR",
            DefaultValueFactory = _ => DefaultResultsFolder,
        };

    public static Option<string?> FormatOption(params string[] forms)
    {
        Option<string?> form = new("-o", "--output")
        {
            Description = $"The output format: {string.Join(", ", forms)}. Default: text for the terminal.",
            HelpName = "FORM",
        };
        form.AcceptOnly(forms);
        return form;
    }

    public static Option<string?> FileOption(string defaultName) =>
        new("--file")
        {
            Description = $"The file to write, or - for standard output. Default: {defaultName}.",
            HelpName = "FILE",
        };

    public static Option<string> ColorOption()
    {
        Option<string> color = new("--color")
        {
            Description =
                "When to use colour: auto, always or never. Auto uses it in a terminal unless NO_COLOR "
                + "is set.",
            HelpName = "WHEN",
            DefaultValueFactory = _ => "auto",
        };
        color.AcceptOnly("auto", "always", "never");
        return color;
    }

    public static Option<bool> Flag(string name, string summary, params string[] aliases) =>
        new(name, aliases) { Description = summary };

    /// <summary>Rejects values below 1.</summary>
    public static void RequirePositive<T>(this Option<T> option) =>
        option.Validators.Add(result =>
        {
            if (
                result.Tokens.Count == 1
                && int.TryParse(result.Tokens[0].Value, out int number)
                && number < 1
            )
            {
                result.AddError($"{option.Name} must be at least 1");
            }
        });

    /// <summary>Restricts an option to the given values and offers them as completions.</summary>
    public static void AcceptOnly<T>(this Option<T> option, params string[] words)
    {
        option.CompletionSources.Add(words);
        option.Validators.Add(result =>
        {
            foreach (string word in result.Tokens.Select(token => token.Value).Except(words))
            {
                string all = string.Join(", ", words);
                string optionName = result.IdentifierToken?.Value ?? option.Name;
                string? suggestion = Likeness.Nearest(word, words);
                result.AddError(
                    $"{optionName} must be one of {all}, not '{word}'"
                        + (suggestion is null ? "" : $", did you mean {suggestion}?")
                );
            }
        });
    }

    /// <summary>Creates an option that takes a duration or a simulated time.</summary>
    public static Option<SimDuration?> DurationOption(string name, string summary, string placeholder) =>
        new(name)
        {
            Description = summary,
            HelpName = placeholder,
            CustomParser = result =>
            {
                string text = result.Tokens[0].Value;
                if (Lengths.Parse(text) is { } length)
                {
                    return length;
                }

                result.AddError(
                    $"{name} takes a duration with a unit, such as 60s, 500ms or 2m, not '{text}'"
                );
                return null;
            },
        };

    /// <summary>Creates an option whose parser returns null for a value that is not as expected.</summary>
    public static Option<double?> QuantityOption(
        string name,
        string placeholder,
        string description,
        string expected,
        Func<string, double?> parse
    ) =>
        new(name)
        {
            Description = description,
            HelpName = placeholder,
            CustomParser = result =>
            {
                double? value = parse(result.Tokens[0].Value);
                if (value is null)
                {
                    result.AddError($"{name} takes {expected}, not '{result.Tokens[0].Value}'");
                }

                return value;
            },
        };
}
