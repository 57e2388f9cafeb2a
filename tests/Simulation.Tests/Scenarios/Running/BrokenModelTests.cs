using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class BrokenModelTests
{
    /// <summary>
    /// The on-call doctors write skew, which snapshot isolation allows but serializability forbids.
    /// </summary>
    private static readonly string Doctors = File.ReadAllText(
            Repository.PathOf("scenarios", "negative", "database-write-skew.yaml")
        )
        .Split("expect:")[0];

    [Theory]
    [InlineData("serializable", Judgement.Held, ExitCode.Held)]
    [InlineData("snapshot-isolation", Judgement.Failed, ExitCode.Failed)]
    public void A_scenario_can_expect_a_model_to_be_violated(string model, Judgement expected, ExitCode exit)
    {
        string text = Doctors + $"expect:\n  - that: history(doctors) is not {model}\n";

        RunResult run = TestScenario.Run(TestScenario.Load(text).Single());

        Assert.Equal(expected, Assert.Single(run.Expectations).Judgement);
        Assert.Equal(exit, Verdicts.Exit([run]));
    }
}
