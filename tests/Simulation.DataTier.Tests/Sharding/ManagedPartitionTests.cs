namespace Simulation.DataTier.Tests.Sharding;

/// <summary>Compares the throttling of DynamoDB and Cosmos DB with their partitions times the capacity.</summary>
public sealed class ManagedPartitionTests
{
    private const string DynamoDb = "dynamodb-global-tables";
    private const string CosmosDb = "cosmos-db";
    private const string Fast = "check-every: 1s, cool-down: 0s";
    private const string ByLoad = "automatic: {split-load: 15/s, " + Fast + "}";
    private const string BySize = "automatic: {split-keys: 600}";

    [Theory]
    [InlineData(DynamoDb, ByLoad, "count: 1000", 100)]
    [InlineData(DynamoDb, ByLoad, "count: 1", 20)]
    [InlineData(DynamoDb, "automatic: {split-load: 15/s}", "count: 1000", 20)]
    [InlineData(DynamoDb, BySize, "count: 1000, preload: true", 40)]
    [InlineData(CosmosDb, BySize, "count: 1000, preload: true", 40)]
    [InlineData(CosmosDb, "slots: 3, " + BySize, "count: 1000", 60)]
    [InlineData(CosmosDb, "slots: 3, " + BySize, "count: 1", 20)]
    public void Each_partition_serves_its_capacity(
        string product,
        string partition,
        string keys,
        int perSecond
    ) =>
        (
            Of(product, partition) with
            {
                Seconds = 9,
                Load =
                    $"rate: 100/s, arrival: constant, keys: {{{keys}}}, "
                    + $"mix: {{{(product == DynamoDb ? "write: 100%" : "read: 50%, write: 50%")}}}",
            }
        ).Expect(
            $"{{that: throughput >= {perSecond * 9 / 10}/s, during: 5s..9s}}",
            $"{{that: throughput <= {perSecond * 11 / 10}/s, during: 5s..9s}}",
            "it.rejected > 0",
            "it.bytes-moved == 0B",
            "lost_writes == 0"
        );

    [Theory]
    [InlineData(CosmosDb, ByLoad, "but not for load")]
    [InlineData(DynamoDb, "automatic: {join-keys: 5}", "does not merge partitions")]
    public void Validation_names_a_threshold_that_the_product_lacks(
        string product,
        string partition,
        string reason
    ) => Assert.Contains(reason, Of(product, partition).Problems, StringComparison.Ordinal);

    [Fact]
    public void Load_threshold_of_dynamodb_has_no_warning() =>
        Assert.Equal("", Of(DynamoDb, ByLoad).Problems);

    [Theory]
    [InlineData(DynamoDb, "add-shard")]
    [InlineData(DynamoDb + ", kind: database", "split-shard")]
    [InlineData(CosmosDb, "remove-shard, shard: 0")]
    public void Operator_cannot_reshard(string product, string fault) =>
        Assert.Contains(
            "manages its partitions itself",
            new GrowthScenario("product: " + product, $"{{at: 1s, component: it, inject: {fault}}}").Problems,
            StringComparison.Ordinal
        );

    private static GrowthScenario Of(string product, string partition) =>
        new($"product: {product}, capacity: 20/s, partition: {{{partition}}}")
        {
            Topology = "regions: {lab: {nodes: [n1, n2, n3], zones: [a, b, c]}}",
        };
}
