using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Reports.Traces;

namespace Simulation.Reports.Files;

/// <summary>
/// Reads the events in a run's folder: the complete log, or else the start of the log followed by the events of the
/// space-time diagrams. A damaged file causes an <see cref="InvalidDataException"/> that names it.
/// </summary>
internal sealed class StoredEvents
{
    /// <summary>The file name of an event log that ends at its size limit.</summary>
    internal const string StartFile = "events-of-start.jsonl.gz";

    private const int LineBytesMax = 16 << 20;

    private readonly IReadOnlyList<(string Name, Func<Stream> Open)> _files;

    private StoredEvents(IReadOnlyList<(string Name, Func<Stream> Open)> files) => _files = files;

    /// <summary>Whether every event of the run is stored.</summary>
    public bool IsComplete => _files[0].Name == StorageManifest.EventsFile;

    /// <summary>Returns the events in a run's folder, or null if it has none.</summary>
    /// <param name="folder">The run's folder.</param>
    /// <param name="followsLinks">Whether to read symbolic links, which may point outside the folder.</param>
    public static StoredEvents? In(string folder, bool followsLinks)
    {
        return Find(StorageManifest.EventsFile) ?? Find(StartFile, SceneEvents.FileName);

        StoredEvents? Find(params string[] names)
        {
            List<(string, Func<Stream>)> files =
            [
                .. from name in names
                let file = new FileInfo(Path.Combine(folder, name))
                where file.Exists && (followsLinks || file.LinkTarget is null)
                select (name, (Func<Stream>)(() => Open(file))),
            ];
            return files.Count == 0 ? null : new StoredEvents(files);
        }
    }

    /// <summary>Returns the events of a complete, compressed log. The first scan closes the stream.</summary>
    public static StoredEvents Of(Stream log) => new([(StorageManifest.EventsFile, () => log)]);

    /// <summary>Passes each event to a function as a line of JSON, in order, until it returns false.</summary>
    /// <exception cref="InvalidDataException">A file is damaged or cannot be read.</exception>
    public void Scan(Func<ReadOnlySpan<byte>, bool> take, CancellationToken cancel) =>
        ScanFiles((_, line) => take(line), cancel);

    /// <summary>Adds <c>gaps</c> and <c>gaps_note</c> to a JSON document unless every event is stored.</summary>
    /// <exception cref="InvalidDataException">A file is damaged or cannot be read.</exception>
    public JsonMap AddGapsTo(JsonMap document) => IsComplete ? document : Verify()!.AddTo(document);

    /// <summary>Passes each event to a function, in order, until it returns false.</summary>
    internal void Read(Func<TraceLine, bool> take) =>
        ScanFiles((_, line) => take(EventsReader.Parse(line)), CancellationToken.None);

    /// <summary>Reads all files to their checksums. Returns the gaps, or null if every event is stored.</summary>
    internal EventGaps? Verify()
    {
        EventGaps? gaps = IsComplete ? null : new();
        ScanFiles(
            (name, line) =>
            {
                if (name == StartFile)
                {
                    gaps?.StartAt(EventsReader.TimeOf(line));
                }
                else
                {
                    gaps?.AddSelected(EventsReader.Parse(line));
                }

                return true;
            },
            CancellationToken.None
        );
        return gaps;
    }

    /// <summary>Opens a file. A named pipe also has length zero, and opening it could block forever.</summary>
    private static FileStream Open(FileInfo file) =>
        file is { LinkTarget: null, Length: 0 }
            ? throw new InvalidDataException("it is empty")
            : file.OpenRead();

    private void ScanFiles(Func<string, ReadOnlySpan<byte>, bool> take, CancellationToken cancel)
    {
        SimTime? last = null;
        foreach ((string name, Func<Stream> open) in _files)
        {
            // The diagrams' events may overlap the start of the log.
            SimTime? covered = last;
            try
            {
                using GzipLineReader lines = new(open(), cancel) { LineBytesMax = LineBytesMax };
                while (lines.TryRead(out ReadOnlySpan<byte> line))
                {
                    last = EventsReader.TimeOf(line);
                    if ((covered is null || last > covered) && !take(name, line))
                    {
                        return;
                    }
                }
            }
            catch (Exception damaged)
                when (damaged
                        is InvalidDataException
                            or IOException
                            or UnauthorizedAccessException
                            or JsonException
                )
            {
                throw new InvalidDataException($"{name}: {damaged.Message.TrimEnd('.')}", damaged);
            }
        }
    }
}
