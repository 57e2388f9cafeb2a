using System.Security.Cryptography;
using System.Text;
using Simulation.Experiments.Invocation;
using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Cli.Output;

/// <summary>Writes a file whose name simlab picks. Such a name never replaces a different file.</summary>
internal static class DefaultName
{
    /// <summary>Writes text under the usual name or a numbered one, and returns the path.</summary>
    /// <exception cref="CommandFailure">The write failed.</exception>
    public static string Write(string usual, string text) =>
        Write(usual, stream => stream.Write(Encoding.UTF8.GetBytes(text)));

    /// <inheritdoc cref="Write(string, string)"/>
    public static string Write(string usual, Action<Stream> write) => FileOutput.WriteTo(usual, () =>
        {
            string[] taken = [.. NamesLike(usual).TakeWhile(Path.Exists)];
            string free = NamesLike(usual).ElementAt(taken.Length);
            AtomicFiles.Write(free, write);
            if (Array.Find(taken, path => HasSameContent(path, free)) is not { } equal)
            {
                return free;
            }

            File.Delete(free);
            return equal;
        });

    /// <summary>Returns <c>history.edn</c>, <c>history-2.edn</c> and so on.</summary>
    private static IEnumerable<string> NamesLike(string usual)
    {
        string extension = usual.EndsWith(".jsonl.gz", StringComparison.Ordinal)
            ? ".jsonl.gz"
            : Path.GetExtension(usual);
        string stem = Path.GetFileName(usual)[..^extension.Length];
        return Enumerable
            .InfiniteSequence(2, 1)
            .Select(number =>
                Path.Join(Path.GetDirectoryName(usual), FileName.Within(stem, $"-{number}{extension}"))
            )
            .Prepend(usual);
    }

    private static bool HasSameContent(string one, string other) =>
        new FileInfo(one) is { Exists: true } file
        && file.Length == new FileInfo(other).Length
        && HashOf(one).SequenceEqual(HashOf(other));

    private static byte[] HashOf(string path)
    {
        using FileStream file = File.OpenRead(path);
        return SHA256.HashData(file);
    }
}
