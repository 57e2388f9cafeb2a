using Simulation.Reports.Comparisons;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.Rendering;

namespace Simulation.Reports.Html.Sections;

/// <summary>Renders the parts of a comparison as HTML, for pages that arrange them themselves.</summary>
internal static class ComparisonSection
{
    /// <summary>Writes whether the load and faults were the same, with their fingerprints.</summary>
    public static void Conditions(HtmlText html, Comparison comparison) =>
        HtmlRenderer.Write(html, ComparisonDocument.Conditions(comparison));

    /// <summary>Writes each design's verdicts, its changed settings, and its metrics grouped by result.</summary>
    public static void Summary(HtmlText html, Comparison comparison) =>
        HtmlRenderer.Write(html, ComparisonDocument.Overview(comparison));

    /// <summary>Writes a plot and a table of the confidence intervals of each metric.</summary>
    public static void Measures(HtmlText html, IEnumerable<ComparedMeasure> measures, string baseline) =>
        HtmlRenderer.Write(html, [ComparisonDocument.Measures(measures, baseline, namesWorkloads: false)]);

    /// <summary>Writes the notes on the statistical method and the sample size.</summary>
    public static void Cautions(HtmlText html, Comparison comparison) =>
        HtmlRenderer.Write(html, [ComparisonDocument.Cautions(comparison)]);
}
