using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Delivery;

/// <summary>Tests GitOps syncs and the rollouts that they start.</summary>
public sealed class SyncTests
{
    private const string NewWeb = "commits: [{at: 18s, set: {web.version: v2}}], ";
    private const string Analyses =
        "analyses: {bad: {monitoring: watch, query: up, success: '< 0', every: 10s, errors: 2}, "
        + "patient: {monitoring: watch, query: up, success: '< 0', every: 10s}}, ";

    [Fact]
    public void Sync_that_hits_a_conflict_is_counted_once()
    {
        RunResult run = PlatformRun.AssertHeld(
            Text(
                "commits: [{at: 18s, set: {web.replicas: 5}}]",
                "{id: lag, at: 15s, for: 5s, inject: api-lag, by: 10s}, "
                    + "{id: edit, at: 17s, inject: manual-edit, component: cd, set: {web.replicas: 3}}"
            ),
            "max(shop.wanted{deployment=web}) == 5",
            "cd.syncs == 1",
            "cd.sync-retries == 0"
        );

        Assert.Contains(run.Metrics, metric =>
            metric is { Name: "cd.conflicts{controller=sync}", Value: > 0 }
        );
        Assert.Single(run.TimesOf("synced"));
    }

    [Theory]
    [InlineData("prune: false", "api", 0, 0, 6)]
    [InlineData("prune: true", "api", 1, 0, 4)]
    [InlineData("prune: true", "api, web", 0, 1, 6)]
    [InlineData("prune: true, allow-empty: true", "api, web", 2, 0, 0)]
    public void Removed_deployment_is_deleted_only_if_pruning_is_allowed(
        string options,
        string removed,
        int pruned,
        int failures,
        int pods
    ) =>
        PlatformRun.AssertHeld(
            Text($"{options}, self-heal: true, commits: [{{at: 18s, remove: [{removed}]}}]"),
            $"cd.pruned == {pruned}",
            $"cd.sync-failures == {failures}",
            $"max(shop.pods) == {pods} @ 100s..180s",
            $"max(cd.drift) {(pruned == 0 ? ">" : "==")} 0 @ 100s..180s"
        );

    [Fact]
    public void Deployment_pruned_during_a_rollout_is_fully_deleted_and_can_be_recreated() =>
        PlatformRun.AssertHeld(
            Text(
                "prune: true, blue-green: {web: {promote-after: 5m}}, commits: [{at: 8s, set: {web.version: v2}}, "
                    + "{at: 38s, remove: [web]}, {at: 78s, set: {web.replicas: 3}}]"
            ),
            "max(shop.pods) == 10 @ 30s..35s",
            "max(shop.pods) == 2 @ 70s..75s",
            "max(shop.pods) == 5 @ 120s..180s",
            "availability == 100% @ 120s..180s"
        );

    [Fact]
    public void Sync_waves_wait_for_health_and_are_pruned_in_reverse_order()
    {
        RunResult run = PlatformRun.AssertHeld(
            Text(
                "waves: {web: -1}, prune: true, allow-empty: true, wave-delay: 10s, commits: "
                    + "[{at: 18s, set: {web.version: v2, api.replicas: 3}}, {at: 128s, remove: [web, api]}]",
                "{id: late, at: 1s, for: 30s, inject: image-missing, component: shop.web}"
            ),
            "max(shop.wanted{deployment=api}) == 2 @ 0s..35s",
            "max(cd.out-of-sync-time) > 15s"
        );

        Assert.InRange(run.TimesOf("synced")[0] - run.TimesOf("rollout-completed")[^1], 0, 1);
        Assert.Equal(["api", "web"], run.DetailsOf("pruned"));
        Assert.InRange(run.TimesOf("pruned")[1] - run.TimesOf("pruned")[0], 10, 11);
    }

    [Fact]
    public void Failed_sync_retries_with_backoff_and_then_waits_for_a_new_commit()
    {
        RunResult run = PlatformRun.AssertHeld(
            Text(
                "waves: {api: 1}, wave-delay: 0s, self-heal: true, retry: {max: 3, max-backoff: 15s}, commits: "
                    + "[{at: 18s, set: {web.version: v2, api.replicas: 3}}, {at: 138s, set: {web.version: v1}}]",
                "{id: never, at: 1s, inject: image-missing, component: shop.web}"
            ),
            "max(shop.wanted{deployment=api}) == 2 @ 0s..138s",
            "max(shop.wanted{deployment=api}) == 3"
        );

        Assert.Equal([50, 55, 65], run.TimesOf("sync-retried").Select(time => (int)time));
        Assert.Equal([80], run.TimesOf("sync-failed").Select(time => (int)time));
        Assert.Equal(["commit 2"], run.DetailsOf("synced"));
    }

    [Fact]
    public void Blue_green_switches_all_traffic_at_promotion() =>
        PlatformRun.AssertHeld(
            Text(NewWeb + "versions: {v2: {errors: 100%}}, blue-green: {web: {promote-after: 20s}}"),
            "cd.exposed == 0 @ 0s..45s",
            "availability == 0% @ 47s..180s",
            "min(shop.pods{phase=running}) == 10 @ 27s..75s",
            "max(shop.pods) == 6 @ 90s..180s",
            "cd.promotions == 1",
            "converged within 80s"
        );

    [Fact]
    public void Blue_green_rolls_back_immediately_without_failed_requests() =>
        PlatformRun.AssertHeld(
            Text(NewWeb + Analyses + "versions: {v2: {}}, blue-green: {web: {analysis: bad}}"),
            "cd.exposed > 100",
            "cd.exposed == 0 @ 40s..180s",
            "max(cd.rollback-time) < 1s",
            "availability == 100%",
            "converged within 80s"
        );

    [Theory]
    [InlineData("shop.web")]
    [InlineData("front")]
    public void Routed_canary_receives_its_traffic_weight_regardless_of_pod_count(string target) =>
        PlatformRun.AssertHeld(
            Text(
                    NewWeb
                        + "versions: {v2: {}}, canary: {web: {routing: true, steps: [{weight: 5%}, {pause: 1h}]}}"
                )
                .MustReplace("target: shop.web", "target: " + target),
            // Expect 5% of 3,000 requests, within three standard deviations. Without routing, one pod in five
            // would get 600.
            "cd.exposed > 113 @ 30s..180s",
            "cd.exposed < 187 @ 30s..180s"
        );

    [Theory]
    [InlineData("patient", 0)]
    [InlineData("bad", 1)]
    public void Rollout_waits_during_a_monitoring_outage_unless_errors_are_limited(
        string analysis,
        int aborts
    ) =>
        PlatformRun.AssertHeld(
            Text(
                NewWeb + Analyses + $"blue-green: {{web: {{analysis: {analysis}}}}}",
                "{id: away, at: 5s, inject: crash, regions: [ops]}"
            ),
            $"cd.aborts == {aborts}",
            "cd.promotions == 0"
        );

    [Theory]
    [InlineData("slower: 3x", "p50(latency) > 30ms @ 60s..180s")]
    [InlineData("crash-after: 40s", "shop.restarts >= 8")]
    [InlineData("leak: 1MiB", "shop.restarts >= 8")]
    public void Version_defect_affects_the_metrics(string defect, string expected) =>
        PlatformRun.AssertHeld(Text(NewWeb + $"versions: {{v2: {{{defect}}}}}"), expected);

    [Theory]
    [InlineData("allow-empty: true", "add 'prune: true'")]
    [InlineData("waves: {wbe: 1}", "has no deployment 'wbe'")]
    [InlineData("commits: [{at: 1s, remove: [wbe]}]", "has no deployment 'wbe'")]
    [InlineData("commits: [{at: 1s, remove: [web], set: {web.replicas: 1}}]", "set and removed")]
    [InlineData("blue-green: {web: {}}, canary: {web: {steps: []}}", "also under 'canary'")]
    [InlineData(Analyses + "blue-green: {web: {analysis: pateint}}", "'patient'")]
    [InlineData("retry: {backoff: 5m}", "must not exceed 'max-backoff'")]
    [InlineData("versions: {v2: {slower: much}}", "write it as 3x")]
    [InlineData(
        "versions: {v2: {leak: 1KiB}}, commits: [{at: 1s, set: {api.version: v2}}]",
        "has no memory limit"
    )]
    public void Invalid_GitOps_options_are_rejected(string options, string problem) =>
        Assert.Contains(problem, string.Join("\n", TestScenario.Problems(Text(options))));

    private static string Text(string options, string faults = "") =>
        $$"""
            scenario: v1
            name: syncs
            duration: 3m
            topology: {regions: {eu: {nodes: 3}, ops: {nodes: 1} } }
            components:
              shop:
                kind: cluster
                runs-on: [eu]
                deployments:
                  web:
                    replicas: 4
                    rollout: {deadline: 30s}
                    service: {service-time: 10ms, memory: {limit: 200MiB, request: 1MiB} }
                  api: {replicas: 2}
              front: {kind: service, runs-on: [eu], workers: 8, calls: [shop.web]}
              watch: {kind: monitoring, runs-on: ops-1, targets: [shop.web], scrape: 5s}
              cd: {kind: gitops, cluster: shop, poll: 5s, jitter: 0s, {{options}} }
            workload:
              - {name: buyers, clients: {eu: 4}, target: shop.web, rate: 20/s, mix: {read: 100%} }
            faults: [{{faults}}]
            """;
}
