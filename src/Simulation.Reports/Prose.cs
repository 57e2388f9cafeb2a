using System.Globalization;
using System.Text.RegularExpressions;

namespace Simulation.Reports;

/// <summary>
/// Formats checker explanations for display. It shortens nanosecond timestamps to the digits needed to
/// distinguish them.
/// </summary>
public static partial class Prose
{
    private const int DecimalsMin = 3;
    private const int DecimalsMax = 9;
    private const int MeasureDigits = 4;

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

    /// <summary>
    /// Truncates a measured value to four digits. It does not round, so 99.996% never appears as 100%.
    /// A duration keeps its unit, so that it matches the sentence that explains it.
    /// </summary>
    public static string Measure(string was)
    {
        if (
            was.EndsWith('s')
            && decimal.TryParse(was[..^1], CultureInfo.InvariantCulture, out decimal seconds)
        )
        {
            return Math.Round(seconds, 2, MidpointRounding.ToZero)
                    .ToString("0.##", CultureInfo.InvariantCulture) + "s";
        }

        return LongNumberRegex()
            .Replace(was, match =>
            {
                int point = match.Value.IndexOf('.', StringComparison.Ordinal);
                int zeros = match.Value[0] == '0' ? match.Value[(point + 1)..].TakeWhile(IsZero).Count() : 0;
                int whole = match.Value[0] == '0' ? 0 : point;
                int decimals = Math.Max(0, MeasureDigits - whole) + zeros;
                string cut = match.Value[..Math.Min(match.Value.Length, point + 1 + decimals)];
                return cut.TrimEnd('0').TrimEnd('.');
            });
    }

    /// <summary>Joins items as in <c>a, b and c</c>, and only counts those beyond a maximum.</summary>
    internal static string List(IEnumerable<string> items, int countMax = int.MaxValue)
    {
        string[] all = [.. items];
        all = all.Length - 1 > countMax ? [.. all[..countMax], $"{all.Length - countMax} more"] : all;
        return all.Length > 1 ? $"{string.Join(", ", all[..^1])} and {all[^1]}" : string.Concat(all);
    }

    private static bool IsZero(char digit) => digit == '0';

    private static string ShortenTime(string time, int decimals)
    {
        int unit = time.Length - time.Reverse().TakeWhile(char.IsAsciiLetter).Count();
        decimal value = decimal.Parse(time[..unit], CultureInfo.InvariantCulture);
        decimal rounded = Math.Round(value, decimals, MidpointRounding.ToZero);
        return rounded.ToString(CultureInfo.InvariantCulture) + time[unit..];
    }

    [GeneratedRegex(@"(?<!\d\.)(?<![\w,-])\d+\.\d{4,}(s|ms|us)\b")]
    private static partial Regex LongTimeRegex();

    [GeneratedRegex(@"(?<!\d\.)(?<![\w,$])\d+\.\d+")]
    private static partial Regex LongNumberRegex();
}
