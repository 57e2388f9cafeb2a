using Simulation.Reports.Designs;
using Simulation.Reports.Files;
using Simulation.Reports.Html;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>Checks the explanations of bundled scenarios against what their descriptions say happens.</summary>
public sealed class CauseLinesTests
{
    [SlowTheory]
    [InlineData(
        "hello-partition",
        0,
        "cut",
        "clients in small could reach 2 of 5 replicas of store, but not its leader"
    )]
    [InlineData("hello-partition", 0, "cut", "% in small)")]
    [InlineData("patroni-failover", 0, "switchover", "the new primary of pg was starting")]
    [InlineData("patroni-failover", 0, "crash", "pg had no primary from 40s")]
    [InlineData("patroni-failover", 0, "etcd-down", "pg could not promote a standby")]
    [InlineData("shared-worker-pool", 0, "slow-payments", "12 of 12 workers waiting for payments")]
    [InlineData(
        "dns-ttl",
        1,
        "blackout",
        "edge still rated it healthy; after that, clients keep its cached answer for up to 60s"
    )]
    [InlineData("survivor-overload", 0, "blackout", "so api was overloaded")]
    [InlineData("mesh-retry-budget", 0, "away", "stock was overloaded")]
    [InlineData("mesh-retry-budget", 0, "away", "a retry storm")]
    [InlineData(
        "metastable-retry-storm",
        0,
        null,
        "workload rush started at 20s and ended at 30s: api was overloaded"
    )]
    // 30,000 requests of shoppers make 4 attempts each, and the 6,000 of the rush make one.
    [InlineData("metastable-retry-storm", 0, null, "a retry storm of at least 3.5 attempts per call")]
    [InlineData("coordinator-crash", 0, "crash", "blocked with locks held, waiting for a commit decision")]
    [InlineData("clock-skew-breaks-leases", 1, "old-leader", "of store was cut off from all other replicas")]
    [InlineData("half-dead-region", 0, "severed", "edge still rated eu-west healthy: a shallow")]
    public void The_chain_of_a_fault_says_what_broke(string scenario, int cell, string? fault, string text)
    {
        CauseChain chain = Assert.Single(CausesView.ChainsOf(Run(scenario, cell)), one =>
            one.Fault?.Id == fault
        );

        Assert.Contains(text, string.Join('\n', chain.Lines), StringComparison.Ordinal);
    }

    [SlowTheory]
    [InlineData("hot-shard", "")]
    [InlineData("rolling-update-under-load", "release")]
    [InlineData("patroni-failover", "crash etcd-down switchover")]
    public void Only_the_responsible_faults_are_blamed_for_all_failures(string scenario, string faults)
    {
        RunResult run = Run(scenario, cell: 0);

        IEnumerable<string> blamed = run.Causes.Where(one => one.Failed > 0).Select(one => one.Fault ?? "");
        Assert.Equal(
            faults.Split(' '),
            blamed.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)
        );
        Assert.Equal(run.Workloads[0].Failures.Sum(one => one.Count), run.Causes.Sum(one => one.Failed));
    }

    [Fact]
    public void A_cut_between_two_standbys_is_not_blamed_for_the_loss_of_the_primary()
    {
        RunResult run = ArchitectureRunner.Run(
            """
            scenario: v1
            name: two-cuts
            duration: 50s
            topology: {regions: {a: {nodes: [n1]}, b: {nodes: [n2, n3, n4, n5]}}}
            components: {db: {kind: kv-store, product: patroni}}
            workload: [{name: u, target: db, clients: {a: 2}, rate: 10/s, mix: {write: 100%}}]
            faults:
              - {id: isolate, at: 10s, inject: partition, groups: [[a], [b]]}
              - {id: harmless, at: 11s, inject: partition, groups: [[n4], [n5]]}
            """
        );

        Assert.Equal(
            "isolate",
            Assert.Single(run.Causes, one => one.Cause.ToString() == "waiting for db (no primary)").Fault
        );
    }

    [Fact]
    public void A_completed_restart_is_not_blamed_for_a_later_overload()
    {
        RunResult run = ArchitectureRunner.Run(
            """
            scenario: v1
            name: later-overload
            duration: 40s
            topology: {regions: {lab: {nodes: [n1]}}}
            components:
              api: {kind: service, workers: 1, service-time: 20ms}
            workload: [{name: w, target: api, rate: 60/s, starts: 20s}]
            faults: [{id: hit, at: 2s, inject: restart, nodes: [n1]}]
            """
        );

        Assert.NotEmpty(run.Causes);
        Assert.All(run.Causes, cause => Assert.Null(cause.Fault));
    }

    [Fact]
    public void An_autoscaler_says_why_it_did_not_scale_and_when_it_did()
    {
        // The load keeps 3 replicas busy, and the autoscaler may add only one.
        RunResult run = ArchitectureRunner.Run(
            """
            scenario: v1
            name: small-maximum
            duration: 120s
            topology: {regions: {lab: {nodes: [n1, n2, n3]}}}
            components:
              api:
                kind: service
                workers: 1
                service-time: 100ms
                queue: {limit: 5}
                autoscale: {target: {cpu: 50%}, min: 1, max: 2}
            workload: [{name: w, target: api, rate: 30/s}]
            """
        );

        string line = CausesView.ChainsOf(run)[0].Lines[^1];
        Assert.Contains("it was at its maximum of 2 replicas", line, StringComparison.Ordinal);
        Assert.Contains("api scaled from 1 to 2 replicas at ", line, StringComparison.Ordinal);
    }

    [Fact]
    public void The_page_and_the_summary_show_the_waterfall_of_a_failed_request()
    {
        // Checkout gives up on the payment service after 300 ms.
        Report report = new([Run("shared-worker-pool", cell: 1)]);

        Assert.Matches(@"<li class=""cause""><span[^>]*>payments on .*300 ms, ", HtmlReport.Write(report));
        Assert.Matches(@"\n    payments on .*\|  300 ms, .* \(cause\)\n", SummaryMarkdown.Write(report, []));
    }

    [Theory]
    [InlineData("shared-worker-pool", "web on web-1", "queue full")]
    [InlineData("sidecar-crash", "call to the sidecar of pages", "sidecar down")]
    public void The_waterfall_of_a_rejected_request_ends_with_the_rejection(
        string scenario,
        string label,
        string status
    )
    {
        WaitOutcome last = Run(scenario, cell: 0).Causes[0].Example[^1];

        Assert.Equal((label, status, true), (last.Label, last.Status, last.IsCause));
    }

    [Fact]
    public void Recording_causes_does_not_change_the_run()
    {
        ScenarioCell cell = TestScenario.LoadFile("shared-worker-pool.yaml")[0];

        RunResult without = ScenarioRunner.Run(cell, new RunOptions { RecordsCauses = false });

        Assert.Empty(without.Causes);
        Assert.Equal(Run("shared-worker-pool", cell: 0).Fingerprint, without.Fingerprint);
    }

    private static RunResult Run(string scenario, int cell) =>
        TestScenario.RunWithNamedModels(TestScenario.LoadFile(scenario + ".yaml")[cell]);
}
