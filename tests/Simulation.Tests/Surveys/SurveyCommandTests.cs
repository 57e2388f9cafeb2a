using System.Text.Json;
using System.Xml.Linq;
using Simulation.Testing;
using Simulation.Tests.Documentation;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Surveys;

public sealed class SurveyCommandTests
{
    private static readonly string AsyncStore = Store.MustReplace(
        "protocol: raft",
        "protocol: primary-backup, primary-backup: {mode: async, lag: 1s}"
    );

    [Fact]
    public void Every_component_replica_role_and_place_has_its_faults()
    {
        IEnumerable<string> ids = Survey(Store, "--list")
            .Output.Split('\n')
            .Where(line => line is [not ' ', ..])
            .Select(line => line.Split(' ')[0]);

        string[] places =
        [
            "zone:eu/a",
            "zone:us/a",
            "zone:b",
            "region:eu",
            "region:us",
            "region:ap",
            "cloud:aws",
            "cloud:gcp",
        ];
        Assert.Equal(
            [
                .. "down hung slow one-down leader-down leader-hung".Split(' ').Select(mode => "db:" + mode),
                .. places.SelectMany(place => new[] { place + ":lost", place + ":cut-off" }),
            ],
            ids.Where(id => !id.StartsWith("node:", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void A_place_without_servers_has_no_row_that_could_pass()
    {
        string scenario = Store.MustReplace("protocol: raft", "protocol: raft, runs-on: [n1]");

        JsonElement variant = Variants(scenario, "--fault", "region:*:lost")[0];

        Assert.Equal(
            ["none", "region:eu:lost"],
            variant.GetProperty("rows").EnumerateArray().Select(row => row.Text("fault"))
        );
        Assert.Contains(
            "have no rows: us/a, ap/b",
            variant.GetProperty("notes").ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Faults_are_ranked_by_failed_requests_and_hurt_only_the_endpoints_that_need_their_target()
    {
        JsonElement[] rows = Rows(Shop, "--fault", "*:down");

        Assert.Equal(
            [("none", 0, 0), ("web:down", 1, 1), ("orders:down", 0, 1), ("recs:down", 0, 0)],
            rows.Select(row =>
                (row.Text("fault"), row.Result(0, "error_ratio"), row.Result(1, "error_ratio"))
            )
        );
        Assert.Single(rows.Select(row => row.Result(0, "requests")).Distinct());
    }

    [Fact]
    public void A_hung_dependency_fails_every_request_up_to_the_end_of_the_window() =>
        Assert.Equal(1, Rows(Shop, "--fault", "orders:hung")[1].Result(1, "error_ratio"));

    [Fact]
    public void A_slow_dependency_adds_the_given_time() =>
        Assert.InRange(
            Rows(Shop, "--fault", "orders:slow", "--slow", "70ms")[1].Result(1, "latency_p99_ns"),
            70e6,
            90e6
        );

    [Fact]
    public void The_loss_of_the_leader_hurts_and_that_of_a_follower_does_not()
    {
        JsonElement[] rows = Rows(Store, "--fault", "db:leader-down", "--fault", "db:one-down");

        Assert.Equal(["none", "db:leader-down", "db:one-down"], rows.Select(row => row.Text("fault")));
        Assert.True(rows[1].Result(0, "latency_p99_ns") > 1.5 * rows[2].Result(0, "latency_p99_ns"));
    }

    [Theory]
    [InlineData("1")]
    [InlineData("2")]
    [InlineData("3")]
    public void One_replica_down_hits_the_replica_that_the_only_client_uses(string seed) =>
        Assert.True(
            Rows(
                Shop.MustReplace("kind: service\n", "kind: service\n    replicas: 3\n"),
                "--fault",
                "web:one-down",
                "--seed",
                seed
            )[1]
                .GetProperty("failed_per_second")
                .GetDouble() > 0
        );

    [Fact]
    public void Replicas_on_nodes_that_a_component_adds_can_fail()
    {
        const string Cluster = """
            scenario: v1
            name: cluster
            duration: 10s
            components: {shop: {kind: cluster, deployments: {web: {replicas: 2}}}}
            workload: [{name: users, target: shop.web, rate: 5/s}]
            """;

        JsonElement[] rows = Rows(Cluster, "--fault", "*-down");

        Assert.Contains("shop.web:one-down", rows.Select(row => row.Text("fault")), StringComparer.Ordinal);
        Assert.All(rows, row => Assert.Equal("measured", row.Text("status")));
    }

    [Fact]
    public void Clients_in_a_lost_cloud_keep_sending()
    {
        JsonElement[] rows = Rows(Store, "--fault", "cloud:aws:lost");

        Assert.Equal(rows[0].Result(0, "requests"), rows[1].Result(0, "requests"));
        Assert.Equal(1, rows[1].Result(0, "error_ratio"));
    }

    [Fact]
    public void Lost_writes_fail_the_gate_only_with_asynchronous_replication()
    {
        string[] options = ["--fault", "region:eu:lost", "--fail-on", "lost_writes > 0"];

        Assert.Equal((1, 0), (Survey(AsyncStore, options).Exit, Survey(Store, options).Exit));
    }

    [Fact]
    public void A_consistency_claim_of_the_scenario_is_checked_under_each_fault()
    {
        const string Claim = "expect: [{that: history(users) is linearizable}]";
        string[] options = ["--fault", "region:eu:lost", "--fault-for", "20s", "--fail-on", "consistency"];
        string Run(string store) =>
            Simlab(store + Claim, ["survey", "-", "--no-report", "--jobs", "1", .. options]).Output;

        Assert.Contains("users violates linearizable", Run(AsyncStore), StringComparison.Ordinal);
        Assert.Contains("0 failed, 0 undecided, 2 passed", Run(Store), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("recs:down", "errors > 1%", 0)]
    [InlineData("orders:down", "errors > 1%", 1)]
    [InlineData("orders:down", "errors(product) > 1%", 0)]
    [InlineData("orders:slow", "p99 > 100ms", 1)]
    [InlineData("orders:down", "p99 > 100ms", 2)]
    [InlineData("recs:down", "consistency", 2)]
    [InlineData("recs:down", "lost_writes > 0", 2)]
    public void The_gate_passes_only_on_evidence(string fault, string rule, int exit) =>
        Assert.Equal(exit, Survey(Shop, "--fault", fault, "--fail-on", rule).Exit);

    [Fact]
    public void A_workload_without_requests_in_the_window_does_not_pass_the_gate()
    {
        string late = Shop + "  - {name: late, target: web, rate: 20/s, starts: 9s}";

        Assert.Equal(
            2,
            Survey(late, "--fault", "recs:down", "--fault-at", "1s", "--fail-on", "errors > 1%").Exit
        );
    }

    [Fact]
    public void Rows_that_the_time_limit_cancels_are_errors_in_junit()
    {
        (int exit, string output, _) = Survey(
            Shop,
            "--time-limit",
            "1us",
            "--fail-on",
            "errors > 99%",
            "-o",
            "junit"
        );

        Assert.Equal(2, exit);
        Assert.All(XElement.Parse(output).Descendants("testcase").DefaultIfEmpty(), test =>
            Assert.NotNull(test?.Element("error"))
        );
    }

    [Fact]
    public void The_command_of_a_row_repeats_its_run_in_its_variant()
    {
        string matrix =
            Store.MustReplace("protocol: raft", "protocol: \"${p}\"")
            + "params: {p: raft}\nmatrix: {p: [primary-backup, raft], seed: [7, 8]}";
        JsonElement variants = Variants(matrix, "--fault", "region:us:lost", "--recover-for", "1ms");
        JsonElement row = variants[1].GetProperty("rows")[1];

        (_, string output, string error) = Simlab(
            matrix,
            [.. ShellLine.Simlab(row.Text("command"))!, "--no-report", "-o", "json"]
        );

        Assert.True(output.Length > 0, error);
        JsonElement run = Assert.Single(JsonElement.Parse(output).GetProperty("runs").EnumerateArray());
        JsonElement window = run.GetProperty("workloads")[0].GetProperty("windows")[1];
        Assert.Equal((2, "raft"), (variants.GetArrayLength(), run.GetProperty("cell").Text("p")));
        Assert.Equal(
            (row.Result(0, "requests") - row.Result(0, "failed"), row.Result(0, "latency_p99_ns")),
            (window.GetProperty("succeeded").GetDouble(), window.GetProperty("latency_p99_ns").GetDouble())
        );
    }

    [Fact]
    public void The_default_window_has_a_thousand_requests_of_each_workload()
    {
        (_, string output, _) = Simlab(
            Shop,
            "survey",
            "-",
            "--no-report",
            "--jobs",
            "1",
            "--fault",
            "web:down",
            "-o",
            "json"
        );

        JsonElement baseline = JsonElement.Parse(output).GetProperty("variants")[0].GetProperty("rows")[0];
        Assert.All([0, 1], workload => Assert.InRange(baseline.Result(workload, "requests"), 1_000, 1_300));
    }

    [Theory]
    [InlineData("survey - --fault store:down", "matches no fault")]
    [InlineData("survey - --fault order:down", "did you mean orders:down?")]
    [InlineData("survey - --skip *", "leaves no fault")]
    [InlineData("survey - --fail-on errors", "takes a rule")]
    [InlineData("survey - --fail-on errors>100%", "takes a rule")]
    [InlineData("survey - --fail-on errors(web)>1%", "unknown workload")]
    [InlineData("survey - --fail-on lost_work(product)>0", "takes a rule")]
    [InlineData("survey - -o junit", "needs --fail-on")]
    [InlineData("survey - --slow 0s", "from 1ms to 24h")]
    [InlineData("run - --slow 1s", "only with --fault")]
    [InlineData("run - --fault web:dwn", "did you mean web:down?")]
    [InlineData("run - --fault web:down --swarm", "cannot be combined")]
    [InlineData("run - --fault web:down --alternatives better", "no better alternatives")]
    public void Invalid_options_are_usage_errors(string line, string message)
    {
        (int exit, _, string error) = Simlab(Shop, line.Split(' '));

        Assert.Equal(64, exit);
        Assert.Contains(message, error.ReplaceLineEndings(" "), StringComparison.Ordinal);
    }

    [Fact]
    public void Names_from_the_scenario_stay_plain_text()
    {
        string marked = Shop.MustReplace("GET /product", "\"<img src=x> | *a*\"");
        string folder = Directory.CreateTempSubdirectory("simlab-survey-").FullName;

        string markdown = Simlab(
            marked,
            "survey",
            "-",
            "--out",
            folder,
            "--jobs",
            "1",
            "--fault",
            "web:down",
            "--fault-for",
            "1s",
            "-o",
            "md"
        ).Output;
        string html = File.ReadAllText(Path.Combine(folder, "shop", "survey.html"));
        Directory.Delete(folder, recursive: true);

        Assert.Contains(@"&lt;img src=x> \| \*a\*", markdown, StringComparison.Ordinal);
        Assert.Contains("&lt;img src=x&gt; | *a*", html, StringComparison.Ordinal);
    }

    [SlowFact]
    public void Results_do_not_depend_on_the_number_of_jobs()
    {
        string Run(string jobs) =>
            SimlabProgram
                .Run([
                    "survey",
                    "hello-partition",
                    "--fault",
                    "store:*",
                    "--fault-for",
                    "3s",
                    "--no-report",
                    "-o",
                    "json",
                    "--jobs",
                    jobs,
                ])
                .Output;

        string serial = Run("1");

        Assert.Contains("\"measured\"", serial, StringComparison.Ordinal);
        Assert.Equal(serial, Run("4"));
    }
}
