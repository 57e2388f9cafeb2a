using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Search;

public sealed class FailureSignatureTests
{
    private const string Rot = "{id: rot, at: 4500ms, inject: bit-rot, nodes: [a], share: 100%}, ";

    private static readonly RunResult LocalReads = TestScenario.Run(
        TestScenario.LoadFile(Path.Combine("negative", "raft-local-reads.yaml")).Single()
    );

    [Fact]
    public void A_signature_names_the_expectation_anomaly_component_and_active_fault_class()
    {
        FailureSignature signature = FailureSignature.Of(LocalReads)!;

        Assert.Equal("history(readers) is linearizable; stale-read; store; network", signature.ToString());
    }

    [Fact]
    public void A_fault_that_ended_earlier_is_not_in_the_signature()
    {
        FaultOutcome early = LocalReads.Faults[0] with
        {
            Kind = "crash",
            Activations = [(SimTime.Zero, SimTime.Zero)],
        };

        FailureSignature signature = FailureSignature.Of(LocalReads with { Faults = [early] })!;

        Assert.Equal("", signature.FaultClasses);
    }

    [Fact]
    public void The_failure_time_is_the_completion_of_the_last_anomalous_operation()
    {
        Assert.Equal(
            LocalReads.Models[0].Operations.Max(operation => operation.Completed),
            FailureSignature.MomentOf(LocalReads)
        );
    }

    /// <summary>The first writes are acknowledged during a delay, which ends before anything destroys them.</summary>
    [Theory]
    [InlineData("lost_writes == 0", Rot + "{id: stop, at: 5s, for: 1s, inject: crash, nodes: [a]}", "disk")]
    [InlineData("lost_writes == 0", Rot + "{id: stop, at: 5s, for: 1s, inject: leader-kill}", "disk")]
    [InlineData("rpo == 0s", Rot + "{id: stop, at: 5s, for: 1s, inject: crash, nodes: [a]}", "disk")]
    [InlineData("destroyed_writes == 0", Rot + "{id: stop, at: 5s, inject: crash, nodes: [a]}", "node")]
    public void A_loss_is_labelled_by_the_fault_that_destroyed_it(
        string claim,
        string faults,
        string expected
    )
    {
        RunResult run = TestScenario.Run(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: only-copy
                duration: 8s
                topology: {regions: {dc: {nodes: [a]} } }
                components: {db: {kind: kv-store, protocol: raft} }
                workload: [{name: users, target: db, rate: 20/s, mix: {write: 100%} }]
                faults: [{id: slow, at: 0s, for: 4s, inject: latency, add: 1ms}, {{faults}}]
                expect: [{that: {{claim}} }]
                """
            )[0]
        );

        Assert.Equal(expected, FailureSignature.Of(run)!.FaultClasses);
    }

    [Theory]
    [InlineData("claim", "stale-read", true)]
    [InlineData("claim", "lost-update, stale-read", true)]
    [InlineData("claim", "dirty-read", false)]
    [InlineData("claim", "", false)]
    [InlineData("other", "stale-read", false)]
    public void Failures_match_if_the_expectation_is_the_same_and_no_anomaly_is_new(
        string claim,
        string anomalies,
        bool isSame
    )
    {
        FailureSignature before = new("claim", "lost-update, stale-read", "store", "network");

        Assert.Equal(isSame, before.BreaksTheSame(new FailureSignature(claim, anomalies, "db", "clock")));
    }
}
