using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Messaging;

/// <summary>Checks the produce latency with <c>acks: all</c>.</summary>
internal static class FollowerRoundTrips
{
    private const int RecordCount = 40_000;
    private const double RoundTripMilliseconds = 0.1;

    public static ControlledRow Row { get; } =
        new(
            "ACKS",
            "Three replicas whose followers have exponential round-trip times with a mean of 0.1 ms: the "
                + "produce latency with 'acks: all'.",
            "The maximum of two exponential times has 1.5 times their mean",
            Measure,
            new NegativeControl(
                "The producer waits only for the leader.",
                ("linger: 0s", "linger: 0s, acks: one")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        // The round trips are so short that each follower has a fetch pending when the next record arrives.
        double[] latencies =
        [
            .. experiment
                .Run(Yaml(experiment.Samples(RecordCount)), seed: 1)
                .Latencies()
                .Select(latency => latency / RoundTripMilliseconds),
        ];
        yield return new KnownAnswer(
            "mean produce latency, in mean round trips",
            1.5,
            Estimate.Mean(latencies),
            experiment.Widen(Tolerance.Share(0.02))
        );
    }

    private static string Yaml(int records) =>
        $$"""
            scenario: v1
            name: acks
            duration: {{records / 20 + 5}}s
            warmup: 5s
            topology:
              regions: {lab: {zones: [a, b, c], nodes: [n1, n2, n3]}, users: {} }
              links:
                - {within: [lab, users], latency: 0s}
                - {between: [lab, users], latency: 0s}
                - {from: b, to: a, latency: exponential(100us)}
                - {from: c, to: a, latency: exponential(100us)}
            components:
              log: {kind: message-broker, replicas: 3}
            workload:
              - name: writer
                kind: messages
                clients: {users: 1}
                target: log
                rate: 20/s
                producer: {linger: 0s}
            """;
}
