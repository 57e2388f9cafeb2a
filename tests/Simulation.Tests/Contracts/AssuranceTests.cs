using Simulation.Catalogue;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Topologies;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Testing;
using Simulation.Tests.Reports.Setup;
using Simulation.Tests.Scenarios.Loading;

namespace Simulation.Tests.Contracts;

/// <summary>Checks the guarantees that stores state against the histories of their runs.</summary>
public sealed class AssuranceTests
{
    /// <summary>What these kinds return depends on the components behind them.</summary>
    private static readonly string[] Forwarding =
    [
        "service",
        "deployment",
        "gateway",
        "traffic-router",
        "key-router",
        "cache",
        "derived-store",
    ];

    /// <summary>A script decides what actors return, and an event store has its own guarantee.</summary>
    private static readonly string[] Unknown = ["actors", "event-store"];

    private static readonly string[] Reads =
    [
        "{}",
        "{from: nearest}",
        "{from: replica}",
        "{level: local}",
        "{level: session}",
        "{level: consistent-prefix}",
        "{level: linearizable}",
        "{max-staleness: 10s}",
    ];

    public static TheoryData<string> Stores =>
        new([
            .. LabCatalog
                .Kinds.Models.Where(model =>
                    model.Kinds.Contains("kv-store") || model.Kinds.Contains("database")
                )
                .SelectMany(model => model.Kinds, (model, kind) => $"kind: {kind}, product: {model.Name}"),
            .. StoreProtocol.All.Select(protocol => $"kind: kv-store, protocol: {protocol.Name}"),
            .. StoreProtocol.All.Select(protocol =>
                $"kind: database, shards: 2, replication: {{protocol: {protocol.Name}}}"
            ),
            .. new[] { "lease", "local", "session", "prefix", "follower-read-index" }.Select(reads =>
                $"kind: kv-store, protocol: raft, raft: {{reads: {reads}}}"
            ),
            "kind: database, shards: 2, isolation: serializable",
            "kind: database, shards: 2, isolation: snapshot-isolation",
        ]);

    [SlowFact, Landing]
    public void Every_kind_that_accepts_reads_and_writes_states_a_guarantee_or_only_forwards()
    {
        IEnumerable<string> silent =
            from file in ScenarioFiles.Valid
            from cell in ScenarioFiles.Load(file, ScenarioFiles.Text(file)).Cells
            from component in cell.Components
            where component.Kind.AcceptedCalls(component.Options).HasFlag(CallKinds.ReadsAndWrites)
            where component.Kind.Supports(component.Options, KvFunction.Read, (_, _) => true)
            where component.Kind.Supports(component.Options, KvFunction.Write, (_, _) => true)
            group component by component.Kind.Name into kind
            where kind.All(one => one.Kind.Assures(one.Options, null) is null)
            select kind.Key;

        Assert.Empty(silent.Except([.. Forwarding, .. Unknown], StringComparer.Ordinal));
    }

    [SlowTheory]
    [MemberData(nameof(Stores))]
    public void A_stated_guarantee_holds_under_a_partition_and_a_crash(string store)
    {
        int loaded = 0;
        foreach (
            string reads in Reads.Where(reads => TestScenario.Problems(Scenario(store, reads, "")) is [])
        )
        {
            loaded++;
            Assurance? assurance = TopologyRecorder
                .Describe(TestScenario.Load(Scenario(store, reads, ""))[0])[^1]
                .Assurance;
            string[] claims =
            [
                .. (assurance?.Models ?? []).Select(model => $"history(users) is {model}"),
                .. assurance?.CanLoseAcknowledgedWrites == false
                    ? ["lost_writes == 0"]
                    : Array.Empty<string>(),
            ];
            string expect = $"expect: [{string.Join(", ", claims.Select(claim => $"{{that: '{claim}'}}"))}]";
            foreach (
                ScenarioCell cell in claims is [] ? [] : TestScenario.Load(Scenario(store, reads, expect))
            )
            {
                Assert.All(TestScenario.RunWithNamedModels(cell).Expectations, one =>
                    Assert.True(
                        one.Judgement != Judgement.Failed,
                        $"reads {reads}, seed {cell.Seed}: {one.That}: {one.Because}"
                    )
                );
            }
        }

        Assert.NotEqual(0, loaded);
    }

    /// <summary>Shows that the faults can refute a guarantee.</summary>
    [Fact]
    public void Local_reads_are_not_called_linearizable_and_are_not()
    {
        ScenarioCell cell = TestScenario.Load(
            Scenario(
                "kind: kv-store, protocol: raft, raft: {reads: local}",
                "{}",
                "expect: [{that: history(users) is linearizable}]"
            )
        )[0];

        RunResult run = TestScenario.RunWithNamedModels(cell);

        Assert.Empty(run.Topology!.Members[^1].Assurance!.Models);
        Assert.Equal(Judgement.Failed, run.Expectations[0].Judgement);
    }

    private static string Scenario(string store, string reads, string expect) =>
        $$"""
            {{SetupScreen.Head}}duration: 24s
            matrix: {seed: [1, 2]}
            topology:
              regions: {a: {zones: [x, y, z]}, b: {zones: [x, y, z]}, c: {zones: [x, y, z]} }
              links: [{between: [a, b], latency: 10ms}, {between: [a, c], latency: 10ms}, {between: [b, c], latency: 10ms}]
            components: {db: { {{store}} } }
            workload:
              - {name: users, target: db, clients: {a: 1, b: 1, c: 1}, rate: 15/s, keys: {count: 3}, reads: {{reads}}{{(
                store.Contains("isolation", StringComparison.Ordinal) ? ", kind: list-append" : ""
            )}} }
            faults:
              - {id: cut, at: 4s, for: 6s, inject: partition, groups: [[a], [b, c]]}
              - {id: down, at: 13s, for: 4s, inject: crash, regions: [b], clients: spared}
            {{expect}}
            """;
}
