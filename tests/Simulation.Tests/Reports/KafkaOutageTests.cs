using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Agreement;

namespace Simulation.Tests.Reports;

/// <summary>Tests the causes and gaps that runs of Kafka's recorded schedules report.</summary>
public sealed class KafkaOutageTests
{
    [Theory]
    [InlineData("aimed/kafka-x-second-stall", "rejoining-follower", true)]
    [InlineData("aimed/kafka-x-second-stall", "silent-follower", true)]
    [InlineData("aimed/kafka-x-second-stall", "slow-consumer", false)]
    [InlineData("fitted/kafka-19", "rejoining-follower", false)]
    [InlineData("aimed/kafka-quick-restart", "old-session", true)]
    [InlineData("aimed/kafka-quick-restart", "slow-consumer", false)]
    [InlineData("aimed/kafka-x-follower-restart", "old-session", false)]
    [InlineData("fitted/kafka-32", "silent-follower", false)]
    public void An_outage_is_blamed_only_on_its_cause(string recording, string mechanism, bool isBlamed) =>
        Assert.Equal(
            isBlamed,
            Run(Recording.All[recording].Scenario).Mechanisms.Any(one => one.Name == mechanism)
        );

    [Theory]
    [InlineData("aimed/kafka-x-rebalance-waits", true)]
    [InlineData("fitted/kafka-15", false)]
    public void A_rebalance_that_waits_for_the_coordinators_log_says_so(string recording, bool waits) =>
        Assert.Equal(
            waits,
            Assert
                .Single(Run(Recording.All[recording].Scenario).Mechanisms, one =>
                    one.Name == "stopped-member"
                )
                .Text.Contains("the rebalance had to wait", StringComparison.Ordinal)
        );

    /// <summary>Both real runs of the first schedule lost a message, and no seed does.</summary>
    [Theory]
    [InlineData("390a5057/kafka-96", Judgement.Unknown)]
    [InlineData("fitted/kafka-30", Judgement.Held)]
    [InlineData("fitted/kafka-36", Judgement.Held)]
    [InlineData("fitted/kafka-01", Judgement.Held)]
    public void No_loss_is_unknown_only_if_a_leader_with_acks_1_was_cut_off_and_replaced(
        string recording,
        Judgement expected
    ) => Assert.Equal(expected, Run(Recording.All[recording].Scenario).Expectations[0].Judgement);

    [Fact]
    public void A_cut_off_leader_with_acks_0_has_the_same_gap()
    {
        string recorded = Recording.All["390a5057/kafka-96"].Scenario;
        string scenario = recorded.Replace("\"acks\":\"1\"", "acks: none", StringComparison.Ordinal);

        Assert.NotEqual(recorded, scenario);
        Assert.NotEmpty(Run(scenario).Gaps);
    }

    private static RunResult Run(string scenario) => TestScenario.Run(TestScenario.Load(scenario)[0]);
}
