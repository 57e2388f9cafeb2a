using Simulation.Components.Products;

namespace Simulation.Stores.Products;

/// <summary>The values of <c>product:</c> for stores and databases.</summary>
internal static class StoreModels
{
    /// <summary>Enumerates the products. They are built on first use, so that start-up does not pay for them.</summary>
    public static IEnumerable<ProductModel> All()
    {
        yield return Patroni.Model;
        yield return AmazonDatabases.MultiAz;
        yield return AmazonDatabases.MultiAzCluster;
        yield return AmazonDatabases.Aurora;
        yield return AuroraGlobal.Model;
        yield return CosmosDb.Model;
        yield return MySqlOrchestrator.Model;
        yield return Vitess.Model;
        yield return Citus.Model;
        yield return RedisSentinel.Model;
        yield return RedisCluster.Model;
        yield return MongoDb.Model;
        yield return Etcd.Model;
        yield return CockroachDb.Model;
        yield return Spanner.Model;
        yield return DynamoDb.Model;
        yield return Cassandra.Model;
        yield return KubernetesEviction.Model;
    }
}
