using System.Text.Json;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Surveys;

public sealed class SurveyEvidenceTests
{
    private const string Header = "scenario: v1\nname: test\nduration: 10s\n";
    private const string Cached =
        "db: {kind: kv-store, protocol: raft}, front: {kind: cache, of: db, ttl: 1m}";

    [Theory]
    [InlineData("db: {kind: kv-store, protocol: raft}", "down", "4s")]
    [InlineData("db: {kind: kv-store, protocol: raft}", "hung", "20s")]
    [InlineData("db: {kind: service}", "hung", "20s")]
    public void Requests_cannot_succeed_by_waiting_for_the_repair(string db, string mode, string timeout) =>
        Assert.Equal(
            1,
            Rows(Scenario(db, $"target: db, rate: 10/s, timeout: {timeout}"), "--fault", "db:" + mode)[1]
                .Result(0, "error_ratio")
        );

    [Fact]
    public void Slow_requests_at_the_end_of_the_window_are_not_errors() =>
        Assert.Equal(0, Rows(Store, "--fault", "db:slow", "--slow", "100ms")[1].Result(0, "error_ratio"));

    [Theory]
    [InlineData("100/s", "0%", "1s", 0)]
    [InlineData("10/s", "0%", "1s", 2)]
    [InlineData("10/s", "0%", "1us", 1)]
    [InlineData("2/s", "0%", "1us", 2)]
    [InlineData("200/s", "70%", "1s", 2)]
    public void A_p99_rule_needs_enough_successes(string rate, string failing, string limit, int exit) =>
        Assert.Equal(
            exit,
            Survey(Flaky(rate, failing), "--fault", "bank:slow", "--fail-on", "p99 > " + limit).Exit
        );

    [Theory]
    [InlineData("p99")]
    [InlineData("p99 during blip")]
    [InlineData("p90(latency)")]
    public void Compare_does_not_pass_a_percentile_of_a_minority(string metric)
    {
        string scenario =
            Flaky("20/s", "90%")
            + "params: {p: 1}\nmatrix: {p: [1, 2]}\ntitle: 'p ${p}'\n"
            + "faults: [{id: blip, at: 1s, for: 8s, inject: slow-service, service: web, add: 1ms}]";

        (int exit, string output, string error) = Simlab(
            scenario,
            "compare",
            "-",
            "--by",
            "p",
            "--seeds",
            "2",
            "--metric",
            metric,
            "--fail-on",
            metric + " worse"
        );

        Assert.Contains("Unreliable", output + error, StringComparison.Ordinal);
        Assert.Equal(2, exit);
    }

    [Theory]
    [InlineData(Cached, "down")]
    [InlineData(Cached, "hung")]
    [InlineData(
        "db: {kind: database, isolation: serializable}, copy: {kind: kv-store, protocol: raft}, "
            + "front: {kind: derived-store, source: db, sink: copy, by: outbox}",
        "down"
    )]
    public void The_application_keeps_serving_when_its_cache_or_relay_fails(string components, string mode)
    {
        JsonElement row = Rows(Scenario(components, "target: front, rate: 10/s"), "--fault", "front:" + mode)[
            1
        ];

        Assert.Equal(("measured", 0), (row.Text("status"), row.Result(0, "error_ratio")));
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData(", roles: [application]", 1)]
    public void A_fault_selects_the_application_of_a_cache_only_by_its_role(string roles, int exit)
    {
        string scenario =
            Scenario(Cached, "target: front, rate: 10/s")
            + $"faults: [{{id: f, at: 4s, for: 4s, inject: crash, service: front{roles}}}]\n"
            + "expect: [{that: availability > 90%, during: f}]";

        Assert.Equal(exit, Simlab(scenario, "run", "-", "--no-report").Exit);
    }

    [Fact]
    public void The_faults_of_a_cluster_name_the_control_plane()
    {
        string scenario = Scenario(
            "k8s: {kind: cluster, deployments: {web: {replicas: 2}}}",
            "target: k8s.web, rate: 5/s"
        );

        Assert.All(
            [Survey(scenario, "--fault", "k8s:down", "--list"), Survey(scenario, "--fault", "k8s:down")],
            result => Assert.Contains("control plane", result.Output, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Three_endpoints_with_long_routes_fit_in_one_table()
    {
        string[] names = ["a", "b", "c"];
        string endpoints = string.Join(
            ", ",
            names.Select(name => $"{name}: {{route: DELETE /reservations/{name}}}")
        );
        string scenario =
            Header
            + $"components: {{web: {{kind: service, endpoints: {{{endpoints}}}}}}}\nworkload:\n"
            + string.Concat(
                names.Select(name => $"  - {{name: {name}, target: web, endpoint: {name}, rate: 5/s}}\n")
            );

        string[] lines = Survey(scenario, "--fault", "web:slow", "--all").Output.Split('\n');

        Assert.Equal(
            3,
            Assert.Single(lines, line => line.StartsWith("  none", StringComparison.Ordinal)).Count('%')
        );
    }

    private static string Scenario(string components, string workload) =>
        Header + $"components: {{{components}}}\nworkload: [{{name: users, {workload}}}]\n";

    /// <summary>Returns a scenario in which the given percentage of the requests times out.</summary>
    private static string Flaky(string rate, string failing) =>
        Scenario(
            "web: {kind: service, workers: 1000, endpoints: {pay: {steps: "
                + $"[{{call: bank, probability: {failing}, policy: {{timeout: 10ms}}}}]}}}}}}, "
                + "bank: {kind: service, workers: 1000, service-time: 100ms}",
            $"target: web, endpoint: pay, rate: {rate}, fail-fast: true, mix: {{read: 100%}}"
        );
}
