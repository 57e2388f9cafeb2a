namespace Simulation.Import.Model;

/// <summary>How strictly pods are kept in different zones.</summary>
internal enum ZoneSpread
{
    None,
    Preferred,
    Required,
}

/// <summary>A manifest's rule for the zones and regions of a workload's pods.</summary>
/// <param name="Replicas">The number of pods.</param>
/// <param name="Named">The locations that the rule names.</param>
/// <param name="Allows">Returns whether a pod may run in a location.</param>
/// <param name="Evidence">The file and line.</param>
internal sealed record PlacementRule(
    int Replicas,
    IReadOnlyList<Location> Named,
    Predicate<Location> Allows,
    ZoneSpread Spread,
    string Evidence
);
