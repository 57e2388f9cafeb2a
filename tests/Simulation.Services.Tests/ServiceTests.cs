using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Services.Tests;

public sealed class ServiceTests
{
    private const string Text = """
        scenario: v1
        name: a-service
        duration: 20s
        params:
          order: sequential
          balance: round-robin
        topology:
          regions:
            eu: {nodes: [n1, n2, n3]}
          links:
            - within: [eu]
              latency: 1ms
        components:
          store:
            kind: kv-store
            protocol: raft
          other:
            kind: kv-store
            protocol: multi-leader
          api:
            kind: service
            workers: 4
            service-time: 2ms
            calls: [other, store]
            call-order: ${order}
            balance: {by: "${balance}"}
        workload:
          - name: people
            clients: {eu: 3}
            target: api
            rate: 50/s
            mix: {read: 50%, write: 40%, cas: 10%}
        check:
          - history: people
            models: [linearizable]
        expect:
          - that: history(people) is linearizable
          - that: availability >= 99%
            during: 2s..20s
          - that: lost_writes == 0
          - that: p99(api.latency) >= 2ms
          - that: api.arrivals > 500
        """;

    [Theory]
    [InlineData("sequential")]
    [InlineData("parallel")]
    [InlineData("fan-out")]
    public void Service_preserves_the_linearizability_of_its_store(string order)
    {
        RunResult result = TestScenario.Run(TestScenario.Load(Text, $"order={order}")[0]);

        TestScenario.AssertHeld(result);
        Assert.Empty(result.Offences);
    }

    [Theory]
    [InlineData("nearest")]
    [InlineData("random")]
    [InlineData("least-requests")]
    [InlineData("choices")]
    [InlineData("zone-aware")]
    [InlineData("consistent-hash")]
    public void Every_balancing_strategy_serves_requests(string balance)
    {
        RunResult result = TestScenario.Run(TestScenario.Load(Text, $"balance={balance}")[0]);

        TestScenario.AssertHeld(result);
    }

    [Fact]
    public void Weighted_balancing_splits_calls_and_skips_replicas_without_a_weight()
    {
        RunResult result = TestScenario.Run(
            TestScenario
                .Load(
                    """
                    scenario: v1
                    name: canary
                    duration: 60s
                    topology:
                      regions:
                        eu: {nodes: [f1, old-1, old-2, new-1, off-1]}
                        stable: {nodes: [s1, s2]}
                    components:
                      back: {kind: service, runs-on: [stable, new-1, off-1]}
                      front:
                        kind: service
                        runs-on: [f1]
                        workers: 20
                        calls: [back]
                        balance: {by: weighted, weights: {stable: 90%, new-1: 10%}}
                    workload:
                      - {name: w, target: front, clients: {eu: 5}, rate: 100/s, mix: {read: 100%}}
                    expect:
                      - that: back.arrivals{replica=back@new-1} / back.arrivals >= 8%
                      - that: back.arrivals{replica=back@new-1} / back.arrivals <= 12%
                      - that: back.arrivals{replica=back@s1} / back.arrivals >= 42%
                      - that: back.arrivals{replica=back@off-1} == 0
                    """
                )
                .Single()
        );

        TestScenario.AssertHeld(result);
    }

    [Fact]
    public void Run_ends_cleanly_while_a_timeout_policy_is_pending()
    {
        RunResult result = TestScenario.Run(
            TestScenario
                .Load(
                    """
                    scenario: v1
                    name: patience
                    duration: 5s
                    topology: {regions: {eu: {nodes: [n1, n2]}}}
                    components:
                      back: {kind: service, runs-on: [n2], service-time: 60s}
                      front:
                        kind: service
                        runs-on: [n1]
                        workers: 9
                        calls: [back]
                        call-timeout: 90s
                        policy: {timeout: 80s}
                    workload:
                      - {name: w, target: front, clients: {eu: 1}, rate: 5/s, mix: {read: 100%}}
                    expect:
                      - that: availability == 0%
                    """
                )
                .Single()
        );

        Assert.Equal(Judgement.Held, Assert.Single(result.Expectations).Judgement);
        Assert.Empty(result.Offences);
    }
}
