using Simulation.Kernel.Time;
using Simulation.Reports.Surveys;
using Simulation.Scenarios.Running;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Surveys;

public sealed class SurveyRecoveryTests
{
    private const string Patroni = """
        scenario: v1
        name: failover
        duration: 20s
        components: {db: {product: patroni}}
        workload: [{name: users, target: db, rate: 20/s}]
        """;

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
    [InlineData(22, 2, "recovery 22 s*")]
    [InlineData(2, 22, "recovery 22 s")]
    public void The_longer_of_two_outages_is_shown_and_judged(int early, int late, string shown)
    {
        WorkloadEffect effect = new(1000, 100, null)
        {
            EarlyRecovery = new(early.Seconds, IsComplete: true),
            Recovery = new(late.Seconds, IsComplete: true),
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
