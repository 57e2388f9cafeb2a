using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The state passed to a fault for one activation.</summary>
/// <param name="World">The world that the fault is injected into.</param>
/// <param name="Random">The fault's own random stream.</param>
/// <param name="Effect">Counts what the fault affects.</param>
/// <param name="Length">The duration of this activation, or null if it lasts until the end of the
/// run.</param>
public sealed record FaultContext(World World, RandomStream Random, FaultEffect Effect, SimDuration? Length)
{
    /// <summary>The evidence that this activation took place.</summary>
    internal FaultActivation Activation { get; } = new();

    /// <summary>The record of the fault's targets in all its activations.</summary>
    internal FaultChoices Choices { get; init; } = new(original: null);
}
