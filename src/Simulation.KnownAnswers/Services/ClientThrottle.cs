using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Services;

/// <summary>
/// Checks how many requests adaptive client-side throttling sends to an overloaded service.
/// </summary>
internal static class ClientThrottle
{
    private const int DurationSeconds = 120;

    public static ControlledRow Row { get; } =
        new(
            "THROTTLE",
            "A gateway with adaptive throttling (K = 2) receives 1,000 requests per second for a service "
                + "that accepts 100: the rate that it forwards.",
            "Beyer et al., \"Site Reliability Engineering\", 2016, chapter 21, \"Client-Side Throttling\": "
                + "K times the accepted rate",
            Measure,
            new NegativeControl("K is 3.", ("throttle: 2", "throttle: 3"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        LabRun run = experiment.Run(Yaml, seed: 1);
        long sent = run.Metrics.Counts("edge", "attempts").SumIn(run.Warmup, run.End);
        yield return new KnownAnswer(
            "forwarded requests per second",
            200,
            Estimate.Certain((double)sent / DurationSeconds),
            Tolerance.Share(0.03)
        );
    }

    private const string Yaml = """
        scenario: v1
        name: throttle
        duration: 160s
        warmup: 40s
        topology:
          regions: {lab: {nodes: [n1, n2]} }
          links:
            - {within: [lab], latency: 0s}
        components:
          api: {kind: service, runs-on: [n1], service-time: 10ms, queue: {limit: 10} }
          edge: {kind: gateway, runs-on: [n2], routes: [{to: api}], shed: {throttle: 2, window: 30s} }
        workload:
          - {name: users, target: edge, rate: 1000/s, mix: {read: 100%} }
        """;
}
