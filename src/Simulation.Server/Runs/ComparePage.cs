using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.Html.Sections;
using Simulation.Server.Answers;

namespace Simulation.Server.Runs;

/// <summary>The page that compares designs, as <c>simlab compare</c> does.</summary>
internal static class ComparePage
{
    /// <summary>Returns the page's HTML.</summary>
    /// <param name="comparison">The comparison to show.</param>
    /// <param name="keys">The keys of the compared reports, which the form resubmits to change the
    /// baseline.</param>
    public static string Write(Comparison comparison, IReadOnlyList<string> keys)
    {
        HtmlText body = new();
        body.Raw("<section>\n");
        WriteBaselineChoice(body, comparison, keys);
        ComparisonSection.Summary(body, comparison);
        ComparisonSection.Conditions(body, comparison);
        body.Raw("</section>\n");
        foreach (
            IGrouping<string, ComparedMeasure> workload in comparison.Measures.GroupBy(one => one.Workload)
        )
        {
            body.Raw("<section>\n").Element("h2", workload.Key);
            ComparisonSection.Measures(body, workload, comparison.Baseline);
            body.Raw("</section>\n");
        }

        body.Raw("<section>\n");
        ComparisonSection.Cautions(body, comparison);
        body.Raw("</section>\n");
        return Layout.Write("comparison", comparison.Title, body, "status.js");
    }

    private static void WriteBaselineChoice(HtmlText body, Comparison comparison, IReadOnlyList<string> keys)
    {
        body.Raw("<form id=\"baseline\" action=\"/compare\" method=\"get\">\n");
        foreach (string key in keys)
        {
            body.Raw("<input type=\"hidden\" name=\"run\" value=\"").Text(key).Raw("\">");
        }

        body.Element(
            "span",
            $"{Figures.Some(comparison.Designs.Count, "design")}, {Figures.Some(comparison.Seeds.Count, "seed")},",
            "quiet"
        );
        body.Raw("<label>baseline <select name=\"baseline\">");
        for (int place = 0; place < comparison.Designs.Count; place++)
        {
            string label = comparison.Designs[place].Label;
            body.Raw($"<option value=\"{place}\"")
                .Raw(label == comparison.Baseline ? " selected>" : ">")
                .Text(label)
                .Raw("</option>");
        }

        body.Raw("</select></label>\n<button type=\"submit\">Compare</button>\n</form>\n");
    }
}
