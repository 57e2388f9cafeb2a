using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Services;

/// <summary>Checks the latency distribution and the extra load of hedged requests.</summary>
internal static class HedgedCalls
{
    public static ControlledRow Row { get; } =
        new(
            "HEDGE",
            "Calls have exponential latencies with a mean of 10 ms, and are hedged after 10 ms.",
            "Dean and Barroso, \"The Tail at Scale\", CACM 56(2), 2013; P(T > t) = (1 - F(t))(1 - F(t - d))",
            Measure,
            new NegativeControl(
                "Latencies are uniform with the same mean.",
                ("exponential(10ms)", "uniform(5ms, 15ms)")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        int operations = experiment.Samples(150_000);
        LabRun run = experiment.Run(Yaml(operations), seed: 1);
        LabRun Rerun() => experiment.Run(Yaml(operations * 2), seed: 2);
        // With t in mean service times, (1 - F(t))(1 - F(t - d)) is exp(-t) before the hedge and exp(-(2t -
        // d)) after it.
        foreach (
            (int at, double published) in ((int, double)[])[(5, 0.606531), (15, 0.135335), (25, 0.0183156)]
        )
        {
            yield return experiment.RetryOnFailure(attempt =>
                FractionSlowerThan(attempt == 1 ? run : Rerun(), at, published)
            );
        }

        yield return experiment.RetryOnFailure(attempt => HedgedFraction(attempt == 1 ? run : Rerun()));
    }

    private static KnownAnswer FractionSlowerThan(LabRun run, int milliseconds, double published)
    {
        double[] latencies = [.. run.Latencies()];
        return new KnownAnswer(
            $"P(T > {milliseconds} ms)",
            published,
            Estimate.Proportion(latencies.Count(latency => latency > milliseconds), latencies.Length),
            Tolerance.InInterval
        );
    }

    /// <summary>Measures the fraction of calls that are hedged, which is 1 - F(d).</summary>
    private static KnownAnswer HedgedFraction(LabRun run)
    {
        long calls = run.Metrics.Counts("front", "calls").Total;
        long attempts = run.Metrics.Counts("front", "attempts").Total;
        return new KnownAnswer(
            "extra requests",
            0.367879,
            Estimate.Proportion(attempts - calls, calls),
            Tolerance.InInterval
        );
    }

    private static string Yaml(int operations) =>
        $$"""
            scenario: v1
            name: hedge
            duration: {{operations / 1_000}}s
            topology:
              regions: {lab: {nodes: [n1, n2]} }
              links:
                - {within: [lab], latency: 0s}
            components:
              server: {kind: service, runs-on: [n1], workers: 1000000, service-time: "exponential(10ms)"}
              front:
                kind: service
                runs-on: [n2]
                workers: 1000000
                service-time: 0s
                calls: [server]
                call-timeout: 60s
                policy: {hedge: {after: 10ms} }
            workload:
              - {name: users, target: front, rate: 1000/s, mix: {read: 100%}, timeout: 60s}
            """;
}
