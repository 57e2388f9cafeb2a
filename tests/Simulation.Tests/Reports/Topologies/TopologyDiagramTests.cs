using System.Net;
using System.Xml.Linq;
using Simulation.Cli.Lab;
using Simulation.Cli.Serving;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Reports.Playbacks;
using Simulation.Reports.Topologies;
using Simulation.Results.Running;
using Simulation.Server.Lab;
using Simulation.Testing;
using Simulation.Tests.Reports.Playbacks;

namespace Simulation.Tests.Reports.Topologies;

public sealed class TopologyDiagramTests
{
    private const string Variants = """
        scenario: v1
        name: variants
        duration: 2s
        params: {nodes: 2, workers: 1}
        matrix: {nodes: [2, 3], workers: [1, 2]}
        topology: {regions: {eu: {nodes: "${nodes}"}}}
        components:
          a: {kind: service}
          b: {kind: service}
          web: {kind: service, workers: "${workers}", calls: [a, b]}
        workload: [{name: users, target: web, rate: 5/s}]
        """;

    [Fact]
    public void Summary_has_one_picture_for_each_distinct_topology_before_the_metrics()
    {
        Report report = Run();

        IReadOnlyList<Chart> charts = TopologyCharts.Draw(report);
        string summary = SummaryMarkdown.Write(
            report,
            [.. charts.Select(chart => (chart.File, chart.Title))]
        );

        Assert.Equal(["topology.svg", "topology-2.svg"], charts.Select(chart => chart.File));
        Assert.Equal("Topology: nodes=3 workers=1, nodes=3 workers=2", charts[1].Title);
        Assert.DoesNotContain("service \u00d73", charts[0].Svg);
        Assert.Contains("service \u00d73", charts[1].Svg);
        Assert.DoesNotContain("var(", charts[0].Svg);
        Assert.Matches(@"(?s)\(topology\.svg\).*\(topology-2\.svg\).*## Client metrics", summary);
    }

    [Fact]
    public void Same_run_gives_the_same_picture() =>
        Assert.Equal(TopologyCharts.Draw(Run()), TopologyCharts.Draw(Run()));

    [Fact]
    public void Result_without_a_topology_has_no_diagram()
    {
        Report report = new([Run().Runs[0] with { Topology = null }]);

        Assert.Empty(TopologyCharts.Draw(report));
        Assert.DoesNotContain("<section id=\"topology\"", HtmlReport.Write(report));
    }

    [Fact]
    public void Scenario_without_components_has_no_diagram()
    {
        const string Empty = """
            scenario: v1
            name: empty
            duration: 1s
            topology: {regions: {eu: {nodes: 1}}}
            components: {}
            workload: []
            """;

        Assert.Empty(TopologyCharts.Draw(new Report([TestScenario.Run(TestScenario.Load(Empty)[0])])));
        Assert.Null(Workbench.Draw(Laboratory.Create(), Empty, design: 0));
    }

    [Theory]
    [InlineData("<img src=x>")]
    [InlineData("'><img \"&quot;]]>")]
    [InlineData("\u0001\\<img \U0001F600\U0001F600\U0001F600\U0001F600\U0001F600\U0001F600 \u202e")]
    public void Names_stay_plain_text(string name)
    {
        TopologyOutcome topology = new(
            [new(name, new Place(name, name, name), IsClient: false)],
            [new(name, name, MemberRole.Stateful, name)],
            [],
            [new(name, name, [new([], [0], [])])],
            [new(0, null, 0, [new UnitState { Total = 1 }])]
        );
        Report report = new([Run().Runs[0] with { Topology = topology, Cell = [new("key", name)] }]);

        string html = HtmlReport.Write(report);
        string playback = html.Split("data-playback='")[1].Split('\'')[0];

        Assert.DoesNotContain("<img", html);
        Assert.Contains("<img", new PlayerEngine(WebUtility.HtmlDecode(playback)).Draw(1).Value);
        Assert.Contains("<img", XDocument.Parse(TopologyCharts.Draw(report)[0].Svg).Root!.Value);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Boxes_of_twenty_services_do_not_overlap(int fanOut)
    {
        GraphLayout layout = GraphLayout.Of(
            [.. Enumerable.Repeat(100.0, 20)],
            [.. Enumerable.Range(1, 19).Select(to => ((to - 1) / fanOut, to))],
            widthMax: 1_000
        );

        Assert.InRange(layout.Width, 100, 1_000);
        Assert.DoesNotContain(
            from one in layout.Centres.Index()
            from other in layout.Centres.Take(one.Index)
            select (X: Math.Abs(one.Item.X - other.X), Y: Math.Abs(one.Item.Y - other.Y)),
            distance => distance is { X: < 100, Y: < GraphLayout.BoxHeight }
        );
    }

    [Fact]
    public void Omitted_components_are_counted_and_frequent_changes_are_merged()
    {
        TopologyOutcome topology = new(
            [new("n1", new Place("", "eu", ""), IsClient: false)],
            [
                .. Enumerable
                    .Range(0, 50)
                    .Select(index => new TopologyMember($"s{index}", "", MemberRole.Stateless, "")),
            ],
            [],
            [],
            [
                new(
                    0,
                    null,
                    0,
                    [
                        .. Enumerable
                            .Range(0, 2_000)
                            .Select(step => new UnitState
                            {
                                Time = SimTime.Zero + step.Milliseconds,
                                Total = step,
                            }),
                    ]
                ),
            ]
        );

        string playback = PlaybackJson.Write(Run().Runs[0] with { Topology = topology });

        Assert.Equal("Not drawn: 2 components.", TopologyDiagram.Of(topology, 640, []).Key);
        Assert.Contains("\u00d71999", new PlayerEngine(playback).TextsAt(2));
        Assert.InRange(playback.Length, 0, 20_000);
    }

    [Fact]
    public void Editor_draws_the_selected_design_and_nothing_for_invalid_text()
    {
        ILaboratory laboratory = Laboratory.Create();

        ScenarioDiagram diagram = Workbench.Draw(laboratory, Variants, design: 2)!;

        Assert.Equal("nodes=3 workers=1", diagram.Designs[diagram.Design]);
        Assert.Contains("eu-3", diagram.Html);
        Assert.DoesNotContain("style=", diagram.Html);
        Assert.Equal(0, Workbench.Draw(laboratory, Variants, design: 4)!.Design);
        Assert.Null(Workbench.Draw(laboratory, "scenario: v1", design: 0));
    }

    [SlowFact]
    public void Editor_draws_every_bundled_scenario()
    {
        ILaboratory laboratory = Laboratory.Create();

        Assert.All(BundledScenarios.Names, name =>
        {
            string text = BundledScenarios.Find(name)!;
            Assert.Equal(
                Workbench.Check(laboratory, text).All(problem => problem.IsWarning),
                Workbench.Draw(laboratory, text, design: 0) is { } diagram
                    && XDocument.Parse($"<div>{diagram.Html}</div>").Descendants("simlab-stage").Any()
            );
        });
    }

    private static Report Run() => new([.. TestScenario.Load(Variants).Select(TestScenario.Run)]);
}
