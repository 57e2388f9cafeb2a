using Simulation.Components.Products;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Products;

/// <summary>The commit order of each engine, as measured in results/validation/commit-order.md.</summary>
internal static class CommitOrders
{
    private static readonly ApplyWidth DefaultWidth = new(Workers: 4, "replica_parallel_workers");

    public static CommitOrder Postgres { get; } =
        new()
        {
            ShipsAfterSync = true,
            AppliesAfterSync = true,
            HasReplayDelay = true,
        };

    /// <summary>A commit syncs the redo log and then the binary log. A replica does not sync its relay log.</summary>
    public static CommitOrder MySql { get; } =
        new()
        {
            ShipsAfterSync = true,
            SyncsTwice = true,
            AcksBeforeSync = true,
            AppliesAfterSync = true,
            Width = DefaultWidth,
        };

    public static ModelSetting MySqlWorkers { get; } =
        ModelSetting.Count(
            DefaultWidth.Setting,
            $"{DefaultWidth.Workers}",
            "The number of transactions that a replica applies at once. With 0, it applies one at a time."
        ) with
        {
            Min = 0,
            Max = 1024,
        };

    /// <summary>The order with <c>appendfsync always</c>. Other settings wait for no sync.</summary>
    public static CommitOrder Redis { get; } = new() { ShipsAfterSync = true };

    /// <summary>The members sync at the same time.</summary>
    public static CommitOrder Etcd { get; } = new() { HasReplayDelay = true };

    /// <summary>Since 8.0, only a numeric write concern waits until the members have applied the write.</summary>
    /// <remarks>Source: MongoDB Manual, "Write Concern"; MongoDB's SERVER-85703.</remarks>
    public static CommitOrder MongoDb { get; } =
        Etcd with
        {
            CountsAppliedCopies = true,
            ApplyTime = (1_200.Microseconds, 3_200.Microseconds),
        };

    /// <summary>Returns MySQL's order with a component's workers, or null if no replica waits for syncs.</summary>
    public static CommitOrder? MySqlWith(ProductValues values) =>
        values.WrittenCount("replication.factor") == 1
        || values.IsSet("primary-backup.sync-interval")
        || values.Written("primary-backup.persistence") is not (null or "log")
            ? null
            : MySql with
            {
                Width = DefaultWidth with { Workers = Math.Max(1, values.Count(DefaultWidth.Setting)) },
            };
}
