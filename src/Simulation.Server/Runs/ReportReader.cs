using System.Globalization;
using System.Text.Json;
using Simulation.Reports;
using Simulation.Reports.Json;

namespace Simulation.Server.Runs;

/// <summary>Reads the summary of a stored report. Its files are untrusted and may be malformed.</summary>
internal static class ReportReader
{
    private const long FileBytesMax = 256 << 20;
    private const long MetaFileBytesMax = 1 << 16;

    /// <summary>The verdicts other than a pass, most severe first.</summary>
    private static readonly ExitCode[] SeverityOrder =
    [
        ExitCode.NotDeterministic,
        ExitCode.Failed,
        ExitCode.Unknown,
    ];

    /// <summary>Reads a report. If that fails, the report is returned without a verdict.</summary>
    /// <param name="relative">The report's folder relative to the results folder, with forward
    /// slashes.</param>
    /// <param name="folder">The path of the report's folder.</param>
    /// <param name="result">The report's <c>result.json</c>.</param>
    public static StoredReport Read(string relative, string folder, FileInfo result)
    {
        StoredReport unreadable = new()
        {
            Key = SafeFolder.KeyOf(relative),
            Folder = folder,
            Id = Path.GetFileName(folder),
            Scenario = Path.GetFileName(Path.GetDirectoryName(folder))!,
            WrittenAt = WrittenAt(folder, result),
        };
        try
        {
            if (result.Length is 0 or > FileBytesMax)
            {
                return unreadable;
            }

            using FileStream stream = result.OpenRead();
            using JsonDocument document = JsonDocument.Parse(stream);
            ReportJson.CheckFormat(document.RootElement);
            return WithResult(unreadable, relative, document.RootElement);
        }
        catch (Exception failure)
            when (failure
                    is IOException
                        or UnauthorizedAccessException
                        or JsonException
                        or KeyNotFoundException
                        or InvalidOperationException
                        or FormatException
            )
        {
            return unreadable;
        }
    }

    private static StoredReport WithResult(StoredReport report, string relative, JsonElement root)
    {
        List<RunSummary> runs = [.. root.GetProperty("runs").EnumerateArray().Select(RunSummary.Of)];
        return report with
        {
            Scenario = root.GetProperty("scenario").GetString() ?? report.Scenario,
            Title = root.GetProperty("title").GetString() ?? "",
            Exit = (ExitCode)root.GetProperty("exit").GetInt32(),
            HasExpectations = root.GetProperty("runs")
                .EnumerateArray()
                .Any(run =>
                    (run.TryGetProperty("expectations", out JsonElement all) && all.GetArrayLength() > 0)
                    || (
                        run.TryGetProperty("models", out JsonElement models)
                        && models
                            .EnumerateArray()
                            .Any(model =>
                                model.TryGetProperty("severity", out JsonElement severity)
                                && severity.ValueEquals("error")
                            )
                    )
                ),
            Designs =
            [
                .. runs.GroupBy(run => run.Design)
                    .Select(
                        (design, index) =>
                            (
                                design.Key,
                                // Other seeds may have no stored run, and one seed suffices for some expectations.
                                root.TryGetProperty("designs", out JsonElement totals)
                                    ? (ExitCode)totals[index].GetProperty("exit").GetInt32()
                                    : WorstOf(design.Select(run => run.Exit))
                            )
                    ),
            ],
            Seeds = [.. runs.Select(run => run.Seed).Distinct()],
            Runs = ToStoredRuns(report, relative, runs),
            Tags = ScenarioTags.Read(ToStoredRuns(report, relative, runs).Select(run => run.Folder)),
        };
    }

    private static ExitCode WorstOf(IEnumerable<ExitCode> exits)
    {
        List<ExitCode> all = [.. exits];
        return SeverityOrder.FirstOrDefault(all.Contains, ExitCode.Held);
    }

    private static List<StoredRun> ToStoredRuns(StoredReport report, string relative, List<RunSummary> runs)
    {
        if (runs.Count == 1)
        {
            return
            [
                new StoredRun(report.Key, report.Folder, runs[0].Label, runs[0].Exit, runs[0].Id)
                {
                    Seed = runs[0].Seed,
                },
            ];
        }

        return
        [
            .. SafeFolder
                .ListFolders(Path.Combine(report.Folder, "runs"))
                .Select(folder =>
                {
                    string name = Path.GetFileName(folder);
                    int place = runs.FindIndex(run =>
                        run.Id.Length > 0 && name.StartsWith(run.Id, StringComparison.Ordinal)
                    );
                    var stored = new StoredRun(
                        SafeFolder.KeyOf($"{relative}/runs/{name}"),
                        folder,
                        place < 0 ? name : runs[place].Label,
                        place < 0 ? null : runs[place].Exit,
                        place < 0 ? "" : runs[place].Id
                    )
                    {
                        Seed = place < 0 ? null : runs[place].Seed,
                    };
                    return (place, stored);
                })
                .OrderBy(one => one.place < 0 ? runs.Count : one.place)
                .Select(one => one.stored),
        ];
    }

    private static DateTimeOffset WrittenAt(string folder, FileInfo result)
    {
        try
        {
            if (
                SafeFolder.FileIn(folder, "meta.json") is { } meta
                && new FileInfo(meta).Length <= MetaFileBytesMax
            )
            {
                using JsonDocument document = JsonDocument.Parse(File.ReadAllText(meta));
                return DateTimeOffset.Parse(
                    document.RootElement.GetProperty("written_at").GetString()!,
                    CultureInfo.InvariantCulture
                );
            }
        }
        catch (Exception failure)
            when (failure
                    is IOException
                        or UnauthorizedAccessException
                        or JsonException
                        or KeyNotFoundException
                        or InvalidOperationException
                        or ArgumentException
                        or FormatException
            )
        {
            // Fall back to the file's modification time.
        }

        return new DateTimeOffset(result.LastWriteTimeUtc);
    }

    /// <summary>The fields of a run that the list needs.</summary>
    private sealed record RunSummary(string Id, string Design, ulong Seed, ExitCode Exit)
    {
        public string Label => Design.Length == 0 ? $"seed {Seed}" : $"{Design}, seed {Seed}";

        public static RunSummary Of(JsonElement run) =>
            new(
                run.GetProperty("id").GetString() ?? "",
                string.Join(
                    ' ',
                    run.GetProperty("cell").EnumerateObject().Select(value => value.Value.GetString())
                ),
                run.GetProperty("seed").GetUInt64(),
                (ExitCode)run.GetProperty("exit").GetInt32()
            );
    }
}
