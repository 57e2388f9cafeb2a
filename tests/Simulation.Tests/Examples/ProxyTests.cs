using Simulation.Catalogue;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Examples;

/// <summary>Tests the example of an extension that calls other components.</summary>
public sealed class ProxyTests
{
    [Theory]
    [InlineData("{kind: kv-store, protocol: raft}")]
    [InlineData("{kind: database, isolation: serializable}")]
    [InlineData("{kind: event-store}")]
    [InlineData("{kind: message-broker}")]
    [InlineData("{kind: message-broker, mode: quorum-queue}")]
    public void An_extension_writes_to_any_component_through_its_client(string target)
    {
        LoadResult loaded = ScenarioLoader.Load(
            "proxy.yaml",
            $$"""
            scenario: v1
            name: proxy
            duration: 8s
            warmup: 5s
            topology: {regions: {lab: {nodes: 3} } }
            components:
              store: {{target}}
              front: {kind: proxy, to: store}
            workload: [{name: w, target: front, rate: 10/s, mix: {read: 0%, write: 100%} }]
            expect: [{that: availability == 100%}, {that: lost_writes == 0}]
            """,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds with
                {
                    Components = [.. LabCatalog.Kinds.Components, ProxyDefinition.Kind],
                },
                ReadFile = _ => null,
            }
        );

        TestScenario.AssertHeld(TestScenario.RunWithNamedModels(Assert.Single(loaded.Cells)));
    }
}
