using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Logs;

/// <summary>
/// Handles produce requests on a leader: validates and appends batches, and responds once enough replicas
/// have them.
/// </summary>
internal sealed class ProduceHandler(LogBroker broker)
{
    /// <summary>The time without a fetch after which the report calls a follower silent.</summary>
    private static readonly SimDuration SilenceMin = 2.Seconds;

    private readonly LogMeters _meters = broker.Layout.Meters;

    /// <summary>Handles a produce request.</summary>
    public void Handle(ClientChannel channel, ProduceRequest request, SimTime now)
    {
        var reply = new WaitingReply(channel, request);
        for (int slot = 0; slot < request.Batches.Length; slot++)
        {
            PartitionBatch one = request.Batches[slot];
            Append(one.Partition, one.Batch, request.Acks, now, reply, slot);
        }
    }

    /// <summary>
    /// Appends a batch. The waiter is notified exactly once, immediately if the batch is rejected.
    /// </summary>
    public void Append(
        int partition,
        RecordBatch batch,
        ProducerAcks acks,
        SimTime now,
        ICommitWaiter waiter,
        int slot
    )
    {
        if (broker.FindReplica(partition) is not { Leadership: { } leadership } replica)
        {
            waiter.Done(slot, LogError.NotLeader, -1);
            return;
        }

        if (acks == ProducerAcks.All && leadership.IsUnderMinIsr)
        {
            RecordUnderMinIsr(partition, leadership.State.MinInSync);
            waiter.Done(slot, LogError.NotEnoughReplicas, -1);
            return;
        }

        long offset;
        long end;
        switch (replica.Producers.CheckSequence(batch, out long known, hasAll: replica.Log.StartOffset == 0))
        {
            case SequenceCheck.Gap:
            case SequenceCheck.Repeated
                when broker.Layout.Options.Planted == PlantedLogBug.DedupLastBatch
                    && replica.Producers.HasLaterBatch(batch):
                waiter.Done(slot, LogError.SequenceGap, -1);
                return;
            case SequenceCheck.Fenced:
                waiter.Done(slot, LogError.Fenced, -1);
                return;
            case SequenceCheck.Repeated:
                _meters.DuplicatesRefused.Add();
                offset = known;
                end = known + batch.OffsetCount;
                break;
            default:
                RecordBatch appended = replica.Append(batch, now);
                offset = appended.FirstOffset;
                end = appended.EndOffset;
                broker.OnAppended(replica);
                break;
        }

        Acknowledge(replica, acks, (offset, end), waiter, slot);
    }

    /// <summary>Records for the report that writes are waiting for a follower that no longer fetches.</summary>
    public void RecordStalls()
    {
        if (
            MechanismLog.In(broker.Address.World) is { } log
            && broker.Replicas.Any(replica =>
                replica.HasCommitWaiters && StallOf(replica) == SilentFollower.InSync
            )
        )
        {
            log.Add(broker.Address.GroupName, "silent-follower", Symptoms.Failures, count: 0)?.Text =
                "writes with acks=all waited for a follower whose fetches had stopped, while it was still in the ISR";
        }
    }

    /// <summary>Records for the report that a partition has stopped for a follower that is outside its ISR.</summary>
    public void RecordRejoinWait(PartitionReplica replica)
    {
        if (StallOf(replica) == SilentFollower.Rejoining)
        {
            MechanismLog
                .In(broker.Address.World)
                ?.Add(
                    broker.Address.GroupName,
                    "rejoining-follower",
                    Symptoms.Failures | Symptoms.LateRecovery | Symptoms.Metrics,
                    count: 0
                )
                ?.Text =
                    "a follower was unfenced before its fetches had resumed, so the high watermark waited for it "
                    + "again, which stopped consumers and writes with acks=all";
        }
    }

    /// <summary>Returns what stalls a partition of the topic. The internal partitions have no producers.</summary>
    private SilentFollower StallOf(PartitionReplica replica) =>
        replica.Partition < broker.Layout.PartitionCount
            ? replica.FindStall(broker.Time - SilenceMin)
            : SilentFollower.None;

    /// <summary>Notifies the waiter once enough replicas have the records in a range of offsets.</summary>
    private void Acknowledge(
        PartitionReplica replica,
        ProducerAcks acks,
        (long Offset, long End) range,
        ICommitWaiter waiter,
        int slot
    )
    {
        if (acks == ProducerAcks.All)
        {
            RecordIsrWait(replica);
            replica.AwaitCommit(range.End, range.Offset, waiter, slot);
            return;
        }

        replica.Leadership!.LastAckedAloneAt = broker.Address.World.Loop.Now;
        if (acks == ProducerAcks.One && replica.DurableEnd < range.End)
        {
            AcknowledgeAfterFlush(waiter, slot, range.Offset);
        }
        else
        {
            waiter.Done(slot, LogError.None, range.Offset);
        }
    }

    private void RecordIsrWait(PartitionReplica replica)
    {
        if (replica.Leadership is { InSyncCount: > 1 })
        {
            MechanismLog
                .Record(broker.Address, "acks-all", Symptoms.Difference)
                ?.Text = "a batch had to wait until each in-sync replica had it or had left the ISR";
        }
    }

    private void RecordUnderMinIsr(int partition, int minimum)
    {
        _meters.AppendsRefused.Add();
        MechanismLog
            .Record(broker.Address, "under-min-isr", Symptoms.Failures)
            ?.Text =
                $"the leader of partition {partition} refused a write with acks=all, because fewer than "
                + $"min.insync.replicas={minimum} replicas were in sync";
    }

    private void AcknowledgeAfterFlush(ICommitWaiter waiter, int slot, long offset) =>
        broker.Flusher.AfterPendingFlush(() => waiter.Done(slot, LogError.None, offset));

    /// <summary>Sends the produce response once every batch has a result.</summary>
    private sealed class WaitingReply(ClientChannel channel, ProduceRequest request) : ICommitWaiter
    {
        private readonly ProduceResult[] _results = new ProduceResult[request.Batches.Length];
        private int _pendingBatchCount = request.Batches.Length;

        public void Done(int slot, LogError error, long offset)
        {
            _results[slot] = new ProduceResult(error, offset);
            _pendingBatchCount--;
            if (request.Acks == ProducerAcks.None && error != LogError.None)
            {
                channel.Close();
            }
            else if (_pendingBatchCount == 0)
            {
                channel.Respond(
                    request.Acks == ProducerAcks.None ? null : new ProduceReply(request.Number, _results)
                );
            }
        }
    }
}
