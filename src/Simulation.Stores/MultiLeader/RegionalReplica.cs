using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.MultiLeader;

/// <summary>
/// A replica of one region's Raft group in a multi-leader store. The log orders the region's own writes and the batches
/// from other regions. A write from another region takes effect only if it has the key's latest timestamp.
/// </summary>
internal sealed class RegionalReplica : RaftReplica
{
    private readonly ReplicaTruth _truth;
    private readonly RegionStream _stream;
    private readonly ConflictRecorder _conflicts;
    private LastWriterWins _winners = new();

    public RegionalReplica(
        int place,
        RaftGroup group,
        RaftOptions options,
        ReplicaTruth truth,
        RegionStream stream,
        ConflictRecorder conflicts
    )
        : base(place, group, options, truth) => (_truth, _stream, _conflicts) = (truth, stream, conflicts);

    /// <inheritdoc/>
    protected override void OnRequest(ProcessRef source, object message)
    {
        switch (message)
        {
            case RegionBatch batch when Core.IsLeader && Core.Leadership.Transfer.Target == HardState.None:
                Propose(batch);
                break;
            case RegionBatch batch when ReferenceEquals(source, batch.Sender) && Leader is { } leader:
                Send(leader, batch);
                break;
            case RegionBatch:
                // The sender repeats the batch.
                break;
            case RegionReceipt receipt:
                _stream.Handle(source, receipt);
                break;
            default:
                base.OnRequest(source, message);
                break;
        }
    }

    /// <inheritdoc/>
    protected override void OnHeartbeat()
    {
        base.OnHeartbeat();
        _stream.Send(this);
    }

    /// <inheritdoc/>
    protected override ISized CommandFor(KvRequest request) =>
        new OwnWrite(
            request,
            new HybridStamp(Now.Nanoseconds, 0, Address.Node.Index),
            World.Loop.Now,
            _stream.Delivered
        );

    /// <inheritdoc/>
    protected override void Apply(ISized command, long term)
    {
        if (command is RegionBatch batch)
        {
            Merge(batch, term);
            return;
        }

        (KvRequest request, HybridStamp stamp, SimTime acceptedAt, long delivered) = (OwnWrite)command;
        bool isNew = StateMachine.IsNew(request);
        base.Apply(request, term);
        _stream.Trim(delivered);
        StampedWrite? previous = _winners.Find(request.Key);
        if (
            Records.IsTerm(request.Key)
            || StateMachine.LastWriteOf(request.Key) != request.Operation
            || !isNew
        )
        {
            return;
        }

        // The write has replaced the previous one here, so it must do so everywhere, even if this clock is behind.
        if (previous?.Stamp is { } earlier && earlier.CompareTo(stamp) >= 0)
        {
            stamp = earlier with { Count = earlier.Count + 1, Node = stamp.Node };
        }

        var write = new StampedWrite(request.Key, StateMachine.Read(request.Key), request.Operation, stamp);
        _conflicts.Receive(request, previous?.Operation);
        _winners.Merge(write, _conflicts, isServing: true);
        _stream.Append(new StreamEntry(write, acceptedAt));
        if (IsLeading && term == Term)
        {
            _conflicts.Acknowledge(request.Operation);
        }
    }

    /// <inheritdoc/>
    protected override ISized TakeSnapshot() =>
        new Snapshot(base.TakeSnapshot(), [.. _winners.All], _stream.Start, [.. _stream.Entries]);

    /// <inheritdoc/>
    protected override void Restore(ISized? state)
    {
        var snapshot = (Snapshot?)state;
        base.Restore(snapshot?.Values);
        _stream.Restore(snapshot?.StreamStart ?? 0, snapshot?.Stream ?? []);
        _winners = new LastWriterWins();
        foreach (StampedWrite write in snapshot?.Winners ?? [])
        {
            _winners.Merge(write);
        }
    }

    private void Merge(RegionBatch batch, long term)
    {
        foreach (StampedWrite write in batch.Writes)
        {
            if (_winners.Merge(write, _conflicts, isServing: false))
            {
                var register = new Register(write.Key, write.Value, write.Operation);
                _truth.OnReplicated(register, StateMachine.PutReplicated(register));
            }
        }

        if (IsLeading && term == Term)
        {
            Send(batch.Sender, batch.Receipt);
        }
    }

    /// <summary>A client's write, with the position up to which the replicas may discard the stream.</summary>
    private sealed record OwnWrite(KvRequest Request, HybridStamp Stamp, SimTime AcceptedAt, long Delivered)
        : ISized,
            ICarriesOperations
    {
        public long PayloadBytes => Payload.Mark + Request.PayloadBytes;

        void ICarriesOperations.Count(OperationCounter counter) => counter.AddWrites(1);
    }

    private sealed record Snapshot(
        ISized Values,
        StampedWrite[] Winners,
        long StreamStart,
        StreamEntry[] Stream
    ) : ISized
    {
        public long PayloadBytes => Values.PayloadBytes + Stream.Sum(entry => entry.Write.SizeBytes);
    }
}
