using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Monitoring;

/// <summary>Tests recording and alerting rules in a running server.</summary>
public sealed class RuleTests
{
    private const string Down = "{id: dead, at: 1m, inject: crash, nodes: [w1]}";

    [Fact]
    public void Prometheus_rule_runs_unchanged()
    {
        RunResult run = PlatformRun.AssertHeld(
            Text(
                    """
                    rules: [{record: http_requests_total, expr: requests, labels: {team: shop}}]
                        alerts:
                          - alert: HighErrorRate
                            expr: |
                              sum without (code) (rate(http_requests_total{code=~"5..", team="shop"}[5m]))
                                / ignoring (code) sum without (code) (rate(http_requests_total[5m])) > 5e-2
                            for: 2m
                            keep_firing_for: 1h30m
                            labels: {severity: page}
                            annotations: {summary: "Errors on {{ $labels.instance }}"}
                    """
                )
                .MustReplace("workload: []", "workload: [{name: users, target: web, rate: 1/s}]"),
            "watch.pages == 1"
        );

        Assert.Equal(
            ["HighErrorRate summary: Errors on {{ $labels.instance }}"],
            run.DetailsOf("alert-annotation")
        );
    }

    [Theory]
    [InlineData("job", 1)]
    [InlineData("severity", 2)]
    [InlineData("'...'", 2)]
    public void Notifications_are_grouped_by_alert_labels(string label, int pages) =>
        PlatformRun.AssertHeld(
            Text(
                $"notify: {{group-by: [{label}]}}\n"
                    + "    alerts: [{name: a, expr: up == 0, labels: {severity: page}}, "
                    + "{name: b, expr: up == 0, labels: {severity: ticket}}]",
                Down
            ),
            $"watch.pages == {pages}"
        );

    [Fact]
    public void Rule_that_cannot_be_evaluated_is_reported_once_and_counted()
    {
        RunResult run = PlatformRun.AssertHeld(
            Text("alerts: [{name: many, expr: up + on (job) requests}]"),
            "watch.rule-failures > 30",
            "watch.pages == 0"
        );

        Assert.Equal(
            ["many: several series on the right of '+' match {job=web}"],
            run.DetailsOf("rule-failed")
        );
    }

    /// <summary>The condition holds from about minute 2. Times are in minutes.</summary>
    [Theory]
    [InlineData(9, 8, 1, 18)] // A short 'for' starts again.
    [InlineData(30, 16, 5, 39)] // The outage does not count.
    [InlineData(15, 15, 1, 27)] // At least the grace period remains.
    [InlineData(10, 20, 1, 23)] // A firing alert fires again at the third evaluation.
    [InlineData(15, 10, 65, 90)] // After an hour, the state is too old.
    public void Pending_time_is_restored_after_a_restart(int pending, int crashAt, int outage, int firesAt)
    {
        RunResult run = PlatformRun.AssertHeld(
            Text(
                    $"alerts: [{{name: down, expr: up == 0, for: {pending}m}}]",
                    $"{Down}, {{id: restart, at: {crashAt}m, for: {outage}m, inject: crash, nodes: [m1]}}"
                )
                .MustReplace("duration: 40m", "duration: 95m"),
            "watch.pages > 0"
        );

        Assert.InRange(run.TimesOf("alert-fired")[^1] / 60, firesAt - 1, firesAt + 2);
    }

    [Fact]
    public void Recorded_series_survive_a_restart() =>
        PlatformRun.AssertHeld(
            Text(
                "rules: [{record: seen, expr: up}]\n"
                    + "    alerts: [{name: long, expr: 'count_over_time(seen[1h]) > 30'}]",
                "{id: restart, at: 20m, for: 1s, inject: crash, nodes: [m1]}"
            ),
            "watch.pages == 1"
        );

    [Fact]
    public void Fault_on_a_component_of_another_kind_is_rejected() =>
        Assert.Contains(
            "'label-explosion' acts on a component of kind 'monitoring', but 'web' is of kind 'service'",
            Assert.Single(
                TestScenario.Problems(Text("", "{id: x, at: 1s, inject: label-explosion, component: web}"))
            )
        );

    private static string Text(string options, string faults = "") =>
        $$"""
            scenario: v1
            name: rules
            duration: 40m
            topology: {regions: {eu: {nodes: [w1, m1]} } }
            components:
              web: {kind: service, runs-on: [w1], errors: 50%}
              watch:
                kind: monitoring
                runs-on: m1
                targets: [web]
                {{options}}
            workload: []
            faults: [{{faults}}]
            """;
}
