using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.StorageEngines;

/// <summary>The data structure in which a database stores its rows and indexes.</summary>
internal enum StorageEngineKind
{
    /// <summary>A table with B-tree indexes, whose pages are updated in place, as in PostgreSQL.</summary>
    Btree,

    /// <summary>A log-structured merge tree with leveled compaction, as in RocksDB.</summary>
    Lsm,
}

/// <summary>The table, indexes and memory of a database, which determine the disk I/O of each request.</summary>
internal sealed record StorageEngineOptions : IValidatedOptions, IConditionalOptions
{
    [Option("The storage engine. Either btree, as in PostgreSQL, or lsm, as in RocksDB.")]
    public StorageEngineKind Engine { get; init; }

    [Option(
        "The size of the table without its indexes, over all shards. Each workload key stands for an equal "
            + "part of it, so 'keys.pick' determines the working set.",
        Min = "1MiB",
        Max = "262144GiB"
    )]
    public required ByteSize Data { get; init; }

    [Option(
        "The memory in which each replica of a shard caches pages, like innodb_buffer_pool_size. For "
            + "PostgreSQL, include the operating system's cache, like effective_cache_size.",
        Min = "1MiB"
    )]
    [MainFact]
    public required ByteSize Memory { get; init; }

    [Option(
        "The number of secondary indexes, all of which every write updates. The database's 'index' adds one.",
        Min = "0",
        Max = "64"
    )]
    public int Indexes { get; init; }

    [Option(
        "The size of a row on disk.",
        Min = "16B",
        Max = "16MiB",
        Default = "the largest 'value' of the workloads, or 1KiB"
    )]
    public ByteSize? RowSize { get; init; }

    [Option("The size of an index divided by the number of rows.", Min = "8B", Max = "2KiB")]
    public ByteSize IndexEntry { get; init; } = new(32);

    [Option("The reads that cost as much as a query for several rows, with or without an index.")]
    public IReadOnlyList<StorageQueryOptions> Queries { get; init; } = [];

    [Option(
        "Whether a replica's buffer pool is warm after a restart or a promotion, as if pg_prewarm had loaded it."
    )]
    [Decision(IsOfProducts = true)]
    public bool Prewarm { get; init; }

    [Option(
        "The mean time for which a changed page stays dirty in memory, like checkpoint_timeout. Further "
            + "changes in that time need no further page write.",
        Min = "1ms"
    )]
    public SimDuration Checkpoint { get; init; } = 5.Minutes;

    [Option(
        "The size of a memtable, like write_buffer_size. Level 1 is four times as large. Writes slow down "
            + "when 20 memtables wait for compaction, and stop at 36.",
        Min = "64KiB",
        Max = "64GiB"
    )]
    public ByteSize Memtable { get; init; } = new(64 << 20);

    internal bool IsLsm => Engine == StorageEngineKind.Lsm;

    /// <inheritdoc/>
    IEnumerable<OptionCondition> IConditionalOptions.Conditions =>
        [
            OptionCondition.Requires("'engine: lsm'", IsLsm, "memtable"),
            OptionCondition.Excludes("'engine: lsm'", IsLsm, "checkpoint"),
        ];

    /// <inheritdoc/>
    IEnumerable<(string Key, string Message)> IValidatedOptions.Validate()
    {
        if (RowSize?.Bytes > Data.Bytes)
        {
            yield return ("row-size", "a row is larger than the table: lower 'row-size', or raise 'data'");
        }

        if (Queries.DistinctBy(query => query.Prefix, StringComparer.Ordinal).Count() < Queries.Count)
        {
            yield return (
                "queries",
                "two queries have the same 'prefix': give each its own workload and prefix"
            );
        }
    }
}

/// <summary>A query that finds rows by something other than their key.</summary>
internal sealed record StorageQueryOptions
{
    [Option(
        "The 'keys.prefix' of the workload whose reads stand for this query. It runs on the key's shard."
    )]
    public required string Prefix { get; init; }

    [Option("The number of matching rows, which are scattered over the table.", Min = "1", Max = "10000")]
    public int Rows { get; init; } = 10;

    [Option(
        "The number of the secondary index that the query needs, from 1. If there are fewer 'indexes', the "
            + "query scans the whole table.",
        Min = "1",
        Max = "64"
    )]
    public int Index { get; init; } = 1;
}
