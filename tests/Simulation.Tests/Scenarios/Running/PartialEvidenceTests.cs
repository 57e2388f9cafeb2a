using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>The rule for evidence withholds no pass that a run or a sweep has earned.</summary>
public sealed class PartialEvidenceTests
{
    private const string Rollout = "rollout, component: site.web";
    private const string Drain = "node-drain, component: site";

    /// <summary>A new pod takes longer than the run to pull its image, and the budget allows no eviction.</summary>
    [Theory]
    [InlineData(Rollout, "min(site.ready) > 0", true)]
    [InlineData(Rollout, "never node-lost", true)]
    [InlineData(Drain, "site.evictions == 0", true)]
    [InlineData(Rollout, "availability > 50%", false)]
    [InlineData(Drain, "availability > 50%", false)]
    [InlineData(Rollout, "never rollout-stuck", false)]
    [InlineData(Rollout, "min(other.ready) > 0", false)]
    public void A_stuck_action_is_evidence_for_a_check_of_its_own_cluster(
        string fault,
        string claim,
        bool passes
    )
    {
        RunResult run = Run(
            $$"""
            components:
              site: {kind: cluster, deployments: {web: {replicas: 2, pull: 10m, budget: {minAvailable: 100%} } } }
              other: {kind: cluster, deployments: {web: {replicas: 1} } }
            workload: [{name: users, target: site.web, rate: 5/s}]
            faults: [{id: f, at: 2s, inject: {{fault}} }]
            expect: [{that: {{claim}}, during: 3s..6s}]
            """
        );

        Assert.Equal(passes ? Judgement.Held : Judgement.Unknown, run.Expectations[0].Judgement);
        Assert.Equal(passes, EvidenceRule.UntestedIn(run).Count == 0);
        Assert.Equal(
            passes,
            run.Notes.Any(note => note.Contains("f did not finish", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData(true, "lost_writes == 0")]
    [InlineData(true, "duplicates == 0")]
    [InlineData(false, "destroyed_writes == 0")]
    [InlineData(false, "rpo < 1s")]
    [InlineData(false, "max(staleness) < 1s")]
    [InlineData(false, "stale_reads == 0")]
    [InlineData(false, "p99(latency) < 1m")]
    public void A_trial_with_nothing_to_check_needs_another_that_has_something(bool isScripted, string claim)
    {
        const string Script = "script: export const user = ({id}) => db.put('row/' + id, id);";
        string load = isScripted ? "run: user" : "keys: {count: 1}";
        RunResult CrashAt(string time) =>
            Run(
                $$"""
                components: {db: {kind: kv-store, protocol: raft} }
                workload: [{name: users, target: db, rate: 20/s, starts: 2s, lasts: 1s, timeout: 1s, {{load}} }]
                faults: [{id: f, at: {{time}}, for: 4s, inject: crash, service: db}]
                {{(isScripted ? Script : "")}}
                expect: [{that: {{claim}} }]
                """
            );
        (RunResult idle, RunResult busy) = (CrashAt("1s"), CrashAt("2800ms"));

        Assert.Equal(Judgement.Unknown, idle.Expectations[0].Judgement);
        TestScenario.AssertHeld(EvidenceRule.WithEvidenceAssumed(idle));
        Assert.NotNull(EvidenceRule.FindNeverTested([EvidenceRule.UntestedIn(idle)]));
        Assert.Null(
            EvidenceRule.FindNeverTested([EvidenceRule.UntestedIn(idle), EvidenceRule.UntestedIn(busy)])
        );
    }

    private static RunResult Run(string text) =>
        TestScenario.RunWithNamedModels(
            TestScenario.Load("scenario: v1\nname: evidence\nduration: 8s\n" + text).Single()
        );
}
