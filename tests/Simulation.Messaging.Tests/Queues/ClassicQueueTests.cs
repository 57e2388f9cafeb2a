using Simulation.Checkers.Specials;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Messaging.Consumers;

namespace Simulation.Messaging.Tests.Queues;

public sealed class ClassicQueueTests
{
    private static readonly MessageBrokerOptions Classic = new() { Mode = BrokerMode.ClassicQueue };

    [Fact]
    public void Killed_process_keeps_confirmed_messages_and_redelivers_unacknowledged_ones()
    {
        using var world = new QueueWorld(Classic);
        world.Produce(7.Milliseconds, until: 30.Seconds, clients: 3);
        world.Consume(2, QueueWorld.Work(2.Milliseconds));

        world.RunTo(10.Seconds);
        world.Nodes[0].Crash(losesUnsynced: false);
        world.RunTo(12.Seconds);
        world.Nodes[0].Restart();
        world.RunTo(100.Seconds);

        TotalQueueResult result = TotalQueueCheck.Measure(world.History);
        Assert.Empty(result.Lost);
        Assert.Empty(result.Left);
        Assert.Empty(result.Unexpected);
        Assert.True(world.Consumed.Count >= world.Sent.Count);
    }

    [Fact]
    public void Crash_loses_unsynced_messages_without_publisher_confirms()
    {
        using var world = new QueueWorld(Classic);
        world.Produce(
            1.Milliseconds,
            until: 20.Seconds,
            options: new ProducerOptions { Acks = ProducerAcks.None }
        );
        world.RunTo(10.Seconds);

        world.Nodes[0].Crash();
        world.RunTo(11.Seconds);
        world.Nodes[0].Restart();
        world.RunTo(60.Seconds);
        world.Consume(1, QueueWorld.Work(10.Microseconds));
        world.RunTo(100.Seconds);

        Assert.InRange(TotalQueueCheck.Measure(world.History).Lost.Count, 9_000, 12_000);
    }

    [Theory]
    [InlineData(PoisonRule.Retry, false)]
    [InlineData(PoisonRule.Skip, true)]
    [InlineData(PoisonRule.DeadLetter, true)]
    internal void Poison_message_blocks_the_queue_unless_skipped_or_dead_lettered(
        PoisonRule onPoison,
        bool goesOn
    )
    {
        using var world = new QueueWorld(Classic);
        world.Produce(10.Milliseconds, until: 2.Seconds);
        world.Consume(
            1,
            QueueWorld.Work(1.Milliseconds) with
            {
                Poison = new Ratio(50_000),
                Prefetch = 1,
                OnPoison = onPoison,
            }
        );

        world.RunTo(30.Seconds);

        Assert.Equal(goesOn, world.Consumed.Count == world.Sent.Count);
        Assert.True(goesOn || world.Consumed.Count < 100);
    }

    [Fact]
    public void Queue_log_is_compacted_as_messages_are_consumed()
    {
        using var world = new QueueWorld(Classic);
        world.Produce(1.Milliseconds, until: 60.Seconds);
        world.Consume(1, QueueWorld.Work(100.Microseconds));

        world.RunTo(60.Seconds);

        Assert.True(world.Sent.Count > 50_000);
        Assert.True(world.Queue.Replicas[0].CountRecords() < 10_000);
        Assert.Equal(Outcome.Succeeded, world.Sent[^100].Outcome);
    }
}
