using Simulation.Histories;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>Checks lightweight transactions, counters and timeouts against Cassandra's rules.</summary>
public sealed class CassandraUpdateTests
{
    private const string Quorum = "consistency_level: QUORUM";
    private const string Durable = Quorum + ", commitlog_sync: batch";
    private const string Cas = "mix: {cas: 100%}, keys: {count: 1000000}";
    private const string Contended = "kind: cas-register, keys: {count: 2}, clients: {dc: 6}";
    private const string Adds = "kind: counter, mix: {write: 100%}, keys: {count: 2}";
    private const string Reads = "mix: {read: 100%}";
    private const string OnFirstNode = ", roam: 0%";
    private const string Linearizable = "history(users) is linearizable";
    private const string PauseTwo = "at: 1s, for: 4s, inject: pause, nodes: [n2, n3]";
    private const string Three = "regions: {dc: {nodes: [n1, n2, n3]} }";
    private const string Five = "regions: {dc: {nodes: 5} }";
    private const string Distant =
        "regions: {dc: {nodes: 3}, far: {nodes: 3} }, links: [{between: [dc, far], latency: 25ms}]";

    /// <summary>The claim holds with the setting and fails without it.</summary>
    private static readonly (
        string Setting,
        string Topology,
        string Load,
        string Faults,
        string Claim
    )[] Effects =
    [
        ("serial_consistency_level: LOCAL_SERIAL", Distant, Cas, "", "p50(latency) < 60ms"),
        ("cas_contention_timeout: 10", Distant, Contended, "", "max(latency) < 400ms"),
        ("read_request_timeout: 2s", Three, Reads + OnFirstNode, PauseTwo, "availability < 90%"),
        ("read_request_timeout: 100ms", Three, Reads + OnFirstNode, PauseTwo, "availability < 70%"),
        ("counter_write_request_timeout: 1s", Three, Adds + OnFirstNode, PauseTwo, "max(latency) < 1100ms"),
    ];

    public static IEnumerable<string> CheckedSettings =>
        Effects
            .Select(one => one.Setting.Split(':')[0])
            .Append("hint_window_persistent_enabled")
            .Select(name => "cassandra " + name);

    public static TheoryData<string> Settings => [.. Effects.Select(one => one.Setting)];

    [Theory]
    [MemberData(nameof(Settings))]
    public void A_setting_has_its_documented_effect(string setting)
    {
        (_, string topology, string load, string faults, string claim) = Effects.Single(one =>
            one.Setting == setting
        );

        TestScenario.AssertHeld(Run($"{Quorum}, {setting}", topology, load, faults, claim));
        Assert.Equal(Judgement.Failed, Run(Quorum, topology, load, faults, claim).Expectations[0].Judgement);
    }

    /// <summary>Node n3 returns briefly between two outages of 3 s, too briefly to get its hints.</summary>
    [Theory]
    [InlineData("", "> 50")]
    [InlineData("hint_window_persistent_enabled: false", "== 0")]
    public void A_restart_does_not_renew_the_hint_window(string setting, string lost) =>
        new CassandraScenario(
            $"{Durable}, max_hint_window: 3500ms, {setting}",
            "at: 1s, inject: restart, takes: 3s, nodes: [n3]; at: 5s, inject: restart, takes: 3s, nodes: [n3]; "
                + "at: 40s, inject: crash, nodes: [n1, n2]"
        )
        {
            Load = "mix: {write: 100%}, keys: {count: 1000000}, lasts: 10s",
            Seconds = 41,
        }.Expect($"lost_writes {lost}");

    [SlowTheory]
    [InlineData("cassandra-cas")]
    [InlineData("conditional-writes")]
    public void Contended_updates_are_linearizable(string name) =>
        TestScenario.AssertHeld(
            TestScenario.RunWithNamedModels(
                TestScenario.Load(
                    File.ReadAllText(Repository.PathOf("tests", "data", "cases", "products", name + ".yaml"))
                )[0]
            )
        );

    [Theory]
    [InlineData(Quorum, Cas, 4)]
    [InlineData("consistency_level: LOCAL_QUORUM", Cas, 3)]
    [InlineData("read_consistency_level: SERIAL", Reads + ", keys: {count: 1000000}", 3)]
    [InlineData("read_consistency_level: LOCAL_SERIAL", Reads, 0)]
    [InlineData(Quorum, Adds, 1)]
    public void Latency_counts_the_round_trips_between_datacenters(string store, string load, int trips) =>
        TestScenario.AssertHeld(
            Run(
                store,
                Distant,
                load,
                "",
                $"p50(latency) >= {trips * 50}ms",
                $"p50(latency) < {(trips * 50) + 20}ms"
            )
        );

    [Theory]
    [InlineData("restart, takes: 1m, nodes: [n2, n3]", Outcome.Refused)]
    [InlineData("restart, takes: 1m, nodes: [n3]", Outcome.Succeeded)]
    public void A_conditional_write_needs_a_majority_even_at_level_one(string fault, Outcome outcome) =>
        Assert.Equal(
            [outcome],
            OperationsOf(Run("consistency_level: ONE", Three, Cas, $"at: 0s, inject: {fault}"))
                .Take(150)
                .Select(one => one.Outcome)
                .Distinct()
        );

    [ScaledTheory]
    [InlineData(Durable, Three)]
    [InlineData(Durable, Five)]
    [InlineData(Durable + ", replication_factor: 2", "regions: {dc: {nodes: 2} }")]
    [InlineData(Durable + ", kind: database, storage: {data: 500GB}", Five)]
    [InlineData("commitlog_sync: batch, read_consistency_level: SERIAL", Three)]
    public void Conditional_writes_are_linearizable_under_random_faults(string store, string topology) =>
        AssertHoldsUnderFaults(store, topology, Contended, ", duplicate", Linearizable, "lost_writes == 0");

    [Theory]
    [InlineData("from")]
    [InlineData("to")]
    public void A_one_way_partition_keeps_updates_linearizable(string direction) =>
        TestScenario.AssertHeld(
            Run(
                Quorum,
                Three,
                Contended,
                $"at: 2s, for: 5s, inject: partition, groups: [[n1], [n2, n3]], direction: {direction}",
                Linearizable,
                "lost_writes == 0",
                "availability > 70%",
                "availability < 100%"
            )
        );

    [ScaledFact]
    public void Increments_survive_random_faults() =>
        AssertHoldsUnderFaults(
            Durable,
            Five,
            "kind: counter, keys: {count: 2}, clients: {dc: 6}",
            "",
            "lost_writes == 0"
        );

    [Fact]
    public void The_next_round_completes_a_proposal_with_an_unknown_outcome()
    {
        RunResult run = Run(
            Quorum,
            Distant,
            "mix: {read: 80%, write: 15%, cas: 5%}, keys: {count: 1}, clients: {dc: 3, far: 3}",
            "",
            Linearizable,
            "lost_writes == 0"
        );
        Operation[] all = OperationsOf(run);

        TestScenario.AssertHeld(run);
        Assert.Contains(all, write =>
            write is { Function: Functions.Write, Outcome: Outcome.Lost, Error: "Paxos contention" }
            && all.Any(read => read.OnlyReads && read.Result == write.Argument)
        );
    }

    [Fact]
    public void Local_serial_updates_in_two_datacenters_overwrite_each_other() =>
        TestScenario.AssertHeld(
            Run(
                "consistency_level: LOCAL_QUORUM, serial_consistency_level: LOCAL_SERIAL",
                Distant,
                "kind: cas-register, keys: {count: 1}, clients: {dc: 3, far: 3}",
                "at: 2s, for: 3s, inject: partition, groups: [[dc], [far]]",
                "history(users) is not linearizable",
                "concurrent_overwrites > 5",
                "destroyed_writes == 0"
            )
        );

    /// <summary>No commit log has been synced when the power fails after 100 updates.</summary>
    [Theory]
    [InlineData(Cas, "commitlog_sync_period: 100h", 100)]
    [InlineData(Adds, "commitlog_sync_period: 100h", 100)]
    [InlineData(Cas, "commitlog_sync: batch", 0)]
    [InlineData(Adds, "commitlog_sync: batch", 0)]
    public void A_power_failure_destroys_unsynced_updates(string load, string sync, int lost) =>
        TestScenario.AssertHeld(
            Run(
                $"{Quorum}, {sync}",
                Three,
                load,
                "at: 5s, for: 1s, inject: crash, nodes: [n1, n2, n3]",
                $"destroyed_writes >= {lost * 99 / 100}",
                $"destroyed_writes <= {lost}",
                "concurrent_overwrites == 0"
            )
        );

    [Theory]
    [InlineData(Quorum, "", "history(users) is counter")]
    [InlineData(Durable, "at: 2s, for: 3s, inject: crash, nodes: [n3]", "history(users) is counter")]
    [InlineData(
        "consistency_level: LOCAL_ONE",
        "at: 2s, for: 3s, inject: partition, groups: [[dc], [far]]",
        "history(users) is not counter"
    )]
    public void Counters_merge_the_increments_of_all_replicas(string store, string faults, string claim) =>
        TestScenario.AssertHeld(
            Run(
                store,
                Distant.MustReplace("dc: {nodes: 3}", "dc: {nodes: [n1, n2, n3, n4]}"),
                "kind: counter, keys: {count: 1}, clients: {dc: 1, far: 1}",
                faults,
                claim,
                "lost_writes == 0"
            )
        );

    /// <summary>No reply arrives for a second, so each of 20 increments is sent again.</summary>
    [Fact]
    public void A_retried_increment_counts_again() =>
        TestScenario.AssertHeld(
            Run(
                Quorum,
                "regions: {dc: {nodes: 3}, far: {} }, links: [{between: [dc, far], latency: 1ms}]",
                Adds + ", clients: {far: 1}, transport: datagrams, retry: {max: 2, attempt-timeout: 2s}",
                "at: 2s, for: 1s, inject: partition, groups: [[dc], [far]], direction: from",
                "duplicates == 20"
            )
        );

    private static void AssertHoldsUnderFaults(
        string store,
        string topology,
        string load,
        string moreFaults,
        params string[] claims
    )
    {
        string text = TextOf(store, topology, load, "", claims)
            .MustReplace("rate: 20/s, arrival: constant", "rate: 80/s");
        string faults =
            "crash, pause, partition, one-way-slow, packet-loss, reorder, clock-skew" + moreFaults;
        int starvedCount = 0;
        foreach (int seed in TestScale.Seeds(30))
        {
            string swarm = $"\nseed: {seed}\nswarm: {{chance: 70%, faults: [{faults}]}}";
            RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(text + swarm)[0]);

            // A restarted node refuses clients for 8 s, so repeated crashes of all nodes leave nothing to check.
            if (
                run.Workloads[0].Windows[0].Succeeded < 10
                && run.Expectations.All(one => one.Judgement != Judgement.Failed)
            )
            {
                starvedCount++;
                continue;
            }

            TestScenario.AssertHeld(run, text + swarm);
        }

        Assert.InRange(starvedCount, 0, TestScale.Seeds(30).Length / 10);
    }

    private static Operation[] OperationsOf(RunResult run) => [.. run.Workloads[0].History.Operations];

    private static RunResult Run(
        string store,
        string topology,
        string load,
        string faults,
        params string[] claims
    ) => TestScenario.RunWithNamedModels(TestScenario.Load(TextOf(store, topology, load, faults, claims))[0]);

    private static string TextOf(string store, string topology, string load, string faults, string[] claims)
    {
        IEnumerable<string> entries = faults
            .Split(';', StringSplitOptions.RemoveEmptyEntries)
            .Select((fault, index) => $"{{id: f{index}, {fault}}}");
        string clients = load.Contains("clients", StringComparison.Ordinal) ? "" : "clients: {dc: 1}, ";
        return $$"""
            scenario: v1
            name: cassandra
            duration: 12s
            topology: { {{topology}} }
            components: {db: {product: cassandra, {{store}} } }
            workload: [{name: users, target: db, rate: 20/s, arrival: constant, timeout: 8s, {{clients}}{{load}} }]
            faults: [{{string.Join(", ", entries)}}]
            expect: [{{string.Join(", ", claims.Select(claim => $"{{that: '{claim}'}}"))}}]
            """;
    }
}
