using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Measurement.Recovery;

/// <summary>Finds the failovers in a run's events.</summary>
internal static class Takeovers
{
    /// <summary>Returns the failovers since a given time, in order.</summary>
    /// <param name="happenings">The component events, in time order.</param>
    /// <param name="marks">The events that mark a failover decision and its completion.</param>
    /// <param name="since">The earliest time to consider.</param>
    /// <returns>
    /// One event per failover. A process's completion replaces its decision, because that is when clients notice.
    /// </returns>
    public static IReadOnlyList<Happening> Of(
        IReadOnlyList<Happening> happenings,
        RecoveryMarks marks,
        SimTime since
    )
    {
        List<Happening> found = [];
        foreach (Happening happening in happenings.Where(happening => happening.Time >= since))
        {
            bool isMove = marks.Moved.Contains(happening.Name);
            if (!isMove && !marks.Decided.Contains(happening.Name))
            {
                continue;
            }

            int previous = isMove ? found.FindLastIndex(one => one.Process == happening.Process) : -1;
            if (previous >= 0 && !marks.Moved.Contains(found[previous].Name))
            {
                found.RemoveAt(previous);
            }

            found.Add(happening);
        }

        return found;
    }
}
