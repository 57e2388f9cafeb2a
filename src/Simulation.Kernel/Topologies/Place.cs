namespace Simulation.Kernel.Topologies;

/// <summary>The location of a node: its cloud, region and zone.</summary>
/// <param name="Cloud">The cloud's name, or an empty string if the scenario names none.</param>
/// <param name="Region">The region's name.</param>
/// <param name="Zone">The zone's name, or an empty string if the region has no zones.</param>
public sealed record Place(string Cloud, string Region, string Zone)
{
    /// <summary>Returns whether a name is that of its cloud, region or zone.</summary>
    public bool IsIn(string name) => name == Region || name == Cloud || IsInZone(name);

    /// <summary>Returns whether a name is that of its zone, alone or as in <c>east/a</c>.</summary>
    public bool IsInZone(string name) =>
        name == Zone
        || (Zone.Length > 0 && name.Length == Region.Length + 1 + Zone.Length && name == $"{Region}/{Zone}");
}
