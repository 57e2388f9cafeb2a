using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Components.Workloads;

/// <summary>
/// Records the metrics and trace of a client's operations. All clients in a world share the metrics.
/// </summary>
internal sealed class ClientMeters(World world, ProcessRef client)
{
    private readonly Counter _succeededCount = world.Metrics.Counter("client.ok");
    private readonly Counter _refusedCount = world.Metrics.Counter("client.refused");
    private readonly Counter _indeterminateCount = world.Metrics.Counter("client.lost");
    private readonly LatencyHistogram _latency = world.Metrics.Latency("client.latency");
    private readonly Gauge _inFlight = world.Metrics.Gauge("client.open");
    private readonly TimeSeries _endedPerSecond = world.Metrics.PerBucket(
        "client.ended-per-second",
        1.Seconds
    );

    /// <summary>Records the start of an operation.</summary>
    public void Begin() => _inFlight.Add(1);

    /// <summary>Records the latency of a successful operation.</summary>
    public void RecordSuccess(SimDuration latency) => _latency.Record(latency);

    /// <summary>Records the outcome of an operation.</summary>
    public void End(Outcome outcome)
    {
        (
            outcome switch
            {
                Outcome.Succeeded => _succeededCount,
                Outcome.Refused => _refusedCount,
                _ => _indeterminateCount,
            }
        ).Add();
        _inFlight.Add(-1);
        _endedPerSecond.Add();
    }

    /// <summary>Adds an operation's invocation or completion to the trace.</summary>
    public void Trace(int operation, Outcome outcome, string what, Value value)
    {
        ulong content = unchecked(
            Kernel.Tracing.Trace.Hash(what)
            + (ulong)operation * 31
            + (ulong)outcome
            + (value.IsNumber ? (ulong)value.AsNumber * 131 : 0)
        );
        world.Trace.Record(world.Loop.Now, TraceKind.Operation, client.Index, -1, content);
        if (world.Trace.Sink is { } sink && sink.Accepts(world.Loop.Now, TraceKind.Operation))
        {
            sink.WriteOperation(
                world.Loop.Now,
                client.Name,
                operation,
                $"operation {operation} {what} {value}"
            );
        }
    }
}
