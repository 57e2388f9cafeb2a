using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Tests.Composition.LabScenario;

namespace Simulation.Tests.Composition;

/// <summary>Tests that a run names a default of a client or proxy exactly if that decided what happened.</summary>
public sealed class NamedDefaultTests
{
    private const string Check = "balance: {check: {inter: 1s, fall: 2}}";
    private const string Overloaded = "workers: 1, service-time: 300ms";
    private const string Kill = "{id: f, at: 5s, for: 10s, inject: crash, service: api, replicas: 1}";

    [Theory]
    [InlineData("300ms", "retry: {max: 2}", "== 100%", "attempt-timeout")]
    [InlineData("200ms", "retry: {max: 2}", "== 100%", "")]
    [InlineData("300ms", "retry: {max: 2, attempt-timeout: 250ms}", "== 0%", "")]
    public void Only_the_default_attempt_timeout_accepts_a_late_reply(
        string time,
        string retry,
        string availability,
        string named
    ) =>
        AssertNamed(
            named,
            Expect(
                $$"""
                components: {api: {kind: service, workers: 100, service-time: {{time}} } }
                workload: [{name: w, target: api, rate: 10/s, timeout: 5s, {{retry}} }]
                """,
                $"availability {availability}"
            )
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

    [Theory]
    [InlineData(Check, Overloaded + ", while-waiting: held", "", "http-check all-ejected")]
    [InlineData(Check, Overloaded + ", while-waiting: held, queue: {limit: 1}", "", "http-check all-ejected")]
    [InlineData(Check, Overloaded, "", "")]
    [InlineData(
        Check,
        "workers: 9",
        "{id: f, at: 5s, inject: pause, service: api, replicas: 1}",
        "http-check"
    )]
    [InlineData(Check, "workers: 9", Kill, "retry-on")]
    [InlineData("call-timeout: 1s", "workers: 9", Kill, "")]
    public void A_proxy_names_what_HAProxy_would_do_differently(
        string proxy,
        string api,
        string fault,
        string named
    ) => AssertNamed(named, Run(Proxy(proxy, api, fault)));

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
    [InlineData("timeout: 1s", "== 100%", "fail-fast")]
    [InlineData("fail-fast: false", "== 100%", "")]
    [InlineData("fail-fast: true", "< 100%", "")]
    public void Clients_that_hide_refused_connections_are_counted(
        string workload,
        string availability,
        string named
    ) =>
        AssertNamed(
            named,
            Expect(
                $$"""
                components:
                  shop: {kind: cluster, deployments: {web: {replicas: 4, service: {workers: 4, service-time: 20ms} } } }
                workload: [{name: w, target: shop.web, clients: 20, rate: 80/s, mix: {read: 100%}, {{workload}} }]
                faults: [{id: release, at: 2s, inject: rollout, component: shop.web, version: v2}]
                """,
                $"availability {availability}"
            )
        );

    [Theory]
    [InlineData("workers: 9", "[east, west]", "balance.by")]
    [InlineData("balance: {by: nearest}", "[east, west]", "")]
    [InlineData("balance: {by: round-robin}", "[east, west]", "")]
    [InlineData("workers: 9", "[west]", "")]
    public void Calls_that_leave_a_region_with_a_healthy_replica_are_counted(
        string web,
        string places,
        string named
    )
    {
        string scenario = $$"""
            scenario: v1
            name: regions
            duration: 5s
            topology: {regions: {east: {nodes: 1}, west: {nodes: 1} }, links: [{between: [east, west], latency: 40ms}]}
            components:
              web: {kind: service, calls: [app], {{web}} }
              app: {kind: service, runs-on: {{places}} }
            workload: [{name: w, target: web, clients: {east: 1}, rate: 20/s}]
            """;

        AssertNamed(named, ScenarioRunner.Run(TestScenario.Load(scenario).Single(), new RunOptions()));
    }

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

    private static void AssertNamed(string ids, RunResult run)
    {
        Assert.Equal(ids, string.Join(' ', run.Assumptions.Select(one => one.Id)));
        Assert.All(run.Assumptions, one => Assert.True(one.Count > 0));
    }
}
