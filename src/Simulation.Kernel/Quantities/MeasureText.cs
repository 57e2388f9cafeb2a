namespace Simulation.Kernel.Quantities;

/// <summary>Parses a number followed by a unit.</summary>
internal static class MeasureText
{
    /// <summary>Parses a number with one of the given units and converts it to the base unit.</summary>
    /// <param name="text">For example <c>1.5 ms</c>. A space before the unit is allowed.</param>
    /// <param name="units">The units and their sizes.</param>
    /// <param name="value">The value in the base unit, saturated if it is too large for a decimal.</param>
    public static bool Try(string text, (string Unit, decimal Size)[] units, out decimal value)
    {
        value = 0;
        int digits = 0;
        while (digits < text.Length && (char.IsAsciiDigit(text[digits]) || text[digits] is '.' or '-' or '+'))
        {
            digits++;
        }

        string unit = InAscii(text[digits..].Trim());
        int index = Array.FindIndex(units, entry => entry.Unit == unit);
        if (index < 0 || ParseNumber(text[..digits]) is not { } number)
        {
            return false;
        }

        decimal size = units[index].Size;
        bool fits = Math.Abs(number) < decimal.MaxValue / Math.Max(1, size);
        value = fits ? number * size : decimal.MaxValue * Math.Sign(number);
        return true;
    }

    /// <summary>
    /// Returns the text without its thousands separators or decimal comma: <c>1,000/s</c> becomes <c>1000/s</c>
    /// and <c>1,5s</c> becomes <c>1.5s</c>. Returns null if the text has neither.
    /// </summary>
    public static string? WithoutComma(string text)
    {
        string[] parts = text.Split(',');
        int digits = parts[^1].TakeWhile(char.IsAsciiDigit).Count();
        bool hasDigits =
            parts.Length > 1 && digits > 0 && parts[..^1].All(part => part.Length > 0 && IsDigits(part));
        return !hasDigits ? null
            : digits == 3 && parts[1..^1].All(part => part.Length == 3) ? string.Concat(parts)
            : parts.Length == 2 ? string.Join('.', parts)
            : null;
    }

    /// <summary>Returns whether the text consists of one or more ASCII digits.</summary>
    public static bool IsDigits(string text) => text.Length > 0 && text.All(char.IsAsciiDigit);

    /// <summary>Replaces the micro sign and the Greek letter mu with <c>u</c>.</summary>
    public static string InAscii(string unit) => unit.Replace('\u00B5', 'u').Replace('\u03BC', 'u');

    private static decimal? ParseNumber(string text) =>
        QuantityText.TryNumber(text, out decimal number) ? number
        : IsDigits(text) ? decimal.MaxValue
        : null;
}
