using Simulation.Kernel.Faults;
using Simulation.Language.Options;

namespace Simulation.Language.Swarms;

/// <summary>The fault kinds that a swarm can generate.</summary>
internal static class SwarmCatalog
{
    /// <summary>Returns the kinds in catalogue order.</summary>
    /// <param name="faults">All faults that a scenario can name.</param>
    public static IReadOnlyList<SwarmKind> Of(IReadOnlyList<FaultKind> faults) =>
        [.. faults.Where(kind => kind.Swarm is not null).Select(kind => new SwarmKind(kind, kind.Swarm!))];
}

/// <summary>A fault kind that a swarm can generate.</summary>
/// <param name="Fault">Its entry in the catalogue.</param>
/// <param name="Share">The settings for generating the fault.</param>
internal sealed record SwarmKind(FaultKind Fault, SwarmShare Share)
{
    public string Name => Fault.Name;

    /// <summary>Whether the kind has its own option <c>jitter</c>, which hides the one that all faults have.</summary>
    public bool HasOwnJitter => OptionProperty.Of(Fault.OptionsType).Any(option => option.Key == "jitter");
}
