using Simulation.Checkers.Specials;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Messaging.Consumers;
using Simulation.Messaging.Queues.State;

namespace Simulation.Messaging.Tests.Queues;

public sealed class QuorumQueueTests
{
    private static readonly MessageBrokerOptions Quorum = new() { Mode = BrokerMode.QuorumQueue };

    [Fact]
    public void Messages_are_consumed_once_and_in_order()
    {
        using var world = new QueueWorld(Quorum);
        world.Produce(10.Milliseconds, until: 3.Seconds);
        world.Consume(1, QueueWorld.Work(1.Milliseconds));

        world.RunTo(5.Seconds);

        Assert.Equal(299, world.Sent.Count);
        Assert.All(world.Sent, sent => Assert.Equal(Outcome.Succeeded, sent.Outcome));
        Assert.Equal(world.Sent.Select(sent => sent.Argument), world.Consumed.Select(taken => taken.Result));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Leader_crash_loses_no_confirmed_messages(ulong seed)
    {
        using var world = new QueueWorld(Quorum, seed: seed);
        world.Produce(10.Milliseconds, until: 60.Seconds, clients: 3);
        world.Consume(2, QueueWorld.Work(2.Milliseconds));

        world.RunTo(10.Seconds);
        Node leader = world.Leader;
        leader.Crash();
        world.RunTo(30.Seconds);
        Assert.NotEqual(leader, world.Leader);
        leader.Restart();
        world.RunTo(200.Seconds);

        TotalQueueResult result = TotalQueueCheck.Measure(world.History);
        Assert.Empty(result.Lost);
        Assert.Empty(result.Left);
        Assert.Empty(result.Unexpected);
        Assert.All(world.Sent, sent => Assert.Equal(Outcome.Succeeded, sent.Outcome));
    }

    [Fact]
    public void Leader_crash_delays_publishes_and_causes_few_duplicates()
    {
        using var world = new QueueWorld(Quorum);
        world.Produce(10.Milliseconds, until: 30.Seconds, clients: 3);
        world.Consume(1, QueueWorld.Work(1.Milliseconds));
        world.RunTo(10.Seconds);
        Node leader = world.Leader;

        leader.Crash();
        world.RunTo(30.Seconds);

        // Clients of the crashed broker resend unconfirmed messages. Other brokers resend for their clients
        // without creating duplicates.
        int twice = TotalQueueCheck.Measure(world.History).Duplicated.Count;
        Assert.InRange(twice, 0, 5);
        Assert.Contains(world.Sent, sent =>
            sent.Outcome == Outcome.Succeeded && sent.Completed - sent.Invoked > 4.Seconds
        );
    }

    [Fact]
    public void Messages_of_a_crashed_consumer_are_redelivered_after_two_heartbeats()
    {
        using var world = new QueueWorld(Quorum);
        world.Produce(100.Milliseconds, until: 2.Seconds);
        IReadOnlyList<Node> members = world.Consume(1, QueueWorld.Work(10.Seconds));
        world.RunTo(3.Seconds);

        members[0].Crash();
        world.Consume(1, QueueWorld.Work(1.Milliseconds), name: "second");
        world.RunTo(60.Seconds);
        Assert.Empty(world.Consumed);
        world.RunTo(95.Seconds);

        Assert.Equal(19, world.Consumed.Count);
        Assert.Equal(19, (int)world.Meters.Redeliveries.Total);
    }

    [Fact]
    public void Messages_of_a_restarted_consumer_are_redelivered_immediately()
    {
        using var world = new QueueWorld(Quorum);
        world.Produce(100.Milliseconds, until: 2.Seconds);
        IReadOnlyList<Node> members = world.Consume(1, QueueWorld.Work(1.Seconds));
        world.RunTo(3.Seconds);

        members[0].Crash();
        members[0].Restart();
        world.RunTo(60.Seconds);

        Assert.Equal(19, world.Consumed.Select(taken => taken.Result).Distinct().Count());
    }

    [Fact]
    public void Consumers_of_an_unreachable_broker_keep_their_messages_until_the_timeout()
    {
        using var world = new QueueWorld(Quorum with { DisconnectedTimeout = 20.Seconds });
        world.Produce(100.Milliseconds, until: 2.Seconds);
        world.Consume(3, QueueWorld.Work(600.Seconds) with { Prefetch = 3 });
        world.RunTo(3.Seconds);
        Node follower = world.Nodes.First(node => node != world.Leader);

        // The crash also ends the broker's connections. A new consumer has capacity for the requeued
        // messages.
        follower.Crash();
        world.Consume(1, QueueWorld.Work(1.Milliseconds), name: "second");
        world.RunTo(60.Seconds);
        int before = world.Consumed.Count(taken => taken.Result.AsList![1].AsNumber < 9);
        world.RunTo(100.Seconds);

        Assert.Equal(0, before);
        Assert.Equal(3, world.Consumed.Count(taken => taken.Result.AsList![1].AsNumber < 9));
    }

    [Fact]
    public void Poison_message_is_dropped_after_the_delivery_limit()
    {
        using var world = new QueueWorld(Quorum with { DeliveryLimit = 4 });
        world.Produce(100.Milliseconds, until: 1.Seconds);
        world.Consume(1, QueueWorld.Work(1.Milliseconds) with { Poison = new Ratio(1_000_000) });

        world.RunTo(5.Seconds);

        Assert.Equal(9, world.Sent.Count);
        Assert.Equal(9 * 5, world.History.Operations.Count(one => one.Error == "returned"));
        Assert.Empty(world.Consumed);
        Assert.Equal(9, TotalQueueCheck.Measure(world.History).Lost.Count);
    }

    [Theory]
    [InlineData(DeadLetterRule.AtMostOnce)]
    [InlineData(DeadLetterRule.AtLeastOnce)]
    internal void Dead_lettered_messages_arrive_in_the_dead_letter_queue(DeadLetterRule strategy)
    {
        bool keeps = strategy == DeadLetterRule.AtLeastOnce;
        using var world = new QueueWorld(
            Quorum with
            {
                DeliveryLimit = 2,
                DeadLetter = "graves",
                DeadLetterStrategy = strategy,
                Length = keeps ? 100 : null,
                Overflow = keeps ? OverflowRule.RejectPublish : null,
            },
            deadLetterQueue: Quorum
        );
        world.Produce(100.Milliseconds, until: 1.Seconds);
        world.Consume(1, QueueWorld.Work(1.Milliseconds) with { Poison = new Ratio(1_000_000) });

        world.RunTo(5.Seconds);

        Assert.Equal(
            world.Sent.Select(sent => sent.Argument),
            world.DeadLetters.ToHistory().Operations.Select(one => one.Argument)
        );
        Assert.Empty(TotalQueueCheck.Measure(world.History).Lost);
    }

    [Fact]
    public void Full_queue_drops_the_oldest_message_or_rejects_publishes()
    {
        using (var dropping = new QueueWorld(Quorum with { Length = 10 }))
        {
            dropping.Produce(10.Milliseconds, until: 1.Seconds);
            dropping.RunTo(2.Seconds);
            dropping.Consume(1, QueueWorld.Work(1.Milliseconds));
            dropping.RunTo(5.Seconds);

            Assert.All(dropping.Sent, sent => Assert.Equal(Outcome.Succeeded, sent.Outcome));
            Assert.Equal(
                dropping.Sent.Select(sent => sent.Argument).TakeLast(10),
                dropping.Consumed.Select(one => one.Result)
            );
        }

        using var refusing = new QueueWorld(
            Quorum with
            {
                Length = 10,
                Overflow = OverflowRule.RejectPublish,
            }
        );
        refusing.Produce(
            10.Milliseconds,
            until: 1.Seconds,
            options: new ProducerOptions { Timeout = 5.Seconds, AttemptTimeout = 4.Seconds }
        );
        refusing.RunTo(10.Seconds);

        int taken = refusing.Sent.Count(sent => sent.Outcome == Outcome.Succeeded);
        Assert.InRange(taken, 10, 14);
        Assert.All(refusing.Sent.Skip(taken), sent => Assert.Equal(Outcome.Refused, sent.Outcome));
    }

    [Fact]
    public void Messages_are_requeued_after_the_ack_timeout()
    {
        using var world = new QueueWorld(Quorum with { AckTimeout = 60.Seconds });
        world.Produce(100.Milliseconds, until: 1.Seconds);
        world.Consume(1, QueueWorld.Work(100.Seconds) with { Prefetch = 1 });

        world.RunTo(50.Seconds);
        world.Consume(1, QueueWorld.Work(1.Milliseconds), name: "second");
        world.RunTo(59.Seconds);
        Assert.Equal(8, world.Consumed.Count);
        world.RunTo(70.Seconds);

        Assert.Equal(1, (int)world.Meters.Redeliveries.Total);
        Assert.Equal(9, world.Consumed.Count);
    }

    [Fact]
    public void Isolated_leader_is_replaced_without_losing_confirmed_messages()
    {
        using var world = new QueueWorld(Quorum);
        world.Produce(10.Milliseconds, until: 20.Seconds, clients: 3);
        world.RunTo(5.Seconds);
        Node leader = world.Leader;

        PacketRule cut = world.Isolate(leader);
        world.RunTo(20.Seconds);
        Assert.NotEqual(leader, world.World.Roles.NodesIn("leader").Last());
        world.World.Network.RemoveRule(cut);
        world.Consume(1, QueueWorld.Work(1.Milliseconds));
        world.RunTo(200.Seconds);

        TotalQueueResult result = TotalQueueCheck.Measure(world.History);
        Assert.Empty(result.Lost);
        Assert.Empty(result.Left);
    }

    [Fact]
    public void Unacknowledged_messages_per_consumer_are_limited_by_prefetch()
    {
        using var world = new QueueWorld(Quorum);
        world.Produce(1.Milliseconds, until: 1.Seconds);
        world.Consume(2, QueueWorld.Work(1.Seconds) with { Prefetch = 7 });

        world.RunTo(2.Seconds);

        Assert.Equal(
            14,
            world.History.Operations.Count(one => one.Function == Functions.Dequeue && one.Completed is null)
        );
    }

    [Fact]
    public void Ack_before_processing_loses_messages_when_the_consumer_crashes()
    {
        using var world = new QueueWorld(Quorum);
        world.Produce(100.Milliseconds, until: 2.Seconds);
        IReadOnlyList<Node> members = world.Consume(
            1,
            QueueWorld.Work(1.Seconds) with
            {
                Settle = SettleRule.Before,
            }
        );
        world.RunTo(3.Seconds);

        members[0].Crash();
        world.Consume(1, QueueWorld.Work(1.Milliseconds), name: "second");
        world.RunTo(100.Seconds);

        Assert.Equal(0, (int)world.Meters.Redeliveries.Total);
        Assert.InRange((int)world.Meters.Processed.Total, 1, 3);
    }
}
