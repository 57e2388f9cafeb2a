using Simulation.Kernel;

namespace Simulation.Language.Problems;

/// <summary>Collects the problems of a scenario so that they can all be reported together.</summary>
internal sealed class ProblemList
{
    private readonly List<Problem> _problems = [];
    private readonly HashSet<Problem> _seenProblems = [];
    private readonly List<SourceSpan> _suppressedSpans = [];
    private readonly HashSet<string> _designs = new(StringComparer.Ordinal);
    private readonly List<(Problem Problem, string Design)> _problemsOfDesigns = [];

    /// <summary>
    /// The number of errors found, including duplicates and suppressed ones but not warnings. Compare it before
    /// and after a step to detect failure.
    /// </summary>
    public int ErrorCount { get; private set; }

    /// <summary>Whether any error was found.</summary>
    public bool HasErrors => ErrorCount > 0;

    /// <summary>Whether the scenario is too large. The loader then skips the remaining cells of the matrix.</summary>
    internal bool IsPastLimit { get; set; }

    /// <summary>The problems whose severity is known only after all matrix cells are checked.</summary>
    internal CellProblems PerCell { get; } = new();

    /// <summary>The real setting names that were replaced with options.</summary>
    internal WrittenNames WrittenNames { get; } = new();

    /// <summary>The number of YAML nodes read from all files of the scenario.</summary>
    internal int YamlNodeCount { get; set; }

    /// <summary>The design that is being checked, or null. A problem that only some designs have names them.</summary>
    internal string? Design
    {
        get;
        set
        {
            field = value;
            if (value is not null)
            {
                _designs.Add(value);
            }
        }
    }

    /// <summary>
    /// Adds an error. Duplicates are listed once, because every matrix cell finds the same error.
    /// </summary>
    public void Error(string code, SourceSpan where, string message, string? suggestion = null) =>
        Add(new Problem(where, code, ProblemSeverity.Error, message, suggestion));

    /// <summary>Adds a warning. Duplicates are listed once.</summary>
    public void Warning(string code, SourceSpan where, string message, string? suggestion = null) =>
        Add(new Problem(where, code, ProblemSeverity.Warning, message, suggestion));

    /// <summary>
    /// Suppresses further problems in a value that could not be parsed, because they are follow-on errors.
    /// </summary>
    public void Spoil(SourceSpan value) => _suppressedSpans.Add(value);

    /// <summary>Returns the problems sorted by file, line and column, and then in order of discovery.</summary>
    public IReadOnlyList<Problem> Sorted()
    {
        ILookup<Problem, string> designs = _problemsOfDesigns.ToLookup(one => one.Problem, one => one.Design);
        return
        [
            .. _problems
                .OrderBy(problem => problem.Where.File, StringComparer.Ordinal)
                .ThenBy(problem => problem.Where.Line)
                .ThenBy(problem => problem.Where.Column)
                .Select(problem => NameDesigns(problem, designs[problem]))
                .Select(WrittenNames.Annotate),
        ];
    }

    /// <summary>Adds a problem. Duplicates are listed once.</summary>
    public void Add(Problem problem)
    {
        Invariant.That(ProblemCatalog.Find(problem.Code) is not null);
        ErrorCount += problem.Severity == ProblemSeverity.Error ? 1 : 0;
        if (!_suppressedSpans.Exists(value => value.Holds(problem.Where)) && _seenProblems.Add(problem))
        {
            _problems.Add(problem);
        }

        if (Design is not null)
        {
            _problemsOfDesigns.Add((problem, Design));
        }
    }

    private Problem NameDesigns(Problem problem, IEnumerable<string> designs)
    {
        List<string> affected = [.. designs.Distinct(StringComparer.Ordinal)];
        return affected.Count == 0 || affected.Count == _designs.Count
            ? problem
            : problem with
            {
                Message = $"{problem.Message} (design {string.Join(", ", affected)})",
            };
    }
}
