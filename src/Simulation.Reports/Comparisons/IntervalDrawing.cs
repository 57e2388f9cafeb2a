using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.Rendering;
using Simulation.Reports.Statistics;
using Simulation.Results.Statistics;

namespace Simulation.Reports.Comparisons;

/// <summary>
/// Plots what the paired test examines. Each design has a row with its difference from the baseline in each seed, their
/// mean, and its confidence interval. A dashed line marks no difference.
/// </summary>
/// <remarks>Horizontal positions are percentages, so that the text keeps its size on a narrow screen.</remarks>
internal static class IntervalDrawing
{
    /// <summary>The width in pixels down to which no labels overlap.</summary>
    private const int WidthMin = 320;

    private const double MarginPercent = 9;
    private const int RowHeight = 40;
    private const int AxisHeight = 38;
    private const int LabelLengthMax = 28;

    /// <summary>Plots a metric, if a design visibly differs from the baseline in a seed that both have.</summary>
    public static void Write(HtmlText html, ComparedMeasure measure, string baseline)
    {
        // Ratios and differences cannot share an axis.
        foreach (
            IGrouping<bool, ComparedValue> rows in measure
                .Values.Where(value => value.Contrast?.Paired is not null)
                .GroupBy(value => PairsOf(value).IsRelative)
        )
        {
            WritePlot(html, measure.Measure, [.. rows], baseline);
        }
    }

    private static PairedDifferences PairsOf(ComparedValue row) => row.Contrast!.Paired!;

    /// <summary>Returns the interval of a row's paired test, or null if the row has no such test.</summary>
    private static Interval? IntervalOf(ComparedValue row) =>
        row.Contrast!.PairedProbability is null ? null : PairsOf(row).IntervalAt(Contrast.Level);

    private static void WritePlot(HtmlText html, Measure measure, ComparedValue[] rows, string baseline)
    {
        bool isRelative = PairsOf(rows[0]).IsRelative;
        string Show(double change) =>
            isRelative ? ComparisonText.Change(change)
            : measure.Show(Math.Abs(change)) is var size && size == measure.Show(0) ? size
            : (change < 0 ? "-" : "+") + size;
        if (rows.SelectMany(row => PairsOf(row).Changes).All(change => Show(change) == Show(0)))
        {
            return;
        }

        double[] all =
        [
            0,
            .. rows.SelectMany(row => PairsOf(row).Changes),
            .. rows.SelectMany(row => IntervalOf(row) is var (low, high) ? new[] { low, high } : []),
        ];
        var scale = Scale.Around(all.Min(), all.Max(), Show);
        string quantity = $"{(isRelative ? "relative change" : "difference")} from the baseline, per seed";
        IEnumerable<string> descriptions =
            from row in rows
            select $"{row.Design} {Show(PairsOf(row).Mean)}, "
                + (IntervalOf(row) is var (low, high) ? $"95% CI {Show(low)} .. {Show(high)}, " : "")
                + Result(row, baseline);
        int bottom = rows.Length * RowHeight;
        html.Raw($"<svg class=\"intervals\" role=\"img\" height=\"{bottom + AxisHeight}\">")
            .Element("title", $"{measure.Title}, {quantity}: {string.Join("; ", descriptions)}");
        DrawTicks(html, scale, bottom);
        html.Raw($"<text class=\"middle quiet\" x=\"50%\" y=\"{bottom + AxisHeight - 5}\">{quantity}</text>");
        foreach ((int index, ComparedValue row) in rows.Index())
        {
            DrawRow(html, scale, row, index * RowHeight, baseline);
        }

        html.Raw("</svg>\n");
    }

    private static void DrawTicks(HtmlText html, Scale scale, int bottom)
    {
        // Labels are left out at regular steps from zero, which always has one.
        double spacing = WidthMin * (1 - (2 * MarginPercent / 100)) / (scale.Ticks.Count - 1);
        int step = (int)
            Math.Ceiling((scale.Ticks.Max(tick => SvgCanvas.TextWidth(tick.Label)) + 6) / spacing);
        int zero = scale.Ticks.Count(tick => tick.Value < 0);
        foreach ((int index, (double tick, string label)) in scale.Ticks.Index())
        {
            if ((index - zero) % step == 0)
            {
                html.Raw($"<text class=\"middle quiet\" x=\"{X(scale, tick)}\" y=\"{bottom + 14}\">")
                    .Text(label)
                    .Raw("</text>");
            }
        }
    }

    private static void DrawRow(HtmlText html, Scale scale, ComparedValue row, int top, string baseline)
    {
        PairedDifferences pairs = PairsOf(row);
        int y = top + 28;
        string Mark(string style, double value, int reach) =>
            $"<line class=\"{style}\" x1=\"{X(scale, value)}\" x2=\"{X(scale, value)}\" "
            + $"y1=\"{y - reach}\" y2=\"{y + reach}\"/>";
        string style = row.Contrast!.Told is Told.Higher or Told.Lower
            ? "plain"
            : HtmlRenderer.ClassOf(ComparisonText.ToneOf(row.Contrast.Told));
        html.Raw(
                string.Concat(
                    scale.Ticks.Select(tick => Mark(tick.Value == 0 ? "usual" : "grid", tick.Value, 11))
                )
            )
            .Raw($"<g class=\"{style}\"><text x=\"0\" y=\"{top + 13}\">")
            .Text(TruncateLabel(row.Design))
            .Raw("</text>");
        foreach (double change in pairs.Changes)
        {
            html.Raw($"<circle class=\"seed\" cx=\"{X(scale, change)}\" cy=\"{y}\" r=\"3\"/>");
        }

        if (IntervalOf(row) is var (low, high))
        {
            html.Raw(Mark("bar", low, 5) + Mark("bar", high, 5))
                .Raw(
                    $"<line class=\"bar\" x1=\"{X(scale, low)}\" x2=\"{X(scale, high)}\" y1=\"{y}\" y2=\"{y}\"/>"
                );
        }

        html.Raw($"<circle class=\"mean\" cx=\"{X(scale, pairs.Mean)}\" cy=\"{y}\" r=\"5\"/>")
            .Raw($"<text class=\"word\" x=\"100%\" y=\"{top + 13}\">{Result(row, baseline)}</text></g>\n");
    }

    /// <summary>Returns the result, and names the rank test if the bar does not support it.</summary>
    private static string Result(ComparedValue row, string baseline) =>
        ComparisonText.Label(row, baseline)
        + (
            row.Contrast is { Told: not (Told.CannotTell or Told.Same), PairedProbability: > Contrast.Level }
                ? " by rank test"
                : ""
        );

    private static string X(Scale scale, double value) =>
        HtmlText.Number(MarginPercent + (scale.Place(value) * (100 - (2 * MarginPercent)))) + "%";

    /// <summary>Shortens a label in the middle, because paths and matrix cells differ at their ends.</summary>
    private static string TruncateLabel(string label) =>
        label.Length <= LabelLengthMax ? label : $"{label[..8]}..{label[^(LabelLengthMax - 10)..]}";
}
