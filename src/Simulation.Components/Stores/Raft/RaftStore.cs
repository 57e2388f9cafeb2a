using Simulation.Components.Stores.FollowerReads;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Stores.Raft;

/// <summary>A key-value store replicated with Raft. It is linearizable, and available while a majority is.</summary>
/// <remarks>
/// Source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX ATC 2014; Ongaro,
/// "Consensus: Bridging Theory and Practice", Stanford 2014.
/// </remarks>
internal static class RaftStore
{
    /// <summary>The role of the leader. More than one replica may briefly have it.</summary>
    public const string LeaderRole = "leader";

    /// <summary>The role of the other members.</summary>
    public const string ReplicaRole = "replica";

    /// <summary>The event for a replica becoming leader. The detail is its term.</summary>
    public const string LeaderElected = "leader-elected";

    /// <summary>The event for a running leader stepping down. The detail is its current term.</summary>
    public const string LeaderSteppedDown = "leader-stepped-down";

    /// <summary>
    /// The event for a replica taking a snapshot and compacting its log. The detail is the snapshot's last entry.
    /// </summary>
    public const string SnapshotTaken = "snapshot-taken";

    /// <summary>
    /// The event for a replica installing the leader's snapshot. The detail is the snapshot's last entry.
    /// </summary>
    public const string SnapshotInstalled = "snapshot-installed";

    /// <summary>
    /// The event for a replica becoming leader through a leadership transfer. The detail is its term.
    /// </summary>
    public const string LeadershipTransferred = "leadership-transferred";

    /// <summary>
    /// The event for a replica truncating a corrupt log at startup. The detail is the number of entries removed.
    /// </summary>
    public const string DamageFound = "damage-found";

    /// <summary>The event for a replica having recovered its lost entries from the leader.</summary>
    public const string DamageRepaired = "damage-repaired";

    /// <summary>
    /// The event for a replica applying a membership change. The detail lists the nodes of the voters.
    /// </summary>
    public const string MembersChanged = "members-changed";

    /// <summary>The events that mark recovery phases.</summary>
    public static RecoveryMarks Recovery { get; } = new() { Decided = [LeaderElected] };

    /// <summary>The names of all events that replicas emit.</summary>
    public static IReadOnlyList<string> Announcements { get; } =
    [
        LeaderElected,
        LeaderSteppedDown,
        SnapshotTaken,
        SnapshotInstalled,
        LeadershipTransferred,
        DamageFound,
        DamageRepaired,
        MembersChanged,
    ];

    /// <summary>
    /// Deploys a group with one replica on each node. A replica accepts a <see cref="KvRequest"/> and may answer
    /// with a <see cref="KvReply"/>. A follower redirects to the leader that it knows. Replicas also accept
    /// <see cref="TransferLeadership"/> and <see cref="ChangeMembers"/>.
    /// </summary>
    /// <param name="deployment">The deployment, with at least one node.</param>
    /// <param name="options">Valid Raft options.</param>
    /// <param name="bound">The staleness bounds for follower reads, or null to disable them.</param>
    /// <returns>The replicas, in node order. The list grows when an operator adds a replica.</returns>
    public static IReadOnlyList<ProcessRef> Deploy(
        StoreDeployment deployment,
        RaftOptions options,
        BoundedStalenessOptions? bound = null
    )
    {
        var truths = new List<ReplicaTruth>();
        var group = new RaftGroup(deployment, (place, group) =>
        {
            while (truths.Count <= place)
            {
                Node node = group.Replicas[truths.Count].Node;
                truths.Add(new ReplicaTruth(deployment.Truth, deployment.World, node, deployment.Ownership));
            }

            return new RaftReplica(place, group, options, truths[place], bound);
        }) { CanChange = bound is null && options.Layout is null };
        if (options.Rules?.Link is { } link)
        {
            ServerLinks.Register(deployment.World, PeerLinks.Among(link, group.Replicas));
        }

        return group.Replicas;
    }
}

/// <summary>Asks the leader to transfer leadership to a follower. Other replicas ignore it.</summary>
/// <param name="Target">The follower's zero-based index in the group.</param>
/// <remarks>Source: Ongaro 2014 (thesis), section 3.10.</remarks>
internal sealed record TransferLeadership(int Target);
