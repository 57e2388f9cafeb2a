using Simulation.Kernel.Time;
using Simulation.Results.Problems;
using Simulation.Scenarios.Running;

namespace Simulation.Reports;

/// <summary>Builds the commands that simlab prints for the user to copy.</summary>
internal static class PrintedCommand
{
    /// <summary>The results folder that commands use without <c>--out</c>.</summary>
    public const string DefaultRoot = "results";

    /// <summary>Returns a simlab command with the given arguments.</summary>
    public static string Of(params IEnumerable<string> words) => "simlab " + Arguments(words);

    /// <summary>
    /// Quotes arguments for a shell. A value with a secret becomes a variable, as in <c>pw="${SECRET_PW:?}"</c>, so
    /// the shell refuses the command until the user sets it.
    /// </summary>
    public static string Arguments(params IEnumerable<string> words)
    {
        string[] all = [.. words];
        Redaction.RegisterArguments(all);
        return string.Join(
            ' ',
            all.Select(
                (word, index) =>
                    Redaction.IsSensitive(word) || SecretReferences.VariablesIn(word).Any()
                        ? WithVariable(word, index == 0 ? "" : all[index - 1])
                        : ShellArgument.Quote(word)
            )
        );
    }

    /// <summary>Returns the command that replays a stored run.</summary>
    /// <param name="root">The root of all results, or null to leave it out.</param>
    /// <param name="at">The time at which to stop, or null for the end.</param>
    public static string Replay(RunResult run, string? root, SimTime? at = null, params string[] options) =>
        Of(["replay", run.Id, .. Option("--at", at?.ToString()), .. options, .. Out(root)]);

    /// <summary>Returns the arguments that select a results folder, which are none for the default one.</summary>
    public static string[] Out(string? root) => Option("--out", root == DefaultRoot ? null : root);

    /// <summary>Returns an option with its value, or nothing if the value is null.</summary>
    public static string[] Option(string name, string? value) => value is null ? [] : [name, value];

    private static string WithVariable(string word, string previous)
    {
        int nameCount =
            word.StartsWith("--set=", StringComparison.Ordinal) ? 2
            : word.StartsWith('-') || previous == "--set" ? 1
            : 0;
        string[] names = word.Split('=', nameCount + 1)[..^1];
        string variable = SecretReferences.VariableOf(names.LastOrDefault(previous));
        return string.Concat(names.Select(name => ShellArgument.Quote(name) + "="))
            + $"\"${{{variable}:?}}\"";
    }
}
