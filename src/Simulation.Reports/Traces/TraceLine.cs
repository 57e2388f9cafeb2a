using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Reports.Traces;

/// <summary>A trace record.</summary>
/// <param name="Time">The time of the event.</param>
/// <param name="Kind">The kind of event.</param>
/// <param name="Source">The acting or sending process, or null.</param>
/// <param name="Target">The destination process, or null.</param>
/// <param name="Detail">The event's text.</param>
internal sealed record TraceLine(SimTime Time, TraceKind Kind, string? Source, string? Target, string Detail)
{
    /// <summary>The history index of the operation that begins or ends, or null for any other record.</summary>
    internal int? Operation { get; init; }

    /// <summary>Passes the record to a sink.</summary>
    internal void WriteTo(ITraceSink sink)
    {
        if (Operation is { } operation)
        {
            sink.WriteOperation(Time, Source!, operation, Detail);
        }
        else
        {
            sink.Write(Time, Kind, Source, Target, Detail);
        }
    }
}
