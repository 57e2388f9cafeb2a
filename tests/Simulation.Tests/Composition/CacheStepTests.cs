using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Guards;
using static Simulation.Tests.Composition.LabScenario;

namespace Simulation.Tests.Composition;

/// <summary>Tests what a step with <c>on-miss</c> does while its cache is down. The store takes 40 ms.</summary>
public sealed class CacheStepTests
{
    private const string Timeout = "policy: {timeout: 500ms}";
    private const string Reads = "read: 100%";
    private const string Writes = "write: 100%";

    [Theory]
    // A read waits for the lookup, the store and possibly the fill. A write has no lookup.
    [InlineData("crash", Timeout + ", fail-fast: false", Reads, 540)]
    [InlineData("pause", Timeout, Reads, 540)]
    [InlineData("crash", Timeout + ", await-fill: true, fail-fast: false", Reads, 1040)]
    [InlineData("pause", Timeout + ", await-fill: true", Reads, 1040)]
    [InlineData("pause", Timeout, Writes, 40)]
    [InlineData("pause", Timeout + ", await-fill: true", Writes, 540)]
    // A refused connection fails at once.
    [InlineData("crash", Timeout, Reads, 40)]
    [InlineData("crash", "await-fill: true", Reads, 40)]
    public void A_request_waits_for_each_call_that_its_code_awaits(
        string fault,
        string step,
        string mix,
        int milliseconds
    ) =>
        Expect(
            Blocks(step, fault, mix),
            $"p50(latency) > {milliseconds}ms during 6s..14s",
            $"p50(latency) < {milliseconds + 20}ms during 6s..14s",
            "availability == 100%"
        );

    [Fact]
    public void An_awaited_fill_costs_only_a_round_trip_to_a_healthy_cache() =>
        Expect(
            Blocks(Timeout + ", await-fill: true", "pause", "read: 50%, write: 50%"),
            "p90(latency) < 50ms during 1s..5s"
        );

    [Theory]
    [InlineData(Timeout, "", "> 100")]
    [InlineData(Timeout, ", defence: leases", "== 0")]
    public void A_failed_lookup_is_followed_by_a_fill_unless_that_cannot_succeed(
        string step,
        string cache,
        string loads
    ) => Expect(Blocks(step, "pause", Reads, cache), $"cache.loads {loads} during 8s..14s");

    /// <summary>Polly's breaker uses the thread pool, which only a process of simlab runs deterministically.</summary>
    [SlowFact]
    public void An_open_circuit_prevents_the_fill()
    {
        const string Step =
            "policy: {timeout: 500ms, circuit-breaker: {min-calls: 2, window: 1s, open-for: 1m}}";
        using Site site = new();
        site.Write(
            "run.yaml",
            Text($"{Blocks(Step, "pause", Reads)}\nexpect: [{{that: cache.loads == 0, during: 8s..14s}}]")
        );

        var result = SimlabProgram.Run(["run", site.PathOf("run.yaml"), "--no-report"]);

        Assert.True(result.Exit == 0, result.Output + result.Error);
    }

    [Theory]
    [InlineData(Timeout, "pause", Reads, true)]
    [InlineData(Timeout, "pause", Writes, true)]
    [InlineData(Timeout, "crash", Writes, false)]
    [InlineData(Timeout + ", await-fill: false", "pause", Reads, false)]
    [InlineData(Timeout + ", await-fill: true", "pause", Reads, false)]
    [InlineData("policy: {timeout: 15s}", "pause", Writes, false)]
    public void The_default_is_named_only_if_an_update_got_no_reply_in_time(
        string step,
        string fault,
        string mix,
        bool isNamed
    )
    {
        RunResult run = Expect(Blocks(step, fault, mix), "availability == 100%");

        Assert.Equal(isNamed, run.Assumptions.Any(one => one.Id == "await-fill"));
    }

    private static string Blocks(string step, string fault, string mix, string cache = "") =>
        $$"""
            components:
              app: {kind: service, workers: 100, call-timeout: 2s, endpoints: {item: {steps: [{call: cache, {{step}}, on-miss: [{call: db}]}]} } }
              cache: {kind: cache, of: db, nodes: 1, warm: true{{cache}} }
              db: {kind: database, service-time: 40ms, workers: 100}
            workload: [{name: w, target: app, rate: 20/s, timeout: 3s, mix: { {{mix}} }, keys: {count: 100, preload: true} }]
            faults: [{id: down, at: 5s, for: 10s, inject: {{fault}}, service: cache}]
            """;
}
