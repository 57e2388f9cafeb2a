using System.Globalization;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Services;

/// <summary>Checks retry amplification across three layers of services.</summary>
internal static class RetryLayers
{
    public static ControlledRow Row { get; } =
        new(
            "LAYERS",
            "Three services call each other in a chain that ends at a fourth, which refuses every call. A "
                + "mesh makes four attempts per call: the attempts at the fourth service per request.",
            "Beyer et al., \"Site Reliability Engineering\", 2016, chapter 22: 4^3, and 1.2^3 with retry "
                + "budgets of 20%",
            Measure,
            new NegativeControl(
                "The mesh makes three attempts, with a budget of 50%.",
                ("max: 3", "max: 2"),
                ("budget: 20%", "budget: 50%")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        yield return MeasureAmplification(experiment, "attempts", "", 10, 64, Tolerance.Exactly);
        yield return MeasureAmplification(
            experiment,
            "attempts with 20% budgets",
            ", budget: 20%",
            1_000,
            1.728,
            Tolerance.Share(0.02)
        );
    }

    private static KnownAnswer MeasureAmplification(
        Experiment experiment,
        string label,
        string budget,
        int ratePerSecond,
        double published,
        Tolerance tolerance
    )
    {
        LabRun run = experiment.Run(Yaml(budget, ratePerSecond), seed: 1);
        long requests = run.Metrics.Counts("a", "calls").Total;
        long attempts = run.Metrics.Counts("c", "attempts").Total;
        return new KnownAnswer(label, published, Estimate.Certain((double)attempts / requests), tolerance);
    }

    /// <summary>
    /// Builds a scenario with Linkerd, which retries without backoff. The load ends well before the run.
    /// </summary>
    private static string Yaml(string budget, int ratePerSecond) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            scenario: v1
            name: layers
            duration: 60s
            topology:
              regions: {lab: {nodes: [n1, n2]} }
              links:
                - {within: [lab], latency: 0s}
            components:
              d: {kind: service, runs-on: [n1], cold-start: 1h}
              c: {kind: service, runs-on: [n2], workers: 1000, service-time: 0s, calls: [d]}
              b: {kind: service, runs-on: [n1], workers: 1000, service-time: 0s, calls: [c]}
              a: {kind: service, runs-on: [n2], workers: 1000, service-time: 0s, calls: [b]}
              net: {kind: mesh, of: [a, b, c, d], like: linkerd, retries: {max: 3, retry-on: 5xx{{budget}}} }
            workload:
              - {name: users, target: a, rate: {{ratePerSecond}}/s, lasts: 50s, mix: {read: 100%} }
            """
        );
}
