using Simulation.Histories;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Transactions;

/// <summary>Checks the read-your-writes violations of a projection that polls for events.</summary>
internal static class ProjectionDelay
{
    private const int OperationCount = 100_000;
    private const int ClientCount = 50;

    public static ControlledRow Row { get; } =
        new(
            "BEHIND",
            "A projection polls for events every 100 ms, and clients read 25 ms after each of their writes: "
                + "the fraction of stale reads.",
            "A write falls uniformly between two polls, which gives 1 - t/P. Session tokens prevent stale "
                + "reads (Terry et al., PDIS 1994)",
            experiment =>
                [Measure(experiment, hasTokens: false, 0.75), Measure(experiment, hasTokens: true, 0)],
            new NegativeControl(
                "Session tokens are on where they should be off, and the reverse.",
                ("tokens: true", "tokens: false"),
                ("tokens: false", "tokens: true")
            )
        );

    private static KnownAnswer Measure(Experiment experiment, bool hasTokens, double published)
    {
        // Each client writes and reads about twice per second.
        LabRun run = experiment.Run(
            Yaml(experiment.Samples(OperationCount) / (ClientCount * 4), hasTokens),
            seed: 1
        );
        Dictionary<string, Value> written = [];
        int reads = 0;
        int stale = 0;
        foreach (Operation operation in run.Operations().Where(one => one.Outcome == Outcome.Succeeded))
        {
            if (operation.Function == Functions.Write)
            {
                written[operation.Key!] = operation.Argument;
            }
            else if (written.TryGetValue(operation.Key!, out Value last))
            {
                reads++;
                stale += operation.Result == last ? 0 : 1;
            }
        }

        return new KnownAnswer(
            hasTokens ? "stale reads with tokens" : "stale reads",
            published,
            Estimate.Proportion(stale, reads),
            hasTokens ? Tolerance.Exactly : experiment.Widen(Tolerance.Within(0.02))
        );
    }

    private static string Yaml(int seconds, bool hasTokens) =>
        $$"""
            scenario: v1
            name: behind
            duration: {{seconds}}s
            topology:
              regions: {lab: {nodes: [n1]} }
              links:
                - {within: [lab], latency: 0s}
            components:
              orders: {kind: event-store, replicas: 1, disk: {fsync: 0s} }
              list: {kind: kv-store, protocol: raft, disk: {fsync: 0s} }
              shop:
                kind: derived-store
                source: orders
                sink: list
                by: events
                poll: 100ms
                tokens: {{(hasTokens ? "true" : "false")}}
            workload:
              - name: customers
                kind: visibility
                clients: {lab: {{ClientCount}}}
                target: shop
                think: exponential(475ms)
                read-after: 25ms
                keys: {count: {{ClientCount}} }
            """;
}
