using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.Measurement.Expressions;

/// <summary>A parsed expression under <c>expect:</c>. All its names exist and are canonical.</summary>
public closed record Expectation
{
    private Expectation() { }

    /// <summary>Returns the consistency models that the expectation names, each with its workload.</summary>
    internal IEnumerable<(string Workload, string Model)> NamedModels() =>
        this switch
        {
            IsModel claim => [(claim.Workload, claim.Model)],
            IsNotModel claim => [(claim.Workload, claim.Model)],
            Satisfies claim => claim.Models.Select(model => (claim.Workload, model)),
            _ => [],
        };

    /// <summary>Compares a metric with a limit, as in <c>p99(latency) &lt; 60ms</c>.</summary>
    /// <param name="Metric">The metric on the left side.</param>
    /// <param name="Operator">The comparison operator.</param>
    /// <param name="Limit">
    /// The limit, in the metric's unit. For a quotient, it is a plain number or a percentage.
    /// </param>
    public sealed record Compare(MetricCall Metric, Comparison Operator, Quantity Limit) : Expectation
    {
        /// <summary>The metric to divide by, which has the same unit. Null if there is no quotient.</summary>
        public MetricCall? Divisor { get; init; }

        /// <summary>The unit of the metric, and of its divisor.</summary>
        public required MetricUnit Unit { get; init; }

        /// <summary>The metric, followed by its divisor if it has one.</summary>
        internal IReadOnlyList<MetricCall> Calls => Divisor is null ? [Metric] : [Metric, Divisor];

        /// <summary>Whether a larger value could violate the comparison.</summary>
        internal bool IsUpperBound =>
            Operator is Comparison.Less or Comparison.LessOrEqual or Comparison.Equal;
    }

    /// <summary>A history satisfies one model: <c>history(shoppers) is linearizable</c>.</summary>
    public sealed record IsModel(string Workload, string Model) : Expectation;

    /// <summary>Asserts that a history violates a model, as in <c>history(x) is not serializable</c>.</summary>
    public sealed record IsNotModel(string Workload, string Model) : Expectation;

    /// <summary>Asserts that a history satisfies each of several models.</summary>
    public sealed record Satisfies(string Workload, IReadOnlyList<string> Models) : Expectation;

    /// <summary>Asserts that the replicas converged within a time limit.</summary>
    public sealed record ConvergedWithin(SimDuration Limit) : Expectation;

    /// <summary>Asserts that an event did not occur.</summary>
    public sealed record Never(string EventName) : Expectation;

    /// <summary>
    /// Asserts that an alert fired, with an optional deadline: <c>alert(page) fired within 2m</c>.
    /// </summary>
    public sealed record AlertFired(string Alert, SimDuration? Limit) : Expectation;

    /// <summary>An alert did not fire: <c>alert(page) never fired</c>.</summary>
    public sealed record AlertQuiet(string Alert) : Expectation;

    /// <summary>A condition under <c>stop:</c> ended the run early.</summary>
    public sealed record RunStopped : Expectation;
}

/// <summary>The operator that compares a measured value with a limit.</summary>
public enum Comparison
{
    /// <summary>Written <c>&lt;</c>.</summary>
    Less,

    /// <summary>Written <c>&lt;=</c>.</summary>
    LessOrEqual,

    /// <summary>Written <c>&gt;</c>.</summary>
    Greater,

    /// <summary>Written <c>&gt;=</c>.</summary>
    GreaterOrEqual,

    /// <summary>Written <c>==</c>.</summary>
    Equal,

    /// <summary>Written <c>!=</c>.</summary>
    NotEqual,
}
