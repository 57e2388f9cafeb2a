using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;

namespace Simulation.Stores.Protocols;

/// <summary>Defines a replication protocol. The defaults describe one in which every replica accepts writes.</summary>
/// <typeparam name="TSettings">The part of a store's options that the protocol reads.</typeparam>
internal abstract class ProtocolDefinition<TSettings>
{
    /// <summary>The value of <c>protocol:</c>.</summary>
    public abstract string Name { get; }

    /// <summary>A short description.</summary>
    public abstract string Summary { get; }

    /// <summary>The words that follow the name in a report, if the name says nothing about the protocol.</summary>
    internal virtual string Gloss => "";

    /// <summary>The names of the events that the replicas emit.</summary>
    public abstract IReadOnlyList<string> Events { get; }

    /// <summary>
    /// The option sections that the protocol reads. Other protocols warn that they have no effect. A nested key that
    /// one protocol lists, such as <c>raft.reads</c>, has no effect in those that list only its section.
    /// </summary>
    public abstract IReadOnlyList<string> Sections { get; }

    /// <summary>The value of <c>consistency:</c> that the protocol provides, or null.</summary>
    public virtual string? Consistency => null;

    /// <summary>The roles that the protocol's processes can have.</summary>
    public virtual IReadOnlyList<string> Roles => ["replica"];

    /// <summary>The events that mark the phases of a recovery.</summary>
    public virtual RecoveryMarks RecoveryEvents => new();

    /// <summary>Whether the protocol supports queries and migrating data to other stores through its log.</summary>
    public virtual bool SupportsMigration => false;

    /// <summary>Describes the setting that starts the leaders in a region, or returns null if none does.</summary>
    public virtual string? LeaderSetting(string region) => null;

    /// <summary>Whether one replica may answer a request that was sent to another.</summary>
    public virtual bool RepliesFromAnyReplica => false;

    /// <summary>Returns whether any replica takes a request, instead of redirecting it to a leader.</summary>
    public virtual bool IsServedByAnyReplica(TSettings settings, RequestType request) => true;

    /// <summary>Deploys the replicas.</summary>
    public abstract IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, TSettings settings);

    /// <summary>Returns what one replica group can do with the given settings.</summary>
    public virtual StoreAbilities Abilities(TSettings settings) => StoreAbilities.None;

    /// <summary>Returns those of its <see cref="Roles"/> and <see cref="Events"/> that the settings rule out.</summary>
    public virtual IEnumerable<string> AbsentNames(TSettings settings) => [];

    /// <summary>Returns whether the protocol supports an operation.</summary>
    public virtual bool Supports(TSettings settings, KvFunction function) =>
        KvFunctions.IsOfRegister(function);

    /// <summary>Returns the name and any setting that some operations need, or null if they are unsupported.</summary>
    public virtual string? DescribeSupport(TSettings defaults, IReadOnlyList<KvFunction> functions) =>
        functions.All(function => Supports(defaults, function)) ? Name : null;

    /// <summary>Returns the replica groups that the protocol forms on the nodes of one store or shard.</summary>
    public virtual IEnumerable<ReplicaGroup> Groups(
        TSettings settings,
        IReadOnlyList<Node> nodes,
        PlacementOptions placement
    ) => [new(nodes)];

    /// <summary>Adjusts what <c>placement</c> applies to. The need's only count is the replication factor.</summary>
    public virtual PlacementNeed AdjustPlacement(TSettings settings, PlacementNeed need) => need;

    /// <summary>Checks a replica group against its nodes. Returns null if they fit.</summary>
    public virtual TopologyProblem? CheckTopology(TSettings settings, GroupTopology topology) => null;

    /// <summary>Returns the values of <see cref="KvRequest.Consistency"/> that the replicas honour.</summary>
    public virtual ConsistencyOffer Offer(TSettings settings, GroupTopology topology) =>
        ConsistencyOffer.None;

    /// <summary>Returns what one replica group guarantees to a caller, or null if that is unknown.</summary>
    public virtual Assurance? Assures(TSettings settings, RequestConsistency? requested) =>
        Consistency is null ? new([], null) : new([Consistency], null);

    /// <summary>Returns the conditions under which keys of the protocol's sections have an effect.</summary>
    /// <param name="written">The settings as the scenario gives them.</param>
    /// <param name="effective">The settings after shorthands are applied.</param>
    public virtual IEnumerable<OptionCondition> Conditions(TSettings written, TSettings effective) => [];
}
