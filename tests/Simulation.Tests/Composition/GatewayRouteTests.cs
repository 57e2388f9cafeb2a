using Simulation.Catalogue;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>Tests gateways whose routes lead to different kinds of backends.</summary>
public sealed class GatewayRouteTests
{
    private const string OnlyWrites = "{read: 0%, write: 100%}";
    private const string SomeReads = "{read: 50%, write: 50%}";
    private const string Stateless = "side: {kind: service, runs-on: [n2]}";
    private const string Topic = "side: {kind: message-broker, runs-on: [n2]}";

    [Theory]
    [InlineData("outbox")]
    [InlineData("dual-writes")]
    [InlineData("change-data-capture")]
    public void Relayed_write_is_delivered_when_a_gateway_routes_it_to_a_stateless_service(string by)
    {
        RunResult run = Run(Scenario(OnlyWrites, [Stateless, .. DerivedStore(by)]));

        TestScenario.AssertHeld(run);
        int Acknowledged(string name) => run.Writes.Single(row => row.Component == name).Acknowledged;
        Assert.True(Acknowledged("side") > 0);
        Assert.Equal(Acknowledged("orders"), Acknowledged("side") + Acknowledged("store"));
    }

    [Fact]
    public void Relayed_write_is_pending_while_the_stateless_service_behind_a_gateway_is_down()
    {
        RunResult run = Run(
            Scenario(OnlyWrites, [Stateless, .. DerivedStore("outbox")])
                + "\nfaults: [{id: down, at: 500ms, inject: crash, nodes: [n2]}]"
        );

        Assert.Equal(Judgement.Unknown, Assert.Single(run.Expectations).Judgement);
        Assert.True(run.Writes.Single(row => row.Component == "orders").Pending > 0);
    }

    [Theory]
    [InlineData("entry: {kind: service, calls: [edge]}")]
    [InlineData("entry: {kind: gateway, routes: [{keys: k2, to: store}, {to: edge}]}")]
    public void Reads_through_a_gateway_with_a_write_only_route_get_a_warning(string entry) =>
        Assert.Contains(
            "'edge' routes some keys to 'side', which will refuse every read",
            Assert.Single(Problems(Scenario(SomeReads, Topic, entry))),
            StringComparison.Ordinal
        );

    [Fact]
    public void Writes_through_a_gateway_with_a_write_only_route_get_no_warning() =>
        Assert.Empty(Problems(Scenario(OnlyWrites, Topic, "entry: {kind: service, calls: [edge]}")));

    [Fact]
    public void Reads_that_do_not_reach_the_write_only_route_get_no_warning() =>
        Assert.Empty(Problems(Scenario(SomeReads, [Topic, .. DerivedStore("outbox")])));

    private static string[] DerivedStore(string by) =>
        [
            $"entry: {{kind: derived-store, by: {by}, reads: source, source: orders, sink: edge, runs-on: [n1]}}",
            "orders: {kind: database, isolation: serializable, runs-on: [n1]"
                + (by == "change-data-capture" ? ", change-log: 1000}" : "}"),
        ];

    private static IEnumerable<string> Problems(string text) =>
        ScenarioLoader
            .Load("test.yaml", text, new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null })
            .Problems.Select(problem => problem.Message);

    private static RunResult Run(string text) =>
        TestScenario.RunWithNamedModels(TestScenario.Load(text).Single());

    private static string Scenario(string mix, params string[] components) =>
        $$"""
            scenario: v1
            name: routes
            duration: 8s
            topology: {regions: {lab: {nodes: [n1, n2]} } }
            components:
              edge: {kind: gateway, routes: [{keys: k1, to: side}, {to: store}], runs-on: [n1]}
              store: {kind: kv-store, protocol: raft, runs-on: [n1]}
              {{string.Join("\n  ", components)}}
            workload: [{name: w, target: entry, rate: 10/s, keys: {count: 4}, starts: 1s, lasts: 4s, mix: {{mix}} }]
            expect: [{that: history(w) is exactly-once}]
            """;
}
