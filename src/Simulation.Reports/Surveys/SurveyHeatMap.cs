using Simulation.Reports.Documents;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.Rendering;

namespace Simulation.Reports.Surveys;

/// <summary>Draws the rows of a survey as a heat map.</summary>
internal static class SurveyHeatMap
{
    private const string Legend = """
        <ul class="legend">
        <li><i class="heat errors1"></i>errors: up to 5 points more than the baseline</li>
        <li><i class="heat errors2"></i>5 to 50 points</li>
        <li><i class="heat errors3"></i>over 50 points, lost writes or a consistency violation</li>
        <li><i class="heat slower"></i>p99 at least doubled</li>
        <li><i class="heat hatched"></i>depends on an assumption, or unknown</li>
        </ul>

        """;

    /// <summary>Writes the heat map of one variant.</summary>
    public static void Write(HtmlText html, SurveyVariant variant)
    {
        html.Element("p", "Open a fault to see the command that repeats it.", "quiet")
            .Raw(Legend)
            .Raw("<div class=\"scroll\" tabindex=\"0\"><table class=\"heat-map\">\n")
            .Raw("<thead><tr><th scope=\"col\">fault</th>");
        foreach (SurveyColumn workload in variant.Workloads)
        {
            html.Raw("<th scope=\"col\">").Text(workload.Heading).Raw("</th>");
        }

        html.Raw("<th scope=\"col\">notes</th></tr></thead>\n<tbody>\n");
        foreach (SurveyRow row in SurveyScreen.InOrder(variant))
        {
            WriteRow(html, row, variant.Rows[0]);
        }

        html.Raw("</tbody></table></div>\n");
    }

    private static void WriteRow(HtmlText html, SurveyRow row, SurveyRow baseline)
    {
        html.Raw("<tr><th scope=\"row\"><details>")
            .Element("summary", row.Fault)
            .Element("small", row.Description)
            .Element("code", row.Command, "command")
            .Raw("</details></th>");
        foreach ((SurveyCell cell, SurveyCell healthy) in row.Cells.Zip(baseline.Cells))
        {
            bool isHatched = cell.Certainty != Certainty.Measured || cell.Assumptions.Count > 0;
            string errors = SurveyGrid.ErrorCell(row, cell).Text + (cell.Effects.Count > 0 ? " errors" : "");
            html.Raw($"<td class=\"heat {HeatOf(cell, healthy)}{(isHatched ? " hatched" : "")}\">")
                .Element("b", $"{errors} {cell.AssumptionIds}".TrimEnd());
            foreach (SurveyGridMeasure measure in SurveyGrid.Measures)
            {
                if (measure.Value(cell).Text is not ("" or Figures.Nothing) and var value)
                {
                    html.Element("small", $"{measure.Heading} {value}");
                }
            }

            html.Raw("</td>");
        }

        html.Raw("<td class=\"notes\">");
        if (SurveyGrid.GateCell(row.Verdict) is { Text.Length: > 0 } gate)
        {
            html.Element("b", gate.Text, HtmlRenderer.ClassOf(gate.Tone));
        }

        if (row.LostWorkText.Length > 0)
        {
            html.Element("b", $"lost work {row.LostWorkText}", HtmlRenderer.ClassOf(Tone.Bad));
        }

        IEnumerable<string> metrics = row.Metrics.Select(one => $"{one.Measure.Name} {one.Text}");
        metrics = RowSummary.CaughtUpOf(row).Text is [_, ..] time
            ? metrics.Prepend($"caught up {time}")
            : metrics;
        html.Text(string.Join("; ", metrics.Concat(SurveyGrid.NotesOf(row)))).Raw("</td></tr>\n");
    }

    /// <summary>Returns the CSS class for the worst result of a cell.</summary>
    private static string HeatOf(SurveyCell cell, SurveyCell baseline)
    {
        double errors = cell.Effects.Select(effect => effect.ErrorRatio).DefaultIfEmpty().Max();
        errors -=
            ReferenceEquals(cell, baseline) || baseline.Effects.Count == 0
                ? 0
                : baseline.Effects[0].ErrorRatio;
        bool isSlower =
            cell.Effects.Max(effect => effect.P99) >= baseline.Effects.Max(effect => effect.P99) * 2;
        return errors > 0.5 || cell.Violated.Count > 0 || cell.Effects.Any(effect => effect.LostWrites > 0)
                ? "errors3"
            : errors >= 0.05 ? "errors2"
            : isSlower && errors < 0.01 ? "slower"
            : errors > 0 || cell.Certainty == Certainty.MayAffect ? "errors1"
            : "unharmed";
    }
}
