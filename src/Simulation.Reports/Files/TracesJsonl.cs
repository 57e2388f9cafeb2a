using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Files;

/// <summary>
/// Formats the spans of traced requests as JSON Lines, ordered by start time. A span without a parent is the
/// client's own request, and <c>process</c> and <c>operation</c> identify it in the history.
/// </summary>
internal static class TracesJsonl
{
    /// <summary>Returns the file's content, which is empty if no request was traced.</summary>
    public static string Write(RunResult run) =>
        string.Concat(run.Spans.Select(span => ToJsonLine(span) + "\n"));

    /// <summary>Parses one line of the file.</summary>
    internal static SpanOutcome Parse(string line)
    {
        using JsonDocument document = JsonDocument.Parse(line);
        JsonElement span = document.RootElement;
        return new SpanOutcome(
            span.GetProperty("span").GetInt32(),
            (int?)span.Number("parent"),
            span.Text("kind") == "call",
            span.Text("place"),
            span.GetProperty("process").GetInt32(),
            span.GetProperty("operation").GetInt32(),
            new SimTime(span.GetProperty("begin_ns").GetInt64()),
            new SimDuration(span.GetProperty("queued_ns").GetInt64()),
            span.Number("end_ns") is { } end ? new SimTime(end) : null,
            span.Text("status")
        );
    }

    private static string ToJsonLine(SpanOutcome span) =>
        JsonSerializer.Serialize(
            new SortedDictionary<string, object?>(StringComparer.Ordinal)
            {
                ["begin_ns"] = span.Begin.Nanoseconds,
                ["end_ns"] = span.End?.Nanoseconds,
                ["kind"] = span.IsCall ? "call" : "serve",
                ["operation"] = span.Operation,
                ["parent"] = span.Parent,
                ["place"] = span.Place,
                ["process"] = span.Client,
                ["queued_ns"] = span.Queued.Nanoseconds,
                ["span"] = span.Number,
                ["status"] = span.Status,
            }
        );
}
