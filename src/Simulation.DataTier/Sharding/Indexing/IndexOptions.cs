using Simulation.Kernel.Options;

namespace Simulation.DataTier.Sharding.Indexing;

/// <summary>How a secondary index is partitioned.</summary>
internal enum IndexKind
{
    /// <summary>Each shard indexes its own records, so a query goes to all shards.</summary>
    Local,

    /// <summary>
    /// The index is partitioned by attribute, so a query goes to one shard and a write updates several.
    /// </summary>
    Global,
}

/// <summary>When a global index is updated.</summary>
internal enum IndexUpdate
{
    /// <summary>After the write is acknowledged, so queries may briefly miss it.</summary>
    Async,

    /// <summary>In the same transaction as the write.</summary>
    Transactional,
}

/// <summary>A secondary index on the attribute of records.</summary>
/// <remarks>Source: Kleppmann, "Designing Data-Intensive Applications", 2017, chapter 6, partitioning by document
/// and by term.</remarks>
internal sealed record IndexOptions
{
    [Option(
        "The index type. With local, each shard indexes its own records and a query goes to all "
            + "shards. With global, the index is partitioned by attribute and a query goes to one shard."
    )]
    [Decision]
    public IndexKind Kind { get; init; } = IndexKind.Local;

    [Option(
        "When a global index is updated. With async, it is updated after the write is acknowledged. "
            + "With transactional, which requires 'isolation', it is updated atomically with the write."
    )]
    [Decision]
    public IndexUpdate Update { get; init; } = IndexUpdate.Async;
}
