using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Products;

/// <summary>How each product runs operations on single keys.</summary>
internal static class StoreKeyRules
{
    /// <summary>The setting that lets the clients of a product with regional endpoints leave their region.</summary>
    public static ModelSetting DcFailover { get; } =
        ModelSetting.Flag(
            "dc-failover",
            "false",
            "Whether an application switches to another region's endpoint when its own does not serve it."
        );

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
            SpreadsWeakReads = true,
        };

    /// <summary>
    /// Only transactional shards use the interval, because they have no lessor. The Go client balances by round robin,
    /// and keeps a member that is cut off from the others ("etcd client design", clientv3-grpc1.23).
    /// </summary>
    public static KeyRules Etcd { get; } =
        new()
        {
            Expiry = KeyExpiry.Lease,
            ExpiryInterval = 500.Milliseconds,
            ExpirySource = "etcd, server/lease/lessor.go",
            RotatesCalls = true,
        };

    /// <summary>
    /// Source: MongoDB Manual, "Default MongoDB Read Concerns/Write Concerns" and "Retryable Writes".
    /// </summary>
    public static KeyRules MongoDb { get; } =
        new()
        {
            Expiry = KeyExpiry.Background,
            ExpiryInterval = 60.Seconds,
            ExpirySource = "MongoDB Manual, \"TTL Indexes\"",
            DefaultReadLevel = LevelKind.Count,
            RecognizesRetries = true,
            DrawsSecondaries = true,
            RemembersPrimary = true,
        };

    public static KeyRules Redis { get; } =
        new()
        {
            Expiry = KeyExpiry.Exact,
            ExpirySource = "Redis documentation, EXPIRE",
            RemembersPrimary = true,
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
