using System.Text.Json;
using Simulation.Cli.Lab;
using Simulation.Experiments.Comparisons;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Reports.Comparisons;
using Simulation.Reports.Files;
using Simulation.Reports.Json;

namespace Simulation.Cli.Commands;

/// <summary>Finds stored runs in a results folder.</summary>
internal static class StoredRuns
{
    private const string ScenarioFile = StoredResult.ScenarioFile;
    public const string ResultFile = "result.json";

    /// <summary>Returns the stored runs with their verdicts, sorted by scenario and id.</summary>
    public static List<CatalogueEntry> List(string root) =>
        [
            .. ResultFolders(root)
                .Select(folder => new CatalogueEntry(
                    "runs",
                    ListedName(folder),
                    $"{Path.GetFileName(Path.GetDirectoryName(folder))}: {ReadVerdict(folder)}"
                        + (IsLean(folder) ? " (lean)" : "")
                )),
        ];

    /// <summary>Returns the ids that <see cref="List"/> shows, without reading the results.</summary>
    public static IEnumerable<string> ResultIds(string root) => ResultFolders(root).Select(ListedName);

    /// <summary>Returns the ids of all single runs, including the runs within a matrix.</summary>
    public static IEnumerable<string> RunIds(string root) =>
        ResultFolders(root)
            .SelectMany(folder => MatrixRuns(folder).Prepend(folder))
            .Where(folder => File.Exists(Path.Combine(folder, ScenarioFile)))
            .Select(IdOf);

    /// <summary>Returns whether an argument that may also name a file is a run's id or folder.</summary>
    public static bool IsRun(string root, string name) =>
        File.Exists(Path.Combine(name, ResultFile))
        || (
            name.Split('-', '/')[0] is { Length: > 0 } prefix
            && prefix.All(char.IsAsciiHexDigitLower)
            && !File.Exists(name)
            && RunIds(root)
                .Concat(ResultIds(root).Select(IdOf))
                .Any(id => prefix == name ? id.StartsWith(name, StringComparison.Ordinal) : id == prefix)
        );

    /// <summary>Returns the folder of a single run, given its id, an id prefix or its path.</summary>
    /// <exception cref="CommandFailure">No run or several runs match, or the run has a newer
    /// format.</exception>
    public static string Find(string root, string run)
    {
        string folder = SearchRunFolder(root, run);
        CheckFormat(folder);
        return folder;
    }

    /// <summary>Rejects a result with a newer format.</summary>
    /// <exception cref="CommandFailure">The format is not supported.</exception>
    public static void CheckFormat(string folder)
    {
        string path = ResultPath(folder);
        if (File.Exists(path))
        {
            try
            {
                using JsonDocument document = JsonDocument.Parse(CommandFailure.Read(path));
                ReportJson.CheckFormat(document.RootElement);
            }
            catch (FormatException newer)
            {
                throw new CommandFailure(ExitCode.WrongInput, $"cannot read {path}: {newer.Message}");
            }
            catch (Exception damaged) when (damaged is JsonException or InvalidOperationException)
            {
                // The command reports the damage, and may work without the file.
            }
        }
    }

    private static string SearchRunFolder(string root, string run)
    {
        if (IsSingleRun(run))
        {
            return run;
        }

        if (MatrixRuns(run).ToList() is { Count: > 0 } parts)
        {
            throw AmbiguousRunError(run, parts);
        }

        // An id with a design, such as ced14f/raft, selects one run of a matrix.
        string[] words = run.Split('/');
        List<string> matrixRuns =
        [
            .. ResultsNamed(root, words[0])
                .SelectMany(MatrixRuns)
                .Where(part =>
                    words.Length == 1 || Path.GetFileName(part).Contains(words[1], StringComparison.Ordinal)
                ),
        ];
        if (words.Length == 2)
        {
            // Prefer an exact match, so that 2s does not also match 12s.
            List<string> whole = matrixRuns.FindAll(part =>
                part.Contains($"-{words[1]}-seed-", StringComparison.Ordinal)
            );
            matrixRuns = whole.Count == 1 ? whole : matrixRuns;
            if (matrixRuns.Count == 1)
            {
                return matrixRuns[0];
            }
        }

        List<string> found =
        [
            .. ResultsNamed(root, run)
                .Concat(
                    ResultFolders(root)
                        .SelectMany(MatrixRuns)
                        .Where(folder => Path.GetFileName(folder).StartsWith(run, StringComparison.Ordinal))
                )
                .Where(IsSingleRun),
        ];
        List<string> ids = [.. found.Select(IdOf).Distinct()];
        return ids.Count switch
        {
            1 => Newest(found),
            0 when matrixRuns.Count > 0 => throw AmbiguousRunError(run, matrixRuns),
            0 when root == PrintedCommand.DefaultRoot && FindNearby(run) is [_, ..] nearby => Newest(nearby),
            0 => throw new CommandFailure(
                ExitCode.NoSuchFile,
                $"no run '{run}' in {root}; run 'simlab list runs' to see the stored runs"
            ),
            _ => throw new CommandFailure(
                ExitCode.NoSuchFile,
                $"several runs begin with '{run}': {string.Join(", ", ids)}"
            ),
        };
    }

    /// <summary>
    /// Returns the folders of a run at or below the current folder. The commands in stored reports have only its id.
    /// </summary>
    private static string[] FindNearby(string id)
    {
        // This depth reaches ROOT/SCENARIO/ID/runs/RUN with a root such as artifacts/simlab.
        EnumerationOptions options = new()
        {
            RecurseSubdirectories = true,
            MaxRecursionDepth = 5,
            AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint,
        };
        return id.Length == 6 && id.All(char.IsAsciiHexDigitLower)
            ?
            [
                .. Directory
                    .EnumerateDirectories(".", id + "*", options)
                    .Append(Directory.GetCurrentDirectory())
                    .Where(folder => IdOf(folder) == id && IsSingleRun(folder)),
            ]
            : [];
    }

    private static CommandFailure AmbiguousRunError(string run, IReadOnlyList<string> parts) =>
        new(
            ExitCode.NoSuchFile,
            $"{run} contains several runs; choose one: {string.Join(", ", parts.Select(Path.GetFileName))}"
        );

    /// <summary>
    /// Returns the folder of a run or of a whole matrix, given its id, an id prefix or its path.
    /// </summary>
    /// <exception cref="CommandFailure">No folder or several folders match.</exception>
    public static string FindResults(string root, string run)
    {
        if (File.Exists(Path.Combine(run, ResultFile)))
        {
            return run;
        }

        List<string> found = [.. ResultsNamed(root, run).Where(folder => File.Exists(ResultPath(folder)))];
        return found.Count == 1 ? found[0] : Find(root, run);
    }

    /// <summary>Returns the path of a results folder's <c>result.json</c>.</summary>
    public static string ResultPath(string folder) => Path.Combine(folder, ResultFile);

    /// <summary>Classifies an argument of <c>simlab compare</c>, and reads its runs if it is a stored result.</summary>
    /// <exception cref="CommandFailure">It does not exist, or the stored result is unreadable.</exception>
    public static ComparedInput ReadCompared(string root, string name)
    {
        bool isResultFile =
            name.EndsWith(".json", StringComparison.Ordinal)
            && CommandFailure.Read(name).Contains("\"simlab-report-", StringComparison.Ordinal);
        bool isScenario =
            name == ScenarioInput.StdinName
            || File.Exists(name)
            || (
                !Directory.Exists(name)
                && (Path.GetExtension(name) is ".yaml" or ".yml" || BundledScenarios.Exists(name))
            );
        if (isScenario && !isResultFile)
        {
            return new ComparedInput(name, ResultPath: null);
        }

        string path = isResultFile ? name : ResultPath(FindResults(root, name));
        try
        {
            string text = CommandFailure.Read(path);
            return StoredDesigns.Runs(text) is { Count: > 0 } runs
                ? new ComparedInput(name, path)
                {
                    Runs = runs,
                    Models = ReportJson.ModelVersionOf(JsonElement.Parse(text)),
                }
                : throw new FormatException("it contains no runs");
        }
        catch (FormatException unreadable)
        {
            throw new CommandFailure(ExitCode.WrongInput, $"cannot read {path}: {unreadable.Message}");
        }
    }

    /// <summary>Returns the folders of all results, sorted by scenario and id.</summary>
    public static List<string> ResultFolders(string root) =>
        !Directory.Exists(root)
            ? []
            :
            [
                .. Directory
                    .EnumerateDirectories(root)
                    .SelectMany(Directory.EnumerateDirectories)
                    .Where(folder =>
                        Path.GetFileName(folder) is { } name
                        && name != LatestLink.Name
                        && !name.StartsWith('.')
                    )
                    .Order(StringComparer.Ordinal),
            ];

    /// <summary>
    /// Returns the results that a name selects. An id or its prefix selects the newest result with that id, and a name
    /// such as <c>7f3c91-1</c> selects one of several.
    /// </summary>
    private static IEnumerable<string> ResultsNamed(string root, string name) =>
        ResultFolders(root)
            .Where(folder =>
                IdOf(folder).StartsWith(name, StringComparison.Ordinal)
                || Path.GetFileName(folder) == name
                || Path.GetFileName(folder) + "-1" == name
            )
            .GroupBy(folder => (Path.GetDirectoryName(folder), IdOf(folder)))
            .Select(Newest);

    private static string Newest(IEnumerable<string> folders) =>
        folders.OrderBy(folder => StoredOrigin.Of(folder).WrittenAt, StringComparer.Ordinal).Last();

    private static string IdOf(string folder) => Path.GetFileName(folder).Split('-')[0];

    /// <summary>Returns the name that selects a result even if a later one has the same id.</summary>
    private static string ListedName(string folder) =>
        Path.GetFileName(folder) + (Directory.Exists(folder + "-2") ? "-1" : "");

    private static bool IsSingleRun(string folder) =>
        File.Exists(Path.Combine(folder, ScenarioFile))
        || (File.Exists(ResultPath(folder)) && !MatrixRuns(folder).Any());

    private static bool IsLean(string folder) =>
        ResultsFolder
            .RunFoldersOf(folder)
            .Any(run =>
                StorageManifest.Read(run) is { } manifest
                    ? manifest.OmittedFrom(run).Count > 0
                    : File.Exists(Path.Combine(run, ScenarioFile))
                        && !File.Exists(Path.Combine(run, StorageManifest.EventsFile))
            );

    private static IEnumerable<string> MatrixRuns(string folder)
    {
        string parts = Path.Combine(folder, "runs");
        return Directory.Exists(parts)
            ? Directory.EnumerateDirectories(parts).Order(StringComparer.Ordinal)
            : [];
    }

    private static string ReadVerdict(string folder)
    {
        string path = ResultPath(folder);
        try
        {
            using JsonDocument document = JsonDocument.Parse(File.ReadAllText(path));
            ReportJson.CheckFormat(document.RootElement);
            int exit = document.RootElement.GetProperty("exit").GetInt32();
            JsonElement runs = document.RootElement.GetProperty("runs");
            bool hasExpectations = runs.EnumerateArray()
                .Any(run =>
                    run.TryGetProperty("expectations", out JsonElement all) && all.GetArrayLength() > 0
                );
            string meaning = Verdicts.Meaning((ExitCode)exit, hasExpectations);
            return $"{Figures.Some(runs.GetArrayLength(), "run")}, exit {exit}: {meaning}";
        }
        catch (FormatException newer)
        {
            return "result.json cannot be read: " + newer.Message;
        }
        catch (Exception unreadable)
            when (unreadable
                    is IOException
                        or JsonException
                        or KeyNotFoundException
                        or InvalidOperationException
                        or ArgumentOutOfRangeException
            )
        {
            return "result.json is missing or unreadable";
        }
    }
}
