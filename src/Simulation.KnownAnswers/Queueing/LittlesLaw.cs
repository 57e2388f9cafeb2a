using System.Globalization;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Queueing;

/// <summary>Checks Little's law with separately measured occupancy, arrival rate and response time.</summary>
internal static class LittlesLaw
{
    /// <summary>
    /// A scenario with services in series, fan-out, an overloaded bounded queue and a temporarily slow node.
    /// </summary>
    private const string Yaml = """
        scenario: v1
        name: little
        duration: 200s
        topology:
          regions: {lab: {nodes: [n1, n2, n3, n4]}}
          links:
            - {within: [lab], latency: {p50: 500us, p99: 2ms}}
        components:
          store: {kind: service, runs-on: [n1, n2, n3], workers: 2, service-time: exponential(8ms)}
          leaves: {kind: service, runs-on: [n1, n2, n3], service-time: {p50: 2ms, p99: 8ms}}
          cramped: {kind: service, runs-on: [n4], service-time: exponential(6ms), queue: {limit: 5}}
          front:
            kind: service
            runs-on: [n4]
            workers: 40
            service-time: uniform(1ms, 3ms)
            calls: [leaves, store]
            call-order: fan-out
        workload:
          - {name: users, clients: {lab: 10}, target: front, rate: 200/s, mix: {read: 100%}, timeout: 10s}
          - {name: crowd, clients: {lab: 10}, target: cramped, rate: 200/s, mix: {read: 100%}}
        faults:
          - {id: slow, at: 80s, for: 10s, inject: slow-cpu, nodes: [n2], factor: 2}
        """;

    public static ControlledRow Row { get; } =
        new(
            "LITTLE",
            "Services with a slow node, a full queue and fan-out: the mean number of requests in each "
                + "replica, against its arrival rate times its mean response time.",
            "Little, \"A Proof for the Queuing Formula: L = lambda W\", Operations Research 9(3), 1961",
            Measure,
            new NegativeControl(
                "Queues shed accepted requests, which count as arrivals but have no response time.",
                ("workers: 2,", "workers: 2, queue: {limit: 1, when-full: shed},"),
                ("leaves: {kind: service", "leaves: {kind: service, queue: {limit: 1, when-full: shed}"),
                ("{limit: 5}", "{limit: 1, when-full: shed}"),
                ("workers: 40", "workers: 1\n    queue: {limit: 1, when-full: shed}")
            )
        );

    /// <summary>Returns one case for each service replica.</summary>
    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        LabRun run = experiment.Run(Yaml, seed: 1);
        return run
            .Series.OfType<LevelSeries>()
            .Where(series => series.Identity.Metric == "present")
            .Select(present => CheckLittlesLaw(run, present));
    }

    private static KnownAnswer CheckLittlesLaw(LabRun run, LevelSeries present)
    {
        double seconds = (run.End - SimTime.Zero).TotalSeconds;
        double rate = run.FindSiblingSeries<CountSeries>(present, "arrivals").Total / seconds;
        long[] responseTimes =
        [
            .. run.FindSiblingSeries<SampleSeries>(present, "stay").In(SimTime.Zero, run.End),
        ];
        double mean = (double)present.AreaIn(SimTime.Zero, run.End) / 1e9 / seconds;
        return new KnownAnswer(
            string.Create(CultureInfo.InvariantCulture, $"mean occupancy, {present.Identity}"),
            rate * responseTimes.Average() / 1e9,
            new Estimate(mean, double.NaN, responseTimes.Length),
            Tolerance.Share(0.01)
        );
    }
}
