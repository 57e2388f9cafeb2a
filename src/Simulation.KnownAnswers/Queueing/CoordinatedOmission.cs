using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Queueing;

/// <summary>
/// Checks the latencies that closed-loop and open-loop clients measure while a server is paused.
/// </summary>
internal static class CoordinatedOmission
{
    public static ControlledRow Row { get; } =
        new(
            "OMISSION",
            "A server responds in 1 ms for 100 s and then pauses for 100 s. Clients send a request every 10 "
                + "ms. Latencies are in ms.",
            "Tene, \"How NOT to Measure Latency\", Strange Loop 2015",
            Measure,
            new NegativeControl(
                "The closed-loop and open-loop clients are swapped.",
                ("think: 9ms", "rate: 100/s, arrival: constant"),
                ("rate: 100/s, arrival: constant", "think: 9ms")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        const string Closed = "think: 9ms";
        const string Open = "rate: 100/s, arrival: constant";
        double[] closed = MeasureLatencies(experiment, Closed);
        yield return Compare("p99.99, closed loop", 1, Estimate.Quantile(closed, 0.9999));
        yield return Compare("mean, closed loop", 11.0, Mean(closed));
        double[] open = MeasureLatencies(experiment, Open);
        yield return Compare("mean, open loop", 25_000, Mean(open));
        yield return Compare("p75, open loop", 50_000, Estimate.Quantile(open, 0.75));
        double[] routed = MeasureLatencies(experiment, Open, "name");
        yield return Compare("p75, open loop, through a router", 50_000, Estimate.Quantile(routed, 0.75));
    }

    private static KnownAnswer Compare(string what, double published, Estimate simulated) =>
        new(what, published, simulated, Tolerance.Share(0.02));

    /// <summary>
    /// Returns the mean without a confidence interval, because the scenario has no randomness.
    /// </summary>
    private static Estimate Mean(double[] latencies) =>
        new(latencies.Average(), double.NaN, latencies.Length);

    private static double[] MeasureLatencies(Experiment experiment, string load, string target = "server") =>
        [.. experiment.Run(Yaml(load, target), seed: 1).Latencies().Order()];

    /// <summary>
    /// Builds a scenario in which request 10,000 completes at exactly 100 s, just before the pause.
    /// </summary>
    private static string Yaml(string load, string target) =>
        $$"""
            scenario: v1
            name: omission
            duration: 200001ms
            topology:
              regions: {lab: {nodes: [n1, n2]} }
              links:
                - {within: [lab], latency: 0s}
            components:
              server: {kind: service, runs-on: [n1], workers: 1000000, service-time: 1ms}
              name: {kind: traffic-router, target: server, order: [n1], runs-on: [n2], dns-ttl: 1h}
            workload:
              - {name: users, clients: {lab: 1}, target: {{target}}, {{load}}, mix: {read: 100%}, timeout: 1h}
            faults:
              - {id: frozen, at: 100001ms, for: 100s, inject: pause, nodes: [n1]}
            """;
}
