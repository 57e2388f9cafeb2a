using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Products;

/// <summary>How each product runs operations on single keys.</summary>
internal static class StoreKeyRules
{
    private static SimDuration Day => 60.Minutes * 24;

    public static KeyRules Cassandra { get; } =
        new()
        {
            Expiry = KeyExpiry.Exact,
            ExpirySource = "Cassandra, AbstractCell.isLive",
            Endpoints = new(
                "By default, the Java driver uses only its local datacenter, so this assumes that users are redirected."
            ),
            SpreadsWeakReads = true,
        };

    public static KeyRules CockroachDb { get; } =
        new()
        {
            Expiry = KeyExpiry.Background,
            ExpiryInterval = Day,
            ExpirySource = "CockroachDB, RowLevelTTL.DeletionCronOrDefault, which is @daily",
            Locking = KeyLocking.AllWrites,
        };

    public static KeyRules CosmosDb { get; } =
        new()
        {
            Expiry = KeyExpiry.Exact,
            ExpirySource = "Azure documentation, \"Time to Live (TTL) in Azure Cosmos DB\"",
            UpdatesRestartTtl = true,
            RepeatsUpdates = true,
            SpreadsWeakReads = true,
        };

    /// <summary>AWS gives no interval, but says that items are typically deleted within two days.</summary>
    public static KeyRules DynamoDb { get; } =
        new()
        {
            Expiry = KeyExpiry.Background,
            ExpiryInterval = Day * 2,
            ExpirySource = "DynamoDB API Reference, UpdateTimeToLive; Developer Guide, global tables",
            NoExpiryWith = ("raft", "MultiRegionConsistency: STRONG"),
            Endpoints = new("A DynamoDB client uses the endpoint of one region."),
            RepeatsUpdates = true,
            SpreadsWeakReads = true,
        };

    /// <summary>Only transactional shards use the interval, because they have no lessor.</summary>
    public static KeyRules Etcd { get; } =
        new()
        {
            Expiry = KeyExpiry.Lease,
            ExpiryInterval = 500.Milliseconds,
            ExpirySource = "etcd, server/lease/lessor.go",
        };

    /// <summary>Reads are local, as in the MongoDB Manual's "Default MongoDB Read Concerns/Write Concerns".</summary>
    public static KeyRules MongoDb { get; } =
        new()
        {
            Expiry = KeyExpiry.Background,
            ExpiryInterval = 60.Seconds,
            ExpirySource = "MongoDB Manual, \"TTL Indexes\"",
            DefaultReadLevel = LevelKind.Count,
        };

    public static KeyRules Redis { get; } =
        new()
        {
            Expiry = KeyExpiry.Exact,
            ExpirySource = "Redis documentation, EXPIRE",
            RepeatsUpdates = true,
        };

    public static KeyRules Spanner { get; } =
        new()
        {
            Expiry = KeyExpiry.Background,
            ExpiryInterval = Day,
            ExpirySource = "Spanner documentation, \"Time to live (TTL) overview\"",
            Locking = KeyLocking.ReadModifyWrites,
        };

    public static KeyRules Sql { get; } =
        new()
        {
            HasAdvisoryLocks = true,
            ComparesInStatement = true,
            Locking = KeyLocking.AllWrites,
        };
}
