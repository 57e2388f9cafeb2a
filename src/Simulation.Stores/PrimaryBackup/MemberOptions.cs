using Simulation.Kernel.Options;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>An entry of <c>members:</c>, which sets what the replicas at one location may do.</summary>
internal sealed record MemberOptions : IValidatedOptions
{
    [Option("The node, zone, region or cloud of the replicas.", Names = NameKind.Place, Default = "any")]
    public string? At { get; init; }

    [Option(
        "The preference for these replicas in a handover, in an arbiter's choice and, without an arbiter, as "
            + "the first primary. Higher values win. With 0, they are never promoted.",
        Min = "0"
    )]
    public int Priority { get; init; } = 1;

    [Option(
        "Whether the replicas count towards the majority of the members. If false, 'priority' must be 0."
    )]
    public bool Votes { get; init; } = true;

    [Option("Whether a write may wait for these replicas. If false, they replicate asynchronously.")]
    public bool Acks { get; init; } = true;

    [Option("Whether the replicas serve reads as backups, with 'reads: any' or a caller's 'reads.from'.")]
    public bool Reads { get; init; } = true;

    /// <summary>Whether the replicas are among <see cref="PrimaryBackupOptions.Remote"/>.</summary>
    internal bool IsRemote { get; init; }

    /// <summary>The settings of a replica that no entry matches.</summary>
    internal static MemberOptions Default { get; } = new();

    /// <summary>Returns the first entry that matches a replica, or the defaults.</summary>
    /// <param name="members">The entries.</param>
    /// <param name="isIn">Whether the replica is at a location.</param>
    internal static MemberOptions Find(IReadOnlyList<MemberOptions> members, Func<string, bool> isIn) =>
        members.FirstOrDefault(member => member.At is null || isIn(member.At)) ?? Default;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (!Votes && Priority > 0)
        {
            yield return ("votes", "a member that does not vote cannot be promoted: set 'priority: 0'");
        }
    }
}
