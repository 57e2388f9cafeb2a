using System.Globalization;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Reports;

/// <summary>Formats numbers for display, independently of culture and platform.</summary>
internal static class Figures
{
    /// <summary>The placeholder for a value that was not measured.</summary>
    public const string Nothing = "-";

    /// <summary>Formats a count with thousands separators, such as <c>1,284</c>.</summary>
    public static string Count(long count) => count.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>
    /// Formats a fraction as a percentage with one decimal. It rounds down, and <c>100.0%</c> and <c>0.0%</c>
    /// are always exact.
    /// </summary>
    public static string Share(long part, long whole)
    {
        if (whole == 0)
        {
            return Nothing;
        }

        long tenths = part * 1000 / whole;
        return tenths == 0 && part > 0
            ? "<0.1%"
            : string.Create(CultureInfo.InvariantCulture, $"{tenths / 10}.{tenths % 10}%");
    }

    /// <summary>Formats a frequency as <c>1 in 6</c>, or as a percentage if it exceeds one half.</summary>
    public static string Odds(long part, long whole)
    {
        if (whole == 0)
        {
            return Nothing;
        }

        if (part == 0)
        {
            return "0";
        }

        return part * 2 > whole ? Share(part, whole) : "1 in " + Count((whole + (part / 2)) / part);
    }

    /// <summary>Formats a duration with two or three digits, such as <c>43 ms</c> or <c>1.2 s</c>.</summary>
    public static string Length(SimDuration? length)
    {
        if (length is not { } known)
        {
            return Nothing;
        }

        long size = Math.Abs(known.Nanoseconds);
        if (size == 0)
        {
            return "0 s";
        }

        (double value, string unit) = size switch
        {
            < 1_000 => (known.Nanoseconds, "ns"),
            < 999_500 => (known.Nanoseconds / 1e3, "us"),
            < 999_500_000 => (known.Nanoseconds / 1e6, "ms"),
            _ => (known.Nanoseconds / 1e9, "s"),
        };
        return value.ToString(Math.Abs(value) < 9.95 ? "0.#" : "0", CultureInfo.InvariantCulture)
            + " "
            + unit;
    }

    /// <summary>Formats money, with cents below $100: <c>$1,204</c> or <c>$3.07</c>.</summary>
    public static string Amount(Money money)
    {
        decimal dollars = money.Micros / 1_000_000m;
        return "$" + dollars.ToString(dollars < 100 ? "0.00" : "N0", CultureInfo.InvariantCulture);
    }

    /// <summary>Formats a size in decimal units, such as <c>912 B</c> or <c>3.4 KB</c>.</summary>
    public static string Size(long bytes)
    {
        (double value, string unit) = Math.Abs(bytes) switch
        {
            < 1_000 => (bytes, "B"),
            < 999_500 => (bytes / 1e3, "KB"),
            < 999_500_000 => (bytes / 1e6, "MB"),
            _ => (bytes / 1e9, "GB"),
        };
        string digits = unit != "B" && Math.Abs(value) < 9.95 ? "0.#" : "0";
        return value.ToString(digits, CultureInfo.InvariantCulture) + " " + unit;
    }

    /// <summary>
    /// Formats a number for data files, with at most six decimals, no exponent and no negative zero.
    /// </summary>
    public static string Number(double value)
    {
        string text = value.ToString("0.######", CultureInfo.InvariantCulture);
        return text == "-0" ? "0" : text;
    }

    /// <summary>Formats a number with some significant digits, such as <c>1,300</c>.</summary>
    internal static string Approximate(double value, int digits)
    {
        string rounded = value.ToString($"G{digits}", CultureInfo.InvariantCulture);
        return double.Parse(rounded, CultureInfo.InvariantCulture)
            .ToString("#,0.######", CultureInfo.InvariantCulture);
    }

    /// <summary>Formats a hash as 16 hexadecimal digits.</summary>
    public static string Hash(ulong hash) => hash.ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>Formats a time interval, such as <c>20s..40s</c>.</summary>
    public static string Stretch(SimTime start, SimTime end) => start + ".." + end;

    /// <summary>Formats an approximate duration, such as <c>60s</c>, <c>15m</c> or <c>1.5h</c>.</summary>
    public static string Rough(SimDuration length)
    {
        double seconds = length.TotalSeconds;
        (double value, string unit) = seconds switch
        {
            < 120 => (seconds, "s"),
            < 7200 => (seconds / 60, "m"),
            < 172_800 => (seconds / 3600, "h"),
            _ => (seconds / 86_400, "d"),
        };
        return value.ToString("0.#", CultureInfo.InvariantCulture) + unit;
    }

    /// <summary>Formats a count with a pluralized noun, such as <c>1 run</c> or <c>15 runs</c>.</summary>
    public static string Some(long count, string noun) => Count(count) + " " + noun + (count == 1 ? "" : "s");
}
