using System.Buffers.Text;
using System.Text;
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
);

/// <summary>
/// Finds records in a compressed trace. Each query scans from the start, and nothing is cached.
/// </summary>
internal static class TraceReader
{
    private static readonly byte[] TimeKey = "\"time\":"u8.ToArray();

    /// <summary>Returns the matching records in chronological order.</summary>
    /// <exception cref="InvalidDataException">The file is not a valid trace.</exception>
    public static IReadOnlyList<TraceRecord> Read(
        StoredEvents events,
        TraceQuery query,
        CancellationToken cancel
    )
    {
        Queue<(long Index, byte[] Line)> found = new();
        byte[] about = Encoding.UTF8.GetBytes(query.About[(query.About.IndexOf('=') + 1)..]);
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

            if (
                IsBeforeWindow(query, index, line)
                || (about.Length > 0 && !Mentions(line, about, query.About))
            )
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

    /// <summary>
    /// Returns whether a record mentions a word. A byte search rules out most lines without parsing them.
    /// </summary>
    private static bool Mentions(ReadOnlySpan<byte> line, byte[] about, string word)
    {
        if (line.IndexOf(about) < 0)
        {
            return false;
        }

        TraceRecord record = Parse(0, line.ToArray());
        return TraceFocus.Holds(record.Source, word)
            || TraceFocus.Holds(record.Target, word)
            || TraceFocus.Holds(record.Detail, word)
            || record.Kind == word;
    }

    /// <summary>Reads the time without parsing the JSON, since it is the last field of each line.</summary>
    private static long ParseTime(ReadOnlySpan<byte> line)
    {
        int key = line.LastIndexOf(TimeKey);
        return key >= 0 && Utf8Parser.TryParse(line[(key + TimeKey.Length)..], out long time, out _)
            ? time
            : 0;
    }

    private static TraceRecord Parse(long index, byte[] line)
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
            );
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
