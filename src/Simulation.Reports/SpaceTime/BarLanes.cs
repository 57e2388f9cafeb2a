using System.Runtime.InteropServices;
using Simulation.Kernel.Time;

namespace Simulation.Reports.SpaceTime;

/// <summary>Assigns overlapping bars in a column to separate lanes.</summary>
internal static class BarLanes
{
    /// <summary>
    /// Returns each bar's zero-based lane, which is the first one that is free at its start.
    /// </summary>
    /// <param name="bars">The bars, ordered by start time.</param>
    public static IReadOnlyList<int> Of(IEnumerable<Bar> bars)
    {
        var ends = new Dictionary<int, List<SimTime>>();
        List<int> lanes = [];
        foreach (Bar bar in bars)
        {
            List<SimTime> column = CollectionsMarshal.GetValueRefOrAddDefault(ends, bar.Place, out _) ??= [];
            int lane = column.FindIndex(end => end <= bar.Start);
            if (lane < 0)
            {
                lane = column.Count;
                column.Add(bar.End);
            }
            else
            {
                column[lane] = bar.End;
            }

            lanes.Add(lane);
        }

        return lanes;
    }
}
