using Simulation.Kernel.Time;

namespace Simulation.Measurement.Expressions;

/// <summary>The part of a run that an expectation covers.</summary>
public closed record During
{
    private During() { }

    /// <summary>From the end of the warm-up to the first fault.</summary>
    public sealed record Steady : During;

    /// <summary>From the last heal to the end of the run.</summary>
    public sealed record Recovery : During;

    /// <summary>The period in which a fault is active.</summary>
    public sealed record WhileFault(string FaultId) : During;

    /// <summary>A fixed interval. The start is inclusive, and the end is exclusive.</summary>
    public sealed record Between(SimTime Start, SimTime End) : During;
}
