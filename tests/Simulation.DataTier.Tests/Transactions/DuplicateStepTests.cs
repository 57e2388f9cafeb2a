using Simulation.Testing;

namespace Simulation.DataTier.Tests.Transactions;

/// <summary>Tests duplicates of steps that reach a full queue while their transaction commits.</summary>
public sealed class DuplicateStepTests
{
    private const string Scenario = """
        scenario: v1
        name: duplicate-steps
        duration: 10s
        topology: {regions: {dc: {nodes: 3}}, links: [{within: [dc], latency: {p50: 1ms, p99: 30ms}}]}
        components:
          db:
            kind: database
            shards: 2
            isolation: serializable
            capacity: 150/s
            queue: {limit: 1}
            disk: {fsync: 20ms}
        workload: [{name: u, target: db, kind: list-append, rate: 100/s, keys: {count: 6}}]
        faults: [{id: d, at: 1s, inject: duplicate, regions: [dc], clients: spared, share: 100%}]
        expect: [{that: history(u) is serializable}, {that: db.rejected > 100}]
        matrix: {seed: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]}
        """;

    [SlowFact]
    public void Rejected_duplicate_does_not_release_the_locks() =>
        Assert.All(TestScenario.Load(Scenario), cell =>
            TestScenario.AssertHeld(TestScenario.RunWithNamedModels(cell))
        );
}
