using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Quorum;

/// <summary>
/// A Dynamo-style store. Each key has N replicas, a write waits for W and a read for R, and any node can
/// coordinate. With R + W &gt; N and a strict quorum, every read overlaps the last acknowledged write.
/// Concurrent writes and compare-and-set (a read followed by a write) are still not linearizable. A read
/// returns the sibling with the latest timestamp, and the client's next write through the same coordinator
/// supersedes all siblings that it read. A retry through another coordinator is a separate write.
/// </summary>
/// <remarks>
/// Source: DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007, section 4;
/// Gifford, "Weighted Voting for Replicated Data", SOSP 1979.
/// </remarks>
internal static class QuorumStore
{
    /// <summary>The event emitted when a read repairs stale replicas.</summary>
    public const string ReadRepaired = "read-repair";

    /// <summary>The event emitted when hints are delivered.</summary>
    public const string HintDelivered = "hint-delivered";

    /// <summary>The event emitted when a Merkle tree comparison repairs differences.</summary>
    public const string AntiEntropyRepaired = "anti-entropy-repair";

    /// <summary>The names of the events that replicas emit.</summary>
    public static IReadOnlyList<string> Happenings { get; } =
    [ReadRepaired, HintDelivered, AntiEntropyRepaired];

    /// <summary>Deploys one replica per node.</summary>
    public static IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, QuorumOptions options)
    {
        var resharder = RingResharder.Of(deployment.World, deployment.Component ?? deployment.Name);
        RingView ring = resharder?.Ring
            ?? new(PreferenceLists.CreateInitial(deployment.Nodes, options, deployment.Placement));
        deployment.Truth.HomesOf = key =>
            [
                .. ring
                    .Current.OwnersOf(deployment.Truth.StoreKeyOf(key))
                    .Select(place => deployment.Nodes[place].Index),
            ];
        deployment.Truth.CurrentOwnersOf = resharder is null ? null : deployment.Truth.HomesOf;
        deployment.Truth.TombstoneLifetime = options.TombstonesFor;
        if (options.Legs is { } legs)
        {
            World world = deployment.World;
            world.Network.AddRule(
                new WarsLatencyRule(deployment.Name, legs, world.Random.Split($"{deployment.Name}/legs"))
            );
        }

        ShownWrites[] shown = [.. deployment.Nodes.Select(node => new ShownWrites(deployment, node))];
        var history = new UpdateHistory();
        var partial = new PartialQuorums(options, ring, deployment.Nodes);
        WeakReads.Install(deployment, partial.IsWeak);
        var driverRing = DriverRing.Install(deployment, ring, options.Rules.Driver);
        var gossip = new GossipPaths(deployment.World, node => resharder?.IsActive(node) != false);
        IReadOnlyList<ProcessRef> replicas = deployment.DeployReplicas(
            (place, peers) =>
                new QuorumReplica(options, place, peers, ring, shown[place], history)
                {
                    Resharder = resharder,
                    DriverRing = driverRing,
                    Gossip = gossip,
                    PartialQuorums = deployment.KeyRules.SpreadsWeakReads ? partial : null,
                }
        );
        resharder?.Processes = replicas;
        if (options.Rules.Link is { } link)
        {
            ServerLinks.Register(deployment.World, PeerLinks.Among(link, replicas));
        }

        foreach (ProcessRef replica in options.SyncInterval is null ? [] : replicas)
        {
            DesignLimits.AssumePower(replica);
        }

        if (options.Rules.HintFlushPeriod is not null)
        {
            ApplyBacklogs
                .Of(deployment.World)
                .Register(() => replicas.Any(one => one.CurrentProcess is QuorumReplica { HasHints: true }));
        }

        return replicas;
    }
}
