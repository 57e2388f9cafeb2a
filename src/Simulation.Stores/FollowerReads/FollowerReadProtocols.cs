using Simulation.Components.Stores;
using Simulation.Components.Stores.FollowerReads;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Stores.Raft;

namespace Simulation.Stores.FollowerReads;

/// <summary>Defines <c>protocol: fast-read</c>.</summary>
internal sealed class FastReadProtocol : RaftLogProtocol<RaftOptions>
{
    public override string Name => "fast-read";

    public override string Summary =>
        "Writes go through a Raft log. Any replica that has caught up with the client serves reads.";

    public override string Consistency => "sequential";

    public override IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, RaftOptions settings) =>
        FollowerReadStores.DeploySequential(deployment, settings);
}

/// <summary>Defines <c>protocol: follower-read</c>.</summary>
internal sealed class FollowerReadProtocol
    : RaftLogProtocol<(RaftOptions Raft, BoundedStalenessOptions Staleness)>
{
    public override string Name => "follower-read";

    public override string Summary =>
        "Writes go through a Raft log. Any replica within the staleness bound serves reads.";

    public override IReadOnlyList<string> Sections => ["raft", "staleness", "bounded-staleness"];

    public override string Consistency => "bounded-staleness";

    public override StoreAbilities Abilities(
        (RaftOptions Raft, BoundedStalenessOptions Staleness) settings
    ) => base.Abilities(settings) & ~StoreAbilities.MemberChanges;

    public override IReadOnlyList<ProcessRef> Deploy(
        StoreDeployment deployment,
        (RaftOptions Raft, BoundedStalenessOptions Staleness) settings
    ) => FollowerReadStores.DeployBounded(deployment, settings.Raft, settings.Staleness);
}

/// <summary>Defines <c>protocol: prefix-read</c>.</summary>
internal sealed class PrefixReadProtocol : RaftLogProtocol<RaftOptions>
{
    public override string Name => "prefix-read";

    public override string Summary =>
        "Writes go through a Raft log. Any replica serves reads from a growing prefix of it.";

    public override string Consistency => "consistent-prefix";

    public override IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, RaftOptions settings) =>
        FollowerReadStores.DeployPrefix(deployment, settings);
}
