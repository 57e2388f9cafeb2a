using System.Text.Json;
using System.Text.RegularExpressions;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Variations;

/// <summary>Compares the size of each tier with arithmetic, and with the answer that each file cites.</summary>
public sealed class TierSizingTests
{
    /// <summary>A server of <c>app</c> serves 10 requests a second.</summary>
    private const string TwoServices = """
        duration: 3s
        topology: {regions: {eu: {zones: [a, b, c]}}, cost: {node-hour: $0.20/h}}
        components:
          web: {kind: service, workers: 100, calls: [app], call-timeout: 3s, balance: {check: {every: 2s}}}
          app: {kind: service, workers: 1, service-time: 100ms}
        workload:
          - {name: users, target: web, clients: {eu: 6}, rate: 2/s, retry: {max: 2, attempt-timeout: 4s}, timeout: 9s}
        expect: [{that: rto < 30s}]
        """;

    [SlowTheory]
    [InlineData("gcp-regional", "zone", "db=3 web=2 app=6")]
    [InlineData("own-servers", "zone", "db=3 api=2")]
    [InlineData("aws-web", "zone", "db=2 alb=2 web=2 cache=2")]
    [InlineData("steady-availability", "zone", "db=3 api=2")]
    [InlineData("one-consumer", "region", "orders=1+1+1 billing=1+1")]
    [InlineData("aws-warm-standby", "region", "db=1+1 app=1+1")]
    [InlineData("four-shards", "cloud", "db=4+4+4")]
    [InlineData("spanner-regions", "region", "db=1+2+2")]
    public void Each_tier_gets_the_documented_size_and_the_worst_loss_repeats(
        string name,
        string level,
        string sizes
    )
    {
        var result = SurviveResult.Of(SurviveResult.Read("systems", name), level);

        Assert.Equal((0, sizes), (result.Exit, result.Sizes));
        Assert.Equal(0, result.Repeat(result.Sized).Exit);
    }

    [Fact]
    public void Shared_nodes_come_first_and_each_tier_has_its_own_cost()
    {
        var result = SurviveResult.Of(TwoServices, "zone");

        // A node costs $0.20 for 730 hours.
        Assert.Equal(
            ["292", "584"],
            result.Layouts.Select(one => $"{one.GetProperty("figures").GetProperty("cost_month_usd")}")
        );
        Assert.Equal("web=2 app=2", result.Sizes);
        Assert.All(result.Tiers, tier =>
            Assert.Equal(2, tier.GetProperty("zones").EnumerateObject().Count())
        );
    }

    // The rest must serve 25 requests a second, so three servers must remain.
    [SlowTheory]
    [InlineData("node", "web=2 app=4")]
    [InlineData("zone", "web=2 app=5")]
    public void The_rest_of_a_tier_carries_the_load(string level, string sizes) =>
        Assert.Equal(
            sizes,
            SurviveResult.Of(TwoServices.MustReplace("rate: 2/s", "rate: 25/s"), level).Sizes
        );

    // Each server of 'web' uses one of 'app', so three of each must remain. Which callers then share a server
    // depends on the count, so more servers can be worse, and each smaller count must have failed.
    [SlowFact]
    public void Callers_that_keep_to_their_nearest_server_grow_with_it()
    {
        string file = TwoServices
            .MustReplace("rate: 2/s", "rate: 20/s, roam: 100%")
            .MustReplace("balance: {", "balance: {by: nearest, ");

        string screen = InProcessCli.Run(file, "vary", "-", "--survive", "node", "-v").Output;

        int app = int.Parse(Regex.Match(screen, @"A: 4 servers for web and (\d+) for app").Groups[1].Value);
        Assert.True(app >= 4, screen);
        Assert.All(Enumerable.Range(2, app - 2), fewer =>
            Assert.Matches($@"4 servers for web and {fewer} for app\s+(Fails|Does not recover)", screen)
        );
    }

    // Seven servers cost $1,022 a month, and the nine of the doubled layout $1,314.
    [SlowFact]
    public void A_budget_applies_to_the_shrunk_layout()
    {
        string file = TwoServices
            .MustReplace("rate: 2/s", "rate: 25/s")
            .MustReplace("rto < 30s}", "rto < 30s}, {that: cost < $1200}");

        Assert.Equal("web=2 app=5", SurviveResult.Of(file, "zone").Sizes);
    }

    // No request is faster than its service time of 100 ms.
    [SlowFact]
    public void A_tier_that_carries_the_load_after_doubling_is_not_named_as_the_limit()
    {
        string file = TwoServices
            .MustReplace("rate: 2/s", "rate: 25/s")
            .MustReplace("rto < 30s}", "rto < 30s}, {that: p99(latency) < 50ms}");

        var result = SurviveResult.Of(file, "zone");

        Assert.Empty(result.Layouts);
        Assert.False(
            result.Design.TryGetProperty("limited_by", out JsonElement limit)
                && limit.ValueKind != JsonValueKind.Null
        );
    }

    // A consumer handles 10 messages a second, and 25 arrive in the end. So three of five must remain.
    [SlowFact]
    public void Consumers_are_sized_for_a_load_that_rises_late()
    {
        string file = SurviveResult
            .Read("systems", "one-consumer")
            .MustReplace("duration: 60s", "duration: 400s")
            .MustReplace("start: earliest", "start: earliest, work: 100ms")
            .MustReplace("num.partitions: 2", "num.partitions: 12")
            .MustReplace(
                "rate: 10/s",
                "rate: 4/s, stages: [{for: 200s, to: 4/s}, {for: 1s, to: 25/s}, {for: 199s, to: 25/s}]"
            );

        Assert.Matches(
            @"^orders=1\+1\+1 billing=(2\+2\+1|2\+1\+2|1\+2\+2)$",
            SurviveResult.Of(file, "region").Sizes
        );
    }

    // From 100 s, every request takes longer than the limit. The file calls the time until 150 s steady.
    [SlowFact]
    public void A_steady_expectation_covers_the_time_until_the_first_fault()
    {
        const string File = """
            duration: 170s
            topology: {regions: {eu: {zones: [a, b, c]}}}
            components:
              web: {kind: service, workers: 100, endpoints: {get: {run: get}}}
            workload: [{name: users, target: web, rate: 2/s, retry: {max: 2, attempt-timeout: 4s}, timeout: 9s}]
            faults: [{id: out, at: 150s, inject: zone-outage, zone: a}]
            script: |
              const start = Date.now();
              export async function get() { if (Date.now() - start > 100000) await sleep(500); }
            expect: [{that: rto < 30s}, {that: p99(latency) < 200ms, during: steady}]
            """;

        Assert.Empty(SurviveResult.Of(File, "zone").Layouts);
        Assert.NotEmpty(SurviveResult.Of(File.MustReplace("sleep(500)", "sleep(50)"), "zone").Layouts);
    }

    [SlowFact]
    public void A_single_service_can_have_more_than_three_servers()
    {
        string file = TwoServices
            .MustReplace("rate: 2/s", "rate: 25/s")
            .MustReplace("target: web", "target: app")
            .MustReplace("  web:", "  # web:");

        // Three servers must remain. Each client keeps to one server, so an uneven split may need a fourth.
        Assert.Matches("^app=[56]$", SurviveResult.Of(file, "zone").Sizes);
    }

    // Five doublings give 96 servers, which serve 48 requests a second.
    [SlowFact]
    public void A_load_beyond_every_size_names_the_limiting_component()
    {
        string file = TwoServices.MustReplace("100ms", "2s").MustReplace("rate: 2/s", "rate: 60/s");

        var result = SurviveResult.Of(file, "zone");

        JsonElement limit = result.Design.GetProperty("limited_by");
        Assert.Equal(
            (1, "app", 96),
            (result.Exit, $"{limit.GetProperty("component")}", limit.GetProperty("servers").GetInt32())
        );
    }

    [SlowTheory]
    [InlineData("workers: 1,", "workers: 1, autoscale: {min: 2, max: 4, target: {cpu: 60%}},", "web=2 app=4")]
    [InlineData("workers: 1,", "workers: 1, replicas: 7,", "web=2 app=2")]
    public void A_written_count_follows_its_tier_unless_it_scales_itself(
        string old,
        string replacement,
        string sizes
    ) => Assert.Equal(sizes, SurviveResult.Of(TwoServices.MustReplace(old, replacement), "zone").Sizes);

    [SlowFact]
    public void A_tier_stays_in_the_zones_that_it_names()
    {
        var result = SurviveResult.Of(
            TwoServices.MustReplace("workers: 1,", "workers: 1, runs-on: [a, b],"),
            "zone"
        );

        Assert.Equal(
            ["eu/a", "eu/b"],
            result.Tiers[1].GetProperty("zones").EnumerateObject().Select(one => one.Name)
        );
    }

    [SlowFact]
    public void Tiers_that_the_file_separates_never_share_nodes()
    {
        var result = SurviveResult.Of(SurviveResult.Read("systems", "own-servers"), "zone");

        Assert.Equal(
            "730",
            $"{Assert.Single(result.Layouts).GetProperty("figures").GetProperty("cost_month_usd")}"
        );
    }

    [SlowFact]
    public void The_written_number_of_nodes_changes_no_answer()
    {
        string file = SurviveResult
            .Read("systems", "aws-warm-standby")
            .Replace("nodes: 1", "nodes: 3", StringComparison.Ordinal);

        var result = SurviveResult.Of(file, "region");

        Assert.Equal("db=1+1 app=1+1", result.Sizes);
        Assert.Equal(
            2,
            result
                .Layouts[0]
                .GetProperty("figures")
                .GetProperty("nodes")
                .EnumerateObject()
                .Sum(one => one.Value.GetInt32())
        );
    }

    [SlowFact]
    public void A_split_brain_after_a_partition_is_a_caveat_that_repeats()
    {
        var result = SurviveResult.Of(SurviveResult.Read("systems", "azure-web"), "region");

        Assert.Equal((1, "sql=1+1 catalog=1+1 web=1+1 redis=1+1"), (result.Exit, result.Sizes));
        Assert.Contains("is cut off and returns: rpo < 5s", $"{result.Sized.GetProperty("caveats")[0]}");
        Assert.Equal(1, result.Repeat(result.Sized).Exit);
    }

    // A consumer handles 2 messages a second, and three partitions keep only three busy. But 10 arrive.
    [SlowFact]
    public void Consumers_that_fall_behind_do_not_survive_although_producers_are_served()
    {
        string file = SurviveResult
            .Read("systems", "one-consumer")
            .MustReplace("start: earliest", "start: earliest, work: 500ms")
            .MustReplace("num.partitions: 2", "num.partitions: 3");

        var result = SurviveResult.Of(file, "region");

        Assert.Empty(result.Layouts);
        Assert.Equal("billing", $"{result.Design.GetProperty("limited_by").GetProperty("component")}");
    }

    [SlowFact]
    public void Each_store_keeps_its_primary_on_a_server_of_its_own_tier()
    {
        const string File = """
            duration: 30s
            topology: {regions: {eu: {zones: [a, b, c], nodes: [n1, n2, n3]}}}
            components:
              web: {kind: service, calls: [db1, db2], balance: {check: {every: 1s}}}
              db1: {product: redis-sentinel, primary: n1}
              db2: {product: redis-sentinel, primary: n2}
            workload: {target: web, rate: 3/s, timeout: 2s}
            expect: rto < 60s
            """;

        string screen = InProcessCli.Run(File, "vary", "-", "--survive", "zone").Output;

        Assert.Matches("db1: .*primary: db1-1", screen);
        Assert.Matches("db2: .*primary: db2-2", screen);
    }

    /// <summary>The fault names the second API server, and the setting the third database server.</summary>
    [SlowFact]
    public void The_printed_design_passes_when_pasted_and_replaces_named_nodes()
    {
        string file =
            SurviveResult
                .Read("systems", "own-servers")
                .MustReplace(
                    "synchronous_mode: true,",
                    "synchronous_mode: true, primary-backup: {primary: p3},"
                ) + "faults: [{id: stop, at: 20s, for: 5s, inject: crash, nodes: [w2]}]\n";

        string[] screen = InProcessCli.Run(file, "vary", "-", "--survive", "zone").Output.Split('\n');

        string[] design =
        [
            .. screen.SkipWhile(line => !line.Contains("Paste this")).Skip(1).TakeWhile(line => line != ""),
        ];
        Assert.Equal(
            [
                "designs:",
                "sized:",
                "components:",
                "api: {servers: 2}",
                "db: {primary-backup: {primary: db-3}, servers: 3}",
                "topology:",
                "regions: {eu: {nodes: 0}}",
                "faults:",
                "stop: {nodes: [api-2]}",
            ],
            design.Select(line => line.Trim())
        );
        string pasted = $"{file}{string.Join('\n', design)}\n".MustReplace(
            "rto < 60s}",
            "rto < 60s}, {that: cost == $730}"
        );
        (int exit, string output, string error) = InProcessCli.Run(pasted, "run", "-", "--no-report");
        Assert.True(exit == 0, output + error);
    }

    [Fact]
    public void The_screen_has_the_rate_the_tiers_and_each_loss()
    {
        string screen = InProcessCli.Run(TwoServices, "vary", "-", "--survive", "zone", "--jobs", "1").Output;

        Assert.Matches(@"Load .*a rate of 2/s", screen);
        Assert.Matches(@"(?m)^ +app +1 +1 +2 +\$292", screen);
        Assert.Matches(
            @"(?s)zone eu/a .*zone eu/b .*node web-1 .*On shared nodes: 2 nodes.*Why not smaller",
            screen
        );
    }
}
