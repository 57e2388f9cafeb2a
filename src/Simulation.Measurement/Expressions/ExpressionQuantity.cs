using System.Globalization;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Measurement.Expressions;

/// <summary>Parses the quantities in expressions without rounding.</summary>
internal static class ExpressionQuantity
{
    private const string Dollar = "$";

    // A limit times a window in nanoseconds has to fit into a decimal's 96 bits.
    private const decimal RateMax = 1_000_000_000;

    private static readonly (string Text, MetricUnit Unit, decimal Factor, decimal Divisor)[] Units =
    [
        ("", MetricUnit.Count, 1, 1),
        ("ns", MetricUnit.Duration, 1, 1),
        ("us", MetricUnit.Duration, 1_000, 1),
        ("ms", MetricUnit.Duration, 1_000_000, 1),
        ("s", MetricUnit.Duration, 1_000_000_000, 1),
        ("m", MetricUnit.Duration, 60_000_000_000, 1),
        ("h", MetricUnit.Duration, 3_600_000_000_000, 1),
        ("d", MetricUnit.Duration, 86_400_000_000_000, 1),
        ("%", MetricUnit.Ratio, 1, 100),
        ("/s", MetricUnit.Rate, 1, 1),
        ("/m", MetricUnit.Rate, 1, 60),
        ("/h", MetricUnit.Rate, 1, 3_600),
        ("B", MetricUnit.Bytes, 1, 1),
        ("KB", MetricUnit.Bytes, 1_000, 1),
        ("MB", MetricUnit.Bytes, 1_000_000, 1),
        ("GB", MetricUnit.Bytes, 1_000_000_000, 1),
        ("KiB", MetricUnit.Bytes, 1 << 10, 1),
        ("MiB", MetricUnit.Bytes, 1 << 20, 1),
        ("GiB", MetricUnit.Bytes, 1 << 30, 1),
        (Dollar, MetricUnit.Money, 1_000_000, 1),
        (Dollar + "/month", MetricUnit.Money, 1_000_000, 1),
    ];

    /// <summary>Parses a quantity of the expected unit.</summary>
    /// <param name="text">The text, without blanks, such as <c>1.5ms</c>.</param>
    /// <param name="expectedUnit">The unit that the metric is measured in.</param>
    /// <param name="message">The error message, or empty on success.</param>
    /// <param name="suggestion">The suggested fix, or null if there is none.</param>
    /// <returns>The quantity, or null if the text is invalid or has another unit.</returns>
    public static Quantity? Parse(
        string text,
        MetricUnit expectedUnit,
        out string message,
        out string? suggestion
    )
    {
        bool isMoney = text.StartsWith(Dollar, StringComparison.Ordinal);
        string amount = isMoney ? text[1..] : text;
        int digits = NumberLength(amount);
        string number = amount[..digits];
        string unit = (isMoney ? Dollar : "") + MeasureText.InAscii(amount[digits..]);
        message = "";
        suggestion = null;
        if (!QuantityText.TryNumber(number, out decimal value))
        {
            bool isTooLarge = MeasureText.IsDigits(number);
            message = isTooLarge ? $"'{text}' is too large" : $"'{text}' is not a number";
            suggestion = isTooLarge ? null : $"write {Example(expectedUnit, "60")}";
            return null;
        }
        int found = Array.FindIndex(Units, known => known.Text == unit);
        if (found < 0 && ParseAsOption(text, expectedUnit) is { } quantity)
        {
            return quantity;
        }
        if (found < 0)
        {
            message = $"unknown unit '{unit}'";
            suggestion = $"write {Example(expectedUnit, number)}";
            return null;
        }
        var (_, kind, factor, divisor) = Units[found];

        // Zero is the same in every unit.
        if (kind != expectedUnit && !(unit.Length == 0 && value == 0))
        {
            message =
                unit.Length == 0
                    ? $"'{text}' needs a unit"
                    : $"'{text}' is {DescribeUnit(kind)}, not {DescribeUnit(expectedUnit)}";
            suggestion =
                unit.Length == 0 && expectedUnit == MetricUnit.Ratio && value <= 1
                    ? $"write {(value * 100).ToString("0.####", CultureInfo.InvariantCulture)}%"
                    : $"write {Example(expectedUnit, number)}";
            return null;
        }
        decimal maximum = expectedUnit == MetricUnit.Rate ? RateMax : long.MaxValue;
        if (value > maximum / factor)
        {
            message = $"'{text}' is too large";
            return null;
        }
        return new Quantity(expectedUnit, value * factor, divisor);
    }

    /// <summary>Returns the length of the number at the start of the text.</summary>
    public static int NumberLength(string text)
    {
        int length = 0;
        while (length < text.Length && (char.IsAsciiDigit(text[length]) || text[length] == '.'))
        {
            length++;
        }
        return length;
    }

    /// <summary>Returns whether the text is a unit name.</summary>
    public static bool IsUnit(string text) => text.Length > 0 && Units.Any(known => known.Text == text);

    /// <summary>Parses the further spellings that options accept, such as <c>1m30s</c> and <c>10k/s</c>.</summary>
    private static Quantity? ParseAsOption(string text, MetricUnit expectedUnit) =>
        expectedUnit switch
        {
            MetricUnit.Duration when QuantityText.TryDuration(text, out SimDuration duration, out _) =>
                new Quantity(expectedUnit, duration.Nanoseconds, 1),
            MetricUnit.Bytes when QuantityText.TrySize(text, out ByteSize size, out _) => new Quantity(
                expectedUnit,
                size.Bytes,
                1
            ),
            MetricUnit.Rate when QuantityText.TryRate(text, out Rate rate, out _) => new Quantity(
                expectedUnit,
                rate.Events,
                rate.Per.Nanoseconds / 1_000_000_000m
            ),
            _ => null,
        };

    private static string Example(MetricUnit unit, string number) =>
        unit switch
        {
            MetricUnit.Count => $"a plain number: {number}",
            MetricUnit.Duration => $"{number}s, {number}ms or {number}m",
            MetricUnit.Ratio => $"{number}%",
            MetricUnit.Rate => $"{number}/s, {number}/m or {number}/h",
            MetricUnit.Bytes => $"{number}B, {number}KiB or {number}MiB",
            MetricUnit.Money => $"${number}",
        };

    private static string DescribeUnit(MetricUnit unit) =>
        unit switch
        {
            MetricUnit.Count => "a count",
            MetricUnit.Duration => "a duration",
            MetricUnit.Ratio => "a percentage",
            MetricUnit.Rate => "a rate",
            MetricUnit.Bytes => "a size",
            MetricUnit.Money => "an amount of money",
        };
}
