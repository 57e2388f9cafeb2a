namespace Simulation.Results.Running;

/// <summary>Where one kind of a component's replicas was at the start of a run.</summary>
public sealed record PlacementOutcome
{
    /// <summary>The component's name.</summary>
    public required string Component { get; init; }

    /// <summary>What one replica group is, as a singular noun such as <c>shard</c> or <c>partition</c>.</summary>
    public required string Unit { get; init; }

    /// <summary>The number of replica groups.</summary>
    public required int Groups { get; init; }

    /// <summary>The number of replicas in the largest group.</summary>
    public required int Replicas { get; init; }

    /// <summary>The number of nodes that hold a replica.</summary>
    public int NodeCount { get; init; }

    /// <summary>
    /// The failure domains that hold a replica or a vote: first clouds, then regions, then zones. A domain with the
    /// same nodes as a wider one is left out.
    /// </summary>
    public required IReadOnlyList<DomainOutcome> Domains { get; init; }

    /// <summary>The node names of the first groups, by group number. Empty for the key ranges of a hash ring.</summary>
    public required IReadOnlyList<IReadOnlyList<string>> Nodes { get; init; }
}

/// <summary>What one failure domain holds, and what its loss would remove.</summary>
/// <param name="Level"><c>cloud</c>, <c>region</c> or <c>zone</c>.</param>
/// <param name="Name">The domain's name. A zone is named <c>region/zone</c>.</param>
/// <param name="Replicas">The number of replicas in the domain, over all groups.</param>
/// <param name="QuorumsLost">The number of groups that would keep a replica but lose their quorum.</param>
/// <param name="GroupsLost">The number of groups that would lose every replica.</param>
public sealed record DomainOutcome(string Level, string Name, int Replicas, int QuorumsLost, int GroupsLost)
{
    /// <summary>Whether the loss of a narrower domain inside this one has the same effect.</summary>
    public bool IsImplied { get; init; }

    /// <summary>The number of nodes in the domain that hold a replica.</summary>
    public int NodeCount { get; init; }

    /// <summary>The number of groups that would keep a replica, but stop writes for <c>ack-across</c>.</summary>
    public int WritesStopped { get; init; }

    /// <summary>The indexes of the first few groups that would lose their quorum.</summary>
    public IReadOnlyList<int> FirstQuorumsLost { get; init; } = [];

    /// <summary>The lowest numbers of the groups counted in <see cref="GroupsLost"/>.</summary>
    public IReadOnlyList<int> FirstGroupsLost { get; init; } = [];

    /// <summary>The lowest numbers of the groups counted in <see cref="WritesStopped"/>.</summary>
    public IReadOnlyList<int> FirstWritesStopped { get; init; } = [];
}
