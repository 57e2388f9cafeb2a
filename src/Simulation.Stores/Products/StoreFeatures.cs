using Simulation.Components.Products;
using Simulation.Kernel.Faults;

namespace Simulation.Stores.Products;

/// <summary>The optional features of each product.</summary>
internal static class StoreFeatures
{
    private static readonly Feature Lacking = new(FeatureSupport.Lacking);
    private static readonly Feature NotModelled = new(FeatureSupport.NotModelled);

    public static ProductFeatures Postgres { get; } =
        new("PostgreSQL, \"Logical Decoding\"")
        {
            AsyncIndex = Lacking,
            HasReplicationSlots = true,
            ReshardingRefusal = StoreMoves.NotSharded("PostgreSQL", "citus"),
        };

    /// <summary>The server in the pod is unknown.</summary>
    public static ProductFeatures Volume { get; } =
        new("Kubernetes, \"StatefulSets\"")
        {
            AsyncIndex = NotModelled,
            TransactionalIndex = NotModelled,
            HostsAnyServer = true,
        };

    public static ProductFeatures Citus { get; } =
        Postgres with
        {
            Source = "Citus, \"External Integrations\"",
            TransactionalIndex = Present("as your own lookup table"),
            Moves = StoreMoves.Citus,
            AlwaysHasRouters = true,
            ReshardingRefusal = null,
        };

    public static ProductFeatures MySql { get; } =
        new("MySQL, \"Clustered and Secondary Indexes\" and \"The Binary Log\"")
        {
            AsyncIndex = Lacking,
            ReshardingRefusal = StoreMoves.NotSharded("MySQL", "vitess"),
        };

    public static ProductFeatures Vitess { get; } =
        MySql with
        {
            Source = "Vitess, \"Vindexes\" and \"VStream\"",
            TransactionalIndex = Present("as a lookup vindex"),
            Moves = StoreMoves.Vitess,
            AlwaysHasRouters = true,
            ReshardingRefusal = null,
            AsyncIndex = NotModelled,
        };

    public static ProductFeatures CockroachDb { get; } =
        new("CockroachDB, \"Indexes\" and \"Change Data Capture Overview\"")
        {
            LocalIndex = Present("as if partitioned like its table"),
            Moves = StoreMoves.Ranges,
            AsyncIndex = Lacking,
        };

    public static ProductFeatures Spanner { get; } =
        new("Spanner, \"Secondary indexes\" and \"Change streams overview\"")
        {
            LocalIndex = Present("interleaved"),
            Moves = StoreMoves.Ranges,
            AsyncIndex = Lacking,
        };

    public static ProductFeatures MongoDb { get; } =
        new("MongoDB, \"Operational Restrictions in Sharded Clusters\" and \"Change Streams\"")
        {
            AsyncIndex = Lacking,
            TransactionalIndex = Lacking,
            ChangeLog = Present("majority only"),
            CapturesMajorityOnly = true,
            Moves = StoreMoves.MongoDb,
            HasClusterTime = true,
            ShardReplicas = 3,
        };

    public static ProductFeatures Etcd { get; } =
        new("etcd, \"etcd3 API\"")
        {
            HasKeyRanges = true,
            LocalIndex = Lacking,
            AsyncIndex = Lacking,
            TransactionalIndex = Lacking,
        };

    /// <summary>Redis keeps its data in memory, and does not keep notifications for a disconnected consumer.</summary>
    public static ProductFeatures Redis { get; } =
        new("Redis, \"Secondary indexing\" and \"Redis keyspace notifications\"")
        {
            LocalIndex = Lacking,
            AsyncIndex = Lacking,
            TransactionalIndex = Lacking,
            ChangeLog = Lacking,
            Storage = Lacking,
        };

    /// <summary>A local secondary index of DynamoDB is queried within one partition key, and keys have none.</summary>
    public static ProductFeatures DynamoDb { get; } =
        new("DynamoDB, \"Improving Data Access with Secondary Indexes\" and \"Global tables: How it works\"")
        {
            LocalIndex = NotModelled,
            TransactionalIndex = Lacking,
            ChangeLog = Present("per region"),
            ReshardingRefusal = ManagedPartitions("DynamoDB"),
            Splits = ManagedSplits.SizeAndLoad,
            ThrottlesReadsApart = true,
            HasBurstCapacity = true,
            Storage = Lacking,
        };

    public static ProductFeatures CosmosDb { get; } =
        new("Cosmos DB, \"Query an Azure Cosmos DB container\" and \"Change feed modes\"")
        {
            ChangeLog = Present("all versions and deletes"),
            ReshardingRefusal = ManagedPartitions("Cosmos DB"),
            Splits = ManagedSplits.Size,
            AsyncIndex = NotModelled,
            TransactionalIndex = Lacking,
            Storage = Lacking,
        };

    public static ProductFeatures Cassandra { get; } =
        new("Cassandra, \"Storage Engine\", \"Materialized Views\" and \"Change Data Capture\"")
        {
            LocalIndex = NotModelled,
            AsyncIndex = NotModelled,
            TransactionalIndex = Lacking,
            ChangeLog = NotModelled,
            Storage = Present("LSM"),
        };

    private static FaultShortfall ManagedPartitions(string product) =>
        new(
            $"{product} manages its partitions itself, and clients see only throttling",
            "remove the fault, and set 'capacity' and 'partition.automatic'"
        );

    private static Feature Present(string note) => new(FeatureSupport.Present, note);
}
