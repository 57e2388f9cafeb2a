using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Delivery;

/// <summary>Tests how rollouts react to limits, stuck pods, autoscalers and changes made outside Git.</summary>
public sealed class RolloutStepTests
{
    private const string NewWeb = "commits: [{at: 18s, set: {web.version: v2}}], ";
    private const string Half = "canary: {web: {steps: [{weight: 50%}, {pause: 20s}]}}";
    private const string Checked = "canary: {web: {steps: [{weight: 50%}, {analysis: check}]}}, ";
    private const string NoImage = "{id: never, at: 1s, inject: image-missing, component: shop.web}";

    [Theory]
    [InlineData("surge: 0, unavailable: 1", 4, 3)]
    [InlineData("surge: 1, unavailable: 0", 5, 4)]
    public void Canary_stays_within_the_rolling_update_limits(string limits, int podsMax, int readyMin) =>
        PlatformRun.AssertHeld(
            Text(NewWeb + Half, web: $"rollout: {{{limits}}}"),
            "cd.promotions == 1",
            $"min(shop.ready{{deployment=web}}) == {readyMin} @ 10s..180s",
            $"max(shop.ready{{deployment=web}}) == {podsMax}",
            "converged within 150s"
        );

    [Theory]
    [InlineData(Half)]
    [InlineData("blue-green: {web: {}}")]
    public void Rollout_whose_pods_never_start_is_reported_as_stuck(string strategy)
    {
        RunResult run = PlatformRun.AssertHeld(
            Text(NewWeb + strategy, NoImage, "rollout: {deadline: 30s}"),
            "cd.promotions == 0",
            "min(shop.ready{deployment=web}) >= 3 @ 10s..180s"
        );

        Assert.Equal([50], run.TimesOf("rollout-stuck").Select(time => (int)time));
        Assert.Empty(run.TimesOf("rollout-completed"));
    }

    [Fact]
    public void Pause_does_not_count_against_the_progress_deadline()
    {
        RunResult run = PlatformRun.AssertHeld(
            Text(NewWeb + Half.MustReplace("20s", "1m"), web: "rollout: {deadline: 30s}"),
            "cd.promotions == 1"
        );

        Assert.Empty(run.TimesOf("rollout-stuck"));
        Assert.Equal(["web v2"], run.DetailsOf("rollout-completed"));
    }

    [Theory]
    [InlineData(Half)]
    [InlineData("canary: {web: {routing: true, steps: [{weight: 50%}, {pause: 20s}]}}")]
    [InlineData("blue-green: {web: {promote-after: 20s}}")]
    public void Rollout_completes_while_an_HPA_changes_the_replica_count(string strategy) =>
        PlatformRun.AssertHeld(
            Text(
                "self-heal: true, commits: [{at: 3s, set: {web.version: v2}}], " + strategy,
                web: "hpa: {min: 2, max: 4, down: {window: 0s}}"
            ),
            "cd.promotions == 1",
            "cd.heals == 0",
            "min(shop.ready{deployment=web}) == 2 @ 160s..180s",
            "max(shop.pods) == 4 @ 160s..180s"
        );

    [Fact]
    public void Manual_changes_go_through_the_steps_and_remain_without_self_heal() =>
        PlatformRun.AssertHeld(
            Text(
                Half,
                "{id: edit, at: 10s, inject: manual-edit, component: cd, set: {web.version: v2, web.replicas: 2}}"
            ),
            "cd.promotions == 1",
            "min(cd.drift) == 1 @ 20s..180s",
            "max(shop.ready{deployment=web}) == 2 @ 120s..180s"
        );

    [Fact]
    public void Aborted_version_is_tried_again_after_a_revert() =>
        PlatformRun.AssertHeld(
            Text(
                "commits: [{at: 8s, set: {web.version: v2}}, {at: 68s, set: {web.version: v1}}, "
                    + "{at: 88s, set: {web.version: v2}}], "
                    + Checked
                    + Analysis("up", "< 0")
            ),
            "cd.aborts == 2",
            "cd.violations == 0",
            "converged within 170s"
        );

    [Theory]
    [InlineData("count by (version) (busy)", "> 0", 1)]
    [InlineData(
        "count(busy{version=v1}) or 0 * count by (version) (busy{version=v2}) # two series",
        "> 0",
        0
    )]
    public void Analysis_passes_only_if_every_series_does(string query, string success, int promotions) =>
        PlatformRun.AssertHeld(
            Text(NewWeb + Checked + Analysis(query, success)),
            $"cd.promotions == {promotions}",
            $"cd.aborts == {1 - promotions}"
        );

    [Fact]
    public void First_measurement_sees_samples_of_its_whole_range() =>
        PlatformRun.AssertHeld(
            Text(
                    "commits: [{at: 13m, set: {web.version: v2}}], "
                        + Checked
                        + Analysis("count(up offset 12m)", "== 4")
                )
                .MustReplace("duration: 3m", "duration: 15m"),
            "cd.promotions == 1"
        );

    [Theory]
    [InlineData("up", "> bool 0", "must be a comparison without 'bool'")]
    [InlineData("up", "* 2", "must be a comparison without 'bool'")]
    [InlineData("scalar(up)", "> 0", "must return series")]
    public void Analysis_that_cannot_fail_is_rejected(string query, string success, string problem) =>
        Assert.Contains(
            problem,
            Assert.Single(TestScenario.Problems(Text(Checked + Analysis(query, success))))
        );

    [Fact]
    public void Self_heal_waits_longer_after_each_revert()
    {
        RunResult run = PlatformRun.AssertHeld(
            Text(
                "self-heal: true",
                "{id: edit, at: 10s, every: 1s, for: 1ms, inject: manual-edit, component: cd, set: {api.replicas: 1}}"
            ),
            "cd.heals == 5"
        );

        Assert.Equal([10, 12, 18, 36, 90], run.TimesOf("drift-healed").Select(time => (int)time));
    }

    [Fact]
    public void Restart_during_a_sync_does_not_revert_its_commit() =>
        PlatformRun.AssertHeld(
            Text(
                    NewWeb
                        + "self-heal: true, waves: {api: 1}, wave-delay: 1m, runs-on: ops-1, repository: ops-2",
                    "{id: git, at: 30s, for: 1m, inject: crash, nodes: [ops-2]}, "
                        + "{id: restart, at: 35s, for: 1s, inject: crash, nodes: [ops-1]}"
                )
                .MustReplace("eu: {nodes: 4}", "eu: {nodes: 4}, ops: {nodes: 2}")
                .MustReplace("kind: cluster,", "kind: cluster, runs-on: [eu],"),
            "cd.heals == 0",
            "cd.syncs == 1"
        );

    [Fact]
    public void Repository_does_not_heal_a_deployment_that_another_one_names() =>
        PlatformRun.AssertHeld(
            Text("self-heal: true")
                .MustReplace(
                    "  watch:",
                    "  other: {kind: gitops, cluster: shop, poll: 5s, jitter: 0s, " + NewWeb + "}\n  watch:"
                ),
            "other.syncs == 1",
            "cd.heals == 0",
            "max(cd.drift) == 0"
        );

    private static string Analysis(string query, string success) =>
        $"analyses: {{check: {{monitoring: watch, query: '{query}', success: '{success}', every: 20s}}}}";

    private static string Text(string options, string faults = "", string web = "") =>
        $$"""
            scenario: v1
            name: steps
            duration: 3m
            topology: {regions: {eu: {nodes: 4} } }
            components:
              shop: {kind: cluster, deployments: {api: {replicas: 2}, web: {replicas: 4, {{web}} } } }
              cd: {kind: gitops, cluster: shop, poll: 5s, jitter: 0s, {{options}} }
              watch: {kind: monitoring, targets: [shop.web], scrape: 10s}
            workload: []
            faults: [{{faults}}]
            """;
}
