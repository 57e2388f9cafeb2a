using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.FollowerReads;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Stores.Causal;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Products;

namespace Simulation.Stores;

/// <summary>The engine that a store's options select. Validation, faults and deployment all read the plan.</summary>
/// <param name="Protocol">The protocol that runs. It is Raft if the options select no known protocol.</param>
/// <param name="SelectedBy">The key that selects the protocol, or null if no key does.</param>
/// <param name="Written">The options as the user gave them.</param>
/// <param name="Settings">The options with all shorthands expanded.</param>
internal sealed record StorePlan(
    StoreProtocol Protocol,
    string? SelectedBy,
    KvStoreOptions Written,
    KvStoreOptions Settings
)
{
    /// <summary>Whether a product selects the protocol.</summary>
    public bool IsSelectedByProduct => SelectedBy == "product";

    /// <inheritdoc cref="StoreDeployment.Changes"/>
    public ChangeRetention Changes { get; init; }

    /// <summary>Whether each region has its own log.</summary>
    public bool HasRegionalLogs =>
        Settings.MultiLeader.Regional is not null && Protocol.Sections.Contains("multi-leader");

    /// <inheritdoc cref="IReplicatedOptions.GroupSettings"/>
    public GroupSettings GroupSettings =>
        new(Protocol.Name, Settings.PrimaryBackup, Settings.Quorum, Settings.Raft, Settings.MultiLeader);

    /// <summary>What one replica group can do.</summary>
    public StoreAbilities Abilities => Protocol.AbilitiesOf(Settings);

    /// <summary>Returns which replicas can serve a scan, given the component's product.</summary>
    public ScanSupport ScansOf(ChosenProduct? product) =>
        !Abilities.HasFlag(StoreAbilities.Queries) || product?.Model.Features is { HasKeyRanges: false }
            ? ScanSupport.None
        : Protocol.Name == PrimaryBackupStore.Name || product?.Model.KeyRules is { SpreadsWeakReads: true }
            ? ScanSupport.AnyReplica
        : ScanSupport.Leader;

    /// <summary>The roles and events of stores that this protocol, with its settings, does not have.</summary>
    public IEnumerable<string> AbsentNames =>
        StoreProtocol
            .All.SelectMany(other => other.Roles.Concat(other.Happenings))
            .Except(Protocol.Roles.Concat(Protocol.Happenings), StringComparer.Ordinal)
            .Concat(Protocol.AbsentNamesOf(Settings));

    /// <summary>Returns the plan, even for invalid options. <see cref="Validate"/> returns their errors.</summary>
    public static StorePlan Resolve(KvStoreOptions options)
    {
        (string? key, string? name) = Select(options);
        string? product = options.Product?.Name;
        KvStoreOptions settings = options with
        {
            Protocol = name,
            PrimaryBackup = options.Replication.ApplyTo(
                options.PrimaryBackup with
                {
                    ProductName = product ?? options.PrimaryBackup.ProductName,
                    Model = options.Product?.Model ?? options.PrimaryBackup.Model,
                    Rules = options.Product?.ProtocolRules as ServerRules ?? options.PrimaryBackup.Rules,
                }
            ),
            Raft = options.Raft with
            {
                Rules = options.Product?.ProtocolRules as RaftRules ?? options.Raft.Rules,
                ProductName = product ?? options.Raft.ProductName,
                AnnouncesCommits = options.Product?.Model.Order is not null || options.Raft.AnnouncesCommits,
                HasReplayDelay = options.Product?.Model.Order?.HasReplayDelay ?? options.Raft.HasReplayDelay,
            },
            BoundedStaleness = options.Staleness is { } limit
                ? options.BoundedStaleness with
                {
                    MaxAge = limit.Max,
                }
                : options.BoundedStaleness,
        };
        return new(StoreProtocol.Find(name ?? "") ?? StoreProtocol.All[0], key, options, settings);
    }

    /// <summary>Returns an error for each name that is set and unknown.</summary>
    public static IEnumerable<(string Key, string Message)> ValidateNames(string? protocol, string? level)
    {
        if (level is not null && ConsistencyLevel.Find(level) is null)
        {
            string instead = Spelling.Instead(level, ConsistencyLevel.All.Select(known => known.Name));
            yield return ("consistency", $"unknown consistency level '{level}': {instead}");
        }

        if (protocol is not null && StoreProtocol.Find(protocol) is null)
        {
            string instead = Spelling.Instead(protocol, StoreProtocol.All.Select(known => known.Name));
            yield return ("protocol", $"unknown protocol '{protocol}': {instead}");
        }
    }

    /// <summary>Returns whether the store supports an operation.</summary>
    public bool Serves(KvFunction function) => Protocol.Serves(Settings, function);

    /// <inheritdoc cref="StoreProtocol.IsServedByAnyReplica"/>
    public bool IsServedByAnyReplica(RequestType request) => Protocol.IsServedByAnyReplica(Settings, request);

    /// <summary>Returns what the store guarantees to a caller. A planted bug voids every guarantee.</summary>
    public Assurance? Assures(RequestConsistency? requested) =>
        Settings
            is {
                Raft.Planted: PlantedRaftBug.None,
                Causal.Planted: PlantedCausalBug.None,
                BoundedStaleness.Planted: PlantedStalenessBug.None,
            }
            ? Protocol.AssuranceOf(Settings, requested)
            : null;

    /// <summary>Throws if the selected name is unknown. Options that a program builds may skip validation.</summary>
    public void AssertKnownProtocol()
    {
        if (Settings.Protocol != Protocol.Name)
        {
            throw new InvariantViolation(
                $"unknown store protocol or level '{Settings.Protocol ?? Written.Consistency}'"
            );
        }
    }

    /// <summary>Returns the errors in the options of a <c>kv-store</c>.</summary>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        (string? protocol, string? level) = (Written.Protocol, Written.Consistency);
        if (SelectedBy is null)
        {
            yield return ("consistency", "a kv-store requires 'consistency', 'protocol' or both");
        }

        foreach ((string, string) problem in FindConflicts().Concat(ValidateNames(protocol, level)))
        {
            yield return problem;
        }

        if (
            StoreProtocol.Find(protocol ?? "") is { } named
            && ConsistencyLevel.Find(level ?? "") is { } wanted
            && named.Consistency != wanted.Name
        )
        {
            yield return (
                "protocol",
                $"protocol '{protocol}' does not provide consistency '{level}': use "
                    + string.Join(" or ", wanted.Protocols)
            );
        }
    }

    /// <summary>Returns the errors for keys that contradict the product, the mode or the conflict rule.</summary>
    public IEnumerable<(string Key, string Message)> FindConflicts()
    {
        (string? protocol, string? level) = (Written.Protocol, Written.Consistency);
        foreach (
            (string, string) problem in ProductConflicts.Validate(
                Written,
                protocol ?? DefaultProtocolOf(level)
            )
        )
        {
            yield return problem;
        }

        if (Written.Replication.FindConflict(protocol, level, Written.Product?.Name) is { } conflict)
        {
            yield return ("replication", conflict);
        }

        if (
            Written.Conflict == ConflictRule.Merge
            && (protocol ?? "crdt", level ?? "eventual") != ("crdt", "eventual")
        )
        {
            yield return (
                "conflict",
                "'conflict: merge' requires protocol 'crdt' and consistency 'eventual'"
            );
        }
    }

    /// <summary>Returns an error if the replication factor is above a quorum store's default copies.</summary>
    public IEnumerable<IgnoredOption> FindIgnoredFactor()
    {
        if (
            Settings
                is {
                    Protocol: "quorum",
                    Product: null,
                    Quorum.IsRegional: false,
                    Replication.Factor: { } factor
                }
            && factor > Settings.Quorum.Copies
        )
        {
            yield return new IgnoredOption(
                "replication.factor",
                $"'replication.factor' selects {factor} nodes, but the quorum protocol keeps each key on "
                    + $"only {Settings.Quorum.Copies} of them",
                $"write 'quorum: {{copies: {factor}}}' with its 'read-quorum' and 'write-quorum'"
            )
            {
                UnlessSet = "quorum.copies",
            };
        }
    }

    /// <summary>Returns the key with the highest precedence, and the protocol that it selects.</summary>
    private static (string? Key, string? Protocol) Select(KvStoreOptions options) =>
        options switch
        {
            { Product: { } product } => ("product", product.Protocol),
            { Replication.UsesLogShipping: true } => ("replication.mode", PrimaryBackupStore.Name),
            { Conflict: ConflictRule.Merge } => ("conflict", "crdt"),
            { Protocol: { } protocol } => ("protocol", protocol),
            { Consistency: { } level } => ("consistency", DefaultProtocolOf(level)),
            { Conflict: ConflictRule.LastWriterWins } => ("conflict", "multi-leader"),
            _ => (null, "raft"),
        };

    private static string? DefaultProtocolOf(string? level) =>
        ConsistencyLevel.Find(level ?? "")?.Protocols[0];
}
