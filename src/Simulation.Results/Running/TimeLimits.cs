using Simulation.Kernel.Time;

namespace Simulation.Results.Running;

/// <summary>Limits a time to one side of another.</summary>
internal static class TimeLimits
{
    /// <summary>Returns the later of two times.</summary>
    public static SimTime NotBefore(this SimTime time, SimTime limit) => time < limit ? limit : time;

    /// <summary>Returns the earlier of two times.</summary>
    public static SimTime NotAfter(this SimTime time, SimTime limit) => time > limit ? limit : time;
}
