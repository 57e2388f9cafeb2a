using System.Globalization;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Messaging;

/// <summary>Checks how the prefetch count limits the utilization of a distant consumer.</summary>
internal static class PrefetchWindow
{
    private const int MeasuredSeconds = 60;
    private const int WarmupSeconds = 10;
    private const double WorkSeconds = 0.004;

    public static ControlledRow Row { get; } =
        new(
            "PREFETCH",
            "A consumer takes 4 ms per message and is 50 ms away from a queue that is never empty: the "
                + "consumer's utilization for each prefetch count.",
            "RabbitMQ, \"Some queuing theory: throughput, latency and bandwidth\", 11 May 2012: n messages "
                + "per round trip of 104 ms",
            Measure,
            new NegativeControl("The consumer is 100 ms away.", ("latency: 50ms", "latency: 100ms"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        yield return MeasureUtilization(experiment, 1, 4.0 / 104);
        yield return MeasureUtilization(experiment, 13, 0.5);
        yield return MeasureUtilization(experiment, 26, 1);
    }

    private static KnownAnswer MeasureUtilization(Experiment experiment, int prefetch, double published)
    {
        LabRun run = experiment.Run(Yaml(prefetch), seed: 1);
        CountSeries done = run
            .Series.OfType<CountSeries>()
            .Single(series => series.Identity.ToString() == "billing.done");
        return new KnownAnswer(
            string.Create(CultureInfo.InvariantCulture, $"utilization, prefetch {prefetch}"),
            published,
            Estimate.Certain(
                done.SumIn(run.Warmup, run.Warmup + MeasuredSeconds.Seconds) * WorkSeconds / MeasuredSeconds
            ),
            Tolerance.Share(0.01)
        );
    }

    /// <summary>
    /// Builds a scenario in which the queue is never empty and the broker's disk is not part of the round
    /// trip.
    /// </summary>
    private static string Yaml(int prefetch) =>
        $$"""
            scenario: v1
            name: prefetch
            duration: {{WarmupSeconds + MeasuredSeconds}}s
            warmup: {{WarmupSeconds}}s
            topology:
              regions: {here: {nodes: [n1]}, there: {nodes: [n2]} }
              links:
                - {within: [here, there], latency: 0s}
                - {between: [here, there], latency: 50ms}
            components:
              orders: {kind: message-broker, mode: classic-queue, runs-on: [n1]}
              billing: {kind: consumers, of: orders, runs-on: [n2], work: 4ms, prefetch: {{prefetch}} }
            workload:
              - {name: shop, kind: messages, clients: {here: 1}, target: orders, rate: 500/s}
            """;
}
