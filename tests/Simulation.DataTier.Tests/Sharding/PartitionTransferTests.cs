using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.DataTier.Sharding;
using Simulation.Histories;

namespace Simulation.DataTier.Tests.Sharding;

public sealed class PartitionTransferTests
{
    [Fact]
    public void Duplicate_or_late_import_has_no_effect()
    {
        var machine = new KvStateMachine();
        MovedRows old = new([], (Register[])[new("a", Value.Of(1), 1)]);
        MovedRows young = new([], (Register[])[new("a", Value.Of(2), 2)]);

        machine.Apply(Import(epoch: 8, young));
        machine.Apply(Import(epoch: 7, old));
        machine.Apply(Import(epoch: 8, old));

        Assert.Equal(Value.Of(2), machine.Read("a"));
    }

    [Fact]
    public void Retried_write_is_not_applied_again_after_a_move()
    {
        var source = new KvStateMachine();
        var target = new KvStateMachine();
        var write = new KvRequest(1, 4, 1, KvFunction.Write, "a", Value.Of(1), Value.Nil);
        source.Apply(write);
        source.Apply(new KvRequest(2, 5, 1, KvFunction.Write, "a", Value.Of(2), Value.Nil));

        target.Apply(Import(epoch: 2, Export(source)));
        ApplyResult again = target.Apply(write);

        Assert.Equal(KvStatus.Done, again.Status);
        Assert.Equal(Value.Of(2), target.Read("a"));
    }

    [Fact]
    public void Split_moves_about_half_of_the_load()
    {
        var ledger = new MapLedger(new ShardMap(1, [0, 0, 0, 0, 1, 1], null), [0, 1], 0, []);

        MapLedger split = ledger.ForSplit(shard: -1, newShard: 2, [50, 30, 20, 10, 5, 5], []);

        Assert.Equal([0, 1, 2], split.Members);
        Assert.Equal([0, 2, 2, 0, 1, 1], split.Targets);
    }

    [Fact]
    public void Each_shard_sees_only_its_own_session_token()
    {
        ShardTokens tokens = ShardTokens.With(null, 2, new LogToken(7));
        tokens = ShardTokens.With(tokens, 0, new LogToken(3));

        Assert.Equal(new LogToken(3), ShardTokens.ForShard(tokens, 0));
        Assert.Null(ShardTokens.ForShard(tokens, 1));
        Assert.Equal(new LogToken(7), ShardTokens.ForShard(tokens, 2));
        Assert.Null(ShardTokens.ForShard(tokens, 3));
    }

    private static MovedRows Export(KvStateMachine source) =>
        source.Export(new(1, 1, MoveAction.Fence) { Keys = _ => true });

    private static MoveStep Import(long epoch, MovedRows rows) =>
        new(epoch, 1, MoveAction.Import) { Keys = _ => true, Rows = rows };
}
