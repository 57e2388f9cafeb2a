using Simulation.Experiments.Capacity;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Reports;
using Simulation.Reports.Capacity;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Documents;

namespace Simulation.Experiments.Overviews;

/// <summary>Builds the rows of the capacity, from a search with short runs.</summary>
/// <param name="hasChart">Whether to also measure the loads that only the chart needs.</param>
internal sealed class CapacitySection(OverviewDesigns designs, bool hasChart)
{
    public const int TypicalRuns = 8;

    private static readonly CapacityOptions Options = new(null, null, null, null) { IsRough = true };

    public OverviewSection Run()
    {
        DesignCapacity[] found = designs.Measure(Search);
        OverviewRow limits = new(
            "bottleneck",
            "limited by",
            [
                .. found.Select(one =>
                    one.Bottleneck is { } limit
                        ? new(OverviewCell.Measured, limit.Name, limit.Name)
                        : OverviewCell.Absent
                ),
            ]
        );
        return new(
            "Capacity",
            "the highest load, without faults",
            [
                new("capacity", "sustains about", [.. found.Select(CellOf)]),
                .. found.Any(one => one.Bottleneck is not null) ? [limits] : Array.Empty<OverviewRow>(),
            ]
        )
        {
            // The table has one note for a stop.
            Notes = designs.Runner.Stop.IsStopped
                ? []
                : designs.Notes(found.Select(one => new[] { one.Reason })),
            Assumptions = designs.Notes(
                found.Select(one =>
                    one.Points is [] ? [] : one.Notes.Prepend($"A sustained load has {one.Criterion}.")
                )
            ),
            Curves =
            [
                .. designs
                    .All.Zip(found)
                    .Where(one => one.Second.HasNumber)
                    .Select(one => (one.First.Label, one.Second)),
            ],
        };
    }

    private static OverviewCell CellOf(DesignCapacity design)
    {
        double? rate = design.Sustained is { } point ? LoadBracket.CarriedRateOf(point) : null;
        return design.Verdict switch
        {
            CapacityVerdict.Found => new("found", rate, $"{Figures.Approximate(rate!.Value, digits: 2)}/s"),
            CapacityVerdict.AtLeast => new(
                "at-least",
                rate,
                CapacityText.Answer(design.Verdict, rate!.Value)
            ),
            CapacityVerdict.AtMost => new("at-most", rate, CapacityText.Answer(design.Verdict, rate!.Value)),
            CapacityVerdict.None => new("found", 0, new(CapacityText.Answer(design), Tone.Bad)),
            CapacityVerdict.Unknown => design.HasNoLimit
                ? new("no-limit", null, "no limit set")
                : OverviewCell.Unknown,
        };
    }

    private IEnumerable<DesignCapacity> Search(ScenarioSource source, OverviewDesign[] file)
    {
        if (file.Any(design => design.Cell.HasPrograms))
        {
            return file.Select(design => new DesignCapacity(design.Seeds[0].Cell, CapacityVerdict.Unknown, [])
            {
                Reason = "Application code takes no simulated time, so no load saturates it.",
            });
        }

        DerivedRuns runs = new(designs.Runner, designs.Laboratory, source with { MeasuresLoad = true });
        DesignSearch[] searches =
        [
            .. file.Select(design => new DesignSearch(design.Seeds[0], Options, fault: null)),
        ];
        LoadSearches.Run(searches, runs, TypicalRuns);
        LoadSearches.Run(
            searches.Select(search => hasChart ? search.StartCurve() : null),
            runs,
            typicalRuns: 0
        );
        return searches.Select(search => search.Result(runs.StopReason));
    }
}
