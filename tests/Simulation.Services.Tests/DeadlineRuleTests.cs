using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Services.Tests;

/// <summary>Tests the <c>deadline:</c> option of a service.</summary>
public sealed class DeadlineRuleTests
{
    /// <summary>
    /// The rush leaves (900 - 500) x 5 = 2,000 requests in the queue, which drains at 200 a second. Its wait therefore
    /// exceeds the timeout until 17.5 s, unless expired requests are dropped.
    /// </summary>
    [Theory]
    [InlineData("ignore", "< 20%", "== 0")]
    [InlineData("propagate", ">= 99%", "> 500")]
    public void Deadline_propagation_drains_a_queue_of_expired_requests(
        string rule,
        string availability,
        string cancelled
    ) =>
        Expect(
            $$$"""
            scenario: v1
            name: rush
            duration: 30s
            topology: {regions: {eu: {nodes: [n1, n2]} } }
            components:
              api:
                kind: service
                runs-on: [n1]
                workers: 5
                service-time: exponential(10ms)
                queue: {limit: 2000}
                deadline: {{{rule}}}
              gate:
                kind: service
                runs-on: [n2]
                workers: 100
                calls: [api]
                deadline: {{{rule}}}
            workload:
              - name: shoppers
                clients: {eu: 20}
                target: api
                rate: 300/s
                mix: {read: 100%}
                timeout: 1s
              - name: rush
                clients: {eu: 20}
                target: gate
                rate: 600/s
                starts: 5s
                lasts: 5s
                mix: {read: 100%}
                timeout: 1s
            expect:
              - {that: availability(workload=shoppers) >= 99%, during: 1s..5s}
              - {that: "availability(workload=shoppers) {{{availability}}}", during: 12s..14s}
              - that: api.cancelled {{{cancelled}}}
            """
        );

    [SlowFact]
    public void Cancelled_write_is_reported_as_indeterminate_and_never_as_refused() =>
        Expect(
            """
            scenario: v1
            name: hedged-writes
            duration: 10s
            topology: {regions: {eu: {nodes: [n1, n2, n3]}}}
            components:
              store: {kind: kv-store, protocol: raft}
              api:
                kind: service
                workers: 2
                service-time: exponential(8ms)
                queue: {limit: 50}
                calls: [store]
                deadline: propagate
              gate:
                kind: service
                workers: 100
                calls: [api]
                deadline: propagate
                policy: {timeout: 40ms, retry: {max: 1, backoff: 5ms}, hedge: {after: 10ms}}
            workload:
              - name: people
                clients: {eu: 20}
                target: gate
                rate: 400/s
                keys: {count: 500}
                mix: {read: 40%, write: 50%, cas: 10%}
                timeout: 100ms
            expect:
              - that: history(people) is linearizable
              - that: lost_writes == 0
              - that: api.cancelled > 100
              - that: gate.attempts / gate.calls > 1.1
            """
        );

    private static void Expect(string text)
    {
        RunResult result = TestScenario.RunWithNamedModels(TestScenario.Load(text).Single());

        TestScenario.AssertHeld(result);
        Assert.Empty(result.Offences);
    }
}
