using System.Text.Json;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Surveys;

/// <summary>Tests the loss of nodes, lost background work and the time to recover.</summary>
public sealed class SurveyCoverageTests
{
    private const string Header = "scenario: v1\nname: test\nduration: 20s\n";

    private const string Mail =
        Header
        + """
            components:
              web: {kind: service, replicas: 1, endpoints: {e: {steps: [{call: mail, async: true}]}}}
              mail: {kind: service, replicas: 1, workers: 10}
            workload: [{name: u, target: web, rate: 10/s, arrival: constant}]
            """;

    [Fact]
    public void A_node_that_holds_all_replicas_is_a_single_point_of_failure()
    {
        const string Scenario =
            Header
            + """
                topology: {regions: {dc: {nodes: 4}}}
                components:
                  api: {kind: service, replicas: 2, runs-on: [dc-1]}
                  other: {kind: service, runs-on: [dc-2, dc-3]}
                workload: [{name: u, target: api, rate: 10/s}]
                """;

        Assert.Equal(
            [("none", 0, true), ("node:dc-1:lost", 1, false), ("node:dc-2:lost", 0, true)],
            Rows(Scenario, "--fault", "node:*")
                .Select(row =>
                    (
                        row.Text("fault"),
                        row.Result(0, "error_ratio"),
                        row.Cell(0).GetProperty("result").GetProperty("recovered").GetBoolean()
                    )
                )
        );
    }

    // The fault is measured for 6 s at 10 requests a second.
    [Fact]
    public void Asynchronous_calls_to_a_failed_service_are_lost_work()
    {
        JsonElement[] rows = Rows(Mail, "--fault", "mail:down");

        Assert.Equal((0, 0), (LostWork(rows[0]), rows[1].Result(0, "error_ratio")));
        Assert.InRange(LostWork(rows[1]), 59, 61);
    }

    // The consumers are down for 6 s and the timeout of 1 s. All but the last 2 s of those messages expire.
    [Theory]
    [InlineData("", "", 0, 0)]
    [InlineData(", message-ttl: 2s", "", 45, 70)]
    [InlineData(
        ", message-ttl: 2s, dead-letter: dead",
        "dead: {kind: message-broker, mode: classic-queue}",
        45,
        70
    )]
    public void Messages_are_lost_work_only_if_they_never_reach_their_consumer(
        string queue,
        string other,
        int least,
        int most
    )
    {
        string scenario =
            Header
            + $$"""
                components:
                  jobs: {kind: message-broker, mode: classic-queue{{queue}} }
                  workers: {kind: consumers, of: jobs, prefetch: 1}
                  {{other}}
                workload: [{name: u, kind: messages, target: jobs, rate: 10/s, arrival: constant}]
                """;

        Assert.InRange(LostWork(Rows(scenario, "--fault", "workers:down")[1]), least, most);
    }

    [Theory]
    [InlineData(Mail, "mail:down", 1)]
    [InlineData(Mail, "mail:slow", 0)]
    [InlineData(Shop, "recs:down", 2)]
    public void A_lost_work_rule_passes_only_on_evidence(string scenario, string fault, int exit) =>
        Assert.Equal(exit, Survey(scenario, "--fault", fault, "--fail-on", "lost_work > 0").Exit);

    [Theory]
    [InlineData("1ms", 0)]
    [InlineData("10s", 2)]
    public void A_backlog_that_the_baseline_has_too_leaves_lost_work_undecided(string work, int exit)
    {
        string scenario =
            Header
            + $$"""
                components:
                  jobs: {kind: message-broker, mode: classic-queue}
                  workers: {kind: consumers, of: jobs, prefetch: 1, work: {{work}} }
                workload: [{name: u, kind: messages, target: jobs, rate: 10/s, arrival: constant}]
                """;

        Assert.Equal(exit, Survey(scenario, "--fault", "workers:down", "--fail-on", "lost_work > 0").Exit);
    }

    // A pause of 7 s queues 140 calls. At a net 20/s, it takes 6 s until only 20 are left, a wait of 500 ms.
    [Fact]
    public void The_recovery_lasts_until_the_backlog_has_drained() =>
        Assert.InRange(Rows(Backlog(""), "--fault", "db:hung")[1].Result(0, "recovery_ns"), 5.7e9, 6.3e9);

    [Theory]
    [InlineData("", "10s", 0)]
    [InlineData("", "3s", 1)]
    [InlineData(", retry: {max: 3, backoff: constant(10ms)}", "10s", 1)]
    [InlineData(", retry: {max: 3, backoff: constant(10ms)}", "5m", 2)]
    public void A_recovery_rule_never_passes_a_retry_storm(string retry, string limit, int exit)
    {
        var result = Survey(Backlog(retry), "--fault", "db:hung", "--fail-on", "recovery > " + limit);

        Assert.Equal(
            (exit, retry.Length > 0),
            (result.Exit, result.Output.Contains("has not recovered", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void Errors_that_the_baseline_has_too_do_not_delay_the_recovery()
    {
        string flaky = Shop.MustReplace("workers: 100", "workers: 100, errors: 10%");

        Assert.Equal(0, Survey(flaky, "--fault", "orders:down", "--fail-on", "recovery > 2s").Exit);
    }

    private static int LostWork(JsonElement row) =>
        row.GetProperty("lost_work").GetProperty("count").GetInt32();

    private static string Backlog(string retry) =>
        Header
        + $$$"""
            components:
              web:
                kind: service
                replicas: 1
                workers: 1000
                endpoints: {e: {steps: [{call: db, policy: {timeout: 500ms{{{retry}}} }}]}}
              db: {kind: service, replicas: 1, workers: 1, service-time: 25ms, queue: {limit: 100000}}
            workload: [{name: u, target: web, rate: 20/s, arrival: constant, fail-fast: true}]
            """;
}
