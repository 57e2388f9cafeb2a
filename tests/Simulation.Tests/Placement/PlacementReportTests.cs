using System.Text.Json;
using Simulation.Reports;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Reports.Json;
using Simulation.Reports.Rendering;
using Simulation.Reports.Runs.Blocks;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Tests.Placement.PlacementScenario;

namespace Simulation.Tests.Placement;

public sealed class PlacementReportTests
{
    private const string Database =
        "db: {kind: database, shards: 4, isolation: serializable, replication: {factor: 3}}";

    [Fact]
    public void Every_format_names_the_clouds_that_hold_a_majority()
    {
        var report = new Report([Run(Text(Database, TwoClouds))]);
        const string Risk = "Losing cloud aws removes the quorum of 2 of";

        Assert.Equal(
            $"""

            Placement   at the start of the run
              component  replicas      by failure domain
              db         4 shards x 3  cloud aws: 6, gcp: 6
              {Risk} db's 4 shards (shards 0, 2).
              Losing cloud gcp removes the quorum of 2 of db's 4 shards (shards 1, 3).

            """,
            Terminal(report)
        );
        Assert.Contains(Risk, SummaryMarkdown.Write(report, []), StringComparison.Ordinal);
        Assert.Contains(Risk, HtmlReport.Write(report), StringComparison.Ordinal);
        using JsonDocument json = JsonDocument.Parse(JsonText.Write(RunJson.Of(report.Runs[0])));
        JsonElement placement = json.RootElement.GetProperty("placements")[0];
        Assert.Equal(2, placement.GetProperty("domains")[0].GetProperty("quorums_lost").GetInt32());
        Assert.Equal("g-1", placement.GetProperty("nodes")[0][1].GetString());
    }

    [Fact]
    public void A_single_failure_domain_is_not_reported()
    {
        RunResult run = Run(Text(Database, "r: {nodes: 6}, users: {}"));

        Assert.Empty(run.Placements);
        Assert.Equal("", Terminal(new Report([run])));
    }

    [Fact]
    public void The_narrowest_domain_with_the_same_effect_is_named()
    {
        const string Regions = "a: {cloud: aws, zones: [x, y], nodes: 4}, g: {cloud: gcp, nodes: 1}";
        RunResult run = Run(Text("db: {kind: kv-store, protocol: raft, runs-on: [a-1, a-3, g]}", Regions));

        Assert.Equal(
            ["Losing zone a/x removes the quorum of db's replica group."],
            PlacementView.DescribeRisks(new Report([run]))
        );
    }

    [Fact]
    public void A_witness_counts_toward_the_quorum_but_holds_no_replica()
    {
        const string Store =
            "db: {kind: kv-store, protocol: primary-backup, runs-on: [a-1, g-1, z-1], "
            + "primary-backup: {witnesses: [z]}}";

        Assert.Equal(
            [("aws", 1, 0), ("azure", 0, 0), ("gcp", 1, 0)],
            Run(Text(Store))
                .Placements[0]
                .Domains.Select(cloud => (cloud.Name, cloud.Replicas, cloud.QuorumsLost))
        );
    }

    [Fact]
    public void Hundreds_of_partitions_in_many_zones_take_a_few_lines()
    {
        const string Regions = "r: {zones: [a, b, c, d, e, f, g], nodes: 7}";
        RunResult run = Run(Text("log: {kind: message-broker, partitions: 300}", Regions, duration: "10ms"));

        const string Which = "(which ones depends on the zone)";
        Assert.Equal(
            $"""

            Placement   at the start of the run
              component  replicas                by failure domain
              log        300 partitions x 1      42 to 43 in each of 7 zones
              log        1 controller group x 3  zone r/a: 1, r/b: 1, r/c: 1
              Losing zone r/a, r/b, r/c or 4 others removes every replica of 42 to 43 of log's 300 partitions {Which}.

            """,
            Terminal(new Report([run]))
        );
    }

    [Fact]
    public void A_risk_names_the_designs_that_have_it()
    {
        string text = Text(
            "db: {kind: kv-store, protocol: raft, replication: {factor: 3}, placement: \"${rule}\"}",
            rest: "workload: []\nparams: {rule: spread}\nmatrix: {rule: [spread, in-order]}"
        );

        Assert.Equal(
            ["Losing cloud aws removes every replica of db's replica group (only in: rule=in-order)."],
            PlacementView.DescribeRisks(
                new Report([.. TestScenario.Load(text).Select(TestScenario.RunWithNamedModels)])
            )
        );
    }

    [Fact]
    public void A_hash_ring_is_shown_as_nodes_and_a_percentage_of_keys()
    {
        const string Store = "db: {kind: kv-store, protocol: raft, runs-on: [a-1, g-1, z-1]}";
        var report = new Report([Run(Text($"{Store}, cache: {{kind: cache, of: db}}", duration: "10ms"))]);

        Assert.Equal(
            ["cache", "9 nodes, each key on 1", "cloud aws: 3 nodes, azure: 3 nodes, gcp: 3 nodes", ""],
            PlacementView.Of(report)[1].Cells
        );
        Assert.Equal(
            "Losing cloud aws, azure or gcp removes every replica of about 34% of cache's keys "
                + "(which ones depends on the cloud).",
            Assert.Single(PlacementView.DescribeRisks(report))
        );
    }

    [Fact]
    public void Ack_across_two_clouds_stops_writes_to_every_shard()
    {
        const string Store =
            "db: {kind: database, shards: 6, failover: patroni, "
            + "replication: {factor: 3, mode: semi-sync, ack-across: cloud}}";
        var report = new Report([Run(Text(Store, TwoClouds))]);

        Assert.Contains(
            "Losing cloud aws or gcp leaves ack-across unsatisfied and stops writes to all of db's 6 shards.",
            PlacementView.DescribeRisks(report)
        );
        Assert.Contains("whose writes ack-across stops", HtmlReport.Write(report), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a-1, a-2, g-1", "cloud", "", "gcp", true)]
    [InlineData("a-1, a-2, g-1", "cloud", "mode: semi-sync, go-alone-after: 1s", "gcp", false)]
    [InlineData("a-1, g-1, g-2", "cloud", "", "aws", true)]
    [InlineData("a-1, g-1, g-2", "cloud", "promoted-waits: false", "aws", false)]
    [InlineData("a-1, g-1, z-1", "cloud", "", "aws", false)]
    [InlineData("a-1, a-2, g-1, g-2, z-1", "zone", "", "aws", true)]
    [InlineData("a-1, a-2, g-1, g-2, z-1", "zone", "", "gcp", false)]
    public void Writes_are_reported_to_stop_exactly_if_an_outage_stops_them(
        string nodes,
        string level,
        string settings,
        string cloud,
        bool stops
    )
    {
        RunResult run = Run(
            Text(
                $"db: {{kind: kv-store, runs-on: [{nodes}], primary-backup: {{{settings}}}, "
                    + $"replication: {{mode: semi-sync, ack-across: {level}}}}}",
                "a: {cloud: aws, zones: [x, y], nodes: 2}, g: {cloud: gcp, nodes: 2}, z: {cloud: azure, nodes: 1}",
                $$"""
                workload: [{name: w, clients: {z: 2}, target: db, rate: 10/s, timeout: 1s, mix: {write: 100%} }]
                faults: [{id: out, at: 2s, inject: cloud-outage, cloud: {{cloud}} }]
                expect: [{that: availability {{(stops ? "< 1%" : "> 99%")}}, during: 12s..15s}]
                """,
                "15s"
            )
        );

        Assert.Equal(Judgement.Held, run.Expectations[0].Judgement);
        Assert.Equal(
            stops ? 1 : 0,
            run.Placements[0].Domains.First(domain => domain.Name == cloud).WritesStopped
        );
    }

    private static string Terminal(Report report) =>
        TerminalReport.Plain(
            TerminalRenderer.RenderBelow([PlacementBlocks.Of(report)], null, Formats.Verbose)
        );
}
