using Simulation.Components.Products;

namespace Simulation.Catalogue.Products;

/// <summary>The real products whose setting names scenarios and <c>simlab explain</c> understand.</summary>
internal static class ProductCatalog
{
    /// <summary>
    /// Enumerates the products. The tables are built on first use, so that start-up does not pay for them.
    /// </summary>
    public static IEnumerable<Product> All()
    {
        yield return BrokerProducts.Kafka;
        yield return BrokerProducts.RabbitMq;
        yield return EventStoreProducts.Kurrent;
        yield return ClusterProducts.Kubernetes;
        yield return PlatformProducts.Prometheus;
        yield return PlatformProducts.Argo;
        yield return InferenceProducts.Mlflow;
        yield return PlatformProducts.Flink;
        yield return InferenceProducts.Triton;
        yield return WorkflowProducts.Kubeflow;
        yield return MeshProducts.Istio;
        yield return MeshProducts.Envoy;
        yield return MeshProducts.Linkerd;
        yield return MeshProducts.HaProxy;
        yield return EdgeProducts.Route53;
        yield return EdgeProducts.Memcached;
        yield return ClientProducts.Grpc;
        yield return ClientProducts.Polly;
        yield return StoreProducts.PostgreSql;
        yield return StoreProducts.Redis;
        yield return StoreProducts.MySql;
        yield return StoreProducts.Etcd;
        yield return StoreProducts.MongoDb;
        yield return StoreProducts.Cassandra;
    }
}
