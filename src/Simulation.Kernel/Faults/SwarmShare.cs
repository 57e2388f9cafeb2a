namespace Simulation.Kernel.Faults;

/// <summary>Describes how a swarm (randomized fault testing) generates faults of one kind.</summary>
/// <param name="Draw">Generates the fault's options.</param>
public sealed record SwarmShare(Func<SwarmDraw, SwarmDraw> Draw)
{
    /// <summary>
    /// How often a swarm chooses this kind, relative to the others. Most kinds have the weight 1.
    /// </summary>
    public int Weight { get; init; } = 1;

    /// <summary>The draws that a swarm uses as often as <see cref="Draw"/>.</summary>
    public IReadOnlyList<Func<SwarmDraw, SwarmDraw>> Alternatives { get; init; } = [];

    /// <summary>Whether the fault can destroy durable data, so that it must not affect a majority.</summary>
    public bool LosesData { get; init; }

    /// <summary>Whether the fault targets a workload, so that the scenario must have one.</summary>
    public bool NeedsWorkload { get; init; }

    /// <summary>The minimum number of regions that the fault needs to have an effect.</summary>
    public int RegionsMin { get; init; } = 1;

    /// <summary>
    /// Whether the fault loses data in a way that checksums cannot detect, so that a replica forgets its
    /// votes and acknowledgements. Even on one disk, this can break any protocol that relies on durable
    /// storage. A swarm therefore uses such a kind only if the scenario names it.
    /// </summary>
    public bool IsAmnesia { get; init; }
}
