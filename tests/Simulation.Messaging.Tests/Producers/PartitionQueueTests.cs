using CsCheck;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Records;
using Simulation.Messaging.Producers;
using Simulation.Messaging.Tests.Logs;

namespace Simulation.Messaging.Tests.Producers;

public sealed class PartitionQueueTests
{
    [Fact]
    public void Batch_waits_for_linger_unless_another_batch_is_queued_behind_it()
    {
        var queue = new PartitionQueue(0, 7, new ProducerOptions { Batch = new(100) });
        Add(queue, 0);
        Assert.Equal(SimTime.Zero + 5.Milliseconds, queue.NextSendAt);

        for (int value = 1; value < 20; value++)
        {
            Add(queue, value);
        }

        Assert.Equal(SimTime.Zero, queue.NextSendAt);
    }

    [Fact]
    public void Batch_may_join_a_request_during_linger_but_not_during_backoff()
    {
        var queue = new PartitionQueue(0, 7, new ProducerOptions());
        Assert.False(queue.CanPiggyback(SimTime.Zero));
        Add(queue, 0);
        Assert.True(queue.CanPiggyback(SimTime.Zero));

        ProducerBatch sent = queue.Take();
        sent.NotBefore = SimTime.Zero + 100.Milliseconds;
        queue.Requeue(sent);

        Assert.False(queue.CanPiggyback(SimTime.Zero));
        Assert.True(queue.CanPiggyback(sent.NotBefore));
    }

    [Fact]
    public void Retried_batch_is_sent_before_later_batches()
    {
        var queue = new PartitionQueue(0, 7, new ProducerOptions());
        ProducerBatch[] sent = [Send(queue, 0), Send(queue, 1), Send(queue, 2)];

        queue.Requeue(sent[2]);
        queue.Requeue(sent[0]);
        queue.Drop(sent[1]);

        Assert.Same(sent[0], queue.Take());
        Assert.Equal(SimTime.MaxValue, queue.NextSendAt);
    }

    /// <summary>A response can be delayed by more batches than the leader keeps for deduplication.</summary>
    [Fact]
    public void Acknowledged_batch_implies_that_earlier_batches_were_appended()
    {
        var queue = new PartitionQueue(0, 7, new ProducerOptions());
        ProducerBatch[] sent = [Send(queue, 0), Send(queue, 1), Send(queue, 2)];

        queue.RecordAck(sent[1]);

        Assert.Equal([true, false, false], sent.Select(queue.IsImplicitlyAcked));
    }

    /// <summary>An idempotent producer must tolerate lost requests and lost responses.</summary>
    [Fact]
    public void Leader_appends_each_record_once_and_in_order_despite_message_loss() =>
        Gen.Int[0, 5]
            .Array[1, 200]
            .Sample(steps =>
            {
                var queue = new PartitionQueue(0, 7, new ProducerOptions());
                PartitionLog log = Batches.Log();
                var states = new ProducerStates();
                var inFlight = new Queue<ProducerBatch>();

                // An unknown producer may start at any sequence number, so append its first batch up front.
                int count = 1;
                ProducerBatch first = Send(queue, 0);
                Append(log, states, first.Content!);
                queue.Drop(first);
                foreach (int step in steps.Concat(Enumerable.Repeat(5, 2_000)))
                {
                    if (step == 0)
                    {
                        Add(queue, count++);
                    }
                    else if (step <= 2 && inFlight.Count < 5 && queue.NextSendAt != SimTime.MaxValue)
                    {
                        inFlight.Enqueue(queue.Take());
                    }
                    else if (inFlight.TryDequeue(out ProducerBatch? oldest))
                    {
                        SequenceCheck? answer = step == 3 ? null : Append(log, states, oldest.Content!);
                        if (step != 4 && IsAppended(queue, oldest, answer))
                        {
                            queue.Drop(oldest);
                        }
                        else
                        {
                            oldest.MayBeAppended = true;
                            queue.Requeue(oldest);
                        }
                    }
                    else if (step == 5 && queue.NextSendAt != SimTime.MaxValue)
                    {
                        inFlight.Enqueue(queue.Take());
                    }
                }

                return log
                    .Batches.SelectMany(batch => batch.Records)
                    .Select(record => (int)record.Value.AsNumber)
                    .SequenceEqual(Enumerable.Range(0, count));
            });

    private static SequenceCheck Append(PartitionLog log, ProducerStates states, RecordBatch batch)
    {
        SequenceCheck check = states.CheckSequence(batch, out _);
        if (check == SequenceCheck.Next)
        {
            states.Record(log.AppendAsLeader(0, batch));
        }

        return check;
    }

    /// <summary>
    /// Returns whether the response shows that the batch was appended. The leader remembers only recent
    /// batches, so it may report a gap for an older duplicate.
    /// </summary>
    private static bool IsAppended(PartitionQueue queue, ProducerBatch batch, SequenceCheck? answer)
    {
        if (answer is SequenceCheck.Next or SequenceCheck.Repeated)
        {
            queue.RecordAck(batch);
            return true;
        }

        return answer == SequenceCheck.Gap && queue.IsImplicitlyAcked(batch);
    }

    private static ProducerBatch Send(PartitionQueue queue, int value)
    {
        Add(queue, value);
        return queue.Take();
    }

    private static void Add(PartitionQueue queue, int value) =>
        queue.Add(new LogRecord("k", Value.Of(value), value), default, SimTime.Zero, out _);
}
