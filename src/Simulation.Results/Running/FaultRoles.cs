namespace Simulation.Results.Running;

/// <summary>What a fault hit, in terms of the roles that replicas and clients had when it started.</summary>
/// <param name="Components">The components that it hit or split.</param>
/// <param name="Workloads">The workloads.</param>
internal sealed record FaultRoles(
    IReadOnlyList<ComponentRoles> Components,
    IReadOnlyList<WorkloadRoles> Workloads
)
{
    /// <summary>The replicated coordinators that it hit or split, each under the name of its component.</summary>
    public IReadOnlyList<ComponentRoles> Coordinators { get; init; } = [];

    /// <summary>Whether a crash of stored data loses unsynced writes. Null for any other fault.</summary>
    public bool? LosesUnsynced { get; init; }

    /// <summary>Whether the scenario leaves <see cref="LosesUnsynced"/> at its default.</summary>
    public bool IsDefaultCrash { get; init; }
}

/// <summary>What a fault did to the replicas of one component.</summary>
/// <param name="Name">The component's name.</param>
/// <param name="Shards">The number of replica groups, which is 1 without sharding.</param>
/// <param name="Replicas">The number of replicas in all groups.</param>
internal sealed record ComponentRoles(string Name, int Shards, int Replicas)
{
    public int HitReplicas { get; init; }

    /// <summary>The number of groups in which a replica is hit.</summary>
    public int HitShards { get; init; }

    /// <summary>The number of groups in which every replica is hit.</summary>
    public int LostShards { get; init; }

    /// <summary>The number of other groups that have too few voters left for their quorum.</summary>
    public int ShardsWithoutQuorum { get; init; }

    /// <summary>The number of leaders of its groups or partitions.</summary>
    public int Leaders { get; init; }

    public int HitLeaders { get; init; }

    /// <summary>The number of leaders that are cut off from some replica or voter of their group.</summary>
    public int SplitLeaders { get; init; }

    /// <summary>The number of <see cref="SplitLeaders"/> that reach no majority.</summary>
    public int MinorityLeaders { get; init; }

    /// <summary>The number of <see cref="MinorityLeaders"/> that reach exactly half of the voters.</summary>
    public int TiedLeaders { get; init; }

    /// <summary>The number of nodes that hold no replica and vote on a failover.</summary>
    public int Voters { get; init; }

    public int HitVoters { get; init; }

    /// <summary>
    /// The nodes of the standbys that its primaries had chosen to wait for. Empty if there is no choice.
    /// </summary>
    public IReadOnlyList<string> SynchronousStandbys { get; init; } = [];

    /// <summary>
    /// The nodes of the equally good successors of which a failover took the first. Empty without a tie.
    /// </summary>
    public IReadOnlyList<string> TiedSuccessors { get; init; } = [];

    /// <summary>The nodes of an arbiter, with or without a replica, and how many are hit. Zeros without one.</summary>
    public (int Hit, int All) Arbiter { get; init; }

    /// <summary>Whether the quorum of some group is not a majority, as with a write to all replicas.</summary>
    public bool HasOtherQuorum { get; init; }

    /// <summary>The number of partition leaders that are cut off from all their followers.</summary>
    public int IsolatedLeaders { get; init; }

    /// <summary>Whether the fault names some shards, and hits others because they share nodes.</summary>
    public bool HitsUnnamedShards { get; init; }
}

/// <summary>What a fault did to the clients of one workload.</summary>
/// <param name="Name">The workload's name.</param>
/// <param name="Clients">The number of clients.</param>
internal sealed record WorkloadRoles(string Name, int Clients)
{
    /// <summary>The number of clients whose own node is hit.</summary>
    public int HitClients { get; init; }

    /// <summary>
    /// The number of other clients that stayed with a replica that the fault hits or cuts off. Null if no client stays
    /// with a replica that any other could replace.
    /// </summary>
    public int? ClientsLosingReplica { get; init; }

    /// <summary>Whether the replicas that the clients stay with are routers in front of shards.</summary>
    public bool UsesRouters { get; init; }

    /// <summary>Whether the fault cuts links between servers, and none of a client.</summary>
    public bool ReachesEveryNode { get; init; }

    /// <summary>The keys that have a copy on a hit replica. Null unless each replica has only some keys.</summary>
    public KeyShare? Keys { get; init; }
}

/// <summary>A part of a workload's keys.</summary>
/// <param name="Hit">The number of examined keys that the fault hits.</param>
/// <param name="Examined">The number of examined keys, which are evenly spaced if there are many.</param>
/// <param name="Total">The number of keys.</param>
internal readonly record struct KeyShare(int Hit, int Examined, int Total);
