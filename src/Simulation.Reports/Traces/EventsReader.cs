using System.Buffers.Text;
using System.IO.Compression;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Reports.Traces;

/// <summary>
/// Reads a time range of a file written by <see cref="EventsJsonl"/>, without parsing the other records.
/// </summary>
internal static class EventsReader
{
    private const int BufferSizeBytes = 1 << 17;

    private static ReadOnlySpan<byte> NodeChangeMarker => "\"kind\":\"node-changed\""u8;

    private static ReadOnlySpan<byte> OperationKey => ",\"operation\":"u8;

    private static ReadOnlySpan<byte> TimeKey => "\"time\":"u8;

    /// <summary>
    /// Reads the records in an inclusive time range. It also reports earlier node state changes, which may
    /// still be in effect.
    /// </summary>
    /// <param name="path">A complete event log.</param>
    /// <param name="start">The start of the range.</param>
    /// <param name="end">Returns the end of the range. It is called before each record, and reading stops
    /// after it.</param>
    /// <param name="take">Receives the records in order.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Read(string path, SimTime start, Func<SimTime> end, Action<TraceLine> take)
    {
        using var file = new FileStream(
            path,
            FileMode.Open,
            FileAccess.Read,
            FileShare.Read,
            bufferSize: 1 << 16
        );
        using var packed = new GZipStream(file, CompressionMode.Decompress);
        byte[] buffer = new byte[BufferSizeBytes];
        int filled = 0;
        while (true)
        {
            if (filled == buffer.Length)
            {
                Array.Resize(ref buffer, buffer.Length * 2);
            }

            int count = packed.Read(buffer, filled, buffer.Length - filled);
            if (count == 0)
            {
                return;
            }

            filled += count;
            ReadOnlySpan<byte> rest = buffer.AsSpan(0, filled);
            for (int length = rest.IndexOf((byte)'\n'); length >= 0; length = rest.IndexOf((byte)'\n'))
            {
                ReadOnlySpan<byte> line = rest[..length];
                SimTime time = TimeOf(line);
                if (time > end())
                {
                    return;
                }

                if (time >= start || line.IndexOf(NodeChangeMarker) >= 0)
                {
                    take(Parse(line, time));
                }

                rest = rest[(length + 1)..];
            }

            rest.CopyTo(buffer);
            filled = rest.Length;
        }
    }

    /// <summary>Parses the time, which is the last field of a line.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal static SimTime TimeOf(ReadOnlySpan<byte> line)
    {
        int place = line.LastIndexOf(TimeKey);
        return place >= 0 && Utf8Parser.TryParse(line[(place + TimeKey.Length)..], out long time, out _)
            ? new SimTime(time)
            : throw new InvalidDataException("a line of the event log has no time field");
    }

    /// <summary>Parses one line of an event log.</summary>
    internal static TraceLine Parse(ReadOnlySpan<byte> line) => Parse(line, TimeOf(line));

    private static TraceLine Parse(ReadOnlySpan<byte> line, SimTime time)
    {
        ReadOnlySpan<byte> rest = line;
        string detail = ReadValue(ref rest, "{\"detail\":\""u8) ?? "";
        TraceKind kind = EventsJsonl.KindOf(ReadValue(ref rest, ",\"kind\":\""u8) ?? "");
        string? source = ReadValue(ref rest, ",\"source\":\""u8);
        return new TraceLine(time, kind, source, ReadValue(ref rest, ",\"target\":\""u8), detail)
        {
            Operation =
                rest.StartsWith(OperationKey)
                && Utf8Parser.TryParse(rest[OperationKey.Length..], out int index, out _)
                    ? index
                    : null,
        };
    }

    /// <summary>
    /// Consumes a key and returns its string value. Returns null if the next key is a different one.
    /// </summary>
    private static string? ReadValue(ref ReadOnlySpan<byte> rest, ReadOnlySpan<byte> key)
    {
        if (!rest.StartsWith(key))
        {
            return null;
        }

        ReadOnlySpan<byte> text = rest[key.Length..];
        int end = text.IndexOf((byte)'"');
        if (end < 0)
        {
            throw new InvalidDataException("a line of the event log has an unterminated string");
        }

        bool isEscaped = text[..end].Contains((byte)'\\');
        if (isEscaped)
        {
            var json = new Utf8JsonReader(rest[(key.Length - 1)..]);
            json.Read();
            end = (int)json.BytesConsumed - 2;
            rest = text[(end + 1)..];
            return json.GetString();
        }

        rest = text[(end + 1)..];
        return Encoding.UTF8.GetString(text[..end]);
    }
}
