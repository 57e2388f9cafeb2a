namespace Simulation.Language.Problems;

/// <summary>
/// Collects problems that keep their severity only if every matrix cell has them. Otherwise an error becomes a warning,
/// and a warning is left out.
/// </summary>
internal sealed class CellProblems
{
    private readonly List<(int Cell, Problem Problem)> _problems = [];
    private int _cellCount;

    /// <summary>Starts the check of another cell.</summary>
    public void BeginCell() => _cellCount++;

    /// <summary>Adds a problem of the current cell.</summary>
    public void Add(Problem problem) => _problems.Add((_cellCount, problem));

    /// <summary>Returns the problems with their final severity.</summary>
    /// <param name="isWholeMatrix">False if cells were left out, which may not have the problems.</param>
    public IEnumerable<Problem> Resolve(bool isWholeMatrix) =>
        from found in _problems
        group found by (
            found.Problem.Where.File,
            found.Problem.Where.Line,
            found.Problem.Where.Column
        ) into position
        let isEverywhere = isWholeMatrix && position.DistinctBy(one => one.Cell).Count() == _cellCount
        from one in position
        where isEverywhere || one.Problem.Severity == ProblemSeverity.Error
        select isEverywhere
            ? one.Problem
            : one.Problem with
            {
                Severity = ProblemSeverity.Warning,
                Message = one.Problem.Message + " in some matrix cells",
            };
}
