using System.Text.Json;
using Simulation.Testing;
using Simulation.Tests.Documentation;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Cli;

/// <summary>Compares the table of <c>simlab compare</c> with arithmetic, definitions and other commands.</summary>
public sealed class CompareTableTests
{
    private const string Service = """
        scenario: v1
        name: plain
        duration: 5s
        components: {api: {kind: service}}
        workload: [{name: users, target: api, rate: 40/s}]

        """;

    private const string Levels = """
        scenario: v1
        name: levels
        duration: 5s
        params: {level: session, shards: 1}
        topology: {regions: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}}
        components:
          db: {kind: database, shards: "${shards}", replication: {consistency: "${level}"}}
        workload: [{name: users, target: db, clients: {a: 2, b: 2, c: 2}, rate: 50/s}]

        """;

    private static readonly string[] Models =
    [
        "linearizable",
        "causal",
        "read-your-writes",
        "monotonic-reads",
        "monotonic-writes",
        "writes-follow-reads",
    ];

    private static readonly string ThreeClouds = File.ReadAllText(
        Repository.PathOf("scenarios", "three-clouds.yaml")
    );

    // Each letter is one of the models: 'P' is promised by the level's definition, 'x' is broken, and '.' is either.
    [SlowTheory]
    [InlineData("linearizable", 1, "PPPPPP")]
    [InlineData("linearizable", 4, "PPPPPP")]
    [InlineData("sequential", 1, "xPPPPP")]
    [InlineData("sequential", 4, "xxPPxx")]
    [InlineData("causal", 1, "xPPPPP")]
    [InlineData("causal", 4, "xxPPxx")]
    [InlineData("session", 1, "x.PPPP")]
    [InlineData("session", 4, "xxPPxx")]
    [InlineData("consistent-prefix", 1, "xxxPP.")]
    [InlineData("consistent-prefix", 4, "xxxPxx")]
    [InlineData("eventual", 1, "xxxxxx")]
    public void No_level_breaks_a_guarantee_that_it_promises(string level, int shards, string expected)
    {
        JsonElement table = TableOf(
            Levels,
            "guarantees",
            "--set",
            $"level={level}",
            "--set",
            $"shards={shards}"
        );

        char LetterOf(string model, char wanted) =>
            wanted == '.'
                ? '.'
                : CellsOf(table, model)[0] switch
                {
                    var cell when cell.Text("state") == "broken" => 'x',
                    var cell when cell.Text("text") == "held" => 'P',
                    _ => '?',
                };
        Assert.Equal(expected, string.Concat(Models.Zip(expected, LetterOf)));
        Assert.Equal(
            shards > 1 && level != "linearizable",
            $"{table.GetProperty("notes")}".Contains("span keys")
        );
    }

    [Fact]
    public void The_command_of_a_broken_guarantee_shows_the_violation()
    {
        JsonElement cell = CellsOf(
            TableOf(Levels, "guarantees", "--set", "level=eventual", "--seeds", "1"),
            "read-your-writes"
        )[0];

        string output = Simlab(
            Levels,
            [.. ShellLine.Simlab(cell.Text("command"))!, "--no-report", "-o", "plain"]
        ).Output;

        Assert.StartsWith("broken", cell.Text("text"));
        Assert.Matches("read your writes.* +broken", output);
    }

    [SlowFact]
    public void A_cache_that_hides_the_guarantees_of_its_store_is_named()
    {
        string cached = Levels
            .MustReplace("target: db", "target: cache")
            .MustReplace(
                "components:",
                "components:\n  cache: {kind: cache, of: db, pattern: read-through, ttl: 5s}"
            );

        JsonElement table = TableOf(cached, "guarantees", "--set", "level=linearizable");

        Assert.Equal("broken", CellsOf(table, "linearizable")[0].Text("state"));
        Assert.Contains(
            "db provides linearizable, but reads go through cache.",
            $"{table.GetProperty("notes")}"
        );
    }

    // The leader spends 2.4 ms on a request. Otherwise each of three nodes does a third of the reads and all writes.
    [SlowFact]
    public void Each_cell_equals_what_the_command_for_its_section_gives()
    {
        JsonElement table = TableOf(ThreeClouds, "all");
        JsonElement Other(string key, params string[] words) =>
            JsonElement
                .Parse(Simlab(ThreeClouds, [words[0], "-", .. words[1..], "-o", "json"]).Output)
                .GetProperty(key);
        double[] Values(string key) =>
            [.. CellsOf(table, key).Select(cell => cell.GetProperty("value").GetDouble())];

        JsonElement[] surveys =
        [
            .. Other("variants", "survey", "--no-report", "--fault", "*:lost").EnumerateArray(),
        ];
        IEnumerable<double> Worst(string level, string key) =>
            surveys.Select(one =>
                one.GetProperty("rows")
                    .EnumerateArray()
                    .Where(row => row.Text("fault").StartsWith(level, StringComparison.Ordinal))
                    .Max(row => row.GetProperty(key).GetDouble())
            );
        IEnumerable<double> Median(string metric) =>
            Other("runs", "run", "--seeds", "5", "--no-report")
                .EnumerateArray()
                .GroupBy(run => run.GetProperty("cell").Text("level"))
                .Select(runs =>
                    runs.Select(run =>
                            run.GetProperty("workloads")[0]
                                .GetProperty("windows")[0]
                                .GetProperty(metric)
                                .GetDouble()
                        )
                        .Order()
                        .ElementAt(2)
                );

        Assert.InRange(Values("capacity")[0], 0.85 * 1000 / 2.4, 1000 / 2.4);
        Assert.Equal(
            Other("designs", "capacity", "--stall", "0s", "--for", "3s")
                .EnumerateArray()
                .Select(one => one.GetProperty("sustained_rate").GetDouble()),
            Values("capacity")
        );
        Assert.Equal(Median("latency_p99_ns"), Values("p99"));
        Assert.Equal(Median("stale_reads"), Values("stale_reads"));
        Assert.Equal(Worst("node:", "outage_ns"), Values("outage.node"));
        Assert.Equal(Worst("region:", "outage_ns"), Values("outage.region"));
        Assert.Equal(Worst("region:", "rpo_ns"), Values("rpo.region"));
        Assert.Equal(
            surveys.Select(one =>
                one.GetProperty("yearly")
                    .GetProperty("workloads")[0]
                    .GetProperty("downtime_min_ns")
                    .GetDouble()
            ),
            Values("downtime"),
            (one, other) => Math.Abs(one - other) <= 1e6
        );
        Assert.All(Values("cost"), cost => Assert.Equal(3 * 0.20 * 730, cost, 0.01));
    }

    [SlowTheory]
    [InlineData("one-balancer", "single-points", "node lb1")]
    [InlineData("one-balancer", "outage.zone", "until repair")]
    [InlineData("ship-15m", "rpo.region", "last 15 min")]
    [InlineData("restore-30m", "outage.region", "30 min")]
    public void A_failure_row_shows_the_worst_place(string name, string key, string text)
    {
        string scenario = File.ReadAllText(Repository.PathOf("tests", "data", "settling", name + ".yaml"));

        Assert.Equal(text, CellsOf(TableOf(scenario, "failures", "--seeds", "1"), key)[0].Text("text"));
    }

    [Fact]
    public void A_design_in_one_region_does_not_survive_its_loss()
    {
        const string Designs = """
            topology: {regions: {east: {nodes: 2}}}
            designs:
              one: {}
              two: {topology: {regions: {west: {nodes: 2}}}}
            """;

        JsonElement table = TableOf(Service + Designs, "failures", "--seeds", "1");

        Assert.Equal(
            ["lasting", "ended"],
            CellsOf(table, "outage.region").Select(cell => cell.Text("state"))
        );
        Assert.Equal(
            ["region east", "none"],
            CellsOf(table, "single-points").Select(cell => cell.Text("text"))
        );
    }

    [Fact]
    public void A_plain_file_gets_the_rows_that_apply_and_one_line_on_the_others()
    {
        (int exit, string output, _) = Simlab(
            Service.MustReplace("kind: service", "kind: kv-store, protocol: raft"),
            "compare",
            "-",
            "--seeds",
            "1"
        );

        Assert.Equal(0, exit);
        Assert.Matches("sustains about +no limit set", output);
        Assert.DoesNotMatch("served during fault|throughput +[0-9]|Totals", output);
        Assert.Matches("(?s)Add 'faults'.*'availability'.*'topology.cost'.*'designs'", output);
    }

    [Fact]
    public void A_failed_expectation_does_not_change_the_exit_code() =>
        Assert.Equal(
            0,
            Simlab(
                Service + "expect: [{that: availability < 1%}]",
                "compare",
                "-",
                "--only",
                "as-written"
            ).Exit
        );

    [Theory]
    [InlineData("--fail-on", "p99 worse")]
    [InlineData("--metric", "p99")]
    [InlineData("--baseline", "a")]
    [InlineData("-o", "json")]
    [InlineData("-o", "csv")]
    public void A_gate_or_a_test_of_significance_has_no_table(string option, string value)
    {
        (int exit, string output, _) = Simlab(
            Service + "designs: {a: {}, b: {}}",
            "compare",
            "-",
            option,
            value
        );

        Assert.Equal(0, exit);
        Assert.DoesNotMatch("sustains about|overview", output);
    }

    [Fact]
    public void A_section_cannot_be_selected_for_a_gate() =>
        Assert.Equal(
            64,
            Simlab(Service, "compare", "-", "--only", "capacity", "--fail-on", "p99 worse").Exit
        );

    [Fact]
    public void Names_stay_text_on_the_page()
    {
        string page = Simlab(
            Service + "designs: {\"<b>a\": {}, b: {}}",
            "compare",
            "-",
            "--only",
            "as-written",
            "-o",
            "html"
        ).Output;

        Assert.Contains("&lt;b&gt;a", page);
        Assert.DoesNotContain("<b>a", page);
    }

    [Fact]
    public void A_run_does_not_credit_a_store_with_a_guarantee_that_its_ground_truth_breaks()
    {
        string roaming =
            Levels
                .MustReplace(
                    "rate: 50/s",
                    "rate: 50/s, roam: 100%, keys: {count: 20}, mix: {read: 80%, write: 20%}"
                )
                .MustReplace("duration: 5s", "duration: 30s")
            + "faults: [{at: 10s, for: 10s, inject: partition, regions: [a], clients: spared}]\n"
            + "check: [{history: users, models: [all], severity: warn}]";

        string output = Simlab(
            roaming,
            "run",
            "-",
            "--set",
            "level=eventual",
            "--seed",
            "1",
            "--no-report",
            "-o",
            "json"
        ).Output;

        JsonElement workload = JsonElement.Parse(output).GetProperty("runs")[0].GetProperty("workloads")[0];
        JsonElement truth = workload
            .GetProperty("white_box")
            .EnumerateArray()
            .First(one => one.Text("model") == "read-your-writes");
        Assert.True(truth.GetProperty("breaches").GetInt32() > 0);
        Assert.DoesNotMatch("read-your-writes|session|causal|pram", workload.Text("observed"));
    }

    private static JsonElement TableOf(string scenario, string section, params string[] options)
    {
        (int exit, string output, string error) = Simlab(
            scenario,
            ["compare", "-", "--only", section, "-o", "json", .. options]
        );
        Assert.True(exit == 0, error);
        return JsonElement.Parse(output).GetProperty("overview");
    }

    private static JsonElement[] CellsOf(JsonElement table, string key) =>
        [
            .. table
                .GetProperty("rows")
                .EnumerateArray()
                .Single(row => row.Text("key") == key)
                .GetProperty("cells")
                .EnumerateArray(),
        ];
}
