using Simulation.Kernel.Archives;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Auditing;

/// <summary>A service's write step on one path, with its outcome for each client operation.</summary>
internal sealed class StepPath(FlowNode service, FlowNode target)
{
    private readonly SpillingArray<StepEvents> _events = new(
        StepEvents.None,
        WriteTable<StepEvents>.MemoryMaxBytes
    );

    /// <summary>Whether a write could take effect in an extension that does not report its contents.</summary>
    private readonly bool _isUnobserved = target
        .Behind()
        .Any(node => node is { IsStore: true, Truth: { IsOfExtension: true, Log.Count: 0 } });

    public FlowNode Service => service;

    public FlowNode Target => target;

    public void Add(int origin, StepEvents events) => _events[origin] |= events;

    /// <summary>Returns whether a successful request took the step for a client operation.</summary>
    public bool WasTaken(int origin) => _events[origin].HasFlag(StepEvents.Taken);

    /// <summary>
    /// Returns whether the write of a taken step is missed or pending. Returns null if it is in effect, or was
    /// acknowledged and is therefore checked for loss.
    /// </summary>
    /// <param name="hops">The hops of all steps.</param>
    public WriteAnomaly? AnomalyOf(int origin, Hop[] hops)
    {
        if (_events[origin].HasFlag(StepEvents.Acknowledged))
        {
            return null;
        }

        bool isPending = _isUnobserved || _events[origin].HasFlag(StepEvents.Running);
        foreach (Hop hop in hops.Where(one => one.Path.WritingStep!.Step == this))
        {
            if (hop[origin].Copies > 0 || hop[origin].Has(HopEvents.Acknowledged))
            {
                return null;
            }

            isPending |= hop[origin].Has(HopEvents.Late);
        }

        return isPending ? WriteAnomaly.Pending : WriteAnomaly.Missed;
    }
}

/// <summary>The events that a <see cref="StepPath"/> records.</summary>
[Flags]
internal enum StepEvents : byte
{
    None = 0,

    /// <summary>A request took the step and succeeded at its entry endpoint.</summary>
    Taken = 1,

    /// <summary>The called component acknowledged the write.</summary>
    Acknowledged = 2,

    /// <summary>The step was still running when the run ended.</summary>
    Running = 4,
}
