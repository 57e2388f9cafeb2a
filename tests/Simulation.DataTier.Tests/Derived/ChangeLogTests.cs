using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Histories;

namespace Simulation.DataTier.Tests.Derived;

public sealed class ChangeLogTests
{
    [Fact]
    public void Changes_keep_their_sequence_numbers_after_older_ones_are_trimmed()
    {
        var log = new ChangeLog(new ChangeRetention(3));
        for (int operation = 10; operation < 15; operation++)
        {
            log.Add("k", Value.Of(operation), operation);
        }

        Assert.Equal((2, 5), (log.FirstPosition, log.EndPosition));
        Assert.Equal(
            [(3, 13), (4, 14)],
            log.ReadFrom(3, limit: 5).Select(one => (one.Number, one.Operation))
        );
        Assert.Equal([2], log.ReadFrom(2, limit: 1).Select(one => one.Number));
        Assert.Empty(log.ReadFrom(5, limit: 1));
    }

    [Fact]
    public void Restored_log_keeps_its_changes_and_sequence_numbers()
    {
        var log = new ChangeLog(new ChangeRetention(2));
        log.Add("a", Value.Of(1), 7);
        log.Add("b", Value.Of(2), 8);
        log.Add("c", Value.Of(3), 9);
        var other = new ChangeLog(new ChangeRetention(2));
        other.Add("z", Value.Nil, 1);

        other.Restore(log.ToImage());

        Assert.Equal((log.FirstPosition, log.EndPosition), (other.FirstPosition, other.EndPosition));
        Assert.Equal(log.ReadFrom(1, 9), other.ReadFrom(1, 9));
    }

    [Fact]
    public void Change_log_is_included_in_the_shard_snapshot()
    {
        var leader = new ShardState { Changes = new ChangeLog(new ChangeRetention(10)) };
        for (int operation = 1; operation <= 3; operation++)
        {
            var id = new TransactionId(operation, 0, 1);
            KeyWrite[] writes =
            [
                new KeyWrite("a", Value.Of(operation)),
                new KeyWrite("b", Value.Of(operation)),
            ];
            leader.Apply(new ShardCommand.CommitAlone(id, operation, writes, []), self: 0);
        }

        var follower = new ShardState { Changes = new ChangeLog(new ChangeRetention(10)) };
        follower.Restore(leader.ToSnapshot());

        Assert.Equal(6, follower.Changes.EndPosition);
        Assert.Equal(leader.Changes.ReadFrom(0, 10), follower.Changes.ReadFrom(0, 10));
    }
}
