using System.Text.Json;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Jint.Runtime;
using Simulation.Catalogue;
using Simulation.Cli.Runs;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Playbacks;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports.Playbacks;

public sealed class PlaybackTests
{
    private const string Store = """
        scenario: v1
        name: store
        duration: 8s
        topology:
          regions: {eu: {nodes: [n1, n2]}, us: {nodes: [n3, n4]}, asia: {nodes: [n5]}}
        components:
          db: {kind: kv-store, protocol: raft}
          web: {kind: service, runs-on: [n1, n2], calls: [db]}
        workload: [{name: users, target: web, rate: 10/s, timeout: 3s, clients: {eu: 1}}]

        """;

    private static readonly Lazy<RunResult> Calm = new(() => Run(Store));

    [Theory]
    [InlineData("partition, nodes: [n3]", "db on n3, cut off")]
    [InlineData("blackhole, nodes: [n3], direction: from", "db on n3, cannot send")]
    [InlineData("blackhole, nodes: [n3], direction: to", "db on n3, cannot receive")]
    [InlineData("partition, groups: [[n3], [n4]]", "db on n3, partly cut|db on n4, partly cut")]
    [InlineData("partition, groups: [[eu], [asia]]", "the link between eu and asia is cut")]
    [InlineData("partition, groups: [[us], [eu]], direction: from", "messages from us to eu are dropped")]
    [InlineData("latency, link: [eu, us], add: 5ms", "the link between eu and us is degraded")]
    [InlineData("latency, nodes: [n4], add: 5ms", "db on n4, latency")]
    [InlineData("crash, service: web", "web on n1, down|web on n2, down")]
    [InlineData("pause, nodes: [n1]", "web on n1, frozen|db on n1, frozen")]
    public void A_fault_marks_exactly_what_it_hit_while_it_is_active(string fault, string marks)
    {
        PlayerEngine player = Play(RunWith(fault));
        string[] At(double seconds) =>
            [
                .. player
                    .TooltipsAt(seconds)
                    .Where(text => !text.StartsWith("users", StringComparison.Ordinal))
                    .Select(text => text.Replace(", leader", "", StringComparison.Ordinal)),
            ];
        string[] before = At(2.999);

        Assert.Equal(marks.Split('|'), At(3).Except(before, StringComparer.Ordinal));
        Assert.Equal(before, At(7));
    }

    [Fact]
    public void Clients_of_a_frozen_service_get_no_replies_until_their_timeout()
    {
        RunResult run = RunWith("pause, service: web");
        PlayerEngine player = Play(run);

        Assert.Contains("all requests served", player.BadgesAt(2.999));
        Assert.Contains("users: no replies", player.BadgesAt(5));
        Assert.Contains("users: all requests fail", player.BadgesAt(6.9));
        PlaybackContract.AssertMatches(run);
    }

    [Fact]
    public void Hashes_are_equal_until_the_step_of_an_added_fault()
    {
        static IEnumerable<string?> Hashes(RunResult run) =>
            Play(run).Json.GetProperty("hashes").EnumerateArray().Select(hash => hash.GetString());

        // 8 s are 160 steps of 50 ms, and the fault starts after 60 of them.
        Assert.Equal(
            Enumerable.Range(0, 160).Select(step => step < 60),
            Hashes(Calm.Value).Zip(Hashes(RunWith("crash, nodes: [n5]")), (one, other) => one == other)
        );
    }

    [Theory]
    [InlineData(true, "no write is lost")]
    [InlineData(false, "lost writes unknown")]
    public void The_absence_of_losses_is_claimed_only_if_it_is_known(bool isKnown, string badge) =>
        Assert.Equal(
            badge,
            Play(
                    Calm.Value with
                    {
                        Workloads = [Calm.Value.Workloads[0] with { AreAllLossesKnown = isKnown }],
                    }
                )
                .BadgesAt(4)[^1]
        );

    [Theory]
    [InlineData("[run, run]", "no write is lost")]
    [InlineData("[run]", "this seed loses no write")]
    [InlineData("[run, lossy]", "another seed loses writes")]
    public void The_absence_of_losses_is_claimed_only_if_no_seed_has_one(string runs, string badge) =>
        Assert.Equal(
            badge,
            Play(Calm.Value)
                .Evaluate(
                    $$"""
                    {
                      const lossy = { clients: [{ lost: [1] }] };
                      return badgesAt(buildModel(run, { runs: {{runs}}, count: 2 }), 4000, [lossy]).at(-1).text;
                    }
                    """
                )
        );

    [Theory]
    [InlineData("pause, nodes: [n1]", "n1 freezes")]
    [InlineData("crash, nodes: [n1, n3]", "n1 and n3 crash")]
    [InlineData("region-outage, region: us", "A region outage takes down region us")]
    [InlineData(
        "partition, groups: [[eu], [us]], direction: to",
        "A one-way cut stops messages from region us to region eu"
    )]
    public void The_story_names_what_a_fault_hit(string fault, string sentence)
    {
        RunResult run = RunWith(fault);

        Assert.Contains(
            new StoryLine(SimTime.Zero + 3.Seconds, StoryTone.Fault, sentence),
            Story.Of(run, [], FaultPeriod.Of(run))
        );
    }

    [Fact]
    public void Every_fault_and_event_has_a_sentence_or_is_noise()
    {
        Assert.Equal(
            LabCatalog.Kinds.Faults.Select(kind => kind.Name).Order(StringComparer.Ordinal),
            FaultSentences.Kinds.Order(StringComparer.Ordinal)
        );
        Assert.Empty(
            LabCatalog
                .Kinds.Components.SelectMany(kind => kind.Events)
                .Except(EventSentences.Names, StringComparer.Ordinal)
        );
    }

    [Fact]
    public void A_new_shard_is_absent_until_it_is_added_and_then_receives_data()
    {
        PlayerEngine player = Play(
            Run(
                """
                scenario: v1
                name: grow
                duration: 8s
                components: {orders.db: {product: vitess, shards: 2, storage: {data: 10GB, memory: 16GB}}}
                workload: [{name: users, target: orders.db, rate: 10/s}]
                faults: [{id: grow, at: 3s, inject: add-shard, component: orders.db}]
                """
            )
        );

        Assert.Equal(
            3,
            player.TooltipsAt(2).Count(text => text.EndsWith("not running", StringComparison.Ordinal))
        );
        Assert.Equal(
            3,
            player.TooltipsAt(7).Count(text => text.EndsWith("primary", StringComparison.Ordinal))
        );
        Assert.Single(player.TextsAt(7), "receiving data");
    }

    [Theory]
    [InlineData(30, false)]
    [InlineData(150, true)]
    public void A_worker_that_can_serve_100_requests_a_second_is_at_its_limit_above_that(
        int rate,
        bool isFull
    )
    {
        RunResult run = Run(
            $$$"""
            scenario: v1
            name: load
            duration: 5s
            components: {api: {kind: service, replicas: 1, workers: 1, service-time: 10ms}}
            workload: [{name: users, target: api, rate: {{{rate}}}/s}]
            """
        );

        Assert.Equal(isFull, Play(run).BadgesAt(4).Contains("api: workers at limit", StringComparer.Ordinal));
    }

    [Fact]
    public void A_crashed_replica_keeps_its_name() =>
        Assert.Contains("n3 down", Play(RunWith("crash, nodes: [n3]")).TextsAt(4));

    [SlowFact]
    public void Calls_through_sidecars_flow_between_their_services()
    {
        TopologyOutcome topology = TestScenario.Run(TestScenario.LoadFile("sidecar-crash.yaml")[0]).Topology!;

        Assert.Contains(
            ("pages", "prices"),
            topology.Activity!.Flows.Select(flow =>
                (topology.Members[flow.From.Member].Name, topology.Members[flow.To.Member].Name)
            )
        );
    }

    [Theory]
    [InlineData(0, 4, true)]
    [InlineData(2, 4, false)]
    [InlineData(2, 50, true)]
    public void The_story_reports_only_errors_well_above_the_usual_rate(int usual, int added, bool isReported)
    {
        var clients = new ClientSteps(Calm.Value.Workloads[0], "eu", new PlaybackClock(Calm.Value));
        Array.Fill(clients.Succeeded, 70);
        Array.Fill(clients.Failed, usual);
        Array.Fill(clients.Failed, usual + added, startIndex: 60, count: 50);

        Assert.Equal(isReported, Story.Of(Calm.Value, [clients], []).Any(line => line.Tone == StoryTone.Bad));
    }

    [Fact]
    public void A_run_without_a_topology_has_lanes() =>
        Assert.Contains(
            "requests of users = 100% served",
            Play(Calm.Value with { Topology = null, LeaderTerms = [] }).DrawLanes(),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("version", "2", "another version")]
    [InlineData("step", "0.000001", "\"step\"")]
    [InlineData("duration", "\"<img>\"", "\"duration\"")]
    [InlineData("units", "[[0, null, 99, []]]", "\"units\"")]
    [InlineData("clients", "[null]", "\"clients\"")]
    public void A_damaged_playback_is_refused_with_its_field(string field, string value, string message)
    {
        JsonNode playback = JsonNode.Parse(PlaybackJson.Write(Calm.Value))!;
        playback[field] = JsonNode.Parse(value);

        JavaScriptException error = Assert.Throws<JavaScriptException>(() =>
            new PlayerEngine(playback.ToJsonString()).Draw(1)
        );

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(MetricUnit.Count, 1)]
    [InlineData(MetricUnit.Rate, 1)]
    [InlineData(MetricUnit.Bytes, 1e3)]
    [InlineData(MetricUnit.Duration, 1e6)]
    [InlineData(MetricUnit.Money, 1e6)]
    [InlineData(MetricUnit.Ratio, 1e-3)]
    public void The_player_formats_quantities_as_the_tables_do(MetricUnit unit, double factor)
    {
        double[] values = [0, 0.004, 0.5, 1, 9.94, 9.96, 43.2, 999.4, 999.6, 1_000, 12_340, 8_000_000];
        string inputs = JsonSerializer.Serialize(
            values.Select(value => unit == MetricUnit.Duration ? value : value * factor)
        );

        string texts = new PlayerEngine(inputs).Evaluate(
            $"run.map(value => formatQuantity(value, '{CompactJson.NameOf(unit)}')).join('|')"
        );

        Assert.Equal(values.Select(value => HeadlineRow.Format(value * factor, unit)), texts.Split('|'));
    }

    [SlowFact]
    public void The_picture_of_a_summary_is_animated_without_scripts()
    {
        string svg = PlaybackPicture
            .Draw(new Report([RunWith("crash, service: web") with { Title = "<script>" }]))
            .Svg;

        Assert.Contains("users: all requests fail", XElement.Parse(svg).Value, StringComparison.Ordinal);
        Assert.Contains("@keyframes f0", svg, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"<script|var\(|NaN", svg);
    }

    private static RunResult Run(string scenario) => TestScenario.Run(TestScenario.Load(scenario)[0]);

    private static RunResult RunWith(string fault) =>
        Run(Store + $"faults: [{{id: fault, at: 3s, for: 4s, inject: {fault}}}]");

    private static PlayerEngine Play(RunResult run) => new(PlaybackJson.Write(run));
}
