using System.Globalization;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>The number that a check measured.</summary>
/// <param name="Value">Nanoseconds, a count, a rate per second, bytes, millionths of a dollar, or a fraction.</param>
internal sealed record ObservedValue(MetricUnit Unit, decimal Value)
{
    private const int ShortDigits = 4;

    /// <summary>The first number with more than <see cref="ShortDigits"/> digits.</summary>
    private const long ShortNumberEnd = 10_000;
    private const long HundredthOfSecond = 10_000_000;

    /// <summary>Whether the true value may be higher, as for an outage that had not ended.</summary>
    public bool IsLowerBound { get; init; }

    /// <summary>
    /// The value with four digits, or seconds with two decimals. It is cut off, so 99.996% never appears as 100%.
    /// </summary>
    public string ShortText => Format(isShort: true);

    public static ObservedValue Of(SimDuration duration) => new(MetricUnit.Duration, duration.Nanoseconds);

    /// <summary>Returns the value in full: <c>6.2s</c>, <c>99.3125%</c>, <c>1,284</c>, <c>at least 3s</c>.</summary>
    public override string ToString() => Format(isShort: false);

    /// <summary>Cuts off the decimals after the significant digits. The whole part stays.</summary>
    private static decimal Shorten(decimal value)
    {
        int decimals = ShortDigits - 1;
        for (decimal size = Math.Abs(value); size >= 10 && decimals > 0; size /= 10)
        {
            decimals--;
        }

        for (decimal size = Math.Abs(value); size is > 0 and < 1 && decimals < 2 * ShortDigits; size *= 10)
        {
            decimals++;
        }

        return Math.Round(value, decimals, MidpointRounding.ToZero);
    }

    private string Format(bool isShort)
    {
        string Number(decimal value, string format) =>
            (isShort ? Shorten(value) : value).ToString(format, CultureInfo.InvariantCulture);
        string text = Unit switch
        {
            MetricUnit.Count => Number(Value, "#,0.###"),
            MetricUnit.Duration => FormatDuration(isShort),
            MetricUnit.Ratio => Number(Value * 100, "0.####") + "%",
            MetricUnit.Rate => Number(Value, "#,0.###") + "/s",
            MetricUnit.Bytes when Value >= 1 << 30 => Number(Value / (1 << 30), "0.##") + "GiB",
            MetricUnit.Bytes when Value >= 1 << 20 => Number(Value / (1 << 20), "0.##") + "MiB",
            MetricUnit.Bytes when Value >= 1 << 10 => Number(Value / (1 << 10), "0.##") + "KiB",
            MetricUnit.Bytes => Number(Value, "0.##") + "B",
            MetricUnit.Money => "$" + (Value / 1_000_000).ToString("#,0.00", CultureInfo.InvariantCulture),
        };
        return IsLowerBound ? $"at least {text}" : text;
    }

    private string FormatDuration(bool isShort)
    {
        long nanoseconds = decimal.ToInt64(decimal.Round(Value));
        long step = 1;
        while (isShort && step < HundredthOfSecond && Math.Abs(nanoseconds) / step >= ShortNumberEnd)
        {
            step *= 10;
        }

        // Between one and ten seconds, four digits would be three decimals.
        step = isShort && Math.Abs(nanoseconds) >= 100 * HundredthOfSecond ? HundredthOfSecond : step;
        return new SimDuration(nanoseconds / step * step).ToString();
    }
}
