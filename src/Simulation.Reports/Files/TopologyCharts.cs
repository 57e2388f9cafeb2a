using System.Text;
using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Reports.Rendering;
using Simulation.Reports.Topologies;

namespace Simulation.Reports.Files;

/// <summary>Formats each distinct topology of a report as a self-contained SVG file.</summary>
internal static class TopologyCharts
{
    private const int Margin = 16;
    private const int TitleHeight = 30;
    private const int KeyHeight = 22;

    /// <summary>Returns one chart for each group of designs with the same call graph.</summary>
    public static IReadOnlyList<Chart> Draw(Report report) =>
        [
            .. from one in DesignTopology.Of(report).Index()
            let title = one.Item.Designs.Length == 0 ? "Topology" : $"Topology: {one.Item.Designs}"
            let suffix = one.Index == 0 ? "" : $"-{one.Index + 1}"
            select new Chart(
                $"{TopologyDiagram.FilePrefix}{suffix}.svg",
                title,
                ToSvg(one.Item.Diagram, title)
            ),
        ];

    private static string ToSvg(TopologyDiagram diagram, string title)
    {
        StringBuilder body = new(TextLine("bold", Margin + 10, title));
        int top = TitleHeight + 6;
        body.Append($"<g transform=\"translate({Margin} {top})\">\n{diagram.Body}</g>\n");
        top += diagram.Height + 10;
        if (diagram.Key.Length > 0)
        {
            body.Append(TextLine("minor", top + 10, diagram.Key));
            top += KeyHeight;
        }

        double textWidth = Math.Max(
            1.14 * DiagramCanvas.WidthOf(title),
            0.92 * DiagramCanvas.WidthOf(diagram.Key)
        );
        int width = Math.Max((int)textWidth, diagram.Width) + (2 * Margin);
        return $"<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"topology\" viewBox=\"0 0 {width} {top}\""
            + $" width=\"{width}\" height=\"{top}\" role=\"img\" aria-labelledby=\"title description\">\n"
            + $"<title id=\"title\">{DiagramCanvas.Escape(title)}</title>\n"
            + $"<desc id=\"description\">{DiagramCanvas.Escape(diagram.Description)}</desc>\n"
            + $"<style>\n{StandaloneStyle.Of("topology.css")}"
            + $"</style>\n<rect class=\"paper\" width=\"{width}\" height=\"{top}\"/>\n{body}</svg>\n";
    }

    private static string TextLine(string style, int y, string text) =>
        $"<text class=\"{style}\" x=\"{Margin}\" y=\"{y}\">{DiagramCanvas.Escape(text)}</text>\n";
}
