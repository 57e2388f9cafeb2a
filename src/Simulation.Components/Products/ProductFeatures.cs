using Simulation.Kernel.Faults;

namespace Simulation.Components.Products;

/// <summary>The optional features of a product. A database has those that its protocol also has.</summary>
/// <param name="Source">The documents that the entries come from.</param>
internal sealed record ProductFeatures(string Source)
{
    /// <summary>The features of a store without a product.</summary>
    public static ProductFeatures All { get; } = new("");

    public Feature LocalIndex { get; init; }

    public Feature AsyncIndex { get; init; }

    public Feature TransactionalIndex { get; init; }

    public Feature ChangeLog { get; init; }

    public Feature Storage { get; init; }

    /// <summary>Whether a change is captured only once a majority has it, so that it is never rolled back.</summary>
    public bool CapturesMajorityOnly { get; init; }

    /// <summary>Whether a consumer's position is kept apart from the log, so that a failover can lose it.</summary>
    public bool HasReplicationSlots { get; init; }

    /// <summary>How the product moves keys between shards, or null if it has no rules of its own.</summary>
    public MoveRules? Moves { get; init; }

    /// <summary>Why an operator cannot reshard the product, and what to do instead, or null.</summary>
    public FaultShortfall? ReshardingRefusal { get; init; }

    public ManagedSplits Splits { get; init; }

    /// <summary>Whether a managed partition has one quota for reads and another for writes.</summary>
    public bool ThrottlesReadsApart { get; init; }

    /// <summary>
    /// Whether the real service keeps unused capacity for a later burst. Only a table's quota models it.
    /// </summary>
    public bool HasBurstCapacity { get; init; }

    /// <summary>Whether a session carries one logical time for all shards, instead of a position in each.</summary>
    public bool HasClusterTime { get; init; }

    /// <summary>Whether the product only hosts a server, so that every generic isolation level is right.</summary>
    public bool HostsAnyServer { get; init; }

    /// <summary>Whether requests pass through routers even if there is only one shard.</summary>
    public bool AlwaysHasRouters { get; init; }

    /// <summary>The default number of replicas of a shard, for a product whose unsharded form uses all nodes.</summary>
    public int? ShardReplicas { get; init; }

    /// <summary>Whether the product reads ranges of keys in order. Default: whether it has queries.</summary>
    public bool HasKeyRanges
    {
        get => field || !Missing.HasFlag(StoreAbilities.Queries);
        init;
    }

    /// <summary>The abilities that the product's protocol may have, but the product does not.</summary>
    public StoreAbilities Missing =>
        (ChangeLog.IsPresent ? StoreAbilities.None : StoreAbilities.ChangeCapture)
        | (LocalIndex.IsPresent || AsyncIndex.IsPresent ? StoreAbilities.None : StoreAbilities.Queries);

    /// <summary>Each feature with its name.</summary>
    public IReadOnlyList<(string Name, Feature Feature)> Entries =>
        [
            ("local index", LocalIndex),
            ("async global index", AsyncIndex),
            ("transactional global index", TransactionalIndex),
            ("change-log", ChangeLog),
            ("storage", Storage),
        ];
}

/// <summary>What makes a managed service split a partition.</summary>
internal enum ManagedSplits
{
    /// <summary>The product is not such a service.</summary>
    None,
    Size,
    SizeAndLoad,
}

/// <summary>Whether a product has a feature, and whether it is modelled.</summary>
internal enum FeatureSupport
{
    Present,
    Lacking,
    NotModelled,
}

/// <summary>A feature of one product. The default is a feature that works like the generic one.</summary>
/// <param name="Note">A few words on how the product's feature differs, or null.</param>
internal readonly record struct Feature(FeatureSupport Support, string? Note = null)
{
    public bool IsPresent => Support == FeatureSupport.Present;

    public override string ToString() =>
        Support switch
        {
            FeatureSupport.Present => Note ?? "yes",
            FeatureSupport.Lacking => "no",
            _ => "not modelled",
        };
}
