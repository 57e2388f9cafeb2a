using Simulation.Kernel.Time;

namespace Simulation.Measurement.Facts;

/// <summary>A period in which a node was down or paused.</summary>
/// <param name="Node">The node's number.</param>
/// <param name="Start">When the node stopped.</param>
/// <param name="End">When it ran again; null if it was still stopped at the end of the run.</param>
/// <param name="Fault">The id of the fault that stopped it; null if no fault did so directly.</param>
/// <param name="IsPermanent">Whether the scenario never brings the node back.</param>
internal sealed record NodeOutage(int Node, SimTime Start, SimTime? End, string? Fault, bool IsPermanent)
{
    /// <summary>Whether the node's data is gone, because it was wiped or never returns.</summary>
    public bool DestroysData { get; init; }
}
