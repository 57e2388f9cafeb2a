using Simulation.Kernel.Metrics;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Scenarios.VerdictLaws;

/// <summary>Laws of verdicts, over the whole catalogue of metrics and the other forms of checks.</summary>
public sealed class EvidenceLawTests
{
    private const string Slo = "slo: [{name: all, good: any succeeded, objective: 99%, window: 30d}]";
    private const string Raft = "components: {db: {kind: kv-store, protocol: raft}}";

    private const string RefusingStandby = $$$"""
        duration: 20s
        components:
          db: {product: patroni, isolation: serializable}
          api: {kind: service, endpoints: {page: {steps: [{call: db, reads: {from: replica}}]} } }
          other: {kind: service}
        workload:
          - {name: users, target: api, rate: 10/s, starts: 10s, mix: {read: 100%}, keys: {preload: true}}
          - {name: others, target: other, rate: 10/s}
        {{{Slo}}}
        """;

    private static IEnumerable<MetricDefinition> ServiceMetrics =>
        CheckForms.OfService.Select(name => MetricCatalog.Find(name)!);

    [Fact]
    public void A_check_on_requests_or_writes_does_not_pass_in_a_window_without_any()
    {
        string[] checks =
        [
            .. MetricCatalog
                .All.Where(one => !CheckForms.OfActivity.Contains(one.Name))
                .SelectMany(one => CheckForms.LooseBoundsOn(one)),
            "alert(page) never fired",
        ];

        RunResult run = CheckForms.Run(
            $"duration: 40s\n{Raft}\n{Slo}\n"
                + "workload: [{name: users, target: db, rate: 20/s, keys: {count: 5}, starts: 1s, lasts: 8s}]",
            checks.Select(one => (one, "during: 25s..35s")).Append(("operations == 0", "during: 25s..35s"))
        );

        Assert.Equal(["operations == 0 from 25s to 35s"], CheckForms.PassesOf(run));
    }

    [Theory]
    [InlineData("starts: 1s, lasts: 8s", "inject: crash, service: db")]
    [InlineData("starts: 28s", "inject: crash, service: db")]
    [InlineData("starts: 1s, clients: {east: 3}", "inject: region-outage, region: east")]
    public void A_check_on_service_does_not_pass_if_no_request_met_the_fault(string load, string fault)
    {
        IEnumerable<string> checks = ServiceMetrics
            .Where(one => one.Name != "throughput")
            .Append(MetricCatalog.Find("rto")!)
            .SelectMany(one => CheckForms.LooseBoundsOn(one))
            .Append("alert(page) never fired");

        RunResult run = CheckForms.Run(
            $$$"""
            duration: 40s
            topology: {regions: {east: {nodes: 2}, west: {nodes: 1}} }
            {{{Raft}}}
            {{{Slo}}}
            workload: [{name: users, target: db, rate: 20/s, keys: {count: 5}, {{{load}}}}]
            faults: [{id: out, at: 10s, for: 15s, {{{fault}}}}]
            """,
            checks.Select(one => (one, ""))
        );

        Assert.Empty(CheckForms.PassesOf(run));
    }

    [Theory]
    [InlineData("during: 1s..9s", true)]
    [InlineData("during: 30s..35s", false)]
    [InlineData("", false)]
    public void A_check_on_the_requests_of_a_component_needs_the_same_evidence(string window, bool passes)
    {
        string[] checks =
        [
            "api.failures == 0",
            "api.rejected == 0",
            "p99(api.latency) < 1s",
            "cache.errors == 0",
        ];

        RunResult run = CheckForms.Run(
            """
            duration: 40s
            components:
              db: {kind: database}
              cache: {kind: cache, of: db}
              api: {kind: service, endpoints: {page: {steps: [{call: cache}]}}}
            workload: [{name: users, target: api, rate: 20/s, starts: 1s, lasts: 8s}]
            faults: [{id: out, at: 10s, for: 15s, inject: crash, service: cache}]
            """,
            checks.Select(one => (one, window))
        );

        Assert.Equal(passes ? checks.Length : 0, CheckForms.PassesOf(run).Length);
    }

    [SlowTheory]
    [InlineData("product: patroni")]
    [InlineData("product: redis-sentinel")]
    [InlineData("kind: kv-store, protocol: raft")]
    public void A_worst_case_that_fails_for_one_fault_does_not_pass_for_the_whole_run(string store)
    {
        string[] checks =
        [
            .. from metric in MetricCatalog.All
            where
                metric.Unit is MetricUnit.Duration or MetricUnit.Count
                && metric.Name is not ("time_to_alert" or "time_to_page")
            from limit in metric.Unit == MetricUnit.Duration ? ["100ms", "2s", "20s"] : (string[])["0", "10"]
            select $"{(metric.IsDistribution ? $"max({metric.Name})" : metric.Name)} <= {limit}",
            "converged within 10ms",
        ];
        string[] windows = ["", "during: first", "during: again", "after: first"];

        RunResult run = CheckForms.Run(
            $$$"""
            duration: 200s
            components: {db: { {{{store}}} }}
            workload: [{name: users, target: db, rate: 10/s, keys: {count: 5}, starts: 1s}]
            faults:
              - {id: first, at: 5s, for: 3s, inject: crash, mode: one}
              - {id: again, at: 20s, for: 35s, every: 60s, inject: crash, mode: one}
            """,
            checks.SelectMany(_ => windows, (check, window) => (check, window))
        );

        ExpectationOutcome[][] violated =
        [
            .. run
                .Expectations.Chunk(windows.Length)
                .Where(same => same.Skip(1).Any(one => one.Judgement == Judgement.Failed)),
        ];
        Assert.NotEmpty(violated);
        Assert.Empty(
            violated.Where(same => same[0].Judgement == Judgement.Held).Select(same => same[0].That)
        );
    }

    [Fact]
    public void A_gap_withholds_every_form_of_a_claim()
    {
        string[] checks =
        [
            .. ServiceMetrics.SelectMany(one => CheckForms.LooseBoundsOn(one)),
            "alert(page) never fired",
            "count(latency) > 10",
            "refused / operations < 1%",
            "api.failures == 0",
            "p99(api.latency) < 1s",
        ];

        RunResult run = CheckForms.Run(
            RefusingStandby + "\nliveness: {heal-at: 12s, must-progress-within: 5s}",
            checks.Select(one => (one, ""))
        );

        Assert.Equal(["others makes progress within 5s of 12s"], CheckForms.PassesOf(run));
        Assert.DoesNotContain(run.Expectations, one => one.Judgement == Judgement.Failed);
    }

    [Fact]
    public void A_claim_that_a_gap_cannot_reach_keeps_its_pass()
    {
        (string, string)[] checks =
        [
            .. ServiceMetrics
                .Where(one => one.FilterKeys.Contains("workload"))
                .SelectMany(one => CheckForms.LooseBoundsOn(one, "{workload=others}"))
                .Select(one => (one, "")),
            .. ServiceMetrics
                .SelectMany(one => CheckForms.LooseBoundsOn(one))
                .Select(one => (one, "during: 0s..9s")),
            ("other.failures == 0", ""),
            ("lost(workload=users) >= 0", ""),
        ];

        RunResult run = CheckForms.Run(RefusingStandby, checks);

        Assert.Empty(run.Expectations.Where(one => one.Judgement != Judgement.Held).Select(one => one.That));
    }

    [SlowTheory]
    [InlineData(2, 5)]
    [InlineData(20, 5)]
    [InlineData(100, 5)]
    [InlineData(2, 46)]
    [InlineData(20, 48)]
    public void A_harmless_earlier_fault_changes_no_recovery_time(int rate, int start)
    {
        string RecoveryTime(int seed, string earlier) =>
            CheckForms
                .Run(
                    $$$"""
                    duration: 70s
                    seed: {{{seed}}}
                    components:
                      api: {kind: service, service-time: 200ms, workers: 100}
                      spare: {kind: service}
                    workload: [{name: users, target: api, rate: {{{rate}}}/s}]
                    faults: [{{{earlier}}}{id: outage, at: 50s, for: 5s, inject: crash, service: api}]
                    """,
                    [("rto < 8s", "")]
                )
                .Expectations.Single(one => one.Judgement == Judgement.Held)
                .Was;

        Assert.All(Enumerable.Range(1, 5), seed =>
            Assert.Equal(
                RecoveryTime(seed, ""),
                RecoveryTime(seed, $"{{id: blip, at: {start}s, for: 1s, inject: crash, service: spare}}, ")
            )
        );
    }
}
