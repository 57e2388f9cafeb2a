using CsCheck;
using Simulation.Components.Logs.Records;
using Simulation.Components.Producers;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Tests.Components.Logs;

namespace Simulation.Tests.Components.Producers;

public sealed class PartitionQueueTests
{
    [Fact]
    public void A_batch_waits_for_its_linger_unless_another_one_is_behind_it()
    {
        var queue = new PartitionQueue(0, 7, new ProducerOptions { Batch = new(100) });
        Add(queue, 0);
        Assert.Equal(SimTime.Zero + 5.Milliseconds, queue.Due);

        for (int value = 1; value < 20; value++)
        {
            Add(queue, value);
        }

        Assert.Equal(SimTime.Zero, queue.Due);
    }

    [Fact]
    public void A_batch_goes_along_with_others_before_its_linger_is_over_but_not_in_its_pause()
    {
        var queue = new PartitionQueue(0, 7, new ProducerOptions());
        Assert.False(queue.MayGoAlong(SimTime.Zero));
        Add(queue, 0);
        Assert.True(queue.MayGoAlong(SimTime.Zero));

        ProducerBatch sent = queue.Take();
        sent.NotBefore = SimTime.Zero + 100.Milliseconds;
        queue.PutBack(sent);

        Assert.False(queue.MayGoAlong(SimTime.Zero));
        Assert.True(queue.MayGoAlong(sent.NotBefore));
    }

    [Fact]
    public void What_is_sent_again_goes_before_what_came_later()
    {
        var queue = new PartitionQueue(0, 7, new ProducerOptions());
        ProducerBatch[] sent = [Send(queue, 0), Send(queue, 1), Send(queue, 2)];

        queue.PutBack(sent[2]);
        queue.PutBack(sent[0]);
        queue.Drop(sent[1]);

        Assert.Same(sent[0], queue.Take());
        Assert.Equal(SimTime.MaxValue, queue.Due);
    }

    /// <summary>Its answer may be late by more batches than a leader remembers.</summary>
    [Fact]
    public void What_came_before_a_batch_that_is_there_is_there_too()
    {
        var queue = new PartitionQueue(0, 7, new ProducerOptions());
        ProducerBatch[] sent = [Send(queue, 0), Send(queue, 1), Send(queue, 2)];

        queue.NoteThere(sent[1]);

        Assert.Equal([true, false, false], sent.Select(queue.IsThere));
    }

    /// <summary>
    /// A leader that loses some requests and some answers has each record of an idempotent producer once, and in its order.
    /// </summary>
    [Fact]
    public void A_leader_has_each_record_once_and_in_order_whatever_is_lost() =>
        Gen.Int[0, 5]
            .Array[1, 200]
            .Sample(steps =>
            {
                var queue = new PartitionQueue(0, 7, new ProducerOptions());
                PartitionLog log = Batches.Log();
                var states = new ProducerStates();
                var underWay = new Queue<ProducerBatch>();

                // One that it has never heard of may begin with any number.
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
                    else if (step <= 2 && underWay.Count < 5 && queue.Due != SimTime.MaxValue)
                    {
                        underWay.Enqueue(queue.Take());
                    }
                    else if (underWay.TryDequeue(out ProducerBatch? oldest))
                    {
                        SequenceCheck? answer = step == 3 ? null : Append(log, states, oldest.Content!);
                        if (step != 4 && IsThere(queue, oldest, answer))
                        {
                            queue.Drop(oldest);
                        }
                        else
                        {
                            oldest.MayHappen = true;
                            queue.PutBack(oldest);
                        }
                    }
                    else if (step == 5 && queue.Due != SimTime.MaxValue)
                    {
                        underWay.Enqueue(queue.Take());
                    }
                }

                return log
                    .Batches.SelectMany(batch => batch.Records)
                    .Select(record => (int)record.Value.AsNumber)
                    .SequenceEqual(Enumerable.Range(0, count));
            });

    private static SequenceCheck Append(PartitionLog log, ProducerStates states, RecordBatch batch)
    {
        SequenceCheck check = states.Check(batch, out _);
        if (check == SequenceCheck.Next)
        {
            states.Note(log.Lead(0, batch));
        }

        return check;
    }

    /// <summary>What a sender takes from an answer: a leader that remembers only the last few may miss what it has.</summary>
    private static bool IsThere(PartitionQueue queue, ProducerBatch batch, SequenceCheck? answer)
    {
        if (answer is SequenceCheck.Next or SequenceCheck.Repeated)
        {
            queue.NoteThere(batch);
            return true;
        }

        return answer == SequenceCheck.Gap && queue.IsThere(batch);
    }

    private static ProducerBatch Send(PartitionQueue queue, int value)
    {
        Add(queue, value);
        return queue.Take();
    }

    private static void Add(PartitionQueue queue, int value) =>
        queue.Add(new LogRecord("k", Value.Of(value), value), default, SimTime.Zero, out _);
}
