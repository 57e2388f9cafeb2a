using System.IO.Enumeration;
using System.Text;
using Simulation.Kernel.Streams;

namespace Simulation.Import.Input;

/// <summary>A file to import.</summary>
/// <param name="Path">The path, starting as the user wrote it.</param>
/// <param name="IsNamed">Whether the user named the file itself, and not only a folder that contains it.</param>
/// <param name="SizeBytes">The size on disk.</param>
internal sealed record InputFile(string Path, bool IsNamed, long SizeBytes)
{
    /// <summary>
    /// Lists the files at or below the paths, once each, in an order that the arguments do not affect.
    /// </summary>
    /// <exception cref="UnreadableFileException">A path does not exist.</exception>
    public static IReadOnlyList<InputFile> List(IEnumerable<string> paths) =>
        [
            .. paths
                .SelectMany(Expand)
                .OrderBy(file => System.IO.Path.GetFullPath(file.Path), StringComparer.Ordinal)
                .ThenByDescending(file => file.IsNamed)
                .DistinctBy(file => System.IO.Path.GetFullPath(file.Path), StringComparer.Ordinal),
        ];

    /// <summary>
    /// Opens the content as UTF-8 without a byte order mark, decompressing gzip and converting UTF-16.
    /// </summary>
    /// <param name="onRead">Receives the number of bytes of each read from disk.</param>
    public PeekStream Open(Action<int>? onRead = null)
    {
        PeekStream stream = InputText.Decompress(new(File.OpenRead(Path), onRead));
        Encoding? utf16 =
            stream.TrySkip(Encoding.Unicode.Preamble) ? Encoding.Unicode
            : stream.TrySkip(Encoding.BigEndianUnicode.Preamble) ? Encoding.BigEndianUnicode
            : null;
        if (utf16 is not null)
        {
            stream = new(Encoding.CreateTranscodingStream(stream, utf16, Encoding.UTF8));
        }

        stream.TrySkip(Encoding.UTF8.Preamble);
        return stream;
    }

    private static IEnumerable<InputFile> Expand(string path)
    {
        if (File.Exists(path))
        {
            return [new(path, IsNamed: true, new FileInfo(path).Length)];
        }

        if (!Directory.Exists(path))
        {
            throw new UnreadableFileException($"no such file or folder: {path}");
        }

        // Hidden entries are skipped, and links to folders are not followed because they can form a cycle.
        return new FileSystemEnumerable<InputFile>(
            path,
            (ref entry) => new(entry.ToSpecifiedFullPath(), IsNamed: false, entry.Length),
            new EnumerationOptions { RecurseSubdirectories = true }
        )
        {
            ShouldIncludePredicate = (ref entry) => !entry.IsDirectory && entry.Length > 0,
            ShouldRecursePredicate = (ref entry) => !entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
        };
    }
}
