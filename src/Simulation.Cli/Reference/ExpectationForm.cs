namespace Simulation.Cli.Reference;

/// <summary>One syntactic form of an expectation under <c>expect:</c>.</summary>
/// <param name="Pattern">The syntax, with placeholders.</param>
/// <param name="Summary">The condition under which the expectation passes.</param>
/// <param name="Example">An example that is valid with a workload <c>people</c> and the event
/// <c>leader-elected</c>.</param>
internal sealed record ExpectationForm(string Pattern, string Summary, string Example)
{
    /// <summary>All supported forms.</summary>
    public static IReadOnlyList<ExpectationForm> All { get; } =
    [
        new(
            "metric{filters} op quantity",
            "the metric, measured over the `during` window, satisfies the comparison",
            "availability{region=us} >= 99.9%"
        ),
        new(
            "aggregate(metric, filters) op quantity",
            "the aggregate of a distribution, such as a percentile, satisfies the comparison",
            "p99(latency, region=us) < 60ms"
        ),
        new(
            "history(x) is MODEL",
            "the history of workload x satisfies the model",
            "history(people) is linearizable"
        ),
        new(
            "history(x) is not MODEL",
            "the history violates the model, which demonstrates a guarantee that the design lacks",
            "history(people) is not serializable"
        ),
        new(
            "history(x) satisfies A, B",
            "the history satisfies each of the models",
            "history(people) satisfies monotonic-reads, read-your-writes"
        ),
        new(
            "converged within D",
            "all replicas agree again within D of the fault named by `after`",
            "converged within 5s"
        ),
        new("never EVENT", "the event does not occur in the `during` window", "never leader-elected"),
    ];
}
