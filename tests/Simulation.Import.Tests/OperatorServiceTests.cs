using Simulation.Import.Model;

namespace Simulation.Import.Tests;

/// <summary>Tests the calls to Services that an operator creates, and that therefore no manifest defines.</summary>
public sealed class OperatorServiceTests : ImportTestBase
{
    private const string CloudNativePg = "postgresql.cnpg.io/v1, kind: Cluster";

    [Theory]
    [InlineData(CloudNativePg, "instances: 3", "db-rw db-ro db-r db-rw.default.svc.cluster.local")]
    [InlineData(
        CloudNativePg,
        "managed: {services: {additional: [{selectorType: rw, serviceTemplate: {metadata: {name: main}}}]}}",
        "main"
    )]
    [InlineData("kafka.strimzi.io/v1beta2, kind: Kafka", "kafka: {replicas: 3}", "db-kafka-bootstrap")]
    [InlineData(
        "acid.zalan.do/v1, kind: postgresql",
        "numberOfInstances: 2, enableConnectionPooler: true",
        "db db-repl db-pooler db-pooler-repl"
    )]
    [InlineData(
        "postgres-operator.crunchydata.com/v1beta1, kind: PostgresCluster",
        "instances: [{replicas: 2}]",
        "db-primary db-replicas db-ha"
    )]
    [InlineData(
        "pgv2.percona.com/v2, kind: PerconaPGCluster",
        "instances: [{replicas: 2}], proxy: {pgBouncer: {replicas: 2}}",
        "db-primary db-pgbouncer"
    )]
    [InlineData(
        "pxc.percona.com/v1, kind: PerconaXtraDBCluster",
        "pxc: {size: 3}, haproxy: {size: 2}",
        "db-pxc db-haproxy db-haproxy-replicas"
    )]
    [InlineData(
        "psmdb.percona.com/v1, kind: PerconaServerMongoDB",
        "replsets: [{name: rs0, size: 3}]",
        "db-rs0"
    )]
    [InlineData(
        "mongodbcommunity.mongodb.com/v1, kind: MongoDBCommunity",
        "members: 3",
        "db-svc db-0.db-svc.default.svc.cluster.local"
    )]
    [InlineData("stackgres.io/v1, kind: SGCluster", "instances: 2", "db-primary db-replicas")]
    [InlineData("k8s.mariadb.com/v1alpha1, kind: MariaDB", "replicas: 3", "db db-primary db-secondary")]
    [InlineData("redis.redis.opstreelabs.in/v1beta2, kind: RedisReplication", "clusterSize: 3", "db-master")]
    [InlineData("redis.redis.opstreelabs.in/v1beta2, kind: RedisCluster", "clusterSize: 3", "db-leader")]
    public void An_operators_service_leads_to_its_store(string type, string spec, string hosts) =>
        Assert.All(hosts.Split(' '), host =>
        {
            ImportedSystem system = ImportCallTo(host, type, spec);

            Assert.Equal([new Edge("web", "db")], system.Model.CandidateEdges);
            Assert.DoesNotContain(system.Log.Warnings, one =>
                one.Contains("DB_URL", StringComparison.Ordinal)
            );
        });

    [Theory]
    [InlineData(CloudNativePg, "db")]
    [InlineData(CloudNativePg, "other-rw")]
    [InlineData("stackgres.io/v1, kind: SGCluster", "db-admin")]
    public void A_similar_name_is_still_an_undefined_host(string type, string host)
    {
        ImportedSystem system = ImportCallTo(host, type, "instances: 3");

        Assert.Empty(system.Model.CandidateEdges);
        Assert.Contains(system.Log.Warnings, one =>
            one.EndsWith("no manifest defines", StringComparison.Ordinal)
        );
    }

    private ImportedSystem ImportCallTo(string host, string type, string spec) =>
        Import(
            "k8s.yaml",
            $$"""
            {apiVersion: {{type}}, metadata: {name: db}, spec: { {{spec}} } }
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              template:
                spec:
                  containers: [{env: [{name: DB_URL, value: "scheme://app:word@{{host}}:5432/app"}]}]
            """
        );
}
