using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Applications.Workers;

/// <summary>
/// Keeps the trace of a worker's last run unformatted, because it is needed only for a replay or after a difference.
/// </summary>
/// <param name="isWhole">Whether to keep more than <see cref="RecordsMax"/> records.</param>
internal sealed class TraceJournal(bool isWhole) : ITraceSink
{
    /// <summary>The number of records within which a difference between two runs can be located.</summary>
    public const int RecordsMax = 500_000;

    private const int PageSize = 10_000;

    private readonly List<(TraceRecord Record, object? Message)> _entries = [];

    /// <summary>The trace whose records arrive here.</summary>
    public Trace? Trace { get; set; }

    /// <inheritdoc/>
    public void Write(SimTime time, TraceKind kind, string? source, string? target, string detail) =>
        Add(new TraceRecord(time, kind, source, target, detail, Trace!.Fingerprint), message: null);

    /// <inheritdoc/>
    public void WriteOperation(SimTime time, string client, int operation, string detail) =>
        Add(
            new TraceRecord(time, TraceKind.Operation, client, null, detail, Trace!.Fingerprint, operation),
            message: null
        );

    /// <inheritdoc/>
    public void WriteMessage(
        SimTime time,
        TraceKind kind,
        string source,
        string target,
        object message,
        string? reason
    ) => Add(new TraceRecord(time, kind, source, target, reason ?? "", Trace!.Fingerprint), message);

    /// <summary>Formats some records, starting at an index.</summary>
    public TraceReply Page(int start) =>
        new([
            .. _entries
                .Skip(start)
                .Take(PageSize)
                .Select(entry =>
                    entry is ({ Detail: var reason } record, { } message)
                        ? record with
                        {
                            Detail = MessageText.Of(message, reason.Length == 0 ? null : reason),
                        }
                        : entry.Record
                ),
        ]);

    private void Add(TraceRecord record, object? message)
    {
        if (isWhole || _entries.Count < RecordsMax)
        {
            _entries.Add((record, message));
        }
    }
}
