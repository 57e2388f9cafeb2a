using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Surveys;

[Landing]
public sealed class SurveyRecoveryTests
{
    private const string Patroni = """
        scenario: v1
        name: failover
        duration: 20s
        components: {db: {product: patroni}}
        workload: [{name: users, target: db, rate: 20/s}]
        """;

    /// <summary>The consumer handles 50 messages per second, and gets 40.</summary>
    private const string Billing = """
        scenario: v1
        name: billing
        duration: 30s
        components:
          kafka: {kind: message-broker, partitions: 1}
          billing: {kind: consumers, of: kafka, members: 1, work: 20ms, start: earliest}
          api: {kind: service, calls: [kafka]}
          web: {kind: service}
        workload:
          - {name: buyers, target: api, rate: 40/s, timeout: 1s, mix: {write: 100%}}
          - {name: visitors, target: web, rate: 10/s, timeout: 1s}
        """;

    // A pause of 7 s queues 280 messages, which drain at 10/s.
    [SlowTheory]
    [InlineData("recovery > 10s", "60s", 1)]
    [InlineData("recovery > 45s", "60s", 0)]
    [InlineData("recovery > 45s", "10s", 2)]
    [InlineData("recovery(visitors) > 1s", "10s", 0)]
    [InlineData("client_recovery > 1s", "10s", 0)]
    public void A_recovery_lasts_until_the_consumer_has_caught_up(string rule, string observed, int exit)
    {
        var result = Survey(Billing, "--fault=billing:hung", "--recover-for", observed, "--fail-on", rule);

        Assert.Equal(exit, result.Exit);
        Assert.Matches("billing.lag (drains in|has not drained)", result.Output);
    }

    // A backlog drains in ten times the stall only below 10/11 of the limit, which is 62.5/s for both workloads.
    [SlowFact]
    public void A_saturated_consumer_does_not_recover_from_a_stall()
    {
        string output = Simlab(Billing, "capacity", "-", "--stall=10s", "-o", "json").Output;

        JsonElement recovery = JsonElement.Parse(output).GetProperty("designs")[0].GetProperty("recovery");
        Assert.Contains("billing.lag has not drained", recovery.GetRawText(), StringComparison.Ordinal);
        Assert.InRange(recovery.GetProperty("rate").GetDouble(), 50, 62.5 * 10 / 11);
    }

    // The leader key expires 20 to 30 s after the crash.
    [Theory]
    [InlineData("recovery > 5s", 1)]
    [InlineData("recovery > 45s", 0)]
    [InlineData("client_recovery > 5s", 0)]
    public void A_recovery_rule_judges_a_failover_that_ends_before_the_repair(string rule, int exit) =>
        Assert.Equal(
            exit,
            Simlab(
                Patroni,
                "survey",
                "-",
                "--no-report",
                "--fault=db:primary-down",
                "--fault-for=60s",
                "--fail-on",
                rule
            ).Exit
        );

    [Theory]
    [InlineData(22, 2, "recovery 22 s")]
    [InlineData(2, 22, "recovery 22 s")]
    public void The_longer_of_two_outages_is_shown_and_judged(int early, int late, string shown)
    {
        WorkloadEffect effect = new(1000, 100, null)
        {
            Outage = new(early.Seconds),
            ClientRecovery = new(late.Seconds, IsComplete: true),
        };
        SurveyRow row = new(
            "db:down",
            "",
            "",
            RowStatus.Measured,
            [new("users", [effect], Certainty.Measured)]
        );

        Assert.Equal(
            new GateVerdict(Judgement.Failed, "users: " + shown),
            SurveyRule.Check([SurveyRule.Parse("recovery > 5s")!], row)
        );
    }
}
