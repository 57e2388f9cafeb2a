using System.Text.Json;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Files;

/// <summary>Describes the history file of one workload.</summary>
/// <param name="Workload">The workload's name.</param>
/// <param name="File">The name of the uncompressed file.</param>
/// <param name="Target">The component to which the clients sent requests.</param>
/// <param name="Data">The component that holds the data. Workloads with the same data share their operations.</param>
internal sealed record HistoryEntry(string Workload, string File, string Target, string Data)
{
    /// <summary>The SHA-256 hash of the uncompressed file, or null if it is unknown.</summary>
    public string? Sha256 { get; init; }

    /// <summary>The number of leading operations that only write the initial values.</summary>
    public int InitialOperations { get; init; }

    /// <summary>The processes of the workload's own clients, or null if the file has no others.</summary>
    public IReadOnlyList<int>? Processes { get; init; }

    /// <summary>Whether the file also has the operations of other workloads or of components.</summary>
    public bool IsShared
    {
        get => field || Processes is not null;
        init;
    }
}

/// <summary>
/// The content of a simulated or real run's <c>storage.json</c>. It lists the files that the result omits, and has what
/// exports need to know about the histories.
/// </summary>
/// <param name="Histories">The history of each workload, in file order.</param>
/// <param name="HasEvents">Whether a full result has an event log, which a run on real systems does not.</param>
internal sealed record StorageManifest(IReadOnlyList<HistoryEntry> Histories, bool HasEvents)
{
    public const string Name = "storage.json";

    /// <summary>The file name of the complete event log.</summary>
    public const string EventsFile = "events.jsonl.gz";

    /// <summary>The last paragraph of <c>summary.md</c> while a lean result omits files.</summary>
    public const string LeanNote =
        "\nThis result is lean. `storage.json` lists the files that a run omits, and `simlab fill` adds them.\n";

    /// <summary>Describes a run, given the hashes of its histories by file name.</summary>
    public static StorageManifest Of(RunResult run, IReadOnlyDictionary<string, string> hashes) =>
        new(
            [
                .. from workload in run.Workloads
                let file = HistoryFiles.NameOf(run, workload)
                select new HistoryEntry(workload.Name, file, workload.Target, workload.Data)
                {
                    Sha256 = hashes.GetValueOrDefault(file),
                    InitialOperations = workload.Told.Operations.Count - workload.Whole.Operations.Count,
                    Processes =
                        workload.History.Operations.Count == workload.Whole.Operations.Count
                            ? null
                            : [.. workload.History.Lend().Select(one => one.Process).Distinct().Order()],
                },
            ],
            run.IsRepeatable
        );

    /// <summary>
    /// Reads a run's manifest. Returns null if it is damaged, or if an earlier version stored the run.
    /// </summary>
    public static StorageManifest? Read(string folder) =>
        StoredJson.Read(Path.Combine(folder, Name), root => new StorageManifest(
            [.. root.GetProperty("histories").EnumerateArray().Select(ReadEntry)],
            root.GetProperty("has_events").GetBoolean()
        ));

    /// <summary>Brings the manifests and summaries of a result up to date with the files that it has.</summary>
    /// <param name="result">The folder of a run or of a matrix.</param>
    /// <exception cref="IOException">A file cannot be written.</exception>
    public static void Refresh(string result)
    {
        bool isLean = false;
        foreach (string folder in ResultsFolder.RunFoldersOf(result))
        {
            StorageManifest? manifest = Read(folder);
            manifest?.Write(folder);
            bool isDamaged = manifest is null && File.Exists(Path.Combine(folder, Name));
            if (isDamaged || manifest?.OmittedFrom(folder) is [_, ..])
            {
                isLean = true;
            }
            else
            {
                RemoveLeanNote(folder);
            }
        }

        if (!isLean)
        {
            RemoveLeanNote(result);
        }
    }

    /// <summary>
    /// Returns the files that a run's folder lacks. The event log is verified by the fingerprint instead of a hash.
    /// </summary>
    public List<(string File, string? Sha256)> OmittedFrom(string folder) =>
        [
            .. Histories
                .Where(history => HistoryFiles.Find(folder, history.File) is null)
                .Select(history => (history.File, history.Sha256)),
            .. HasEvents && !File.Exists(Path.Combine(folder, EventsFile))
                ? [(EventsFile, null)]
                : Array.Empty<(string, string?)>(),
        ];

    /// <summary>Writes the manifest into a run's folder.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public void Write(string folder)
    {
        List<(string File, string? Sha256)> omitted = OmittedFrom(folder);
        JsonMap manifest = new JsonMap()
            .With("has_events", HasEvents)
            .With("histories", Histories.Select(ToJson))
            .With(
                "omitted",
                omitted.Select(one => new JsonMap().With("file", one.File).With("sha256", one.Sha256))
            )
            .With("store", omitted.Count == 0 ? "full" : "lean");
        Replace(Path.Combine(folder, Name), JsonText.Write(manifest));
    }

    private static JsonMap ToJson(HistoryEntry history) =>
        new JsonMap()
            .With("data", history.Data)
            .With("file", history.File)
            .With("initial_operations", history.InitialOperations)
            .With("processes", history.Processes?.Cast<object?>())
            .With("sha256", history.Sha256)
            .With("target", history.Target)
            .With("workload", history.Workload);

    private static HistoryEntry ReadEntry(JsonElement history) =>
        new(
            history.Text("workload"),
            FileName.Last(history.Text("file")),
            history.Text("target"),
            history.Text("data")
        )
        {
            Sha256 = history.GetProperty("sha256").GetString(),
            InitialOperations = history.GetProperty("initial_operations").GetInt32(),
            Processes = history.GetProperty("processes") is { ValueKind: JsonValueKind.Array } processes
                ? [.. processes.EnumerateArray().Select(process => process.GetInt32())]
                : null,
        };

    private static void RemoveLeanNote(string folder)
    {
        string path = Path.Combine(folder, "summary.md");
        if (
            File.Exists(path)
            && File.ReadAllText(path) is var text
            && text.EndsWith(LeanNote, StringComparison.Ordinal)
        )
        {
            Replace(path, text[..^LeanNote.Length]);
        }
    }

    /// <summary>Changes a file atomically, because its folder may already be published.</summary>
    private static void Replace(string path, string text)
    {
        if (File.Exists(path) && File.ReadAllText(path) == text)
        {
            return;
        }

        AtomicFiles.Replace(path, text);
    }
}
