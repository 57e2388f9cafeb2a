using Simulation.Results.Running;

namespace Simulation.Reports.Topologies;

/// <summary>The call graph of a topology.</summary>
/// <param name="Description">The content in words, for screen readers.</param>
/// <param name="Key">A short explanation of the symbols and of what is left out, or an empty string.</param>
/// <param name="Body">The SVG elements.</param>
internal sealed record TopologyDiagram(string Description, string Key, int Width, int Height, string Body)
{
    /// <summary>The start of the names of the files that contain a topology.</summary>
    public const string FilePrefix = "topology";

    /// <summary>Draws a topology.</summary>
    /// <param name="widthMax">The width above which the layout is from top to bottom.</param>
    /// <param name="layouts">A cache of graph layouts, which the diagrams of one report share.</param>
    public static TopologyDiagram Of(
        TopologyOutcome topology,
        double widthMax,
        Dictionary<string, GraphLayout> layouts
    ) => new CallPanel(new TopologyView(topology), new DiagramCanvas()).Draw(widthMax, layouts);

    /// <summary>Returns HTML without inline styles, for a page that loads <c>topology.css</c>.</summary>
    public string ToHtml() =>
        "<div class=\"scroll\" tabindex=\"0\" role=\"group\" aria-label=\"Calls\">"
        + $"<svg class=\"topology\" role=\"img\" aria-label=\"{DiagramCanvas.Escape(Description)}\""
        + $" viewBox=\"0 0 {Width} {Height}\" width=\"{Width}\" height=\"{Height}\">\n{Body}</svg></div>\n"
        + (Key.Length == 0 ? "" : $"<p class=\"caption\">{DiagramCanvas.Escape(Key)}</p>\n");
}
