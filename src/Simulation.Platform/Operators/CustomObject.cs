using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Operators;

/// <summary>
/// A custom resource that describes a group of members. Each member is a pod (<c>NAME-0</c>, <c>NAME-1</c>
/// and so on) with a <see cref="VolumeClaim"/> of the same name.
/// </summary>
/// <param name="Resource">The object kind, from the operator's <c>resource</c> option.</param>
/// <param name="Name">The group's name.</param>
internal sealed record CustomObject(string Resource, string Name) : ClusterObject(Name)
{
    /// <inheritdoc/>
    public override string Kind => Resource;

    /// <summary>The desired number of members.</summary>
    public required int Members { get; init; }

    /// <summary>The desired version.</summary>
    public required string Version { get; init; }

    /// <summary>Returns the name of the member with the given ordinal.</summary>
    public string MemberName(int number) => FormattableString.Invariant($"{Name}-{number}");

    /// <summary>Returns a member's ordinal, or null if the name does not belong to this group.</summary>
    public int? NumberOf(string member) =>
        member.StartsWith(Name + "-", StringComparison.Ordinal)
        && int.TryParse(member.AsSpan(Name.Length + 1), out int number)
            ? number
            : null;
}

/// <summary>A member's persistent volume claim. Deleting it destroys the member's data.</summary>
/// <param name="Name">The member's name.</param>
internal sealed record VolumeClaim(string Name) : ClusterObject(Name)
{
    /// <summary>The name of this object kind.</summary>
    public const string KindName = "volume-claim";

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>The name of the group.</summary>
    public required string Group { get; init; }
}

/// <summary>A backup of a group's data, made before the group is deleted.</summary>
/// <param name="Name">The group's name followed by its UID.</param>
internal sealed record Backup(string Name) : ClusterObject(Name)
{
    /// <summary>The name of this object kind.</summary>
    public const string KindName = "backup";

    /// <inheritdoc/>
    public override string Kind => KindName;

    /// <summary>The start time of the backup, on the operator's clock.</summary>
    public required SimTime Since { get; init; }
}
