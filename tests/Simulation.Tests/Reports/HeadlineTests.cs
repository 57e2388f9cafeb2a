using Simulation.Catalogue;
using Simulation.Components;
using Simulation.Kernel.Metrics;
using Simulation.Reports;
using Simulation.Reports.Charts;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Reports.Terminal;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Examples;

namespace Simulation.Tests.Reports;

public sealed class HeadlineTests
{
    private static readonly Lazy<Report> Caches = new(() =>
        Run(
            """
            scenario: v1
            name: caches
            duration: 20s
            warmup: 2s
            params: {ttl: 1m}
            matrix: {ttl: [100ms, 1m]}
            components:
              db: {kind: kv-store, protocol: primary-backup}
              cache: {kind: cache, of: db, ttl: "${ttl}", negative-ttl: "${ttl}"}
            workload: [{name: users, target: cache, rate: 20/s, keys: {count: 10}, mix: {read: 95%, write: 5%}}]
            expect:
              - {that: cache.hits / cache.gets > 80%, during: 10s..20s, when: {ttl: 1m}}
              - {that: cache.misses > 0}
              - {that: availability == 100%}
              - {that: unavailability < 5s}
            """
        )
    );

    private static readonly Lazy<Report> Pods = new(() =>
        Run(
            """
            scenario: v1
            name: pods
            duration: 130s
            params: {after: 20s}
            matrix: {after: [20s, 300s]}
            topology: {regions: {eu: {nodes: 4}}}
            components:
              shop: {kind: cluster, eviction: {after: "${after}"}, deployments: {web: {replicas: 8}}}
            workload: []
            faults:
              - {id: release, at: 2s, inject: rollout, component: shop.web, version: v2}
              - {id: gone, at: 30s, inject: crash, nodes: [eu-1]}
            """
        )
    );

    [Fact]
    public void An_expectation_of_one_design_is_measured_in_all_designs()
    {
        HeadlineRow row = ResultsView
            .Of(Caches.Value)!
            .Shown.Single(row => row.Metric.Label == "cache: hit ratio during 10s..20s");

        Assert.InRange(row.Values[0]!.Value!.Value, 0.01, 0.5);
        Assert.InRange(row.Values[1]!.Value!.Value, 0.8, 1);
        Assert.DoesNotContain(Caches.Value.Runs[0].Expectations, one => one.That.Contains("hits"));
    }

    [Fact]
    public void In_sync_replicas_are_labelled_as_a_sum_and_keep_their_key()
    {
        Report report = Run(
            """
            scenario: v1
            name: log
            duration: 3s
            topology: {regions: {eu: {nodes: 3}}}
            components: {orders: {kind: message-broker, partitions: 4, replication.factor: 3}}
            workload: [{name: shop, kind: messages, target: orders, rate: 5/s}]
            """
        );

        HeadlineOutcome inSync = report.Runs[0].Headlines.Single(one => one.Key == "mean(orders.in-sync)");

        Assert.Equal("orders: mean in-sync replicas, summed over partitions", inSync.Label);
        Assert.Equal(4 * 3, inSync.Value!.Value, precision: 6);
    }

    [Fact]
    public void Latency_percentiles_of_several_seeds_match_the_client_table()
    {
        Report report = Run(
            """
            scenario: v1
            name: seeds
            duration: 5s
            matrix: {seed: [1, 2, 3]}
            components: {api: {kind: service, service-time: {p50: 10ms, p99: 200ms}}}
            workload: [{name: users, target: api, rate: 10/s}]
            """
        );
        WindowOutcome pooled = WindowPool.Join(
            ClientView.WholeRun,
            [.. report.Runs.Select(run => run.Workloads[0])]
        );

        HeadlineRow row = HeadlineRow.Of(report).Single(row => row.Metric.Label == "p99 latency");

        Assert.Equal(pooled.LatencyP99!.Value.Nanoseconds, row.Values[0]!.Value);
    }

    [Fact]
    public void The_series_of_a_counter_ends_at_its_total_after_the_warm_up()
    {
        RunResult run = Caches.Value.Runs[0];

        IReadOnlyList<double?> values = run.Series.Single(series => series.Key == "cache.misses").Values;

        Assert.Equal(run.Metrics.Single(metric => metric.Name == "cache.misses").Value, values[^1]);
        Assert.Null(values[1]);
    }

    [Theory]
    [InlineData("cache: hit ratio\"")]
    [InlineData("cache.misses, cumulative\"")]
    [InlineData("\"failed\":[")]
    [InlineData("<figure class=\"bars\"><h4>unavailability</h4>")]
    public void Every_metric_of_an_expectation_has_a_chart(string title) =>
        Assert.Contains(title, HtmlReport.Write(Caches.Value), StringComparison.Ordinal);

    [Fact]
    public void The_summary_starts_with_the_results_and_their_chart()
    {
        string summary = SummaryMarkdown.Write(
            Caches.Value,
            [.. ChartCatalog.Draw(Caches.Value).Select(chart => (chart.File, chart.Title))]
        );

        string results = summary.Split("\n## ")[1];
        Assert.StartsWith("Results", results, StringComparison.Ordinal);
        Assert.Contains("| metric | ttl=100ms | ttl=1m |", results, StringComparison.Ordinal);
        Assert.Contains("](result.svg)", results, StringComparison.Ordinal);
    }

    [Fact]
    public void The_terminal_prints_the_value_of_a_passed_expectation() =>
        Assert.Matches(@"PASS  availability == 100% +100%\n", Print(Caches.Value));

    [Fact]
    public void Pods_are_ready_again_after_their_eviction_or_never()
    {
        HeadlineOutcome Find(int run, string label) =>
            Pods.Value.Runs[run].Headlines.Single(one => one.Label == "shop: " + label);

        // The crash at 30 s is noticed after a grace period of 50 s, counted from the last heartbeat.
        Assert.InRange(Find(0, "last eviction at").Value!.Value, 90e9, 106e9);
        Assert.InRange(
            Find(0, "all pods ready again at").Value!.Value - Find(0, "last eviction at").Value!.Value,
            0,
            15e9
        );
        Assert.Equal("never", Find(1, "all pods ready again at").Text);
        Assert.True(Find(1, "longest time with too few pods marked ready").IsLowerBound);
    }

    [Fact]
    public void The_pods_chart_has_ready_and_desired_pods()
    {
        SeriesOutcome pods = Pods.Value.Runs[1].Series.Single(series => series.Key == "shop.ready");

        Assert.Equal((8, 8), (pods.Values[0], pods.Target[^1]));
        Assert.InRange(pods.Values[^1]!.Value, 4, 7);
    }

    [Fact]
    public void A_rollout_gets_an_outcome_line() =>
        Assert.Matches(@"\nEvents\n  shop: rollout completed web v2 at [\d.]+s\n", Print(Pods.Value));

    [Fact]
    public void An_extension_declares_headlines_like_a_built_in_kind()
    {
        ComponentKind kind = new CopyWithHeadlines();
        LoadResult loaded = ScenarioLoader.Load(
            "test.yaml",
            """
            scenario: v1
            name: own
            duration: 5s
            topology: {regions: {lab: {nodes: [n1]}}}
            components: {store: {kind: single-copy, runs-on: n1}}
            workload: [{name: users, target: store, rate: 10/s, mix: {read: 100%}}]
            """,
            new LoadOptions { Kinds = LabCatalog.Kinds with { Components = [kind] }, ReadFile = _ => null }
        );

        RunResult run = TestScenario.Run(Assert.Single(loaded.Cells));

        Assert.Equal(
            run.Workloads[0].Windows[0].Succeeded,
            run.Headlines.Single(one => one.Label == "requests").Value
        );
        Assert.Equal("requests, cumulative", Assert.Single(run.Series).Title);
        Assert.Contains("no-such-metric", run.Headlines.Single(one => one.Label == "store: depth").Text);
    }

    [Fact]
    public void A_large_matrix_lists_only_the_designs_that_stand_out()
    {
        RunResult sample = SampleRuns.Run("eventual", 42);
        Report report = new([
            .. Enumerable
                .Range(0, 30)
                .Select(index =>
                    sample with
                    {
                        Cell = [new CellValue("write", $"{index}")],
                        Headlines =
                        [
                            new("damage", "damage", MetricUnit.Count)
                            {
                                Value = index == 7 ? 1 : 0,
                                IsAnomaly = true,
                            },
                        ],
                    }
                ),
        ]);

        ReportTable table = ResultsView.Of(report)!.Grid.ToTable("metric");

        Assert.Equal(
            ["7: 1", "29 other designs: 0"],
            table.RowsIn(Formats.Html).Select(row => $"{row[0].Text}: {row[1].Text}")
        );
    }

    [Fact]
    public void Long_names_and_values_wrap_within_80_columns()
    {
        Report report = new([
            .. SampleRuns
                .Matrix(42)
                .Select(
                    (run, index) =>
                        run with
                        {
                            Headlines =
                            [
                                new(
                                    "k",
                                    "the name of a metric that is much too long for one line",
                                    MetricUnit.Count
                                )
                                {
                                    Text = $"completed at {index} s in the second attempt",
                                    IsExpected = true,
                                },
                            ],
                        }
                ),
        ]);

        string results = Print(report).Split("\n\n")[1];

        Assert.All(results.Split('\n'), line => Assert.True(line.Length <= 80, line));
        Assert.Matches("consistency +linearizable +session +eventual\n", results);
    }

    [Fact]
    public void A_correctness_problem_of_all_designs_is_in_the_first_table()
    {
        Report report = Run(
            """
            scenario: v1
            name: drops
            duration: 3s
            params: {cost: 1ms}
            matrix: {cost: [1ms, 9ms]}
            topology: {regions: {dc: {nodes: 1}}, message-cost: "${cost}"}
            components: {q: {kind: message-broker, mode: classic-queue, length: 5}}
            workload: [{name: orders, kind: messages, target: q, rate: 10/s, lasts: 2s}]
            """
        );

        ResultsView view = ResultsView.Of(report)!;

        Assert.False(view.Shown.Single(row => row.Metric.Label == "lost writes").Differs);
    }

    private static Report Run(string scenario) =>
        new([.. TestScenario.Load(scenario).Select(TestScenario.Run)]);

    private static string Print(Report report) =>
        TerminalReport.Plain(
            TerminalReport.Compose(
                report,
                new TerminalFacts(null, null, report.Runs.Count, 80, false, ExitCode.Held)
            )
        );

    private sealed class CopyWithHeadlines : ComponentDefinition<SingleCopyOptions>
    {
        public override string Name => "single-copy";

        public override string Summary => "A store with headlines.";

        public override IReadOnlyList<Headline> Headlines =>
            [Headline.Total("requests", "operations").Charted(), Headline.Max("depth", "no-such-metric")];

        public override Component Deploy(ComponentDeployment deployment, SingleCopyOptions options) =>
            new SingleCopyDefinition().Deploy(deployment, options);
    }
}
