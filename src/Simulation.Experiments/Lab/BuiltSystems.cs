using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Lab;

/// <summary>Describes the designs of a command that derives its own runs from them.</summary>
internal static class BuiltSystems
{
    /// <summary>Deploys each design once, without running it.</summary>
    public static IEnumerable<BuiltDesign> Of(IEnumerable<PlannedRun> runs) =>
        runs.Where(run => run.Scenario is not null)
            .DistinctBy(run => string.Join('\n', run.Cell), StringComparer.Ordinal)
            .Select(run => new BuiltDesign(run.Cell, TopologyRecorder.Describe(run.Scenario!)));

    /// <summary>Returns a document that starts with the setup of the designs.</summary>
    public static Document WithSetup(this Document document, IEnumerable<BuiltDesign> designs) =>
        document with
        {
            Blocks = [SystemLines.Of([.. designs]), .. document.Blocks],
        };

    /// <inheritdoc cref="WithSetup(Document, IEnumerable{BuiltDesign})"/>
    public static Document WithSetup(this Document document, IEnumerable<PlannedRun> runs) =>
        document.WithSetup(Of(runs));
}
