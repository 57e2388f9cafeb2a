using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Simulation.Reports.Designs;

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
    public static IReadOnlyList<DesignTopology> Of(Report report) => Cache.GetValue(report, Draw);

    private static IReadOnlyList<DesignTopology> Draw(Report report)
    {
        Dictionary<string, GraphLayout> layouts = new(StringComparer.Ordinal);

        // Tooltips name settings that the picture does not show, so they do not make it a different one.
        IEnumerable<DesignTopology> distinct =
            from design in report.Designs.Take(DesignsMax)
            let topology = design.Runs[0].Topology
            where topology is { Members.Count: > 0 }
            let diagram = TopologyDiagram.Of(topology, Width, layouts)
            group (design.Title, Diagram: diagram) by TooltipRegex().Replace(diagram.Body, "") into same
            select new DesignTopology(
                same.Count() == report.Designs.Count
                    ? ""
                    : TopologyView.List(same.Select(one => one.Title), 2),
                same.First().Diagram
            );
        return [.. distinct.Take(DiagramsMax)];
    }

    [GeneratedRegex("<title>[^<]*</title>")]
    private static partial Regex TooltipRegex();
}
