using Simulation.Experiments.Invocation;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Results.Running;

namespace Simulation.Experiments.Comparisons;

/// <summary>The comparisons that the arguments of <c>simlab compare</c> call for.</summary>
/// <param name="Comparisons">At least one.</param>
internal sealed record ComparisonSet(IReadOnlyList<Comparison> Comparisons)
{
    /// <summary>A message for each matrix cell that has no counterpart in another input.</summary>
    public IReadOnlyList<string> UnmatchedCells { get; init; } = [];

    /// <summary>False if the inputs share no matrix cell, so that the comparisons are only informative.</summary>
    public bool IsLikeForLike { get; init; } = true;

    /// <summary>Compares the values of one matrix key, once for each combination of the other keys.</summary>
    public static ComparisonSet ByKey(IReadOnlyList<MeasuredRun> runs, string by, string? baseline)
    {
        if (runs.Any(run => run.Cell.All(value => value.Key != by)))
        {
            string keys = string.Join(", ", runs[0].Cell.Select(value => value.Key).Where(key => key != by));
            throw new CommandFailure(
                ExitCode.WrongCommand,
                $"no key '{by}' in the matrix of {runs[0].Scenario}; "
                    + (keys.Length == 0 ? "it has no keys with several values" : "its keys are: " + keys)
            );
        }

        return new([
            .. runs.GroupBy(
                    run => FormatLabel(run.Cell.Where(value => value.Key != by)),
                    StringComparer.Ordinal
                )
                .Select(group =>
                    ComparePooled(
                        $"{runs[0].Scenario} by {by}",
                        WhereSuffix(group.Key),
                        [
                            .. group
                                .GroupBy(
                                    run => run.Cell.First(value => value.Key == by).Value,
                                    StringComparer.Ordinal
                                )
                                .Select(design => new ComparedDesign(design.Key, [.. design])),
                        ],
                        baseline
                    )
                ),
        ]);
    }

    /// <summary>
    /// Compares each matrix cell of the baseline input with the cells of the other inputs that agree on all
    /// shared keys. With one input, or if <paramref name="baseline"/> names a cell, compares all cells at once.
    /// </summary>
    public static ComparisonSet AcrossInputs(IReadOnlyList<ComparedInput> inputs, string? baseline)
    {
        List<Cell> cells = [.. inputs.SelectMany(CellsOf)];
        List<ComparedDesign> all = BuildDesigns(inputs, cells);
        string title = StoredDesigns.Title(all);
        int named = inputs.ToList().FindIndex(input => input.Name == baseline);
        if (inputs.Count == 1 || (baseline is not null && named < 0))
        {
            return new([ComparePooled(title, where: "", all, baseline)]);
        }

        int first = Math.Max(named, 0);
        return cells.Count == inputs.Count
            ? new([new Comparison(title, all, first)])
            : ByCell(inputs, cells, first, title);
    }

    private static ComparisonSet ByCell(
        IReadOnlyList<ComparedInput> inputs,
        List<Cell> cells,
        int baseline,
        string title
    )
    {
        List<Cell> own = cells.FindAll(cell => cell.Input == baseline);
        List<Comparison> comparisons = [];
        List<string> unmatched = [];
        foreach (Cell cell in own)
        {
            List<Cell> matches = cells.FindAll(other => other.Input != baseline && other.Matches(cell));
            unmatched.AddRange(
                inputs
                    .Where((_, index) => index != baseline && !matches.Exists(match => match.Input == index))
                    .Select(input => Missing(cell, input))
            );
            if (matches.Count > 0)
            {
                string where = own.Count > 1 ? WhereSuffix(FormatLabel(cell.Values)) : "";
                comparisons.Add(
                    new Comparison(title + where, BuildDesigns(inputs, [cell, .. matches]), 0)
                    {
                        Subject = title,
                    }
                );
            }
        }

        unmatched.AddRange(
            cells
                .Where(cell => cell.Input != baseline && !own.Exists(cell.Matches))
                .Select(cell => Missing(cell, inputs[baseline]))
        );
        return comparisons.Count > 0
            ? new(comparisons) { UnmatchedCells = unmatched }
            : new([new Comparison(title, BuildDesigns(inputs, cells), cells.IndexOf(own[0]))])
            {
                UnmatchedCells = unmatched,
                IsLikeForLike = false,
            };

        string Missing(Cell cell, ComparedInput other) =>
            $"{FormatLabel(cell.Values)} of {inputs[cell.Input].Name} has no counterpart in {other.Name}";
    }

    private static IEnumerable<Cell> CellsOf(ComparedInput input, int index) =>
        input
            .Runs.GroupBy(run => FormatLabel(run.Cell), StringComparer.Ordinal)
            .Select(runs => new Cell(index, [.. runs]));

    /// <summary>Gives each cell a unique label.</summary>
    private static List<ComparedDesign> BuildDesigns(IReadOnlyList<ComparedInput> inputs, List<Cell> cells)
    {
        IEnumerable<ComparedDesign> designs = inputs.All(input => input.IsStored)
            ? StoredDesigns.Of(cells.Select(cell => cell.Runs))
            : cells.Select(cell =>
            {
                bool isOnly = cells.Count(other => other.Input == cell.Input) == 1;
                string name = inputs[cell.Input].Name;
                return new ComparedDesign(isOnly ? name : $"{name} {FormatLabel(cell.Values)}", cell.Runs);
            });
        List<ComparedDesign> unique = [];
        foreach (ComparedDesign design in designs)
        {
            bool isTaken = unique.Exists(other => other.Label == design.Label);
            unique.Add(isTaken ? design with { Label = $"{design.Label} ({unique.Count + 1})" } : design);
        }

        return unique;
    }

    private static Comparison ComparePooled(
        string title,
        string where,
        List<ComparedDesign> designs,
        string? baseline
    )
    {
        if (designs.Count < 2)
        {
            throw new CommandFailure(
                ExitCode.WrongCommand,
                $"{title}{where} has one design only, so there is nothing to compare"
            );
        }

        int index = baseline is null
            ? 0
            : designs.FindIndex(design =>
                design.Label == baseline
                || design.Label.EndsWith("=" + baseline, StringComparison.Ordinal)
                || design.Label.EndsWith(" " + baseline, StringComparison.Ordinal)
                || design.Runs.Any(run => run.Id == baseline)
            );
        return index >= 0
            ? new Comparison(title + where, designs, index) { Subject = title }
            : throw new CommandFailure(
                ExitCode.WrongCommand,
                $"--baseline: no design '{baseline}'; the designs are: "
                    + string.Join(", ", designs.Select(design => design.Label))
            );
    }

    private static string WhereSuffix(string cell) => cell.Length == 0 ? "" : ", where " + cell;

    private static string FormatLabel(IEnumerable<CellValue> cell) =>
        string.Join(' ', cell.Select(value => $"{value.Key}={value.Value}"));

    /// <summary>The runs of one matrix cell of the input with the given index.</summary>
    private sealed record Cell(int Input, IReadOnlyList<MeasuredRun> Runs)
    {
        public IReadOnlyList<CellValue> Values => Runs[0].Cell;

        public bool Matches(Cell other) =>
            !Values.Any(own => other.Values.Any(value => value.Key == own.Key && value.Value != own.Value));
    }
}
