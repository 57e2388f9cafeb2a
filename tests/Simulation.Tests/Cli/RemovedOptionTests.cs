using static Simulation.Tests.Cli.StoredProject;

namespace Simulation.Tests.Cli;

/// <summary>A flag or key that is gone gets an error that says what to write.</summary>
public sealed class RemovedOptionTests
{
    private const string Sections = "report: {sections: [summary]}\n";

    [Theory]
    [InlineData("sweep swarm --yes", "remove it")]
    [InlineData("sweep swarm --swarm-version 2", "pass --swarm instead")]
    [InlineData("sweep swarm --seeds 0", "at least 1")]
    [InlineData("bench models --method queue-length", "remove --method")]
    [InlineData("bench models --method latency-limit", "remove --method")]
    public void A_flag_is_refused(string line, string advice)
    {
        var result = InProcessCli.Run("", line.Split(' '));

        Assert.Equal(64, result.Exit);
        Assert.Contains(advice, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_key_is_refused_in_a_file_and_dropped_from_a_stored_run()
    {
        using StoredProject project = new("9cf8b0b0");
        string stored = Path.Combine(project.RunIn("full"), "scenario.resolved.yaml");
        project.Site.Write("stale.yaml", project.Read("stale.yaml") + Sections);
        project.Site.Write(stored, project.Read("stale.yaml"));

        var file = InProcessCli.Run("", "validate", project.Site.PathOf("stale.yaml"));

        Assert.Equal(65, file.Exit);
        Assert.Contains("'sections' is gone", file.Output + file.Error, StringComparison.Ordinal);
        Expect(0, "validate", stored);
    }

    [SlowFact]
    [Landing]
    public async Task A_number_of_seeds_is_a_count_in_a_sweep()
    {
        using StoredProject project = new("9cf8b0b0");

        await project.RunAsync("sweep stale.yaml --seeds 3 --jobs 1 --out new");

        string table = Directory.GetFiles(project.Site.PathOf("new/stale"), "*.csv").Single();
        Assert.Equal(1 + 3, File.ReadLines(table).Count());
    }
}
