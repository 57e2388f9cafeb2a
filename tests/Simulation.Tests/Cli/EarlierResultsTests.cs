using Simulation.Real.Targets;
using Simulation.Tests.Guards;

namespace Simulation.Tests.Cli;

/// <summary>Tests that a command keeps the complete results of earlier commands.</summary>
[Landing]
public sealed class EarlierResultsTests : IDisposable
{
    private const string FirstDesign = "run - --set work=40ms --out @";
    private const string BothDesigns = "run - --jobs 1 --out @";

    private readonly OutputFolder _folder = new();

    private string Latest =>
        _folder[
            "test/" + (new FileInfo(_folder["test/latest"]).LinkTarget ?? _folder.Read("test/latest").Trim())
        ];

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_partial_result_is_stored_beside_a_complete_one_with_its_id()
    {
        _folder.Expect(0, FirstDesign);
        string complete = Latest;
        string[] before = _folder.Snapshot(complete);

        _folder.Expect(2, BothDesigns, stopAtRun: 2);
        _folder.Expect(2, BothDesigns, stopAtRun: 2);

        Assert.Equal(before, _folder.Snapshot(complete));
        Assert.Equal(complete + "-2", Latest);
    }

    [Fact]
    public void A_complete_result_replaces_a_partial_one()
    {
        _folder.Expect(2, BothDesigns, stopAtRun: 2);
        string partial = Latest;

        _folder.Expect(0, FirstDesign);

        Assert.DoesNotContain(
            "missing_runs",
            _folder.Read($"{partial}/result.json"),
            StringComparison.Ordinal
        );
    }

    [SlowTheory]
    [InlineData("run - --no-report --html @/page.html", 2, "page")]
    [InlineData("compare - --seeds 3 --html @/page.html", 5, "page")]
    [InlineData("capacity - --for 20s --stall 0s --html @/page.html", 3, "page")]
    [InlineData("survey - --fault api:down --no-report --html @/page.html", 5, "page")]
    [InlineData("survey - --fault api:down --out @", 5, "test/survey")]
    public void A_partial_page_replaces_only_another_partial_page(string command, int stopAtRun, string page)
    {
        string line = command + " --jobs 1";
        _folder.Expect(2, line, stopAtRun);
        _folder.Expect(2, line, stopAtRun);
        Assert.False(File.Exists(_folder[$"{page}.partial.html"]));
        string partial = _folder.Read($"{page}.html");
        _folder.Expect(0, line);
        string complete = _folder.Read($"{page}.html");

        string error = _folder.Expect(2, line, stopAtRun);

        Assert.NotEqual(partial, complete, StringComparer.Ordinal);
        Assert.Equal(
            (complete, partial),
            (_folder.Read($"{page}.html"), _folder.Read($"{page}.partial.html"))
        );
        Assert.Contains(".partial.html", error, StringComparison.Ordinal);
    }

    [SlowFact]
    public async Task A_stopped_sweep_keeps_the_complete_table_and_page()
    {
        using Site site = new();
        site.Write("it.yaml", "scenario: v1\nname: test\n" + OutputFolder.TwoDesigns);
        string[] sweep =
        [
            "sweep",
            "it.yaml",
            "--seeds",
            "1..2",
            "--out",
            _folder[""],
            "--html",
            _folder["test/page.html"],
        ];
        await site.RunAsync(sweep);
        string[] before = _folder.Snapshot("test");

        (int exit, _) = await site.RunAsync([
            .. sweep,
            "--restart",
            "--time-limit",
            "0s",
            "--only-coordinate",
            "--listen",
            $"127.0.0.1:{FreePort.Find()}",
        ]);

        string[] after = _folder.Snapshot("test");
        Assert.Equal((2, 2, 4), (exit, before.Length, after.Length));
        Assert.Empty(before.Except(after, StringComparer.Ordinal));
    }

    [SlowTheory]
    [InlineData("true", null)]
    [InlineData("echo mine >latest/notes.txt", "ID-2")]
    [InlineData("sed -i s/a/b/ latest/summary.md", "ID-2")]
    [InlineData("rm -r ID", "ID-2")]
    [InlineData("rm latest/result.json", "kept-latest")]
    public void A_copied_latest_folder_is_kept_unless_a_result_has_its_files(string change, string? keptAs)
    {
        _folder.Expect(0, BothDesigns);
        string result = Latest;
        string WithId(string text) => text.Replace("ID", Path.GetFileName(result), StringComparison.Ordinal);
        _folder.Sh(WithId($"cd test && rm latest && cp -r ID latest && {change}"));
        string[] before = _folder.Snapshot("test/latest");

        _folder.Expect(0, BothDesigns);

        Assert.Equal(result, Latest);
        Assert.Equal(keptAs is null ? 2 : 3, Directory.GetFileSystemEntries(_folder["test"]).Length);
        if (keptAs is not null)
        {
            Assert.Equal(before, _folder.Snapshot(WithId($"test/{keptAs}")));
        }
    }
}
