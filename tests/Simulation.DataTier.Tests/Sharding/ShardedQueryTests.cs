using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Sharding;

public sealed class ShardedQueryTests
{
    private const string Scenario = """
        scenario: v1
        name: queries
        title: Queries under test
        seed: 3
        duration: 12s
        params:
          by: range
        topology:
          regions:
            lab: {nodes: [n1, n2, n3, n4]}
        components:
          db:
            kind: database
            shards: 4
            partition: {by: "${by}", slots: 32, split-at: [k, k2, k5, k7]}
            replication: {factor: 3}
            INDEX
        workload:
          - name: load
            kind: records
            clients: {lab: 4}
            target: db
            rate: 200/s
            keys: {count: 60, pick: uniform}
            attributes: 8
            stretch: 6
            timeout: 2s
            retry: {max: 3, attempt-timeout: 500ms}
        check:
          - history: load
            models: [linearizable, fresh-queries]
        """;

    private const string Local = "index: {kind: local}";
    private const string Asynchronous = "index: {kind: global, update: async}";
    private const string Transactional =
        "isolation: strict-serializable\n    index: {kind: global, update: transactional}";

    [Theory]
    [InlineData(Local, "range")]
    [InlineData(Local, "hash")]
    [InlineData(Transactional, "range")]
    [InlineData(Transactional, "hash")]
    public void Local_and_transactional_indexes_return_fresh_results(string index, string by)
    {
        RunResult result = Run(index, by);

        Assert.Equal("linearizable + fresh-queries", result.Workloads[0].Observed);
        Assert.True(Total(result, "queries") > 300);
    }

    [Theory]
    [InlineData("range")]
    [InlineData("hash")]
    public void Checker_reports_stale_results_from_an_asynchronous_index(string by)
    {
        // The index lags by about one commit, so slower disks let more queries fall into the gap.
        RunResult result = Run(Asynchronous + "\n    disk: {fsync: 3ms}", by);

        Assert.Equal("linearizable", result.Workloads[0].Observed);
        Assert.Empty(result.Workloads[0].LostWrites);
        Assert.NotEmpty(result.Workloads[0].StaleQueries);
        Assert.All(result.Workloads[0].StaleQueries, stale =>
        {
            Assert.Equal("query", stale.Read.Function);
            Assert.InRange(stale.Age.Nanoseconds, 0, 2_000_000_000);
        });
        Assert.True(Total(result, "index-writes") > 500);
    }

    [Fact]
    public void Local_index_queries_all_shards_and_global_index_queries_one()
    {
        const string noScans = "    stretch: 6\n    mix: {write: 50%, query: 50%}\n";

        RunResult local = Run(Local, "hash", "    stretch: 6\n", noScans);
        RunResult global = Run(Asynchronous, "hash", "    stretch: 6\n", noScans);

        Assert.Equal(4 * Total(local, "queries"), Total(local, "query-asks"), tolerance: 8);
        Assert.Equal(Total(global, "queries"), Total(global, "query-asks"));
        Assert.Equal(0, Total(local, "index-writes"));
    }

    [Fact]
    public void Scan_is_pruned_with_range_partitioning_but_not_with_hash_partitioning()
    {
        const string scansOnly = "    stretch: 6\n    mix: {write: 50%, scan: 50%}\n";

        RunResult ranges = Run(Local, "range", "    stretch: 6\n", scansOnly);
        RunResult hashed = Run(Local, "hash", "    stretch: 6\n", scansOnly);

        Assert.InRange(Total(ranges, "query-asks") / Total(ranges, "queries"), 1.0, 1.8);
        Assert.InRange(Total(hashed, "query-asks") / Total(hashed, "queries"), 3.9, 4.1);
    }

    /// <summary>Partitions that move during a query are queried again.</summary>
    [Theory]
    [InlineData("hash", "add-shard")]
    [InlineData("range", "add-shard")]
    [InlineData("directory", "remove-shard, shard: 1")]
    public void Queries_return_complete_results_while_partitions_move(string by, string change)
    {
        string faults = $$$"""
              - {id: change, at: 2s, inject: {{{change}}}, component: db, move: {rate: 20KiB/s}}
              - {id: cut, at: 5s, for: 1s, inject: crash, nodes: [n3]}
            """;

        RunResult result = Run(Local, by, "check:", "faults:\n" + faults + "\ncheck:");

        Assert.Equal("linearizable + fresh-queries", result.Workloads[0].Observed);
        Assert.Equal(0, Total(result, "misrouted"));
        Assert.True(Total(result, "parts-moved") > 0);
    }

    /// <summary>The index is sharded too, and its terms move like any other key.</summary>
    [Fact]
    public void Asynchronous_index_catches_up_after_moves_and_crashes()
    {
        RunResult result = Run(Asynchronous, "hash", "check:", Crashes + "\ncheck:");

        Assert.Equal("linearizable", result.Workloads[0].Observed);
        Assert.True(MaxStalenessSeconds(result) < 3);
    }

    [Fact]
    public void Planted_bug_that_drops_changes_leaves_the_index_permanently_stale()
    {
        RunResult result = Run(
            Asynchronous + "\n    planted: forget-changes",
            "hash",
            "check:",
            Crashes + "\ncheck:"
        );

        Assert.True(MaxStalenessSeconds(result) > 3);
    }

    [Fact]
    public void Queries_against_a_protocol_without_query_support_are_rejected()
    {
        string text = Text(Local, "hash").MustReplace(Local, "");
        string quorum = text.MustReplace("{factor: 3}", "{factor: 3, protocol: quorum}");

        Assert.Contains(
            "does not support queries",
            Assert.Single(TestScenario.Problems(quorum)),
            StringComparison.Ordinal
        );
        Assert.Empty(TestScenario.Problems(text));
    }

    private const string Crashes = """
        faults:
          - {id: change, at: 2s, inject: add-shard, component: db, move: {rate: 20KiB/s}}
          - {id: cut, at: 2500ms, for: 300ms, every: 1s, jitter: 200ms, inject: crash, nodes: [n1]}
          - {id: cut-too, at: 2900ms, for: 300ms, every: 1s, jitter: 200ms, inject: crash, nodes: [n3]}
        """;

    private static double MaxStalenessSeconds(RunResult result) =>
        result.Workloads[0].StaleQueries.Select(stale => stale.Age.Nanoseconds).DefaultIfEmpty(0).Max() / 1e9;

    private static string Text(string index, string by) =>
        Scenario.Replace("INDEX", index, StringComparison.Ordinal).MustReplace("by: range\n", $"by: {by}\n");

    private static RunResult Run(string index, string by, string replaced = "", string with = "")
    {
        string text = Text(index, by);
        return TestScenario.Run(
            TestScenario.Load(replaced.Length == 0 ? text : text.MustReplace(replaced, with))[0]
        );
    }

    private static double Total(RunResult result, string metric) =>
        result
            .Metrics.Where(entry =>
                entry.Name == "db." + metric
                || entry.Name.StartsWith("db." + metric + "{", StringComparison.Ordinal)
            )
            .Sum(entry => entry.Value);
}
