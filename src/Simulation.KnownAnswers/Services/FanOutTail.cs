using System.Globalization;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Services;

/// <summary>Checks how fan-out to many servers amplifies tail latency.</summary>
internal static class FanOutTail
{
    public static ControlledRow Row { get; } =
        new(
            "FANOUT",
            "A request waits for 100 replicas, each of which is slow 1% of the time: the fraction of slow "
                + "requests.",
            "Dean and Barroso, \"The Tail at Scale\", CACM 56(2), 2013",
            experiment => [Measure(experiment)],
            new NegativeControl(
                "A request calls one replica instead of all.",
                ("call-order: fan-out", "call-order: parallel")
            )
        );

    private static KnownAnswer Measure(Experiment experiment) =>
        experiment.RetryOnFailure(attempt =>
        {
            LabRun run = experiment.Run(Yaml(experiment.Samples(60_000) * attempt), (ulong)attempt);
            double[] latencies = [.. run.Latencies()];
            return new KnownAnswer(
                "fraction slower than 100 ms, 100 replicas",
                0.6340,
                Estimate.Proportion(latencies.Count(latency => latency > 100), latencies.Length),
                experiment.Widen(Tolerance.Share(0.01))
            );
        });

    private static string Yaml(int operations)
    {
        string seconds = (operations / 100).ToString(CultureInfo.InvariantCulture);
        return $$"""
            scenario: v1
            name: fan-out
            duration: {{seconds}}s
            topology:
              regions: {lab: {nodes: [n1, n2]} }
              links:
                - {within: [lab], latency: 0s}
            components:
              leaves:
                kind: service
                runs-on: [n1]
                replicas: 100
                workers: 1000
                service-time: {mixture: [{weight: 99%, of: 10ms}, {weight: 1%, of: 1s}]}
              root:
                kind: service
                runs-on: [n2]
                workers: 1000000
                service-time: 0s
                calls: [leaves]
                call-order: fan-out
                call-timeout: 60s
            workload:
              - {name: users, target: root, rate: 100/s, mix: {read: 100%}, timeout: 60s}
            """;
    }
}
