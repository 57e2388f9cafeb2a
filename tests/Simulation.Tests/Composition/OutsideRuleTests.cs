using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>Runs scenarios whose expectations come from arithmetic, a vendor's document or a real server.</summary>
public sealed class OutsideRuleTests
{
    private static readonly string Folder = Repository.PathOf("tests", "data", "rules");

    public static TheoryData<string> Names =>
        [
            .. Directory
                .GetFiles(Folder, "*.yaml")
                .Select(path => Path.GetFileNameWithoutExtension(path))
                .Order(StringComparer.Ordinal),
        ];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_scenario_has_the_outside_answer(string name) =>
        Assert.All(TestScenario.Load(File.ReadAllText(Path.Combine(Folder, name + ".yaml"))), cell =>
        {
            RunResult run = TestScenario.Run(cell);

            Assert.NotEmpty(run.Expectations);
            TestScenario.AssertHeld(run);
        });
}
