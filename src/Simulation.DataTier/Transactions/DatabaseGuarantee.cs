using Simulation.Components.Stores.Levels;
using Simulation.DataTier.Sharding;
using Simulation.Kernel.Topologies;

namespace Simulation.DataTier.Transactions;

/// <summary>Names the consistency model that a database provides, which may differ from its level's name.</summary>
internal static class DatabaseGuarantee
{
    /// <summary>Returns the model for valid options, or an empty string without transactions.</summary>
    public static string Of(DatabaseOptions options)
    {
        if (options.Isolation is null)
        {
            return "";
        }

        // Primary-backup shards share no snapshot, and a best-effort commit is not atomic.
        bool isFractured =
            options.Plan.SpansPrimaries
            && options is { Commit: CommitProtocol.BestEffort } or { Level.Reads: ReadRule.Snapshot };
        return options.Level switch
        {
            { Reads: ReadRule.Uncommitted } => options.Isolation,
            var level when level.AllowsLostUpdates || isFractured => "read-committed",
            { Name: "repeatable-read", Reads: ReadRule.Snapshot } => "snapshot-isolation",
            { Name: "serializable" } when options.IsSpanner => "strict-serializable",
            _ => options.Isolation,
        };
    }

    /// <summary>Returns what holds under crashes and partitions too, or null if that is unknown.</summary>
    public static Assurance? Assures(DatabaseOptions options, RequestConsistency? requested)
    {
        DatabasePlan plan = options.Plan;
        if (options.Planted != PlantedDatabaseBug.None || plan.Store.Assures(requested) is not { } group)
        {
            return null;
        }

        if (options.Isolation is not null)
        {
            // A failover to a standby can roll back commits, and a stale read is outside its transaction's level.
            bool isIsolated = plan.Shape == DatabaseShape.RaftTransactions && requested is null;
            return group with { Models = isIsolated ? [Of(options)] : [] };
        }

        return options.Shards == 1
            ? group
            : group with
            {
                Models = [.. group.Models.SelectMany(AcrossShards)],
            };
    }

    /// <summary>Returns what remains of a model if each shard has its own order. That is all about one key.</summary>
    private static string[] AcrossShards(string model) =>
        model switch
        {
            "linearizable" or "eventual" => [model],
            "sequential" or "causal" or "session" => ["read-your-writes", "monotonic-reads"],
            "consistent-prefix" => ["monotonic-reads"],
            _ => [],
        };
}
