using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class MissingEvidenceTests
{
    private const string Linearizable = "history(users) is linearizable";
    private const string Writes = "mix: {write: 100%}";
    private const string Reads = "mix: {read: 100%}";
    private const string Sparse = "keys: {count: 10000000, preload: true}";
    private const string Dense = "keys: {count: 2}";

    [Theory]
    [InlineData(Linearizable, Writes, "mix: {write: 50%, cas: 50%}, keys: {count: 1}")]
    [InlineData(Linearizable, Reads, Dense)]
    [InlineData(Linearizable, Sparse, Dense)]
    [InlineData("history(users) is read-your-writes", Sparse, Dense)]
    [InlineData("stale_reads == 0", Sparse, Dense)]
    [InlineData("max(staleness) < 1s", Reads, Dense)]
    [InlineData("lost(op=write) < 100", Reads, Writes)]
    [InlineData("rolled_back_writes == 0", Reads, Writes)]
    public void A_check_passes_only_if_the_load_could_violate_it(string claim, string empty, string effective)
    {
        RunResult run = Run(claim, empty);

        Assert.Equal((ExitCode.Unknown, true), (Verdicts.Exit([run]), run.Expectations[0].LacksEvidence));
        Assert.Equal("unknown", run.Workloads[0].Observed);
        Assert.Equal(ExitCode.Held, Verdicts.Exit([Run(claim + ", severity: warn", empty)]));
        Assert.Equal(ExitCode.Held, Verdicts.Exit([Run(claim, effective)]));
    }

    [Theory]
    [InlineData("history(users) is not linearizable")]
    [InlineData("stale_reads > 0")]
    public void A_failure_without_evidence_stays_a_failure(string claim) =>
        Assert.Equal(ExitCode.Failed, Verdicts.Exit([Run(claim, Sparse)]));

    [Theory]
    [InlineData("lost_writes == 0")]
    [InlineData("rpo < 1s")]
    public void A_loss_metric_without_a_write_names_the_remedy(string claim) =>
        Assert.Contains("add writes", Run(claim, Reads).Expectations[0].Because, StringComparison.Ordinal);

    [Theory]
    [InlineData(Linearizable)]
    [InlineData("stale_reads == 0")]
    public void The_reads_of_another_workload_are_counted(string claim)
    {
        const string Readers =
            "name: readers, target: db, rate: 3/s, arrival: constant, starts: 4s, lasts: 1s";

        RunResult run = Run(claim, $"{Writes}, {Dense} }}, {{ {Readers}, {Reads}, {Dense}");

        Assert.Equal(
            (Judgement.Held, run.Workloads[1].History.Operations.Count),
            (run.Expectations[0].Judgement, run.Expectations[0].Reads)
        );
    }

    [Theory]
    [InlineData(1, Judgement.Unknown)]
    [InlineData(3, Judgement.Held)]
    public void Fencing_needs_two_clients(int clients, Judgement expected)
    {
        string text = $$"""
            scenario: v1
            name: it
            duration: 20s
            topology: {regions: {dc: {nodes: 3} } }
            components: {locks: {product: etcd}, db: {kind: kv-store, protocol: raft} }
            workload:
              - {name: users, kind: lock, target: locks, guards: db, lease: 10s, hold: 1s, think: 1s,
                 keys: {count: 1}, clients: {dc: {{clients}} } }
            expect: [{that: history(users) is fenced}]
            """;

        Assert.Equal(expected, TestScenario.Run(TestScenario.Load(text).Single()).Expectations[0].Judgement);
    }

    private static RunResult Run(string claim, string load)
    {
        string text = $$"""
            scenario: v1
            name: it
            duration: 6s
            components: {db: {kind: kv-store, protocol: raft} }
            workload: [{name: users, target: db, rate: 20/s, {{load}} }]
            faults: [{id: f, at: 2s, for: 1s, inject: crash, nodes: [db-1]}]
            expect: [{that: {{claim}} }]
            """;
        return TestScenario.Run(TestScenario.Load(text).Single());
    }
}
