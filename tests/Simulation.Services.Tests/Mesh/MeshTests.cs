using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Services.Tests.Mesh;

/// <summary>Tests how <c>kind: mesh</c> handles calls between its members.</summary>
public sealed class MeshTests
{
    private const string OneReplicaRejects = "{id: f, at: 10s, for: 20s, inject: reject, nodes: [s1]}";

    [Theory]
    [InlineData("", "availability == 100%", "net.attempts / net.calls > 1.05")]
    [InlineData("like: linkerd", "availability == 100%", "net.attempts / net.calls == 1")]
    [InlineData("like: envoy", "availability < 98%", "net.attempts / net.calls == 1")]
    [InlineData(
        "like: envoy, retries: {max: 3, retry-on: 5xx, avoid-tried: true}",
        "availability >= 99.9%",
        "net.attempts / net.calls > 1.03"
    )]
    [InlineData(
        "like: envoy, retries: {max: 3, retry-on: 5xx, at-once: 1}",
        "availability < 100%",
        "net.attempts / net.calls > 1"
    )]
    public void Refused_calls_are_retried_according_to_the_product_preset(
        string mesh,
        params string[] expected
    ) => Expect(mesh, OneReplicaRejects, expected);

    [Theory]
    [InlineData("retries: {max: 0}, outliers: {max: 40%}", "availability >= 99.8%", "net.ejections >= 1")]
    [InlineData("retries: {max: 0}, outliers: {}", "availability < 98%", "net.ejections == 0")]
    [InlineData(
        "retries: {max: 0}, outliers: {max: 40%}, locality: false, panic: 70%",
        "availability < 98%",
        "net.ejections >= 1"
    )]
    public void Failing_replica_is_ejected_according_to_the_product_preset(
        string mesh,
        params string[] expected
    ) => Expect(mesh, OneReplicaRejects, expected);

    [Fact]
    public void Calls_fail_fast_while_every_replica_refuses_connections() =>
        Expect(
            "like: linkerd, breaker: {}",
            "{id: f, at: 10s, for: 20s, inject: reject, nodes: [s1, s2, s3]}",
            "api.arrivals == 0\n    during: 12s..29s",
            "availability >= 99.9%\n    during: 32s..59s"
        );

    [Fact]
    public void Concurrent_request_limit_causes_overflows() =>
        Expect(
            "requests: 5",
            "{id: f, at: 10s, for: 20s, inject: latency, nodes: [s1], add: 200ms}",
            "net.overflows > 10"
        );

    [Fact]
    public void Calls_stay_in_the_local_region_until_too_few_replicas_are_healthy() =>
        Expect(
            "retries: {max: 2}, outliers: {max: 70%}",
            "{id: f, at: 20s, for: 20s, inject: reject, nodes: [s1]}",
            "api.arrivals{replica=api@s1} > 1500\n    during: 0s..19s",
            "api.arrivals{replica=api@s2} == 0\n    during: 0s..19s",
            "api.arrivals{replica=api@s2} > 500\n    during: 20s..40s",
            "availability == 100%"
        );

    [Fact]
    public void Control_plane_outage_affects_only_restarted_members() =>
        Expect(
            "",
            "{id: f, at: 10s, for: 30s, inject: crash, nodes: [m1]}, {id: g, at: 20s, for: 2s, inject: crash, nodes: [f1]}",
            "availability >= 99.9%\n    during: 10s..19s",
            "availability == 0%\n    during: 23s..39s",
            "availability >= 99.9%\n    during: 45s..59s"
        );

    [Theory]
    [InlineData(
        "",
        "availability == 0%\n    during: 12s..29s",
        "availability >= 99.9%\n    during: 31s..59s"
    )]
    [InlineData(
        ", {id: s, at: 25s, for: 20s, inject: stale-rules, component: net}",
        "availability == 0%\n    during: 12s..44s",
        "availability >= 99.9%\n    during: 46s..59s"
    )]
    public void Wrong_routing_rule_applies_until_the_fix_propagates(string stale, params string[] expected) =>
        Expect(
            "",
            "{id: f, at: 10s, for: 20s, inject: wrong-rule, component: net, to: api}" + stale,
            expected
        );

    [Fact]
    public void Expired_certificate_blocks_new_connections_but_not_open_ones() =>
        Expect(
            "certificates: {life: 10s}",
            "{id: f, at: 5s, for: 35s, inject: certificate-authority-outage, component: net}, {id: g, at: 30s, for: "
                + "1s, inject: crash, nodes: [f1]}",
            "availability >= 99.9%\n    during: 20s..29s",
            "availability == 0%\n    during: 32s..39s",
            "max(net.expired) == 4",
            "net.refused-handshakes > 100"
        );

    [Fact]
    public void Restarted_member_recovers_soon_after_a_certificate_authority_outage() =>
        Expect(
            "",
            "{id: f, at: 5s, for: 5s, inject: certificate-authority-outage, component: net}, "
                + "{id: g, at: 6s, for: 1s, inject: crash, nodes: [f1]}",
            "availability == 0%\n    during: 8s..9s",
            "availability == 100%\n    during: 15s..59s"
        );

    [Theory]
    [InlineData("")]
    [InlineData("sidecars: processes")]
    public void Duplicated_packets_do_not_duplicate_mesh_calls(string mesh) =>
        Expect(
            mesh,
            "{id: f, at: 10s, for: 20s, optional: true, inject: duplicate, share: 50%}",
            "api.arrivals / net.attempts <= 1"
        );

    [Fact]
    public void Backward_clock_step_does_not_resend_a_pending_call() =>
        Expect(
            "",
            "{id: f, at: 10s, for: 20s, inject: latency, nodes: [s1, s2, s3], add: 2s}, "
                + "{id: g, at: 15s, for: 5s, inject: clock-skew, nodes: [f1], offset: -500ms}",
            "api.arrivals / net.attempts <= 1"
        );

    [Fact]
    public void Call_can_move_from_a_draining_replica_to_one_without_a_certificate() =>
        Expect(
            "",
            "{id: f, at: 5s, for: 30s, inject: certificate-authority-outage, component: net}, "
                + "{id: g, at: 6s, for: 1s, inject: crash, nodes: [s2, s3]}, "
                + "{id: h, at: 15s, for: 5s, inject: restart, drain: 2s, nodes: [s1]}",
            "net.refused-handshakes > 100"
        );

    [Theory]
    [InlineData("", "p50(front.latency) == 4ms")]
    [InlineData("sidecars: processes", "p50(front.latency) == 6640us")]
    [InlineData("sidecars: processes, hop: 5ms", "p50(front.latency) == 24ms")]
    public void Sidecar_processes_add_four_hops_to_a_call(string mesh, string expected) =>
        Expect(mesh, "", expected);

    [Theory]
    [InlineData("", "availability >= 99.9%", "net.attempts / net.calls > 1.05")]
    [InlineData(", retries: {max: 0}", "availability < 95%", "net.ejections == 0")]
    [InlineData(", retries: {max: 0}, outliers: {max: 40%}", "availability >= 99.8%", "net.ejections >= 1")]
    public void Replica_with_a_crashed_sidecar_receives_no_calls(string mesh, params string[] expected) =>
        Expect(
            "sidecars: processes" + mesh,
            "{id: f, at: 10s, for: 20s, inject: sidecar-crash, component: net, nodes: [s1]}",
            [
                .. expected,
                "api.arrivals{replica=api@s1} == 0\n    during: 11s..29s",
                "api.arrivals{replica=api@s1} > 100\n    during: 45s..59s",
            ]
        );

    [Theory]
    [InlineData("front")]
    [InlineData("api")]
    public void Calls_through_a_crashing_sidecar_fail_before_their_timeout(string member) =>
        Expect(
            "sidecars: processes, hop: 30ms",
            $"{{id: f, at: 10s, for: 5s, inject: sidecar-crash, component: net, of: {member}}}",
            "availability == 0%\n    during: 11s..14s",
            "max(front.latency) < 300ms"
        );

    [Theory]
    [InlineData("sidecar-crash, component: net")]
    [InlineData("crash")]
    public void A_restarted_sidecar_needs_the_control_plane(string fault) =>
        Expect(
            "sidecars: processes",
            $"{{id: f, at: 10s, for: 30s, inject: crash, nodes: [m1]}}, "
                + $"{{id: g, at: 20s, for: 2s, inject: {fault}, nodes: [f1]}}",
            "availability == 100%\n    during: 10s..19s",
            "availability == 0%\n    during: 23s..39s",
            "availability == 100%\n    during: 47s..59s"
        );

    [Theory]
    [InlineData("{kind: mesh, of: [api], hop: 1ms}", "'sidecars: processes'")]
    [InlineData(
        "{kind: mesh, of: [api, all], sidecars: processes}\n  all: {kind: service, calls: [api], call-order: fan-out}",
        "a proxy picks one"
    )]
    [InlineData("{kind: mesh, of: [front, store]}", "'store' cannot be in a mesh")]
    [InlineData("{kind: mesh, of: []}", "needs at least one member")]
    [InlineData("{kind: mesh, of: [front], like: linkerd, outliers: {}}", "'breaker'")]
    [InlineData("{kind: mesh, of: [front], breaker: {}}", "'outliers'")]
    [InlineData("{kind: mesh, of: [front], panic: 10%}", "'panic' requires 'outliers'")]
    [InlineData("{kind: mesh, of: [front], retries: {max: 0, budget: 10%}}", "no effect without retries")]
    [InlineData("{kind: mesh, of: [front], retries: {more: 1/s}}", "'more' requires 'budget'")]
    [InlineData("{kind: mesh, of: [front, api]}", "'balance' has no effect")]
    [InlineData("{kind: mesh, of: [api]}\n  two: {kind: mesh, of: [api]}", "'api' is in two meshes")]
    public void Invalid_mesh_options_are_rejected(string mesh, string expected)
    {
        string[] problems = TestScenario.Problems(
            $$"""
            scenario: v1
            name: wrong
            duration: 1s
            topology: {regions: {eu: {nodes: [n1]} } }
            components:
              store: {kind: kv-store, protocol: raft}
              api: {kind: service}
              front: {kind: service, calls: [api], balance: {by: random} }
              net: {{mesh}}
            workload: [{name: w, target: front, rate: 1/s}]
            """
        );

        Assert.Contains(problems, problem => problem.Contains(expected, StringComparison.Ordinal));
    }

    private static void Expect(string mesh, string faults, params string[] expected)
    {
        RunResult result = TestScenario.Run(
            TestScenario
                .Load(
                    $$"""
                    scenario: v1
                    name: in-a-mesh
                    seed: 2
                    duration: 60s
                    topology:
                      regions:
                        eu: {nodes: [f1, s1, m1]}
                        us: {nodes: [s2, s3]}
                      links: [{within: [eu, us], latency: 1ms}, {between: [eu, us], latency: 1ms}]
                    components:
                      api: {kind: service, runs-on: [s1, s2, s3]}
                      front: {kind: service, runs-on: [f1], workers: 1000, calls: [api]}
                      net: {kind: mesh, of: [front, api], runs-on: [m1]{{(
                        mesh.Length > 0 ? ", " : ""
                    )}}{{mesh}} }
                    workload:
                      - {name: c, target: front, clients: {eu: 10}, rate: 100/s, mix: {read: 100%}, timeout: 2s}
                    faults: [{{faults}}]
                    expect:
                    {{string.Join("\n", expected.Select(that => $"  - that: {that}"))}}
                    """
                )
                .Single()
        );

        TestScenario.AssertHeld(result);
        Assert.Contains(result.Tables, table => table.Title == "Meshes");
        Assert.Empty(result.Offences);
    }
}
