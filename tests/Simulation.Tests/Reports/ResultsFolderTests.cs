using System.Text.Json;
using System.Xml.Linq;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports;
using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.SpaceTime;
using Simulation.Reports.Traces;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Reports;

public sealed class ResultsFolderTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("simlab-results-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void The_same_runs_produce_identical_files()
    {
        string first = Write("first");
        string second = Write("second");

        string[] files = [.. Files(first)];

        Assert.Equal(files, Files(second));
        Assert.True(files.Length > 60, $"{files.Length} files");
        Assert.All(files, file =>
            Assert.Equal(
                File.ReadAllBytes(Path.Combine(first, file)),
                File.ReadAllBytes(Path.Combine(second, file))
            )
        );
    }

    [Fact]
    public void Latest_links_to_the_results_and_no_staging_files_remain()
    {
        Write("home");

        string folder = Write("home");

        string scenario = Path.GetDirectoryName(folder)!;
        Assert.True(File.Exists(LatestLink.Resolve(Path.Combine(scenario, "latest", "result.json"))));
        Assert.Equal(
            ["latest", Path.GetFileName(folder)],
            Directory
                .EnumerateFileSystemEntries(scenario)
                .Select(Path.GetFileName)
                .Order(StringComparer.Ordinal)
                .Reverse()
        );
    }

    [Fact]
    public void An_interrupted_command_does_not_update_a_complete_result()
    {
        string Publish(bool isInterrupted) =>
            new ResultsFolder(_root, "test", "7") { IsInterrupted = () => isInterrupted }.Complete(
                new Report(SampleRuns.Matrix(42)),
                new JsonMap()
            );

        string complete = Publish(isInterrupted: false);

        Assert.Equal(complete + "-2", Publish(isInterrupted: true));
    }

    [Fact]
    public void A_bug_in_one_section_is_thrown_after_the_result_and_the_other_sections_are_stored()
    {
        RunResult run = SampleRuns.Run("eventual", 42);
        SpaceTimeDiagram broken = new(
            run,
            Scene.Of(run)[0],
            [],
            Marks: null!,
            SimTime.Zero,
            SimTime.Zero,
            0,
            0
        );
        ResultsFolder folder = new(_root, "broken", "1") { DiagramsOf = _ => [broken] };

        Assert.Throws<ArgumentNullException>(() => folder.Complete(new Report([run]), new JsonMap()));

        string path = Path.Combine(_root, "broken", run.Id);
        string page = File.ReadAllText(Path.Combine(path, "report.html"));
        Assert.Contains("result.json", Files(path));
        Assert.Contains("missing because of a bug in simlab", page);
        Assert.Contains("id=\"reproduce\"", page);
        Assert.DoesNotContain("<details class=\"diagram\">", page);
    }

    [Fact]
    public void A_single_run_is_stored_without_a_runs_subfolder()
    {
        ResultsFolder folder = new(_root, "one", "1");
        Events(folder.EventsPath(0));

        string path = folder.Complete(new Report([SampleRuns.Run("eventual", 42)]), new JsonMap());

        Assert.Equal(
            [
                "availability.svg",
                "comparison.svg",
                "events.jsonl.gz",
                "history.jsonl",
                "junit.xml",
                "latency.hgrm",
                "latency.svg",
                "meta.json",
                "metrics.csv",
                "openmetrics.txt",
                "playback.json",
                "report.html",
                "result.json",
                "scenario.resolved.yaml",
                "storage.json",
                "summary.md",
                "throughput.svg",
            ],
            Files(path)
        );
    }

    [Fact]
    public void Writers_with_the_same_process_id_do_not_collide()
    {
        ResultsFolder one = new(_root, "shared", "1");
        Events(one.EventsPath(0));
        ResultsFolder other = new(_root, "shared", "1");
        Events(other.EventsPath(0));

        string first = one.Complete(new Report([SampleRuns.Run("eventual", 42)]), new JsonMap());
        string second = other.Complete(new Report([SampleRuns.Run("eventual", 43)]), new JsonMap());

        Assert.NotEqual(first, second);
        Assert.Contains("events.jsonl.gz", Files(first));
        Assert.Contains("events.jsonl.gz", Files(second));
    }

    [Fact]
    public void Only_abandoned_staging_folders_are_deleted()
    {
        string home = Path.Combine(_root, "left");
        string killed = Directory.CreateDirectory(Path.Combine(home, ".staging-7", "new")).Parent!.FullName;
        File.WriteAllText(killed + ".lock", "");
        string old = Directory.CreateDirectory(Path.Combine(home, ".staging-8")).FullName;
        Directory.SetLastWriteTimeUtc(old, new DateTime(2020, 1, 1, 0, 0, 0, DateTimeKind.Utc));
        string young = Directory.CreateDirectory(Path.Combine(home, ".staging-9")).FullName;
        ResultsFolder living = new(_root, "left", "1");

        ResultsFolder next = new(_root, "left", "2");

        Assert.Equal([false, false, true], [.. new[] { killed, old, young }.Select(Directory.Exists)]);
        Assert.False(File.Exists(killed + ".lock"));
        Assert.True(Directory.Exists(Path.GetDirectoryName(living.EventsPath(0))));
        living.Discard();
        next.Discard();
        Assert.Equal([young], Directory.GetFileSystemEntries(home));
    }

    [Fact]
    public void An_interrupted_run_leaves_no_files()
    {
        ResultsFolder folder = new(_root, "cut", "1");
        Events(folder.EventsPath(0));
        KeptRun finished = folder.Keep(SampleRuns.Run("eventual", 42), 0);
        Events(folder.EventsPath(1));

        string path = folder.Complete([finished], new JsonMap());

        Assert.Equal("events.jsonl.gz", Assert.Single(Files(path), file => file.Contains("events")));
        Assert.DoesNotContain(Files(path), file => file.Contains('/'));
    }

    [Fact]
    public void Long_file_names_are_truncated_and_stay_unique()
    {
        string one = FileName.Of(new string('x', 300));
        string other = FileName.Of(new string('x', 301));

        Assert.Equal((255, 255), (one.Length, other.Length));
        Assert.NotEqual(one, other);
        Assert.Equal(new string('x', 255), FileName.Of(new string('x', 255)));
        Assert.EndsWith(".jsonl", FileName.Within(new string('x', 255), ".jsonl"), StringComparison.Ordinal);
        Assert.Equal(255, FileName.Within(new string('x', 255), ".jsonl").Length);
    }

    [Fact]
    public void Text_files_use_LF_line_endings()
    {
        string folder = Write("lines");

        IEnumerable<string> texts = Files(folder)
            .Where(file => !file.EndsWith(".gz", StringComparison.Ordinal))
            .Select(file => File.ReadAllText(Path.Combine(folder, file)));

        Assert.All(texts, text =>
            Assert.True(!text.Contains('\r', StringComparison.Ordinal) && text.EndsWith('\n'))
        );
    }

    [Fact]
    public void The_result_is_JSON_with_sorted_keys()
    {
        string folder = Write("json");

        using JsonDocument document = JsonDocument.Parse(
            File.ReadAllText(Path.Combine(folder, "result.json"))
        );

        Assert.Equal(6, document.RootElement.GetProperty("runs").GetArrayLength());
        Assert.Equal(1, document.RootElement.GetProperty("exit").GetInt32());
        AssertSorted(document.RootElement);
    }

    [Fact]
    public void Every_chart_is_well_formed_accessible_and_self_contained()
    {
        IReadOnlyList<Chart> charts = ChartCatalog.Draw(new Report(SampleRuns.Matrix(42, 43)));

        Assert.Equal(ChartCatalog.All.Count, charts.Count);
        Assert.All(charts, chart =>
        {
            XElement root = XDocument.Parse(chart.Svg).Root!;
            XNamespace svg = "http://www.w3.org/2000/svg";
            Assert.NotEmpty(root.Element(svg + "title")!.Value);
            Assert.All(SampleRuns.Levels, level =>
                Assert.Contains(level, root.Element(svg + "desc")!.Value, StringComparison.Ordinal)
            );
            string inner = chart.Svg.Replace(svg.NamespaceName, "", StringComparison.Ordinal);
            Assert.DoesNotContain("http", inner, StringComparison.Ordinal);
            Assert.DoesNotContain("url(", inner, StringComparison.Ordinal);
            Assert.DoesNotContain("href", inner, StringComparison.Ordinal);
            Assert.DoesNotContain("NaN", inner, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void Charts_match_their_golden_files()
    {
        IReadOnlyList<Chart> charts = ChartCatalog.Draw(new Report(SampleRuns.Matrix(42, 43)));

        Assert.All(charts, chart => ReportGolden.Equal(chart.File, chart.Svg));
    }

    [Fact]
    public void The_Markdown_summary_matches_its_golden_file()
    {
        string folder = Write("markdown");

        string text = File.ReadAllText(Path.Combine(folder, "summary.md"));

        ReportGolden.Equal("matrix.summary.md", text);
    }

    private static IEnumerable<string> Files(string folder) =>
        Directory
            .EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(folder, file))
            .Order(StringComparer.Ordinal);

    private static void AssertSorted(JsonElement element)
    {
        if (element.ValueKind == JsonValueKind.Array)
        {
            Assert.All(element.EnumerateArray(), AssertSorted);
        }

        if (element.ValueKind == JsonValueKind.Object)
        {
            List<string> keys = [.. element.EnumerateObject().Select(property => property.Name)];
            Assert.Equal(keys.Order(StringComparer.Ordinal), keys);
            Assert.All(element.EnumerateObject(), property => AssertSorted(property.Value));
        }
    }

    private static void Events(string path)
    {
        using EventsJsonl events = new(path);
        events.Write(SimTime.Zero, TraceKind.Sent, "n1", "n2", "AppendEntries \"x\"");
        events.Write(SimTime.Zero + 1.Seconds, TraceKind.FaultChanged, null, null, "cut begins");
    }

    private string Write(string name)
    {
        ResultsFolder folder = new(Path.Combine(_root, name), "consistency-under-partition", "7");
        Events(folder.EventsPath(0));
        return folder.Complete(new Report(SampleRuns.Matrix(42, 43)), new JsonMap().With("host", "here"));
    }
}
