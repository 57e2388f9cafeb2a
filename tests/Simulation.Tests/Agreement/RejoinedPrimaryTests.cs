using Simulation.Results.Running;
using Simulation.Testing;

namespace Simulation.Tests.Agreement;

/// <summary>
/// A paused Redis master accepts the writes that waited for it when it resumes at 25 s, and then serves them as a
/// replica until its full sync. Sentinel demotes it after 8 s or more, and the sync starts 5 s later.
/// </summary>
public sealed class RejoinedPrimaryTests
{
    [SlowTheory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(5)]
    public void Readers_get_its_old_data_even_if_every_value_is_of_a_write_that_timed_out(int seed)
    {
        string scenario = $$$"""
            scenario: v1
            name: readers
            seed: {{{seed}}}
            duration: 50s
            topology: {regions: {eu: {zones: [a, b, c], nodes: [r1, r2, r3]} }}
            components: {db: {product: redis-sentinel, down-after-milliseconds: 3000}}
            workload: [{name: users, target: db, clients: {a: 2, b: 2, c: 2}, rate: 60/s, reads: {from: replica}}]
            faults: [{id: freeze, at: 10s, for: 15s, inject: pause, roles: [primary]}]
            expect: [{that: max(staleness) > 12s}, {that: max(staleness) < 40s}]
            """;

        Assert.All(TestScenario.RunWithNamedModels(TestScenario.Load(scenario)[0]).Expectations, one =>
            Assert.Equal(Judgement.Held, one.Judgement)
        );
    }
}
