using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Histories;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Tests.Transactions;

public sealed class CommitTests
{
    private static readonly TransactionStep[] CrossShardSteps =
    [
        new(TransactionFunction.Append, "a", Value.Of(1)),
        new(TransactionFunction.Append, "b", Value.Of(1)),
        new(TransactionFunction.Append, "c", Value.Of(1)),
        new(TransactionFunction.Append, "d", Value.Of(1)),
    ];

    private static readonly Value One = Value.Of([Value.Of(1)]);

    public static TheoryData<string> Levels => [.. IsolationLevel.All.Select(level => level.Name)];

    private static DatabaseOptions LocalDecisionLog =>
        new()
        {
            Isolation = "serializable",
            Shards = 3,
            Replication = new() { Factor = 3 },
            DecisionLog = DecisionLog.Disk,
        };

    [Theory]
    [MemberData(nameof(Levels))]
    public void Transaction_retried_at_another_node_is_applied_once(string level)
    {
        using var world = new DatabaseWorld(new DatabaseOptions { Isolation = level, Shards = 3 });
        TestSession session = world.Session();
        session.Run([.. CrossShardSteps, new TransactionStep(TransactionFunction.Read, "a", Value.Nil)]);
        world.RunFor(1);
        session.Resend(world.Database.Replicas[1]);
        world.RunFor(500);
        session.Resend(world.Database.Replicas[2]);
        session.Resend(world.Database.Replicas[0]);
        world.RunFor(500);

        Value[] values = world.Read("a", "b", "c", "d");

        // Without write locks, the retry may conflict with the writes of the first attempt.
        bool mayConflict = session.Reason == "write-conflict" && level == "snapshot-isolation";
        Assert.True(session.State == "committed" || mayConflict);
        Assert.Equal(4, session.ReplyCount);
        Assert.Equal([One, One, One, One], values);
    }

    [Fact]
    public void Commit_at_a_node_that_does_not_know_the_transaction_has_an_unknown_outcome()
    {
        using var world = new DatabaseWorld(new DatabaseOptions { Isolation = "serializable" });
        TestSession session = world.Session();
        session.Append("a", 1);
        world.RunFor(100);
        session.Coordinator = world.Database.Replicas[1];
        session.Commit();
        world.RunFor(100);

        Assert.Equal("unknown", session.State);
    }

    [Fact]
    public void Idle_transaction_is_aborted_and_its_locks_are_released()
    {
        using var world = new DatabaseWorld(new DatabaseOptions { Isolation = "serializable" });
        TestSession silent = world.Session();
        TestSession other = world.Session();
        silent.Append("a", 1);
        world.RunFor(6_000);
        other.Append("a", 2);
        other.Commit();
        world.RunFor(100);
        silent.Commit();
        world.RunFor(100);

        Assert.Equal(("committed", "aborted", "lease-expired"), (other.State, silent.State, silent.Reason));
        Assert.Equal(1, world.CountOf(TransactionEvents.LeaseExpired));
    }

    [Theory]
    [MemberData(nameof(Levels))]
    public void A_database_survives_the_crash_of_any_one_node(string level)
    {
        for (int place = 0; place < 3; place++)
        {
            using var world = new DatabaseWorld(new DatabaseOptions { Isolation = level, Shards = 3 });
            TestSession session = world.Session(coordinator: (place + 1) % 3);
            session.Run(CrossShardSteps);
            world.RunFor(200);
            world.Nodes[place].Crash();
            world.RunFor(1_000);
            TestSession after = world.Session(coordinator: (place + 1) % 3);
            after.Run([.. CrossShardSteps, new TransactionStep(TransactionFunction.Read, "d", Value.Nil)]);
            world.RunFor(2_000);

            Assert.Equal(("committed", "committed"), (session.State, after.State));
            Assert.Equal(Value.Of(Value.Of(1), Value.Of(1)), after.Results[4]);
        }
    }

    [Fact]
    public void Leader_crash_aborts_open_transactions()
    {
        using var world = new DatabaseWorld(new DatabaseOptions { Isolation = "serializable" });
        world.Populate(("b", One));
        int leader = world
            .Nodes.ToList()
            .FindIndex(node => world.World.Roles.NodesIn("leader").Contains(node));
        TestSession session = world.Session(coordinator: (leader + 1) % 3);
        session.Append("a", 1);
        world.RunFor(100);
        world.Nodes[leader].Crash();
        world.RunFor(1_500);
        session.Append("a", 2);
        session.Commit();
        world.RunFor(1_500);

        Assert.Equal(("aborted", "leader-changed"), (session.State, session.Reason));
    }

    [Fact]
    public void Replicated_decision_log_resolves_prepared_shards_after_a_coordinator_crash()
    {
        using var world = new DatabaseWorld(
            new DatabaseOptions { Isolation = "serializable", Shards = 3 },
            nodes: 4
        );
        TestSession session = CrashCoordinatorAfterPrepare(world, out _);
        world.RunFor(6_000);

        Value[] values = world.ReadAt(1, "a", "b", "c", "d");

        Assert.Equal("open", session.State);
        Assert.Single(values.Distinct());
        Assert.NotEqual(0, world.CountOf(TransactionEvents.TransactionInDoubt));
    }

    [Fact]
    public void Prepared_shards_block_while_a_coordinator_with_a_local_log_is_down()
    {
        using var world = new DatabaseWorld(LocalDecisionLog with { LockTimeout = 1.Seconds }, nodes: 4);
        CrashCoordinatorAfterPrepare(world, out DropDecisionsFrom dropRule);
        world.World.Network.RemoveRule(dropRule);
        world.RunFor(10_000);
        TestSession blocked = world.Session(coordinator: 1);
        blocked.Run(CrossShardSteps);
        world.RunFor(3_000);
        world.Nodes[0].Restart();
        world.RunFor(3_000);
        TestSession free = world.Session(coordinator: 1);
        free.Run(CrossShardSteps);
        world.RunFor(2_000);

        LatencyHistogram inDoubt = world.World.Metrics.Latency("database.in-doubt");

        Assert.Equal(("aborted", "lock-timeout"), (blocked.State, blocked.Reason));
        Assert.Equal("committed", free.State);
        Assert.True(inDoubt.Percentile(100) > 10.Seconds);
    }

    [Fact]
    public void In_doubt_time_includes_transactions_that_are_never_decided()
    {
        using var world = new DatabaseWorld(LocalDecisionLog with { LockTimeout = 1.Seconds }, nodes: 4);
        CrashCoordinatorAfterPrepare(world, out _);
        world.RunFor(10_000);

        world.World.Metrics.End();

        Assert.True(world.World.Metrics.Latency("database.in-doubt").Percentile(100) >= 10.Seconds);
    }

    [Fact]
    public void Restarted_coordinator_completes_a_decided_commit()
    {
        using var world = new DatabaseWorld(LocalDecisionLog, nodes: 4);
        TestSession session = world.Session();
        var dropRule = new DropDecisionsFrom(world.Nodes[0]);
        world.World.Network.AddRule(dropRule);
        session.Run(CrossShardSteps);
        world.RunFor(300);
        world.Nodes[0].Crash();
        world.RunFor(3_000);
        world.World.Network.RemoveRule(dropRule);
        world.Nodes[0].Restart();
        world.RunFor(3_000);

        Value[] values = world.ReadAt(1, "a", "b", "c", "d");

        Assert.Equal("committed", session.State);
        Assert.Equal([One, One, One, One], values);
        Assert.Equal(1, world.CountOf(TransactionEvents.CoordinatorRecovered));
    }

    [Fact]
    public void Paxos_commit_completes_after_a_coordinator_crash_if_all_shards_prepared()
    {
        using var world = new DatabaseWorld(PaxosCommitOptions, nodes: 4);
        TestSession session = CrashCoordinatorAfterPrepare(world, out _);
        world.RunFor(6_000);

        Value[] values = world.ReadAt(1, "a", "b", "c", "d");

        Assert.Equal("committed", session.State);
        Assert.Equal([One, One, One, One], values);
        Assert.NotEqual(0, world.CountOf(TransactionEvents.VotesCounted));
    }

    [Fact]
    public void Paxos_commit_aborts_if_a_shard_never_received_the_prepare()
    {
        using var world = new DatabaseWorld(PaxosCommitOptions, nodes: 4);
        TestSession session = world.Session();
        int asked = 0;
        var dropRule = new DropMatching(packet => packet.Message is ShardRequest.Prepare && ++asked > 1);
        world.World.Network.AddRule(dropRule);
        session.Run(CrossShardSteps);
        world.RunFor(300);
        world.Nodes[0].Crash();
        world.RunFor(6_000);
        world.World.Network.RemoveRule(dropRule);

        Value[] values = world.ReadAt(1, "a", "b", "c", "d");

        Assert.Equal("open", session.State);
        Assert.Equal([Value.Nil, Value.Nil, Value.Nil, Value.Nil], values);
    }

    [Fact]
    public void Paxos_commit_succeeds_even_if_the_coordinator_receives_no_votes()
    {
        using var world = new DatabaseWorld(PaxosCommitOptions, nodes: 4);
        TestSession session = world.Session();
        var dropRule = new DropMatching(packet => packet.Message is ShardReply.Prepared);
        world.World.Network.AddRule(dropRule);
        session.Run(CrossShardSteps);
        world.RunFor(8_000);
        world.World.Network.RemoveRule(dropRule);

        Value[] values = world.ReadAt(1, "a", "b", "c", "d");

        Assert.Equal("committed", session.State);
        Assert.Equal([One, One, One, One], values);
    }

    [Fact]
    public void Percolator_reader_rolls_an_abandoned_lock_forward()
    {
        var options = new DatabaseOptions
        {
            Isolation = "snapshot-isolation",
            Commit = CommitProtocol.Percolator,
            Shards = 3,
            Replication = new() { Factor = 3 },
        };
        using var world = new DatabaseWorld(options, nodes: 4);
        TestSession session = world.Session();
        world.World.Network.AddRule(new DropDecisionsFrom(world.Nodes[0]) { IsHomeSpared = true });
        session.Run(CrossShardSteps);
        world.RunFor(300);
        world.Nodes[0].Crash();
        world.RunFor(5_000);
        int asked = world.CountOf(TransactionEvents.TransactionInDoubt);

        Value[] values = world.ReadAt(1, "a", "b", "c", "d");

        Assert.Equal("committed", session.State);
        Assert.Equal(0, asked);
        Assert.NotEqual(0, world.CountOf(TransactionEvents.TransactionInDoubt));
        Assert.Equal([One, One, One, One], values);
    }

    private static DatabaseOptions PaxosCommitOptions =>
        new()
        {
            Isolation = "serializable",
            Commit = CommitProtocol.PaxosCommit,
            Shards = 3,
            Replication = new() { Factor = 3 },
        };

    /// <summary>
    /// Crashes the coordinator after the shards have prepared but before any receives the decision.
    /// </summary>
    private static TestSession CrashCoordinatorAfterPrepare(
        DatabaseWorld world,
        out DropDecisionsFrom dropRule
    )
    {
        TestSession session = world.Session();
        dropRule = new DropDecisionsFrom(world.Nodes[0]);
        world.World.Network.AddRule(dropRule);
        session.Run(CrossShardSteps);
        world.RunFor(300);
        world.Nodes[0].Crash();
        return session;
    }

    /// <summary>Drops the packets that match a predicate.</summary>
    private sealed class DropMatching(Func<Packet, bool> isLost) : PacketRule
    {
        public override PacketFate Decide(in Packet packet) =>
            isLost(packet) ? PacketFate.Drop("silence") : PacketFate.Pass;
    }

    /// <summary>
    /// Drops a coordinator's decision messages, optionally except those to the transaction's home shard.
    /// </summary>
    private sealed class DropDecisionsFrom(Node node) : PacketRule
    {
        public bool IsHomeSpared { get; init; }

        public override PacketFate Decide(in Packet packet) =>
            packet.Source.Node == node
            && (
                packet.Message is ShardRequest.Finish
                || (packet.Message is ShardRequest.Decide && !IsHomeSpared)
            )
                ? PacketFate.Drop("undecided")
                : PacketFate.Pass;
    }
}
