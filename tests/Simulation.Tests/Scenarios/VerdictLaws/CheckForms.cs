using Simulation.Kernel.Metrics;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.VerdictLaws;

/// <summary>Writes a check of every built-in metric, so that the laws cover a new metric without a change.</summary>
internal static class CheckForms
{
    /// <summary>The metrics of traffic, events and states, whose absence is an observation too.</summary>
    public static readonly string[] OfActivity =
    [
        "convergence",
        "cost",
        "egress",
        "elections",
        "false_pages",
        "keys_moved",
        "messages_dropped",
        "messages_sent",
        "operations",
        "time_with_two_primaries",
    ];

    /// <summary>The metrics in which a client sees that a store refuses every request.</summary>
    public static readonly string[] OfService =
    [
        "availability",
        "budget_used",
        "error_rate",
        "latency",
        "lost",
        "refused",
        "served",
        "throughput",
        "unavailability",
    ];

    /// <summary>Returns bounds that a healthy system meets with a wide margin.</summary>
    public static IEnumerable<string> LooseBoundsOn(MetricDefinition metric, string filter = "") =>
        from value in metric.IsDistribution
            ? ["p50({0})", "p99({0})", "max({0})", "mean({0})"]
            : (string[])["{0}"]
        select value.Replace("{0}", metric.Name + filter, StringComparison.Ordinal)
            + metric.Unit switch
            {
                MetricUnit.Duration => " < 10m",
                MetricUnit.Rate => " > 1/s",
                MetricUnit.Ratio => metric.Name is "availability" or "served" ? " > 1%" : " < 99%",
                MetricUnit.Bytes => " < 1GB",
                MetricUnit.Money => " < $1000000",
                _ => " < 1000000",
            };

    /// <summary>Runs a system with some checks, each of which may be followed by other keys of its entry.</summary>
    public static RunResult Run(string system, IEnumerable<(string That, string Keys)> checks)
    {
        string entries = string.Join('\n', checks.Select(one => $"  - {{that: \"{one.That}\", {one.Keys}}}"));
        return TestScenario.RunWithNamedModels(
            TestScenario.Load($"scenario: v1\nname: law\n{system}\nexpect:\n{entries}").Single()
        );
    }

    /// <summary>Returns the checks of a run that passed.</summary>
    public static string[] PassesOf(RunResult run) =>
        [
            .. run
                .Expectations.Where(one => one.Judgement == Judgement.Held)
                .Select(one => $"{one.That} {one.Part}".TrimEnd()),
        ];
}
