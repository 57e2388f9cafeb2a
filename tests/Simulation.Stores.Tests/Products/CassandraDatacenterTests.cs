using Simulation.Results.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>The expected values follow from Cassandra's replica counts and round trips of 70 and 150 ms.</summary>
public sealed class CassandraDatacenterTests
{
    private const string Cassandra = "product: cassandra, datacenters: {us: 3, eu: 3, asia: 3}";
    private const string Generic = "kind: kv-store, protocol: quorum, quorum: ";

    [Theory]
    [InlineData("LOCAL_ONE", 0)]
    [InlineData("THREE", 0)]
    [InlineData("LOCAL_QUORUM", 0)]
    [InlineData("QUORUM", 70)]
    [InlineData("EACH_QUORUM", 150)]
    [InlineData("ALL", 150)]
    public void Latency_is_the_round_trip_to_the_farthest_replica_of_the_level(string level, int milliseconds)
    {
        string[] bounds =
        [
            .. from operation in (string[])["read", "write"]
            from bound in (string[])[$">= {milliseconds}ms", $"< {milliseconds + 12}ms"]
            select $"p50(latency{{op={operation}}}) {bound}",
        ];
        string requested = $"reads: {{level: {level}}}, writes: {{ack: {level}}}";

        AssertHolds($"{Cassandra}, consistency_level: {level}", "", "", bounds);
        AssertHolds(Cassandra, requested, "", bounds);
        AssertHolds(Generic + "{copies-per-region: 3}", requested, "", bounds);
    }

    [Theory]
    [InlineData("LOCAL_QUORUM", "partition, groups: [[us], [eu, asia]]", 100)]
    [InlineData("QUORUM", "partition, groups: [[us], [eu, asia]]", 0)]
    [InlineData("QUORUM", "region-outage, region: eu", 100)]
    [InlineData("EACH_QUORUM", "region-outage, region: asia", 0)]
    [InlineData("EACH_QUORUM", "restart, takes: 1m, zones: [eu-a]", 100)]
    [InlineData("LOCAL_QUORUM", "zone-outage, zone: us-c", 100)]
    [InlineData("ALL", "zone-outage, zone: eu-a", 0)]
    public void Level_is_available_only_if_its_replicas_are(string level, string fault, int percent) =>
        AssertHolds($"{Cassandra}, consistency_level: {level}", "", fault, $"availability == {percent}%");

    /// <summary>
    /// A quorum of nine has two replicas in eu. Cassandra's AbstractReadExecutor asks only one further replica, so a
    /// read cannot replace both before the snitch or gossip has noticed their loss.
    /// </summary>
    [Fact]
    public void Read_asks_only_one_further_replica()
    {
        string scenario = Scenario(
                $"{Cassandra}, consistency_level: QUORUM",
                "mix: {read: 100%}",
                "region-outage, region: eu",
                "availability == 0%"
            )
            .MustReplace("25s..30s", "2s..4s");

        TestScenario.AssertHeld(TestScenario.RunWithNamedModels(TestScenario.Load(scenario)[0]));
    }

    /// <summary>
    /// Each region has one zone here, so only the client's hop and those between regions are billable.
    /// </summary>
    [Theory]
    [InlineData("datacenters: {us: 3, eu: 3, asia: 3}", "write", "LOCAL_QUORUM", 2)]
    [InlineData("datacenters: {us: 3, eu: 3}", "write", "LOCAL_QUORUM", 1)]
    [InlineData("replication_factor: 3, datacenters: {eu: 0}", "write", "ALL", 1)]
    [InlineData("replication_factor: 3", "read", "LOCAL_QUORUM", 0)]
    public void Value_crosses_once_to_each_remote_datacenter(
        string copies,
        string operation,
        string level,
        int crossings
    )
    {
        // A hop carries 100 values of 100 kB. Reads find no value, and take about 130 bytes on each hop.
        int kilobytes = (crossings + 1) * (operation == "write" ? 10_000 : 13);
        string scenario = Scenario(
            $"product: cassandra, {copies}, consistency_level: {level}",
            $"mix: {{{operation}: 100%}}, value: 100kB",
            "",
            $"egress >= {kilobytes * 9 / 10}kB",
            $"egress <= {kilobytes * 11 / 10}kB"
        );
        foreach (string region in (string[])["us", "eu", "asia"])
        {
            scenario = scenario.MustReplace($", {region}-b, {region}-c", "");
        }

        TestScenario.AssertHeld(TestScenario.RunWithNamedModels(TestScenario.Load(scenario)[0]));
    }

    [Theory]
    [InlineData("product: cassandra, datacenters: {usa: 3}", "", "no nodes in a region named 'usa'")]
    [InlineData(
        "product: cassandra, datacenters: {us: 7}",
        "",
        "needs 7 nodes for its copies in region 'us'"
    )]
    [InlineData("product: cassandra, datacenters: {us: 0}", "", "no region has a copy")]
    [InlineData("product: cassandra, datacenters: {us: 2}, consistency_level: THREE", "", "has only 2")]
    [InlineData("product: cassandra, datacenters: {us: 2}", "writes: {ack: THREE}", "has only 2")]
    [InlineData("product: cassandra, replication: {factor: 3}", "", "cannot be combined")]
    [InlineData(Cassandra, "reads: {level: linearizable}", "LOCAL_QUORUM")]
    [InlineData(Generic + "{read-level: local-one}", "", "copies in each region")]
    [InlineData(Generic + "{quorum: sloppy}", "writes: {ack: each-majority}", "a sloppy quorum has no level")]
    public void Unusable_layout_is_an_error(string store, string load, string message) =>
        Assert.Contains(
            message,
            Assert.Single(TestScenario.Problems(Scenario(store, load, ""))),
            StringComparison.Ordinal
        );

    private static void AssertHolds(string store, string load, string fault, params string[] claims) =>
        Assert.All(
            TestScenario
                .RunWithNamedModels(TestScenario.Load(Scenario(store, load, fault, claims))[0])
                .Expectations,
            one => Assert.True(one.Judgement == Judgement.Held || one.HeldOnlyInModel, $"{store}: {one}")
        );

    private static string Scenario(string store, string load, string fault, params string[] claims) =>
        $$"""
            scenario: v1
            name: datacenters
            duration: {{(fault.Length == 0 ? 12 : 32)}}s
            topology:
              cost: {leaving-cloud: $0.09/GB}
              regions:
                us: {cloud: aws, zones: [us-a, us-b, us-c], nodes: 6}
                eu: {cloud: gcp, zones: [eu-a, eu-b, eu-c], nodes: 6}
                asia: {cloud: azure, zones: [asia-a, asia-b, asia-c], nodes: 3}
              links:
                - {between: [us, eu], latency: 35ms}
                - {between: [us, asia], latency: 75ms}
                - {between: [eu, asia], latency: 105ms}
            components:
              db: { {{store}} }
            workload:
              - {name: users, target: db, clients: {us: 1}, rate: 20/s, arrival: constant, keys: {count: 1000},
                 {{load}} }
            faults: [{{(fault.Length == 0 ? "" : $"{{id: f, at: 1s, inject: {fault}}}")}}]
            expect: [{{string.Join(
                ", ",
                claims.Select(claim =>
                    $"{{that: '{claim}', during: {(fault.Length == 0 ? "5s..10s" : "25s..30s")}}}"
                )
            )}}]
            """;
}
