using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Stores.Protocols;

namespace Simulation.Stores.Chain;

/// <summary>Defines <c>protocol: chain</c>, or <c>protocol: craq</c> if reads are apportioned.</summary>
internal sealed class ChainProtocol(bool isApportioned)
    : ProtocolDefinition<(ChainOptions Chain, RaftOptions Master)>
{
    public override string Name => isApportioned ? "craq" : "chain";

    public override string Summary =>
        isApportioned
            ? "Chain replication in which every replica serves reads and queries the tail for dirty keys."
            : "Updates pass down a chain of replicas. The tail commits them and serves reads.";

    public override IReadOnlyList<string> Events => ChainStore.Happenings;

    public override IReadOnlyList<string> Sections => ["raft", "chain"];

    public override string Consistency => "linearizable";

    public override IReadOnlyList<string> Roles => ["head", "tail", "replica", "leader"];

    public override RecoveryMarks RecoveryEvents => RaftStore.Recovery;

    public override bool RepliesFromAnyReplica => true;

    public override bool IsServedByAnyReplica(
        (ChainOptions Chain, RaftOptions Master) settings,
        RequestType request
    ) => isApportioned && request.IsRead;

    public override IReadOnlyList<ProcessRef> Deploy(
        StoreDeployment deployment,
        (ChainOptions Chain, RaftOptions Master) settings
    ) => ChainStore.Deploy(deployment, settings.Chain, settings.Master, isApportioned);

    /// <summary>Returns the ability of the configuration master, which is the only group with a leader.</summary>
    public override StoreAbilities Abilities((ChainOptions Chain, RaftOptions Master) settings) =>
        StoreAbilities.ForcedPromotion;

    public override bool Supports((ChainOptions Chain, RaftOptions Master) settings, KvFunction function) =>
        KvFunctions.IsOfOneRow(function);

    /// <summary>Returns the chain, which needs a majority of its configuration master to repair itself.</summary>
    public override IEnumerable<ReplicaGroup> Groups(
        (ChainOptions Chain, RaftOptions Master) settings,
        IReadOnlyList<Node> nodes,
        PlacementOptions placement
    ) =>
        [ReplicaGroup.WithMajority(nodes, ReplicaPlacement.Choose(nodes, settings.Chain.Masters, placement))];

    public override PlacementNeed AdjustPlacement(
        (ChainOptions Chain, RaftOptions Master) settings,
        PlacementNeed need
    ) =>
        need with
        {
            Counts =
            [
                .. need.Counts,
                new("chain.masters", settings.Chain.Masters) { Within = need.Counts[0] },
            ],
            HasSeveralGroups = need.Replicas is null,
            CountCopies = nodes => Math.Min(need.CopiesOn(nodes), settings.Chain.Masters),
        };
}
