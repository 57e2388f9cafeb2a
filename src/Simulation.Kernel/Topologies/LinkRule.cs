namespace Simulation.Kernel.Topologies;

/// <summary>A link profile, and the pairs of source and target that have it.</summary>
internal sealed record LinkRule(Func<Place, Place, bool> Matches, LinkProfile Profile)
{
    /// <summary>
    /// Returns the names of the link's ends for a matching pair. Pairs with equal ends share its bandwidth. If this is
    /// null, each pair has the whole bandwidth.
    /// </summary>
    public Func<Place, Place, (string Source, string Target)>? EndsOf { get; init; }
}
