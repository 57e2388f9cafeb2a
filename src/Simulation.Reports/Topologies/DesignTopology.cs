using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Results.Running;

namespace Simulation.Reports.Topologies;

/// <summary>A call graph, and the designs that have it.</summary>
/// <param name="Designs">A list of the first few designs, or an empty string if all have this graph.</param>
internal sealed partial record DesignTopology(string Designs, TopologyDiagram Diagram)
{
    private const int DesignsMax = 24;
    private const int DiagramsMax = 6;
    private const double Width = 1_150;

    private static readonly ConditionalWeakTable<Report, IReadOnlyList<DesignTopology>> Cache = [];

    /// <summary>Returns the first distinct graphs of a report.</summary>
    public static IReadOnlyList<DesignTopology> Of(Report report) =>
        Cache.GetValue(report, _ =>
            Of([.. report.Designs.Select(design => (design.Title, design.Runs[0].Topology))])
        );

    /// <summary>Returns the first distinct graphs of some designs.</summary>
    public static IReadOnlyList<DesignTopology> Of((string Title, TopologyOutcome? Topology)[] designs)
    {
        Dictionary<string, GraphLayout> layouts = new(StringComparer.Ordinal);

        // Tooltips name settings that the picture does not show, so they do not make it a different one.
        IEnumerable<DesignTopology> distinct =
            from design in designs.Take(DesignsMax)
            let topology = design.Topology
            where topology is { Members.Count: > 0 }
            let diagram = TopologyDiagram.Of(topology, Width, layouts)
            group (design.Title, Diagram: diagram) by TooltipRegex().Replace(diagram.Body, "") into same
            select new DesignTopology(
                same.Count() == designs.Length ? "" : TopologyView.List(same.Select(one => one.Title), 2),
                same.First().Diagram
            );
        return [.. distinct.Take(DiagramsMax)];
    }

    /// <summary>Writes each graph under the names of its designs.</summary>
    public static void Write(HtmlText html, IReadOnlyList<DesignTopology> graphs)
    {
        foreach ((string designs, TopologyDiagram diagram) in graphs)
        {
            (designs.Length == 0 ? html : html.Element("h3", designs)).Raw(diagram.ToHtml());
        }
    }

    [GeneratedRegex("<title>[^<]*</title>")]
    private static partial Regex TooltipRegex();
}
