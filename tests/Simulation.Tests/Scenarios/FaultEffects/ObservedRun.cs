using Simulation.Experiments.Lab;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Scenarios.FaultEffects;

/// <summary>A run with a hash of what its processes did, without the records that a fault writes itself.</summary>
internal sealed class ObservedRun : ITraceSink
{
    public ObservedRun(LoadedScenario scenario) =>
        Result = scenario
            .Runs[0]
            .Run(
                new RunWishes
                {
                    Sink = this,
                    SkipsRepeat = true,
                    NamesObserved = false,
                    RecordsTopology = false,
                    RecordsCauses = false,
                }
            )!;

    public RunResult Result { get; }

    public int Behaviour { get; private set; }

    /// <summary>Whether a process has synced its simulated disk.</summary>
    public bool HasSynced { get; private set; }

    public void Write(SimTime time, TraceKind kind, string? source, string? target, string detail)
    {
        HasSynced |= kind == TraceKind.Synced;

        // A fault's request to a process appears as a message from that process to itself.
        if (kind is not (TraceKind.FaultChanged or TraceKind.NodeChanged) && source != target)
        {
            Behaviour = HashCode.Combine(Behaviour, time, kind, source, target, detail);
        }
    }

    public void WriteMessage(
        SimTime time,
        TraceKind kind,
        string source,
        string target,
        object message,
        string? reason
    ) => Write(time, kind, source, target, message.GetType().Name);
}
