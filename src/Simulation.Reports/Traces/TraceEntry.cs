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
    string? Reason
);
