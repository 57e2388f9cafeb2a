using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Reports.Json;
using Simulation.Reports.Terminal;

namespace Simulation.Reports.Exporters;

/// <summary>A textual output format for reports.</summary>
/// <param name="Name">The value of <c>-o</c> that selects it.</param>
/// <param name="Summary">A one-line description.</param>
/// <param name="Write">Formats a report.</param>
internal sealed record Exporter(string Name, string Summary, Func<Report, TerminalFacts, string> Write);

/// <summary>
/// The text output formats. Coloured output needs a console and uses <see cref="ColouredTerminal"/> instead.
/// </summary>
internal static class ExporterCatalog
{
    /// <summary>All formats.</summary>
    public static IReadOnlyList<Exporter> All { get; } =
    [
        new Exporter("plain", "plain text without colour", (report, facts) =>
            TerminalReport.Plain(TerminalReport.Compose(report, facts))
        ),
        new Exporter("json", "a single JSON document", (report, _) => JsonText.Write(ReportJson.Of(report))),
        new Exporter("md", "Markdown", (report, _) => SummaryMarkdown.Write(report, [])),
        new Exporter("html", "a self-contained HTML page", (report, _) => HtmlReport.Write(report)),
        new Exporter("junit", "JUnit XML for CI servers", (report, _) => JUnitXml.Write(report)),
        new Exporter("github", "GitHub Actions annotations on the lines of the scenario file", (report, _) =>
            GitHubAnnotations.Write(report)
        ),
    ];
}
