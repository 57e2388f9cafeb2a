using System.Globalization;
using Simulation.Kernel.Quantities;

namespace Simulation.Language.Format;

/// <summary>The rate of a rare event, such as <c>2/year</c>.</summary>
/// <param name="PerYear">The mean number of events in a year of 365 days.</param>
public readonly record struct YearlyRate(decimal PerYear)
{
    /// <summary>The duration of a year, in seconds.</summary>
    public const int YearSeconds = 365 * 86_400;

    private const decimal NumberMax = 1_000_000_000;

    /// <summary>The periods, and how many of each a year has.</summary>
    private static readonly (string Unit, decimal Size)[] Periods =
    [
        .. Named(0.1m, "decade", "decades"),
        .. Named(1, "y", "yr", "yrs", "year", "years", "annum"),
        .. Named(4, "quarter", "quarters"),
        .. Named(12, "mo", "month", "months"),
        .. Named(365m / 7, "w", "wk", "week", "weeks"),
        .. Named(365, "d", "day", "days"),
        .. Named(365 * 24, "h", "hr", "hour", "hours"),
    ];

    /// <summary>The words that people write, and their equivalents in the form <c>COUNT/PERIOD</c>.</summary>
    private static readonly Dictionary<string, string> Words = new(StringComparer.Ordinal)
    {
        ["once"] = "1",
        ["twice"] = "2",
        ["times"] = "",
        ["per"] = "/",
        ["a"] = "/",
        ["an"] = "/",
        ["in"] = "/",
        ["every"] = "/",
        ["never"] = "0/year",
        ["yearly"] = "1/year",
        ["annually"] = "1/year",
        ["quarterly"] = "1/quarter",
        ["monthly"] = "1/month",
        ["weekly"] = "1/week",
        ["daily"] = "1/day",
    };

    /// <summary>Formats the rate as in a scenario file.</summary>
    public override string ToString() =>
        PerYear.ToString(PerYear < 1 ? "0.######" : "0.##", CultureInfo.InvariantCulture) + "/year";

    /// <summary>Parses forms such as <c>2/year</c>, <c>1/5y</c>, <c>3%/yr</c> and <c>once a month</c>.</summary>
    internal static bool Try(string text, out YearlyRate value, out string problem)
    {
        value = default;
        string plain = string.Join(
            ' ',
            text.ToLowerInvariant()
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(word => Words.GetValueOrDefault(word, word))
        );
        if (
            plain.Split('/', StringSplitOptions.TrimEntries) is [string count, string period]
            && CountOf(count.Length == 0 && !text.Contains('/', StringComparison.Ordinal) ? "1" : count)
                is { } events
            && PeriodsPerYear(period) is { } periods
        )
        {
            (value, problem) = (new YearlyRate(events * periods), "");
            return true;
        }

        problem =
            QuantityText.TryNumber(text, out decimal number) && number >= 0
                ? $"write {text}/year or {text}/month"
            : MeasureText.WithoutComma(text) is { } fixedText && Try(fixedText, out _, out _)
                ? $"write {fixedText}"
            : plain.EndsWith("/m", StringComparison.Ordinal)
                ? $"write {plain}onth, because m means minutes elsewhere"
            : "write a count per year, quarter, month, week, day or hour, such as 2/year, 1/month or 1/5years";
        return false;
    }

    private static decimal? CountOf(string text) =>
        MeasureText.Try(text, [("", 1), ("x", 1), ("%", 0.01m)], out decimal count)
        && count is >= 0 and <= NumberMax
            ? count
            : null;

    /// <summary>Returns how many of a period, such as <c>month</c> or <c>5 years</c>, a year has.</summary>
    private static decimal? PeriodsPerYear(string text)
    {
        string number = string.Concat(text.TakeWhile(letter => char.IsAsciiDigit(letter) || letter == '.'));
        return
            MeasureText.Try("1 " + text[number.Length..], Periods, out decimal perYear)
            && QuantityText.TryNumber(number.Length == 0 ? "1" : number, out decimal length)
            && length is >= 0.001m and <= NumberMax
            ? perYear / length
            : null;
    }

    private static IEnumerable<(string Unit, decimal Size)> Named(decimal perYear, params string[] names) =>
        names.Select(name => (name, perYear));
}
