using Simulation.Experiments.Comparisons;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Designs;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Overviews;

/// <summary>The sections of a table that need their own runs.</summary>
[Flags]
internal enum OverviewParts
{
    AsWritten = 0,
    Guarantees = 1,
    Capacity = 2,
    Failures = 4,
    Yearly = 8,
    All = Guarantees | Capacity | Failures | Yearly,
}

/// <summary>Runs the experiments behind the table of <c>simlab compare</c>, starting with the cheapest.</summary>
internal sealed class OverviewBuilder(
    ILaboratory laboratory,
    BatchRunner runner,
    IReadOnlyList<ScenarioFile> files,
    OverviewParts parts
)
{
    /// <summary>The usual number of runs for one design.</summary>
    private static readonly (OverviewParts Part, int Count)[] TypicalRuns =
    [
        (OverviewParts.Guarantees, GuaranteeSection.SeedCount),
        (OverviewParts.Capacity, CapacitySection.TypicalRuns),
        (OverviewParts.Failures, 8),
    ];

    private readonly WrittenSection _written = new([
        .. files.SelectMany(file => file.Scenario.Runs, (_, run) => run.Scenario!),
    ]);

    /// <summary>The metrics that the runs as written must measure.</summary>
    public IEnumerable<MetricRequest> Requests => _written.Requests;

    /// <summary>Counts the sections after one in the progress, so that its estimate is of the whole table.</summary>
    public void ExpectSectionsAfter(OverviewParts part) =>
        runner.LaterCount =
            TypicalRuns.Where(one => one.Part > part && parts.HasFlag(one.Part)).Sum(one => one.Count)
            * files.Sum(file => file.Scenario.Runs.DistinctBy(CellOf, StringComparer.Ordinal).Count());

    /// <summary>Returns the columns.</summary>
    /// <param name="inputs">The runs of each file, by seed and then by matrix cell.</param>
    public OverviewDesigns DesignsOf(IReadOnlyList<ComparedInput> inputs) =>
        new(laboratory, runner, [.. files.SelectMany(file => DesignsOf(file, inputs[file.Index].Runs))]);

    /// <summary>Returns the table.</summary>
    /// <param name="hasChart">Whether a page is written, whose chart needs more loads.</param>
    /// <param name="finished">Receives the table after each section.</param>
    public OverviewTable Build(OverviewDesigns designs, bool hasChart, Action<OverviewTable> finished)
    {
        OverviewTable overview = new(
            files is [var only]
                ? only.Scenario.Name
                : $"Comparison of {Prose.List(files.Select(file => file.Source.Path))}",
            [.. designs.All.Select(design => design.Label)]
        );
        void Add(OverviewParts part, Func<OverviewSection> run)
        {
            if (parts.HasFlag(part))
            {
                ExpectSectionsAfter(part == OverviewParts.AsWritten ? OverviewParts.All : part);
                overview = overview with { Sections = [.. overview.Sections, run()] };
                finished(overview);
            }
        }

        bool hasYear =
            parts.HasFlag(OverviewParts.Yearly)
            && designs.All.Any(design => design.Cell.Options.Availability is not null);
        DesignSurveys surveys = new(designs, parts.HasFlag(OverviewParts.Failures), hasYear);
        Add(OverviewParts.AsWritten, () => _written.Of(designs));
        Add(OverviewParts.Guarantees, new GuaranteeSection(designs).Run);
        Add(OverviewParts.Capacity, new CapacitySection(designs, hasChart).Run);
        Add(OverviewParts.Failures, () => new FailureSection(designs, surveys.All).Build());
        Add(OverviewParts.AsWritten, () => TotalSection.Of(designs, hasYear ? surveys.WithYears() : []));
        return overview with
        {
            Topologies = hasChart ? [.. designs.All.Select(design => design.Topology)] : [],
            Assumptions =
            [
                .. designs
                    .All.SelectMany(design => Assumptions.OutcomesOf(design.Cell))
                    .DistinctBy(one => (one.Id, one.Path, one.Reason)),
            ],
            Advice = parts == OverviewParts.All ? AdviceFor(designs.All) : null,
            StopReason = runner.Stop.Reason,
        };
    }

    private static string CellOf(PlannedRun run) => string.Join('\n', run.Cell);

    private static string? AdviceFor(IReadOnlyList<OverviewDesign> designs)
    {
        string?[] lacking =
        [
            designs.Any(one => one.Cell.Faults.Count > 0)
                ? null
                : "'faults' for the requests that are served during them",
            designs.Any(one => one.Cell.Options.Availability is not null)
                ? null
                : "'availability' for the downtime per year",
            designs.Any(one => one.Runs[0].Written!.Cost is not null) ? null : "'topology.cost' for the cost",
            designs.Count > 1 ? null : "'designs' or a second file for more columns",
        ];
        return lacking.All(one => one is null) ? null : $"Add {Prose.List(lacking.OfType<string>())}.";
    }

    private IEnumerable<OverviewDesign> DesignsOf(ScenarioFile file, IReadOnlyList<MeasuredRun> runs)
    {
        IEnumerable<ulong> seeds = runs.Select(run => run.Seed).Distinct().Take(GuaranteeSection.SeedCount);
        PlannedRun[][] cells =
        [
            .. SeedSeries
                .Load(laboratory, file.Source, seeds)
                .Runs.GroupBy(CellOf, StringComparer.Ordinal)
                .Select(same => same.ToArray()),
        ];
        string[] varied = file.VariedKeys;
        string LabelOf(PlannedRun run)
        {
            IEnumerable<string> values = run
                .Cell.Where(value => varied.Contains(value.Key))
                .Select(BuiltDesign.NameOf);
            string own = Redaction.Mask(string.Join(' ', values));
            return files.Count > 1 ? $"{file.Label} {own}".TrimEnd()
                : own.Length > 0 ? own
                : file.Scenario.Name;
        }

        return cells.Select(
            (cell, index) =>
                new OverviewDesign(
                    LabelOf(cell[0]),
                    file.Source,
                    cell,
                    [.. runs.Where((_, place) => place % cells.Length == index)]
                )
        );
    }
}
