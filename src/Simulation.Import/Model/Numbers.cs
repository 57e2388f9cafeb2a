using System.Globalization;
using Simulation.Kernel.Quantities;

namespace Simulation.Import.Model;

/// <summary>Formats quantities in scenario syntax.</summary>
internal static class Numbers
{
    /// <summary>Formats nanoseconds, rounded to some significant digits and to whole microseconds.</summary>
    public static string Duration(long nanoseconds, int digits = 3)
    {
        decimal microseconds = Round(decimal.Round(nanoseconds / 1000m), digits);
        return microseconds >= 1_000_000 ? Text(microseconds / 1_000_000) + "s"
            : microseconds >= 1000 ? Text(microseconds / 1000) + "ms"
            : Text(microseconds) + "us";
    }

    /// <summary>Formats a configured duration without rounding it, or "none" for null.</summary>
    public static string Timeout(long? nanoseconds) =>
        nanoseconds is { } value ? Duration(value, 18) : "none";

    /// <summary>Formats a fraction. One that is above zero is never rounded to 0%.</summary>
    public static string Percent(double fraction, int decimals = 2)
    {
        decimal step = new(1, 0, 0, false, (byte)decimals);
        return Text(
                Math.Max(decimal.Round(fraction.ToShortDecimal() * 100, decimals), fraction > 0 ? step : 0)
            ) + "%";
    }

    /// <summary>Formats a rate with three significant digits. A scenario allows at most three decimal places.</summary>
    public static string Rate(double perSecond)
    {
        (int seconds, string unit) =
            perSecond >= 0.1 ? (1, "/s")
            : perSecond * 60 >= 0.1 ? (60, "/m")
            : (3600, "/h");
        return Text(Math.Max(decimal.Round(Round((perSecond * seconds).ToShortDecimal(), 3), 3), 0.001m))
            + unit;
    }

    /// <summary>Formats a count with its noun, which gets an "s" in the plural.</summary>
    public static string Count(long count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {noun}{(count == 1 ? "" : "s")}");

    /// <summary>Formats fractions as percentages whose sum is that of the fractions, rounded to 0.01%.</summary>
    public static string[] Percentages(IReadOnlyList<double> fractions)
    {
        long[] units = [.. fractions.Select(fraction => Math.Max(1, (long)Math.Round(fraction * 10_000)))];
        for (
            long excess = units.Sum() - Math.Max((long)Math.Round(fractions.Sum() * 10_000), units.Length);
            excess != 0;
            excess -= Math.Sign(excess)
        )
        {
            units[Array.IndexOf(units, units.Max())] -= Math.Sign(excess);
        }

        return [.. units.Select(unit => Text(unit / 100m) + "%")];
    }

    /// <summary>Rounds to a number of significant digits.</summary>
    public static decimal Round(decimal value, int digits) =>
        decimal.Parse(
            value.ToString("G" + digits.ToString(CultureInfo.InvariantCulture), CultureInfo.InvariantCulture),
            NumberStyles.Float,
            CultureInfo.InvariantCulture
        );

    private static string Text(decimal value) => value.ToString("0.######", CultureInfo.InvariantCulture);
}
