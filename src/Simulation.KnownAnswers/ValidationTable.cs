using System.Globalization;
using System.Text;
using Simulation.KnownAnswers.Measuring;
using Simulation.Reports.Files;

namespace Simulation.KnownAnswers;

/// <summary>Formats the published and the simulated values side by side.</summary>
/// <param name="rows">The rows that were run, each with its cases.</param>
internal sealed class ValidationTable(
    IReadOnlyList<(ValidationRow Row, IReadOnlyList<KnownAnswer> Answers)> rows
)
{
    private const string Command = "simlab validate-models";

    private const string Introduction = """
        Each case compares a simulated value with a published or derived one.

        - **published** is the source's value, or one derived from it. With the tolerance `at least` or `below`, it is a
          bound that can include a margin, so do not quote it as the vendor's figure.
        - **negative control** is a deliberately wrong model or configuration. It runs through the same measurement
          and tolerance, with the samples of `--quick`, and gives the **control value**.
        - **verdict** is `met` if the simulated value is within the tolerance and the control value is not. It is `OFF`
          if the simulated value is outside, and `CANNOT FAIL` if the control value is within the tolerance too.
        - **difference** is the simulated value relative to the published one, unless that is a bound or zero.
        - **evidence** is `calibrated` if the model was fitted to the published value. A match then shows only that
          the fit still holds. Otherwise a case that is met is `validated`, to within its tolerance.
        """;

    private static readonly string[] Columns =
    [
        "row",
        "case",
        "published",
        "simulated",
        "half of 99 % interval",
        "samples",
        "tolerance",
        "verdict",
        "difference",
        "evidence",
        "control value",
        "negative control",
    ];

    /// <summary>Whether every case is met. False if the table or any row is empty.</summary>
    public bool IsMet =>
        rows.Count > 0 && rows.All(row => row.Answers.Count > 0 && row.Answers.All(answer => answer.IsMet));

    /// <summary>Returns a Markdown page with all cases and the source of each row.</summary>
    public string ToMarkdown()
    {
        var sources = new MarkdownTable("row", "setting", "source");
        var answers = new MarkdownTable(Columns);
        foreach ((ValidationRow row, IReadOnlyList<KnownAnswer> given) in rows)
        {
            sources.Row(row.Id, row.Setting, row.Source);
            foreach (KnownAnswer answer in given)
            {
                answers.Row(FormatCells(row, answer));
            }
        }

        return $"<!-- Written by {Command}. -->\n# Known answers\n\n{Introduction.ReplaceLineEndings("\n")}\n\n"
            + $"{answers}\n## Sources\n\n{sources}";
    }

    /// <summary>Returns the cases as CSV.</summary>
    public string ToCsv()
    {
        var text = new StringBuilder($"# written by {Command}\n");
        text.AppendJoin(',', Columns).Append('\n');
        foreach ((ValidationRow row, IReadOnlyList<KnownAnswer> given) in rows)
        {
            foreach (KnownAnswer answer in given)
            {
                text.AppendJoin(',', FormatCells(row, answer).Select(CsvText.Cell)).Append('\n');
            }
        }

        return text.ToString();
    }

    /// <summary>Returns the cases as aligned text, without the descriptions of the controls.</summary>
    public string ToText()
    {
        List<string[]> lines =
        [
            Columns[..^1],
            .. rows.SelectMany(row => row.Answers.Select(answer => FormatCells(row.Row, answer)[..^1])),
        ];
        int[] widths = [.. lines[0].Select((_, column) => lines.Max(line => line[column].Length))];
        return string.Concat(
            lines.Select(line =>
                string.Join("  ", line.Select((cell, column) => cell.PadRight(widths[column]))).TrimEnd()
                + "\n"
            )
        );
    }

    private static string[] FormatCells(ValidationRow row, KnownAnswer answer) =>
        [
            row.Id,
            answer.Case,
            FormatNumber(answer.Published),
            FormatNumber(answer.Simulated.Value),
            double.IsNaN(answer.Simulated.HalfWidth) ? "" : FormatNumber(answer.Simulated.HalfWidth),
            answer.Simulated.SampleCount.ToString(CultureInfo.InvariantCulture),
            answer.Tolerance.ToString(),
            answer.Verdict,
            FormatDifference(answer),
            FormatEvidence(answer),
            answer.Control is { } control ? FormatNumber(control.Value) : "",
            answer.Control?.Description ?? "",
        ];

    private static string FormatEvidence(KnownAnswer answer) =>
        answer is not { IsMet: true, Control: not null } ? ""
        : answer.IsCalibrated ? "calibrated"
        : "validated";

    private static string FormatDifference(KnownAnswer answer) =>
        answer.Published == 0 || answer.Tolerance.IsBound || !double.IsFinite(answer.Simulated.Value)
            ? ""
            : (answer.Simulated.Value / answer.Published - 1).ToString(
                "+0.0%;-0.0%;0%",
                CultureInfo.InvariantCulture
            );

    private static string FormatNumber(double value) =>
        !double.IsFinite(value)
            ? "none"
            : decimal.Parse(
                    value.ToString("G5", CultureInfo.InvariantCulture),
                    NumberStyles.Float,
                    CultureInfo.InvariantCulture
                )
                .ToString(CultureInfo.InvariantCulture);
}
