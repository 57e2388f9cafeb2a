using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Documentation;

/// <summary>Runs the complete scenarios that the README and the how-to guides show.</summary>
public sealed class ManualScenarioTests
{
    [SlowTheory]
    [InlineData("README.md")]
    [InlineData("src/docs/fault-injection.md")]
    [InlineData("src/docs/comparing-consistency.md")]
    [InlineData("src/docs/connecting-components.md")]
    [InlineData("src/docs/capacity.md")]
    [InlineData("src/docs/message-cost.md")]
    [InlineData("src/docs/resharding.md")]
    [InlineData("src/docs/survey.md")]
    [InlineData("src/docs/tenants.md")]
    [InlineData("src/docs/scenario-format.md")]
    public void The_scenarios_on_the_page_pass(string page)
    {
        const string Start = "scenario: v1\n";
        string text = File.ReadAllText(Repository.PathOf(page));
        IEnumerable<string> scenarios = text.Split("```yaml\n" + Start)
            .Skip(1)
            .Select(rest => Start + rest.Split("```")[0]);

        Assert.NotEmpty(scenarios);
        Assert.All(
            scenarios
                .SelectMany(scenario => TestScenario.Load(scenario))
                .SelectMany(cell => TestScenario.Run(cell).Expectations),
            outcome => Assert.Equal((outcome.That, Judgement.Held), (outcome.That, outcome.Judgement))
        );
    }
}
