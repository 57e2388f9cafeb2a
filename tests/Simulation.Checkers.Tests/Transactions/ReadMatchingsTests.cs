using Simulation.Checkers.Transactions;
using Simulation.Histories;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Transactions;

public sealed class ReadMatchingsTests
{
    [Theory]
    [InlineData(1_000_000, typeof(Verdict.Undecided))]
    [InlineData(2_000_000, typeof(Verdict.Violated))]
    public void A_model_is_violated_only_if_the_budget_covers_every_matching(long budget, Type expected)
    {
        History history = new LaggingReplicas(2_000, Sessions: 1, Keys: 1, Lag: 0).Generate(seed: 1);
        int matchings = 1_000;

        IReadOnlyList<Verdict> verdicts = ReadMatchings.CheckAll(
            new Inquiry(history, ["serializable"], new JudgeOptions { ConfigurationsMax = budget }),
            _ => [new Verdict.Violated("G2", "", [])],
            () => --matchings > 0,
            () => [new Verdict.Undecided("")]
        );

        Assert.IsType(expected, Assert.Single(verdicts));
    }
}
