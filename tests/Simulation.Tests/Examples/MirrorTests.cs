using Simulation.Catalogue;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Examples;

/// <summary>Tests the example of an extension with a peer, a timer and a disk.</summary>
public sealed class MirrorTests
{
    [Theory]
    [InlineData("crash, nodes: [a]")]
    [InlineData("crash, nodes: [b]")]
    [InlineData("partition, groups: [[a], [b]]")]
    public void The_mirror_stops_without_one_replica_and_loses_nothing(string fault)
    {
        LoadResult loaded = ScenarioLoader.Load(
            "mirror.yaml",
            $$"""
            scenario: v1
            name: mirror
            duration: 10s
            topology: {regions: {lab: {nodes: [a, b]} } }
            components: {store: {kind: mirror} }
            workload: [{name: w, target: store, rate: 30/s, timeout: 200ms, mix: {read: 50%, write: 50%} }]
            faults: [{id: f, at: 3s, for: 3s, inject: {{fault}} }]
            expect:
              - that: history(w) is linearizable
              - that: lost_writes == 0
              - that: unavailability > 2.9s
              - that: unavailability < 4s
            """,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds with
                {
                    Components = [.. LabCatalog.Kinds.Components, MirrorDefinition.Kind],
                },
                ReadFile = _ => null,
            }
        );

        TestScenario.AssertHeld(TestScenario.RunWithNamedModels(Assert.Single(loaded.Cells)));
    }
}
