using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Events;

/// <summary>Tests event store projections through scenario files.</summary>
public sealed class ProjectionTests
{
    private const string Swapped = "max(shop.rebuild-time) < 10s";

    [Theory]
    [InlineData(
        "source: orders, by: events",
        "'orders' is a database, not an event-store: use 'by: change-data-capture'"
    )]
    [InlineData(
        "source: accounts, by: outbox",
        "'accounts' is not a database: use 'by: events' to follow an event-store"
    )]
    [InlineData(
        "source: accounts, by: dual-writes, tokens: true",
        "'tokens' requires 'by: events', because only events have a global order"
    )]
    [InlineData(
        "source: orders, by: change-data-capture, rebuild: 5s",
        "'rebuild' requires 'by: events', because only an event-store retains its full history"
    )]
    [InlineData("source: accounts, by: events, rebuild: {beside: true}", "'at' is missing")]
    [InlineData("source: accounts, by: events, upgrade-at: 1s", "set its 'schema', or remove 'upgrade-at'")]
    [InlineData("source: orders, by: outbox, upgrade-at: 1s", "set 'by: events', or remove 'upgrade-at'")]
    public void Invalid_projection_options_are_rejected(string options, string problem) =>
        Assert.Contains(TestScenario.Problems(Text(options)), found =>
            found.EndsWith(problem, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("rebuild: 10s", "max(shop.backlog) > 150")]
    [InlineData("rebuild: {at: 10s}", "max(shop.backlog) > 150")]
    [InlineData("rebuild: {at: 10s, beside: true}", "max(shop.backlog) < 30", Swapped)]
    public void Only_an_in_place_rebuild_makes_readers_lag(string options, params string[] expected) =>
        AssertHeld(options, "", [.. expected, "divergent_keys == 0"]);

    [Fact]
    public void Rebuild_due_while_the_relay_is_down_runs_after_its_restart() =>
        AssertHeld(
            "rebuild: 10s",
            "{id: f, at: 9s, for: 2s, inject: crash, nodes: [n4]}",
            "shop.redeliveries > 150"
        );

    [Theory]
    [InlineData("at: 10100ms, for: 1s, inject: crash, nodes: [n4]")]
    [InlineData("at: 14s, for: 1s, inject: crash, nodes: [n4]")]
    [InlineData("at: 9s, for: 4s, inject: crash, nodes: [n1]")]
    [InlineData("at: 9s, for: 4s, inject: partition, groups: [[n2], [n1, n3]]")]
    public void Reads_stay_monotonic_when_a_rebuilt_projection_is_swapped_in(string fault) =>
        AssertHeld(
            "tokens: true, rebuild: {at: 10s, beside: true}",
            $"{{id: f, {fault}}}",
            Swapped,
            "history(customers) is read-your-writes",
            "history(customers) is monotonic-reads",
            "divergent_keys == 0",
            "lost_writes == 0"
        );

    [Theory]
    [InlineData("upgrade-at: 4s", "shop.too-new == 0", "divergent_keys == 0")]
    [InlineData(
        "upgrade-at: 12s",
        "shop.deliveries == 0\n    during: 6s..12s",
        "divergent_keys == 0",
        "lost_writes == 0"
    )]
    [InlineData("upgrade-at: 1h", "shop.too-new > 100", "shop.deliveries > 50", "divergent_keys >= 10")]
    public void Projection_stops_at_an_unreadable_event_instead_of_skipping_it(
        string options,
        params string[] expected
    ) => AssertHeld(options, "", expected);

    private static void AssertHeld(string options, string fault, params string[] expected)
    {
        string text = $$"""
            scenario: v1
            name: projection
            duration: 20s
            topology:
              regions: {lab: {nodes: [n1, n2, n3, n4]} }
              links: [{within: [lab], latency: 1ms}]
            components:
              orders: {kind: event-store, schema: {from: 5s} }
              list: {kind: kv-store, protocol: raft, runs-on: [n1, n2, n3]}
              shop: {kind: derived-store, source: orders, sink: list, by: events, relay-on: n4, {{options}} }
            workload:
              - {name: customers, kind: visibility, target: shop, clients: {lab: 10}, think: 300ms, read-after: 20ms}
            faults: [{{fault}}]
            expect:
              - that: {{string.Join("\n  - that: ", expected)}}
            """;

        RunResult result = TestScenario.Run(TestScenario.Load(text).Single());

        Assert.Equal(["Event stores", "Projections"], result.Tables.Select(table => table.Title));
        TestScenario.AssertHeld(result);
    }

    private static string Text(string options) =>
        $$"""
            scenario: v1
            name: projection
            duration: 5s
            topology:
              regions: {lab: {nodes: [n1, n2, n3]} }
            components:
              accounts: {kind: event-store}
              orders: {kind: database, isolation: serializable, change-log: 100}
              list: {kind: kv-store, protocol: raft}
              shop: {kind: derived-store, sink: list, {{options}}}
            workload:
              - {name: customers, target: shop, rate: 10/s}
            """;
}
