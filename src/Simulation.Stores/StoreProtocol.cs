using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Stores.Causal;
using Simulation.Stores.Chain;
using Simulation.Stores.Crdt;
using Simulation.Stores.FollowerReads;
using Simulation.Stores.MultiLeader;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Protocols;
using Simulation.Stores.Quorum;
using Simulation.Stores.Raft;

namespace Simulation.Stores;

/// <summary>A replication protocol that a key-value store can run.</summary>
/// <param name="Name">The value of <c>protocol:</c>.</param>
/// <param name="Summary">A short description.</param>
/// <param name="Deploy">Deploys the protocol's replicas.</param>
/// <param name="Happenings">The names of the events that its replicas emit.</param>
internal sealed record StoreProtocol(
    string Name,
    string Summary,
    Func<StoreDeployment, KvStoreOptions, IReadOnlyList<ProcessRef>> Deploy,
    IReadOnlyList<string> Happenings
)
{
    /// <inheritdoc cref="ProtocolDefinition{TSettings}.Gloss"/>
    public string Gloss { get; init; } = "";

    /// <summary>All protocols, in display order. The first one that provides a level is its default.</summary>
    public static IReadOnlyList<StoreProtocol> All { get; } =
    [
        From(new RaftProtocol(), options => options.Raft),
        From(new FastReadProtocol(), options => options.Raft),
        From(new FollowerReadProtocol(), options => (options.Raft, options.BoundedStaleness)),
        From(new PrefixReadProtocol(), options => options.Raft),
        From(new ChainProtocol(isApportioned: false), options => (options.Chain, options.Raft)),
        From(new ChainProtocol(isApportioned: true), options => (options.Chain, options.Raft)),
        From(new PrimaryBackupProtocol(), options => options.PrimaryBackup),
        From(new QuorumProtocol(), options => QuorumRules.ApplyTo(options.Quorum, options.Product)),
        From(new LazyReplicationProtocol(), options => options.Causal),
        From(new BayouProtocol(), options => options.Causal),
        From(new MultiLeaderProtocol(), options => options.MultiLeader),
        From(new CrdtProtocol(), options => options.Crdt),
    ];

    /// <summary>
    /// Returns whether the protocol supports an operation with the given options. By default, only register
    /// operations are supported.
    /// </summary>
    public Func<KvStoreOptions, KvFunction, bool> Serves { get; private init; } =
        (_, function) => KvFunctions.IsOfRegister(function);

    /// <summary>The events that mark the phases of a recovery.</summary>
    public RecoveryMarks Recovery { get; private init; } = new();

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.Sections"/>
    internal IReadOnlyList<string> Sections { get; private init; } = [];

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.Consistency"/>
    internal string? Consistency { get; private init; }

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.Roles"/>
    internal IReadOnlyList<string> Roles { get; private init; } = [];

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.AbsentNames"/>
    internal Func<KvStoreOptions, IEnumerable<string>> AbsentNamesOf { get; private init; } = _ => [];

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.Abilities"/>
    internal Func<KvStoreOptions, StoreAbilities> AbilitiesOf { get; private init; } =
        _ => StoreAbilities.None;

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.SupportsMigration"/>
    internal bool SupportsMigration { get; private init; }

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.LeaderSetting"/>
    internal Func<string, string?> LeaderSettingOf { get; private init; } = _ => null;

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.RepliesFromAnyReplica"/>
    internal bool RepliesFromAnyReplica { get; private init; }

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.Groups"/>
    internal Func<IReadOnlyList<Node>, KvStoreOptions, IEnumerable<ReplicaGroup>> GroupsOf
    {
        get;
        private init;
    } = (nodes, _) => [new(nodes)];

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.AdjustPlacement"/>
    internal Func<KvStoreOptions, PlacementNeed, PlacementNeed> AdjustPlacement { get; private init; } =
        (_, need) => need;

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.CheckTopology"/>
    internal Func<KvStoreOptions, GroupTopology, TopologyProblem?> CheckTopology { get; private init; } =
        (_, _) => null;

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.Offer"/>
    internal Func<KvStoreOptions, GroupTopology, ConsistencyOffer> OfferOf { get; private init; } =
        (_, _) => ConsistencyOffer.None;

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.Assures"/>
    internal Func<KvStoreOptions, RequestConsistency?, Assurance?> AssuranceOf { get; private init; } =
        (_, _) => null;

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.Conditions"/>
    internal Func<KvStoreOptions, KvStoreOptions, IEnumerable<OptionCondition>> ConditionsOf
    {
        get;
        private init;
    } = (_, _) => [];

    /// <inheritdoc cref="ProtocolDefinition{TSettings}.IsServedByAnyReplica"/>
    internal Func<KvStoreOptions, RequestType, bool> IsServedByAnyReplica { get; private init; } =
        (_, _) => false;

    /// <summary>Whether all replicas replay one leader's log. Otherwise each is a <see cref="TableReplica"/>.</summary>
    internal bool ReplaysLeaderLog { get; private init; }

    private Func<IReadOnlyList<KvFunction>, string?> DescribeSupport { get; init; } = _ => null;

    /// <summary>The recovery events of all protocols combined.</summary>
    internal static RecoveryMarks AllRecoveryMarks { get; } =
        RecoveryMarks.Of(All.Select(protocol => protocol.Recovery));

    /// <summary>
    /// Lists the protocols that support all the given operations, or returns null if none does.
    /// </summary>
    internal static string? NamesServing(IReadOnlyList<KvFunction> functions)
    {
        string[] names = [.. All.Select(protocol => protocol.DescribeSupport(functions)).OfType<string>()];
        return names.Length == 0 ? null : $"by protocol {string.Join(", ", names)}";
    }

    /// <summary>Adds the groups of a store, or of each of its shards, to the run's placement table.</summary>
    /// <param name="unit">What one element of <paramref name="stores"/> is, such as <c>shard</c>.</param>
    /// <param name="stores">The nodes of the store or of each shard, witnesses included.</param>
    /// <param name="options">The store's resolved options.</param>
    internal void RecordPlacement(
        ComponentDeployment deployment,
        string unit,
        IReadOnlyList<IReadOnlyList<Node>> stores,
        KvStoreOptions options
    )
    {
        stores = RingResharder.Of(deployment.World, deployment.Name) is { } ring
            ? [ring.Pool.MemberNodes]
            : stores;
        bool isRing = GroupsOf(stores[0], options).Skip(1).Any();
        var arbiter = Arbiter.Of(deployment.World, deployment.Name);
        PlacedReplicas.Record(
            deployment.World,
            deployment.Name,
            isRing ? PlacedReplicas.KeyRange : unit,
            stores
                .SelectMany(nodes => GroupsOf(nodes, options))
                .Select(group =>
                    arbiter is null
                        ? group
                        : group with
                        {
                            Voters = arbiter.InitialVoters,
                            Quorum = arbiter.Majority,
                            HasArbiter = !arbiter.IsOnPrimaries,
                        }
                )
        );
    }

    /// <summary>Returns the protocol with the given name, or null if there is none.</summary>
    public static StoreProtocol? Find(string name) =>
        All.FirstOrDefault(protocol => string.Equals(protocol.Name, name, StringComparison.Ordinal));

    /// <summary>Returns the catalogue entry of a protocol, given the part of a store's options that it reads.</summary>
    private static StoreProtocol From<TSettings>(
        ProtocolDefinition<TSettings> protocol,
        Func<KvStoreOptions, TSettings> settingsOf
    ) =>
        new(
            protocol.Name,
            protocol.Summary,
            (deployment, options) => protocol.Deploy(deployment, settingsOf(options)),
            protocol.Events
        )
        {
            Gloss = protocol.Gloss,
            Sections = protocol.Sections,
            ReplaysLeaderLog = protocol is RaftLogProtocol<TSettings> or PrimaryBackupProtocol,
            Consistency = protocol.Consistency,
            Roles = protocol.Roles,
            AbsentNamesOf = options => protocol.AbsentNames(settingsOf(options)),
            Recovery = protocol.RecoveryEvents,
            AbilitiesOf = options => protocol.Abilities(settingsOf(options)),
            SupportsMigration = protocol.SupportsMigration,
            LeaderSettingOf = protocol.LeaderSetting,
            RepliesFromAnyReplica = protocol.RepliesFromAnyReplica,
            Serves = (options, function) => protocol.Supports(settingsOf(options), function),
            IsServedByAnyReplica = (options, request) =>
                protocol.IsServedByAnyReplica(settingsOf(options), request),
            DescribeSupport = functions => protocol.DescribeSupport(settingsOf(new()), functions),
            GroupsOf = (nodes, options) => protocol.Groups(settingsOf(options), nodes, options.Placement),
            AdjustPlacement = (options, need) => protocol.AdjustPlacement(settingsOf(options), need),
            CheckTopology = (options, topology) => protocol.CheckTopology(settingsOf(options), topology),
            OfferOf = (options, topology) => protocol.Offer(settingsOf(options), topology),
            AssuranceOf = (options, requested) => protocol.Assures(settingsOf(options), requested),
            ConditionsOf = (written, resolved) =>
                protocol.Conditions(settingsOf(written), settingsOf(resolved)),
        };
}
