using Simulation.Language.Problems;

namespace Simulation.Scenarios.Loading;

/// <summary>Lists what a user wrote but the runs do not use, so that reports can name it.</summary>
internal static class IgnoredInput
{
    /// <summary>Returns the cells with their <see cref="ScenarioCell.Ignored"/>.</summary>
    /// <param name="warnings">The warnings of the file.</param>
    /// <param name="isWholeMatrix">False if the user selected some cells, and so expects idle expectations.</param>
    public static List<ScenarioCell> AddTo(
        List<ScenarioCell> cells,
        IEnumerable<Problem> warnings,
        bool isWholeMatrix
    )
    {
        string[] ofAll =
        [
            .. warnings
                .Where(one => one.IsUnusedOption)
                .Select(one =>
                    $"{one.Message} ({(one.Where.IsOutside ? one.Where.File : $"line {one.Where.Line}")})"
                ),
            .. cells
                .Where(_ => isWholeMatrix)
                .SelectMany(cell => cell.ExpectationsOfOtherCells)
                .ExceptBy(
                    cells.SelectMany(cell => cell.Expectations).Select(one => (one.Line, one.Column)),
                    one => (one.Line, one.Column)
                )
                .Select(one => $"'{one.Text}' applies to no run (line {one.Line})"),
        ];
        return cells.ConvertAll(cell => cell with { Ignored = ofAll });
    }
}
