namespace Simulation.Measurement.Expressions;

/// <summary>An error in an expression.</summary>
/// <param name="Offset">The zero-based offset of the error in the text.</param>
/// <param name="Length">How many characters it spans; at least 1, even at the end of the text.</param>
/// <param name="Message">The error message, such as <c>unknown metric 'lost_wirtes'</c>.</param>
/// <param name="Suggestion">The suggested fix, shown after the caret. Null if there is none.</param>
public sealed record ExpressionProblem(int Offset, int Length, string Message, string? Suggestion)
{
    /// <summary>The error category, which determines the problem code. The default is a syntax error.</summary>
    public ExpressionProblemKind Kind { get; init; }

    /// <summary>Whether the name that does not exist is that of a metric, which has its own problem code.</summary>
    internal bool IsUnknownMetric { get; init; }
}

/// <summary>The categories of errors in expressions.</summary>
public enum ExpressionProblemKind
{
    /// <summary>A syntax error.</summary>
    Grammar,

    /// <summary>A metric, aggregate, model, workload, event, filter or fault that does not exist.</summary>
    Name,

    /// <summary>A quantity whose unit is missing, unknown or wrong for the metric.</summary>
    Unit,
}
