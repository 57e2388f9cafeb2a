using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;
using Simulation.Kernel.Options;

namespace Simulation.Platform.Monitoring.Queries;

/// <summary>Compiles and caches the regular expressions of label matchers.</summary>
/// <remarks>As in Prometheus, a pattern must match the whole value, and matching takes linear time.</remarks>
internal sealed class LabelPatterns
{
    private const RegexOptions Options =
        RegexOptions.NonBacktracking | RegexOptions.Singleline | RegexOptions.CultureInvariant;

    private readonly Dictionary<string, (Regex? Regex, string? Error)> _compiledPatterns = new(
        StringComparer.Ordinal
    );

    /// <summary>Compiles a pattern, or returns false and the reason why it is refused.</summary>
    public bool TryCompile(
        string pattern,
        [NotNullWhen(true)] out Regex? regex,
        [NotNullWhen(false)] out string? error
    )
    {
        if (!_compiledPatterns.TryGetValue(pattern, out (Regex? Regex, string? Error) result))
        {
            result =
                pattern.Length > QueryLimits.PatternLengthMax
                    ? (
                        null,
                        $"the regular expression is longer than {QueryLimits.PatternLengthMax} characters"
                    )
                : _compiledPatterns.Count >= QueryLimits.PatternsMax
                    ? (
                        null,
                        $"the queries use more than {QueryLimits.PatternsMax} different regular expressions"
                    )
                : Compile(pattern);
            _compiledPatterns.Add(pattern, result);
        }

        (regex, error) = result;
        return regex is not null;
    }

    private static (Regex?, string?) Compile(string pattern)
    {
        // .NET would read a POSIX class as a list of characters, and spells named groups differently.
        if (
            pattern.Contains("[:", StringComparison.Ordinal)
            && pattern.Contains(":]", StringComparison.Ordinal)
        )
        {
            return (null, "POSIX character classes such as [[:alpha:]] are not supported");
        }

        pattern = pattern.Replace("(?P<", "(?<", StringComparison.Ordinal);
        try
        {
            // The pattern is first parsed alone, because the enclosing group would balance "a)|(b".
            _ = new Regex(pattern, RegexOptions.None, Regex.InfiniteMatchTimeout);
            return (new Regex($@"\A(?:{pattern})\z", Options, Regex.InfiniteMatchTimeout), null);
        }
        catch (RegexParseException invalid)
        {
            string reason = KebabCase.Of(invalid.Error.ToString()).Replace('-', ' ');
            return (null, $"invalid regular expression: {reason}");
        }
        catch (NotSupportedException)
        {
            return (
                null,
                "the regular expression uses a backreference, a lookaround or too many repetitions"
            );
        }
    }
}
