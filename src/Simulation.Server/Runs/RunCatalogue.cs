using Simulation.Reports;

namespace Simulation.Server.Runs;

/// <summary>
/// An index of the reports in the results folder. Clients refer to reports only by key, so no path is ever
/// built from client input.
/// </summary>
/// <param name="root">The results folder.</param>
internal sealed class RunCatalogue(string root)
{
    private static readonly TimeSpan CacheLifetime = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private Dictionary<string, (DateTime At, long Bytes, StoredReport Report)> _cacheByFolder = new(
        StringComparer.Ordinal
    );
    private Dictionary<string, StoredReport> _reportsByKey = new(StringComparer.Ordinal);
    private Dictionary<string, (StoredReport Report, StoredRun Run)> _runsByKey = new(StringComparer.Ordinal);
    private Dictionary<string, (StoredReport Report, StoredRun Run)> _runsById = new(StringComparer.Ordinal);
    private List<StoredReport> _reportsLatestFirst = [];
    private long _scannedAt = long.MinValue;
    private int _version;

    /// <summary>A counter that increases whenever the set of reports changes.</summary>
    public int Version => ReadCurrent(() => _version);

    /// <summary>Returns all reports, most recent first.</summary>
    public IReadOnlyList<StoredReport> Reports() => ReadCurrent(() => _reportsLatestFirst);

    /// <summary>Returns the report with a key, or null if there is none.</summary>
    public StoredReport? FindReport(string key) => ReadCurrent(() => _reportsByKey.GetValueOrDefault(key));

    /// <summary>
    /// Returns the run with a key and its report, or null if there is none. A report's key selects its first
    /// run that did not pass, or else its first run.
    /// </summary>
    public (StoredReport Report, StoredRun Run)? FindRun(string key) =>
        ReadCurrent<(StoredReport, StoredRun)?>(() =>
            _runsByKey.TryGetValue(key, out var known) ? known
            : _reportsByKey.TryGetValue(key, out StoredReport? report) && report.Runs.Count > 0
                ? (report, report.Runs.FirstOrDefault(run => run.Exit != ExitCode.Held, report.Runs[0]))
            : null
        );

    /// <summary>Returns the run with an id in the report of a key, or else the run of that key.</summary>
    public (StoredReport Report, StoredRun Run)? FindRun(string key, string? id) =>
        FindRun(key) is var (report, run)
            ? (report, report.Runs.FirstOrDefault(one => one.Id == id, run))
            : null;

    /// <summary>Returns the most recently stored run with an id, or null if there is none.</summary>
    public (StoredReport Report, StoredRun Run)? FindRunById(string id) =>
        ReadCurrent<(StoredReport, StoredRun)?>(() =>
            _runsById.TryGetValue(id, out var known) ? known : null
        );

    /// <summary>Fills the cache to speed up the first request, which still scans for changes.</summary>
    public void Preload()
    {
        lock (_lock)
        {
            TryScan();
        }
    }

    private T ReadCurrent<T>(Func<T> read)
    {
        lock (_lock)
        {
            long now = Environment.TickCount64;
            if (now - CacheLifetime.TotalMilliseconds > _scannedAt)
            {
                _scannedAt = now;
                TryScan();
            }

            return read();
        }
    }

    /// <summary>Scans the folder, tolerating runs that are deleted or replaced during the scan.</summary>
    private void TryScan()
    {
        try
        {
            Scan();
        }
        catch (Exception gone)
            when (((gone as AggregateException)?.InnerExceptions[0] ?? gone)
                    is IOException
                        or UnauthorizedAccessException
            )
        {
            // Keep the previous index until the next scan.
        }
    }

    private void Scan()
    {
        // The first scan reads every report while a user waits, so read them in parallel.
        Dictionary<string, (DateTime, long, StoredReport)> found = SafeFolder
            .ListFolders(root)
            .SelectMany(SafeFolder.ListFolders)
            .AsParallel()
            .Select(folder => (folder, Result: FindResult(folder)))
            .Where(one => one.Result is not null)
            .Select(one => (one.folder, Known: GetOrReadReport(one.folder, new FileInfo(one.Result!))))
            .ToDictionary(one => one.folder, one => one.Known, StringComparer.Ordinal);

        bool isSame =
            found.Count == _cacheByFolder.Count
            && found.All(one =>
                _cacheByFolder.TryGetValue(one.Key, out var known)
                && ReferenceEquals(known.Report, one.Value.Item3)
            );
        if (isSame)
        {
            return;
        }

        _cacheByFolder = found;
        _version++;
        _reportsLatestFirst =
        [
            .. found
                .Values.Select(one => one.Item3)
                .OrderByDescending(report => report.WrittenAt)
                .ThenBy(report => report.Folder, StringComparer.Ordinal),
        ];
        _reportsByKey = _reportsLatestFirst.ToDictionary(report => report.Key, StringComparer.Ordinal);
        _runsByKey = _reportsLatestFirst
            .SelectMany(report => report.Runs.Select(run => (report, run)))
            .ToDictionary(one => one.run.Key, StringComparer.Ordinal);
        _runsById = _runsByKey
            .Values.Where(one => one.Run.Id.Length > 0)
            .GroupBy(one => one.Run.Id, StringComparer.Ordinal)
            .ToDictionary(
                same => same.Key,
                same => same.MaxBy(one => one.Report.WrittenAt),
                StringComparer.Ordinal
            );
    }

    /// <summary>Returns a folder's <c>result.json</c>. An empty one counts only beside a result's metadata.</summary>
    private static string? FindResult(string folder) =>
        new FileInfo(Path.Combine(folder, "result.json")) is { Exists: true, LinkTarget: null } file
        && (file.Length > 0 || SafeFolder.FileIn(folder, "meta.json") is not null)
            ? file.FullName
            : null;

    private (DateTime, long, StoredReport) GetOrReadReport(string folder, FileInfo result)
    {
        string relative = $"{Path.GetFileName(Path.GetDirectoryName(folder))}/{Path.GetFileName(folder)}";
        (DateTime at, long bytes) = (result.LastWriteTimeUtc, result.Length);
        return _cacheByFolder.TryGetValue(folder, out var known) && known.At == at && known.Bytes == bytes
            ? known
            : (at, bytes, ReportReader.Read(relative, folder, result));
    }
}
