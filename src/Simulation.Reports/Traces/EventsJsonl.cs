using System.Buffers;
using System.Buffers.Text;
using System.IO.Compression;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Encodings.Web;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Results.Problems;

namespace Simulation.Reports.Traces;

/// <summary>Streams trace records to a gzip-compressed JSON Lines file.</summary>
internal sealed class EventsJsonl : ITraceSink, IDisposable
{
    private const int FlushThresholdBytes = 1 << 16;

    /// <summary>
    /// The size of the message text cache, a power of two. A message appears in one send and one delivery
    /// record per recipient.
    /// </summary>
    private const int MessageCacheSize = 2_048;

    /// <summary>The size of the cache of quoted process and node names, a power of two.</summary>
    private const int NameCacheSize = 1_024;

    /// <summary>The maximum number of UTF-8 bytes per UTF-16 code unit.</summary>
    private const int Utf8BytesPerCharMax = 3;

    /// <summary>The maximum length of the JSON escape sequence for one code unit.</summary>
    private const int EscapeLengthMax = 6;

    /// <summary>The name of each record kind, indexed by its value. There is no kind 0.</summary>
    private static readonly string[] KindNames =
    [
        "",
        "sent",
        "delivered",
        "dropped",
        "timer-fired",
        "synced",
        "node-changed",
        "fault-changed",
        "happened",
        "operation",
    ];

    /// <summary>The encoded JSON between the detail and the names, indexed by record kind.</summary>
    private static readonly byte[][] EncodedKinds =
    [
        .. KindNames.Select(word => Encoding.UTF8.GetBytes($"\",\"kind\":\"{word}\"")),
    ];

    /// <summary>The characters that need no escaping in JSON.</summary>
    private static readonly SearchValues<char> UnescapedChars = SearchValues.Create([
        .. Enumerable.Range(' ', 95).Select(code => (char)code).Where(letter => letter is not ('"' or '\\')),
    ]);

    private readonly GZipStream _gzip;
    private readonly (string? Name, byte[] Quoted)[] _nameCache = new (string?, byte[])[NameCacheSize];
    private readonly MessageLine _message = new();
    private readonly CachedMessage[] _messageCache = new CachedMessage[MessageCacheSize];
    private char[] _escapeBuffer = [];
    private byte[] _buffer = new byte[FlushThresholdBytes + 4096];
    private int _bufferLength;

    /// <summary>Creates the file. The gzip header has no timestamp, so the output is deterministic.</summary>
    /// <exception cref="IOException">The file cannot be created.</exception>
    public EventsJsonl(string path)
    {
        // The log of an abandoned run is deleted while it is open.
        FileStream file = new(
            path,
            FileMode.Create,
            FileAccess.ReadWrite,
            FileShare.Delete,
            FlushThresholdBytes
        );
        _gzip = new GZipStream(file, CompressionLevel.Fastest);
    }

    /// <summary>The size of the file so far, without the records that are still buffered.</summary>
    internal long CompressedBytes => _gzip.BaseStream.Position;

    /// <inheritdoc/>
    public void Write(SimTime time, TraceKind kind, string? source, string? target, string detail) =>
        Write(new TraceEntry(time, kind, source, target, detail, null));

    /// <inheritdoc/>
    void ITraceSink.WriteOperation(SimTime time, string client, int operation, string detail) =>
        Write(TraceEntry.OfOperation(time, client, operation, detail));

    /// <inheritdoc/>
    public void WriteMessage(
        SimTime time,
        TraceKind kind,
        string source,
        string target,
        object message,
        string? reason
    )
    {
        Add("{\"detail\":\""u8);
        AddMessage(message);
        if (reason is not null)
        {
            Add(" ("u8);
            AddText(reason);
            Add(")"u8);
        }

        EndLine(time, kind, source, target);
    }

    /// <summary>Flushes and closes the file.</summary>
    public void Dispose()
    {
        // Close the file even if the disk is full, because deleting an open file frees no space.
        using (_gzip)
        {
            Flush();
        }
    }

    /// <summary>Parses the name of a record kind.</summary>
    internal static TraceKind KindOf(string word) =>
        Array.IndexOf(KindNames, word) is > 0 and int index
            ? (TraceKind)index
            : throw new InvalidDataException("a line of the event log has an unknown kind");

    /// <summary>Writes a record that has not been formatted yet.</summary>
    internal void Write(in TraceEntry entry)
    {
        if (entry is { Content: string detail, Reason: null })
        {
            Add("{\"detail\":\""u8);
            AddText(detail);
            EndLine(entry.Time, entry.Kind, entry.Source, entry.Target, entry.Operation);
        }
        else
        {
            WriteMessage(entry.Time, entry.Kind, entry.Source!, entry.Target!, entry.Content, entry.Reason);
        }
    }

    private void EndLine(SimTime time, TraceKind kind, string? source, string? target, int? operation = null)
    {
        Add(EncodedKinds[(int)kind]);
        AddName(",\"source\":"u8, source);
        AddName(",\"target\":"u8, target);
        if (operation is { } index)
        {
            // Earlier releases expect the names directly after the kind, and the time at the end.
            AddNumber(",\"operation\":"u8, index);
        }

        AddNumber(",\"time\":"u8, time.Nanoseconds);
        Add("}\n"u8);
        if (_bufferLength >= FlushThresholdBytes)
        {
            Flush();
        }
    }

    private void AddNumber(ReadOnlySpan<byte> key, long number)
    {
        Add(key);
        Utf8Formatter.TryFormat(number, GetBuffer(32), out int digits);
        _bufferLength += digits;
    }

    private void AddMessage(object message)
    {
        ref CachedMessage cached = ref _messageCache[
            RuntimeHelpers.GetHashCode(message) & (MessageCacheSize - 1)
        ];
        if (ReferenceEquals(cached.Message, message))
        {
            Add(cached.Text.AsSpan(0, cached.Length));
            return;
        }

        int start = _bufferLength;
        _message.Write(message);
        AddText(_message.Text);
        ReadOnlySpan<byte> text = _buffer.AsSpan(start, _bufferLength - start);
        if (cached.Text is null || cached.Text.Length < text.Length)
        {
            cached.Text = new byte[text.Length * 2];
        }

        text.CopyTo(cached.Text);
        cached.Length = text.Length;
        cached.Message = message;
    }

    private void AddName(ReadOnlySpan<byte> key, string? name)
    {
        if (name is not null)
        {
            // Each name is always the same string instance, so comparing references is enough.
            ref (string? Name, byte[] Quoted) known = ref _nameCache[
                RuntimeHelpers.GetHashCode(name) & (NameCacheSize - 1)
            ];
            if (!ReferenceEquals(known.Name, name))
            {
                known = (name, Encoding.UTF8.GetBytes(JsonText.Quote(name)));
            }

            Add(key);
            Add(known.Quoted);
        }
    }

    private void AddText(ReadOnlySpan<char> text)
    {
        text = Redaction.HasSecrets ? Redaction.Mask(text.ToString()) : text;
        if (text.ContainsAnyExcept(UnescapedChars))
        {
            if (_escapeBuffer.Length < text.Length * EscapeLengthMax)
            {
                _escapeBuffer = new char[text.Length * EscapeLengthMax * 2];
            }

            JavaScriptEncoder.UnsafeRelaxedJsonEscaping.Encode(text, _escapeBuffer, out _, out int length);
            text = _escapeBuffer.AsSpan(0, length);
        }

        _bufferLength += Encoding.UTF8.GetBytes(text, GetBuffer(text.Length * Utf8BytesPerCharMax));
    }

    private void Add(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(GetBuffer(bytes.Length));
        _bufferLength += bytes.Length;
    }

    private Span<byte> GetBuffer(int count)
    {
        if (_buffer.Length - _bufferLength < count)
        {
            Array.Resize(ref _buffer, (_bufferLength + count) * 2);
        }

        return _buffer.AsSpan(_bufferLength);
    }

    private void Flush()
    {
        _gzip.Write(_buffer, 0, _bufferLength);
        _bufferLength = 0;
    }

    /// <summary>A cache entry with the encoded text of a message.</summary>
    private struct CachedMessage
    {
        public object? Message;
        public byte[]? Text;
        public int Length;
    }
}
