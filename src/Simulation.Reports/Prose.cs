using System.Globalization;
using System.Text.RegularExpressions;

namespace Simulation.Reports;

/// <summary>
/// Formats checker explanations for display. It shortens nanosecond timestamps to the digits needed to
/// distinguish them.
/// </summary>
internal static partial class Prose
{
    private const int DecimalsMin = 3;
    private const int DecimalsMax = 9;

    /// <summary>Shortens the times in a sentence, capitalizes it unless a name starts it, and adds a period.</summary>
    public static string Sentence(string text)
    {
        string words = WithShortTimes(text.Trim());
        if (words.Length == 0)
        {
            return words;
        }

        int end = words.IndexOf(' ', StringComparison.Ordinal);
        bool beginsWithWord =
            end > 0 && words[..end].All(char.IsAsciiLetter) && words[..end] is not ("rpo" or "rto");
        string first = beginsWithWord ? char.ToUpperInvariant(words[0]) + words[1..] : words;
        return first[^1] is '.' or '!' or '?' or ':' ? first : first + ".";
    }

    /// <summary>Shortens times to the fewest decimals that keep them distinct, but at least three.</summary>
    public static string WithShortTimes(string text)
    {
        List<string> times = [.. LongTimeRegex().Matches(text).Select(match => match.Value).Distinct()];
        if (times.Count == 0)
        {
            return text;
        }

        int decimals = DecimalsMin;
        while (
            decimals < DecimalsMax
            && times.Select(time => ShortenTime(time, decimals)).Distinct().Count() < times.Count
        )
        {
            decimals++;
        }

        return LongTimeRegex().Replace(text, match => ShortenTime(match.Value, decimals));
    }

    /// <summary>Joins items as in <c>a, b and c</c>, and only counts those beyond a maximum.</summary>
    internal static string List(IEnumerable<string> items, int countMax = int.MaxValue)
    {
        string[] all = [.. items];
        all = all.Length - 1 > countMax ? [.. all[..countMax], $"{all.Length - countMax} more"] : all;
        return all.Length > 1 ? $"{string.Join(", ", all[..^1])} and {all[^1]}" : string.Concat(all);
    }

    private static string ShortenTime(string time, int decimals)
    {
        int unit = time.Length - time.Reverse().TakeWhile(char.IsAsciiLetter).Count();
        decimal value = decimal.Parse(time[..unit], CultureInfo.InvariantCulture);
        decimal rounded = Math.Round(value, decimals, MidpointRounding.ToZero);
        return rounded.ToString(CultureInfo.InvariantCulture) + time[unit..];
    }

    [GeneratedRegex(@"(?<!\d\.)(?<![\w,-])\d+\.\d{4,}(s|ms|us)\b")]
    private static partial Regex LongTimeRegex();
}
