using Simulation.Kernel.Options;

namespace Simulation.Components.Stores.Raft;

/// <summary>What a Raft layout does with a region that gets no other replica.</summary>
internal enum OtherRegionRule
{
    /// <summary>The region gets no replica.</summary>
    Unused,

    /// <summary>The region gets one non-voting replica.</summary>
    NonVoter,

    /// <summary>The topology is rejected.</summary>
    Refused,
}

/// <summary>The replicas that a Raft group has in one region.</summary>
internal sealed record RaftRegionOptions : IValidatedOptions
{
    [Option("The region.", Names = NameKind.Region, Default = "the next region that no entry names")]
    public string? At { get; init; }

    [Option("The number of replicas that vote, serve reads and may lead.", Min = "0", Max = "100")]
    public int Voters { get; init; }

    [Option(
        "The number of replicas that count for commits and elections, but serve no clients. A witness that "
            + "wins an election only passes its log and its leadership to a voter.",
        Min = "0",
        Max = "100"
    )]
    public int Witnesses { get; init; }

    [Option("The number of replicas that serve reads, but neither vote nor lead.", Min = "0", Max = "100")]
    public int NonVoters { get; init; }

    [Option(
        "A leader hands over to a healthy voter with a higher priority. Models CockroachDB's "
            + "lease_preferences and Spanner's default leader region.",
        Min = "0",
        Max = "1000"
    )]
    public int Priority { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Voters + Witnesses + NonVoters == 0)
        {
            yield return ("voters", "the region has no replica: set 'voters', 'witnesses' or 'non-voters'");
        }
        else if (Voters == 0 && Priority > 0)
        {
            yield return ("priority", "only voters can lead: set 'voters', or remove 'priority'");
        }
    }
}

/// <summary>The members of a Raft group by region.</summary>
/// <remarks>
/// A replica's index determines its role. The listed voters come first, followed by the extra voters, the witnesses
/// and the non-voters.
/// </remarks>
internal sealed record RaftLayoutOptions : IValidatedOptions
{
    [Option("The replicas in each region. Each gets its own node, and its own zone if possible.")]
    public IReadOnlyList<RaftRegionOptions> Regions { get; init; } = [];

    [Option(
        "The number of further voters, with priority 0. Each goes to the region that has the fewest voters.",
        Min = "0",
        Max = "100"
    )]
    public int ExtraVoters { get; init; }

    [Option(
        "What a region without any of these replicas gets: nothing (unused), one non-voter, or a validation "
            + "error (refused)."
    )]
    public OtherRegionRule OtherRegions { get; init; }

    [Option(
        "Whether a follower commits an entry once it and the leader have synced it, which requires three "
            + "voting members. The most central voter leads. With 'forward', a write or a linearizable read "
            + "then takes one round trip to the nearest other member, wherever it starts."
    )]
    public bool FollowerCommit { get; init; }

    /// <summary>The number of voters without the witnesses.</summary>
    internal int ElectableCount => Regions.Sum(region => region.Voters) + ExtraVoters;

    /// <summary>The number of voters and witnesses.</summary>
    internal int VotingCount => ElectableCount + Regions.Sum(region => region.Witnesses);

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (ElectableCount == 0)
        {
            yield return ("regions", "no replica can lead: set 'voters' for a region");
        }

        string[] named = [.. Regions.Select(region => region.At).OfType<string>()];
        if (named.Where((name, index) => Array.IndexOf(named, name) < index).FirstOrDefault() is { } twice)
        {
            yield return ("regions", $"region '{twice}' is listed twice: keep one entry");
        }

        if (FollowerCommit && VotingCount != 3)
        {
            yield return (
                "follower-commit",
                $"'follower-commit' needs 3 voters and witnesses in all, not {VotingCount}: remove it"
            );
        }
    }

    internal bool IsWitness(int index) => index >= ElectableCount && index < VotingCount;

    /// <summary>Returns the priority of the replica at an index, or -1 if it should never lead.</summary>
    internal int PriorityOf(int index) =>
        index >= ElectableCount
            ? -1
            : Regions
                .SelectMany(region => Enumerable.Repeat(region.Priority, region.Voters))
                .ElementAtOrDefault(index);
}
