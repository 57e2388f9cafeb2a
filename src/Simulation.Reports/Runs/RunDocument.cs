using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.Html.Sections;
using Simulation.Reports.Runs.Blocks;
using Simulation.Reports.Setup;
using Simulation.Reports.Topologies;

namespace Simulation.Reports.Runs;

/// <summary>Lists the sections of a run's report for all formats.</summary>
internal static class RunDocument
{
    private const Formats FullText = Formats.Verbose | Formats.Markdown;

    private static readonly string[] Styles =
    [
        "uPlot.min.css",
        "report.css",
        "spacetime.css",
        "topology.css",
        "stage.css",
        "player.css",
    ];

    /// <summary>Returns the document. Only the sections of one format are computed.</summary>
    /// <param name="format">The format. The brief one has only what follows the first screen.</param>
    /// <param name="charts">The chart files that Markdown shows, or null if there are none.</param>
    public static Document Of(Report report, Formats format, IReadOnlyList<ImageFile>? charts = null)
    {
        Block?[] blocks = BlocksOf(report, format, charts ?? []);
        return new Document(
            report.Title,
            format == Formats.Html ? SectionFolding.Apply(blocks, report) : blocks
        )
        {
            TitleIn = Formats.Html,
            Kind = report.Scenario,
            Styles = report.Runs.Any(run => run.Script is not null) ? [.. Styles, "steps.css"] : Styles,
            Scripts = ["uPlot.iife.min.js", "report.js", "spacetime.js"],
            Modules = ["player/report-page.js"],
        };
    }

    private static Block?[] BlocksOf(Report report, Formats format, IReadOnlyList<ImageFile> charts)
    {
        Block? In(Formats formats, Func<Report, Block?> build) =>
            formats.HasFlag(format) ? ContainedBlocks.Build(report, build) : null;
        Figure Draw(Action<HtmlText, Report> write) => ContainedBlocks.Draw(report, write);
        Section Drawn(string id, string title, Action<HtmlText, Report> write) =>
            new(title, [Draw(write)]) { Id = id };
        ILookup<bool, ImageFile> isLead = charts.ToLookup(one =>
            one.File is KeyMetricCharts.LeadFile or PlayedRuns.PictureFile
        );
        return
        [
            Drawn("verdict", "Verdict", VerdictSection.Write),
            In(FullText, _ => ResultsBlocks.Of(report, isLead[true])),
            In(Formats.Files, Setup),
            Drawn("watch", "Watch", PlayerSection.Write),
            Drawn("results", "Results", VerdictSection.WriteAnswer),
            In(Formats.Html, ScriptBlocks.Timelines),
            In(FullText, ScriptBlocks.Expected),
            In(FullText, ResultsBlocks.Events),
            In(Formats.Full, ReshardingBlocks.Of),
            .. ContainedBlocks.BuildAll(report, TablesSection.Of),
            In(FullText, CausesBlocks.Of),
            In(Formats.Html, CausesBlocks.Folded),
            In(Formats.Full, ScriptBlocks.ErrorSection),
            In(Formats.Text, WarningBlocks.Stopped),
            In(Formats.All, WarningBlocks.Of),
            Drawn("topology", "Topology", TopologySection.Write),
            .. isLead[false].Where(IsTopology),
            In(Formats.Full, _ => AssumptionView.Section(AssumptionView.Of(report))),
            Drawn("key-metrics", "Key metrics", KeyMetricsSection.Write),
            In(Formats.Files, ExpectationBlocks.Of),
            In(Formats.Full, _ => RequestBlocks.Of(report, format)),
            In(Formats.Full, WritesBlocks.Of),
            In(Formats.Full, _ => ConsistencyBlocks.Of(report, Draw(ModelMap.Write))),
            In(Formats.Full, DesignTables.Recovery),
            In(Formats.Full, DesignTables.Slos),
            In(Formats.Full, DesignTables.Cost),
            Drawn("timeline", "Timeline", TimelineSection.Write),
            Drawn("latency", "Latency", LatencySection.Write),
            In(Formats.Verbose | Formats.Html, RequestBlocks.Slowest),
            Drawn("anomalies", "Anomalies", AnomaliesSection.Write),
            Drawn("space-time", "Space-time", SpaceTimeSection.Write),
            Drawn("logs", "Application logs", LogsSection.Write),
            Drawn("trade-off", "Trade-off", TradeOffSection.Write),
            In(Formats.Full, PlacementBlocks.Of),
            In(Formats.Full, FaultBlocks.Of),
            .. isLead[false].Where(chart => !IsTopology(chart)),
            Drawn("components", "All metrics", ComponentsSection.Write),
            Drawn("reproduce", "Reproduce", ReproduceSection.Write),
            In(Formats.Markdown, Runs),
            Drawn("words", "Glossary", GlossarySection.Write),
            // A terminal shows its last lines, so the failures come last.
            In(Formats.Terminal, WarningBlocks.LastLogLines),
            In(Formats.Terminal, ExpectationBlocks.Of),
        ];
    }

    private static Section Setup(Report report) =>
        new("Setup", [RunSetup.Of(report, isFull: true)]) { Subtitle = RunSetup.DescribeRuns(report) };

    private static bool IsTopology(ImageFile chart) =>
        chart.File.StartsWith(TopologyDiagram.FilePrefix, StringComparison.Ordinal);

    private static Section Runs(Report report) =>
        new(
            "Runs",
            [
                new ReportTable([
                    Column.Text("run", report.StoredRuns, run => Cell.Code(run.Id)),
                    Column.Text("design", report.StoredRuns, run => Design.TitleOf(run)),
                    Column.Numbers("seed", report.StoredRuns, run => $"{run.Seed}"),
                    Column.Numbers("events", report.StoredRuns, run => Figures.Count(run.EventCount)),
                    Column.Text("fingerprint", report.StoredRuns, run =>
                        Cell.Code(Figures.Hash(run.Fingerprint))
                    ),
                    Column.Text("load fingerprint", report.StoredRuns, run =>
                        Cell.Code(Figures.Hash(run.LoadFingerprint))
                    ),
                ]),
            ]
        );
}
