using Simulation.Benchmarks.Judged;

namespace Simulation.Benchmarks.Growth;

/// <summary>Measures what an outage and a hot key cost in every product, broker and queue.</summary>
internal static class BacklogsCommand
{
    private const string ManyKeys = "{count: 10000}";
    private const string SkewedKeys = "{count: 1000, pick: zipf(0.99)}";

    private static readonly string[] Products =
    [
        "patroni",
        "rds-multi-az",
        "rds-multi-az-cluster",
        "aurora",
        "aurora-global",
        "cosmos-db",
        "mysql-orchestrator",
        "vitess",
        "citus",
        "redis-sentinel",
        "redis-cluster",
        "mongodb",
        "etcd",
        "cockroachdb",
        "spanner",
        "dynamodb-global-tables",
        "cassandra",
    ];

    /// <summary>One isolation level for each way in which transactions wait or conflict.</summary>
    private static readonly (string Product, string Level)[] Levels =
    [
        ("patroni", "read-committed"),
        ("patroni", "serializable"),
        ("mysql-orchestrator", "repeatable-read"),
        ("mysql-orchestrator", "serializable"),
        ("mongodb", "snapshot-isolation"),
        ("cockroachdb", "read-committed"),
        ("cockroachdb", "serializable"),
        ("spanner", "serializable"),
    ];

    /// <summary>
    /// Prints <c>simlab NAME cpu_seconds outage growth hot_key</c> for each system. The last three are ratios of CPU
    /// time: a run with an outage to one without, that run to a quarter of it, and one key to many keys.
    /// Their goals are 2, 5 and 2.5.
    /// </summary>
    /// <param name="only">The prefixes of the systems to measure. Empty for all.</param>
    /// <param name="seconds">The duration of the long outage. A quarter of it must outlast a failover.</param>
    /// <param name="rounds">The number of times that each case is measured.</param>
    public static void Run(string[] only, int seconds, int rounds)
    {
        foreach (
            Subject subject in Subjects()
                .Where(one =>
                    only is []
                    || Array.Exists(only, prefix => one.Name.StartsWith(prefix, StringComparison.Ordinal))
                )
        )
        {
            string[] scenarios =
            [
                subject.Scenario(seconds / 4.0, 200, SkewedKeys, hasOutage: true),
                subject.Scenario(seconds, 200, SkewedKeys, hasOutage: false),
                subject.Scenario(seconds, 200, SkewedKeys, hasOutage: true),
                subject.Scenario(seconds / 20.0, 2000, ManyKeys, hasOutage: false),
                subject.Scenario(seconds / 20.0, 2000, "{count: 1}", hasOutage: false),
            ];
            double[] cpu = ScenarioTimer.LeastProcessorSeconds(subject.Name, scenarios, rounds);
            Console.WriteLine(
                FormattableString.Invariant(
                    $"simlab {subject.Name} {cpu[1]:F2} {cpu[2] / cpu[1]:F1} {cpu[2] / cpu[0]:F1} {cpu[4] / cpu[3]:F1}"
                )
            );
        }
    }

    private static IEnumerable<Subject> Subjects()
    {
        foreach (string product in Products)
        {
            yield return new(
                product,
                $"it: {{product: {product}, runs-on: [dc]}}",
                "mix: {read: 50%, write: 50%}"
            );
        }

        foreach ((string product, string level) in Levels)
        {
            yield return new(
                $"{product}-{level}",
                $"it: {{product: {product}, runs-on: [dc], kind: database, isolation: {level}}}",
                "kind: rw-register, min-txn-length: 1, max-txn-length: 1, max-writes-per-key: 100000000"
            );
        }

        foreach (string mode in (string[])["log", "quorum-queue", "classic-queue"])
        {
            var broker = new Subject(
                mode,
                $"it: {{kind: message-broker, mode: {mode}, runs-on: [dc]}}, "
                    + "workers: {kind: consumers, of: it, runs-on: [w], members: 4, work: 1ms}",
                "kind: messages"
            );
            yield return broker;
            yield return broker with
            {
                Name = $"{mode}-consumers",
                FailingNode = "w",
            };
        }
    }

    private sealed record Subject(string Name, string Components, string Workload)
    {
        public string FailingNode { get; init; } = "b";

        /// <summary>Returns a scenario that continues after the outage, so that it includes the catch-up.</summary>
        public string Scenario(double seconds, int rate, string keys, bool hasOutage) =>
            FormattableString.Invariant(
                $$"""
                scenario: v1
                name: backlog
                duration: {{1000 + 1200 * seconds:F0}}ms
                topology:
                  regions: {dc: {nodes: [a, b, c]}, apps: {nodes: [w]} }
                  links: [{between: [dc, apps], latency: 250us}]
                components: { {{Components}} }
                workload: [{name: users, target: it, rate: {{rate}}/s, starts: 1s, keys: {{keys}}, {{Workload}} }]
                faults: [{{(hasOutage ? Outage(seconds) : "")}}]
                """
            );

        private string Outage(double seconds) =>
            FormattableString.Invariant(
                $"{{id: down, at: 1s, for: {1000 * seconds:F0}ms, inject: crash, nodes: [{FailingNode}]}}"
            );
    }
}
