using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Clusters;

/// <summary>Tests readiness, liveness and startup probes.</summary>
public sealed class ProbeTests
{
    private const string Release =
        "{id: release, optional: true, at: 10s, inject: rollout, component: shop.web}";

    [Fact]
    public void Initial_pods_are_ready_and_serve_from_the_start() =>
        PlatformRun.AssertHeld(
            new ClusterScenario("replicas: 12, startup: {}, liveness: {}, service: {cold-start: 10m}")
            {
                Duration = "60s",
                Load = "rate: 20/s",
            }.Text,
            "min(shop.ready) == 12",
            "max(shop.astray) == 0",
            "availability == 100%",
            "shop.restarts == 0"
        );

    [Fact]
    public void Liveness_probe_puts_a_slowly_starting_pod_into_a_crash_loop()
    {
        var scenario = new ClusterScenario("livenessProbe: {periodSeconds: 10}, service: {cold-start: 45s}")
        {
            Duration = "4m",
            Faults = Release,
        };

        RunResult run = PlatformRun.AssertHeld(scenario.Text, "max(shop.pods{phase=crash-loop}) == 1");

        // Each attempt takes three periods and a second to notice the exit, plus a backoff of 0, 10, 20 and 40 s.
        double[] kills = run.TimesOf("liveness-probe-failed");
        Assert.Equal(
            [31, 41, 51, 71],
            kills.Zip(kills.Skip(1), (before, after) => Math.Round(after - before))
        );
        Assert.Empty(run.TimesOf("rollout-completed"));
    }

    [Theory]
    [InlineData("livenessProbe: {initialDelaySeconds: 20}", 65)]
    [InlineData("liveness: {}, startupProbe: {periodSeconds: 2, failureThreshold: 30}", 61)]
    [InlineData("readinessProbe: {initialDelaySeconds: 70}", 85)]
    [InlineData("readinessProbe: {periodSeconds: 10, successThreshold: 3}", 85)]
    public void Slowly_starting_pod_becomes_ready_when_its_probes_allow(string probes, int readyAt)
    {
        var scenario = new ClusterScenario($"{probes}, service: {{cold-start: 45s}}") { Faults = Release };

        RunResult run = PlatformRun.AssertHeld(scenario.Text, "shop.restarts == 0");

        Assert.Equal(readyAt, Math.Round(run.TimesOf("rollout-completed").Single()));
    }

    [Fact]
    public void Startup_probe_restarts_a_pod_after_its_preStop_delay()
    {
        var scenario = new ClusterScenario("startup: {}, pre-stop: 7s, service: {cold-start: 45s}")
        {
            Faults = Release,
        };

        RunResult run = PlatformRun.AssertHeld(scenario.Text, "shop.restarts >= 2");

        Assert.Equal([45, 83], run.TimesOf("startup-probe-failed").Take(2).Select(time => Math.Round(time)));
    }

    [Theory]
    [InlineData("liveness: {every: 2s}", "shop.restarts > 0")]
    [InlineData("liveness: {every: 2s, timeout: 5m}", "shop.restarts == 0")]
    public void Liveness_probe_restarts_an_overloaded_pod(string probe, string expected) =>
        PlatformRun.AssertHeld(
            new ClusterScenario($"{probe}, probe: off, service: {{service-time: 200ms}}")
            {
                Duration = "60s",
                Load = "rate: 10/s",
            }.Text,
            expected
        );

    [Fact]
    public void Liveness_probe_with_a_success_threshold_is_rejected() =>
        Assert.Contains(
            TestScenario.Problems(new ClusterScenario("livenessProbe: {successThreshold: 2}").Text),
            found => found.Contains("only to the readiness probe", StringComparison.Ordinal)
        );
}
