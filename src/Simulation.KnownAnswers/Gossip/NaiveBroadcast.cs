using System.Globalization;
using Simulation.Checkers.Specials;
using Simulation.Kernel.Metrics;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Gossip;

/// <summary>Checks the message count and the latency of a flooding broadcast among 25 nodes.</summary>
internal static class NaiveBroadcast
{
    public static ControlledRow Row { get; } =
        new(
            "BROADCAST",
            "25 nodes forward each new element to all neighbours except its sender. Half of the 100 "
                + "operations per second are broadcasts. Latencies are in ms.",
            "Kingsbury, \"Maelstrom\", 2021, chapter 3, Broadcast: grid and line topologies with 100 ms "
                + "links",
            Measure,
            new NegativeControl(
                "Nodes acknowledge every message.",
                ("acknowledged: false", "acknowledged: true")
            ),
            new NegativeControl("The grid is replaced by a line.", ("overlay: grid", "overlay: line"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        LabRun grid = RunBroadcast(experiment, "grid", "100ms");
        yield return MeasureMessages("grid", grid, 27.8);
        yield return MeasureMessages("line", RunBroadcast(experiment, "line", "1ms"), 12.006);
        double[] latencies =
        [
            .. SetFullCheck
                .Measure(grid.Records[0].History)
                .Where(element => element.Fate == ElementFate.Stable)
                .Select(element => element.Latency!.Value.Nanoseconds / 1e6)
                .Order(),
        ];
        yield return MeasureLatency("p50", latencies, 0.5, 452);
        yield return MeasureLatency("p95", latencies, 0.95, 656);
        yield return MeasureLatency("p99", latencies, 0.99, 748);
        yield return MeasureLatency("max", latencies, 1, 791);
    }

    private static KnownAnswer MeasureMessages(string overlay, LabRun run, double published)
    {
        CountSeries messages = run
            .Series.OfType<CountSeries>()
            .First(series => series.Identity.Metric == "messages");
        int operations = run.Records[0].History.Operations.Count;
        return new KnownAnswer(
            $"messages per operation, {overlay}",
            published,
            new Estimate((double)messages.Total / operations, double.NaN, operations),
            Tolerance.Share(0.02)
        );
    }

    private static KnownAnswer MeasureLatency(
        string name,
        double[] ascending,
        double share,
        double published
    ) =>
        new(
            string.Create(CultureInfo.InvariantCulture, $"stable latency, {name}, grid"),
            published,
            Estimate.Quantile(ascending, share),
            Tolerance.Share(0.15)
        );

    private static LabRun RunBroadcast(Experiment experiment, string overlay, string latency) =>
        experiment.Run(
            $$"""
            scenario: v1
            name: broadcast
            duration: 40s
            topology:
              regions:
                servers: {nodes: 25}
                people: {nodes: [desk]}
              links:
                - {within: [servers], latency: {{latency}}}
                - {between: [servers, people], latency: 1us}
            components:
              news:
                kind: broadcast
                runs-on: [servers]
                overlay: {{overlay}}
                acknowledged: false
                disk: {fsync: 0ms}
            workload:
              - name: people
                kind: set
                clients: {people: 25}
                target: news
                rate: 100/s
                keys: {count: 1}
                mix: {read: 50%, write: 50%}
            """,
            seed: 1
        );
}
