using Simulation.Reports.Documents;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>One matrix cell and its runs.</summary>
/// <param name="Label">The cell's values, or the scenario's name if there is no matrix.</param>
/// <param name="Cell">The matrix keys with their values.</param>
/// <param name="Runs">The runs that tables and charts describe. In a report, that is the shown run alone.</param>
internal sealed record Design(string Label, IReadOnlyList<CellValue> Cell, IReadOnlyList<RunResult> Runs)
{
    private const int NamesMax = 2;

    /// <summary>The matrix keys, separated by spaces.</summary>
    public string Keys => string.Join(' ', Cell.Select(value => value.Key));

    /// <summary>The display name, such as <c>protocol=raft cut=20s</c>.</summary>
    internal string Title => Cell.Count == 0 ? Label : TitleOf(Cell);

    /// <summary>The heading of a table column that contains <see cref="RowLabel"/>.</summary>
    internal string RowHeading => Cell.Count == 1 ? Keys : "design";

    /// <summary>The display name under <see cref="RowHeading"/>, which already names a single matrix key.</summary>
    internal string RowLabel => Cell.Count == 1 ? Label : Title;

    /// <summary>The name in a sentence. A number or a boolean keeps its key, without which it means nothing.</summary>
    internal string ShortName =>
        RowLabel is [var first, ..] label and not ("true" or "false") && char.IsLetter(first) ? label : Title;

    /// <summary>
    /// The runs of all seeds. In a report, the shown one is the first, and the only one in <see cref="Runs"/>.
    /// </summary>
    internal IReadOnlyList<RunResult> Seeds { get; private init; } = Runs;

    /// <summary>Returns the design with only the run of a seed, or with its first if it lacks that seed.</summary>
    internal Design Showing(ulong seed)
    {
        RunResult[] seeds = [.. Runs.OrderBy(run => run.Seed != seed)];
        return this with { Runs = [seeds[0]], Seeds = seeds };
    }

    /// <summary>Groups runs by matrix cell, in order of first appearance.</summary>
    public static IReadOnlyList<Design> Group(IReadOnlyList<RunResult> runs) =>
        [
            .. runs.GroupBy(Name, StringComparer.Ordinal)
                .Select(group => new Design(group.Key, group.First().Cell, [.. group])),
        ];

    /// <summary>
    /// Returns the label of a run's design, as used in machine-readable output and folder names.
    /// </summary>
    public static string Name(RunResult run) =>
        run.Cell.Count == 0 ? run.Scenario : string.Join(' ', run.Cell.Select(value => value.Value));

    /// <summary>Returns the display name of a run's design.</summary>
    internal static string TitleOf(RunResult run) => run.Cell.Count == 0 ? run.Scenario : TitleOf(run.Cell);

    /// <summary>Returns a run's seed, after its design if the scenario has a matrix.</summary>
    internal static string RunLabel(RunResult run) =>
        run.Cell.Count == 0 ? $"seed {run.Seed}" : $"{TitleOf(run)}, seed {run.Seed}";

    /// <summary>Lists the display names of a few designs, or the first one and the number of others.</summary>
    internal static string Names(IReadOnlyList<Design> designs) =>
        designs.Count <= NamesMax
            ? string.Join(", ", designs.Select(design => design.Title))
            : $"{designs[0].Title} and {designs.Count - 1} more";

    /// <summary>Returns the first column of a table that has a row for each of at least one design.</summary>
    internal static Column NameColumn(IEnumerable<Design> designs)
    {
        Design[] rows = [.. designs];
        return Column.Names(rows[0].RowHeading, rows, design => design.RowLabel);
    }

    private static string TitleOf(IEnumerable<CellValue> cell) =>
        string.Join(' ', cell.Select(value => $"{value.Key}={value.Value}"));
}
