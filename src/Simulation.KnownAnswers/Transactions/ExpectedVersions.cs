using System.Globalization;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Transactions;

/// <summary>Checks the conflict rate of optimistic concurrency control on an event stream.</summary>
internal static class ExpectedVersions
{
    private const int DurationSeconds = 3_000;
    private const int OtherWritesPerSecond = 5;

    /// <summary>1 - exp(-0.5).</summary>
    private const double ConflictRate = 0.393469;

    /// <summary>exp(0.5).</summary>
    private const double AttemptsPerCommand = 1.648721;

    public static ControlledRow Row { get; } =
        new(
            "VERSION",
            "Each command takes 100 ms from loading a stream to appending to it, while other writers append "
                + "5 times per second: the conflict rate and the attempts per command.",
            "Optimistic concurrency (Kung and Robinson, TODS 6(2), 1981) against Poisson arrivals: 1 - exp(-ld) and "
                + "exp(ld)",
            Measure,
            new NegativeControl("A command takes 50 ms.", ("decide: 100ms", "decide: 50ms"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        LabRun run = experiment.Run(Yaml(experiment.Samples(DurationSeconds)), seed: 1);
        long decisions = run.Metrics.Counts("accounts", "decisions").Total;
        long conflicts = run.Metrics.Counts("accounts", "conflicts").Total;
        Estimate late = Estimate.Proportion(conflicts, decisions);
        yield return new KnownAnswer(
            "conflict rate",
            ConflictRate,
            late,
            experiment.Widen(Tolerance.Share(0.02))
        );

        // Delta method: scale the interval by the derivative of 1 / (1 - p).
        double attempts = 1 / (1 - late.Value);
        yield return new KnownAnswer(
            "attempts per command",
            AttemptsPerCommand,
            new Estimate(attempts, late.HalfWidth * attempts * attempts, decisions),
            experiment.Widen(Tolerance.Share(0.02))
        );
    }

    /// <summary>
    /// Builds a scenario in which commands run one at a time, so that they conflict only with the other
    /// workload.
    /// </summary>
    private static string Yaml(int seconds) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            scenario: v1
            name: version
            duration: {{seconds}}s
            topology:
              regions: {lab: {nodes: [n1]} }
              links:
                - {within: [lab], latency: 0s}
            components:
              accounts:
                {kind: event-store, replicas: 1, retry: 1000, decide: 100ms, replay: 0s, disk: {fsync: 0s} }
            workload:
              - name: commands
                kind: commands
                target: accounts
                think: 1ms
                mix: {read: 0%, write: 100%}
                keys: {count: 1}
                max-writes-per-key: 1000
                timeout: 60s
              - name: others
                kind: list-append
                target: accounts
                rate: {{OtherWritesPerSecond}}/s
                mix: {read: 0%, write: 100%}
                max-txn-length: 1
                keys: {count: 1}
                max-writes-per-key: 1000
            """
        );
}
