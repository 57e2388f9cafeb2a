using System.Text;
using Simulation.Histories.Writing;
using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Reports.Html;
using Simulation.Reports.Json;
using Simulation.Reports.SpaceTime;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Files;

/// <summary>A run whose own files are written.</summary>
/// <param name="Run">The run.</param>
/// <param name="Index">Its place among those planned, counted from 0.</param>
/// <param name="Diagrams">What its events gave to draw.</param>
public sealed record KeptRun(RunResult Run, int Index, IReadOnlyList<SpaceTimeDiagram> Diagrams);

/// <summary>
/// Writes <c>results/&lt;scenario&gt;/&lt;id&gt;/</c>: built in a folder beside it and renamed when complete,
/// so that whoever looks finds either the old result or the new one.
/// </summary>
/// <remarks>
/// One run has all its files in that folder. Several runs have one such folder each under <c>runs/</c>, named
/// <c>&lt;run id&gt;-&lt;design&gt;-seed-&lt;seed&gt;</c>, and the folder itself holds what compares them.
/// </remarks>
public sealed class ResultsFolder
{
    private const string Unfinished = "unfinished";
    private const int HistoryBufferLength = 64 * 1024;

    private readonly string _home;
    private readonly StagingFolder _begun;

    /// <summary>What is to become the results folder.</summary>
    private readonly string _staging;

    /// <summary>Begins a results folder.</summary>
    /// <param name="root">The folder of all results, made when it is not there.</param>
    /// <param name="scenario">The scenario's name.</param>
    /// <param name="stagingName">What few others use at the same time, such as a process number.</param>
    /// <exception cref="IOException">It cannot be written.</exception>
    public ResultsFolder(string root, string scenario, string stagingName)
    {
        _home = Path.Combine(root, FileName.Of(scenario));
        _begun = new StagingFolder(_home, stagingName);
        _staging = Directory.CreateDirectory(Path.Combine(_begun.Path, "new")).FullName;
    }

    /// <summary>
    /// Why the events of some runs were left out: without them, which are most of what is written, there was
    /// room for the rest. Null where all are there.
    /// </summary>
    public IOException? Refusal { get; private set; }

    /// <summary>Where the events of a run are written to while it goes on.</summary>
    /// <param name="index">The run's place among those planned, counted from 0.</param>
    /// <param name="kept">Which of them: a file that has not all of them has another name.</param>
    public string EventsPath(int index, EventsKept kept = EventsKept.All) =>
        Path.Combine(RunPath(index), kept == EventsKept.Scenes ? SceneEvents.FileName : "events.jsonl.gz");

    /// <summary>
    /// Writes the files of one of several runs, so that only what compares them is left to write in the end. Different
    /// runs may be kept at the same time.
    /// </summary>
    /// <param name="run">The run.</param>
    /// <param name="index">Its place, as that of its events.</param>
    /// <exception cref="IOException">They cannot be written.</exception>
    public KeptRun Keep(RunResult run, int index)
    {
        KeptRun kept = KeepApart(run, index);
        WithRoom(
            RunPath(index),
            () => Compared(RunPath(index), new Report([run]) { Diagrams = kept.Diagrams })
        );
        return kept;
    }

    /// <summary>Writes all files, puts the folder in its place and points <c>latest</c> to it.</summary>
    /// <param name="report">The runs, in the order of their event files.</param>
    /// <param name="meta">
    /// The content of <c>meta.json</c>, the only file that tells of this machine and hour.
    /// </param>
    /// <returns>The folder.</returns>
    /// <exception cref="IOException">It cannot be written.</exception>
    public string Complete(Report report, JsonMap meta) =>
        Complete(
            report.Runs.Count == 1 ? [KeepApart(report.Runs[0], 0)] : [.. report.Runs.Select(Keep)],
            meta
        );

    /// <summary>The same, where the files of the runs are written.</summary>
    /// <param name="kept">At least one. What belongs to any other run is thrown away.</param>
    /// <param name="meta">The content of <c>meta.json</c>.</param>
    /// <returns>The folder.</returns>
    /// <exception cref="IOException">It cannot be written.</exception>
    public string Complete(IReadOnlyList<KeptRun> kept, JsonMap meta)
    {
        if (kept.Count == 1)
        {
            MoveUp(RunPath(kept[0].Index));
        }
        else
        {
            Directory.CreateDirectory(Path.Combine(_staging, "runs"));
            foreach (KeptRun run in kept)
            {
                string folder = Path.Combine(_staging, "runs", RunFolder(run.Run));
                StagingFolder.Delete(folder);
                Directory.Move(RunPath(run.Index), folder);
            }
        }

        StagingFolder.Delete(Path.Combine(_staging, Unfinished));
        Report report = new([.. kept.Select(run => run.Run)])
        {
            Diagrams = DiagramChoice.Of(kept.Select(run => run.Diagrams)),
        };
        WithRoom(
            _staging,
            () =>
            {
                Compared(_staging, report);
                Write(_staging, "meta.json", JsonText.Write(meta));
            }
        );
        string target = Path.Combine(_home, report.Id);
        Replace(target);
        Point(Path.Combine(_home, "latest"), report.Id);
        Discard();
        return target;
    }

    /// <summary>Forgets what was begun.</summary>
    public void Discard() => _begun.Discard();

    /// <summary>Where the files of a run are until all are complete; made when it is not there.</summary>
    private string RunPath(int index) =>
        Directory.CreateDirectory(Path.Combine(_staging, Unfinished, $"{index}")).FullName;

    private static string RunFolder(RunResult run) =>
        FileName.Within($"{run.Id}-{FileName.Of(Design.Name(run))}", $"-seed-{run.Seed}");

    /// <summary>Writes the files that tell of a run alone.</summary>
    private KeptRun KeepApart(RunResult run, int index)
    {
        string scenes = EventsPath(index, EventsKept.Scenes);
        IReadOnlyList<SpaceTimeDiagram> diagrams = DiagramComposer.Of(
            run,
            File.Exists(scenes) ? scenes : EventsPath(index)
        );
        WithRoom(RunPath(index), () => RunFiles(RunPath(index), run));
        return new KeptRun(run, index, diagrams);
    }

    private static void RunFiles(string folder, RunResult run)
    {
        Write(folder, "scenario.resolved.yaml", run.ResolvedScenario);
        Write(folder, "latency.hgrm", LatencyHgrm.Write(run));
        if (run.Spans.Count > 0)
        {
            Write(folder, "traces.jsonl", TracesJsonl.Write(run));
        }

        foreach (WorkloadOutcome workload in run.Workloads)
        {
            string suffix = run.Workloads.Count == 1 ? "" : "-" + FileName.Of(workload.Name);
            using StreamWriter history = new(
                Path.Combine(folder, FileName.Within("history" + suffix, ".jsonl")),
                append: false,
                new UTF8Encoding(false, throwOnInvalidBytes: true),
                HistoryBufferLength
            );
            HistoryJsonl.Write(workload.Told, history);
        }
    }

    /// <summary>Writes into a folder; where the disk is full, once more without the events in there.</summary>
    private void WithRoom(string folder, Action write)
    {
        try
        {
            write();
        }
        catch (IOException full) when (DiskSpace.IsUsedUp(full))
        {
            string[] events = Directory.GetFiles(folder, "events*.jsonl.gz", SearchOption.AllDirectories);
            Array.ForEach(events, File.Delete);
            write();
            Refusal ??= full;
        }
    }

    /// <summary>The files of a single run lie in the folder itself.</summary>
    private void MoveUp(string folder)
    {
        foreach (string file in Directory.GetFiles(folder))
        {
            File.Move(file, Path.Combine(_staging, Path.GetFileName(file)), overwrite: true);
        }
    }

    private static void Compared(string folder, Report report)
    {
        IReadOnlyList<Chart> charts = ChartCatalog.Draw(report);
        foreach (Chart chart in charts)
        {
            Write(folder, chart.File, chart.Svg);
        }

        Write(folder, "report.html", HtmlReport.Write(report));
        Write(folder, "result.json", JsonText.Write(ReportJson.Of(report)));
        Write(folder, "metrics.csv", MetricsCsv.Write(report.Runs));
        Write(folder, "openmetrics.txt", OpenMetricsText.Write(report.Runs));
        Write(folder, "junit.xml", JUnitXml.Write(report));
        Write(
            folder,
            "summary.md",
            SummaryMarkdown.Write(report, [.. charts.Select(chart => (chart.File, chart.Title))])
        );
    }

    private static void Write(string folder, string name, string text) =>
        File.WriteAllText(Path.Combine(folder, name), text, new UTF8Encoding(false));

    /// <summary>Another process may put the same result in the same place at the same time.</summary>
    private void Replace(string target)
    {
        string old = Path.Combine(_begun.Path, "old");
        for (int triesLeft = 10; ; triesLeft--)
        {
            try
            {
                StagingFolder.Delete(old);
                if (Directory.Exists(target))
                {
                    Directory.Move(target, old);
                }

                Directory.Move(_staging, target);
                return;
            }
            catch (IOException) when (triesLeft > 0 && Directory.Exists(_staging))
            {
                // The other one was quicker.
            }
        }
    }

    /// <summary>A link where the system has links, else a file that names the folder.</summary>
    private void Point(string latest, string id)
    {
        try
        {
            // Put in place by a single step, so that there is one at any time.
            string link = Path.Combine(_begun.Path, "latest");
            File.CreateSymbolicLink(link, id);
            File.Move(link, latest, overwrite: true);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            File.Delete(latest);
            File.WriteAllText(latest, id + "\n");
        }
    }
}
