using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Stores.Protocols;
using static Simulation.Components.OptionCondition;

namespace Simulation.Stores.Raft;

/// <summary>A protocol that writes through a Raft log.</summary>
internal abstract class RaftLogProtocol<TSettings> : ProtocolDefinition<TSettings>
{
    public override IReadOnlyList<string> Events => RaftStore.Announcements;

    public override IReadOnlyList<string> Sections => ["raft"];

    public override IReadOnlyList<string> Roles => [RaftStore.LeaderRole, RaftStore.ReplicaRole];

    public override RecoveryMarks RecoveryEvents => RaftStore.Recovery;

    public override StoreAbilities Abilities(TSettings settings) =>
        StoreAbilities.Handover
        | StoreAbilities.ForcedPromotion
        | StoreAbilities.MemberChanges
        | StoreAbilities.Queries
        | StoreAbilities.ChangeCapture
        | StoreAbilities.AsyncIndex;

    public override bool Supports(TSettings settings, KvFunction function) =>
        KvFunctions.IsOfOneRow(function);

    public override bool IsServedByAnyReplica(TSettings settings, RequestType request) =>
        request.IsRead && request.Consistency?.From != ReadFrom.Primary;

    public override IEnumerable<ReplicaGroup> Groups(
        TSettings settings,
        IReadOnlyList<Node> nodes,
        PlacementOptions placement
    ) => [ReplicaGroup.WithMajority(nodes)];

    /// <summary>Warns about a group of two. A single replica gets no warning.</summary>
    public override TopologyProblem? CheckTopology(TSettings settings, GroupTopology topology) =>
        topology.Replicas == 2
            ? GroupTopology.Fragile(
                ["replication", "factor"],
                "a majority of 2 replicas is both",
                "use 3 replicas"
            )
            : null;
}

/// <summary>Defines <c>protocol: raft</c>.</summary>
internal sealed class RaftProtocol : RaftLogProtocol<RaftOptions>
{
    public const string ProtocolName = "raft";

    public override string Name => ProtocolName;

    public override string Summary => "Consensus on a replicated log, with leader election and snapshots.";

    public override IReadOnlyList<string> Sections =>
        ["raft", "raft.reads", "raft.clock-error-max", "raft.closed-timestamp-lag"];

    public override string Consistency => "linearizable";

    public override bool SupportsMigration => true;

    public override string LeaderSetting(string region) =>
        $"a 'priority' for {region} in 'raft.layout.regions'";

    public override StoreAbilities Abilities(RaftOptions settings) =>
        settings.Layout is null
            ? base.Abilities(settings)
            : base.Abilities(settings) & ~StoreAbilities.MemberChanges;

    public override IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, RaftOptions settings)
    {
        foreach (RaftRegionOptions region in settings.Layout?.Regions ?? [])
        {
            if (region is { At: { } name, Voters: 0, NonVoters: 0 })
            {
                HomeRegion.Exclude(deployment.World, deployment.Component ?? deployment.Name, name);
            }
        }

        return RaftStore.Deploy(
            deployment,
            deployment.KeyRules.SpreadsWeakReads ? settings.BehindRouter() : settings
        );
    }

    public override bool IsServedByAnyReplica(RaftOptions settings, RequestType request)
    {
        bool followersRead =
            settings is { Reads: not (RaftReads.ReadIndex or RaftReads.Lease) } or { FollowersCommit: true }
            || request.Consistency
                is { From: not null }
                    or { MaxStaleness: not null }
                    or { ReadLevel.Kind: not LevelKind.Linearizable };
        return settings.Forward || (followersRead && base.IsServedByAnyReplica(settings, request));
    }

    public override IEnumerable<ReplicaGroup> Groups(
        RaftOptions settings,
        IReadOnlyList<Node> nodes,
        PlacementOptions placement
    ) => [RaftLayout.GroupOf(settings.Layout, nodes)];

    public override PlacementNeed AdjustPlacement(RaftOptions settings, PlacementNeed need) =>
        settings.Layout is { } layout
            ? need with
            {
                Unused = RaftLayout.ChoosesNodes,
                CountCopies = _ => layout.ElectableCount,
            }
            : need;

    public override TopologyProblem? CheckTopology(RaftOptions settings, GroupTopology topology) =>
        settings.Layout?.Check(topology.Nodes, settings.ProductName)
        ?? base.CheckTopology(
            settings,
            topology with
            {
                Replicas = settings.Layout?.VotingCount ?? topology.Replicas,
            }
        );

    public override Assurance? Assures(RaftOptions settings, RequestConsistency? requested)
    {
        string[] models = (requested, settings.Reads) switch
        {
            ({ MaxStaleness: not null }, _) => [],
            ({ ReadLevel.Kind: LevelKind.Linearizable }, _) => [Consistency],
            ({ ReadLevel.Kind: LevelKind.Session }, _) or (null or { ReadLevel: null }, RaftReads.Session) =>
            [
                "sequential",
            ],
            ({ ReadLevel.Kind: LevelKind.ConsistentPrefix }, _)
            or (null or { ReadLevel: null }, RaftReads.Prefix) => ["consistent-prefix"],
            ({ ReadLevel: not null }, _) or (_, RaftReads.Local) => [],
            _ => [Consistency],
        };
        return new(models, CanLoseAcknowledgedWrites: false);
    }

    public override ConsistencyOffer Offer(RaftOptions settings, GroupTopology topology) =>
        new()
        {
            Sources =
                (settings.Layout?.ReaderCount(topology.Nodes) ?? topology.Replicas) > 1
                    ? [ReadFrom.Primary, ReadFrom.Replica, ReadFrom.Nearest]
                    : [ReadFrom.Primary, ReadFrom.Nearest],
            ReadLevels = ["local", "consistent-prefix", "session", "linearizable"],

            // The leader cannot bound the staleness if a follower may commit before it does.
            HasMaxStaleness = !settings.FollowersCommit,
            Check = requested =>
                requested is { MaxStaleness: not null, ReadLevel.Kind: LevelKind.Linearizable }
                    ? (
                        "reads.max-staleness",
                        "a linearizable read is never stale: remove 'max-staleness' or 'level'"
                    )
                    : null,
        };

    public override IEnumerable<OptionCondition> Conditions(RaftOptions written, RaftOptions effective) =>
        [
            Requires("'reads: lease'", effective.UsesLease, "raft.clock-error-max"),
            Excludes("'follower-commit'", effective.FollowersCommit, "raft.closed-timestamp-lag"),
            RaftLayout.FactorCondition(effective),
        ];
}
