using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Results.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Draws the steps behind a failed check, with one lane for each request, beside their source lines.</summary>
internal static class StepTimeline
{
    /// <summary>The design colours that cannot be mistaken for the colour of a failure.</summary>
    private static readonly int[] LaneColours = [0, 3, 4, 6, 2, 5];

    private static readonly SimDuration GapMin = 500.Milliseconds;

    public static void Write(HtmlText html, ScriptExplanation explanation)
    {
        IReadOnlyList<ExplainedStep> steps = explanation.Steps;
        string[] lanes = [.. steps.Select(step => step.Request).Distinct(StringComparer.Ordinal)];
        html.OpenScroller("The calls before the failed check")
            .Raw(
                "<table class=\"steps\">\n<thead><tr><th scope=\"col\">ended</th>"
                    + "<th scope=\"col\" class=\"took\">took</th>"
            );
        foreach ((int index, string lane) in lanes.Index())
        {
            html.Raw($"<th scope=\"col\" class=\"lane\" {ColourOf(index)}>").Text(lane).Raw("</th>");
        }

        html.Raw("<th scope=\"col\" colspan=\"2\" class=\"site\">")
            .Text(FileName.Last(explanation.File))
            .Raw("</th></tr></thead>\n<tbody>\n");
        foreach ((int row, ExplainedStep step) in steps.Index())
        {
            if (step.OmittedBefore > 0)
            {
                html.Raw($"<tr><th scope=\"row\">...</th><td class=\"quiet\" colspan=\"{lanes.Length + 3}\">")
                    .Text(StepLines.OmissionBefore(step))
                    .Raw("</td></tr>\n");
            }

            bool isAfterGap = row > 0 && step.End - steps[row - 1].End >= GapMin;
            string style = step.Role.ToString().ToLowerInvariant() + (isAfterGap ? " later" : "");
            html.Raw($"<tr class=\"{style}\"><th scope=\"row\">")
                .Text(StepLines.TimeOf(step.End))
                .Raw("</th>")
                .Element("td", StepLines.DurationOf(step), "took");
            foreach ((int index, string lane) in lanes.Index())
            {
                bool isWaiting = steps.Skip(row).Any(one => one.Request == lane && one.Start < step.End);
                html.Raw(
                    $"<td class=\"lane{(isWaiting || lane == step.Request ? " busy" : "")}\" {ColourOf(index)}>"
                );
                if (lane == step.Request)
                {
                    html.Element("div", step.Text);
                }

                html.Raw("</td>");
            }

            html.Element("td", StepLines.PositionOf(step), "site")
                .Element("td", step.Source, "source")
                .Raw("</tr>\n");
        }

        html.Raw("</tbody></table></div>\n");
    }

    private static string ColourOf(int lane) =>
        $"style=\"--lane:var(--d{LaneColours[lane % LaneColours.Length]})\"";
}
