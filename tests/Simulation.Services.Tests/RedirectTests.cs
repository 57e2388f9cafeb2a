using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Services.Tests;

/// <summary>Tests how a service finds the leader of a store.</summary>
public sealed class RedirectTests
{
    [Fact]
    public void A_service_follows_a_redirect_to_a_leader_that_joined_later()
    {
        const string Text = """
            scenario: v1
            name: newcomer
            seed: 8
            duration: 15s
            topology: {regions: {eu: {nodes: [n1, n2, n3, n4]} } }
            components:
              store: {kind: kv-store, protocol: raft, runs-on: [n1, n2, n4]}
              api: {kind: service, runs-on: [n4], calls: [store]}
            workload: [{name: c, target: api, rate: 20/s}]
            faults:
              - {id: f, at: 2s, inject: membership-change, component: store, leaves: n1, joins: n3}
              - {id: g, at: 5s, for: 2s, inject: crash, roles: [leader]}
            expect: [{that: availability == 100%, during: 10s..15s}]
            """;

        RunResult result = TestScenario.Run(TestScenario.Load(Text).Single());

        Assert.Equal(Judgement.Held, result.Expectations.Single().Judgement);
    }
}
