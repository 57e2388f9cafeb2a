using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Tests.Composition.LabScenario;

namespace Simulation.Tests.Composition;

/// <summary>Tests the defaults of clients and proxies against arithmetic and the vendors' rules.</summary>
public sealed class ClientDefaultTests
{
    private const string Check = "balance: {check: {inter: 1s, fall: 2}}";
    private const string Kill = "{id: f, at: 5s, for: 10s, inject: crash, service: api, replicas: 1}";

    // A third of the timeout of 5 s passes before the first retry.
    [Theory]
    [InlineData("1500ms", "retry: {max: 2}", "== 100%", 1)]
    [InlineData("2s", "retry: {max: 2}", "== 100%", 2)]
    [InlineData("300ms", "retry: {max: 2, attempt-timeout: 250ms}", "== 0%", 3)]
    public void A_retry_waits_for_its_part_of_the_timeout_and_accepts_a_late_reply(
        string time,
        string retry,
        string availability,
        int attempts
    ) =>
        Expect(
            $$"""
            components: {api: {kind: service, workers: 100, service-time: {{time}} } }
            workload: [{name: w, target: api, rate: 10/s, arrival: constant, lasts: 10s, timeout: 5s, {{retry}} }]
            """,
            $"availability {availability}",
            $"api.arrivals == {99 * attempts} during 0s..20s"
        );

    // One of three replicas hangs, so 1/9 of the requests lose both attempts. Real HAProxy served 89%.
    [Fact]
    public void The_error_of_a_closed_attempt_does_not_cancel_the_retry() =>
        Expect(
            """
            components:
              proxy: {kind: service, workers: 1000, calls: [api], call-timeout: 1100ms, balance: {by: random}}
              api: {kind: service, replicas: 3, workers: 10}
            workload:
              - {name: w, target: proxy, rate: 100/s, timeout: 2200ms, mix: {read: 100%},
                 retry: {max: 1, attempt-timeout: 1s, backoff: 200ms}}
            faults: [{id: hang, at: 1s, inject: pause, service: api, replicas: 1}]
            """,
            "availability > 86% during 2s..17s",
            "availability < 92% during 2s..17s"
        );

    // Three retries cover 3 s of an outage, and the dead replica gets a third of the requests.
    [Theory]
    [InlineData("retries: 3", "2s", "== 100% during 5s..7s")]
    [InlineData("retries: 0", "2s", "< 75% during 5s..7s")]
    [InlineData("retries: 3", "8s", "< 75% during 5s..10s")]
    [InlineData("retries: 3", "8s", "== 100% during 10100ms..14s")]
    public void A_proxy_dials_a_refusing_replica_again(string retries, string length, string availability) =>
        Expect(
            Proxy($"call-timeout: 5s, balance: {{{retries}}}", "workers: 9", Kill.MustReplace("10s", length))
                .MustReplace("rate: 30/s", "rate: 30/s, timeout: 5s"),
            $"availability {availability}"
        );

    // A paused process still accepts connections.
    [Theory]
    [InlineData("http", "pause", "== 100%")]
    [InlineData("connect", "pause", "< 75%")]
    [InlineData("connect", "crash", "== 100%")]
    public void A_check_ejects_what_its_method_can_see(string method, string fault, string availability) =>
        Expect(
            Proxy(
                $"balance: {{check: {{by: {method}, inter: 1s, fall: 2}}}}",
                "workers: 9",
                Kill.MustReplace("crash", fault)
            ),
            $"availability {availability} during 10s..14s"
        );

    [Theory]
    [InlineData("", "< 75%")]
    [InlineData(Check, "== 100%")]
    [InlineData("balance: {outliers: {max: 50%}}", "== 100%")]
    public void A_gateway_ejects_a_dead_backend_if_it_is_told_to(string balance, string availability) =>
        Expect(
            $$"""
            components:
              gate: {kind: gateway, runs-on: [n1], routes: [{to: api}], {{balance}} }
              api: {kind: service, replicas: 3}
            workload: [{name: w, target: gate, rate: 30/s}]
            faults: [{{Kill}}]
            """,
            $"availability {availability} during 10s..14s"
        );

    // 40 clients wait for one worker of 50 ms, so each request takes 2 s.
    [Fact]
    public void A_slow_closed_loop_has_its_servers_throughput() =>
        Expect(
            """
            components: {api: {kind: service, replicas: 1, service-time: 50ms}}
            workload: [{name: w, target: api, clients: 40, think: 0s}]
            """,
            "availability == 100%",
            "throughput > 19/s during 5s..20s"
        );

    [Theory]
    [InlineData("connect-failure", "workers: 9", Kill, "== 100%")]
    [InlineData("503", "workers: 9", Kill, "< 90%")]
    [InlineData("connect-failure", "workers: 9, errors: 30%", "", "< 80%")]
    [InlineData("5xx", "workers: 9, errors: 30%", "", "> 95%")]
    public void A_policy_retries_only_the_listed_failures(
        string conditions,
        string api,
        string fault,
        string availability
    )
    {
        string policy = $"policy: {{retry: {{retry-on: {conditions}, backoff: 0s}}}}";

        // A dead replica has the fewest open requests, so this strategy picks it unless a retry avoids it.
        Expect(
            Proxy(policy + ", balance: {by: least-requests}", api + ", service-time: 200ms", fault),
            $"availability {availability} during 6s..14s"
        );
        string blocks = Proxy(policy, api, fault);

        Expect(blocks, $"availability {availability} during 6s..20s");
        Expect(
            blocks.Replace(
                "calls: [api]",
                "endpoints: {get: {steps: [{call: api}]}}",
                StringComparison.Ordinal
            ),
            $"availability {availability} during 6s..20s"
        );
    }

    [Theory]
    [InlineData("timeout: 1s", "< 100%")]
    [InlineData("fail-fast: false", "== 100%")]
    public void An_HTTP_client_reports_a_refused_connection(string workload, string availability) =>
        Expect(
            $$"""
            components:
              shop: {kind: cluster, deployments: {web: {replicas: 4, service: {workers: 4, service-time: 20ms} } } }
            workload: [{name: w, target: shop.web, clients: 20, rate: 80/s, mix: {read: 100%}, {{workload}} }]
            faults: [{id: release, at: 2s, inject: rollout, component: shop.web, version: v2}]
            """,
            $"availability {availability}"
        );

    [Theory]
    [InlineData("workers: 9", "west", "== 100%")]
    [InlineData("workers: 9", "east", "== 0%")]
    [InlineData(Check, "east", "== 100%")]
    [InlineData("balance: {by: round-robin}", "west", "< 60%")]
    [InlineData("runs-on: [east]", "west", "< 60%")]
    public void Mirrored_tiers_call_within_their_region(string web, string down, string availability) =>
        TestScenario.AssertHeld(
            TestScenario.Run(
                TestScenario
                    .Load(
                        $$"""
                        scenario: v1
                        name: regions
                        duration: 10s
                        topology: {regions: {east: {nodes: 1}, west: {nodes: 1} }, links: [{between: [east, west], latency: 40ms}]}
                        components:
                          web: {kind: service, calls: [app], {{web}} }
                          app: {kind: service}
                        workload: [{name: w, target: web, clients: {east: 1}, rate: 20/s}]
                        faults: [{id: down, at: 1s, inject: crash, service: app, regions: [{{down}}]}]
                        expect: [{that: availability {{availability}}, during: 5s..10s}]
                        """
                    )
                    .Single()
            )
        );

    [Theory]
    [InlineData("kind: service", Judgement.Unknown)]
    [InlineData("kind: service, calls: [db]", Judgement.Held)]
    public void The_store_of_a_rate_limiter_does_not_hold_the_clients_writes(string api, Judgement expected)
    {
        RunResult run = Run(
            $$"""
            components:
              gate: {kind: gateway, routes: [{to: api}], limit: {rate: 100/s, shared: counters} }
              api: { {{api}} }
              counters: {kind: kv-store, protocol: raft}
              db: {kind: kv-store, protocol: raft}
            workload: [{name: w, target: gate, rate: 20/s}]
            expect: [{that: lost_writes == 0}]
            """
        );

        Assert.Equal(expected, run.Expectations.Single().Judgement);
    }

    [Fact]
    public void A_written_default_balancer_is_accepted_where_another_would_have_no_effect() =>
        Expect(Proxy("rpc: {}, balance: {by: round-robin}", "rpc: {}", ""), "availability == 100%");

    private static string Proxy(string proxy, string api, string fault) =>
        $$"""
            components:
              proxy: {kind: service, replicas: 1, workers: 1000, calls: [api], {{proxy}} }
              api: {kind: service, replicas: 3, {{api}} }
            workload: [{name: w, target: proxy, rate: 30/s, mix: {read: 100%} }]
            faults: [{{fault}}]
            """;

    private static RunResult Run(string blocks) =>
        ScenarioRunner.Run(TestScenario.Load(Text(blocks)).Single(), new RunOptions());
}
