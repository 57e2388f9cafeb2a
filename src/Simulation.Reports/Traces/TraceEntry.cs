using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Reports.Traces;

/// <summary>A trace record that has not been formatted yet. Its content is a message or the record's text.</summary>
internal readonly record struct TraceEntry(
    SimTime Time,
    TraceKind Kind,
    string? Source,
    string? Target,
    object Content,
    string? Reason,
    int? Operation = null
)
{
    /// <summary>Returns the record of <see cref="ITraceSink.WriteOperation"/>.</summary>
    public static TraceEntry OfOperation(SimTime time, string client, int operation, string detail) =>
        new(time, TraceKind.Operation, client, null, detail, null, operation);
}
