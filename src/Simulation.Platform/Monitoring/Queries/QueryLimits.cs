namespace Simulation.Platform.Monitoring.Queries;

/// <summary>Limits that bound the stack depth and the time needed to parse and evaluate queries.</summary>
internal static class QueryLimits
{
    /// <summary>The maximum number of characters in a query.</summary>
    public const int LengthMax = 8_192;

    /// <summary>The maximum nesting of parentheses, function calls and unary minus signs.</summary>
    public const int DepthMax = 64;

    /// <summary>The maximum number of binary operators in a query. Each adds a level to the syntax tree.</summary>
    public const int OperatorsMax = 256;

    /// <summary>The longest range or offset, in days.</summary>
    public const int RangeDaysMax = 3_650;

    /// <summary>The maximum number of steps of a subquery, multiplied over nested subqueries.</summary>
    public const int SubqueryStepsMax = 11_000;

    /// <summary>The maximum number of characters in a label value that a query computes.</summary>
    public const int LabelLengthMax = 1_024;

    /// <summary>The maximum number of series in the result of a rule.</summary>
    public const int RuleSeriesMax = 100_000;

    /// <summary>The maximum number of recording rules, and of alerts, in a monitoring component.</summary>
    public const int RulesMax = 1_000;

    /// <summary>The maximum number of characters in a regular expression.</summary>
    public const int PatternLengthMax = 256;

    /// <summary>The maximum number of different regular expressions in a monitoring component.</summary>
    public const int PatternsMax = 100;
}
