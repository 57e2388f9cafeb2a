using Simulation.Kernel.Topologies;
using Simulation.Language.Format;

namespace Simulation.Experiments.Surveys;

/// <summary>What happens to a node, zone, region or cloud.</summary>
/// <param name="Level">One of those four words.</param>
/// <param name="Name">The place. A zone whose name is not unique is <c>region/zone</c>.</param>
/// <param name="Mode">One of the modes of <see cref="AvailabilityOptions.Kinds"/>.</param>
internal sealed record PlaceFailure(string Level, string Name, string Mode)
{
    public const string Lost = "lost";
    public const string CutOff = "cut-off";
    public const string Partitioned = "partitioned";
    public const string Restarted = "restarted";

    /// <summary>The id of the survey's row, such as <c>zone:a:lost</c>.</summary>
    public string Id => $"{Level}:{Name}:{Mode}";

    /// <summary>The key under <c>availability</c> that gives all such failures a rate, or null.</summary>
    public string? Kind =>
        AvailabilityOptions.Kinds.FirstOrDefault(one => one.Level == Level && one.Mode == Mode).Kind;

    /// <summary>Reads an id that a user wrote. Returns null if it is not the failure of a place.</summary>
    public static PlaceFailure? Parse(string id) =>
        id.Split(':') is [var level, .. var name and not [], var mode]
        && new PlaceFailure(level, string.Join(':', name), mode) is { Kind: not null } failure
            ? failure
            : null;

    /// <summary>Returns whether a node is in the place.</summary>
    public bool Includes((string Name, Place Place) node) =>
        Level switch
        {
            "node" => Name == node.Name,
            "zone" => node.Place.IsInZone(Name),
            "region" => Name == node.Place.Region,
            _ => Name == node.Place.Cloud,
        };
}
