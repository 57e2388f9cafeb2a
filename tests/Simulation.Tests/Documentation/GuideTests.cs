using Simulation.Testing;

namespace Simulation.Tests.Documentation;

/// <summary>Checks the form of the README and the subject guides, and the results that they quote.</summary>
public sealed class GuideTests
{
    [Theory]
    [InlineData("sharding.md")]
    [InlineData("caching.md")]
    [InlineData("partitions.md")]
    [InlineData("multi-cloud.md")]
    [InlineData("comparing-consistency.md")]
    [InlineData("throughput.md")]
    public void A_guide_has_a_question_a_scenario_a_generated_chart_and_its_limits(string name)
    {
        MarkdownPage page = new("src/docs/" + name);

        Assert.EndsWith(
            "?**",
            File.ReadLines(Repository.PathOf(page.File)).ElementAt(2),
            StringComparison.Ordinal
        );
        Assert.NotEmpty(page.Scenarios);
        Assert.Contains(page.Links, link =>
            link.Target.StartsWith("../../results/", StringComparison.Ordinal)
            && link.Target.EndsWith(".svg", StringComparison.Ordinal)
        );
        Assert.Equal("what-the-model-leaves-out", page.Anchors.Last());
        Assert.Contains(new MarkdownPage("README.md").Links, link => link.Target == page.File);
    }

    /// <summary>A page may leave out rows and the last columns, and may extend a row's label.</summary>
    [Theory]
    [InlineData("README.md", "consistency-under-partition")]
    [InlineData("src/docs/sharding.md", "grow-to-eight-shards")]
    [InlineData("src/docs/caching.md", "cache-stampede")]
    [InlineData("src/docs/multi-cloud.md", "dr-strategies")]
    public void The_first_table_matches_the_generated_report(string path, string scenario)
    {
        string[][] shown = new MarkdownPage(path).Tables.First();
        string[] columns = shown[0][1..];

        // The report heads the column of a design with 'parameter=value'.
        string[][] report = new MarkdownPage($"results/reports/{scenario}/summary.md").Tables.First(table =>
            table[0]
                .Skip(1)
                .Take(columns.Length)
                .Select(header => header.Split('=')[^1])
                .SequenceEqual(columns, StringComparer.Ordinal)
        );

        Assert.NotEmpty(shown[1..]);
        Assert.All(shown[1..], cells =>
        {
            string[] row = Assert.Single(report, row =>
                row[0].Length > 0 && cells[0].TrimStart('*').StartsWith(row[0], StringComparison.Ordinal)
            );
            Assert.Equal(row[1..cells.Length], cells[1..]);
        });
    }
}
