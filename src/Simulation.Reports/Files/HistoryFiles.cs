using System.IO.Compression;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Simulation.Histories;
using Simulation.Histories.Writing;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Files;

/// <summary>Names, writes and opens the history files of a run, one for each workload.</summary>
internal static class HistoryFiles
{
    /// <summary>Matches the name of every history file, compressed or not.</summary>
    public const string Pattern = "history*.jsonl*";

    /// <summary>The file name of the history in a run with one workload.</summary>
    public const string OnlyName = "history.jsonl";

    /// <summary>The suffix that a compressed history has after its name.</summary>
    public const string CompressedSuffix = ".gz";

    /// <summary>The typical size of an operation's invocation and completion lines.</summary>
    public const int BytesPerOperation = 200;

    /// <summary>The limit on the compressed histories of one run in a lean result.</summary>
    public const long LeanBytesMax = 20_000_000;

    /// <summary>The largest number of operations in a run whose history a lean result does not compress.</summary>
    private const int UncompressedOperationsMax = 10_000;

    private const int BufferLength = 64 * 1024;

    private static readonly ConditionalWeakTable<
        IReadOnlyList<WorkloadOutcome>,
        Dictionary<string, string>
    > NamesByRun = [];

    /// <summary>Returns the file name of a workload's history.</summary>
    public static string NameOf(RunResult run, WorkloadOutcome workload) =>
        NamesByRun.GetValue(run.Workloads, all => NamesOf([.. all.Select(one => one.Name)]))[workload.Name];

    /// <summary>
    /// Returns the file name of a workload's history. If names such as <c>a b</c> and <c>a-b</c> give the same file
    /// name, the last workload keeps it, and the others get their position as a suffix.
    /// </summary>
    /// <param name="workloads">The names of the run's workloads, in file order.</param>
    /// <param name="workload">One of these names.</param>
    public static string NameOf(List<string> workloads, string workload) =>
        workloads.Count == 1 ? OnlyName : NamesOf(workloads).GetValueOrDefault(workload) ?? NameOf(workload);

    private static Dictionary<string, string> NamesOf(List<string> workloads)
    {
        Dictionary<string, string> names = new(StringComparer.Ordinal);
        HashSet<string> taken = new(StringComparer.Ordinal);
        for (int position = workloads.Count; position > 0; position--)
        {
            string name = workloads.Count == 1 ? OnlyName : NameOf(workloads[position - 1]);
            names[workloads[position - 1]] = taken.Add(name)
                ? name
                : Path.ChangeExtension(name, $"{position}.jsonl");
        }

        return names;
    }

    /// <summary>Returns the file name of a workload's history in a run with several workloads.</summary>
    public static string NameOf(string workload) =>
        FileName.Within("history-" + FileName.Of(workload), ".jsonl");

    /// <summary>Returns the name of a history file without the suffix of its compressed form.</summary>
    public static string UncompressedName(string file) =>
        file.EndsWith(CompressedSuffix, StringComparison.Ordinal) ? file[..^CompressedSuffix.Length] : file;

    /// <summary>Returns the path of a history or of its compressed form, or null if neither exists.</summary>
    public static string? Find(string folder, string name) =>
        Array.Find([Path.Combine(folder, name), Path.Combine(folder, CompressedName(name))], File.Exists);

    /// <summary>Opens a history file, and decompresses it if its name says so.</summary>
    public static Stream Open(string path) =>
        path.EndsWith(CompressedSuffix, StringComparison.Ordinal)
            ? new GZipStream(File.OpenRead(path), CompressionMode.Decompress)
            : File.OpenRead(path);

    /// <summary>
    /// Writes the history of each workload into a folder. A workload's file also has the operations of the workloads
    /// that share its data, so equal histories are formatted once and copied.
    /// </summary>
    /// <param name="folder">The run's staging folder.</param>
    /// <param name="leanBytesMax">For a lean result, the size past which compressed histories are omitted.</param>
    /// <param name="copyBytesMax">The size past which the copies of an equal history are omitted.</param>
    /// <returns>The SHA-256 hash of each uncompressed history by file name, including the omitted ones.</returns>
    /// <exception cref="IOException">The files cannot be written, or would not fit on the disk.</exception>
    public static Dictionary<string, string> Write(
        string folder,
        RunResult run,
        long? leanBytesMax,
        long copyBytesMax = LeanBytesMax
    )
    {
        bool isSmall =
            run.Workloads.Sum(workload => (long)workload.History.Operations.Count)
            <= UncompressedOperationsMax;
        long? bytesLeft = isSmall ? null : leanBytesMax;
        Dictionary<string, string> hashes = new(StringComparer.Ordinal);
        Dictionary<(object Operations, string? Mark), string> hashByContent = [];
        Dictionary<string, string> pathByHash = new(StringComparer.Ordinal);
        foreach (WorkloadOutcome workload in run.Workloads)
        {
            string name = NameOf(run, workload);
            string path = Path.Combine(folder, bytesLeft is null ? name : CompressedName(name));

            // An attempt on a full disk may have left a part of the file.
            File.Delete(path);
            (object, string?) content = (workload.Told.Operations, workload.Told.WhyUncheckable);
            if (!hashByContent.TryGetValue(content, out string? hash))
            {
                (hash, long? bytes) = bytesLeft is { } limit
                    ? WriteCompressed(workload.Told, path, limit)
                    : WriteUncompressed(workload.Told, path);
                hashByContent.Add(content, hash);
                if (bytes is not null && pathByHash.TryAdd(hash, path))
                {
                    bytesLeft -= bytes;
                }
            }

            hashes[name] = hash;
            if (
                pathByHash.TryGetValue(hash, out string? first)
                && first != path
                && !File.Exists(path)
                && (copyBytesMax -= new FileInfo(first).Length) >= 0
            )
            {
                File.Copy(first, path);
            }
        }

        return hashes;
    }

    /// <summary>Writes one history, leaves the stream open, and returns the SHA-256 hash of the bytes.</summary>
    public static string Write(History history, Stream stream) => Write(history, () => stream);

    private static string CompressedName(string name) =>
        FileName.Within(Path.GetFileNameWithoutExtension(name), Path.GetExtension(name) + CompressedSuffix);

    private static (string Hash, long? Bytes) WriteUncompressed(History history, string path)
    {
        DiskSpace.Require(Path.GetDirectoryName(path)!, (long)history.Operations.Count * BytesPerOperation);
        using FileStream file = File.Create(path);
        return (Write(history, file), file.Position);
    }

    /// <summary>Returns the hash and the file's size. If the file exceeds the limit, it is deleted.</summary>
    private static (string Hash, long? Bytes) WriteCompressed(History history, string path, long bytesMax)
    {
        string hash;
        using (FileStream file = File.Create(path))
        using (GZipStream packed = new(file, CompressionLevel.Fastest))
        {
            hash = Write(history, () => file.Position <= bytesMax ? packed : Stream.Null);
        }

        long bytes = new FileInfo(path).Length;
        if (bytes <= bytesMax)
        {
            return (hash, bytes);
        }

        File.Delete(path);
        return (hash, null);
    }

    private static string Write(History history, Func<Stream> target)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        using (
            StreamWriter text = new(
                new HashingStream(hash, target),
                new UTF8Encoding(false, true),
                BufferLength
            )
        )
        {
            HistoryJsonl.Write(history, Redaction.HasSecrets ? new ReferencingWriter(text) : text);
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>Replaces the secrets of each line.</summary>
    private sealed class ReferencingWriter(TextWriter target) : TextWriter
    {
        private readonly StringBuilder _line = new();

        public override Encoding Encoding => target.Encoding;

        public override void Write(char value)
        {
            _line.Append(value);
            if (value == '\n')
            {
                target.Write(Redaction.WithReferences(_line.ToString()));
                _line.Clear();
            }
        }
    }

    /// <summary>Hashes all bytes, and passes each block to the stream that a function returns.</summary>
    private sealed class HashingStream(IncrementalHash hash, Func<Stream> target) : Stream
    {
        public override bool CanRead => false;

        public override bool CanSeek => false;

        public override bool CanWrite => true;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            hash.AppendData(buffer);
            target().Write(buffer);
        }

        public override void Write(byte[] buffer, int offset, int count) =>
            Write(buffer.AsSpan(offset, count));

        public override void Flush() { }

        public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();
    }
}
