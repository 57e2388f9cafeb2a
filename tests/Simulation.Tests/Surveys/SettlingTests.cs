using System.Text.Json;
using Simulation.Testing;
using Simulation.Tests.Documentation;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Surveys;

/// <summary>The expected times follow from the timers, which the first line of each file explains.</summary>
public sealed class SettlingTests
{
    [SlowTheory]
    [InlineData("autoscale-4m", "node:a1:lost", 240, 400)]
    [InlineData("cold-pool", "node:p1:lost", 330, 480)]
    [InlineData("decide-then-promote", "region:east:lost", 1080, 1120)]
    [InlineData("dns-ttl-15m", "region:east:lost", 600, 950)]
    [InlineData("patroni-ttl", "node:p1:lost", 1180, 1230)]
    [InlineData("patroni-ttl", "db:primary-down", 1180, 1230)]
    [InlineData("quick-election", "db:leader-down", 0, 5)]
    [InlineData("slow-checks", "region:east:lost", 1080, 1260)]
    public void An_outage_is_watched_until_it_ends(string name, string fault, int least, int most)
    {
        JsonElement row = RowOf(name, fault);

        Assert.Equal("ended", row.Text("outage_state"));
        Assert.InRange(SecondsOf(row, "outage_ns"), least, most);
    }

    [Theory]
    [InlineData("1")]
    [InlineData("2")]
    [InlineData("3")]
    public void Rare_writes_do_not_pass_a_limit_below_the_shipping_period(string seed) =>
        Assert.InRange(
            Screen(
                "ship-10s",
                "--fault=region:east:lost",
                "--fail-on=rpo > 2s",
                "--set=workload.users.rate=0.05/s",
                "--seed",
                seed
            ).Exit,
            1,
            2
        );

    [Fact]
    public void A_cache_that_outlasts_the_watch_leaves_the_errors_unknown() =>
        Assert.Equal(
            2,
            Screen(
                "cache-hides",
                "--fault=node:d1:lost",
                "--fail-on=errors > 5%",
                "--set=components.cache.ttl=2h"
            ).Exit
        );

    [Fact]
    public void The_command_of_a_long_outage_repeats_it()
    {
        JsonElement row = RowOf("restore-30m", "region:east:lost");

        string[] repeat = [.. ShellLine.Simlab(row.Text("command"))!, "--no-report", "-o", "plain"];

        Assert.InRange(SecondsOf(row, "outage_ns"), 1800, 1840);
        Assert.Matches("RTO +30 min", Simlab(FileOf("restore-30m"), repeat).Output);
    }

    [SlowTheory]
    [InlineData("cache-and-web", "zone:a:lost", "(until repair|over)")]
    [InlineData("cache-hides", "node:d1:lost", "until repair")]
    [InlineData("colder-pool", "node:p1:lost", "over 10 min")]
    [InlineData("one-server", "node:a1:lost", "until repair")]
    public void A_lasting_outage_is_a_single_point_of_failure(string name, string fault, string text) =>
        Assert.Matches(
            $"(?s)Single points of failure.*{fault} +{text}",
            Screen(name, "--fault", fault).Output
        );

    [SlowTheory]
    [InlineData("ship-7s", "region:east:lost", 5.5, 7)]
    [InlineData("ship-10s", "region:east:lost", 8.5, 10)]
    [InlineData("ship-15m", "region:east:lost", 890, 900)]
    [InlineData("ship-after-warmup", "region:east:lost", 43, 45)]
    [InlineData("ship-and-others", "region:east:lost", 5.5, 7)]
    [InlineData("ship-hung", "db:primary-hung", 19, 20)]
    [InlineData("write-behind-5m", "node:c2:lost", 285, 300)]
    public void The_rpo_is_that_of_a_fault_just_before_a_flush(
        string name,
        string fault,
        double least,
        double most
    ) => Assert.InRange(SecondsOf(RowOf(name, fault), "rpo_ns"), least, most);

    [Theory]
    [InlineData("ship-10s", "rpo > 2s", 1)]
    [InlineData("ship-10s", "rpo > 11s", 0)]
    [InlineData("only-copy", "lost_writes > 1000", 2)]
    [InlineData("restore-30m", "rto > 20m", 1)]
    [InlineData("restore-30m", "rto > 40m", 0)]
    [InlineData("restore-30m", "recovery > 40m", 0)]
    public void A_rule_applies_to_the_settled_value(string name, string rule, int exit) =>
        Assert.Equal(exit, Screen(name, "--fault", "region:east:lost", "--fail-on", rule).Exit);

    // At 1,000/s, the longest run ends after 300 s, which is before the restore does.
    [SlowTheory]
    [InlineData("rto > 1m", 1)]
    [InlineData("rto > 40m", 2)]
    public void An_outage_that_outlasts_the_longest_run_is_unknown(string rule, int exit)
    {
        string busy = FileOf("restore-30m").MustReplace("rate: 4/s", "rate: 1000/s");

        var result = Simlab(
            busy,
            "survey",
            "-",
            "--no-report",
            "--fault",
            "region:east:lost",
            "--fail-on",
            rule
        );

        Assert.Equal(exit, result.Exit);
        Assert.Matches(@"(?s)No end of the outage was seen.*over 5 min\?", result.Output);
    }

    [Fact]
    public void A_fixed_end_does_not_move() =>
        Assert.Equal(
            "unknown",
            RowOf("restore-30m", "region:east:lost", "--fault-for", "40s").Text("outage_state")
        );

    [SlowFact]
    public void The_only_balancer_and_its_zone_are_the_single_points_of_failure() =>
        Assert.Equal(
            ["node:lb1:lost", "zone:a:lost"],
            VariantsOf("one-balancer")[0]
                .GetProperty("single_points")
                .EnumerateArray()
                .Select(one => one.GetString())
        );

    // Four workers have 2.7/s to spare, and two fall behind.
    [SlowFact]
    public void A_backlog_is_watched_until_it_has_drained()
    {
        JsonElement variant = VariantsOf(
            "catch-up",
            "--fault",
            "node:db1:lost",
            "--fault",
            "zone:b:lost",
            "--fail-on",
            "lost_writes > 0"
        )[0];

        JsonElement failover = variant
            .GetProperty("rows")
            .EnumerateArray()
            .First(row => row.Text("fault") == "node:db1:lost");
        Assert.InRange(SecondsOf(failover, "caught_up_ns"), 60, 400);
        Assert.Equal(
            "zone:b:lost",
            Assert.Single(variant.GetProperty("single_points").EnumerateArray()).GetString()
        );
    }

    [Fact]
    public void Patroni_needs_its_arbiter_unless_it_is_in_failsafe_mode()
    {
        JsonElement variants = VariantsOf("arbiter", "--fault", "db:arbiter-down", "--fault-for", "60s");

        Assert.InRange(variants[0].GetProperty("rows")[1].Result(0, "error_ratio"), 40.0 / 60, 1);
        Assert.Equal(0, variants[1].GetProperty("rows")[1].Result(0, "error_ratio"));
    }

    // Half a loss a year costs half of the promotion's time.
    [SlowFact]
    public void The_yearly_downtime_of_a_slow_failover_is_its_duration_times_its_rate() =>
        Assert.Equal(
            [4, 6, 15],
            VariantsOf("slow-restore", "--fault", "region:*:lost")
                .EnumerateArray()
                .Select(one =>
                    Math.Round(
                        SecondsOf(one.GetProperty("yearly").GetProperty("workloads")[0], "downtime_min_ns")
                            / 60
                    )
                )
        );

    // A loss comes 7.5 minutes after a shipment on average, which is 1,800 writes.
    [SlowFact]
    public void The_yearly_lost_writes_are_the_mean_over_the_shipping_period()
    {
        string rated =
            FileOf("ship-15m")
            + "availability: {target: 99%, failures: {\"region:east:lost\": {rate: 1/year, repair: 1h}}}";

        string output = Simlab(
            rated,
            "survey",
            "-",
            "--no-report",
            "--fault",
            "region:east:lost",
            "-o",
            "json"
        ).Output;

        JsonElement year = JsonElement
            .Parse(output)
            .GetProperty("variants")[0]
            .GetProperty("yearly")
            .GetProperty("workloads")[0];
        Assert.InRange(year.GetProperty("destroyed_writes").GetDouble(), 1_600, 2_100);
    }

    [SlowFact]
    public void No_layout_that_ships_logs_every_15_minutes_meets_an_rpo_of_two()
    {
        JsonElement layouts = LayoutsOf("backup-rpo", "region");

        Assert.All(layouts.EnumerateArray(), layout =>
            Assert.Contains("replication.mode", $"{layout.GetProperty("changes")}")
        );
    }

    // A worker does 1.67/s of the 4/s, so three must remain.
    [SlowFact]
    public void A_layout_may_take_minutes_to_catch_up() =>
        Assert.Equal(
            "4",
            LayoutsOf("backlog-deadline", "node")[0]
                .GetProperty("changes")
                .GetProperty("components.worker.members")
                .ToString()
        );

    private static string FileOf(string name) =>
        File.ReadAllText(Repository.PathOf("tests", "data", "settling", name + ".yaml"));

    private static (int Exit, string Output, string Error) Screen(string name, params string[] options) =>
        Simlab(FileOf(name), ["survey", "-", "--no-report", "--jobs", "1", .. options]);

    private static JsonElement VariantsOf(string name, params string[] options) =>
        JsonElement.Parse(Screen(name, [.. options, "-o", "json"]).Output).GetProperty("variants");

    private static JsonElement RowOf(string name, string fault, params string[] options) =>
        VariantsOf(name, ["--fault", fault, .. options])[0].GetProperty("rows")[1];

    private static JsonElement LayoutsOf(string name, string level)
    {
        string file = Repository.PathOf("tests", "data", "survive", name + ".yaml");
        string output = Simlab("", "vary", file, "--survive", level, "-o", "json").Output;
        return JsonElement.Parse(output).GetProperty("designs")[0].GetProperty("passes_with");
    }

    private static double SecondsOf(JsonElement parent, string key) =>
        parent.GetProperty(key).GetDouble() / 1e9;
}
