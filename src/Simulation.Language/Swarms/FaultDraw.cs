using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Language.Yaml;

namespace Simulation.Language.Swarms;

/// <summary>
/// One version of the algorithm that generates a swarm's faults. Users record failures by their seeds, so a released
/// version must keep drawing the same faults. Add a version to change the draw.
/// </summary>
/// <param name="space">The available fault kinds, times and targets.</param>
internal abstract class FaultDraw(SwarmSpace space)
{
    public SwarmSpace Space { get; } = space;

    /// <summary>Generates the faults of one trial.</summary>
    /// <param name="chance">The probability of each kind, or null if the scenario does not set it.</param>
    /// <param name="random">The swarm's stream.</param>
    public abstract List<YamlMap> DrawTrial(Ratio? chance, RandomStream random);

    /// <summary>Removes the faults that no correct design survives together with the others.</summary>
    public virtual void RemoveConflicts(List<YamlMap> drawn) { }

    /// <summary>Chooses a kind for a mutation to add. The space must have a kind.</summary>
    public abstract SwarmKind PickKind(RandomStream random);

    /// <summary>Generates one entry of <c>faults:</c>.</summary>
    public abstract YamlMap DrawFault(SwarmKind kind, RandomStream random, string id);

    /// <summary>Generates the options that are specific to a fault kind.</summary>
    /// <param name="kind">The fault kind.</param>
    /// <param name="random">The fault's stream.</param>
    /// <param name="trigger">The fault's trigger, or null if it starts at a fixed time.</param>
    public abstract IEnumerable<KeyValuePair<string, string>> DrawParameters(
        SwarmKind kind,
        RandomStream random,
        string? trigger
    );
}
