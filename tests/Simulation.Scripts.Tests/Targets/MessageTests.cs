namespace Simulation.Scripts.Tests.Targets;

/// <summary>Tests that a script's values pass through brokers, consumers and derived stores unchanged.</summary>
[Landing]
public sealed class MessageTests
{
    /// <summary>A handler that fails each first delivery, and keeps the bodies of each key in order.</summary>
    private const string Receiver = """
        const failed = new Set();
        export async function handle(body, key) {
          if (!failed.delete(key)) { failed.add(key); fail("try again"); }
          await seen.put(key, [...(await seen.get(key) ?? []), body]);
        }
        """;

    private const string Receivers = TargetScenario.Api + ", seen: {product: redis-sentinel}";
    private const string Values = "[1, 1, 'é', {a: [1.5]}, [2, 3], false, false]";

    [Theory]
    [InlineData("mode: log, partitions: 4", ", start: earliest, members: 2")]
    [InlineData("mode: log, replicas: 3, cleanup: compact", ", start: earliest, endpoint: handle")]
    [InlineData("mode: quorum-queue", "")]
    [InlineData("mode: classic-queue", ", endpoint: handle")]
    public void A_handler_gets_each_published_value_in_key_order_and_again_after_a_failure(
        string broker,
        string consumers
    ) =>
        new TargetScenario(
            $"topic: {{kind: message-broker, {broker}}}, {Receivers}, "
                + $"group: {{kind: consumers, of: topic, into: api{consumers}}}",
            $$"""
            {{Receiver}}
            async function test() {
              const values = {{Values}};
              for (const value of values) for (const key of "ab") await topic.publish(key, value);
              await sleep("6s");
              same([await seen.get("a"), await seen.get("b")], [values, values]);
            }
            """
        )
        {
            Target = "topic",
            Seconds = 11,
            Preloads = false,
            Expect = "{that: lost_writes == 0}, {that: missed_writes == 0}",
        }.Run();

    [SlowTheory]
    [InlineData("sink: api}")]
    [InlineData("sink: api, idempotent: false}")]
    [InlineData(
        "sink: topic}, topic: {kind: message-broker}, "
            + "group: {kind: consumers, of: topic, into: api, start: earliest}"
    )]
    public void A_handler_gets_each_captured_change(string sink) =>
        new TargetScenario(
            $"db: {{product: patroni, change-log: 100}}, {Receivers}, "
                + $"feed: {{kind: derived-store, by: change-data-capture, source: db, reads: source, {sink}",
            $$"""
            {{Receiver}}
            async function test() {
              for (const value of {{Values}}) await db.transaction(tx => tx.put("a", value));
              await db.delete("a");
              await sleep("5s");
              same(await seen.get("a"), [...{{Values}}, null]);
            }
            """
        )
        {
            Seconds = 10,
            Expect = "{that: lost_writes == 0}, {that: missed_writes == 0}",
        }.Run();

    [SlowTheory]
    [InlineData("dual-writes", "product: redis-sentinel")]
    [InlineData("outbox", "product: patroni")]
    [InlineData("change-data-capture", "kind: kv-store, protocol: multi-leader")]
    [InlineData("change-data-capture", "product: cassandra")]
    public void A_derived_store_and_both_of_its_stores_return_the_written_value(string rule, string sink) =>
        new TargetScenario(
            $"db: {{product: patroni, change-log: 100}}, search: {{{sink}}}, "
                + $"both: {{kind: derived-store, by: {rule}, source: db, sink: search}}",
            $$"""
            async function assertAll(key, value) {
              await sleep(400);
              same([await db.get(key), await search.get(key), await both.get(key)], [value, value, value]);
            }
            async function test(key) {
              await db.put("outbox/own", "row");
              for (const value of {{Values}}) { await both.put(key, value); await assertAll(key, value); }
              await both.delete(key);
              await assertAll(key, null);
            }
            """
        )
        {
            Target = "both",
            Seconds = 8,
            Preloads = false,
        }.Run();
}
