using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Tests.Transactions;

public sealed class SpannerTests
{
    private static readonly DatabaseOptions Options = new()
    {
        Isolation = "strict-serializable",
        Protocol = StrictProtocol.Spanner,
        Shards = 2,
    };

    [Theory]
    [InlineData(0, 2)]
    [InlineData(6, 2)]
    [InlineData(-6, 2)]
    [InlineData(-500, 1)]
    public void Read_at_another_node_is_fresh_if_clock_error_is_within_the_uncertainty_bound(
        int offset,
        long expected
    )
    {
        using var world = new DatabaseWorld(Options);
        world.Populate(("a", Value.Of(1)));
        world.RunFor(1_000);
        world.Nodes[2].Clock.Shift(offset.Milliseconds);
        TestSession writer = world.Session(coordinator: 0);
        TestSession reader = world.Session(coordinator: 2);
        writer.Run(new TransactionStep(TransactionFunction.Write, "a", Value.Of(2)));
        RunUntilDone(world, writer);
        reader.Run(new TransactionStep(TransactionFunction.Read, "a", Value.Nil));
        world.RunFor(1_000);

        Assert.Equal(("committed", "committed"), (writer.State, reader.State));
        Assert.Equal(Value.Of(expected), reader.Results[0]);
    }

    [Fact]
    public void Commit_wait_lasts_twice_the_clock_uncertainty()
    {
        using var world = new DatabaseWorld(Options);
        TestSession writer = world.Session();
        SimTime begin = world.World.Loop.Now;
        writer.Run(new TransactionStep(TransactionFunction.Write, "a", Value.Of(2)));
        RunUntilDone(world, writer);

        SimDuration length = world.World.Loop.Now - begin;

        Assert.Equal("committed", writer.State);
        Assert.InRange(length.TotalMilliseconds, 14, 40);
    }

    [Fact]
    public void Single_shard_commit_overlaps_commit_wait_with_replication()
    {
        using var world = new DatabaseWorld(Options);
        TestSession writer = world.Session();
        SimTime begin = world.World.Loop.Now;
        writer.Run(new TransactionStep(TransactionFunction.Write, "a", Value.Of(2)));
        RunUntilDone(world, writer);

        Assert.Equal("committed", writer.State);
        Assert.InRange((world.World.Loop.Now - begin).TotalMilliseconds, 14, 17);
    }

    [Fact]
    public void Clock_uncertainty_grows_between_polls()
    {
        using var world = new DatabaseWorld(Options);
        var clock = new TrueTimeClock(
            new DatabaseClockOptions { Floor = 1.Milliseconds, Poll = 30.Seconds },
            world.Nodes[0].Processes[0]
        );
        var seen = new List<double>();
        for (int second = 0; second < 60; second++)
        {
            seen.Add(clock.Uncertainty.TotalMilliseconds);
            world.RunFor(1_000);
        }

        Assert.InRange(seen.Min(), 1, 1.2);
        Assert.InRange(seen.Max(), 6.7, 7);
        Assert.InRange(seen.Average(), 3.8, 4.2);
    }

    [Fact]
    public void Read_only_transaction_takes_no_locks()
    {
        using var world = new DatabaseWorld(Options);
        world.Populate(("a", Value.Of(1)));
        TestSession writer = world.Session();
        TestSession reader = world.Session(coordinator: 1);
        writer.Write("a", 2);
        world.RunFor(50);
        reader.Run(new TransactionStep(TransactionFunction.Read, "a", Value.Nil));
        world.RunFor(50);
        writer.Commit();
        world.RunFor(100);

        Assert.Equal(("committed", "committed"), (writer.State, reader.State));
        Assert.Equal(Value.Of(1), reader.Results[0]);
    }

    private static void RunUntilDone(DatabaseWorld world, TestSession session)
    {
        for (int step = 0; step < 500 && session.State == "open"; step++)
        {
            world.RunFor(1);
        }
    }
}
