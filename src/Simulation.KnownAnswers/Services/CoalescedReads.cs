using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Services;

/// <summary>Checks the backend load with request coalescing.</summary>
internal static class CoalescedReads
{
    private const int DurationSeconds = 100;

    public static ControlledRow Row { get; } =
        new(
            "JOIN",
            "A gateway coalesces 1,000 reads per second of one key, and each backend call takes 50 ms: the "
                + "backend calls per second.",
            "Renewal theory: each call is followed by the wait for the next read, which gives l / (1 + l s)",
            Measure,
            new NegativeControl("Coalescing is off.", ("coalesce: true", "coalesce: false"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        LabRun run = experiment.Run(Yaml, seed: 1);
        long loads = run.Metrics.Counts("edge", "calls").SumIn(run.Warmup, run.End);
        yield return new KnownAnswer(
            "backend calls per second",
            1_000 / 51.0,
            Estimate.Certain((double)loads / DurationSeconds),
            Tolerance.Share(0.02)
        );
    }

    private const string Yaml = """
        scenario: v1
        name: joined
        duration: 105s
        warmup: 5s
        topology:
          regions: {lab: {nodes: [n1, n2]} }
          links:
            - {within: [lab], latency: 0s}
        components:
          api: {kind: service, runs-on: [n1], service-time: 50ms, workers: 10}
          edge: {kind: gateway, runs-on: [n2], routes: [{to: api}], coalesce: true}
        workload:
          - {name: users, target: edge, rate: 1000/s, keys: {count: 1}, mix: {read: 100%} }
        """;
}
