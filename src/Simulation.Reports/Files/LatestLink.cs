namespace Simulation.Reports.Files;

/// <summary>
/// Writes and follows <c>results/&lt;scenario&gt;/latest</c>. It is a symbolic link to the newest result, or a
/// text file with that folder's name if the platform or the user cannot create links.
/// </summary>
internal static class LatestLink
{
    public const string Name = "latest";

    private const int TextBytesMax = 256;

    /// <summary>Points the link beside a result to it.</summary>
    /// <param name="result">The result's folder.</param>
    /// <param name="staging">A private folder on the same disk.</param>
    public static void Update(string result, string staging)
    {
        string latest = Path.Combine(Path.GetDirectoryName(result)!, Name);
        try
        {
            // The rename is atomic, so the link always exists.
            string link = Path.Combine(staging, Name);
            File.CreateSymbolicLink(link, Path.GetFileName(result));
            File.Move(link, latest, overwrite: true);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            AtomicFiles.Replace(latest, Path.GetFileName(result) + "\n");
        }
    }

    /// <summary>
    /// Returns a path in which each link that the file system cannot follow is replaced by its target.
    /// </summary>
    public static string Resolve(string path)
    {
        for (int start = 0; (start = path.IndexOf(Name, start, StringComparison.Ordinal)) >= 0; start++)
        {
            int end = start + Name.Length;
            if (IsBoundary(path, start - 1) && IsBoundary(path, end) && TargetOf(path[..end]) is { } target)
            {
                return path[..start] + target + path[end..];
            }
        }

        return path;
    }

    private static bool IsBoundary(string path, int index) =>
        index < 0 || index == path.Length || path[index] == '/' || path[index] == Path.DirectorySeparatorChar;

    /// <summary>Returns null unless the file names a folder beside it.</summary>
    private static string? TargetOf(string latest)
    {
        try
        {
            FileInfo file = new(latest);
            string? name = file.Exists
                ? file.LinkTarget
                    ?? (file.Length is > 0 and <= TextBytesMax ? File.ReadAllText(latest).Trim() : null)
                : null;
            return
                name is not null
                && name == FileName.Of(name)
                && Directory.Exists(Path.Combine(file.DirectoryName!, name))
                ? name
                : null;
        }
        catch (Exception unreadable)
            when (unreadable is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }
}
