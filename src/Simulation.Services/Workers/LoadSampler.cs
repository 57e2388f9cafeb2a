using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Workers;

/// <summary>Measures how busy a replica's workers were between two probes of the autoscaler.</summary>
internal sealed class LoadSampler
{
    private SimDuration _busyTimeAtLastProbe;
    private SimDuration _occupiedTimeAtLastProbe;
    private SimTime _lastProbeAt;

    /// <summary>The time at which the replica finished starting.</summary>
    public SimTime ReadyAt { get; set; }

    /// <summary>
    /// Returns the fractions of time since the last call in which the workers were busy and occupied, in millionths.
    /// Returns null if that interval is empty or overlaps start-up, because such a sample is not representative.
    /// </summary>
    public (long Busy, long Occupied)? Sample(IRequestWorkers workers, SimTime now)
    {
        SimDuration busy = workers.BusyTime - _busyTimeAtLastProbe;
        SimDuration occupied = workers.OccupiedTime - _occupiedTimeAtLastProbe;
        Int128 capacity = (Int128)(now - _lastProbeAt).Nanoseconds * workers.Concurrency;
        bool isKnown = _lastProbeAt > SimTime.Zero && _lastProbeAt >= ReadyAt && capacity > 0;
        _busyTimeAtLastProbe += busy;
        _occupiedTimeAtLastProbe += occupied;
        _lastProbeAt = now;
        return isKnown ? (FractionOf(busy, capacity), FractionOf(occupied, capacity)) : null;
    }

    private static long FractionOf(SimDuration time, Int128 capacity) =>
        (long)Int128.Min((Int128)time.Nanoseconds * Ratio.One.Millionths / capacity, Ratio.One.Millionths);
}
