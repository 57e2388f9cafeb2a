using System.Text.RegularExpressions;
using Simulation.Catalogue;
using Simulation.Reports.Designs;
using Simulation.Testing;

namespace Simulation.Tests.Reports.Setup;

/// <summary>Questions with known answers, which the files in <c>tests/data/screens</c> derive.</summary>
public sealed class ScreenCaseTests
{
    private const string Requests = "availability, throughput, p50 latency, p99 latency";

    /// <summary>The rows if over 95% of a fixed rate is served, so that the throughput says nothing.</summary>
    private const string Served = "availability, p50 latency, p99 latency";
    private const string Api = "duration: 10s\ncomponents: {api: {kind: service, workers: 8}}\n";

    [SlowTheory, Landing]
    [InlineData("failover", $"served during 'out', {Requests}, lost writes, RTO, RPO")]
    [InlineData("hot-key", $"{Requests}, db: requests on the busiest shard")]
    [InlineData(
        "consumer",
        $"served during 'dies', {Served}, mail: max consumer lag, mail: p99 end-to-end latency, mail: redeliveries"
    )]
    [InlineData("shared-router", $"served during 'down', {Requests}, RTO")]
    [InlineData("home-product", $"{Served}, p90 latency")]
    [InlineData("failures-not-shown", Requests)]
    [InlineData("usual-failures", $"served during 'blip', {Requests}")]
    [InlineData("region-cut", $"served during 'cut' in near, served during 'cut' in far, {Requests}, RTO")]
    public void The_rows_come_in_five_groups(string name, string labels) =>
        Assert.Equal(labels, LabelsOf(Run(name)));

    [SlowTheory, Landing]
    [InlineData("no-throughput", @"throughput 96/s 40\d/s")]
    [InlineData("no-rto", @"RTO 11 s RPO (1\.9|2) s")]
    [InlineData("failures-not-shown", @"availability (49|50)\.\d% (49|50)\.\d%")]
    [InlineData("equal-failures", @"availability 6\d\.\d% 6\d\.\d%")]
    [InlineData("restart", @"from 5s to 10s.* served during 'reboot' 0\.0%")]
    [InlineData("lasting-crash", @"to the end.* served during 'dies' 9[3-7]\.\d%")]
    [InlineData(
        "writes-fail",
        @"reads served during 'down' (9[5-9]|100)\.\d+% writes served during 'down' 0\.0%"
    )]
    [InlineData("all-fail", @"Results served during 'hang' 0\.0% availability")]
    [InlineData("proxy-across-cut", "proxy routing.* had to forward requests")]
    [InlineData("added-voter", "It hits 2 of 3 nodes of the failover vote")]
    [InlineData("shared-router", "The only client was using a router on an affected node")]
    [InlineData("citus-coordinator-not-named", "It hits the coordinator's primary")]
    [InlineData("hot-partition", @"received 7\d messages a second, and its consumer processed 50\.")]
    [InlineData("stale-in-partition", @"latest write, during fault 'cut'\. Expectations")]
    [InlineData(
        "full-link",
        @"RTO never.* the link from far to west was 8(\.\d+)? Mbit/s, above the capacity of 4 Mbit/s"
    )]
    [InlineData(
        "primary-cut-off",
        @"a failover could start only 1[01](\.\d)?s after .*; the secondary b-\d confirmed writes late"
    )]
    [InlineData("home-shards", "Passed")]
    [InlineData("home-raft", "Passed")]
    [InlineData("usual-failures", @"was down\. From 0(\.\d)?s to .* \(application error\)")]
    [InlineData("early-window", "the system fell behind later")]
    [InlineData("three-datacentres", @"3 replicas \(1 in dc1, 1 in dc2, 1 in dc3\).* Passed")]
    public void The_screen_has_the_answer(string name, string pattern) =>
        Assert.Matches(pattern, ScreenOf(Run(name)));

    [SlowTheory, Landing]
    [InlineData("writes-fail", "No client")]
    [InlineData("home-product", "home region")]
    [InlineData("late-backlog", "fell behind later")]
    [InlineData("citus-coordinator-not-named", "?")]
    public void The_screen_omits_what_does_not_apply(string name, string words) =>
        ScreenOf(Run(name)).Lacks(words);

    [Fact]
    public void A_shard_with_few_replicas_has_one_at_home() =>
        Assert.Equal(
            Simulation.Reports.ExitCode.Held,
            Run("home-shards", "components.db.replication.factor=2").Exit
        );

    [SlowTheory]
    // The router takes 10 s to react, and the promotion waits for minutes.
    [InlineData("control-plane-outage", "waited for the control plane.* because the control plane was down")]
    // A transfer that fails before its first write is no read.
    [InlineData("bank-on-shards", "transfers: served during 'crash'")]
    // Requests are slow until the end, but fail only until the calls to the former primary time out.
    [InlineData("any-cloud", @"mongodb From 15\.\ds to [34]\d(\.\d)?s, (some )?requests failed")]
    public void A_bundled_scenario_has_its_answer(string name, string pattern) =>
        Assert.Matches(pattern, ScreenOf(FirstScreenTests.Run(TestScenario.LoadFile(name + ".yaml"))));

    [SlowFact]
    public void A_consumer_that_stood_still_is_not_called_slow() =>
        ScreenOf(FirstScreenTests.Run(TestScenario.LoadFile("exactly-once.yaml", "commit=transaction")))
            .Lacks("its consumer processed");

    [SlowFact, Landing]
    public void A_fault_that_meets_a_short_queue_is_blamed_for_its_growth() =>
        Assert.All(
            FirstScreenTests
                .Run(
                    TestScenario.Load(
                        TextOf("not-traced") + "matrix: {seed: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]}"
                    )
                )
                .Runs,
            run => Assert.Equal("slow", CausesView.ChainsOf(run)[0].Fault?.Id)
        );

    [Fact]
    public void The_worst_workload_has_the_four_rows_and_another_with_failures_its_availability() =>
        Assert.Equal(
            "c: availability, c: throughput, c: p50 latency, c: p99 latency, b: availability",
            LabelsOf(
                SetupScreen.Run(
                    """
                    duration: 5s
                    components: {x: {kind: service}, w: {kind: service, errors: 10%}, z: {kind: service, errors: 60%}}
                    workload: [{name: a, target: x, rate: 20/s}, {name: b, target: w, rate: 20/s}, {name: c, target: z, rate: 20/s}]
                    """
                )
            )
        );

    [Fact]
    public void Failed_expectations_come_first_and_only_the_first_screen_limits_the_others()
    {
        IEnumerable<string> passing = Enumerable
            .Range(1, 5)
            .Select(second => $"{{that: throughput > 1/s, during: 0s..{second}s}}");
        Report report = SetupScreen.Run(
            $"{Api}workload: [{{name: users, target: api, rate: 20/s}}]\nexpect: [{string.Join(", ", passing)}, {{that: p90(latency) < 1us}}]"
        );

        Assert.Equal(
            $"{Served}, p90 latency, throughput during 0s..1s, throughput during 0s..2s, throughput during 0s..3s",
            LabelsOf(report)
        );
        Assert.Equal(3 + 6, ResultsView.Of(report)!.Shown.Count);
    }

    [Theory]
    [InlineData("rate: 50/s, arrival: constant, starts: 2s, lasts: 1s", 50)]
    [InlineData("rate: 50/s, arrival: constant", 50)]
    [InlineData("rate: 2/s, arrival: constant", 2)]
    [InlineData("rate: 10/s, arrival: constant, starts: 2s, lasts: 4s", 10)]
    [InlineData("rate: 100/s, arrival: constant, stages: [{for: 2s, to: 0/s}]", 50)]
    public void The_throughput_covers_the_time_for_which_a_workload_ran(string load, double rate) =>
        Assert.InRange(
            DefaultRows
                .Find(
                    SetupScreen.Run($"{Api}workload: [{{name: users, target: api, {load}}}]"),
                    "users",
                    "throughput"
                )!
                .Metric.Value!.Value,
            0.95 * rate,
            1.05 * rate
        );

    /// <summary>The only client sends 50 requests a second for 4 of 10 seconds.</summary>
    [Fact]
    public void Clients_that_a_fault_stopped_lower_the_throughput() =>
        Assert.Matches(
            "throughput (19|20)/s",
            ScreenOf(
                SetupScreen.Run(
                    """
                    duration: 10s
                    topology: {regions: {a: {nodes: 1}, b: {nodes: 1}}}
                    components: {api: {kind: service, runs-on: [a]}}
                    workload: [{name: users, target: api, clients: {b: 1}, rate: 50/s, arrival: constant}]
                    faults: [{at: 4s, inject: region-outage, region: b}]
                    """
                )
            )
        );

    [Fact]
    public void A_design_that_adds_a_workload_keeps_the_rows_of_the_first() =>
        Assert.Equal(
            "availability, a: availability, throughput, a: throughput, p50 latency, a: p50 latency, p99 "
                + "latency, a: p99 latency",
            LabelsOf(
                SetupScreen.Run(
                    """
                    duration: 2s
                    components: {x: {kind: service, errors: 50%}, z: {kind: service}}
                    workload: [{name: a, target: x, rate: 50/s}]
                    designs: {alone: {}, both: {workload: [{name: a, target: x, rate: 50/s}, {name: b, target: z, rate: 20/s}]}}
                    """
                )
            )
        );

    [Theory]
    [InlineData("[east, west, north]", true)]
    [InlineData("[east, west]", false)]
    public void Only_a_store_that_can_run_at_home_is_asked_to_lead_there(string places, bool warns) =>
        Assert.Equal(
            warns,
            ScreenOf(Run("home-broker", $"components.log.runs-on={places}"))
                .Contains("home region", StringComparison.Ordinal)
        );

    [Fact]
    public void Many_designs_state_their_equal_values_once() =>
        ScreenOf(
                SetupScreen.Run(
                    "duration: 2s\nparams: {time: 1ms}\nmatrix: {time: [1ms, 2ms, 3ms, 4ms, 5ms, 6ms, 7ms]}\n"
                        + "components: {api: {kind: service, service-time: '${time}'}}\n"
                        + "workload: [{name: users, target: api, rate: 20/s, arrival: constant}]"
                )
            )
            .Shows("In every design: availability 100.0%.");

    [Fact]
    public void The_row_of_an_expectation_that_a_restart_decided_has_that_value()
    {
        Report report = FirstScreenTests.Run(
            TestScenario.Load(TextOf("restart") + "expect: [{that: availability > 80%, during: reboot}]")
        );

        Assert.InRange(
            HeadlineRow.Of(report).Single(row => row.Metric.Fault == "reboot").Metric.Value!.Value,
            0,
            0.02
        );

        // Stored results keep the value of the whole window, which includes the aftermath.
        Assert.InRange(report.Runs[0].Headlines.Single(one => one.Fault == "reboot").Value!.Value, 0.1, 1);
    }

    [Theory]
    [InlineData("", "replicas: 3", "round-robin balancing")]
    [InlineData(", balance: {by: least-requests}", "replicas: 3", "least-requests balancing")]
    [InlineData(", rpc: {}", "replicas: 3, rpc: {}", "gRPC calls to one replica")]
    [InlineData("", "replicas: 1", null)]
    public void The_system_names_the_balancing_among_several_targets(
        string caller,
        string callee,
        string? words
    )
    {
        string screen = ScreenOf(
            SetupScreen.Run(
                "duration: 1s\ncomponents: "
                    + $"{{web: {{kind: service, calls: [api]{caller}}}, api: {{kind: service, {callee}}}}}\n"
                    + "workload: [{name: users, target: web, rate: 20/s}]"
            )
        );

        Assert.Equal(
            words is null ? [] : [words],
            Regex.Matches(screen, @"\S+ balancing|gRPC calls to \w+ \w+").Select(one => one.Value)
        );
    }

    [Fact]
    public void No_built_in_kind_leads_with_more_than_four_headlines() =>
        Assert.All(LabCatalog.Kinds.Components, kind =>
            Assert.InRange(kind.Headlines.Count(one => one.LeadsAbove is not null), 0, 4)
        );

    [SlowFact, Landing]
    public void The_screen_of_the_readme_has_at_most_34_lines()
    {
        string screen = FirstScreenTests.Brief(
            FirstScreenTests.Run(TestScenario.LoadFile("consistency-under-partition.yaml"))
        );

        Assert.True(
            Simulation.Cli.Invocation.LineWrapper.Wrap(screen, 80).TrimEnd().Split('\n').Length <= 34,
            screen
        );
    }

    private static string TextOf(string name) =>
        File.ReadAllText(Repository.PathOf("tests", "data", "screens", name + ".yaml"));

    private static Report Run(string name, params string[] sets) =>
        FirstScreenTests.Run(TestScenario.Load(TextOf(name), sets));

    private static string ScreenOf(Report report) =>
        Regex.Replace(FirstScreenTests.Brief(report), @"\s+", " ");

    private static string LabelsOf(Report report) =>
        string.Join(", ", ResultsView.Of(report, isBrief: true)!.Grid.Rows.Select(row => row.Label));
}
