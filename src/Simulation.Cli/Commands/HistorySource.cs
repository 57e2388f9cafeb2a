using System.IO.Enumeration;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Stored;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Histories;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Commands;

/// <summary>A history that <c>simlab check</c> reads.</summary>
/// <param name="Location">The file's path. For a compressed or recreated history, the path that a full result would
/// use.</param>
/// <param name="Recreated">The history of a run that did not store it, or null to read a file.</param>
internal sealed record HistorySource(string Location, History? Recreated = null)
{
    /// <summary>The file that has the history if <see cref="Location"/> does not.</summary>
    private string? StoredAt { get; init; }

    /// <summary>Returns the histories that a file name, a run's id or a run's folder refers to.</summary>
    /// <exception cref="CommandFailure">The name matches several runs, or a history cannot be recreated.</exception>
    public static IReadOnlyList<HistorySource> Find(
        string root,
        string name,
        StoredRunRepeater repeater,
        Shell shell
    )
    {
        if (StoredRuns.IsRun(root, name))
        {
            StoredRun run = new(StoredRuns.Find(root, name));
            StoredFiles.WarnOfDamage(run.Folder, shell);
            List<HistorySource> stored = StoredIn(run);
            IEnumerable<HistorySource> found =
                stored.Count == 0 || run.OmittedHistories.Count > 0
                    ? stored.UnionBy(
                        Recreate(run, repeater),
                        source => source.Location,
                        StringComparer.Ordinal
                    )
                    : stored;
            return found.OrderBy(source => source.Location, StringComparer.Ordinal).ToList() is [_, ..] all
                ? all
                : throw new CommandFailure(ExitCode.NoSuchFile, $"the run {name} has no history file");
        }

        string parent = Path.GetDirectoryName(name) is { Length: > 0 } given ? given : ".";
        string file = Path.GetFileName(name);
        if (File.Exists(name) || !FileSystemName.MatchesSimpleExpression(HistoryFiles.Pattern, file))
        {
            return [new HistorySource(name)];
        }

        StoredRun owner = new(parent);
        return
        [
            owner.OmittedHistories.Contains(file)
            && Recreate(owner, repeater).Find(source => Path.GetFileName(source.Location) == file)
                is { } recreated
                ? recreated
                : new HistorySource(name) { StoredAt = owner.FindHistory(file) },
        ];
    }

    /// <summary>
    /// Returns whether an unparsed <c>check</c> command line names only existing files, so that no run is repeated.
    /// </summary>
    public static bool AreAllFiles(IReadOnlyList<string> words) =>
        words
            .Zip(words.Skip(1))
            .All(pair => pair.Second.StartsWith('-') || TakesValue(pair.First) || File.Exists(pair.Second));

    /// <summary>Opens the file. A recreated history is read from a temporary file with the same content.</summary>
    /// <exception cref="IOException">The temporary file cannot be written.</exception>
    public FileStream Open()
    {
        if (Recreated is null)
        {
            return CommandFailure.Open(StoredAt ?? Location);
        }

        FileStream file = File.Create(Path.GetTempFileName(), 4096, FileOptions.DeleteOnClose);
        try
        {
            HistoryFiles.Write(Recreated, file);
            file.Position = 0;
            return file;
        }
        catch (IOException)
        {
            file.Dispose();
            throw;
        }
    }

    private static bool TakesValue(string word) =>
        word is ['-', _, ..] and not ("--no-extensions" or StoredOrigin.AllowOption)
        && !GlobalFlags.Names.Contains(word, StringComparer.Ordinal)
        && !word.Contains('=', StringComparison.Ordinal);

    private static List<HistorySource> StoredIn(StoredRun run) =>
        [
            .. Directory
                .GetFiles(run.Folder, HistoryFiles.Pattern)
                .Select(path => HistoryFiles.UncompressedName(Path.GetFileName(path)))
                .Concat(
                    run.Manifest?.Histories.Select(one => one.File)
                        .Where(file => run.Locate(file) is not null)
                        ?? []
                )
                .Where(file => file.EndsWith(".jsonl", StringComparison.Ordinal))
                .Distinct(StringComparer.Ordinal)
                .Select(file => new HistorySource(Path.Combine(run.Folder, file))
                {
                    StoredAt = run.FindHistory(file),
                }),
        ];

    private static List<HistorySource> Recreate(StoredRun run, StoredRunRepeater repeater)
    {
        RunResult result = repeater.RecreateHistories(run);
        return
        [
            .. result.Workloads.Select(workload => new HistorySource(
                Path.Combine(run.Folder, HistoryFiles.NameOf(result, workload)),
                workload.Told
            )),
        ];
    }
}
