using System.Globalization;

namespace Simulation.Kernel.Quantities;

/// <summary>Converts between decimal and double as stored results require.</summary>
internal static class StoredNumbers
{
    private const double TwoToThe64 = 18446744073709551616.0;

    private static readonly double[] PowersOfTen =
    [
        .. Enumerable.Range(0, 29).Select(power => double.Parse($"1e{power}", CultureInfo.InvariantCulture)),
    ];

    /// <summary>
    /// Divides the digits by their power of ten, as the cast of .NET 10 does. The cast of .NET 11 can differ in the
    /// last bit, so an unchanged run would look better or worse than its stored baseline.
    /// </summary>
    public static double ToStoredDouble(this decimal number)
    {
        Span<int> parts = stackalloc int[4];
        decimal.GetBits(number, parts);
        (uint low, uint middle, uint high) = unchecked(((uint)parts[0], (uint)parts[1], (uint)parts[2]));
        double digits = (((ulong)middle << 32) | low) + (high * TwoToThe64);
        return (decimal.IsNegative(number) ? -digits : digits) / PowersOfTen[number.Scale];
    }

    /// <summary>Keeps 15 digits, because a cast keeps the binary error, which would decide ties.</summary>
    public static decimal ToShortDecimal(this double number) =>
        decimal.Parse(
            number.ToString("G15", CultureInfo.InvariantCulture),
            NumberStyles.Float,
            CultureInfo.InvariantCulture
        );
}
