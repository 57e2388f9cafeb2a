using System.Text.RegularExpressions;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Html;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports;

public sealed class FirstScreenTests
{
    /// <summary>The crash stops only the second workload, for a quarter of the run.</summary>
    private const string TwoWorkloads = """
        scenario: v1
        name: two
        duration: 12s
        topology: {regions: {dc: {nodes: [a, b, c]}}}
        components:
          db: {kind: kv-store, protocol: raft, runs-on: [a]}
          cache: {kind: cache, of: db, runs-on: [a]}
          pay: {kind: service, runs-on: [b]}
          spare: {kind: service, runs-on: [c]}
        workload:
          - {name: visitors, target: cache, rate: 20/s, mix: {read: 90%, write: 10%}}
          - {name: buyers, target: pay, rate: 20/s, timeout: 200ms}

        """;

    private static readonly Lazy<Report> Crashed = new(() =>
        Run(TwoWorkloads + "faults: [{id: down, inject: crash, nodes: [b], at: 4s, for: 3s}]")
    );

    [Fact]
    public void The_table_shows_the_only_expectation_although_all_designs_meet_it()
    {
        Report report = Run(
            """
            scenario: v1
            name: same
            duration: 4s
            components: {db: {kind: kv-store, protocol: raft}}
            workload: [{name: load, target: db, rate: 20/s, starts: 1s, keys: {count: 2}}]
            designs: {fast: {}, slow: {components: {db: {disk: {fsync: 30ms}}}}}
            expect: [{that: history(load) is linearizable}]
            """
        );

        Assert.Matches(@"linearizable +held +held", Brief(report));
    }

    [Fact]
    public void The_scenario_can_select_and_label_the_rows()
    {
        Report report = Run(
            TwoWorkloads
                + """
                faults: [{id: down, inject: crash, nodes: [b], at: 4s, for: 3s}]
                report:
                  table:
                    browsing: availability(workload=visitors) during down
                    paying: availability(workload=buyers) during 5s..6s
                """
        );

        MetricGrid grid = ResultsView.Of(report)!.Grid;

        Assert.Equal(
            [("browsing", "100.0%"), ("paying", "0.0%")],
            grid.Rows.Select(row => (row.Label, row.Cells[0].Text))
        );
    }

    [Theory]
    [InlineData("availabilty", "availability")]
    [InlineData("availability during nothing", "nothing")]
    public void An_invalid_row_is_an_error(string metric, string mentioned) =>
        Assert.Contains(
            mentioned,
            Assert.Single(TestScenario.Problems($"{TwoWorkloads}report: {{table: {{row: {metric}}}}}")),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_first_chart_shows_the_outage_although_no_expectation_uses_it()
    {
        SeriesView first = SeriesView.Of(Crashed.Value, ResultsView.Of(Crashed.Value)!)[0];

        Assert.Equal("buyers: availability", first.Title);
        Assert.Equal([1, 0, 1], new[] { first.Values[0][2], first.Values[0][5], first.Values[0][10] });
    }

    [Fact]
    public void A_chart_that_the_fault_changed_comes_before_one_that_only_varies()
    {
        RunResult run = Crashed.Value.Runs[0];
        SeriesOutcome Series(string name, double peak) =>
            new(name, name, MetricUnit.Count, 2.Seconds, [1, 0, peak, 1, 0, 1]);
        HeadlineOutcome Row(string name) =>
            new(name, name, MetricUnit.Count)
            {
                Value = 1,
                SeriesKey = name,
                LeadsAbove = 0,
            };
        Report report = new([
            run with
            {
                Workloads = [],
                Headlines = [Row("queue"), Row("lag")],
                Series = [Series("queue", 2), Series("lag", 400)],
            },
        ]);

        ResultsView view = ResultsView.Of(report)!;

        Assert.Equal("lag", SeriesView.Of(report, view)[0].Title);
    }

    [Fact]
    public void The_terminal_and_the_page_name_the_fault_and_its_victims_first()
    {
        const string Reason = @"From 4.*, requests of buyers failed because pay was down\.";

        Assert.Matches(@"Faults .*b crashes[\s\S]+\nWhy\n  " + Reason, Brief(Crashed.Value));
        Assert.Matches(Reason, HtmlReport.Write(Crashed.Value));
        Assert.DoesNotContain("Client metrics", Brief(Crashed.Value), StringComparison.Ordinal);
    }

    [Fact]
    public void Designs_with_the_same_reason_share_an_entry()
    {
        RunResult run = Crashed.Value.Runs[0];
        Report report = new([
            .. Enumerable
                .Range(1, 9)
                .Select(index =>
                    run with
                    {
                        Cell = [new CellValue("size", $"{index}")],
                        Causes = [run.Causes[0] with { Failed = 100 * index }],
                    }
                ),
        ]);

        string text = Brief(report);

        Assert.Matches(@"\nWhy\n  all designs  From 4.*\n\n", text);
    }

    [Fact]
    public void A_fault_that_harmed_no_request_is_described() =>
        Assert.Contains(
            "\nFaults   'down' from 4s to 7s: c crashes\n",
            Brief(Run(TwoWorkloads + "faults: [{id: down, inject: crash, nodes: [c], at: 4s, for: 3s}]")),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("inject: restart, takes: 3s")]
    [InlineData("inject: crash, restart-after: 3s")]
    public void A_restart_ends_when_its_node_is_back(string keys) =>
        Assert.Contains(
            "\nFaults   'down' from 4s to 7s: ",
            Brief(Run(TwoWorkloads + $"faults: [{{id: down, {keys}, nodes: [c], at: 4s}}]")),
            StringComparison.Ordinal
        );

    [Fact]
    public void Lost_writes_are_dated_and_lead_a_page_without_expectations()
    {
        Report report = Run(
            """
            scenario: v1
            name: acks
            duration: 30s
            topology: {regions: {dc: {nodes: [b1, b2, b3]}}}
            components: {orders: {kind: message-broker, replication.factor: 3}}
            workload: [{name: shop, kind: messages, target: orders, rate: 10/s, producer: {acks: 1}}]
            faults: [{id: cut, at: 5s, for: 15s, inject: partition, groups: [[b1], [b2, b3]]}]
            """
        );

        Assert.Matches(
            @"Causes\n  \d+ writes destroyed in orders, sent from 5.*\n.*leader b1 .*\n.*during partition 'cut'",
            DesignContrastTests.Verbose([.. report.Runs])
        );
        Assert.Matches(@"\nWhy\n.*b1.* accepted", Brief(report));
        Assert.Matches(
            @"""verdict doubtful"">Lost writes: &gt;= \d+\. The scenario has no",
            HtmlReport.Write(report)
        );
    }

    [Fact]
    public void The_system_and_a_pass_despite_failures_are_described()
    {
        string text = Brief(
            Run(
                TwoWorkloads
                    + """
                    faults: [{id: down, inject: crash, nodes: [b], at: 4s, for: 3s}]
                    expect: [{that: availability(workload=buyers) < 90%}]
                    """
            )
        );

        Assert.Contains(
            "System   cache: cache, 1 node; by default: cache-aside",
            text,
            StringComparison.Ordinal
        );
        Assert.Matches(@"buyers: availability +[67]\d\.\d%[\s\S]+\nPassed ", text);
    }

    [Theory]
    [InlineData("availability(workload=buyers) > 99%", "requests of buyers failed")]
    [InlineData("availability(workload=buyers) < 10%", null)]
    [InlineData("throughput(workload=visitors) > 99/s", null)]
    [InlineData("throughput(workload=buyers) > 99/s, during: 9s..11s", null)]
    public void An_outage_explains_only_an_expectation_that_it_can_violate(string that, string? reason)
    {
        string text = Brief(
            Run(
                $"{TwoWorkloads}faults: [{{id: down, inject: crash, nodes: [b], at: 4s, for: 3s}}]\nexpect: [{{that: {that}}}]"
            )
        );

        Assert.Equal(reason is not null, Regex.IsMatch(text, $"\nWhy\n.*{reason}"));
    }

    [Theory]
    [InlineData("pay", true)]
    [InlineData("db", false)]
    public void An_assumption_is_a_warning_only_if_a_fault_touched_it(string component, bool isShown)
    {
        AssumptionOutcome assumption = new("guess", "A guess.", null, null, null, "none", [])
        {
            Component = component,
            NeedsFault = true,
        };

        string text = Brief(new Report([Crashed.Value.Runs[0] with { Assumptions = [assumption] }]));

        Assert.Equal(isShown, text.Contains("A guess.", StringComparison.Ordinal));
    }

    [Fact]
    public void Whatever_makes_a_result_doubtful_stays_visible()
    {
        RunResult run = Crashed.Value.Runs[0];

        string text = Brief(
            new Report([
                run with
                {
                    Faults = [run.Faults[0] with { TouchedNothing = true }],
                    Warnings = [new("note", "An option was not applied.")],
                    Offences = ["a real timer was set"],
                    StoppedBecause = "too many errors",
                },
            ])
        );

        Assert.All(
            [
                "fault down had no effect",
                "An option was not applied.",
                "a real timer was set",
                "too many errors",
            ],
            warning => Assert.Contains(warning, text, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void An_expectation_is_explained_once_and_listed_for_every_design_that_failed_it()
    {
        string text = Brief(new Report(SampleRuns.Matrix(42, 43)));

        Assert.Equal(2, text.Split("FAIL  lost_writes == 0").Length - 1);
        Assert.Equal(1, text.Split("n4 acknowledged key-17").Length - 1);
        Assert.Contains("UNKNOWN  p99(staleness)", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("linearizable / pram", "pram")]
    [InlineData("causal / monotonic-reads + read-your-writes", "monotonic-reads + read-your-writes")]
    [InlineData("at least causal / at least causal + consistent-prefix", "at least causal")]
    [InlineData("at least causal / pram", "pram")]
    [InlineData("linearizable / unknown", "unknown")]
    [InlineData("unknown / none / causal", "none")]
    [InlineData("monotonic-reads / read-your-writes", "varies by seed")]
    public void The_observed_consistency_is_what_held_under_every_seed(string seeds, string expected) =>
        Assert.Equal(expected, ObservedConsistency.Common(ParseObserved(seeds)).ToString());

    internal static Report Run(string scenario) => Run(TestScenario.Load(scenario));

    /// <summary>Runs cells with the measurements that <c>simlab run</c> takes.</summary>
    internal static Report Run(IEnumerable<ScenarioCell> cells) =>
        new([.. cells.Select(cell => ScenarioRunner.Run(cell, new RunOptions { IsStored = true }))]);

    internal static string Brief(Report report) =>
        TerminalReport.Plain(
            TerminalReport.Compose(
                report,
                new TerminalFacts(null, "report.html", report.Runs.Count, 80, false, report.Exit),
                Formats.Brief
            )
        );

    private static ObservedModels[] ParseObserved(string runs) =>
        [
            .. from text in runs.Split(" / ")
            let parts = text.Split("at least ")
            select new ObservedModels(parts[^1].Split(" + "), IsLowerBound: parts.Length > 1),
        ];
}
