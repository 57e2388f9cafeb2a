using System.Globalization;
using Simulation.Results.Problems;

namespace Simulation.Reports.Files;

/// <summary>Escapes CSV fields.</summary>
/// <remarks>Sources: RFC 4180, section 2; OWASP, "CSV Injection".</remarks>
internal static class CsvText
{
    /// <summary>
    /// Quotes a field that contains a comma, quote or line break. Prefixes an apostrophe if a spreadsheet
    /// would treat the text as a formula. Numbers are unchanged.
    /// </summary>
    public static string Cell(string text)
    {
        string cell = VisibleText.Of(text);
        bool isFormula = cell is ['=' or '+' or '-' or '@' or '\t' or '\r', ..] && !IsNumber(cell);
        cell = isFormula ? "'" + cell : cell;
        return cell.AsSpan().IndexOfAny(",\"\n\r") < 0
            ? cell
            : "\"" + cell.Replace("\"", "\"\"", StringComparison.Ordinal) + "\"";
    }

    private static bool IsNumber(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out _);
}
