using Simulation.Components;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Determinism;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Overviews;

/// <summary>One column of the table of <c>simlab compare</c>.</summary>
/// <param name="Seeds">The design under the first seeds. Searches use the first.</param>
/// <param name="Runs">The runs with the file's own load and faults, one for each seed that finished.</param>
internal sealed record OverviewDesign(
    string Label,
    ScenarioSource Source,
    IReadOnlyList<PlannedRun> Seeds,
    IReadOnlyList<MeasuredRun> Runs
)
{
    public ScenarioCell Cell => Seeds[0].Scenario!;

    /// <summary>The design's graph, or null if deploying it would start a program.</summary>
    public TopologyOutcome? Topology => field ??= TopologyOf(Cell);

    /// <inheritdoc cref="Topology"/>
    public static TopologyOutcome? TopologyOf(ScenarioCell cell) =>
        cell.HasPrograms || cell.Isolation == Isolation.Machine
            ? null
            : ScratchThread.Run(() => TopologyRecorder.Preview(cell with { Faults = [] }));
}

/// <summary>The columns of a table, and the means to run them.</summary>
internal sealed record OverviewDesigns(
    ILaboratory Laboratory,
    BatchRunner Runner,
    IReadOnlyList<OverviewDesign> All
)
{
    public ComparedDesign[] Compared =>
        [.. All.Select(design => new ComparedDesign(design.Label, design.Runs))];

    /// <summary>Measures the designs of each file together, and returns a result for each column.</summary>
    public T[] Measure<T>(Func<ScenarioSource, OverviewDesign[], IEnumerable<T>> measure) =>
        [
            .. All.GroupBy(
                    design => design.Source,
                    (IEqualityComparer<ScenarioSource>)ReferenceEqualityComparer.Instance
                )
                .SelectMany(file => measure(file.Key, [.. file])),
        ];

    /// <summary>Returns each distinct sentence once, with the names of its designs unless all have it.</summary>
    /// <param name="sentences">The sentences of each design.</param>
    public string[] Notes(IEnumerable<IEnumerable<string?>> sentences) =>
        [
            .. from design in All.Zip(sentences)
            from text in design.Second.OfType<string>().Distinct(StringComparer.Ordinal)
            group design.First.Label by text into labels
            select labels.Count() == All.Count ? labels.Key : $"{Prose.List(labels, 3)}: {labels.Key}",
        ];
}
