using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Experiments.Runs;

/// <summary>Passes each trace record to two sinks.</summary>
internal sealed class SinkPair(ITraceSink first, ITraceSink second) : ITraceSink
{
    /// <inheritdoc/>
    public bool Accepts(SimTime time, TraceKind kind) =>
        first.Accepts(time, kind) || second.Accepts(time, kind);

    /// <inheritdoc/>
    public void Write(SimTime time, TraceKind kind, string? source, string? target, string detail)
    {
        first.Write(time, kind, source, target, detail);
        second.Write(time, kind, source, target, detail);
    }

    /// <inheritdoc/>
    public void WriteOperation(SimTime time, string client, int operation, string detail)
    {
        first.WriteOperation(time, client, operation, detail);
        second.WriteOperation(time, client, operation, detail);
    }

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
        first.WriteMessage(time, kind, source, target, message, reason);
        second.WriteMessage(time, kind, source, target, message, reason);
    }
}
