using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;

namespace Simulation.Tests.Cli;

public sealed class ShippedScenarioTests
{
    [Theory]
    [InlineData("hello-partition")]
    [InlineData("hello-partition.yaml")]
    [InlineData("scenarios/hello-partition.yaml")]
    [InlineData(@"scenarios\hello-partition.yaml")]
    public void A_bundled_scenario_is_found_without_a_file_on_disk(string path) =>
        Assert.Contains("name: hello-partition", BundledScenarios.Find(path), StringComparison.Ordinal);

    [Theory]
    [InlineData("hello-partitoin")]
    [InlineData("elsewhere/hello-partition.yaml")]
    [InlineData("")]
    public void An_unknown_name_matches_no_bundled_scenario(string path) =>
        Assert.Null(BundledScenarios.Find(path));

    [Fact]
    public void An_unexpanded_glob_matches_bundled_scenarios() =>
        Assert.Equal(
            [
                "scenarios/cache-in-front-of-postgres.yaml",
                "scenarios/cache-invalidation.yaml",
                "scenarios/cache-stampede.yaml",
            ],
            FilePatterns.Expand("scenarios/cache-*.yaml").Select(path => path.Replace('\\', '/'))
        );

    [Fact]
    public void A_glob_expands_to_matching_files_in_sorted_order()
    {
        string folder = Directory.CreateTempSubdirectory("simlab-patterns-").FullName;
        Array.ForEach(["b.yaml", "a.yaml", "c.txt"], name =>
            File.WriteAllText(Path.Combine(folder, name), "")
        );

        IReadOnlyList<string> found = FilePatterns.Expand(Path.Combine(folder, "*.yaml"));
        IReadOnlyList<string> none = FilePatterns.Expand(Path.Combine(folder, "*.json"));
        Directory.Delete(folder, recursive: true);

        Assert.Equal([Path.Combine(folder, "a.yaml"), Path.Combine(folder, "b.yaml")], found);
        Assert.Equal([Path.Combine(folder, "*.json")], none);
    }

    [Fact]
    public void Negative_scenarios_are_found_but_not_listed()
    {
        Assert.NotNull(BundledScenarios.Find("scenarios/negative/raft-local-reads.yaml"));
        Assert.DoesNotContain(BundledScenarios.Names, name => name.Contains("raft-local-reads"));
        Assert.Contains("hello-partition", BundledScenarios.Names);
    }
}
