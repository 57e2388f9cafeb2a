using System.CommandLine;
using Simulation.Reports;

namespace Simulation.Cli.Invocation;

/// <summary>Formats the user's command line, for messages that suggest a variant of it.</summary>
internal static class CommandText
{
    /// <summary>Returns the command line without some options and their values.</summary>
    public static string Without(ParseResult parsed, params string[] options)
    {
        List<string> words = [.. parsed.Tokens.Select(token => token.Value)];
        IEnumerable<string> kept = words.Where(
            (word, index) => !options.Contains(word) && (index == 0 || !options.Contains(words[index - 1]))
        );
        return PrintedCommand.Of(kept);
    }
}
