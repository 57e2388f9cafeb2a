using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Reports.Setup;

public sealed class FaultRoleTests
{
    private const string FiveNodes = """
        duration: 6s
        topology: {regions: {dc: {nodes: [a, b, c, d, e]}}}
        workload: [{name: users, target: db, rate: 20/s}]

        """;

    private const string Primary =
        "components: {db: {kind: kv-store, protocol: primary-backup, primary-backup: {primary: a}}}\n";

    [Theory]
    [InlineData(
        "partition, groups: [[a, b], [c, d, e]]",
        "The primary is in the minority. The clients still reach every node."
    )]
    [InlineData("partition, groups: [[a, b, c], [d, e]]", "The primary is in the majority.")]
    [InlineData("partition, groups: [[a], [b, c, d, e]], direction: from", "The primary is in the minority.")]
    [InlineData(
        "crash, nodes: [a]",
        "It hits the primary. Unsynced writes are lost by default, as in a power failure."
    )]
    [InlineData(
        "crash, nodes: [b], lose-unsynced: false",
        "It hits 1 of 5 replicas, but not the primary. The disks keep their unsynced writes."
    )]
    [InlineData("crash, nodes: [b], lose-unsynced: true", "Unsynced writes are lost.")]
    [InlineData(
        "pause, nodes: [a, b, c]",
        "It hits 3 of 5 replicas, including the primary, and leaves no majority."
    )]
    public void A_fault_is_described_by_the_roles_of_its_nodes(string fault, string expected) =>
        SetupScreen
            .Of($"{FiveNodes}{Primary}faults: [{{id: f, at: 3s, for: 2s, inject: {fault}}}]")
            .Shows(expected);

    [Theory]
    [InlineData("rolling-restart, nodes: [a, b, c], for: 2s")]
    [InlineData("churn, nodes: [a, b, c], for: 2s, up: 20s, down: 100ms")]
    public void Replicas_that_stop_in_turn_keep_their_majority(string fault) =>
        SetupScreen
            .Of($"{FiveNodes}{Primary}faults: [{{id: f, at: 3s, inject: {fault}}}]")
            .Lacks("no majority");

    [Theory]
    [InlineData("partition, groups: [[a, b, c], [d, e]]", "The primary is in the minority.")]
    [InlineData("crash, nodes: [d, e]", "but not the primary, and leaves no majority.")]
    public void A_replica_that_is_already_down_counts_for_no_side(string fault, string expected) =>
        SetupScreen
            .Of(
                $"{FiveNodes}{Primary}faults: [{{id: first, at: 2s, inject: crash, nodes: [b]}}, "
                    + $"{{id: f, at: 3s, inject: {fault}}}]"
            )
            .Shows(expected);

    [Fact]
    public void One_of_two_nodes_is_no_minority() =>
        SetupScreen
            .Of(
                $$"""
                duration: 5s
                topology: {regions: {dc: {nodes: [a, b]} } }
                {{Primary}}workload: [{name: users, target: db, rate: 20/s}]
                faults: [{id: f, at: 3s, for: 1s, inject: partition, groups: [[a], [b]]}]
                """
            )
            .Shows("The primary has half of the replicas on its side.");

    /// <summary>Raft elects another leader in a partition exactly if the leader has no majority.</summary>
    [Fact]
    public void The_leader_is_in_the_minority_exactly_if_it_is_replaced()
    {
        Report report = SetupScreen.Run(
            FiveNodes
                + """
                matrix: {seed: [1, 2, 3, 4, 5, 6]}
                components: {db: {kind: kv-store, protocol: raft}}
                faults: [{id: cut, at: 3s, for: 2s, inject: partition, shape: majority-minority}]
                """
        );
        bool[] replaced =
        [
            .. report.StoredRuns.Select(run =>
                run.LeaderTerms.Any(term =>
                    term.Start > SimTime.Zero + 3.Seconds && term.Start < SimTime.Zero + 5.Seconds
                )
            ),
        ];

        Assert.Equal(
            replaced,
            report.StoredRuns.Select(run => run.Topology!.Faults[0].Roles!.Components[0].MinorityLeaders == 1)
        );
        SetupScreen.Of(report).Shows($"The leader is in the {(replaced[0] ? "minority" : "majority")}.");
    }

    /// <summary>A key fails at level ALL exactly if the crashed node has one of its copies.</summary>
    [Theory]
    [InlineData("{product: cassandra, replication_factor: 2, consistency_level: ALL}", "nodes: [a]")]
    [InlineData("{kind: database, shards: 5, replication: {factor: 1}, routing: client}", "shards: [db.2]")]
    public void The_hit_keys_are_those_that_fail(string store, string target)
    {
        RunResult run = SetupScreen
            .Run(
                $$"""
                duration: 9s
                topology: {regions: {dc: {nodes: [a, b, c, d, e]} } }
                components: {db: {{store}} }
                workload: [{name: users, target: db, rate: 100/s, clients: 5, keys: {count: 20}, timeout: 300ms}]
                faults: [{id: down, at: 2s, inject: crash, {{target}} }]
                """
            )
            .Runs[0];
        IEnumerable<Operation> late = run.Workloads[0]
            .History.Operations.Where(one => one.Invoked > SimTime.Zero + 4.Seconds);
        int failing = late.GroupBy(one => one.Key, StringComparer.Ordinal)
            .Count(key => !key.Any(one => one.IsAnswered));

        Assert.InRange(failing, 1, 19);
        SetupScreen.Of(new Report([run])).Shows($"{failing} of the 20 keys ha");
    }

    [Theory]
    [InlineData("a")]
    [InlineData("b")]
    public void The_node_of_a_client_that_stays_with_it_is_pointed_out(string node)
    {
        Report report = SetupScreen.Run(
            $"{FiveNodes}components: {{db: {{kind: kv-store, protocol: quorum}}}}\nfaults: "
                + $"[{{id: f, at: 3s, for: 2s, inject: crash, nodes: [{node}]}}]"
        );
        WindowOutcome window = report.Runs[0].Workloads[0].Windows[1];

        // A quorum tolerates one crash, so only a client that used the node has failures.
        Assert.Equal(node == "a", window.Refused + window.Lost > 0);
        Assert.Equal(
            node == "a",
            SetupScreen.Of(report).Contains("using an affected node", StringComparison.Ordinal)
        );
    }

    [SlowTheory, Landing]
    [InlineData(
        "blocked-workers",
        "non-blocking workers",
        "Shard 0 of db slows down",
        "It hits 1 of 4 shards of db."
    )]
    [InlineData("leader-side", "The leader is in the majority.")]
    [InlineData(
        "shard-machines",
        "sharing 4 nodes",
        "all 4 shards of db: 1 loses every replica, and 3 lose their majority",
        "'placement: dedicated'"
    )]
    [InlineData(
        "one-coordinator",
        "The only client was using an affected node.",
        "by default: 1 client, 10 keys"
    )]
    [InlineData("ten-keys", "10 or 10,000 keys", "of the keys have a copy there", "1 of 4 nodes down")]
    [InlineData(
        "shard-down",
        "sharing 4 nodes [default]",
        "It hits 1 of 4 shards for designs twelve-nodes and with-cpu",
        "share nodes for design default"
    )]
    [InlineData("process-crash", "Unsynced writes are lost for power=true.")]
    public void The_first_screen_shows_the_deciding_fact(string name, params string[] facts)
    {
        string screen = SetupScreen.Of(SetupScreen.RunCase(name));

        Assert.All(facts, screen.Shows);
    }
}
