using System.Text;
using Simulation.Kernel.Tracing;
using Simulation.Reports.Traces;
using Simulation.Results.Problems;

namespace Simulation.Reports.Exporters;

/// <summary>Exports a trace as a ShiViz log with vector clocks.</summary>
/// <remarks>
/// Sources: Beschastnikh et al., "Debugging Distributed Systems", CACM 2016; Mattern, "Virtual Time and
/// Global States of Distributed Systems", 1989. Trace records have no message ids, so identical messages
/// between two processes are matched in FIFO order. The ShiViz parser expression is <c>(?&lt;host&gt;\S*)
/// (?&lt;clock&gt;{.*})\n(?&lt;event&gt;.*)</c>.
/// </remarks>
internal static class ShiVizLog
{
    /// <summary>Returns the log, with two lines per event.</summary>
    public static string Write(IReadOnlyList<TraceLine> trace)
    {
        StringBuilder text = new();
        Dictionary<string, SortedDictionary<string, int>> clocks = new(StringComparer.Ordinal);
        Dictionary<(string?, string?, string), Queue<SortedDictionary<string, int>>> inFlight = [];
        foreach (TraceLine line in trace)
        {
            (string? host, string words) = line.Kind switch
            {
                TraceKind.Sent => (line.Source, $"sends {line.Detail} to {line.Target}"),
                TraceKind.Delivered => (line.Target, $"receives {line.Detail} from {line.Source}"),
                TraceKind.Operation or TraceKind.Happened or TraceKind.NodeChanged => (
                    line.Source,
                    line.Detail
                ),
                _ => (null, ""),
            };
            if (host is null)
            {
                continue;
            }

            host = VisibleText.Of(host.ReplaceLineEndings(" "));
            if (!clocks.TryGetValue(host, out SortedDictionary<string, int>? clock))
            {
                clocks.Add(host, clock = new SortedDictionary<string, int>(StringComparer.Ordinal));
            }

            if (line.Kind == TraceKind.Delivered)
            {
                Merge(clock, inFlight.GetValueOrDefault((line.Source, line.Target, line.Detail)));
            }

            clock[host] = clock.GetValueOrDefault(host) + 1;
            if (line.Kind == TraceKind.Sent)
            {
                RecordSend(inFlight, line, clock);
            }

            text.Append(host).Append(" {");
            text.AppendJoin(", ", clock.Select(entry => $"{JsonText.Quote(entry.Key)}:{entry.Value}"));
            text.Append("}\n").Append($"{line.Time} {VisibleText.Of(words.ReplaceLineEndings(" "))}\n");
        }

        return text.ToString();
    }

    private static void RecordSend(
        Dictionary<(string?, string?, string), Queue<SortedDictionary<string, int>>> inFlight,
        TraceLine line,
        SortedDictionary<string, int> clock
    )
    {
        (string?, string?, string) key = (line.Source, line.Target, line.Detail);
        if (!inFlight.TryGetValue(key, out Queue<SortedDictionary<string, int>>? queue))
        {
            inFlight.Add(key, queue = []);
        }

        queue.Enqueue(new SortedDictionary<string, int>(clock, StringComparer.Ordinal));
    }

    /// <summary>
    /// Merges the sender's clock. The last queued clock is kept, because the network may deliver a duplicate.
    /// </summary>
    private static void Merge(SortedDictionary<string, int> clock, Queue<SortedDictionary<string, int>>? sent)
    {
        if (sent is null)
        {
            return;
        }

        SortedDictionary<string, int> first = sent.Count > 1 ? sent.Dequeue() : sent.Peek();
        foreach ((string host, int count) in first)
        {
            clock[host] = Math.Max(clock.GetValueOrDefault(host), count);
        }
    }
}
