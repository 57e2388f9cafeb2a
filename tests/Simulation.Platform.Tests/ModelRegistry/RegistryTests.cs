using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.ModelRegistry;

public sealed class RegistryTests
{
    [Fact]
    public void Old_champion_serves_while_the_new_one_loads() =>
        AssertHeld(
            "versions: {v1: {memory: 2GiB}, v2: {memory: 3GiB}}, moves: [{at: 30s, to: v2}]",
            "reached: [champion-moved, version-serves]",
            "availability == 100%",
            "max(ranker.model-memory) == 5GiB",
            "max(ranker.model-version, replica=web@gpu) == 2"
        );

    [Fact]
    public void Broken_version_never_serves() =>
        AssertHeld(
            "versions: {v1: {}, v2: {broken: true}}, moves: [{at: 30s, to: v2}]",
            "reached: [champion-moved, version-failed]",
            "availability == 100%",
            "max(ranker.model-version) == 1"
        );

    [Fact]
    public void Servers_keep_their_version_while_the_registry_is_down() =>
        AssertHeld(
            "versions: {v1: {}, v2: {}}, moves: [{at: 40s, to: v2}]",
            "faults: [{id: away, at: 30s, for: 60s, inject: crash, nodes: [n1]}]",
            "availability == 100%",
            "max(ranker.model-version) == 1 during 30s..90s",
            "max(ranker.model-version) == 2 during 110s..180s"
        );

    [Fact]
    public void Registry_retries_a_store_that_is_down_at_startup() =>
        AssertHeld(
            "versions: {v1: {}}",
            "faults: [{id: away, at: 0s, for: 40s, inject: crash, nodes: [n2]}]",
            "max(ranker.model-version) == 1 during 70s..180s",
            "availability == 100% during 70s..180s"
        );

    [Fact]
    public void Retraining_on_only_null_features_still_produces_a_version() =>
        AssertHeld(
            "versions: {v1: {}}, drift: {window: 500, then: retrain, training: 20s}",
            "faults: [{id: data, at: 60s, for: 120s, inject: feature-null, component: ranker, share: 100%}]",
            "max(ranker.model-version) > 1 during 120s..180s"
        );

    [Fact]
    public void Loading_a_second_version_reduces_memory_for_requests() =>
        AssertHeld(
            "versions: {v1: {memory: 4GiB}, v2: {memory: 5GiB, load: 20s}}, moves: [{at: 40s, to: v2}]",
            "",
            "web.out-of-memory == 0 during 20s..40s",
            "web.out-of-memory > 0 during 40s..80s",
            "web.out-of-memory == 0 during 90s..180s"
        );

    [Fact]
    public void Slow_server_holds_two_versions_in_memory_for_longer() =>
        AssertHeld(
            "versions: {v1: {memory: 1GiB}, v2: {memory: 1GiB}}, moves: [{at: 40s, to: v2}]",
            "faults: [{id: slow, at: 30s, for: 120s, inject: slow-cpu, nodes: [gpu], factor: 4}]",
            "max(ranker.model-version) == 1 during 20s..80s",
            "max(ranker.model-memory) == 2GiB during 60s..80s",
            "max(ranker.model-version) == 2 during 110s..180s"
        );

    [Theory]
    [InlineData("data-drift, component: ranker, by: 100%")]
    [InlineData("feature-null, component: ranker, share: 30%")]
    public void Input_drift_lowers_accuracy_and_is_detected(string fault) =>
        AssertHeld(
            "versions: {v1: {quality: 95%}}, drift: {window: 500}",
            $"faults: [{{id: data, at: 60s, for: 60s, inject: {fault}}}]",
            "ranker.right / ranker.answers > 92% during 20s..60s",
            "ranker.right / ranker.answers < 85% during 60s..120s",
            "max(ranker.detected-after) < 40s",
            "ranker.false-alarms == 0"
        );

    [Theory]
    [InlineData("canary", "shadow", "> 70%", "< 80%")]
    [InlineData("shadow", "canary", "> 99.9%", "<= 100%")]
    public void Challenger_gets_its_traffic_fraction_and_only_a_canary_affects_users(
        string trial,
        string other,
        string least,
        string most
    ) =>
        AssertHeld(
            $"{trial}: 25%, aliases: {{challenger: v2}}, versions: {{v1: {{quality: 100%}}, v2: {{quality: 0%}}}}",
            "",
            $"ranker.{trial}-answers / ranker.answers > 24.5% during 60s..180s",
            $"ranker.{trial}-answers / ranker.answers < 25.5% during 60s..180s",
            $"ranker.{other}-answers == 0",
            $"ranker.right / ranker.answers {least} during 60s..180s",
            $"ranker.right / ranker.answers {most} during 60s..180s"
        );

    [Fact]
    public void Shadow_traffic_increases_request_latency() =>
        AssertHeld(
            "shadow: 100%, versions: {v1: {}, v2: {}}, moves: [{at: 80s, alias: challenger, to: v2}]",
            "",
            "p99(web.latency) < 15ms during 20s..80s",
            "p99(web.latency) > 18ms during 120s..180s"
        );

    [Theory]
    [InlineData("canary", "quality: 60%", 0)]
    [InlineData("shadow", "quality: 60%", 0)]
    [InlineData("canary", "broken: true", 0)]
    [InlineData("canary", "quality: 99%", 1)]
    [InlineData("shadow", "quality: 99%", 1)]
    public void Promotion_or_rollback_leaves_one_version_and_survives_a_crash(
        string trial,
        string version,
        int promotions
    ) =>
        AssertHeld(
            $"{trial}: 30%, versions: {{v1: {{memory: 1GiB}}, v2: {{memory: 1GiB, {version}}}}}, poll: 5s, "
                + "aliases: {challenger: v2}, promotion: {labels: 200}, drift: {label-delay: 20s}",
            "faults: [{id: away, at: 100s, for: 5s, inject: crash, nodes: [n1]}]",
            $"ranker.promotions == {promotions}",
            $"ranker.rollbacks == {1 - promotions}",
            $"max(ranker.model-version) == {1 + promotions}",
            "max(ranker.model-memory) == 1GiB during 100s..180s",
            "availability == 100%"
        );

    [Fact]
    public void All_invalid_options_are_reported_together()
    {
        string[] problems = TestScenario.Problems(
            Text(
                "versions: {v1: {}}, aliases: {champion: v3}, moves: [{at: 2s, to: v2}, {at: 1s, to: v1}], "
                    + "drift: {before: flat, window: 50, then: rollback}",
                "",
                []
            )
        );

        Assert.Contains(problems, problem =>
            problem.Contains("'champion' points to the unknown version 'v3'", StringComparison.Ordinal)
        );
        Assert.Contains(problems, problem =>
            problem.Contains("unknown version 'v2'", StringComparison.Ordinal)
        );
        Assert.Contains(problems, problem =>
            problem.Contains("'flat' is not an input distribution", StringComparison.Ordinal)
        );
        Assert.Contains(problems, problem =>
            problem.Contains("must be listed in time order", StringComparison.Ordinal)
        );
        Assert.Contains(problems, problem =>
            problem.Contains("at least 100 inputs", StringComparison.Ordinal)
        );
    }

    private static void AssertHeld(string registry, string more, params string[] expected)
    {
        RunResult result = TestScenario.Run(TestScenario.Load(Text(registry, more, expected))[0]);

        TestScenario.AssertHeld(result);
        Assert.Empty(result.Offences);
    }

    private static string Text(string registry, string more, string[] expected) =>
        $$"""
            scenario: v1
            name: a-registry
            duration: 180s
            warmup: 20s
            topology:
              regions: {lab: {nodes: [n1, n2, gpu]} }
              links:
                - {within: [lab], latency: 1ms}
            components:
              meta: {kind: kv-store, protocol: raft, runs-on: [n2]}
              web:
                kind: service
                runs-on: [gpu]
                batch: {warm-up: 2s}
                memory: {limit: 10GiB, request: 500MiB, when-full: refuse}
              ranker: {kind: model-registry, store: meta, runs-on: [n1], serve: web, {{registry}} }
            workload:
              - {name: users, clients: {lab: 2}, target: web, rate: 50/s, mix: {read: 100%} }
            {{more}}
            expect:
            {{string.Join('\n', expected.Select(Line))}}
            """;

    private static string Line(string expectation)
    {
        string[] parts = expectation.Split(" during ");
        string during = parts.Length > 1 ? $", during: {parts[1]}" : "";
        return $"  - {{that: \"{parts[0]}\"{during}}}";
    }
}
