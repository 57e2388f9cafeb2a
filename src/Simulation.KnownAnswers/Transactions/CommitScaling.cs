using System.Globalization;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Transactions;

/// <summary>Checks Spanner's commit latency for a growing number of participants.</summary>
internal static class CommitScaling
{
    private const int SecondsMax = 300;

    public static ControlledRow Row { get; } =
        new(
            "SPANNER",
            "Commit latency across Paxos groups on 75 servers less than 1 ms apart, with 9 ms log writes "
                + "and 1 to 7 ms of clock uncertainty. Only the order of magnitude matches: from 10 to 50 "
                + "participants the paper grows by 42% and the model, which has no tail latency, by about 1%.",
            "Corbett et al., \"Spanner: Google's Globally-Distributed Database\", OSDI 2012, table 4",
            Measure,
            new NegativeControl("Log writes take no time.", ("fsync: 8ms", "fsync: 0s"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        // The model has no tail latency, so it misses most of the paper's growth from 10 to 50 participants.
        yield return MeasureCommitLatency(1, 17.0, experiment);
        yield return MeasureCommitLatency(2, 24.5, experiment);
        yield return MeasureCommitLatency(10, 30.0, experiment);
        yield return MeasureCommitLatency(50, 42.7, experiment);
    }

    private static KnownAnswer MeasureCommitLatency(
        int participants,
        double published,
        Experiment experiment
    ) =>
        new(
            string.Create(CultureInfo.InvariantCulture, $"mean ms, {participants} participants"),
            published,
            Estimate.Mean([
                .. experiment.Run(Yaml(participants, experiment.Samples(SecondsMax)), seed: 1).Latencies(),
            ]),
            Tolerance.Share(0.3)
        );

    /// <summary>
    /// Builds a scenario with one key per shard, in which every transaction writes all keys.
    /// </summary>
    private static string Yaml(int participants, int seconds)
    {
        IEnumerable<string> keys = Enumerable
            .Range(0, participants)
            .Select(number => string.Create(CultureInfo.InvariantCulture, $"k{number}"));
        string splits = string.Join(", ", keys.Order(StringComparer.Ordinal).Skip(1));
        return $$"""
            scenario: v1
            name: commit-scaling
            duration: {{seconds + 5}}s
            warmup: 5s
            topology:
              regions: {servers: {nodes: 75}, users: {} }
              links:
                - {within: [servers, users], latency: 500us}
                - {between: [servers, users], latency: 500us}
            components:
              db:
                kind: database
                runs-on: [servers]
                shards: {{participants}}
                replication: {factor: 3}
                partition: {by: range, split-at: [{{splits}}]}
                isolation: strict-serializable
                protocol: spanner
                clock: {floor: 1ms, uncertainty: 7ms, poll: 30s}
                disk: {fsync: 8ms}
            workload:
              - name: writers
                kind: multi-register
                clients: {users: 1}
                target: db
                think: 200ms
                keys: {count: {{participants}}, pick: uniform}
                min-txn-length: {{participants}}
                max-txn-length: {{participants}}
                mix: {write: 100%}
                timeout: 5s
            """;
    }
}
