using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.Playbacks;
using Simulation.Reports.Topologies;
using Simulation.Results.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>Shows which component calls which.</summary>
internal static class TopologySection
{
    private const double PreviewWidth = 640;

    public static void Write(HtmlText html, Report report) =>
        DesignTopology.Write(html, DesignTopology.Of(report));

    /// <summary>Returns the calls, the stage and the faults of a scenario that has not run, for the editor.</summary>
    public static string Preview(TopologyOutcome topology)
    {
        var names = new TargetNames(topology);
        HtmlText html = new HtmlText()
            .Raw(TopologyDiagram.Of(topology, PreviewWidth, new(StringComparer.Ordinal)).ToHtml())
            .Raw(
                $"<simlab-stage {PlayerSection.AttributeOf(PlaybackJson.WritePreview(topology))}></simlab-stage>\n"
            );
        foreach (TopologyFault fault in topology.Faults)
        {
            string effect = fault.Activations is [var hit, ..]
                ? FaultSentences.Of(fault.Kind, hit, names, "").Start
                : "The target is chosen during the run";
            html.Element("p", $"{fault.Id}: {effect}.", "caption");
        }

        return html.ToString();
    }
}
