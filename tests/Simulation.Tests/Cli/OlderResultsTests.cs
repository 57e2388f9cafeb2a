using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Checks that results from an earlier version still open and that newer formats are rejected.</summary>
[Landing]
public sealed class OlderResultsTests : IDisposable
{
    private const string Report = "6dfed5";
    private const string Raft = "cc0075";

    private readonly string _root = Directory.CreateTempSubdirectory("simlab-stored-").FullName;

    public OlderResultsTests()
    {
        string data = Repository.PathOf("tests", "data", "results");
        foreach (string file in Directory.EnumerateFiles(data, "*", SearchOption.AllDirectories))
        {
            string copy = Path.Combine(_root, Path.GetRelativePath(data, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [SlowTheory]
    [InlineData("list runs", "2 runs, exit 1")]
    [InlineData("report 6dfed5", "# Who loses what when the link is cut?")]
    [InlineData("report cc0075 --format json", "\"simlab-report-1\"")]
    [InlineData("compare 6dfed5 -o plain", "2 designs, 1 seed (7), baseline protocol=raft")]
    [InlineData("export cc0075 --to jepsen --file -", "{:index 0, :type :invoke")]
    [InlineData("export cc0075 --to csv --file -", "cc0075,stored-before,7,people,whole run,big,succeeded")]
    public void Older_results_can_be_opened_compared_and_exported(string words, string expected)
    {
        (int exit, string output, string error) = Simlab(words);

        Assert.Equal("", exit == 0 ? "" : error);
        Assert.Contains(expected, output, StringComparison.Ordinal);
    }

    [SlowFact]
    public void A_newer_result_format_is_rejected_by_name()
    {
        Edit(Path.Combine(Report, "result.json"), "simlab-report-1", "simlab-report-2");

        (int exit, _, string error) = Simlab("compare 6dfed5");
        (_, string list, _) = Simlab("list runs");

        Assert.Equal(65, exit);
        Assert.Contains("'simlab-report-2', from another version", error, StringComparison.Ordinal);
        Assert.Contains("'simlab-report-2', from another version", list, StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData("replay cc0075")]
    [InlineData("report cc0075")]
    [InlineData("export cc0075 --to csv --file -")]
    public void Every_command_rejects_a_run_in_a_newer_format(string words)
    {
        Edit(
            Path.Combine(Report, "runs", $"{Raft}-raft-seed-7", "result.json"),
            "simlab-report-1",
            "simlab-report-2"
        );

        (int exit, _, string error) = Simlab(words);

        Assert.Equal(65, exit);
        Assert.Contains("'simlab-report-2', from another version", error, StringComparison.Ordinal);
    }

    [SlowFact]
    public void Export_warns_if_it_may_use_a_rerun_that_differs_from_the_stored_run()
    {
        string folder = Path.Combine(Report, "runs", $"{Raft}-raft-seed-7");
        Edit(Path.Combine(folder, "scenario.resolved.yaml"), "seed: 7", "seed: 8");
        File.Delete(Path.Combine(_root, "stored-before", folder, "events.jsonl.gz"));

        (int exit, string output, string error) = Simlab(
            "export cc0075 --to shiviz --file - --allow-changed"
        );

        Assert.Equal(0, exit);
        Assert.NotEmpty(output);
        Assert.Contains("warning: this is not the run that was stored", error, StringComparison.Ordinal);
    }

    private void Edit(string file, string old, string changed)
    {
        string path = Path.Combine(_root, "stored-before", file);
        string text = File.ReadAllText(path);
        Assert.Contains(old, text, StringComparison.Ordinal);
        File.WriteAllText(path, text.Replace(old, changed, StringComparison.Ordinal));
    }

    private (int Exit, string Output, string Error) Simlab(string words) =>
        InProcessCli.Run("", [.. words.Split(' '), "--out", _root]);
}
