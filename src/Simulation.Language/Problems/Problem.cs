namespace Simulation.Language.Problems;

/// <summary>The severity of a problem.</summary>
public enum ProblemSeverity
{
    /// <summary>The scenario cannot run.</summary>
    Error,

    /// <summary>The problem is reported, but the scenario still runs.</summary>
    Warning,
}

/// <summary>An error or warning about the user's input.</summary>
/// <param name="Where">The position of the offending text.</param>
/// <param name="Code">A code of <see cref="ProblemCatalog"/>.</param>
/// <param name="Severity">Whether it keeps the scenario from running.</param>
/// <param name="Message">The description, in one sentence without a final period.</param>
/// <param name="Suggestion">The suggested fix, or null if there is none.</param>
public sealed record Problem(
    SourceSpan Where,
    string Code,
    ProblemSeverity Severity,
    string Message,
    string? Suggestion
)
{
    /// <summary>Lines of YAML that illustrate the suggestion, or null. They never come from the user's file.</summary>
    internal string? Example { get; init; }

    /// <summary>Whether the warning is only advice, which rules out no candidate of a search.</summary>
    internal bool IsAdvice { get; init; }

    /// <summary>Whether the problem is an option without effect, whose key is at <see cref="Where"/>.</summary>
    internal bool IsUnusedOption { get; init; }
}
