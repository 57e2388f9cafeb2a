using Simulation.Components.Products;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores.Products;

/// <summary>The generic keys that several products read or write.</summary>
internal static class StoreKeys
{
    /// <summary>Returns the defaults of a managed service, which starts with one partition and splits slowly.</summary>
    public static (string, string)[] ManagedPartitions(ProductValues values) =>
        values.IsSet("partition.automatic") && values.Written("partition.automatic") is null
            ? [("partition.slots", "1"), ("partition.automatic.check-every", "2m")]
            : [];

    /// <summary>The kinds of a SQL database, which runs transactions unless it is a kv-store.</summary>
    public static IReadOnlyList<string> SqlKinds { get; } = ["database", "kv-store"];

    /// <summary>The connection limit of PostgreSQL and MySQL.</summary>
    public static ModelSetting MaxConnections { get; } =
        ModelSetting.Count(
            "max_connections",
            "0",
            "The number of requests that a server with 'cpu' runs or queues. It refuses further ones. With 0, "
                + "they wait, as they do in an application's pool."
        );

    /// <summary>Returns the value of <see cref="MaxConnections"/>, or null if it limits nothing.</summary>
    public static int? ConnectionLimit(this ProductValues values) =>
        values.IsSet("cpu") && values.Count(MaxConnections.Name) is > 0 and int count ? count : null;

    /// <summary>Returns the replication mode that the component's generic keys select, or null.</summary>
    public static ReplicationMode? WrittenMode(this ProductValues values) =>
        ParseMode(values.Written("replication.mode")) ?? ParseMode(values.Written("primary-backup.mode"));

    /// <summary>Returns the keys that give a database PostgreSQL's default isolation level.</summary>
    public static (string, string)[] PostgresKeys(this ProductValues values) =>
        values.TransactionKeys(StoreTransactions.PostgreSql);

    /// <summary>Returns the keys that make an unsharded database run transactions with deadlock detection.</summary>
    public static (string, string)[] TransactionKeys(this ProductValues values, TransactionRules rules) =>
        values.Kind == "database"
        && values.Written("isolation") != "none"
        && (values.Written("shards") ?? "1") == "1"
            ? [("isolation", rules.Levels[0].Name), ("deadlock", "detect")]
            : [];

    /// <summary>Returns whether the component is a database whose transactions are not turned off.</summary>
    public static bool RunsTransactions(this ProductValues values) =>
        values.Kind == "database" && values.Written("isolation") != "none";

    /// <summary>Returns whether transactions pass through routers even if there is only one shard.</summary>
    public static bool PartitionsTransactions(this ProductValues values) =>
        values.RunsTransactions() && values.Written("partition.by") is not (null or "hash" or "off");

    /// <summary>Returns the error for an isolation level that the product lacks, or nothing.</summary>
    public static IEnumerable<(string Key, string Message)> CheckIsolation(
        this ProductValues values,
        TransactionRules rules
    ) =>
        values.Written("isolation") is not { } level || level == "none" ? []
        : values.Kind != "database"
            ? [("isolation", "only a database runs transactions: write 'kind: database'")]
        : rules.Find(level) is not null ? []
        : [("isolation", $"'isolation: {level}' is not offered: use {rules.Choices}")];

    /// <summary>Returns the key that makes clients of one replica set reach its primary without a proxy.</summary>
    public static (string, string)[] DirectRoutingKey(this ProductValues values) =>
        values.Kind == "database"
        && values.Written("isolation") is null or "none" or "off"
        && values.Written("shards") is null or "1"
        && !values.IsSet("primary")
            ? [("routing", "any-node")]
            : [];

    /// <summary>Returns the key that fixes the number of replicas, unless 'replicas' lists them.</summary>
    public static (string, string)[] FactorKey(this ProductValues values, int replicas) =>
        values.IsSet("primary") || values.IsSet("primary-backup.remote")
            ? []
            : [("replication.factor", $"{replicas}")];

    /// <summary>Returns the error for a number of replicas that the product does not offer, or nothing.</summary>
    public static IEnumerable<(string Key, string Message)> CheckReplicas(
        this ProductValues values,
        int min,
        int max,
        string reason
    )
    {
        (string key, int? count) = values.IsSet("replicas")
            ? ("replicas", values.WrittenList("replicas").Count + 1)
            : ("replication.factor", values.WrittenCount("replication.factor"));
        return count < min || count > max ? [(key, reason)] : [];
    }

    /// <summary>Returns the members for a setting in which the lowest number is promoted first.</summary>
    /// <param name="ranks">The number of each location, or null if its replicas are never promoted.</param>
    /// <param name="usual">The number of the other replicas.</param>
    public static MemberOptions[] LowestFirst(IEnumerable<(string Place, int? Rank)> ranks, int usual)
    {
        (string Place, int? Rank)[] all = [.. ranks.OrderBy(one => one.Rank is not null)];
        int PriorityOf(int? rank) =>
            all.Select(one => one.Rank).Append(usual).Distinct().Count(other => other >= rank);

        IEnumerable<MemberOptions> members = all.Select(one => new MemberOptions
        {
            At = one.Place,
            Priority = PriorityOf(one.Rank),
        });
        return PriorityOf(usual) == 1
            ? [.. members]
            : [.. members, new MemberOptions { Priority = PriorityOf(usual) }];
    }

    private static ReplicationMode? ParseMode(string? text) =>
        text switch
        {
            "async" => ReplicationMode.Async,
            "semi-sync" => ReplicationMode.SemiSync,
            "sync" => ReplicationMode.Sync,
            "majority" => ReplicationMode.Majority,
            _ => null,
        };
}
