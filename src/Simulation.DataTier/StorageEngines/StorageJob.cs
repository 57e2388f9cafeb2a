using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.StorageEngines;

/// <summary>A request's progress through its storage waits.</summary>
/// <param name="waits">The waits that remain.</param>
/// <param name="record">Records them for reports.</param>
/// <param name="process">The process that holds the request.</param>
internal sealed class StorageJob(IEnumerator<StorageWait> waits, RequestWaits record, ProcessRef process)
{
    private OpenWait _wait;

    /// <summary>What the request waits for now, or null.</summary>
    public string? Reason { get; private set; }

    /// <summary>Starts the next wait and returns its duration, or null if none is left.</summary>
    public SimDuration? Advance()
    {
        while (waits.MoveNext())
        {
            (SimDuration duration, string reason) = waits.Current;
            if (duration > SimDuration.Zero)
            {
                _wait = reason == Reason ? _wait : record.Begin(process, reason);
                Reason = reason;
                return duration;
            }
        }

        _wait.End();
        Reason = null;
        return null;
    }
}
