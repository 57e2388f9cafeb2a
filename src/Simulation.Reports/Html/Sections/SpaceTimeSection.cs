using Simulation.Histories;
using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.SpaceTime;

namespace Simulation.Reports.Html.Sections;

/// <summary>
/// Shows interactive space-time diagrams of the messages around an anomaly or the start of a fault.
/// </summary>
internal static class SpaceTimeSection
{
    private static readonly (Outcome Outcome, string Style, string Words)[] OutcomeLegend =
    [
        (Outcome.Succeeded, "ok", "successful operation"),
        (Outcome.Refused, "refused", "refused operation"),
        (Outcome.Lost, "lost", "operation without a response"),
    ];

    public static void Write(HtmlText html, Report report)
    {
        if (report.Diagrams.Count > 0)
        {
            html.Element(
                "p",
                "Time runs downwards. Each column is a node and each arrow is a message. Dotted "
                    + "lines mark skipped idle time.",
                "quiet"
            );
        }

        for (int number = 0; number < report.Diagrams.Count; number++)
        {
            WriteDiagram(html, report, report.Diagrams[number], number);
        }
    }

    private static void WriteDiagram(HtmlText html, Report report, SpaceTimeDiagram diagram, int number)
    {
        string title = $"{Design.TitleOf(diagram.Run)}: {diagram.Scene.Title}";
        string seed = report.Seeds.Count > 1 ? $"Seed {diagram.Run.Seed}. " : "";
        html.Raw("<details class=\"diagram\">").Element("summary", title);
        if (!diagram.Numbered.Any())
        {
            html.Element("p", Prose.Sentence(diagram.Scene.Reason), "quiet");
        }
        else
        {
            html.Raw("<ol class=\"numbered\">\n");
            foreach (Bar bar in diagram.Numbered)
            {
                html.Element("li", Prose.WithShortTimes(bar.Words));
            }

            html.Raw("</ol>\n");
        }

        WriteLegend(html, diagram);
        html.Raw("<figure class=\"spacetime\" tabindex=\"0\" aria-label=\"")
            .Text(
                $"Space-time diagram of {title}. Use the arrow keys to step. The table below has the same "
                    + $"data"
            )
            .Raw("\">\n<div class=\"stepper noprint\" hidden>")
            .Raw("<button type=\"button\" data-step=\"first\">First</button>")
            .Raw("<button type=\"button\" data-step=\"previous\">Previous</button>")
            .Raw("<button type=\"button\" data-step=\"next\">Next</button>")
            .Raw("<button type=\"button\" data-step=\"last\">Last</button>")
            .Raw("<span class=\"count quiet\"></span></div>\n")
            .Raw("<p class=\"say noprint\" aria-live=\"polite\" hidden></p>\n")
            .Raw("<div class=\"window\" tabindex=\"-1\">");
        var drawing = new SpaceTimeDrawing(html, diagram, number + 1);
        drawing.WriteHeadings();
        drawing.WriteBody();
        html.Raw("</div>\n");
        drawing.WritePrintPages();
        html.Raw("</figure>\n");
        html.Element("p", seed + Prose.WithShortTimes(DescribeShownMessages(diagram)), "quiet")
            .Element("code", ReplayCommand(report, diagram), "command");
        WriteMessages(html, diagram, number);
        html.Raw("</details>\n");
    }

    private static void WriteLegend(HtmlText html, SpaceTimeDiagram diagram)
    {
        html.Raw("<ul class=\"legend spacetime-legend\">\n");
        void Key(string style, string words) =>
            html.Raw($"<li><span class=\"key {style}\"></span>").Text(words).Raw("</li>\n");
        bool isAboutKeys = diagram.Scene.Operations.Count > 0;
        Key("focal", isAboutKeys ? "message for these operations or their keys" : "message");
        if (isAboutKeys && diagram.Arrows.Any(arrow => !arrow.IsFocal))
        {
            Key("other", "other message");
        }

        if (diagram.Arrows.Any(arrow => arrow.Flight.End == FlightEnd.Dropped))
        {
            Key("dropped", "✕ dropped");
        }

        foreach ((Outcome outcome, string style, string words) in OutcomeLegend)
        {
            if (diagram.Marks.Any(mark => mark is Bar bar && bar.Operation.Outcome == outcome))
            {
                Key(style, words);
            }
        }

        if (diagram.Marks.Any(mark => mark is Outage))
        {
            Key("outage", "node down or paused");
        }

        if (diagram.Marks.Any(mark => mark is Pin))
        {
            Key("pin", "component event");
        }

        if (diagram.Marks.Any(mark => mark is Band))
        {
            Key("band", "active fault");
        }

        html.Raw("</ul>\n");
    }

    private static string DescribeShownMessages(SpaceTimeDiagram diagram)
    {
        int shown = diagram.Arrows.Count();
        string others = diagram.ProcessesLeftOut == 1 ? "1 process" : $"{diagram.ProcessesLeftOut} processes";
        string nodes = diagram.ProcessesLeftOut > 0 ? $", including those of {others} without a column" : "";
        return diagram.MessagesLeftOut == 0
            ? $"All {shown} messages between {Figures.Stretch(diagram.Start, diagram.End)} are drawn."
            : $"{shown} of the {Figures.Count(shown + diagram.MessagesLeftOut)} messages sent in"
                + $" {Figures.Stretch(diagram.Start, diagram.End)} are drawn, by relevance;"
                + $" {Figures.Count(diagram.MessagesLeftOut)} are omitted{nodes}. To see them, run:";
    }

    private static string ReplayCommand(Report report, SpaceTimeDiagram diagram)
    {
        string? key = diagram.Scene.Operations.Select(operation => operation.Key).FirstOrDefault();
        return PrintedCommand.Replay(
            diagram.Run,
            report.Root,
            diagram.End,
            PrintedCommand.Option("--focus", key)
        );
    }

    private static void WriteMessages(HtmlText html, SpaceTimeDiagram diagram, int number)
    {
        html.Raw($"<details id=\"messages-{number + 1}\">").Element("summary", "Show as a table");
        html.Table(
            "",
            ["sent", "latency", "from", "to", "message", "outcome"],
            diagram.Arrows.Select(arrow =>
                (IReadOnlyList<HtmlCell>)
                    [
                        new HtmlCell(arrow.Flight.Sent.ToString(), "mono"),
                        Figures.Length(arrow.Latency),
                        arrow.Flight.Source,
                        arrow.Flight.Target,
                        arrow.Content,
                        arrow.Fate,
                    ]
            )
        );
        html.Raw("</details>\n");
    }
}
