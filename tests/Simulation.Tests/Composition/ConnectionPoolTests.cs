using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.Tests.Composition.LabScenario;

namespace Simulation.Tests.Composition;

/// <summary>Tests connection pools against Little's law, and steps that run on a cache miss.</summary>
public sealed class ConnectionPoolTests
{
    /// <summary>Holds a connection for 2 + 80 + 2 ms.</summary>
    private const string Transaction =
        "endpoints: {buy: {steps: [{hold: db, steps: [{call: db}, {call: pay}, {call: db}]}]}}";

    private const string CacheAside = "endpoints: {view: {steps: [{call: redis, on-miss: [{call: db}]}]}}";

    // Each replica serves 3 / 84 ms = 35.7/s.
    [Theory]
    [InlineData(1, "35/s", "36/s")]
    [InlineData(2, "70/s", "72/s")]
    public void A_full_pool_serves_its_size_divided_by_the_holding_time(
        int replicas,
        string low,
        string high
    ) =>
        Expect(
            Shop($"replicas: {replicas}, {Transaction}", 200),
            $"throughput > {low} during 2s..14s",
            $"throughput < {high} during 2s..14s"
        );

    // 3 / 80 ms = 37.5/s.
    [Theory]
    [InlineData("calls: [db, pay]")]
    [InlineData("endpoints: {buy: {steps: [{call: db}, {call: pay}]}}")]
    public void A_call_outside_a_transaction_takes_a_connection_for_its_own_duration(string calls) =>
        Expect(
            Shop($"replicas: 1, {calls}", 200, pool: "pay"),
            "throughput > 37/s during 2s..14s",
            "throughput < 38/s during 2s..14s"
        );

    // 20/s x 84 ms = 1.68.
    [Fact]
    public void The_connections_in_use_are_the_rate_times_the_holding_time() =>
        Expect(
            Shop($"replicas: 1, {Transaction}", 20),
            "mean(shop.pool-in-use) > 1.66 during 2s..14s",
            "mean(shop.pool-in-use) < 1.70 during 2s..14s",
            "shop.pool-timeouts == 0"
        );

    [Fact]
    public void A_request_waits_for_a_connection_until_the_pool_times_out() =>
        Expect(
            Shop($"replicas: 1, {Transaction}", 200),
            "max(shop.pool-wait) <= 100ms",
            "max(shop.pool-wait) > 95ms",
            "shop.pool-timeouts > 2400",
            "shop.pool-timeouts < 2500"
        );

    [Theory]
    [InlineData("", "crash, service: pay")]
    [InlineData("", "pause, service: db")]
    [InlineData("", "crash, service: shop")]
    [InlineData("deadline: propagate, call-timeout: 1m,", "pause, service: pay")]
    [InlineData("policy: {timeout: 200ms, retry: {max: 2} },", "pause, service: db")]
    public void Every_connection_is_released_after_a_failure(string options, string fault) =>
        Expect(
            Shop($"replicas: 1, {options} {Transaction}", 20)
                + $"\nfaults: [{{id: hit, at: 2s, for: 4s, inject: {fault}}}]",
            "availability < 50% during hit",
            "availability == 100% during 10s..15s",
            "max(shop.pool-in-use) == 0 during 18s..20s"
        );

    [Fact]
    public void A_pool_timeout_is_blamed_on_the_call_that_holds_the_connections()
    {
        RunResult run = Expect(
            Shop($"replicas: 1, {Transaction}", 20)
                + "\nfaults: [{id: slow, at: 5s, for: 5s, inject: slow-service, service: pay, add: 500ms}]",
            "availability < 35% during slow"
        );

        CauseOutcome main = run.Causes[0];
        Assert.Equal(
            ("slow", "pay", "rejected by shop (3 of 3 connections to db waiting for pay)"),
            (main.Fault, main.Component, main.Description.ToString())
        );
    }

    // Each of the 20 keys misses once. Later, 2 connections / 20 ms serve 100 of the 200 reads a second.
    [Fact]
    public void The_database_is_called_only_on_a_miss_or_while_the_cache_is_down() =>
        Expect(
            $$"""
            components:
              shop: {kind: service, replicas: 1, workers: 1000, call-timeout: 50ms, runs-on: [n1],
                     pools: {db: {size: 2, timeout: 50ms} }, {{CacheAside}} }
              redis: {kind: cache, of: db, nodes: 1, ttl: off, runs-on: [n2]}
              db: {kind: database, service-time: 20ms, runs-on: [n3]}
            workload:
              - {name: w, target: shop, rate: 200/s, mix: {read: 100%}, keys: {count: 20, preload: true} }
            faults: [{id: down, at: 10s, for: 10s, inject: crash, service: redis}]
            """,
            "max(shop.pool-in-use) == 0 during 4s..10s",
            "redis.hits / redis.gets == 100% during 4s..10s",
            "availability == 100% during 4s..10s",
            "throughput > 95/s during 11s..19s",
            "throughput < 101/s during 11s..19s"
        );

    [Fact]
    public void A_write_through_a_lookup_step_is_stored_and_invalidates_the_entry() =>
        Expect(
            $$"""
            components:
              shop: {kind: service, replicas: 1, {{CacheAside}} }
              redis: {kind: cache, of: db, nodes: 1, ttl: off}
              db: {kind: kv-store, protocol: raft}
            workload: [{name: w, target: shop, clients: {lab: 1}, think: 50ms, keys: {count: 2, preload: true} }]
            """,
            "redis.hits > 50",
            "lost_writes == 0",
            "history(w) is linearizable"
        );

    // 20% of 100/s x 20 ms = 0.4.
    [Fact]
    public void A_hit_ratio_decides_about_misses_if_the_cache_is_a_plain_service() =>
        Expect(
            """
            components:
              shop: {kind: service, replicas: 1, pools: {db: {} },
                     endpoints: {view: {steps: [{call: redis, hit-ratio: 80%, on-miss: [{call: db}]}]} } }
              redis: {kind: service}
              db: {kind: service, workers: 100, service-time: 20ms}
            workload: [{name: w, target: shop, rate: 100/s}]
            """,
            "mean(shop.pool-in-use) > 0.35",
            "mean(shop.pool-in-use) < 0.45"
        );

    private static string Shop(string options, int rate, string pool = "db") =>
        $$"""
            components:
              shop: {kind: service, workers: 1000, pools: { {{pool}}: {size: 3, timeout: 100ms} }, {{options}} }
              db: {kind: service, workers: 1000, service-time: 2ms}
              pay: {kind: service, workers: 1000, service-time: 80ms}
            workload:
              - {name: w, target: shop, rate: {{rate}}/s, arrival: constant, clients: {lab: 2}, lasts: 15s}
            """;
}
