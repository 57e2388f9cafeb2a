using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>
/// Runs the scenarios in tests/data/cases, whose expectations state the right result of an ordinary design.
/// </summary>
public sealed class RegressionCaseTests
{
    private static readonly string Folder = Repository.PathOf("tests", "data", "cases");

    public static TheoryData<string> Cases =>
        [
            .. Directory
                .EnumerateFiles(Folder, "*.yaml", SearchOption.AllDirectories)
                .Select(file => Path.GetRelativePath(Folder, file))
                .Order(StringComparer.Ordinal),
        ];

    [SlowTheory]
    [Landing]
    [MemberData(nameof(Cases))]
    public void Every_expectation_holds(string file)
    {
        foreach (ScenarioCell cell in TestScenario.Load(File.ReadAllText(Path.Combine(Folder, file))))
        {
            RunResult result = TestScenario.RunWithNamedModels(cell);

            Assert.NotEmpty(result.Expectations);
            Assert.All(result.Expectations, expectation =>
                Assert.True(
                    expectation.Judgement == Judgement.Held,
                    $"{expectation.That} was {expectation.Was} with {string.Join(", ", result.Cell)}"
                )
            );
        }
    }
}
