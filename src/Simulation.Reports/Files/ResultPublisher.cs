using System.Text.Json;
using Simulation.Reports.Designs;
using Simulation.Reports.Json;

namespace Simulation.Reports.Files;

/// <summary>
/// Moves a staged result to its final folder without losing stored data. A folder with other fingerprints is left
/// alone, and the result takes the next free name, such as <c>7f3c91-2</c>. A folder with the same fingerprints gets
/// the new files, and keeps those that the new result lacks, unless that would replace a complete result with a
/// partial one, or with one of fewer seeds.
/// </summary>
internal static class ResultPublisher
{
    /// <summary>Publishes a result and returns its folder.</summary>
    /// <param name="staged">The folder with all files of the result.</param>
    /// <param name="preferred">The folder that is named after the result's id.</param>
    /// <param name="report">The result's runs.</param>
    /// <param name="isPartial">Whether the result may lack runs or diagrams.</param>
    /// <exception cref="IOException">The files cannot be moved.</exception>
    public static string Publish(string staged, string preferred, Report report, bool isPartial)
    {
        // The fingerprint of a run on real systems says nothing about its data.
        bool isRepeatable = report.StoredRuns.All(run => run.IsRepeatable);
        return NamesFrom(preferred)
            .First(target =>
                TryMove(staged, target) || (isRepeatable && TryMerge(staged, target, report, isPartial))
            );
    }

    /// <summary>Moves a folder to the preferred name or the next free one, and returns its path.</summary>
    public static string MoveToFreeName(string folder, string preferred) =>
        NamesFrom(preferred).First(target => TryMove(folder, target));

    private static IEnumerable<string> NamesFrom(string preferred) =>
        Enumerable.InfiniteSequence(2, 1).Select(number => $"{preferred}-{number}").Prepend(preferred);

    /// <summary>Returns false if the name is taken, possibly by a process that is publishing concurrently.</summary>
    private static bool TryMove(string staged, string target)
    {
        try
        {
            Directory.Move(staged, target);
            return true;
        }
        catch (IOException) when (Path.Exists(target))
        {
            return false;
        }
    }

    private static bool TryMerge(string staged, string target, Report report, bool isPartial)
    {
        if (
            StoredJson
                .Read(Path.Combine(target, "result.json"), StoredSummary.Of)
                ?.MayBeReplacedBy(report, isPartial) != true
        )
        {
            return false;
        }

        Merge(staged, target);
        return true;
    }

    /// <summary>Replaces each file atomically, so that the folder is a complete result at every moment.</summary>
    private static void Merge(string staged, string target)
    {
        foreach (string file in Directory.GetFiles(staged, "*", SearchOption.AllDirectories))
        {
            string path = Path.Combine(target, Path.GetRelativePath(staged, file));
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);

            // A run on a full disk has no hashes, and must not erase those of the earlier run.
            bool lacksHashes =
                Path.GetFileName(file) == StorageManifest.Name
                && StorageManifest
                    .Read(Path.GetDirectoryName(file)!)
                    ?.Histories.Any(one => one.Sha256 is null) == true;
            if (!lacksHashes || !File.Exists(path))
            {
                File.Move(file, path, overwrite: true);
            }
        }

        StorageManifest.Refresh(target);
    }

    /// <summary>The id and fingerprint of each run in a stored result, and whether it has all planned runs.</summary>
    private sealed record StoredSummary(IReadOnlyList<string> Runs, int OtherSeedCount, bool IsComplete)
    {
        public static StoredSummary Of(JsonElement root)
        {
            ReportJson.CheckFormat(root);
            return new(
                [
                    .. root.GetProperty("runs")
                        .EnumerateArray()
                        .Select(run => $"{run.Text("id")} {run.Text("fingerprint")}"),
                ],
                root.TryGetProperty("other_seeds", out JsonElement others) ? others.GetArrayLength() : 0,
                !root.TryGetProperty("missing_runs", out _)
            );
        }

        public bool MayBeReplacedBy(Report report, bool isPartial) =>
            !(isPartial && IsComplete)
            && OtherSeedCount <= report.OtherSeeds.Count
            && Runs.SequenceEqual(
                report.StoredRuns.Select(run => $"{run.Id} {Figures.Hash(run.Fingerprint)}"),
                StringComparer.Ordinal
            );
    }
}
