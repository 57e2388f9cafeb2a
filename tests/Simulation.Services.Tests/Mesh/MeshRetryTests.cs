using Simulation.Testing;

namespace Simulation.Services.Tests.Mesh;

/// <summary>Tests a mesh's retry conditions and timeouts.</summary>
public sealed class MeshRetryTests
{
    private const string Overloaded = "service-time: 100ms, workers: 1, queue: {limit: 0}";
    private const string OneIsSlow = "{id: f, at: 0s, inject: slow-cpu, nodes: [s1], factor: 2000}";

    [Theory]
    [InlineData("errors: 30%", "", false)]
    [InlineData("errors: 30%", "retryOn: gateway-error", false)]
    [InlineData("errors: 30%", "retryOn: 5xx", true)]
    [InlineData("errors: 30%", "retryOn: 'reset, 500'", true)]
    [InlineData("errors: 30%", "retry-on: [500-504]", true)]
    [InlineData("errors: 30%, rpc: {}", "retryOn: 5xx", false)]
    [InlineData("errors: 30%, rpc: {}", "retryOn: internal", true)]
    [InlineData(Overloaded, "", false)]
    [InlineData(Overloaded, "retryOn: 503", true)]
    [InlineData(Overloaded, "retryOn: gateway-error", true)]
    [InlineData(Overloaded + ", rpc: {}", "", true)]
    public void Only_listed_failures_are_retried(string api, string retries, bool isRetried) =>
        Expect(
            Text(api, $"retries: {{{retries}}}"),
            isRetried ? "net.attempts / net.calls > 1.2" : "net.attempts / net.calls == 1"
        );

    [Fact]
    public void Overload_of_a_dependency_is_a_500_for_the_caller() =>
        Expect(
            Text(
                "calls: [deep]",
                "retries: {retryOn: gateway-error}",
                more: $"deep: {{kind: service, {Overloaded}}}"
            ),
            "error_rate > 10%",
            "net.attempts / net.calls == 1"
        );

    [Theory]
    [InlineData("retries: {perTryTimeout: 100ms, retryOn: 5xx}", "availability > 99%")]
    [InlineData("retries: {perTryTimeout: 100ms, retryOn: reset}, sidecars: processes", "availability > 99%")]
    [InlineData("retries: {perTryTimeout: 100ms}", "availability < 90%")]
    [InlineData(
        "like: linkerd, retry.linkerd.io/timeout: 100ms, retry.linkerd.io/http: 5xx",
        "availability > 99%"
    )]
    public void Per_try_timeout_ends_a_try_at_a_slow_replica(string mesh, string expected) =>
        Expect(Text("workers: 100", mesh, OneIsSlow), expected, "max(front.latency) < 400ms");

    [Fact]
    public void Late_reply_to_an_earlier_try_is_ignored() =>
        Expect(
            Text(
                "workers: 100, service-time: 150ms, replicas: 1",
                "retries: {perTryTimeout: 100ms, retryOn: 5xx}"
            ),
            "availability == 0%"
        );

    [Theory]
    [InlineData("connectTimeout: 200ms", "availability > 98%")]
    [InlineData("connectTimeout: 200ms, sidecars: processes", "availability > 98%")]
    [InlineData("connectTimeout: 200ms, retries: {attempts: 0}", "refused > 20")]
    [InlineData("like: istio", "availability < 95%")]
    public void Connection_to_a_dead_machine_fails_after_the_connect_timeout(string mesh, string expected) =>
        Expect(Text("workers: 10", mesh, "{id: f, at: 2s, inject: crash, nodes: [s1]}"), expected);

    [Theory]
    [InlineData("retryOn: reset", "net.attempts / net.calls > 1", "availability == 100%")]
    [InlineData("retryOn: connect-failure", "net.attempts / net.calls > 1", "availability < 100%")]
    public void Call_through_a_crashing_sidecar_is_a_reset(string retries, params string[] expected) =>
        Expect(
            Text(
                "workers: 100, service-time: 200ms",
                $"sidecars: processes, retries: {{{retries}}}",
                "{id: f, at: 5s, inject: sidecar-crash, component: net, of: api, nodes: [s1]}"
            ),
            expected
        );

    [Theory]
    [InlineData("like: linkerd", "availability < 60%")]
    [InlineData("like: linkerd, breaker: {}", "availability > 95%", "net.ejections >= 2")]
    [InlineData("like: linkerd, retries: {max: 3, retry-on: 5xx}", "net.attempts / net.calls > 1.5")]
    public void Replica_that_fails_fast_attracts_Linkerd_calls_until_the_breaker_ejects_it(
        string mesh,
        params string[] expected
    ) =>
        Expect(
            Text(
                "calls: [deep]",
                mesh,
                "{id: f, at: 0s, inject: reject, link: [s1, s3]}",
                "deep: {kind: service, runs-on: [s3], workers: 100, service-time: 50ms}"
            ),
            expected
        );

    [Theory]
    [InlineData("like: istio", "api.arrivals < 10")]
    [InlineData("like: envoy", "api.arrivals > 400")]
    public void Retries_continue_only_in_panic_mode_once_every_replica_is_ejected(
        string mesh,
        string expected
    ) =>
        Expect(
            Text(
                "errors: 100%",
                mesh + ", outliers: {max: 100%, failures: 1}, retries: {max: 5, retry-on: 5xx}"
            ),
            expected
        );

    [Fact]
    public void Breaker_can_eject_every_replica() =>
        Expect(Text("errors: 100%", "like: linkerd, breaker: {}"), "net.ejections >= 6", "api.arrivals < 20");

    [Fact]
    public void Ejection_limit_counts_only_running_replicas() =>
        Expect(
            Text("errors: 100%, autoscale: {target: {cpu: 90%}, min: 2, max: 20}", "outliers: {max: 50%}"),
            "api.arrivals > 400"
        );

    [Theory]
    [InlineData("retries: {retryOn: '5xx,conect-failure'}", "unsupported retry condition 'conect-failure'")]
    [InlineData("retries: {retryOn: 200}", "unsupported retry condition '200'")]
    [InlineData("retries: {retryOn: cancelled}", "no simulated failure meets")]
    [InlineData("retries: {attempts: 0, retryOn: 5xx}", "no effect without retries")]
    public void Invalid_retry_conditions_are_rejected(string mesh, string expected) =>
        Assert.Contains(TestScenario.Problems(Text("workers: 1", mesh)), problem =>
            problem.Contains(expected, StringComparison.Ordinal)
        );

    private static void Expect(string text, params string[] expected) =>
        TestScenario.AssertHeld(
            TestScenario.Run(
                TestScenario
                    .Load(text + "\nexpect:" + string.Concat(expected.Select(that => "\n  - that: " + that)))
                    .Single()
            )
        );

    private static string Text(string api, string mesh, string faults = "", string more = "") =>
        $$"""
            scenario: v1
            name: retries
            duration: 10s
            warmup: 1s
            topology:
              regions: {eu: {nodes: [f1, s1, s2, s3]} }
              links: [{within: [eu], latency: 1ms}]
            components:
              api: {kind: service, runs-on: [s1, s2, s3], {{api}} }
              front: {kind: service, runs-on: [f1], workers: 100, calls: [api], rpc: {} }
              net: {kind: mesh, of: [front, api], runs-on: [f1], {{mesh}} }
              {{more}}
            workload: [{name: w, target: front, clients: {eu: 10}, rate: 50/s, mix: {read: 100%} }]
            faults: [{{faults}}]
            """;
}
