namespace Simulation.Histories.Reading;

/// <summary>An error in a history file.</summary>
/// <param name="Line">The one-based line.</param>
/// <param name="Column">The one-based column, in characters.</param>
/// <param name="Message">One sentence that states what was found and what was expected.</param>
internal sealed record HistoryProblem(int Line, int Column, string Message)
{
    /// <inheritdoc/>
    public override string ToString() => $"{Line}:{Column}: {Message}";
}
