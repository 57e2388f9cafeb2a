using Simulation.Testing;
using static Simulation.Tests.Composition.LabScenario;

namespace Simulation.Tests.Composition;

/// <summary>Tests what clients know about their hosts.</summary>
public sealed class HostChoiceTests
{
    [SlowTheory]
    [Landing]
    [InlineData("dead-node")]
    [InlineData("cache-stall")]
    [InlineData("hung-workers")]
    [InlineData("first-read")]
    public void A_scenario_with_a_known_result_holds(string name) =>
        Assert.All(
            TestScenario.Load(
                File.ReadAllText(Repository.PathOf("tests", "data", "clients", $"{name}.yaml"))
            ),
            cell => TestScenario.AssertHeld(TestScenario.RunWithNamedModels(cell))
        );

    // One of three replicas is dead, so 1/3 of single attempts fail, and 1/9 of two.
    [Theory]
    [InlineData("kind: service", "off", 61, 72)]
    [InlineData("kind: service", "{max: 1, attempt-timeout: 50ms}", 85, 93)]
    [InlineData("kind: kv-store, protocol: quorum", "off", 61, 72)]
    public void A_roaming_client_that_fails_fast_avoids_no_dead_replica(
        string kind,
        string retry,
        int low,
        int high
    ) =>
        Expect(
            $$"""
            components: {it: { {{kind}}, runs-on: [n1, n2, n3]} }
            workload: [{name: w, target: it, rate: 50/s, timeout: 300ms, roam: 100%, fail-fast: true,
                        retry: {{retry}} }]
            faults: [{id: down, at: 1ms, inject: crash, nodes: [n2]}]
            """,
            $"availability >= {low}%",
            $"availability <= {high}%"
        );

    [Theory]
    [InlineData("product: redis-sentinel", "mix: {write: 100%}", "mix: {read: 100%}")]
    [InlineData("product: redis-sentinel", "mix: {read: 100%}", "mix: {write: 100%}")]
    [InlineData("product: mongodb", "mix: {read: 100%}", "mix: {read: 100%}, reads: {level: majority}")]
    [InlineData("product: mongodb", "mix: {write: 100%}", "mix: {read: 100%}, reads: {from: primary}")]
    [InlineData("product: patroni", "mix: {write: 100%}", "mix: {read: 100%}")]
    public void A_process_knows_the_primary_for_every_kind_of_request(
        string store,
        string early,
        string late
    ) => Assert.All(["n2", "n3"], standby => Expect(
                $$"""
                components:
                  db: { {{store}}, runs-on: [n1, n2, n3]}
                  api: {kind: service, replicas: 3, runs-on: [n1], calls: [db]}
                workload:
                  - {name: early, target: api, rate: 10/s, roam: 100%, lasts: 8s, {{early}} }
                  - {name: late, target: api, rate: 10/s, roam: 100%, starts: 8s, lasts: 2s, {{late}} }
                faults: [{id: down, at: 5s, inject: crash, nodes: [{{standby}}]}]
                """,
                "availability(late) == 100%"
            ));

    // The node is back at 4s. The application returns to it once it no longer avoids it and a probe is answered.
    [Theory]
    [InlineData("{}", "== 0")]
    [InlineData("{avoid-for: 30s}", "> 50")]
    [InlineData("{probe-every: 30s}", "> 50")]
    public void The_driver_settings_decide_when_a_host_is_used_again(string drivers, string errors) =>
        Expect(
            $$"""
            drivers: {{drivers}}
            components:
              cache: {kind: cache, of: db, pattern: read-through, runs-on: [n1, n2]}
              db: {kind: kv-store, protocol: raft, runs-on: [n3]}
            workload: [{name: w, target: cache, rate: 30/s, timeout: 3s, mix: {read: 100%}, keys: {count: 50} }]
            faults: [{id: cut, at: 1s, for: 3s, inject: blackhole, link: [n1, n2]}]
            """,
            $"cache.errors {errors} during 10s..20s"
        );

    // The first requests arrive before the first election, which takes at most 300 ms.
    [Theory]
    [InlineData("db", "20ms", "< 1s")]
    [InlineData("db", "2s", ">= 2s")]
    [InlineData("api", "2s", ">= 2s")]
    public void A_request_that_finds_no_leader_waits_for_the_backoff(
        string target,
        string backoff,
        string latency
    ) =>
        Expect(
            $$"""
            drivers: {backoff: {{backoff}} }
            components:
              db: {kind: kv-store, protocol: raft}
              api: {kind: service, calls: [db], call-timeout: 9s}
            workload: [{name: w, target: {{target}}, rate: 100/s, lasts: 100ms, timeout: 9s}]
            """,
            $"max(latency) {latency}"
        );
}
