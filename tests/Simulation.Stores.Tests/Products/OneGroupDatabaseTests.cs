using Simulation.Histories;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>Compares the database of a product that places its own replicas with its kv-store.</summary>
public sealed class OneGroupDatabaseTests
{
    private const string Cassandra = "cassandra, consistency_level: LOCAL_QUORUM";
    private const string DynamoDb = "dynamodb-global-tables";
    private const string Strong = DynamoDb + ", MultiRegionConsistency: STRONG, ConsistentRead: true";
    private const string CosmosDb = "cosmos-db";

    [SlowTheory]
    [InlineData(Cassandra, "zone-outage, zone: us-a")]
    [InlineData(Cassandra + ", datacenters: {us: 3, eu: 3}", "repair, component: db")]
    [InlineData(Cassandra + ", runs-on: [us, eu]", "partition, groups: [[us], [eu, asia]]")]
    [InlineData(DynamoDb, "crash, service: db, roles: [leader]")]
    [InlineData(DynamoDb, "partition, groups: [[us], [eu, asia]]")]
    [InlineData(CosmosDb, "move-leaders, component: db")]
    [InlineData(Strong, "region-outage, region: asia")]
    [InlineData(Strong + ", GlobalTableWitnesses: [asia]", "region-outage, region: asia")]
    [InlineData(CosmosDb, "crash, roles: [primary]")]
    [InlineData(CosmosDb + ", failoverPriority: {eu: 0}", "partition, groups: [[us], [eu, asia]]")]
    [InlineData(CosmosDb + ", defaultConsistencyLevel: Strong", "zone-outage, zone: eu-a")]
    public void A_database_behaves_like_the_kv_store(string product, string fault)
    {
        string faults = $"faults: [{{id: f, at: 8s, for: 5s, inject: {fault}}}]";
        double[] expected = LatenciesOf($"{product}, kind: kv-store", faults);
        double[] actual = LatenciesOf($"{product}, kind: database", faults);

        Assert.Equal(expected.Length, actual.Length, expected.Length * 0.04);
        foreach (int percent in (int[])[10, 30, 75])
        {
            double seconds = expected[expected.Length * percent / 100];
            Assert.Equal(seconds, actual[actual.Length * percent / 100], 0.001 + (seconds * 0.1));
        }
    }

    [Theory]
    [InlineData(Cassandra, 4)]
    [InlineData(DynamoDb, 9)]
    [InlineData(CosmosDb, 4)]
    public void Processing_limits_apply_at_the_server_that_a_client_calls(string product, int servers)
    {
        Assert.InRange(
            LatenciesOf($"{product}, kind: database, service-time: 30ms, workers: off", "")[0],
            0.03,
            0.035
        );

        // Each server gets requests for 16 s. Weak reads reach all servers of the three regions.
        Assert.InRange(
            LatenciesOf($"{product}, kind: database, capacity: 2/s, queue: {{limit: 1}}", "").Length,
            32,
            33 * servers
        );
    }

    [Theory]
    [InlineData(Cassandra + ", isolation: serializable", "Cassandra has no interactive transactions")]
    [InlineData(CosmosDb + ", isolation: serializable", "Cosmos DB has no interactive transactions")]
    [InlineData(DynamoDb + ", shards: 2", "DynamoDB global tables partitions its keys itself")]
    [InlineData(Cassandra + ", routing: client", "Cassandra partitions its keys itself")]
    [InlineData(Cassandra + ", storage: {engine: btree, data: 1GB}", "Cassandra has no B-tree")]
    public void A_refusal_names_the_product(string product, string message) =>
        Assert.Contains(
            message,
            Assert.Single(TestScenario.Problems(TextOf($"{product}, kind: database", ""))),
            StringComparison.Ordinal
        );

    /// <summary>Returns the seconds that each successful operation took, in ascending order.</summary>
    private static double[] LatenciesOf(string product, string faults)
    {
        RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(TextOf(product, faults))[0]);
        return
        [
            .. run.Workloads[0]
                .History.Operations.Where(one => one.Outcome == Outcome.Succeeded)
                .Select(one => (one.Completed!.Value - one.Invoked).TotalSeconds)
                .Order(),
        ];
    }

    private static string TextOf(string product, string faults) =>
        $$"""
            scenario: v1
            name: one-group
            duration: 20s
            topology:
              regions:
                us: {zones: [us-a, us-b, us-c], nodes: 6}
                eu: {zones: [eu-a, eu-b, eu-c], nodes: 3}
                asia: {zones: [asia-a, asia-b, asia-c], nodes: 3}
              links:
                - {between: [us, eu], latency: 35ms}
                - {between: [us, asia], latency: 75ms}
                - {between: [eu, asia], latency: 105ms}
            components: {db: {product: {{product}} } }
            workload: [{name: users, target: db, starts: 4s, clients: {us: 1, eu: 1, asia: 1}, rate: 60/s, timeout: 2s}]
            {{faults}}
            """;
}
