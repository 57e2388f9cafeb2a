using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Simulation.Results.Problems;

/// <summary>
/// The references that stored files have in place of secrets. <c>$(SECRET_PASSWORD)</c> stands for the value of that
/// environment variable.
/// </summary>
internal static partial class SecretReferences
{
    private const string Prefix = "SECRET_";

    private static ImmutableSortedDictionary<string, string> _variables = ImmutableSortedDictionary.Create<
        string,
        string
    >(StringComparer.Ordinal);

    /// <summary>Returns the environment variable for a parameter, flag or setting.</summary>
    public static string VariableOf(string label) =>
        Prefix
        + string.Concat(
            label
                .TrimStart('-')
                .Select(letter => char.IsAsciiLetterOrDigit(letter) ? char.ToUpperInvariant(letter) : '_')
        );

    /// <summary>Gives a secret the variable of its first label, with a number if another secret has that one.</summary>
    public static void Name(string label, string secret)
    {
        string usual = VariableOf(label.Length == 0 ? "value" : label);
        ImmutableInterlocked.Update(ref _variables, all =>
            all.ContainsKey(secret)
                ? all
                : all.Add(
                    secret,
                    Enumerable
                        .InfiniteSequence(1, 1)
                        .Select(number => number == 1 ? usual : $"{usual}_{number}")
                        .First(variable => !all.ContainsValue(variable))
                )
        );
    }

    /// <summary>Returns the reference to a secret that has a <see cref="Name"/>.</summary>
    public static string To(string secret) => $"$({_variables[secret]})";

    /// <summary>Lets this process and its children resolve the references in a text.</summary>
    public static void Export(string text)
    {
        HashSet<string> used = [.. VariablesIn(text)];
        foreach ((string secret, string variable) in _variables.Where(one => used.Contains(one.Value)))
        {
            Environment.SetEnvironmentVariable(variable, secret);
        }
    }

    /// <summary>Returns the variables that a text refers to.</summary>
    public static IEnumerable<string> VariablesIn(string text) =>
        Reference().Matches(text).Select(match => match.Groups["variable"].Value);

    /// <summary>Replaces the references whose variables are set.</summary>
    public static string Resolve(string text) =>
        Reference()
            .Replace(text, match =>
            {
                string variable = match.Groups["variable"].Value;
                if (Environment.GetEnvironmentVariable(variable) is not { Length: > 0 } secret)
                {
                    return match.Value;
                }

                ImmutableInterlocked.Update(ref _variables, all => all.SetItem(secret.Trim(), variable));
                Redaction.Register(variable[Prefix.Length..], secret);
                return secret;
            });

    [GeneratedRegex(@"\$\((?<variable>SECRET_[A-Z0-9_]+)\)")]
    private static partial Regex Reference();
}
