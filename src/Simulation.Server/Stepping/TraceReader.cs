using System.Buffers.Text;
using System.Text.Json;
using Simulation.Reports.Files;

namespace Simulation.Server.Stepping;

/// <summary>One event of a trace.</summary>
/// <param name="Index">The zero-based position in the trace.</param>
/// <param name="Time">The simulated time in nanoseconds.</param>
/// <param name="Kind">The kind of event.</param>
/// <param name="Source">The acting process, or empty for none.</param>
/// <param name="Target">The receiving process, or empty for none.</param>
/// <param name="Detail">A description of the event.</param>
internal sealed record TraceRecord(
    long Index,
    long Time,
    string Kind,
    string Source,
    string Target,
    string Detail
)
{
    /// <summary>The number of the client's operation that the event belongs to, or null.</summary>
    public long? Operation { get; init; }
}

/// <summary>
/// Finds records in a compressed trace. Each query scans from the start, and nothing is cached.
/// </summary>
internal static class TraceReader
{
    /// <summary>Returns the matching records in chronological order.</summary>
    /// <exception cref="InvalidDataException">The file is not a valid trace.</exception>
    public static IReadOnlyList<TraceRecord> Read(
        StoredEvents events,
        TraceQuery query,
        CancellationToken cancel
    )
    {
        Queue<(long Index, byte[] Line)> found = new();
        TraceFilter? filter = query.About.Length == 0 ? null : new(query.About);
        long index = -1;
        events.Scan(Take, cancel);
        return [.. found.Select(one => Parse(one.Index, one.Line))];

        bool Take(ReadOnlySpan<byte> line)
        {
            index++;
            if (query.Way == TraceDirection.Before && index >= query.From)
            {
                return false;
            }

            // The filter must also see the requests before the window.
            if (filter?.Keeps(line) == false || IsBeforeWindow(query, index, line))
            {
                return true;
            }

            found.Enqueue((index, line.ToArray()));
            if (found.Count > query.Count)
            {
                found.Dequeue();
            }

            return found.Count < query.Count || query.Way is TraceDirection.Before or TraceDirection.Last;
        }
    }

    private static bool IsBeforeWindow(TraceQuery query, long index, ReadOnlySpan<byte> line) =>
        query.Way switch
        {
            TraceDirection.Onward => index < query.From,
            TraceDirection.Since => ParseTime(line) < query.From,
            TraceDirection.Before or TraceDirection.Last => false,
        };

    /// <summary>Reads the field of an operation's own record, or else that of a message.</summary>
    public static long? OperationOf(ReadOnlySpan<byte> line) =>
        NumberAfter(line, "\"operation\":"u8) ?? NumberAfter(line, " Operation="u8);

    private static long? NumberAfter(ReadOnlySpan<byte> line, ReadOnlySpan<byte> key) =>
        line.LastIndexOf(key) is >= 0 and var at
        && Utf8Parser.TryParse(line[(at + key.Length)..], out long number, out _)
            ? number
            : null;

    /// <summary>Reads the time without parsing the JSON, since it is the last field of each line.</summary>
    private static long ParseTime(ReadOnlySpan<byte> line) => NumberAfter(line, "\"time\":"u8) ?? 0;

    /// <summary>Returns the record of a line.</summary>
    /// <exception cref="InvalidDataException">The line is not a valid record.</exception>
    public static TraceRecord Parse(long index, byte[] line)
    {
        try
        {
            using JsonDocument document = JsonDocument.Parse(line);
            JsonElement root = document.RootElement;
            return new TraceRecord(
                index,
                ParseTime(line),
                GetString(root, "kind"),
                GetString(root, "source"),
                GetString(root, "target"),
                GetString(root, "detail")
            )
            {
                Operation = OperationOf(line),
            };
        }
        catch (Exception wrong) when (wrong is JsonException or InvalidOperationException)
        {
            throw new InvalidDataException(
                $"line {index + 1} of the event log is not a valid trace record",
                wrong
            );
        }
    }

    private static string GetString(JsonElement record, string key) =>
        record.TryGetProperty(key, out JsonElement value) ? value.GetString() ?? "" : "";
}
