using Simulation.Catalogue;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Loading;

public sealed class HomeRegionTests
{
    private const string Us = "us: {zones: [a, b, c]}";
    private const string Europe = "West Europe: {zones: [d, e, f]}";

    /// <summary>Makes the regions differ, because a fingerprint does not depend on their names.</summary>
    private const string SlowEurope = "links: [{within: [West Europe], latency: 3ms}]";

    /// <summary>The products with one group. A home also moves the leaders of further shards.</summary>
    public static TheoryData<string> Products =>
        [.. LabCatalog.Kinds.Models.Select(one => one.Name).Except(["citus", "redis-cluster", "vitess"])];

    [SlowTheory]
    [MemberData(nameof(Products))]
    public void A_home_gives_the_run_of_the_file_that_lists_it_first(string product)
    {
        ulong FingerprintOf(string topology) =>
            FingerprintOfScenario($"{topology}, {SlowEurope}", LabCatalog.Kinds.FindModel(product)!.Snippet);

        ulong withHome = FingerprintOf($"home: West Europe, regions: {{{Us}, {Europe}}}");

        Assert.Equal(FingerprintOf($"regions: {{{Europe}, {Us}}}"), withHome);
        Assert.NotEqual(FingerprintOf($"regions: {{{Us}, {Europe}}}"), withHome);
    }

    [Fact]
    public void A_region_with_zero_nodes_has_only_clients()
    {
        const string System =
            "components: {db: {product: etcd}}\nworkload: [{name: users, target: db, rate: 20/s}]";

        Assert.Equal(
            FingerprintOfScenario($"regions: {{{Us}, eu: {{}}}}", System),
            FingerprintOfScenario($"regions: {{{Us}, eu: {{zones: [d, e], nodes: 0}}}}", System)
        );
    }

    [Theory]
    [InlineData("home: eu-wset, regions: {us: {nodes: 1}, eu-west: {nodes: 2}}", "did you mean 'eu-west'?")]
    [InlineData("home: eu, regions: {us: {nodes: 3}, eu: {nodes: 0}}", "region 'eu' has no nodes")]
    [InlineData("regions: {us: {nodes: 0}, eu: {zones: [a], nodes: 0}}", "no region has a node")]
    [InlineData("regions: {us: {nodes: 3}, eu: {nodes: -1}}", "between 0 and")]
    public void An_unusable_topology_is_refused(string topology, string message) =>
        Assert.Contains(
            message,
            Assert
                .Throws<InvalidDataException>(() =>
                    FingerprintOfScenario(topology, "components: {db: {product: etcd}}\nworkload: []")
                )
                .Message
        );

    private static ulong FingerprintOfScenario(string topology, string system) =>
        TestScenario
            .RunWithNamedModels(
                TestScenario.Load($"scenario: v1\nname: a\nduration: 1s\ntopology: {{{topology}}}\n{system}")[
                    0
                ]
            )
            .Fingerprint;
}
