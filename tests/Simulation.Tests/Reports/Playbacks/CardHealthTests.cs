using System.Globalization;
using System.Text.Json.Nodes;
using Simulation.Reports.Playbacks;
using Simulation.Testing;

namespace Simulation.Tests.Reports.Playbacks;

/// <summary>Tests that a card looks no healthier, and no worse, than its run was.</summary>
public sealed class CardHealthTests
{
    private const string Hang = "faults: [{id: hang, at: 4s, for: 6s, inject: blackhole, nodes: [api-1]}]";

    [Theory]
    [InlineData(Hang)]
    [InlineData("faults: [{id: hang, at: 4s, for: 6s, inject: pause, nodes: [api-1]}]")]
    public void Half_of_the_requests_are_served_while_one_of_two_replicas_hangs(string faults)
    {
        PlayerEngine player = Play(faults);

        // A second has 100 requests, so three standard deviations are 15%.
        string served = Assert.Single(player.TextsAt(9), text =>
            text.EndsWith("% served", StringComparison.Ordinal)
        );
        Assert.InRange(int.Parse(served.Split('%')[0], CultureInfo.InvariantCulture), 35, 65);
        Assert.Matches(@"^users: .*\d+ waiting$", player.BadgesAt(9)[0]);
        Assert.Contains("all requests served", player.BadgesAt(3.9));
    }

    [Fact]
    public void Only_the_replica_that_lost_its_clients_is_cut_off()
    {
        PlayerEngine player = Play(Hang);

        Assert.Contains("api on api-1, cut off", player.TooltipsAt(5));
        Assert.Contains("api on api-2", player.TooltipsAt(5));
        Assert.Matches(
            "cuts api-1 off from api-2 and the clients.*users start to hang.*healed",
            player.Json.GetProperty("story").GetRawText()
        );
        Assert.Contains(
            "could not reach",
            player.Json.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    // Each second has 10 requests. A quarter fail, in a pattern that gives single seconds from 50% to 100%.
    [InlineData("5,0,4,1,5,0,4,1,5,0,4,1", "75% served")]
    [InlineData("5,0,4,1,5,0,4,1,5,0,5,0", "75% served")]
    [InlineData("0,0,0,0,0,0,0,0,0,0,0,10", "0% served")]
    [InlineData("0,0,0,10,10,10,10,10,10,10,10,0", "100% served")]
    public void The_served_percentage_averages_out_chance_but_not_the_edges_of_an_outage(
        string failedBySecond,
        string expected
    ) =>
        Assert.Equal(
            expected,
            new PlayerEngine($"[{failedBySecond}]").Evaluate(
                $$"""
                {
                  const clients = { failed: run, ok: run.map(failed => 10 - failed), latency: run, waiting: [] };
                  return serviceAt({ step: 1000, duration: 12000 }, clients, 12000).text;
                }
                """
            )
        );

    [Theory]
    [InlineData(3, "flow served|flow")]
    [InlineData(9, "flow failing|flow")]
    public void Only_the_wire_of_the_clients_has_an_outcome(int second, string styles) =>
        Assert.Equal(
            styles,
            string.Join(
                '|',
                PlayScenario(
                        """
                        components:
                          api: {kind: service, replicas: 1, calls: [auth]}
                          auth: {kind: service, replicas: 1, calls: [db]}
                          db: {kind: service, replicas: 1}
                        workload: [{name: users, target: api, rate: 30/s, timeout: 1s, retry: none}]
                        faults: [{id: down, at: 4s, inject: crash, service: db}]
                        """
                    )
                    .Draw(second)
                    .Descendants("g")
                    .Select(shape => (string?)shape.Attribute("class") ?? "")
                    .Where(style =>
                        style.StartsWith("flow", StringComparison.Ordinal) && style != "flow broken"
                    )
                    .Distinct(StringComparer.Ordinal)
                    .OrderDescending(StringComparer.Ordinal)
            )
        );

    [Fact]
    public void A_playback_without_an_explanation_keeps_its_empty_fields() =>
        Assert.Equal(
            "true,true",
            Play("expect: [{that: throughput > 999/s}]")
                .Evaluate($"[run.reasons.length === 0, run.why === ''].join()")
        );

    [Fact]
    public void Requests_that_always_take_two_seconds_do_not_hang() =>
        Assert.Contains("all requests served", Play("", serviceTime: "2s").BadgesAt(9));

    [Fact]
    public void A_much_higher_latency_gets_a_badge() =>
        Assert.Matches(
            @"^users: \d+ times slower$",
            Play("faults: [{id: far, at: 4s, inject: latency, nodes: [api-1, api-2], add: 300ms}]")
                .BadgesAt(9)[1]
        );

    [Theory]
    [InlineData("{that: p99(latency) < 1s}", ",good")]
    [InlineData("{that: p99(latency) < 1ms, severity: warn}", "Warning,good")]
    [InlineData("{that: p50(latency) < 1ms, severity: warn}, {that: p99(latency) < 1ms}", "Failed,quiet")]
    public void A_failed_run_has_its_verdict_and_no_green_badge(string expectations, string expected) =>
        Assert.Equal(
            expected,
            Play($"expect: [{expectations}]")
                .Evaluate($"[verdictOf(run)?.text, badgesAt(buildModel(run), 3000, [])[0].tone].join()")
        );

    [Theory]
    [InlineData("", "")]
    [InlineData("{that: p99(latency) < 1s}", "Passed")]
    [InlineData("{that: p99(latency) < 1s}, {that: p50(latency) < 1ms, severity: warn}", "")]
    public void A_run_has_passed_only_if_it_has_expectations_and_all_hold(
        string expectations,
        string expected
    ) =>
        Assert.Equal(
            expected,
            Play($"expect: [{expectations}]").Evaluate($"passOf(buildModel(run))?.text ?? ''")
        );

    [Fact]
    public void A_playback_lists_each_expectation_with_its_period_and_judgement() =>
        Assert.Equal(
            "p50(latency) < 1s,from 2s to 6s,held|p50(latency) < 1ms,,failed",
            Play("expect: [{that: p50(latency) < 1s, during: 2s..6s}, {that: p50(latency) < 1ms}]")
                .Evaluate($"run.expectations.map(one => [one.that, one.during, one.judgement]).join('|')")
        );

    [Fact]
    public void The_player_opens_while_a_check_fails_even_if_that_is_expected()
    {
        PlayerEngine player = PlayScenario(
            """
            components: {db: {kind: kv-store, protocol: raft}}
            workload: [{name: users, target: db, run: look, rate: 10/s, starts: 2s}]
            script: |
              export async function look({id}) { await db.get("k"); check("found", id < 70); }
            expect: [{that: script.found < 100%}]
            """
        );
        double opening = double.Parse(
            player.Evaluate($"String(openingTime([run]))"),
            CultureInfo.InvariantCulture
        );

        Assert.Contains("script.found fails", player.BadgesAt(opening / 1_000));
        Assert.DoesNotContain("script.found fails", player.BadgesAt(4));
    }

    [Fact]
    public void A_released_playback_still_plays() =>
        PlaybackContract.AssertDraws(
            File.ReadAllText(
                Repository.PathOf("tests/data/stored/7ebf9f9f/results/lean/9e36d0/playback.json")
            ),
            times: 3
        );

    [Fact]
    public void A_playback_without_waiting_requests_still_shows_a_stall()
    {
        JsonNode playback = JsonNode.Parse(
            Play("faults: [{id: hang, at: 4s, inject: pause, service: api}]").Json.GetRawText()
        )!;
        Assert.True(playback["clients"]![0]!.AsObject().Remove("waiting"));

        Assert.Contains("users: no replies", new PlayerEngine(playback.ToJsonString()).BadgesAt(7));
    }

    private static PlayerEngine Play(string rest, string serviceTime = "5ms") =>
        PlayScenario(
            $$$"""
            components: {api: {kind: service, replicas: 2, workers: 500, service-time: {{{serviceTime}}}}}
            workload: [{name: users, target: api, clients: 4, rate: 100/s, timeout: 10s, retry: none}]
            {{{rest}}}
            """
        );

    private static PlayerEngine PlayScenario(string text) =>
        new(
            PlaybackJson.Write(
                TestScenario.Run(TestScenario.Load($"scenario: v1\nname: card\nduration: 12s\n{text}")[0])
            )
        );
}
