using System.Security;
using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.Playbacks;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>Embeds the playbacks of a report, which <c>player/report-page.js</c> draws.</summary>
internal static class PlayerSection
{
    public static void Write(HtmlText html, Report report)
    {
        RunResult[] runs = PlayedRuns.Of(report);
        html.Raw("<div class=\"player\"><noscript>The player needs JavaScript.</noscript></div>\n");
        foreach (RunResult run in runs)
        {
            html.Raw($"<data {AttributeOf(PlaybackJson.Write(run))}></data>\n");
        }

        if (runs.Length < report.StoredRuns.Count)
        {
            html.Element(
                "p",
                $"This page plays {runs.Length} of {Figures.Some(report.StoredRuns.Count, "run")}. "
                    + "Each of the others has a report in its own folder.",
                "caption"
            );
        }
    }

    /// <summary>Returns the attribute that holds a playback. Its single quotes let JSON keep its own.</summary>
    public static string AttributeOf(string playback) =>
        "data-playback='"
        + SecurityElement.Escape(playback.TrimEnd()).Replace("&quot;", "\"", StringComparison.Ordinal)
        + "'";
}
