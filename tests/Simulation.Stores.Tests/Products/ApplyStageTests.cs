using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>Checks what follows from a replica that acknowledges a write before it applies it.</summary>
public sealed class ApplyStageTests
{
    private const string Synchronous = "patroni, synchronous_mode: true, synchronous_node_count: 2";
    private const string Serializable = "from: 'replica', level: 'serializable'";
    private const string Replica = "from: 'replica'";
    private const string Delay = "DelayMasterPromotionIfSQLThreadNotUpToDate";

    [SlowTheory]
    [InlineData(Synchronous, Replica)]
    [InlineData(Synchronous + ", kind: kv-store", Replica)]
    [InlineData("rds-multi-az-cluster", Replica)]
    [InlineData("mongodb", Replica)]
    [InlineData("mongodb", Replica + ", level: 'local'")]
    [InlineData("mongodb", Replica + ", level: 'majority'")]
    [InlineData("mongodb, w: 2", Replica + ", level: 'local'")]
    [InlineData("etcd, raft: {forward: false}", Serializable)]
    public void A_read_from_a_replica_can_miss_a_write_only_briefly(string product, string read)
    {
        RunResult run = ReadBack(product, "", read);

        Assert.Equal([Judgement.Failed, Judgement.Held], run.Expectations.Select(one => one.Judgement));
        Assert.Single(run.Assumptions, one => one.Id == "replay-delay");
    }

    [SlowTheory]
    [InlineData(Synchronous, "", "from: 'primary'")]
    [InlineData("mongodb, w: 3", "", Replica)]
    [InlineData("mongodb, w: 3", "", Replica + ", level: 'local'")]
    [InlineData("mongodb", "ack: 3", Replica + ", level: 'local'")]
    [InlineData("mongodb", "", Replica + ", level: 'session'")]
    [InlineData("etcd", "", Replica)]
    public void The_delay_keeps_the_levels_that_promise_an_applied_write(
        string product,
        string write,
        string read
    ) => TestScenario.AssertHeld(ReadBack(product, write, read));

    /// <summary>A real replica applies 24 writes a second, so 600 writes in 4 s leave it 21 s behind.</summary>
    [SlowTheory]
    [InlineData($"mysql-orchestrator, {Delay}: true", 50, "rto > 19s")]
    [InlineData($"mysql-orchestrator, {Delay}: true", 50, "rto < 27s")]
    [InlineData($"mysql-orchestrator, {Delay}: true, kind: kv-store", 50, "rto > 19s")]
    [InlineData($"mysql-orchestrator, {Delay}: true, replica_parallel_workers: 64", 50, "rto < 17s")]
    [InlineData(
        $"mysql-orchestrator, {Delay}: true, replica_parallel_workers: 0",
        50,
        "availability == 0%, during: 8s..45s"
    )]
    [InlineData($"mysql-orchestrator, {Delay}: true", 8, "availability > 0%")]
    [InlineData("vitess, shards: 1, durability-policy: semi_sync", 50, "rto > 19s")]
    public void A_promoted_replica_applies_its_backlog_and_loses_nothing(
        string product,
        int seconds,
        string claim
    ) => TestScenario.AssertHeld(CrashAfterBurst(product, seconds, claim));

    [SlowTheory]
    [InlineData(4, Judgement.Failed)]
    [InlineData(64, Judgement.Held)]
    public void A_backlog_is_lost_if_orchestrator_does_not_wait(int workers, Judgement expected)
    {
        string product = $"mysql-orchestrator, {Delay}: false, replica_parallel_workers: {workers}";

        Assert.Equal(expected, CrashAfterBurst(product, 50, "rto < 40s").Expectations[0].Judgement);
    }

    [SlowTheory]
    [InlineData(4, true)]
    [InlineData(64, false)]
    public void A_lasting_backlog_gets_a_warning_that_names_the_setting(int workers, bool warns) =>
        Assert.Equal(
            warns,
            CrashAfterBurst(
                $"mysql-orchestrator, replica_parallel_workers: {workers}",
                8,
                "availability > 0%"
            )
                .Notes.Any(note =>
                    note.Contains("raise 'replica_parallel_workers'", StringComparison.Ordinal)
                )
        );

    [SlowFact]
    public void A_staleness_bound_counts_the_backlog() =>
        TestScenario.AssertHeld(
            CrashAfterBurst(
                "vitess, shards: 1, durability-policy: semi_sync",
                50,
                "max(staleness) <= 2s",
                "reads: {from: replica, max-staleness: 2s}"
            )
        );

    private static RunResult CrashAfterBurst(
        string product,
        int seconds,
        string claim,
        string users = "mix: {write: 100%}"
    ) =>
        Run(
            $$"""
            duration: {{seconds}}s
            components: {db: {product: {{product}}, disk: {fsync: 50ms} } }
            workload:
              - {name: burst, target: db, rate: 150/s, starts: 2s, lasts: 4s, mix: {write: 100%}, keys: {count: 1000} }
              - {name: users, target: db, rate: 5/s, starts: 2s, keys: {count: 1000}, {{users}} }
            faults: [{id: crash, at: 6500ms, inject: crash, roles: [primary]}]
            expect: [{that: lost_writes == 0}, {that: {{claim}} }]
            """
        );

    private static RunResult ReadBack(string product, string write, string read) =>
        Run(
            $$"""
            duration: 23s
            components: {db: {product: {{product}} } }
            workload: [{name: users, target: db, run: user, rate: 15/s, starts: 3s}]
            expect: [{that: script.stale == 0}, {that: script.late == 0}]
            script: |
              export async function user({id}) {
                const read = () => db.get(`k${id}`, { {{read}} });
                await read();
                await db.put(`k${id}`, id, { {{write}} });
                if (await read() !== id) count("stale");
                await sleep("50ms");
                if (await read() !== id) count("late");
              }
            """
        );

    private static RunResult Run(string body) =>
        TestScenario.RunWithNamedModels(
            TestScenario
                .Load(
                    $$"""
                    scenario: v1
                    name: apply
                    topology: {regions: {dc: {nodes: 3, zones: 3} }, links: [{within: [dc], latency: 100us}]}
                    {{body}}
                    """
                )
                .Single()
        );
}
