using System.Globalization;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Quantities;

/// <summary>
/// Parses the quantities of scenario files without rounding. On failure, the problem text suggests a valid form.
/// </summary>
internal static class QuantityText
{
    /// <summary>100 years. The sum of three such durations still fits in simulated time.</summary>
    private const decimal DurationMax = 36_500 * 86_400_000_000_000m;

    private const int PercentMax = 200_000;

    private delegate bool Reader<T>(string text, out T value, out string problem);

    /// <summary>Parses a duration: <c>250us</c>, <c>1.5s</c>, <c>1h30m</c>, <c>-200ms</c>.</summary>
    public static bool TryDuration(string text, out SimDuration value, out string problem) =>
        TryRead<SimDuration>(text, ReadDuration, out value, out problem);

    /// <summary>Parses a data size: <c>64MiB</c>, <c>8KB</c>, <c>256Mi</c>.</summary>
    public static bool TrySize(string text, out ByteSize value, out string problem) =>
        TryRead<ByteSize>(text, ReadSize, out value, out problem);

    /// <summary>Parses a bandwidth: <c>10Gbit/s</c>, <c>20MiB/s</c>.</summary>
    public static bool TryBandwidth(string text, out Bandwidth value, out string problem) =>
        TryRead<Bandwidth>(text, ReadBandwidth, out value, out problem);

    /// <summary>Parses a rate, which may be zero: <c>200/s</c>, <c>10k/s</c>, <c>0.5/s</c>.</summary>
    public static bool TryRate(string text, out Rate value, out string problem) =>
        TryRead<Rate>(text, RateText.TryParse, out value, out problem);

    /// <summary>Parses a data transfer price: <c>$0.09/GB</c>.</summary>
    public static bool TryTransferPrice(string text, out TransferPrice value, out string problem) =>
        TryRead<TransferPrice>(text, ReadTransferPrice, out value, out problem);

    /// <summary>Parses an hourly price: <c>$0.20/h</c>.</summary>
    public static bool TryHourlyPrice(string text, out HourlyPrice value, out string problem) =>
        TryRead<HourlyPrice>(text, ReadHourlyPrice, out value, out problem);

    /// <summary>Parses a percentage: <c>0.1%</c>.</summary>
    public static bool TryRatio(string text, out Ratio value, out string problem) =>
        TryRead<Ratio>(text, ReadRatio, out value, out problem);

    /// <summary>Parses a decimal number with an optional sign and no exponent.</summary>
    public static bool TryNumber(string text, out decimal value) =>
        decimal.TryParse(
            text,
            NumberStyles.AllowDecimalPoint | NumberStyles.AllowLeadingSign,
            CultureInfo.InvariantCulture,
            out value
        );

    /// <summary>Parses the text. If only a comma makes it invalid, suggests the form without it.</summary>
    private static bool TryRead<T>(string text, Reader<T> read, out T value, out string problem)
    {
        if (read(text, out value, out problem))
        {
            return true;
        }

        if (MeasureText.WithoutComma(text) is { } plain)
        {
            problem = read(plain, out _, out string other) ? $"write {plain}" : other;
        }

        return false;
    }

    private static bool ReadDuration(string text, out SimDuration value, out string problem)
    {
        value = default;
        if (!DurationText.TryParse(text, out decimal nanoseconds))
        {
            problem = IsNumber(text)
                ? $"write {text}s, {text}ms or {text}m"
                : "write a duration such as 250us, 10ms, 5s or 1h30m";
            return false;
        }

        if (Math.Abs(nanoseconds) > DurationMax)
        {
            problem = "the longest duration is 36500d";
            return false;
        }

        return TryToInteger(nanoseconds, "a nanosecond", out problem, out long whole)
            && Assign(new SimDuration(whole), out value);
    }

    private static bool ReadSize(string text, out ByteSize value, out string problem)
    {
        value = default;
        if (!MeasureText.Try(text, Units.Size, out decimal bytes) || bytes < 0)
        {
            problem = IsNumber(text)
                ? $"write {text}B, {text}KiB or {text}MiB"
                : "write a size such as 512B, 8KiB, 64MB or 256Mi";
            return false;
        }

        return TryToInteger(bytes, "a byte", out problem, out long whole)
            && Assign(new ByteSize(whole), out value);
    }

    private static bool ReadBandwidth(string text, out Bandwidth value, out string problem)
    {
        value = default;
        if (!MeasureText.Try(text, Units.Bandwidth, out decimal bytes) || bytes <= 0)
        {
            problem = "write a bandwidth such as 10Gbit/s or 20MiB/s";
            return false;
        }

        return TryToInteger(bytes, "a byte per second", out problem, out long whole)
            && Assign(new Bandwidth(whole), out value);
    }

    private static bool ReadTransferPrice(string text, out TransferPrice value, out string problem)
    {
        bool isRead = TryReadPrice(text, "/GB", out Money price, out problem);
        value = new TransferPrice(price);
        return isRead;
    }

    private static bool ReadHourlyPrice(string text, out HourlyPrice value, out string problem)
    {
        const int HoursPerMonth = 730;
        bool isMonthly = text.EndsWith("/month", StringComparison.Ordinal);
        bool isBare = text is ['$', .., >= '0' and <= '9'];
        bool isRead = TryReadPrice(
            isBare ? text + "/h" : text,
            isMonthly ? "/month" : "/h",
            out Money price,
            out problem
        );
        value = new HourlyPrice(
            isMonthly ? new((price.Micros + (HoursPerMonth / 2)) / HoursPerMonth) : price
        );
        return isRead;
    }

    private static bool TryReadPrice(string text, string per, out Money price, out string problem)
    {
        price = default;
        if (
            !text.StartsWith('$')
            || !text.EndsWith(per, StringComparison.Ordinal)
            || text.Length <= per.Length
            || !TryNumber(text[1..^per.Length], out decimal dollars)
            || dollars is < 0 or > 1_000_000
        )
        {
            problem = $"write a price such as $0.09{per}";
            return false;
        }

        return TryToInteger(dollars * 1_000_000, "a millionth of a dollar", out problem, out long micros)
            && Assign(new Money(micros), out price);
    }

    private static bool ReadRatio(string text, out Ratio value, out string problem)
    {
        value = default;
        if (!MeasureText.Try(text, [("%", 1)], out decimal percent))
        {
            problem = TryNumber(text, out decimal number)
                ? $"write {InPercent(text, number)}"
                : "write a percentage such as 0.1% or 33%";
            return false;
        }

        if (Math.Abs(percent) > PercentMax)
        {
            problem = $"this is too large: at most {PercentMax}%";
            return false;
        }

        return TryToInteger(percent * 10_000, "0.0001%", out problem, out long whole)
            && Assign(new Ratio((int)whole), out value);
    }

    /// <summary>Returns the percentage that a number without a unit probably means.</summary>
    private static string InPercent(string text, decimal number) =>
        number switch
        {
            1 => "100% for all, or 1%",
            > 0 and < 1 => (number * 100).ToString("0.############", CultureInfo.InvariantCulture) + "%",
            _ => text + "%",
        };

    private static bool TryToInteger(decimal value, string smallest, out string problem, out long whole)
    {
        whole = 0;
        problem = "";
        if (Math.Abs(value) > long.MaxValue)
        {
            problem = "this is too large for a 64-bit integer";
            return false;
        }

        if (value != decimal.Truncate(value))
        {
            problem = $"the smallest unit is {smallest}";
            return false;
        }

        whole = (long)value;
        return true;
    }

    private static bool IsNumber(string text) => TryNumber(text, out _);

    private static bool Assign<T>(T read, out T value)
    {
        value = read;
        return true;
    }
}
