using Simulation.Language.Problems;
using Simulation.Real.Faults;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Scenarios.Loading;

namespace Simulation.Tests.Placement;

public sealed class ZoneClientTests
{
    private const string OneRegion = "east: {zones: [a, b, c]}";
    private const string SharedNames = "West Europe: {zones: [a, b]}, us: {zones: [a, c, us]}";
    private const string TwoInEachZone = "{a: 2, b: 2, c: 2}";

    [Theory]
    [InlineData(TwoInEachZone, "partition, groups: [[a], [b, c]]", 4.0 / 6)]
    [InlineData(TwoInEachZone, "partition, groups: [[a], [b, c]], direction: from", 4.0 / 6)]
    [InlineData(TwoInEachZone, "partition, zones: [a]", 4.0 / 6)]
    [InlineData(TwoInEachZone, "partition, groups: [[a], [b, c]], clients: spared", 1)]
    [InlineData(TwoInEachZone, "zone-outage, zone: a", 1)]
    [InlineData("{east: 6}", "partition, groups: [[a], [b, c]]", 1)]
    [InlineData("{east: 2, a: 2}", "partition, groups: [[a], [b, c]]", 0.5)]
    public void Only_the_clients_in_a_zone_are_cut_off_with_it(string clients, string fault, double served) =>
        TestScenario.AssertHeld(
            PlacementScenario.Run(
                Text(
                    OneRegion,
                    clients,
                    FormattableString.Invariant(
                        $$"""
                        faults: [{id: cut, at: 2s, inject: {{fault}}}]
                        expect:
                          - {that: "availability(region=east) > {{(served * 100) - 5:0}}%", during: 15s..28s}
                          - {that: "availability <= {{Math.Min(
                            100,
                            (served * 100) + 5
                        ):0}}%", during: 15s..28s}
                        """
                    )
                )
            )
        );

    [Theory]
    [InlineData("{a: 1}", "400us")]
    [InlineData("{east: 1}", "1ms")]
    public void A_client_reads_from_the_replica_in_its_zone(string clients, string roundTrip) =>
        TestScenario.AssertHeld(
            PlacementScenario.Run(
                Text(
                    OneRegion,
                    clients,
                    $$"""expect: [{that: "max(latency, op=read) == {{roundTrip}}"}]""",
                    "kind: kv-store, protocol: multi-leader"
                )
            )
        );

    [Fact]
    public void A_key_is_a_region_a_unique_zone_or_a_qualified_zone()
    {
        RunResult run = PlacementScenario.Run(
            Text(SharedNames, "{West Europe/a: 1, b: 1, us/a: 1, us: 1, us/us: 1}")
        );

        Assert.Equal(
            [("West Europe", "a"), ("West Europe", "b"), ("us", "a"), ("us", ""), ("us", "us")],
            run.Nodes.Where(node => node.IsClient).Select(node => (node.Place.Region, node.Place.Zone))
        );
    }

    [Theory]
    [InlineData("{a: 2}", "2 regions have a zone 'a'", "write 'West Europe/a' or 'us/a'")]
    [InlineData("{us/aa: 2}", "unknown region 'us/aa'", "did you mean 'us/a'?")]
    public void A_key_that_names_no_single_place_is_refused(string clients, string message, string suggestion)
    {
        Problem problem = Assert.Single(
            ScenarioFiles.Load("placed.yaml", Text(SharedNames, clients)).Problems
        );

        Assert.Equal((message, suggestion), (problem.Message, problem.Suggestion));
        Assert.Equal("placed.yaml:6:48", problem.Where.ToString());
    }

    [Fact]
    public void A_real_run_cuts_the_links_of_each_zone_separately()
    {
        string text = Text(
            OneRegion,
            "{a: 1, b: 1, east: 1}",
            """
            faults: [{id: cut, at: 1s, inject: partition, groups: [[a], [b, c]]}]
            real: {db: {speaks: etcd, nodes: {east-a: {start: etcd}}}}
            """
        );

        NodeStateChange change = FaultScript.Of(TestScenario.Load(text)[0]).Changes[0];

        Assert.Equal(
            [("east/a", true), ("east/b", false), ("east", true)],
            change.ProxyLinks.Select(link => (link.Key, link.Value.Passage == LinkState.Healthy.Passage))
        );
    }

    private static string Text(
        string regions,
        string clients,
        string rest = "",
        string store = "product: etcd"
    ) =>
        PlacementScenario.Text(
            $"db: {{{store}}}",
            regions,
            $"workload: [{{name: users, target: db, clients: {clients}, rate: 60/s}}]\n{rest}",
            duration: "30s"
        );
}
