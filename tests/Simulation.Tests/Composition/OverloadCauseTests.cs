using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>Compares the explanations of waiting requests with the arithmetic of their scenarios.</summary>
public sealed class OverloadCauseTests
{
    [Theory]
    [InlineData("workers: 2, service-time: 40ms", "", 55, "the workers of api")]
    [InlineData("workers: 2, service-time: 40ms, queue: {limit: 3}", "", 150, "the workers of api")]
    [InlineData("workers: 4, while-waiting: held", "capacity: 50/s,", 100, "db on")]
    [InlineData("workers: 99", "capacity: 50/s, queue: {limit: 3},", 100, "db on")]
    public void A_resource_that_serves_50_requests_a_second_is_named(
        string api,
        string db,
        int rate,
        string name
    )
    {
        OverloadOutcome load = TestScenario.RunWithNamedModels(Load(api, db, rate)).Causes[0].Overload!;

        Assert.StartsWith(name, load.Resource, StringComparison.Ordinal);
        Assert.Equal(50, load.Capacity, tolerance: 2.5);
        Assert.Equal(rate, load.Offered, tolerance: 0.05 * rate);
        Assert.False(load.IsRetryStorm);
    }

    [Fact]
    public void A_full_pool_is_followed_to_the_disk_without_changing_the_run()
    {
        ScenarioCell cell = Load(
            "workers: 99, pools: {db: {size: 8}}",
            "storage: {data: 100GB, memory: 1GiB}, disk: {iops: 50},",
            100
        );

        RunResult run = TestScenario.RunWithNamedModels(cell);

        Assert.Equal(
            ("api", "the disk of db on d"),
            (run.Causes[0].QueueOwner, run.Causes[0].Overload?.Resource)
        );
        Assert.Equal(ScenarioRunner.Run(cell, new() { RecordsCauses = false }).Fingerprint, run.Fingerprint);
    }

    [SlowFact]
    public void A_ramp_that_exhausts_a_pool_is_named_instead_of_a_harmless_delay()
    {
        CauseChain chain = CausesView.ChainsOf(Run("ramp", cell: 1))[0];

        Assert.Null(chain.Fault);
        Assert.Matches("^workload users ramped from 20/s to 60/s .* held the connections", chain.Lines[0]);

        // Four connections are held for 100 ms each.
        Assert.Equal(40, chain.Causes[0].Overload!.Capacity, tolerance: 2);
    }

    [SlowFact]
    public void A_retry_storm_is_traced_to_the_stall_that_started_it()
    {
        CauseOutcome cause = Run("retry-storm").Causes[0];

        Assert.Equal(("switch", true), (cause.Fault, cause.Overload!.IsRetryStorm));
        Assert.Equal(2, cause.Overload.Attempts, tolerance: 0.1);
        Assert.Equal(2 * 56, cause.Overload.Offered, tolerance: 6);
    }

    [SlowTheory]
    [InlineData("liveness-probe", "failed liveness probes caused", "offered")]
    [InlineData(
        "old-primary",
        "too few replicas are in contact",
        "unreachable from dc1|since before any fault"
    )]
    [InlineData("lost-replies", "api could not reach some replicas of db", "shard")]
    public void The_chains_name_the_mechanism(string file, string right, string wrong)
    {
        string text = string.Join('\n', CausesView.ChainsOf(Run(file)).SelectMany(chain => chain.Lines));

        Assert.Matches(right, text);
        Assert.DoesNotMatch(wrong, text);
    }

    /// <summary>Both scenarios write 40 values of 50 KB a second to a resource that takes 1 MB/s.</summary>
    [Theory]
    [InlineData("thin-link", "the link from aws to gcp")]
    [InlineData("slow-disk", "the disk of db on db-1")]
    public void A_resource_that_is_limited_in_bytes_is_measured_in_bytes(string file, string resource)
    {
        OverloadOutcome load = Run(file).Causes[0].Overload!;

        Assert.Equal((resource, 1e6), (load.Resource, load.Bytes!.Capacity));
        Assert.Equal(2e6, load.Bytes.Offered, tolerance: 0.3e6);
    }

    [Fact]
    public void A_failed_latency_limit_is_explained_by_the_requests_above_it()
    {
        CauseOutcome cause = Run("pool-wait").Expectations[0].Delay!.Cause;

        Assert.Equal(
            (0.1, "all 6 connections to db in use"),
            (cause.SlowAfter.TotalSeconds, cause.PoolState)
        );
    }

    [SlowFact]
    public void A_long_queue_is_named_instead_of_the_work_that_every_request_does() =>
        Assert.Equal(CauseVerb.QueuedAt, Assert.Single(Run("too-many-clients").Causes).Cause.Verb);

    [Fact]
    public void A_later_and_smaller_delay_takes_no_requests() =>
        Assert.Equal(["slow-disk"], Run("later-harmless-fault").Causes.Select(one => one.Fault).Distinct());

    private static RunResult Run(string file, int cell = 0) =>
        TestScenario.RunWithNamedModels(
            TestScenario.Load(File.ReadAllText(Repository.PathOf("tests", "data", "causes", file + ".yaml")))[
                cell
            ]
        );

    private static ScenarioCell Load(string api, string db, int rate) =>
        TestScenario.Load(
            $$"""
            scenario: v1
            name: overload
            duration: 15s
            topology: {regions: {lab: {nodes: [a, d]} } }
            components:
              db: {kind: database, runs-on: [d], shards: 1, {{db}} replication: {factor: 1} }
              api: {kind: service, runs-on: [a], calls: [db], {{api}} }
            workload:
              - {name: w, target: api, rate: {{rate}}/s, arrival: constant, mix: {read: 100%},
                 keys: {count: 10000000, preload: true} }
            """
        )[0];
}
