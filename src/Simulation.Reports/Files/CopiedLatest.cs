using System.Security.Cryptography;

namespace Simulation.Reports.Files;

/// <summary>A folder in the place of the <c>latest</c> link, as left by <c>cp -rL</c> or a ZIP archive.</summary>
/// <param name="Folder">The path of <c>latest</c>.</param>
/// <param name="Name">The id of the result in the folder, or another name under which to keep the folder.</param>
/// <param name="IsRedundant">Whether a result beside the folder has all of its files, with the same bytes.</param>
internal sealed record CopiedLatest(string Folder, string Name, bool IsRedundant)
{
    /// <summary>Returns null unless a scenario's <c>latest</c> is a folder. Call it before publishing.</summary>
    public static CopiedLatest? Find(string scenarioFolder)
    {
        string latest = Path.Combine(scenarioFolder, LatestLink.Name);
        if (!IsFolder(latest))
        {
            return null;
        }

        string? id = StoredJson.Read(Path.Combine(latest, "result.json"), root => root.Text("id"));
        return id is { Length: > 0 } && id.All(char.IsAsciiHexDigitLower)
            ? new(
                latest,
                id,
                Directory.GetDirectories(scenarioFolder, id + "*").Any(one => IsCopyOf(latest, one))
            )
            : new(latest, "kept-latest", IsRedundant: false);
    }

    /// <summary>Frees the name. Returns the folder's new path, or null if there was nothing to keep.</summary>
    /// <param name="staging">A private folder on the same disk, which is about to be deleted.</param>
    public string? MoveAside(string staging)
    {
        // A concurrent run may have moved the folder already.
        if (!IsFolder(Folder))
        {
            return null;
        }

        if (IsRedundant)
        {
            Directory.Move(Folder, Path.Combine(staging, Name));
            return null;
        }

        return ResultPublisher.MoveToFreeName(Folder, Path.Combine(Path.GetDirectoryName(Folder)!, Name));
    }

    private static bool IsFolder(string path) =>
        new DirectoryInfo(path) is { Exists: true, LinkTarget: null };

    private static bool IsCopyOf(string copy, string original)
    {
        try
        {
            return IsFolder(original)
                && Directory
                    .EnumerateFileSystemEntries(copy)
                    .Select(entry => (Own: entry, Other: Path.Combine(original, Path.GetFileName(entry))))
                    .All(pair =>
                        IsFolder(pair.Own)
                            ? IsCopyOf(pair.Own, pair.Other)
                            : IsSameFile(new(pair.Own), new(pair.Other))
                    );
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Does not open a file of length zero, which may be a pipe.</summary>
    private static bool IsSameFile(FileInfo first, FileInfo second) =>
        (first.LinkTarget ?? second.LinkTarget) is null
        && first.Length == second.Length
        && (first.Length == 0 || HashOf(first).SequenceEqual(HashOf(second)));

    private static byte[] HashOf(FileInfo file)
    {
        using FileStream content = file.OpenRead();
        return SHA256.HashData(content);
    }
}
