using System.Security.Cryptography;
using System.Text.Json;
using Simulation.Experiments.Invocation;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Exporters;
using Simulation.Reports.Files;
using Simulation.Reports.Traces;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Stored;

/// <summary>
/// Reads the data of a run from its folder, without loading its scenario or any user code. A method returns null if
/// the folder lacks the data, and throws a <see cref="CommandFailure"/> if a file is damaged.
/// </summary>
/// <param name="folder">The run's folder.</param>
internal sealed class StoredRun(string folder)
{
    /// <summary>The error with which a history hides the reads that went through another workload's target.</summary>
    private const string HiddenReadError = "asked by another way";

    private readonly Dictionary<string, History> _histories = new(StringComparer.Ordinal);

    public string Folder => folder;

    /// <summary>The run's outline, or null if its <c>result.json</c> is missing or damaged.</summary>
    public RunOutline? Outline { get; } = RunOutline.Read(folder);

    /// <summary>The run's manifest, or null if an earlier version stored it.</summary>
    public StorageManifest? Manifest { get; } = StorageManifest.Read(folder);

    /// <summary>The names of the history files that the folder lacks.</summary>
    public List<string> OmittedHistories =>
        [
            .. (Outline?.Workloads ?? [])
                .Select(workload => Outline!.HistoryOf(workload.Name))
                .Where(file => Locate(file) is null),
        ];

    /// <summary>Returns the path of a file in the folder.</summary>
    public string? Find(string file) =>
        Path.Combine(folder, file) is var path && File.Exists(path) ? path : null;

    /// <summary>Returns the recorded SHA-256 hash of a history file.</summary>
    public string? HashOf(string file) => Manifest?.Histories.FirstOrDefault(one => one.File == file)?.Sha256;

    /// <summary>Returns the path of a history, or else of another workload's with the same content.</summary>
    public string? Locate(string file) =>
        HistoryFiles.Find(folder, file)
        ?? (HashOf(file) is { } hash ? Manifest!.Histories.Where(one => one.Sha256 == hash) : [])
            .Select(one => HistoryFiles.Find(folder, one.File))
            .FirstOrDefault(path => path is not null);

    /// <summary>
    /// Returns the path of a history. It is verified, because a truncated file reads without an error.
    /// </summary>
    public string? FindHistory(string file)
    {
        string? path = Locate(file);
        if (path is null || HashOf(file) is not { } recorded)
        {
            return
                path is not null
                && Outline?.Workloads.FirstOrDefault(one => Outline.HistoryOf(one.Name) == file)
                    is { } workload
                ? Read(path, () => StoredFiles.RequireOperations(path, workload.Operations))
                : path;
        }

        return Read(path, () =>
        {
            using Stream content = HistoryFiles.Open(path);
            return Convert.ToHexStringLower(SHA256.HashData(content)) == recorded
                ? path
                : throw new InvalidDataException($"its hash differs from the one in {StorageManifest.Name}");
        });
    }

    /// <summary>Returns the path of the complete event log, after verifying its checksum.</summary>
    public string? FindEvents()
    {
        if (StoredEvents.In(folder, followsLinks: true) is { IsComplete: true } events)
        {
            StoredFiles.ReadEvents(folder, () => events.Verify());
        }

        return Find(StorageManifest.EventsFile);
    }

    /// <summary>Verifies the run's JSON files, its histories and its complete event log.</summary>
    public void Verify()
    {
        if (StoredFiles.DamageIn(folder).FirstOrDefault() is { } damage)
        {
            throw damage;
        }

        FindEvents();
        foreach (WorkloadOutline workload in Outline?.Workloads ?? [])
        {
            FindHistory(Outline!.HistoryOf(workload.Name));
        }
    }

    /// <summary>Returns the run in an export format.</summary>
    /// <param name="exporter">The format.</param>
    /// <param name="workload">The only workload to include, or null for all.</param>
    public string? Export(RunExporter exporter, string? workload) =>
        exporter.Data switch
        {
            ExportedData.Events => ReadEvents() is { } events ? ShiVizLog.Write(events) : null,
            ExportedData.Histories => ReadJepsenLog(workload),
            ExportedData.Operations => ReadOperations(workload) is { } run ? exporter.Write(run, []) : null,

            // A run is exported on its own, so its design is named after the scenario even if it is part of a matrix.
            _ => Outline is not null && Find(exporter.File) is { } path
                ? exporter.Select?.Invoke(StoredFiles.ReadReport(path), Outline.Run.Scenario, workload)
                : null,
        };

    /// <summary>Returns the run's outline with its spans and the given workloads.</summary>
    public RunResult? With(IReadOnlyList<WorkloadOutcome> workloads) =>
        Outline is null
            ? null
            : Outline.Run with
            {
                Workloads = workloads,
                Spans = Find("traces.jsonl") is { } path
                    ? Read(path, () => File.ReadLines(path).Select(TracesJsonl.Parse).ToList())
                    : [],
            };

    /// <summary>Returns all records of the event log.</summary>
    private List<TraceLine>? ReadEvents() => FindEvents() is { } path ? Read(path, () =>
            {
                List<TraceLine> lines = [];
                EventsReader.Read(path, SimTime.Zero, () => SimTime.MaxValue, lines.Add);
                return lines;
            }) : null;

    /// <summary>Returns the run with the operations of each workload's own clients.</summary>
    private RunResult? ReadOperations(string? workload)
    {
        if (ReadEntries() is not var (entries, earlier))
        {
            return null;
        }

        List<WorkloadOutcome> workloads = [];
        foreach (
            (int index, HistoryEntry entry) in entries.Index().Where(one => IsSelected(one.Item, workload))
        )
        {
            HashSet<int>? processes = earlier is null
                ? entry.Processes?.ToHashSet()
                : Read(folder, () => earlier.ProcessesOf(entry, index));
            if (earlier is not null && processes is null)
            {
                return null;
            }

            workloads.Add(ToOutcome(entry, processes));
        }

        return With(workloads);
    }

    /// <summary>Returns the histories as one Jepsen log, as <see cref="JepsenEdn.Write(RunResult)"/> does.</summary>
    private string? ReadJepsenLog(string? workload)
    {
        if (ReadEntries()?.Entries.Where(entry => IsSelected(entry, workload)).ToList() is not { } entries)
        {
            return null;
        }

        bool needsPrefix = entries.DistinctBy(entry => entry.Data, StringComparer.Ordinal).Count() > 1;
        return needsPrefix && entries.Exists(entry => entry.Target.Length == 0)
            ? null
            : JepsenEdn.Write([
                .. entries
                    .GroupBy(
                        entry => entry.IsShared ? "data " + entry.Data : entry.Workload,
                        StringComparer.Ordinal
                    )
                    .Select(same => (Merge([.. same]), needsPrefix ? same.First().Target + "/" : "")),
            ]);
    }

    private static bool IsSelected(HistoryEntry entry, string? workload) =>
        workload is null || entry.Workload == workload;

    private static T Read<T>(string path, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception damaged)
            when (damaged
                    is IOException
                        or UnauthorizedAccessException
                        or InvalidDataException
                        or JsonException
                        or KeyNotFoundException
                        or InvalidOperationException
                        or FormatException
            )
        {
            throw new CommandFailure(
                ExitCode.WrongInput,
                $"cannot read {path}: {damaged.Message.TrimEnd('.')}. "
                    + "Restore the file, or move it away so that simlab recreates it if the run still repeats."
            );
        }
    }

    private (IReadOnlyList<HistoryEntry> Entries, EarlierHistories? Earlier)? ReadEntries()
    {
        if (Outline is null || OmittedHistories.Count > 0)
        {
            return null;
        }

        if (Manifest is not null)
        {
            return (Manifest.Histories, null);
        }

        EarlierHistories earlier = new(
            folder,
            Outline,
            [.. Outline.Workloads.Select(one => HistoryOf(one.Name))]
        );
        return (Read(folder, earlier.Describe), earlier);
    }

    private History HistoryOf(string workload)
    {
        if (!_histories.TryGetValue(workload, out History? history))
        {
            string file = Outline!.HistoryOf(workload);
            string path = FindHistory(file) ?? throw CommandFailure.Missing(Path.Combine(folder, file));
            history = _histories[workload] = Read(path, () => StoredHistoryReader.Read(workload, path));
        }

        return history;
    }

    /// <summary>Returns the first workload's history, with each hidden read taken from a file that shows it.</summary>
    private History Merge(List<HistoryEntry> same)
    {
        History first = HistoryOf(same[0].Workload);
        return first with
        {
            Operations =
            [
                .. first.Operations.Select(operation =>
                    operation.Error != HiddenReadError ? operation
                    : same.Select(entry =>
                            HistoryOf(entry.Workload)
                                .Operations.ElementAtOrDefault(
                                    operation.Index - same[0].InitialOperations + entry.InitialOperations
                                )
                        )
                        .FirstOrDefault(shown => shown is { Error: not HiddenReadError })
                        is { } own
                        ? operation with
                        {
                            Outcome = own.Outcome,
                            Result = own.Result,
                            Error = own.Error,
                        }
                    : operation
                ),
            ],
        };
    }

    private WorkloadOutcome ToOutcome(HistoryEntry entry, HashSet<int>? processes) =>
        new()
        {
            Name = entry.Workload,
            History = new History(
                entry.Workload,
                [
                    .. HistoryOf(entry.Workload)
                        .Operations.Skip(entry.InitialOperations)
                        .Where(operation => processes?.Contains(operation.Process) != false)
                        .Select(operation =>
                            operation with
                            {
                                Index = operation.Index - entry.InitialOperations,
                            }
                        ),
                ]
            ),
            RegionOfProcess = [],
            Windows = [],
            Seconds = [],
            LostWrites = [],
            StaleReads = [],
            ConvergedAfter = null,
            Observed = "",
        };
}
