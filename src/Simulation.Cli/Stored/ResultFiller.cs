using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Stored;

/// <summary>Adds to one run's folder the files that a full result has. It changes none of the run's data.</summary>
/// <param name="repeater">Repeats the run if a file cannot be derived from the stored ones.</param>
internal sealed class ResultFiller(StoredRun run, StoredRunRepeater repeater)
{
    private readonly List<string> _added = [];

    /// <summary>The names of the files that were added, also if <see cref="Fill"/> failed.</summary>
    public IReadOnlyList<string> Added => _added;

    private bool LacksEvents =>
        run.Outline?.Run.IsRepeatable != false && run.Find(StorageManifest.EventsFile) is null;

    /// <summary>Adds every file that can be recreated exactly.</summary>
    /// <exception cref="CommandFailure">Some file is damaged or cannot be recreated.</exception>
    /// <exception cref="IOException">A file cannot be written.</exception>
    public void Fill()
    {
        run.Verify();
        string[] compressed =
        [
            .. (run.Manifest?.Histories ?? [])
                .Select(history => history.File)
                .Where(file => run.Find(file) is null && run.Locate(file) is not null),
        ];
        bool needsRepeat = LacksEvents || run.OmittedHistories.Count > 0;
        if (!needsRepeat && compressed.Length == 0)
        {
            return;
        }

        StagingFolder staging = new(run.Folder, $"{Environment.ProcessId}");
        try
        {
            Array.ForEach(compressed, file => Decompress(staging, file));
            if (needsRepeat)
            {
                Recreate(staging);
            }
        }
        finally
        {
            staging.Discard();
        }
    }

    private void Recreate(StagingFolder staging)
    {
        RunResult result = LacksEvents
            ? StoredRunRepeater.WithEventLog(Path.Combine(staging.Path, StorageManifest.EventsFile), events =>
                repeater.Run(run.Folder, events)
            )
            : repeater.Run(run.Folder, sink: null);
        string? runDifference = StoredRunRepeater.DifferenceOf(run, result);
        string? historyDifference = StoredRunRepeater.HistoryDifferenceOf(run, result);
        if (historyDifference is null)
        {
            AddHistories(staging, result);
        }

        if (runDifference is null && LacksEvents)
        {
            Publish(staging, StorageManifest.EventsFile);
        }

        if (
            (LacksEvents || run.OmittedHistories.Count > 0)
            && (runDifference ?? historyDifference) is { } difference
        )
        {
            throw StoredOrigin.Of(run.Folder).Refusal(difference, ExportArguments());
        }
    }

    private void AddHistories(StagingFolder staging, RunResult result)
    {
        string[] missing =
        [
            .. result
                .Workloads.Select(one => HistoryFiles.NameOf(result, one))
                .Where(file => run.Find(file) is null),
        ];
        Dictionary<string, string> written = missing is []
            ? []
            : HistoryFiles.Write(staging.Path, result, leanBytesMax: null, copyBytesMax: long.MaxValue);
        Array.ForEach(missing, file => Publish(staging, file));
        if (run.Manifest is null)
        {
            StorageManifest
                .Of(result, missing.ToDictionary(file => file, file => written[file], StringComparer.Ordinal))
                .Write(run.Folder);
        }
    }

    /// <summary>Returns the commands with which any version writes the files that are still missing.</summary>
    private IEnumerable<string> ExportArguments()
    {
        string Export(string file, params string[] options) =>
            PrintedCommand.Arguments([
                "export",
                Path.GetFullPath(run.Folder),
                "--to",
                .. options,
                "--file",
                Path.GetFullPath(Path.Combine(run.Folder, file)),
            ]);
        return
        [
            .. from workload in run.Outline?.Workloads ?? []
            let file = run.Outline!.HistoryOf(workload.Name)
            where run.OmittedHistories.Contains(file)
            select Export(file, "history", "--workload", workload.Name),
            .. LacksEvents ? [Export(StorageManifest.EventsFile, "events")] : Array.Empty<string>(),
        ];
    }

    private void Decompress(StagingFolder staging, string file)
    {
        using Stream content = HistoryFiles.Open(run.FindHistory(file)!);
        AtomicFiles.Write(Path.Combine(staging.Path, file), content.CopyTo);
        Publish(staging, file);
    }

    private void Publish(StagingFolder staging, string file)
    {
        File.Move(Path.Combine(staging.Path, file), Path.Combine(run.Folder, file), overwrite: true);
        _added.Add(file);
    }
}
