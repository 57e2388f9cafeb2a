using System.Globalization;

namespace Simulation.Kernel.Quantities;

/// <summary>Converts measured numbers to decimals.</summary>
internal static class ShortDecimals
{
    /// <summary>Keeps 15 digits, because a cast keeps the binary error, which would decide ties.</summary>
    public static decimal ToShortDecimal(this double number) =>
        decimal.Parse(
            number.ToString("G15", CultureInfo.InvariantCulture),
            NumberStyles.Float,
            CultureInfo.InvariantCulture
        );
}
