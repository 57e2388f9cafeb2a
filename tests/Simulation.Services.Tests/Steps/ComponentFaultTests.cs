using Simulation.Testing;
using static Simulation.Services.Tests.Steps.EndpointScenario;

namespace Simulation.Services.Tests.Steps;

/// <summary>Tests faults with <c>service</c>. The bystander shares every node with the target.</summary>
public sealed class ComponentFaultTests
{
    private const string Plain = "{kind: service, replicas: 2, workers: 100}";

    /// <summary>The components, and the name of the one that is called and fails.</summary>
    private static readonly (string Components, string Name)[] Targets =
    [
        ($"db: {Plain}", "db"),
        ("db: {kind: service, workers: 100, autoscale: {min: 2, max: 4, target: {cpu: 50%}}}", "db"),
        ("db: {kind: service, batch: {max: 4}}", "db"),
        ($"db: {Plain}, net: {{kind: mesh, of: [web, db], sidecars: processes}}", "db"),
        ("db: {kind: kv-store, protocol: raft}", "db"),
        ("db: {kind: database, isolation: serializable}", "db"),
        ($"db: {{kind: gateway, routes: [{{to: origin}}]}}, origin: {Plain}", "db"),
        ("shop: {kind: cluster, deployments: {db: {replicas: 2, service: {workers: 100}}}}", "shop.db"),
    ];

    public static TheoryData<string, string, string, string> Cases { get; } =
    [
        .. from target in Targets
        from fault in new[]
        {
            (Inject: "crash", Expected: "availability(workload=users) == 0%"),
            (Inject: "pause", Expected: "availability(workload=users) == 0%"),
            (Inject: "slow-service, add: 100ms", Expected: "p50(latency, workload=users) > 100ms"),
        }
        select (target.Components, target.Name, fault.Inject, fault.Expected),
    ];

    [Theory]
    [MemberData(nameof(Cases))]
    public void A_fault_affects_only_its_component_and_ends(
        string components,
        string name,
        string inject,
        string expected
    ) =>
        Expect(
            Text(
                    $"{components}, bystander: {{kind: service}}, {Web($"{{call: {name}}}")}",
                    "{name: users, target: web, rate: 10/s, mix: {read: 100%}, timeout: 2s}, "
                        + "{name: others, target: bystander, rate: 10/s, roam: 100%}",
                    $$"""
                    faults: [{id: fault, inject: {{inject}}, service: {{name}}, at: 2s, for: 4s}]
                    expect:
                      - {that: "{{expected}}", during: 3s..4500ms}
                      - {that: "availability(workload=users) == 100%", during: 30s..38s}
                      - {that: "p50(latency, workload=users) < 50ms", during: 30s..38s}
                      - {that: "availability(workload=others) == 100%"}
                      - {that: "max(latency, workload=others) < 10ms"}
                    """
                )
                .MustReplace("duration: 10s", "duration: 40s")
        );

    [Theory]
    [InlineData("crash", "availability(workload=users) == 100%")]
    [InlineData("pause", "availability(workload=users) == 100%")]
    [InlineData("pause", "p50(latency, workload=users) > 50ms")]
    [InlineData("slow-service, add: 20ms", "p50(latency, workload=users) > 20ms")]
    [InlineData("slow-service, add: 20ms", "p50(latency, workload=users) < 30ms")]
    [InlineData("crash, roles: [application]", "availability(workload=users) == 0%")]
    public void A_fault_of_a_cache_affects_its_servers(string inject, string expected) =>
        A_fault_affects_only_its_component_and_ends(
            $"db: {{kind: cache, of: origin}}, origin: {Plain}",
            "db",
            inject,
            expected
        );

    [Fact]
    public void One_crashed_replica_of_two_fails_half_of_the_calls() =>
        Expect(
            Text(
                $"db: {{kind: service, replicas: 2, runs-on: [n1]}}, {Web("{call: db}")}",
                rest: "faults: [{id: one, inject: crash, service: db, replicas: 1, at: 0s}]"
            ),
            "availability > 48%",
            "availability < 52%"
        );

    [Fact]
    public void A_slow_service_holds_its_workers() =>
        Expect(
            Text(
                "web: {kind: service, replicas: 1, workers: 5, queue: {limit: 0}}",
                rest: "faults: [{id: slow, inject: slow-service, service: web, add: 95ms, at: 0s}]"
            ),
            "availability > 48%",
            "availability < 52%"
        );

    [Fact]
    public void A_store_survives_the_crash_of_its_leader_process() =>
        Expect(
            Text(
                "db: {kind: kv-store, protocol: raft}",
                "{name: users, target: db, rate: 30/s}",
                "faults: [{id: one, inject: crash, service: db, roles: [leader], replicas: 1, at: 3s}]"
            ),
            "history(users) is linearizable",
            "lost_writes == 0",
            "converged within 3s",
            "availability > 70%",
            "max(latency) > 100ms"
        );

    [Fact]
    public void A_role_selects_only_the_replicas_of_the_named_component() =>
        Assert.Equal(
            "1 replica crashed",
            Expect(
                Text(
                    string.Join(", ", "abcdef".Select(name => $"{name}: {{kind: kv-store, protocol: raft}}")),
                    "{name: users, target: a, rate: 5/s}",
                    "faults: [{id: one, inject: crash, service: a, roles: [leader], at: 3s}]"
                )
            )
                .Faults[0]
                .Effect.Split(',', ';')[0]
        );

    [Fact]
    public void A_node_restart_does_not_start_a_crashed_component() =>
        Expect(
            Text(
                "web: {kind: service, runs-on: [n1]}",
                Load("target: web, fail-fast: true"),
                """
                faults:
                  - {id: process, inject: crash, service: web, at: 1s, for: 4s}
                  - {id: node, inject: crash, nodes: [n1], at: 2s, for: 1s}
                expect:
                  - {that: availability == 0%, during: 3100ms..4900ms}
                  - {that: availability == 100%, during: 5100ms..8s}
                """
            )
        );

    [Theory]
    [InlineData("true", "0%")]
    [InlineData("false", "100%")]
    public void A_client_that_fails_fast_does_not_wait_for_a_restart(string failsFast, string availability) =>
        Expect(
            Text(
                $"web: {Leaf}",
                Load($"target: web, timeout: 3s, fail-fast: {failsFast}"),
                $$"""
                faults: [{id: down, inject: crash, service: web, at: 2s, for: 1s}]
                expect: [{that: availability == {{availability}}, during: 2100ms..2900ms}]
                """
            )
        );

    [Theory]
    [InlineData("crash, replicas: 1", "'replicas' requires 'service'")]
    [InlineData("slow-service, add: 1s", "'service' is missing")]
    [InlineData("pause, service: wbe", "'wbe'")]
    public void An_invalid_selector_is_reported(string fault, string message) =>
        Assert.Contains(
            message,
            Assert.Single(
                TestScenario.Problems(
                    Text($"web: {Leaf}", rest: $"faults: [{{id: f, at: 1s, inject: {fault}}}]")
                )
            ),
            StringComparison.Ordinal
        );
}
