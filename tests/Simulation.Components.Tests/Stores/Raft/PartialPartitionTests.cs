using Simulation.Components.Stores.Raft;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Components.Tests.Stores.Raft;

/// <summary>
/// Tests a partial partition. The leader and one follower cannot reach each other, but the third replica
/// reaches both.
/// </summary>
/// <remarks>Source: Lianza and Snook, "A Byzantine failure in the real world", Cloudflare, 2020.</remarks>
public sealed class PartialPartitionTests
{
    [Theory]
    [InlineData(false, false, 2, 40)]
    [InlineData(true, false, 1, 1)]
    [InlineData(false, true, 1, 1)]
    public void Partial_partition_causes_elections_only_without_pre_vote_and_check_quorum(
        bool preVote,
        bool checkQuorum,
        int electionsMin,
        int electionsMax
    )
    {
        RunResult run = TestScenario.Run(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: half-broken-switch
                seed: 1
                duration: 40s
                topology: {regions: {lab: {nodes: 3} } }
                components:
                  etcd:
                    kind: kv-store
                    protocol: raft
                    raft:
                      election-timeout-min: 1s
                      election-timeout-max: 2s
                      heartbeat-interval: 100ms
                      pre-vote: {{(preVote ? "true" : "false")}}
                      check-quorum: {{(checkQuorum ? "true" : "false")}}
                workload: [{name: app, clients: {lab: 3}, target: etcd, rate: 20/s}]
                faults: [{id: switch, at: 10s, inject: partition, shape: leader-and-follower}]
                """
            )[0]
        );

        HappeningCount elections = run.Happenings.Single(what => what.Name == RaftStore.LeaderElected);
        Assert.InRange(elections.Count, electionsMin, electionsMax);
    }
}
