using Simulation.Reports.Designs;

namespace Simulation.Reports.SpaceTime;

/// <summary>Selects the diagrams for a report of several runs.</summary>
internal static class DiagramChoice
{
    private const int PerPageMax = 3;

    /// <summary>
    /// Returns up to three diagrams. Each design's first diagram comes before any second one, and anomalies
    /// come before faults.
    /// </summary>
    /// <param name="diagrams">The diagrams of each run, in run order.</param>
    public static IReadOnlyList<SpaceTimeDiagram> Of(IEnumerable<IReadOnlyList<SpaceTimeDiagram>> diagrams) =>
        [
            .. diagrams
                .SelectMany(ofRun => ofRun.Select((diagram, place) => (Diagram: diagram, Place: place)))
                .DistinctBy(one => (Design.Name(one.Diagram.Run), one.Diagram.Scene.Title))
                .OrderBy(one => one.Place)
                .ThenBy(one => one.Diagram.Scene.Operations.Count == 0)
                .Take(PerPageMax)
                .Select(one => one.Diagram),
        ];
}
