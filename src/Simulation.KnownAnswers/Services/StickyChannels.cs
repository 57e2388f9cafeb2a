using System.Globalization;
using Simulation.Kernel.Metrics;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Services;

/// <summary>Checks how many servers stay idle under gRPC's pick-first policy.</summary>
internal static class StickyChannels
{
    private const int PairsPerRun = 20;
    private const int ReplicaCount = 10;

    public static ControlledRow Row { get; } =
        new(
            "STICKY",
            "Ten gRPC clients call ten servers with the pick-first policy, so that each client uses one "
                + "connection.",
            "gRPC, \"Load Balancing in gRPC\": a channel stays with one server, so (1 - 1/m)^n of m servers "
                + "have none of the n clients",
            Measure,
            new NegativeControl("Clients use round-robin.", ("], rpc: {}", "], rpc: {pick: round-robin}"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        int runs = experiment.Samples(80);
        yield return experiment.RetryOnFailure(attempt => new KnownAnswer(
            "fraction of idle servers",
            0.348678,
            Estimate.Mean([
                .. Enumerable
                    .Range(0, runs * attempt)
                    .SelectMany(run => MeasureIdleFractions(experiment, (ulong)(1_000 * attempt + run))),
            ]),
            experiment.Widen(Tolerance.InIntervalOf(0.02))
        ));
    }

    /// <summary>Returns the idle fraction for each client-server pair of services in one run.</summary>
    private static IEnumerable<double> MeasureIdleFractions(Experiment experiment, ulong seed) =>
        experiment
            .Run(Yaml(), seed)
            .Series.OfType<CountSeries>()
            .Where(series =>
                series.Identity is { Metric: "arrivals" } identity && identity.Component[0] == 's'
            )
            .GroupBy(series => series.Identity.Component, StringComparer.Ordinal)
            .Select(server => server.Count(series => series.Total == 0) / (double)ReplicaCount);

    private static string Yaml()
    {
        string Lines(Func<int, string> line) =>
            string.Join("\n", Enumerable.Range(0, PairsPerRun).Select(line));

        return string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            scenario: v1
            name: sticky
            duration: 1s
            topology:
              regions: {here: {nodes: [n1, n2]} }
              links:
                - {within: [here], latency: 1ms}
            components:
            {{Lines(pair => $"  s{pair}: {{kind: service, runs-on: [n1], replicas: {ReplicaCount}, rpc: {{}}}}")}}
            {{Lines(pair =>
                $"  c{pair}: {{kind: service, runs-on: [n2], replicas: {ReplicaCount}, calls: [s{pair}], rpc: {{}}}}"
            )}}
            workload:
            {{Lines(pair =>
                $"  - {{name: w{pair}, target: c{pair}, clients: {{here: {ReplicaCount}}}, "
                    + $"rate: 100/s, mix: {{read: 100%}}}}"
            )}}
            """
        );
    }
}
