using CsCheck;
using Simulation.Components.Queues.State;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Tests.Queues;

public sealed class QueueStateTests
{
    [Fact]
    public void Messages_are_delivered_round_robin()
    {
        var queue = new QueueHarness(new QueueRules());
        queue.Do(new QueueCommand.Subscribe(1, 2));
        queue.Do(new QueueCommand.Subscribe(2, 2));
        queue.Put(1, 2, 3, 4, 5);

        Assert.Equal("1:1 2:2 1:3 2:4", queue.Deliveries);
        Assert.Equal(1, queue.State.ReadyCount);
    }

    [Theory]
    [InlineData(true, 20, "1:1 1:2 1:3 1:2 1:3 1:1 1:4")]
    [InlineData(true, null, "1:1 1:2 1:3 1:4 1:2 1:3 1:1")]
    [InlineData(false, null, "1:1 1:2 1:3 1:1 1:2 1:3 1:4")]
    public void Requeue_position_depends_on_queue_type_and_delivery_limit(
        bool isReplicated,
        int? limit,
        string given
    )
    {
        var queue = new QueueHarness(new QueueRules { IsReplicated = isReplicated, DeliveryLimit = limit });
        queue.Put(1, 2, 3, 4);
        queue.Do(new QueueCommand.Subscribe(1, 3));
        queue.Hold = true;
        queue.Do(new QueueCommand.Suspect(0));
        queue.Settle(1, 2, Settlement.Released);
        queue.Settle(1, 3, Settlement.Released);
        queue.Settle(1, 1, Settlement.Released);
        queue.Do(new QueueCommand.Trust(0));
        queue.Settle(1, 4, Settlement.Accepted);

        Assert.Equal(given, queue.Deliveries);
    }

    [Fact]
    public void Only_failed_deliveries_count_towards_the_delivery_limit()
    {
        var queue = new QueueHarness(new QueueRules { DeliveryLimit = 1 });
        queue.Do(new QueueCommand.Subscribe(1, 1));
        queue.Put(7);
        for (int tag = 1; tag <= 10; tag++)
        {
            queue.Settle(1, tag, Settlement.Released);
        }

        queue.Settle(1, 11, Settlement.Failed);
        Assert.Empty(queue.DeadLettered);
        queue.Settle(1, 12, Settlement.Failed);

        Assert.Equal((7, DeathReason.DeliveryLimit), Assert.Single(queue.DeadLettered));
    }

    [Fact]
    public void Duplicate_and_out_of_order_commands_are_ignored()
    {
        var queue = new QueueHarness(new QueueRules());
        QueueEntry first = queue.Entry(new QueueCommand.Enqueue(QueueHarness.Message(1)));
        QueueEntry second = queue.Entry(new QueueCommand.Enqueue(QueueHarness.Message(2)));

        queue.State.Apply(second);
        queue.State.Apply(first);
        queue.State.Apply(first);
        queue.State.Apply(second);

        Assert.Equal(2, queue.State.ReadyCount);
        Assert.Equal(2, queue.State.ProgressOf(0).Last);
    }

    [Fact]
    public void Full_queue_accepts_messages_again_at_80_percent_of_its_limit()
    {
        var queue = new QueueHarness(new QueueRules { MaxLength = 10, RejectsOverflow = true });
        queue.Put([.. Enumerable.Range(1, 11)]);
        Assert.True(queue.State.IsFull);
        queue.Do(new QueueCommand.Subscribe(1, 2));
        Assert.True(queue.State.IsFull);
        queue.Settle(1, 1, Settlement.Accepted);

        Assert.Equal(8, queue.State.ReadyCount);
        Assert.False(queue.State.IsFull);
    }

    /// <summary>
    /// Each message is always in exactly one state: ready, delivered, acknowledged or dead-lettered. A
    /// replica restored from a snapshot matches one that applied every command.
    /// </summary>
    [Fact]
    public void No_command_sequence_loses_or_duplicates_a_message() =>
        Gen.Select(Gen.Int[0, 9].Array[1, 200], Gen.Int[0, 3], Gen.Bool, Gen.Int[0, 200])
            .Sample(
                (steps, limit, isReplicated, snapshotAt) =>
                {
                    var rules = new QueueRules
                    {
                        IsReplicated = isReplicated,
                        DeliveryLimit = limit == 3 ? null : limit,
                        AckTimeout = 5.Seconds,
                        MaxLength = 12,
                    };
                    var queue = new QueueHarness(rules);
                    var model = new Model(queue);
                    QueueHarness? late = null;
                    for (int index = 0; index < steps.Length; index++)
                    {
                        if (index == snapshotAt)
                        {
                            late = new QueueHarness(rules);
                            late.State.Restore(queue.State.ToImage());
                        }

                        QueueEntry entry = model.Next(steps[index], index);
                        queue.State.Apply(entry);
                        late?.State.Apply(entry);
                        model.Check();
                    }

                    return late is null || Print(late.State) == Print(queue.State);
                }
            );

    private static string Print(QueueState state)
    {
        QueueImage image = state.ToImage();
        return string.Join(
            "; ",
            string.Join(",", image.Returned.Concat(image.Waiting).Select(one => $"{one.Id}/{one.Failures}")),
            string.Join(
                ",",
                image.Subscribers.Select(one =>
                    $"{one.Id} {one.LastTag} {one.IsLate} {one.IsSuspected} "
                    + string.Join("+", one.Taken.Select(taken => $"{taken.Key}:{taken.Value.Message.Id}"))
                )
            ),
            string.Join(",", image.Turns)
        );
    }

    /// <summary>A reference model that tracks which messages were sent and acknowledged.</summary>
    private sealed class Model(QueueHarness queue)
    {
        private readonly HashSet<int> _sent = [];
        private readonly HashSet<int> _settled = [];
        private int _incarnation = 1;
        private int _consumers;

        /// <summary>Returns the command that a random step number selects.</summary>
        public QueueEntry Next(int step, int index)
        {
            Subscriber[] subscribers = [.. queue.State.Subscribers];
            Subscriber? one = subscribers.Length == 0 ? null : subscribers[index % subscribers.Length];
            KeyValuePair<long, UnackedMessage> taken = one?.Unacked.LastOrDefault() ?? default;
            queue.Time += 1.Seconds;
            switch (step)
            {
                case 0:
                    return queue.Entry(new QueueCommand.Subscribe(++_consumers, 1 + index % 4));
                case 1 when one is not null:
                    return queue.Entry(new QueueCommand.Unsubscribe(one.Id.Number));
                case 2 when taken.Value.Message is not null:
                    _settled.Add((int)taken.Value.Message.Message.Value.AsNumber);
                    return queue.Entry(
                        new QueueCommand.Settle(one!.Id.Number, taken.Key, Settlement.Accepted)
                    );
                case 3 when taken.Value.Message is not null:
                    return queue.Entry(
                        new QueueCommand.Settle(one!.Id.Number, taken.Key, (Settlement)(1 + index % 3))
                    );
                case 4 when index % 5 == 0:
                    queue.Restart(++_incarnation);
                    return queue.Entry(new QueueCommand.Begin());
                case 5:
                    return queue.OfLeader(
                        (index % 3) switch
                        {
                            0 => new QueueCommand.Suspect(0),
                            1 => new QueueCommand.Trust(0),
                            _ => new QueueCommand.Release(0),
                        }
                    );
                case 6:
                    return queue.OfLeader(new QueueCommand.Expire());
                default:
                    _sent.Add(index);
                    return queue.Entry(new QueueCommand.Enqueue(QueueHarness.Message(index)));
            }
        }

        /// <summary>Asserts that every sent message is in exactly one state.</summary>
        public void Check()
        {
            List<int> inside =
            [
                .. queue.State.Messages.Select(message => (int)message.Message.Value.AsNumber),
            ];
            List<int> dead = [.. queue.DeadLettered.Select(message => message.Value)];
            Assert.Equal(_sent.Order(), inside.Concat(dead).Concat(_settled).Order());
        }
    }

    /// <summary>Wraps a queue state machine and records its effects.</summary>
    private sealed class QueueHarness : IQueueEffects
    {
        private readonly List<string> _deliveries = [];
        private int _incarnation = 1;
        private long _number;

        public QueueHarness(QueueRules rules) => State = new QueueState(rules, this);

        public QueueState State { get; }

        public SimTime Time { get; set; }

        public bool Hold { get; set; }

        public List<(int Value, DeathReason Reason)> DeadLettered { get; } = [];

        public string Deliveries => string.Join(' ', _deliveries);

        public static QueuedMessage Message(int value) => new("k", Value.Of(value), Applied.Nothing);

        public QueueEntry Entry(QueueCommand command) =>
            new(Time, command)
            {
                Broker = 0,
                Incarnation = _incarnation,
                Number = ++_number,
            };

        public QueueEntry OfLeader(QueueCommand command) => new(Time, command);

        public void Restart(int life)
        {
            _incarnation = life;
            _number = 0;
        }

        public void Do(QueueCommand command) =>
            State.Apply(
                command is QueueCommand.Suspect or QueueCommand.Trust ? OfLeader(command) : Entry(command)
            );

        public void Put(params int[] values) =>
            Array.ForEach(values, value => Do(new QueueCommand.Enqueue(Message(value))));

        public void Settle(long subscriber, long tag, Settlement how) =>
            Do(new QueueCommand.Settle(subscriber, tag, how));

        public void OnEnqueued(HeldMessage message) { }

        public void OnRemoved(HeldMessage message) { }

        public void Assign(SubscriberId subscriber, long tag, HeldMessage message) =>
            _deliveries.Add($"{subscriber.Number}:{message.Message.Value}");

        public void Revoke(SubscriberId subscriber) { }

        public void SendCount(SubscriberId subscriber, long ready, long taken) { }

        public void DeadLetter(HeldMessage message, DeathReason reason) =>
            DeadLettered.Add(((int)message.Message.Value.AsNumber, reason));
    }
}
