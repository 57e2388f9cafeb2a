using Simulation.Components.Coverage;
using Simulation.Kernel.Options;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Search;

public sealed class ReplicaStateTests
{
    private const string Raft = "kind: kv-store, protocol: raft";
    private const string CompactingRaft =
        "kind: kv-store, protocol: raft, raft: {snapshot-after: 20, snapshot-keep: 5}";
    private const string PrimaryBackup = "kind: kv-store, protocol: primary-backup";
    private const string Log = "kind: message-broker, partitions: 1, replicas: 3, lag-max: 2s";

    // In these faults, n1 means the first leader.
    private const string CrashLeader = "{id: f, at: 3s, for: 15s, inject: crash, nodes: [n1]}";
    private const string CrashFollower = "{id: f, at: 3s, for: 15s, inject: crash, nodes: [n3]}";
    private const string CrashFollowers = "{id: f, at: 3s, for: 15s, inject: crash, nodes: [n2, n3]}";
    private const string PauseLeader = "{id: f, at: 3s, for: 15s, inject: pause, nodes: [n1]}";
    private const string IsolateLeader =
        "{id: f, at: 3s, for: 15s, inject: partition, groups: [[n1], [n2, n3]]}";
    private const string IsolateFollower =
        "{id: f, at: 3s, for: 15s, inject: partition, groups: [[n1, n2], [n3]]}";
    private const string StallDisk = "{id: f, at: 3s, for: 2s, inject: disk-stall, nodes: [n3]}";
    private const string Replace =
        "{id: f, at: 3s, inject: membership-change, component: store, leaves: n3, joins: n4}";

    private static readonly Lazy<string> FirstRaftLeader = new(() =>
        Record(LoadAsWritten(Raft, "")).Happened.First(one => one.Name == "leader-elected").Node
    );

    [Theory]
    [InlineData(
        Raft,
        "",
        "",
        "leader-lost two-leaders replica-down log-diverged membership-change log-repair"
    )]
    [InlineData(
        Raft,
        CrashLeader,
        "leader-lost replica-down candidate log-behind",
        "two-leaders majority-lost"
    )]
    [InlineData(Raft, CrashFollowers, "majority-lost leader-lost", "two-leaders")]
    [InlineData(Raft, PauseLeader, "two-leaders term-behind replica-down", "leader-lost")]
    [InlineData(Raft, IsolateLeader, "log-diverged term-behind", "replica-down")]
    [InlineData(CompactingRaft, IsolateFollower, "log-behind-compaction", "log-diverged")]
    [InlineData(Raft, StallDisk, "unsynced-entries", "leader-lost")]
    [InlineData(Raft, Replace, "membership-change", "two-leaders")]
    [InlineData(PrimaryBackup, "", "", "leader-lost two-leaders replica-down log-diverged term-behind")]
    [InlineData(PrimaryBackup, CrashLeader, "leader-lost replica-down", "two-leaders")]
    [InlineData(PrimaryBackup, PauseLeader, "two-leaders term-behind log-behind", "leader-lost")]
    [InlineData(PrimaryBackup, IsolateLeader, "log-diverged", "replica-down")]
    [InlineData(Log, "", "unsynced-entries", "leader-lost two-leaders log-diverged isr-shrunk under-min-isr")]
    [InlineData(Log, CrashFollower, "isr-shrunk replica-down", "log-diverged majority-lost")]
    [InlineData(Log, IsolateLeader, "two-leaders term-behind log-diverged", "replica-down")]
    public void A_fault_leads_to_the_predicted_states_and_sampling_keeps_the_fingerprint(
        string component,
        string fault,
        string seen,
        string missed
    )
    {
        ScenarioCell cell = Load(component, $"faults: [{fault}]");

        RunResult run = Record(cell);
        RunResult plain = TestScenario.RunWithNamedModels(cell);

        Assert.Subset(run.ReplicaStates!.Seen.Select(one => one.State).ToHashSet(), SetOf(seen));
        Assert.Subset(run.ReplicaStates.Missed.ToHashSet(), SetOf(missed));
        Assert.Null(plain.ReplicaStates);
        Assert.Equal((plain.Fingerprint, plain.EventCount), (run.Fingerprint, run.EventCount));
    }

    [Fact]
    public void A_fault_is_combined_with_the_states_before_it_began()
    {
        const string Second = "{id: g, at: 3001ms, for: 1s, inject: pause, nodes: [n2]}";

        string[] features =
        [
            .. RunCoverage.Of(Record(Load(Raft, $"faults: [{CrashLeader}, {Second}]"))).Features,
        ];

        Assert.Contains("entered leader-lost: 1", features);
        Assert.Contains("pause in leader-lost: 1", features);
        Assert.DoesNotContain("crash in leader-lost: 1", features);
    }

    [Fact]
    public void A_run_with_a_swarm_records_states_without_being_asked() =>
        Assert.NotEmpty(
            TestScenario.RunWithNamedModels(Load(Raft, "swarm: {faults: [pause]}")).ReplicaStates!.Missed
        );

    [Fact]
    public void States_of_other_protocols_are_not_reported_as_missed() =>
        Assert.Empty(
            Record(Load(PrimaryBackup, "")).ReplicaStates!.Missed.Intersect(SetOf("candidate isr-shrunk"))
        );

    [Fact]
    public void The_reference_defines_every_state() =>
        Assert.All(Enum.GetNames<ReplicaStates>().Where(name => name != nameof(ReplicaStates.None)), name =>
            Assert.Contains(
                $"`{KebabCase.Of(name)}`",
                File.ReadAllText(
                    Repository.PathOf("src", "Simulation.Cli", "Reference", "Topics", "sweep.md")
                ),
                StringComparison.Ordinal
            )
        );

    private static HashSet<string> SetOf(string names) =>
        [.. names.Split(' ', StringSplitOptions.RemoveEmptyEntries)];

    private static RunResult Record(ScenarioCell cell) =>
        ScenarioRunner.Run(cell, new RunOptions { NamesObserved = false, RecordsStates = true });

    /// <summary>Loads a scenario, exchanging n1 in its faults with the node that wins Raft's first election.</summary>
    private static ScenarioCell Load(string component, string faults)
    {
        string leader = component is Raft or CompactingRaft ? FirstRaftLeader.Value : "n1";
        return LoadAsWritten(
            component,
            string.Join(
                leader,
                faults.Split("n1").Select(part => part.Replace(leader, "n1", StringComparison.Ordinal))
            )
        );
    }

    private static ScenarioCell LoadAsWritten(string component, string faults) =>
        TestScenario
            .Load(
                $$"""
                scenario: v1
                name: states
                duration: 22s
                topology: {regions: {lab: {nodes: [n1, n2, n3, n4]} } }
                components:
                  store: {runs-on: [n1, n2, n3], {{component}} }
                workload: [{name: clerks, kind: {{(
                    component == Log ? "messages" : "register"
                )}}, target: store, rate: 20/s}]
                {{faults}}
                """
            )
            .Single();
}
