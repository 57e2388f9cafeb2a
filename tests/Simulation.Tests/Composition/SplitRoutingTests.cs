using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>Routers find the new shard of a key whenever an automatic split happens.</summary>
public sealed class SplitRoutingTests
{
    [SlowTheory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    public void No_request_is_misrouted_after_an_automatic_split(int seed)
    {
        string text = File.ReadAllText(Repository.PathOf("scenarios", "hot-shard.yaml"))
            .Replace("seed: 77", $"seed: {seed}", StringComparison.Ordinal);

        TestScenario.AssertHeld(
            TestScenario.RunWithNamedModels(
                Assert.Single(TestScenario.Load(text), cell => cell.Cell.Any(one => one.Value == "automatic"))
            )
        );
    }
}
