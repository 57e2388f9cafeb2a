using Simulation.Checkers;
using Simulation.Checkers.Staleness;
using Simulation.Histories;
using Simulation.Reports.Exporters;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

public sealed class SharedDataCheckTests
{
    [Fact]
    public void Workloads_that_share_data_are_checked_as_one_history()
    {
        RunResult run = Run(
            "{kind: kv-store, consistency: eventual}",
            "{name: writers, target: db, rate: 300/s, keys: {count: 2}, mix: {write: 100%}}",
            "{name: readers, target: db, rate: 300/s, keys: {count: 2}, mix: {read: 100%}}"
        );

        (WorkloadOutcome writers, WorkloadOutcome readers) = (run.Workloads[0], run.Workloads[1]);
        History whole = writers.Whole;
        Verdict verdict = Judge.Check(whole, "linearizable", JudgeOptions.Default);
        Assert.Equal(whole.Operations, readers.Whole.Operations);
        Assert.Equal(
            whole.Operations,
            writers.History.Operations.Concat(readers.History.Operations).OrderBy(one => one.Index)
        );
        Assert.Equal(Enumerable.Range(0, whole.Operations.Count), whole.Operations.Select(one => one.Index));
        Assert.All(writers.History.Operations, one => Assert.Equal(Functions.Write, one.Function));
        Assert.IsType<Verdict.Violated>(verdict);
        Assert.Equal([Judgement.Failed, Judgement.Failed], run.Models.Select(model => model.Judgement));
        Assert.Equal(StaleReads.Find(whole).Stale.Count, readers.StaleReads.Count);
        Assert.NotEmpty(readers.StaleReads);
        Assert.Empty(writers.StaleReads);
    }

    [Fact]
    public void Workloads_write_distinct_values_and_use_distinct_process_ids()
    {
        RunResult run = Run(
            "{kind: kv-store, protocol: raft}",
            "{name: writers, target: db, think: 5ms, clients: {lab: 3}}",
            "{name: readers, target: db, rate: 200/s, kind: cas-register}"
        );

        Operation[] writes = [.. run.Workloads[0].Whole.Operations.Where(one => !one.OnlyReads)];
        Assert.True(writes.Length > 100);
        Assert.Equal(writes.Length, writes.DistinctBy(one => (one.Key, Written(one))).Count());
        Assert.Empty(
            run.Workloads[0]
                .History.Operations.Select(one => one.Process)
                .Intersect(run.Workloads[1].History.Operations.Select(one => one.Process))
        );
    }

    [Fact]
    public void A_workload_that_bypasses_a_cache_is_not_failed_by_its_stale_reads()
    {
        RunResult run = Run(
            "{kind: kv-store, protocol: raft}",
            "{name: writers, target: db, rate: 100/s}",
            "{name: readers, target: pages, rate: 200/s, mix: {read: 100%}}",
            "pages: {kind: cache, of: db, ttl: 1s}"
        );

        Assert.Equal([Judgement.Held, Judgement.Failed], run.Models.Select(model => model.Judgement));
        string[] answers =
        [
            .. JepsenEdn
                .Write(run)
                .Split('\n')
                .Where(line => line.Contains(":type :ok", StringComparison.Ordinal)),
        ];
        Assert.Equal(
            run.Workloads.Sum(one => one.History.Operations.Count(each => each.Outcome == Outcome.Succeeded)),
            answers.Length
        );
        Assert.All(answers, line => Assert.Contains(":value [\"k", line, StringComparison.Ordinal));
    }

    [Fact]
    public void A_read_only_list_workload_follows_the_keys_that_writers_rotate_to()
    {
        RunResult run = Run(
            "{kind: database, isolation: serializable}",
            "{name: writers, target: db, kind: list-append, rate: 100/s, mix: {write: 100%}}",
            "{name: readers, target: db, kind: list-append, rate: 100/s, mix: {read: 100%}}",
            model: "serializable"
        );

        Assert.Equal([Judgement.Held, Judgement.Held], run.Models.Select(model => model.Judgement));
        string[] asked =
        [
            .. run.Workloads[1]
                .History.Operations.SelectMany(one => one.Argument.AsList!)
                .Select(step => $"{step}"),
        ];
        Assert.True(asked.Distinct().Count() > 10);
    }

    [Fact]
    public void A_service_may_read_data_that_another_workload_writes()
    {
        RunResult run = Run(
            "{kind: kv-store, protocol: raft}",
            "{name: writers, target: db, rate: 50/s}",
            "{name: readers, target: shop, rate: 50/s}",
            "orders: {kind: kv-store, protocol: raft}\n  shop: {kind: service, calls: [db, orders]}"
        );

        Assert.Equal([Judgement.Held, Judgement.Held], run.Models.Select(model => model.Judgement));
        Assert.Equal(["db", "orders"], run.Workloads.Select(workload => workload.Data));
        Assert.All(run.Workloads, one => Assert.Same(one.Whole.Operations, one.History.Operations));
        Assert.Equal([0, 0], run.Workloads.Select(workload => workload.LostWrites.Count));
    }

    private static string Written(Operation write) =>
        write.Argument.AsList is { Count: 2 } cas ? $"{cas[1]}" : $"{write.Argument}";

    private static RunResult Run(
        string db,
        string writers,
        string readers,
        string more = "spare: {kind: service}",
        string model = "linearizable"
    ) =>
        TestScenario.Run(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: shared
                seed: 5
                duration: 8s
                topology: {regions: {lab: {nodes: 3}, far: {nodes: 2} } }
                components:
                  db: {{db}}
                  {{more}}
                workload:
                  - {{writers}}
                  - {{readers}}
                check:
                  - {history: writers, models: [{{model}}], severity: warn}
                  - {history: readers, models: [{{model}}], severity: warn}
                """
            )[0]
        );
}
