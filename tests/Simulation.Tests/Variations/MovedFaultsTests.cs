using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Variations;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Yaml;

namespace Simulation.Tests.Variations;

public sealed class MovedFaultsTests
{
    private const string Home = "topology.home=b";
    private const string MoreNodes = "topology.regions.a.nodes=[p1, p4]";

    [Theory]
    [InlineData("cloud-outage, cloud: aws", Home, "cloud", "gcp")]
    [InlineData("region-outage, region: a", MoreNodes, "region", "b|West Europe")]
    [InlineData("zone-outage, zone: x, regions: [a]", MoreNodes, "zone", "y|x")]
    [InlineData("pause, regions: [b]", MoreNodes, "regions", "a|West Europe")]
    [InlineData("partition, groups: [[a], [b, West Europe]]", Home, "groups", "b / a West Europe")]
    [InlineData("partition, groups: [[p1], [p2, p3]]", Home, "groups", "p2 / p1 p3")]
    [InlineData("partition, groups: [[p1], [p2, p3]]", MoreNodes, "groups", "p1 p4 / p2 p3")]
    [InlineData("crash, nodes: [p1]", Home, "nodes", "p2")]
    [InlineData("crash, nodes: [p3]", Home, "nodes", "")]
    [InlineData("crash, nodes: [p1]", MoreNodes, "nodes", "")]
    [InlineData("partition, groups: [[West Europe], [a, b]]", Home, "groups", "")]
    [InlineData("crash, roles: [leader]", Home, "roles", "")]
    public void A_fault_follows_the_layout(string fault, string layout, string key, string expected) =>
        Assert.Equal(
            expected,
            string.Join('|', Moved(fault, layout).Select(one => TextOf(one.Find($"faults.f.{key}")!)))
        );

    [Fact]
    public void The_clients_follow_a_leader_too_and_then_only_data_is_judged()
    {
        const string Clients = "workload.users.clients={a: 2, West Europe: 1}";
        const string Cut = "partition, groups: [[a], [b, West Europe]]";

        ScenarioDocument mirrored = new MovedFaults(Place(Cut, Clients), Place(Cut, Clients, Home))
            .All()
            .Last()
            .Scenario;

        Assert.Equal(["b", "West Europe"], ((YamlMap)mirrored.Find("workload.users.clients")!).Keys);
        Assert.Equal(
            ("lost_writes == 0", null),
            (mirrored.TextAt("expect.0.that"), mirrored.Find("expect.1"))
        );
    }

    [Fact]
    public void An_outage_in_another_place_spares_the_clients() =>
        Assert.Equal(
            "spared",
            Assert.Single(Moved("cloud-outage, cloud: aws", Home)).TextAt("faults.f.clients")
        );

    private static string TextOf(YamlNode node) =>
        node is YamlList list
            ? string.Join(list.Items[0] is YamlList ? " / " : " ", list.Items.Select(TextOf))
            : ((YamlScalar)node).Text;

    private static IEnumerable<ScenarioDocument> Moved(string fault, string layout) =>
        new MovedFaults(Place(fault), Place(fault, layout)).All().Select(one => one.Scenario);

    /// <summary>Returns a design with a replica on every node, of which the first leads.</summary>
    private static PlacedDesign Place(string fault, params string[] sets)
    {
        string text = $$"""
            scenario: v1
            name: a
            duration: 9s
            topology:
              regions:
                a: {cloud: aws, zones: [x, y], nodes: [p1]}
                b: {cloud: gcp, zones: [x], nodes: [p2]}
                West Europe: {cloud: gcp, nodes: [p3]}
            components: {db: {product: etcd} }
            workload: [{name: users, target: db, rate: 1/s}]
            faults: [{id: f, at: 3s, for: 3s, inject: {{fault}} }]
            expect: [{that: availability > 50%}, {that: lost_writes == 0}]
            """;
        PlannedRun run = Laboratory
            .Create()
            .Load(
                new()
                {
                    Path = "a.yaml",
                    Text = text,
                    Sets = sets,
                }
            )
            .Runs[0];
        string[] nodes = [.. TopologyBuilder.NodesOf(run.Scenario!.Options.Topology).Select(one => one.Name)];
        Dictionary<string, IReadOnlyList<CensusEntry>> replicas = new(StringComparer.Ordinal)
        {
            ["db"] =
            [
                .. nodes.Select((node, index) => new CensusEntry(node, [], index == 0 ? "leader" : null, 0)),
            ],
        };
        ReplicaCensus census = new();
        census.Restore(
            new(
                replicas,
                nodes,
                replicas.ToDictionary(one => one.Key, IReadOnlyList<string> (_) => nodes),
                []
            )
        );
        return new(run, census);
    }
}
