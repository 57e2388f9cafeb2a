using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>
/// One client writes a key and reads it at once. The vendors promise that it sees the write only at some levels.
/// </summary>
/// <remarks>
/// Source: DynamoDB Developer Guide, "Read consistency"; "Consistency levels in Azure Cosmos DB"; the Cassandra Java
/// driver's "Load balancing", with R + W &gt; N. The first two apply the same levels to queries and scans.
/// </remarks>
public sealed class WeakReadTests
{
    private const string DynamoDb = "dynamodb-global-tables";
    private const string Global = DynamoDb + ", MultiRegionConsistency: STRONG";
    private const string Eventual = "cosmos-db, defaultConsistencyLevel: Eventual";
    private const string OneRegion = "regions: {eu: {zones: [a, b, c]} }";
    private const string SixNodes = "regions: {eu: {nodes: 6} }";
    private const string OneNode = "regions: {eu: {nodes: 1} }";
    private const string ThreeRegions =
        "regions: {eu: {zones: [a, b, c]}, us: {zones: [a, b, c]}, asia: {zones: [a, b, c]} }, "
        + "links: [{between: [eu, us], latency: 2ms}, {between: [eu, asia], latency: 3ms}, "
        + "{between: [us, asia], latency: 3ms}]";

    /// <summary>At most 5% of the writes are late at a replica, and none by more than 25 ms.</summary>
    [SlowTheory]
    [InlineData(DynamoDb)]
    [InlineData(DynamoDb + ", kind: database")]
    [InlineData(DynamoDb + ", ConsistentRead: true", "", "level: 'eventual'")]
    [InlineData(Global, "", "", ThreeRegions)]
    [InlineData(Eventual)]
    [InlineData(Eventual + ", kind: database")]
    [InlineData("cosmos-db, defaultConsistencyLevel: ConsistentPrefix")]
    [InlineData("cosmos-db", "", "level: 'eventual'")]
    [InlineData("cassandra")]
    [InlineData("cassandra, kind: database")]
    [InlineData("cassandra, consistency_level: ONE", "", "", SixNodes)]
    [InlineData("cassandra", "", "", ThreeRegions)]
    [InlineData("cassandra, write_consistency_level: QUORUM")]
    [InlineData("cassandra, consistency_level: QUORUM", "", "level: 'ONE'")]
    public void A_weak_read_sometimes_misses_the_write(
        string product,
        string write = "",
        string read = "",
        string topology = OneRegion
    )
    {
        RunResult run = ReadBack(product, write, read, topology, "script.stale > 0", "script.stale < 80");

        TestScenario.AssertHeld(run);
        Assert.Single(run.Assumptions, one => one.Id == "replay-delay");
    }

    [SlowTheory]
    [InlineData(DynamoDb + ", ConsistentRead: true")]
    [InlineData(DynamoDb, "", "level: 'strong'")]
    [InlineData(Global + ", ConsistentRead: true", "", "", ThreeRegions)]
    [InlineData("cosmos-db")]
    [InlineData("cosmos-db, defaultConsistencyLevel: BoundedStaleness")]
    [InlineData(Eventual, "", "from: 'primary'")]
    [InlineData("cassandra, consistency_level: QUORUM")]
    [InlineData("cassandra, consistency_level: LOCAL_QUORUM", "", "", ThreeRegions)]
    [InlineData("cassandra", "ack: 'ALL'")]
    [InlineData("cassandra", "", "level: 'ALL'")]
    [InlineData("cassandra, replication_factor: 1", "", "", OneNode)]
    public void A_level_that_promises_the_write_needs_no_assumption(
        string product,
        string write = "",
        string read = "",
        string topology = OneRegion
    )
    {
        RunResult run = ReadBack(product, write, read, topology, "script.stale == 0");

        TestScenario.AssertHeld(run);
        Assert.DoesNotContain(run.Assumptions, one => one.Id == "replay-delay");
    }

    [SlowTheory]
    [InlineData("cassandra", "", "")]
    [InlineData("cosmos-db", "", "level: 'eventual'")]
    [InlineData(DynamoDb, "", "")]
    [InlineData("cassandra", "", "", "nearest")]
    [InlineData("cassandra", "", "", "consistent-hash")]
    [InlineData("cassandra", "", "", "zone-aware")]
    [InlineData(Eventual, "", "", "nearest")]
    [InlineData(Eventual, "", "", "least-requests")]
    [InlineData(DynamoDb, "", "", "nearest")]
    [InlineData(DynamoDb, "", "", "fastest")]
    public void A_service_also_misses_its_write(
        string product,
        string write,
        string read,
        string strategy = "round-robin"
    ) =>
        TestScenario.AssertHeld(
            Run(
                product,
                OneRegion,
                $$"""
                  api: {kind: service, replicas: 1, balance: {by: {{strategy}} }, endpoints: {visit: {run: visit} } }
                workload: [{name: users, target: api, endpoint: visit, rate: 40/s, starts: 3s}]
                expect: [{that: script.stale > 0}]
                script: |
                  let next = 0;
                  export async function visit() {
                    const id = next++;
                    await db.put(`k${id}`, id, { {{write}} });
                    if (await db.get(`k${id}`, { {{read}} }) !== id) count("stale");
                  }
                """
            )
        );

    [SlowTheory]
    [InlineData("cassandra", "ack: 'ALL'", "")]
    [InlineData("cassandra", "ack: 'QUORUM'", "level: 'QUORUM'")]
    [InlineData("cosmos-db", "", "")]
    [InlineData(DynamoDb, "", "level: 'strong'")]
    public void Weak_reads_of_other_clients_break_no_promise(string product, string write, string read) =>
        TestScenario.AssertHeld(
            Run(
                product,
                OneRegion,
                $$"""
                workload:
                  - {name: users, target: db, run: user, rate: 40/s, starts: 3s}
                  - {name: others, target: db, rate: 40/s, starts: 3s, reads: {level: eventual} }
                expect: [{that: script.stale == 0}]
                script: |
                  export async function user({id}) {
                    await db.put(`own${id}`, id, { {{write}} });
                    if (await db.get(`own${id}`, { {{read}} }) !== id) count("stale");
                  }
                """
            )
        );

    /// <summary>A scan returns the rows from either before or after each write, and is never 50 ms late.</summary>
    [SlowTheory]
    [InlineData(DynamoDb, "", "> 0")]
    [InlineData(DynamoDb + ", kind: database", "", "> 0")]
    [InlineData(DynamoDb + ", ConsistentRead: true", "level: 'eventual'", "> 0")]
    [InlineData(Global, "", "> 0", ThreeRegions)]
    [InlineData(Eventual, "", "> 0")]
    [InlineData(Eventual + ", kind: database", "", "> 0")]
    [InlineData("cosmos-db", "level: 'eventual'", "> 0")]
    [InlineData(DynamoDb + ", ConsistentRead: true", "", "== 0")]
    [InlineData(DynamoDb, "level: 'strong'", "== 0")]
    [InlineData(DynamoDb + ", kind: database", "level: 'strong'", "== 0")]
    [InlineData(Global + ", ConsistentRead: true", "", "== 0", ThreeRegions)]
    [InlineData("cosmos-db", "", "== 0")]
    [InlineData("cosmos-db, kind: database", "", "== 0")]
    public void Only_a_weak_scan_misses_an_insert_or_a_delete(
        string product,
        string read,
        string misses,
        string topology = OneRegion
    ) =>
        TestScenario.AssertHeld(
            Run(
                product,
                topology,
                $$"""
                workload: [{name: users, target: db, run: user, clients: {eu: 1}, rate: 40/s, starts: 3s}]
                expect:
                  - {that: script.missed_insert {{misses}} }
                  - {that: script.missed_delete {{misses}} }
                  - {that: script.wrong == 0}
                script: |
                  export async function user({id}) {
                    const key = `k${id}-`;
                    const scan = async () => (await db.scan(key, key + "z", { {{read}} })).map(row => row.value).join();
                    await db.put(key + "a", "row");
                    const inserted = await scan();
                    await sleep("50ms");
                    const later = await scan();
                    await db.delete(key + "a");
                    const deleted = await scan();
                    if (inserted === "") count("missed_insert");
                    if (deleted === "row") count("missed_delete");
                    if (later !== "row" || [inserted, deleted].some(one => one && one !== "row")) count("wrong");
                  }
                """
            )
        );

    /// <summary>Without a fault, only the replay delay can make these reads of one region stale.</summary>
    [SlowTheory]
    [InlineData(Eventual + ", index: {kind: local}", "query", "stale_queries > 0")]
    [InlineData(Eventual + ", index: {kind: local}", "scan", "stale_queries > 0")]
    [InlineData(DynamoDb + ", index: {kind: global}", "scan", "stale_queries > 0")]
    [InlineData(DynamoDb + ", ConsistentRead: true, index: {kind: global}", "scan", "stale_queries == 0")]
    public void A_weak_query_returns_earlier_records(string product, string function, string claim) =>
        TestScenario.AssertHeld(RunRecords(product, function, claim));

    /// <summary>An index stores versions and tombstones, which a late replica must not return either.</summary>
    [SlowTheory]
    [InlineData(Eventual + ", index: {kind: local}")]
    [InlineData(DynamoDb + ", index: {kind: global}")]
    public void A_late_query_returns_only_records_with_its_attribute(string product)
    {
        Operation[] queries =
        [
            .. RunRecords(product, "query", "stale_queries > 0")
                .Workloads[0]
                .Whole.Operations.Where(one => one.Key is null && one.Outcome == Outcome.Succeeded),
        ];

        Assert.Contains(queries, query => query.Result.Items.Length > 0);
        Assert.DoesNotContain(queries, query =>
            query.Result.AsList!.Any(row =>
                row.Items is not [_, var record] || Records.AttributeOf(record) != query.Argument.AsNumber
            )
        );
    }

    private static RunResult RunRecords(string product, string function, string claim) =>
        Run(
            product + ", kind: database",
            OneRegion,
            $$"""
            workload:
              - {name: users, target: db, kind: records, rate: 200/s, starts: 3s, keys: {count: 20},
                 mix: {write: 50%, {{function}}: 50%} }
            expect: [{that: {{claim}} }, {that: max(query_staleness) < 200ms}]
            """
        );

    /// <summary>Runs about 800 visits, each of which also reads its key 50 ms later.</summary>
    private static RunResult ReadBack(
        string product,
        string write,
        string read,
        string topology,
        params string[] claims
    ) =>
        Run(
            product,
            topology,
            $$"""
            workload: [{name: users, target: db, run: user, clients: {eu: 1}, rate: 40/s, starts: 3s}]
            expect: [{that: script.late == 0}, {{string.Join(
                ", ",
                claims.Select(claim => $"{{that: {claim}}}")
            )}}]
            script: |
              export async function user({id}) {
                const read = () => db.get(`k${id}`, { {{read}} });
                await db.put(`k${id}`, id, { {{write}} });
                if (await read() !== id) count("stale");
                await sleep("50ms");
                if (await read() !== id) count("late");
              }
            """
        );

    private static RunResult Run(string product, string topology, string body) =>
        TestScenario.RunWithNamedModels(
            TestScenario
                .Load(
                    $$"""
                    scenario: v1
                    name: weak-reads
                    duration: 23s
                    topology: { {{topology}} }
                    components:
                      db: {product: {{product}} }
                    {{body}}
                    """
                )
                .Single()
        );
}
