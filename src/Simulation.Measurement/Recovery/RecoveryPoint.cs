using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Measurement.Recovery;

/// <summary>Computes the recovery point (RPO), the time span of the writes that a fault lost.</summary>
/// <remarks>Source: ISO/IEC 27031, recovery point objective: the point in time to which data must be
/// recovered.</remarks>
internal static class RecoveryPoint
{
    /// <summary>
    /// Returns the time from the invocation of the first lost write until the fault, or zero if none was lost.
    /// If an isolated side kept acknowledging writes, the span ends at the last lost one.
    /// </summary>
    /// <param name="lost">Acknowledged writes that are gone, in any order.</param>
    /// <param name="faultStart">The start of the fault.</param>
    public static SimDuration Of(IReadOnlyList<Operation> lost, SimTime faultStart)
    {
        if (lost.Count == 0)
        {
            return SimDuration.Zero;
        }

        SimTime first = lost.Min(write => write.Invoked);
        SimTime last = lost.Max(write => write.Completed ?? write.Invoked);
        return (last > faultStart ? last : faultStart) - first;
    }
}
