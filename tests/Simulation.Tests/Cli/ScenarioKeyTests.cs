using Simulation.Catalogue;
using Simulation.Cli.Lab;
using Simulation.Scenarios.Schema;

namespace Simulation.Tests.Cli;

public sealed class ScenarioKeyTests
{
    private static readonly IReadOnlyList<ScenarioKey> Keys = ScenarioKey.All(
        ScenarioSchema.Text(LabCatalog.Kinds)
    );

    [Theory]
    [InlineData("duration")]
    [InlineData("workload.keys.pick")]
    [InlineData("components[kv-store].failover")]
    [InlineData("faults[load-spike].factor")]
    public void Schema_keys_are_listed_by_path(string path) => Assert.Contains(Keys, key => key.Path == path);

    [Theory]
    [InlineData("nodes")]
    [InlineData("real.nodes")]
    public void A_key_is_found_by_name_and_by_path(string word) =>
        Assert.Contains(Keys, key => key.HasName(word) && key.Path == "real.nodes");

    [Fact]
    public void A_key_lists_its_direct_children()
    {
        ScenarioKey real = Keys.First(key => key.Path == "real");

        string[] below = [.. real.ChildrenIn(Keys).Select(key => key.Name)];

        Assert.Contains("speaks", below);
        Assert.Contains("nodes", below);
        Assert.DoesNotContain("start", below);
    }

    [Fact]
    public void A_key_matches_only_its_exact_enumerated_values()
    {
        ScenarioKey product = Keys.First(key => key.Path == "components[kv-store].product");

        Assert.True(product.Mentions("patroni"));
        Assert.False(product.Mentions("patron"));
        Assert.False(product.Mentions("rds"));
    }
}
