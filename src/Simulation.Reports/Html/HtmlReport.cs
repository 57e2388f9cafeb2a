using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;
using Simulation.Reports.Runs;

namespace Simulation.Reports.Html;

/// <summary>
/// Formats a report as a self-contained HTML page that needs no network or other files. The output is
/// deterministic.
/// </summary>
internal static class HtmlReport
{
    /// <summary>The report's style sheet, for other pages that should match it.</summary>
    public static string Style =>
        HtmlPage.ReadAsset("report.css")
        + HtmlPage.ReadAsset("comparison.css")
        + HtmlPage.ReadAsset("topology.css")
        + HtmlPage.ReadAsset("stage.css")
        + HtmlPage.ReadAsset("player.css");

    /// <summary>The script that defines <c>SimlabPlayer</c>, for other pages that play runs.</summary>
    public static string PlayerScript => ScriptBundle.Of("player/index.js");

    /// <summary>Returns the HTML page.</summary>
    public static string Write(Report report) => HtmlRenderer.Render(RunDocument.Of(report, Formats.Html));
}
