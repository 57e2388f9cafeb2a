using System.Text;

namespace Simulation.Reports.Files;

/// <summary>
/// Writes the files that commands leave for the user. A reader never sees a part of a file, and a failed write leaves
/// the earlier file unchanged. All methods throw <see cref="IOException"/> or
/// <see cref="UnauthorizedAccessException"/> if they cannot write.
/// </summary>
internal static class AtomicFiles
{
    /// <summary>
    /// Writes all files under temporary names, and then renames them in order. If a write fails, as on a full disk,
    /// no file changes.
    /// </summary>
    public static void Write(params IReadOnlyList<(string Path, string Text)> files)
    {
        List<PendingFile> pending = [];
        try
        {
            foreach ((string path, string text) in files)
            {
                pending.Add(new PendingFile(path));
                pending[^1].Write(Utf8(text));
            }

            pending.ForEach(file => file.Commit());
        }
        finally
        {
            pending.ForEach(file => file.Dispose());
        }
    }

    /// <summary>Writes one file from a function. If the function throws, the file does not change.</summary>
    public static void Write(string path, Action<Stream> write)
    {
        using PendingFile file = new(path);
        file.Write(write);
        file.Commit();
    }

    /// <summary>Creates a folder if necessary, and writes either all of the named files into it or none.</summary>
    public static void WriteInto(string folder, params IEnumerable<(string Name, string Text)> files)
    {
        Directory.CreateDirectory(folder);
        Write([.. files.Select(file => (Path.Combine(folder, file.Name), file.Text))]);
    }

    /// <summary>
    /// Writes a file of a results folder. A link at the path is replaced instead of followed, because copied results
    /// can link to files that must not change.
    /// </summary>
    public static void Replace(string path, string text)
    {
        using PendingFile file = new(path);
        file.WriteReplacement(Utf8(text));
        file.Commit();
    }

    /// <summary>Returns whether writing to a path would replace data. That is never so for a pipe or device.</summary>
    public static bool HasContent(string path) =>
        NativeFiles.FollowLinks(path) is { } target && new FileInfo(target) is { Exists: true, Length: > 0 };

    private static Action<Stream> Utf8(string text) => stream => stream.Write(Encoding.UTF8.GetBytes(text));
}
