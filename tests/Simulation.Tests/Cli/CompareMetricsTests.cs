using System.Text.Json;

namespace Simulation.Tests.Cli;

public sealed class CompareMetricsTests : IDisposable
{
    private const string Scenario = """
        duration: 3s
        params: {time: 1ms}
        matrix: {time: [1ms, 30ms]}
        topology: {regions: {dc: {nodes: 1}}}
        components: {api: {kind: service, service-time: "${time}"}}
        workload: [{name: users, target: api, rate: 25/s}]
        faults: [{id: slow, at: 1s, for: 1s, inject: slow-cpu, factor: 3, nodes: [dc-1]}]
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-compare-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Each_window_has_its_own_value()
    {
        double[] means = Means(
            Compare(
                "-",
                "--metric",
                "min(api.stay) during slow",
                "--metric",
                "min(api.stay)",
                "--during",
                "steady"
            )
        );

        Assert.Equal([3e6, 1e6], means);
    }

    [Theory]
    [InlineData("p99 during slow worse by 5%", 1)]
    [InlineData("max(api.queue) higher", 1)]
    [InlineData("max(api.queue) lower", 0)]
    [InlineData("max(api.wait) after slow worse", 1)]
    [InlineData("p99 > 20ms", 1)]
    [InlineData("min(api.stay) > 29ms", 1)]
    [InlineData("min(api.stay) > 30ms", 0)]
    [InlineData("throughput < 100/s", 1)]
    [InlineData("operations < 1", 0)]
    [InlineData("errors / operations > 1", 64)]
    [InlineData("refused / operations > 99%", 0)]
    [InlineData("errors > 99%", 0)]
    [InlineData("max(staleness) > 1s", 2)]
    [InlineData("p99 > 5%", 64)]
    [InlineData("p99 >= 5ms", 64)]
    [InlineData("max(staleness) worse", 2)]
    [InlineData("max(api.queue) worse", 64)]
    [InlineData("max(api.qeue) higher", 64)]
    [InlineData("p99 during slo worse", 64)]
    [InlineData("bytes-per-operation during slow worse", 64)]
    public void A_rule_takes_any_metric_and_window(string rule, int exit) =>
        Assert.Equal(exit, InProcessCli.Run(Scenario, "compare", "-", "--fail-on", rule).Exit);

    [Fact]
    public void Any_does_not_skip_a_selected_metric_without_a_direction()
    {
        string[] words =
        [
            "compare",
            "-",
            "--metric=availability",
            "--metric=max(api.queue)",
            "--fail-on=any worse",
        ];

        var refused = InProcessCli.Run(Scenario, words);

        Assert.Equal(64, refused.Exit);
        Assert.Contains("--fail-on 'max(api.queue) higher'", refused.Error, StringComparison.Ordinal);
        Assert.Equal(1, InProcessCli.Run(Scenario, [.. words, "--fail-on=max(api.queue) higher"]).Exit);
    }

    [Theory]
    [InlineData("lost-writes worse", 2)]
    [InlineData("elections higher", 2)]
    [InlineData("availability worse", 1)]
    public void A_design_that_serves_no_request_cannot_pass(string rule, int exit)
    {
        const string Timeouts = """
            duration: 3s
            params: {timeout: 1s}
            matrix: {timeout: [1s, 1ms]}
            topology: {regions: {dc: {nodes: 1}}, links: [{within: [dc], latency: 5ms}]}
            components: {db: {kind: kv-store, protocol: raft}}
            workload: [{name: users, target: db, rate: 25/s, timeout: "${timeout}"}]
            """;

        var result = InProcessCli.Run(Timeouts, "compare", "-", "--fail-on", rule);

        Assert.True(result.Exit == exit, result.Error);
        Assert.Equal(
            exit == 2,
            result.Error.Contains("no request of users succeeded", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("p99", "Too few seeds")]
    [InlineData("p99 during 10s..20s", "No value in 2 of 2 runs")]
    public void An_inconclusive_row_has_a_reason(string metric, string reason)
    {
        foreach (string format in new[] { "plain", "json", "md", "csv", "html" })
        {
            var result = InProcessCli.Run(
                Scenario,
                "compare",
                "-",
                "--seeds",
                "2",
                "--metric",
                metric,
                "-o",
                format
            );

            Assert.Contains(reason, result.Output, StringComparison.Ordinal);
        }
    }

    [SlowFact]
    public void A_stored_result_gives_the_same_values_or_an_error()
    {
        InProcessCli.Run(Scenario, "run", "-", "--seeds", "5", "--out", _folder);
        string stored = Path.Combine(_folder, "test", "latest");
        string[] metrics =
        [
            "p99 during slow",
            "throughput during slow",
            "served during slow",
            "operations",
            "api.arrivals",
            "max(api.present)",
            "p50(api.stay)",
        ];
        string[] options = [.. metrics.SelectMany(metric => new[] { "--metric", metric })];

        Assert.Equal(Means(Compare("-", options)), Means(Compare(stored, options)), (one, other) =>
            Math.Abs(one - other) <= 0.02 * one
        );
        var refused = InProcessCli.Run("", "compare", stored, "--metric", "max(api.queue) during slow");
        Assert.Equal(64, refused.Exit);
        Assert.Contains("compare the scenario files", refused.Error, StringComparison.Ordinal);
    }

    private static JsonElement Compare(string input, params string[] options)
    {
        var result = InProcessCli.Run(Scenario, ["compare", input, "-o", "json", .. options]);
        Assert.True(result.Exit == 0, result.Error);
        return JsonElement.Parse(result.Output).GetProperty("comparisons")[0];
    }

    private static double[] Means(JsonElement comparison) =>
        [
            .. comparison
                .GetProperty("measures")
                .EnumerateArray()
                .Select(one => one.GetProperty("designs")[0].GetProperty("mean").GetDouble()),
        ];
}
