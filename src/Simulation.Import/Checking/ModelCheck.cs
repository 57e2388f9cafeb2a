using Simulation.Import.Model;

namespace Simulation.Import.Checking;

/// <summary>The comparison of one entry endpoint between traces and a simulated run.</summary>
/// <param name="Rate">The requests per second in both.</param>
/// <param name="Traced">The figures of the traces.</param>
/// <param name="Simulated">The figures of the run.</param>
/// <param name="Misses">A description of each figure that differs by more than its tolerance.</param>
internal sealed record EntryCheck(
    Entry Entry,
    double Rate,
    EntryStatistics Traced,
    EntryStatistics Simulated,
    IReadOnlyList<string> Misses
)
{
    /// <summary>Whether the traces have too many errors to show how the endpoint behaves when it is healthy.</summary>
    public bool IsUnhealthy => Traced.ErrorRatio > ModelCheck.HealthyErrorRatioMax;

    /// <summary>Whether either side has too few requests for a match to be evidence.</summary>
    public bool IsSparse => Math.Min(Traced.Count, Simulated.Count) < ModelCheck.RequestsMin;

    /// <summary>The reason why the check does not confirm the model, or null if it does.</summary>
    public string? Finding =>
        IsUnhealthy
            ? $"{Numbers.Percent(Traced.ErrorRatio, 0)} of the traced requests failed, so results are unknown"
        : Misses.Count > 0 ? "in the model, " + string.Join("; ", Misses)
        : IsSparse
            ? $"only {Numbers.Count(Math.Min(Traced.Count, Simulated.Count), "request")} could be compared"
        : null;

    /// <summary>The result in one word: unhealthy, miss, sparse or ok.</summary>
    public string Verdict =>
        IsUnhealthy ? "unhealthy"
        : Misses.Count > 0 ? "miss"
        : IsSparse ? "sparse"
        : "ok";
}

/// <summary>Compares a model with traces.</summary>
internal static class ModelCheck
{
    public const double HealthyErrorRatioMax = 0.05;
    public const int RequestsMin = 30;

    private const double P50Tolerance = 0.15;
    private const double P99Tolerance = 0.30;
    private const double FractionTolerance = 0.03;
    private const int P99RequestsMin = 100;

    /// <summary>A difference that is never a miss, because the simulated links add a few microseconds.</summary>
    private const long NanosecondsTolerance = 50_000;

    public static EntryCheck Compare(
        Entry entry,
        double rate,
        EntryStatistics traced,
        EntryStatistics simulated
    )
    {
        List<string?> misses = [];
        if (simulated.Count > 0)
        {
            misses.Add(CompareTimes("p50", traced.P50, simulated.P50, P50Tolerance));
            misses.Add(
                Math.Min(traced.Count, simulated.Count) < P99RequestsMin
                    ? null
                    : CompareTimes("p99", traced.P99, simulated.P99, P99Tolerance)
            );
            misses.Add(CompareFractions("errors are", traced.ErrorRatio, simulated.ErrorRatio));
        }

        Dictionary<string, double> reach = ReachOf(entry.Endpoint, []);
        foreach (
            string service in reach
                .Keys.Union(traced.Reach.Keys, StringComparer.Ordinal)
                .Order(StringComparer.Ordinal)
        )
        {
            misses.Add(
                CompareFractions(
                    $"requests that reach {service} are",
                    traced.Reach.GetValueOrDefault(service),
                    reach.GetValueOrDefault(service)
                )
            );
        }

        return new(entry, rate, traced, simulated, [.. misses.OfType<string>()]);
    }

    private static string? CompareTimes(string name, long? traced, long? simulated, double tolerance) =>
        traced is { } real
        && simulated is { } model
        && Math.Abs(model - real) > Math.Max(real * tolerance, NanosecondsTolerance)
            ? $"{name} is {Numbers.Percent(Math.Abs(model - real) / (double)Math.Max(real, 1000), 0)} "
                + $"too {(model > real ? "high" : "low")}"
            : null;

    private static string? CompareFractions(string subject, double traced, double simulated) =>
        Math.Abs(traced - simulated) > FractionTolerance
            ? $"{subject} {Numbers.Percent(simulated, 0)}, not {Numbers.Percent(traced, 0)}"
            : null;

    /// <summary>Computes the probability that a request reaches each service through traced calls.</summary>
    private static Dictionary<string, double> ReachOf(
        EndpointModel endpoint,
        Dictionary<EndpointModel, Dictionary<string, double>> known
    )
    {
        if (!known.TryGetValue(endpoint, out Dictionary<string, double>? reach))
        {
            known[endpoint] = reach = ReachOf(new GroupStep(GroupKind.Sequence, endpoint.Steps), known);
            reach[endpoint.Service.Label] = 1;
        }

        return reach;
    }

    private static Dictionary<string, double> ReachOf(
        Step step,
        Dictionary<EndpointModel, Dictionary<string, double>> known
    )
    {
        Dictionary<string, double> reach = new(StringComparer.Ordinal);
        step = step is CallStep { OnMiss.Count: > 0 } lookup ? lookup.AsGroup() : step;
        if (step is GroupStep group)
        {
            foreach ((string service, double next) in group.Steps.SelectMany(inner => ReachOf(inner, known)))
            {
                double before = reach.GetValueOrDefault(service);
                reach[service] = before + (group.Kind == GroupKind.OneOf ? next : (1 - before) * next);
            }
        }
        else if (step is CallStep { Dependency.Exists.Source: Source.Observed } call)
        {
            reach = ReachOf(call.Dependency.Target, known);
        }

        double Missed(double once) =>
            step.Repeats.Sum(bin =>
                bin.Requests * Enumerable.Repeat(1 - once, bin.Calls).Aggregate((left, right) => left * right)
            ) / step.Repeats.Sum(bin => bin.Requests);

        return reach.ToDictionary(
            pair => pair.Key,
            pair => (1 - Missed(pair.Value)) * step.Probability,
            StringComparer.Ordinal
        );
    }
}
