using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;
using static Simulation.Stores.Tests.Products.CassandraScenario;

namespace Simulation.Stores.Tests.Products;

/// <summary>Checks gossip, expired requests and hints against the defaults in cassandra.yaml.</summary>
public sealed class CassandraPeerTests
{
    private const string All = "consistency_level: ALL";
    private const string OnFirstNode = "keys: {count: 1000000}, roam: 0%";
    private const string WritesOnFirstNode = OnFirstNode + ", mix: {write: 100%}";

    /// <summary>The settings whose effects this class and <see cref="CassandraDriverTests"/> check.</summary>
    public static IEnumerable<string> CheckedSettings =>
        [
            "cassandra dc-failover",
            "cassandra hints_flush_period",
            "cassandra phi_convict_threshold",
            "cassandra ring_delay_ms",
        ];

    [Theory]
    [InlineData("", 32)]
    [InlineData("ring_delay_ms: 5000", 7)]
    public void A_new_node_streams_after_the_ring_delay(string settings, int seconds) =>
        Assert.InRange(
            (
                new CassandraScenario(settings, "at: 2s, inject: add-shard, component: db") { Seconds = 35 }
                    .Run()
                    .Happened.Single(one => one.Name == "resharding-done")
                    .Time - SimTime.Zero
            ).TotalSeconds,
            seconds,
            seconds + 2
        );

    /// <summary>A silent node is down after phi_convict_threshold times ln 10 seconds.</summary>
    [Theory]
    [InlineData("", "crash, nodes: [n3]", 18.4)]
    [InlineData("", "crash, lose-unsynced: false, nodes: [n3]", 18.4)]
    [InlineData("", "pause, nodes: [n3]", 18.4)]
    [InlineData("", "pause, service: db, nodes: [n3]", 18.4)]
    [InlineData(", kind: database", "pause, nodes: [n3]", 18.4)]
    [InlineData("", "partition, groups: [[n3], [n1, n2]]", 18.4)]
    [InlineData("", "partition, groups: [[n3], [n1, n2]], direction: from", 18.4)]
    [InlineData(", phi_convict_threshold: 5", "pause, nodes: [n3]", 11.5)]
    [InlineData("", "restart, takes: 1m, nodes: [n3]", 0)]
    public void Requests_time_out_until_a_peer_is_down_and_then_fail_at_once(
        string keys,
        string fault,
        double seconds
    )
    {
        RunResult run = new CassandraScenario(All + keys, $"at: 2s, inject: {fault}")
        {
            Load = OnFirstNode,
            Extra = "drivers: {avoid-for: 1ms}",
            Seconds = 24,
        }.Run();

        Assert.DoesNotContain(Between(run, 2, 2 + seconds - 0.1), IsUnavailable);
        Assert.All(Between(run, 2 + seconds + 0.1, 24), one => Assert.True(IsUnavailable(one)));
    }

    [Theory]
    [InlineData("at: 2s, inject: partition, groups: [[n1], [n3]]")]
    [InlineData("at: 2s, inject: flap, period: 6s, duty: 50%, nodes: [n3]")]
    [InlineData("at: 2s, inject: packet-loss, loss: 50%, nodes: [n3]")]
    [InlineData("at: 2s, for: 12s, inject: pause, nodes: [n3]; at: 15s, inject: pause, nodes: [n3]")]
    [InlineData("at: 2s, for: 20s, inject: pause, nodes: [n1, n2]; at: 3s, inject: crash, nodes: [n3]")]
    [InlineData("at: 2s, inject: crash, nodes: [n3]; at: 19s, inject: clock-jump, by: -1h, nodes: [n1]", 21)]
    public void No_peer_is_down_without_a_continuous_silence(string faults, int? downFrom = null)
    {
        RunResult run = new CassandraScenario(All, faults) { Load = OnFirstNode }.Run();

        Assert.Equal(downFrom is not null, Between(run, downFrom ?? 0, 30).Any(IsUnavailable));
    }

    [Fact]
    public void Two_overlapping_faults_make_one_silence() =>
        Assert.All(
            Between(
                new CassandraScenario(
                    All,
                    "at: 2s, for: 12s, inject: pause, nodes: [n3]; at: 10s, inject: blackhole, nodes: [n3]"
                )
                {
                    Load = OnFirstNode,
                }.Run(),
                21,
                30
            ),
            one => Assert.True(IsUnavailable(one))
        );

    [Fact]
    public void A_peer_is_up_at_the_first_dial_after_it_is_reachable() =>
        new CassandraScenario(All, "at: 2s, for: 22s, inject: partition, groups: [[n3], [n1, n2]]").Expect(
            "availability == 0% during 3s..23s",
            "availability == 100% during 25100ms..30s"
        );

    [Fact]
    public void Suspect_for_is_refused() =>
        Assert.Contains(
            "phi_convict_threshold",
            Assert
                .Throws<InvalidDataException>(() =>
                    new CassandraScenario(All + ", quorum: {suspect-for: 5s}", "").Run()
                )
                .Message,
            StringComparison.Ordinal
        );

    /// <summary>Of the writes during the pause, n3 applies those of the last 2 s, and misses 8 s of 20 a second.</summary>
    [Theory]
    [InlineData("", 160)]
    [InlineData(", write_request_timeout: 4s", 120)]
    [InlineData("", 160, "; at: 1s, inject: clock-jump, by: 1h, nodes: [n3]")]
    public void A_resumed_replica_drops_expired_writes(string keys, int lost, string further = "") =>
        new CassandraScenario(
            "hinted_handoff_enabled: false" + keys,
            "at: 2025ms, for: 10s, inject: pause, nodes: [n3]; at: 14025ms, inject: crash, nodes: [n1, n2]"
                + further
        )
        {
            Load = WritesOnFirstNode,
            Seconds = 15,
        }.Expect($"lost_writes == {lost}");

    /// <summary>The hint of 3 s waits up to a period for its flush, up to 10 s for its file to close, and 10 s.</summary>
    [Theory]
    [InlineData("", 25, 33.1)]
    [InlineData("hints_flush_period: 10ms", 18, 23.1)]
    public void A_hint_waits_for_two_timers(string settings, double slowestMin, double slowestMax)
    {
        var scenario = new CassandraScenario(
            settings,
            "at: 500ms, for: 1s, inject: crash, nodes: [n3]; upon: hint-delivered, inject: pause, nodes: [n2]"
        )
        {
            Load = WritesOnFirstNode + ", starts: 1s, lasts: 60ms",
            Seconds = 35,
        };
        double[] deliveries =
        [
            .. from seed in Enumerable.Range(1, 20)
            let run = (scenario with { Extra = $"seed: {seed}" }).Run()
            select (run.Faults[1].Start - SimTime.Zero).TotalSeconds,
        ];

        Assert.InRange(deliveries.Min(), 13, 18);
        Assert.InRange(deliveries.Max(), slowestMin, slowestMax);
    }

    [Theory]
    [InlineData("crash, lose-unsynced: false, for: 1s", false)]
    [InlineData("restart", true)]
    public void Only_a_graceful_stop_keeps_the_buffered_hints(string fault, bool keeps) =>
        Assert.Equal(
            keeps,
            new CassandraScenario(
                "hints_flush_period: 1h",
                $"at: 500ms, for: 1s, inject: crash, nodes: [n3]; at: 4s, inject: {fault}, nodes: [n1]"
            )
            {
                Load = WritesOnFirstNode + ", starts: 1s, lasts: 60ms",
            }.DeliversHints()
        );

    /// <summary>In most seeds, some hints are still waiting 21 s after the partition.</summary>
    [Fact]
    public void A_run_that_ends_with_pending_hints_settles()
    {
        foreach (int seed in Enumerable.Range(1, 5))
        {
            new CassandraScenario("", "at: 1s, for: 3s, inject: partition, groups: [[n3], [n1, n2]]")
            {
                Load = "keys: {count: 1000000}, mix: {write: 100%}, lasts: 4s",
                Seconds = 25,
                Extra = $"seed: {seed}",
            }.Expect("converged within 60s");
        }
    }

    private static bool IsUnavailable(Operation operation) =>
        operation is { Outcome: Outcome.Refused, Error: "too few replicas are up" };
}
