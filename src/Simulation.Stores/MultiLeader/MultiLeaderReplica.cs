using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Stores.AntiEntropy;

namespace Simulation.Stores.MultiLeader;

/// <summary>
/// A replica that serves reads and writes locally and resolves conflicts by last-writer-wins. It logs every
/// winning write to disk.
/// </summary>
internal sealed class MultiLeaderReplica(
    MultiLeaderOptions options,
    int index,
    IReadOnlyList<ProcessRef> peers,
    ShownWrites shown
) : AntiEntropyReplica(index, peers, options.AntiEntropyInterval, options.SyncInterval)
{
    private readonly LastWriterWins _registers = new();
    private readonly Queue<(long Ticket, ProcessRef Client, KvReply Reply)> _unsyncedReplies = new();
    private HybridClock _clock = null!;
    private StateLog<StampedWrite> _log = null!;

    /// <inheritdoc/>
    public override string Describe() => $"{_registers.Count} keys";

    /// <inheritdoc/>
    protected override void Recover()
    {
        _clock = new HybridClock(Address.Node.Index);
        _log = new StateLog<StampedWrite>(Disk, "writes", write => write.SizeBytes);
        foreach (StampedWrite write in _log.ReadUndamaged())
        {
            _clock.Observe(write.Stamp, Now);
            _registers.Merge(write);
        }

        shown.Replace(VisibleWriteOf, _registers.All.Select(write => write.Key));
    }

    /// <inheritdoc/>
    protected override void OnPeerMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case Replicate replicate:
                Merge(replicate.Writes);
                break;
            case Compare compare:
                SendDifferences(source, compare);
                break;
            case Differ differ:
                Reconcile(source, differ);
                break;
            default:
                throw new InvariantViolation(
                    $"a multi-leader replica received an unexpected message: {message}"
                );
        }
    }

    /// <inheritdoc/>
    protected override object CreateSummary() => new Compare(_registers.ToDigest());

    /// <inheritdoc/>
    protected override void SyncInBackground() => _log.SyncInBackground(_registers.Count, _registers.All);

    /// <inheritdoc/>
    protected override void OnSynced(long ticket)
    {
        while (
            _unsyncedReplies.TryPeek(out (long Ticket, ProcessRef Client, KvReply Reply) waiting)
            && waiting.Ticket <= ticket
        )
        {
            _unsyncedReplies.Dequeue();
            Acknowledge(waiting.Client, waiting.Reply);
        }
    }

    private int VisibleWriteOf(string key) => _registers.Find(key)?.Operation ?? Applied.Nothing;

    /// <inheritdoc/>
    protected override void Serve(ProcessRef client, KvRequest request)
    {
        StampedWrite? current = _registers.Find(request.Key);
        Value value = current?.Value ?? Value.Nil;
        if (!KvFunctions.IsOfRegister(request.Function))
        {
            Send(client, KvReply.Refused(request.Operation, KvReply.OnlyRegisters));
        }
        else if (request.Function == KvFunction.Read)
        {
            Send(client, ReadReply.Of(Address, request, value, current?.Operation));
        }
        else if (current?.Operation != request.Operation && IsMismatch(request, value))
        {
            Send(client, KvReply.Mismatch(request.Operation));
        }
        else
        {
            Write(client, request, isDuplicate: current?.Operation == request.Operation);
        }
    }

    private void Write(ProcessRef client, KvRequest request, bool isDuplicate)
    {
        if (!isDuplicate)
        {
            HybridStamp stamp =
                options.Stamp == StampClock.Hybrid
                    ? _clock.Stamp(Now)
                    : new HybridStamp(Now.Nanoseconds, 0, Address.Node.Index);
            var write = new StampedWrite(request.Key, request.Argument, request.Operation, stamp);
            shown.Conflicts.Receive(request, VisibleWriteOf(request.Key));
            bool hasWon = ApplyWrite(write, isAcceptance: true);

            // A hybrid clock is ahead of every write that the replica has seen.
            Invariant.That(hasWon || options.Stamp != StampClock.Hybrid);
            SendToPeers(new Replicate([write]));
        }

        KvReply reply = KvReply.Done(request.Operation).Answering(request);
        if (options.Sync == WriteSync.EachWrite)
        {
            _unsyncedReplies.Enqueue((_log.Sync(), client, reply));
        }
        else
        {
            Acknowledge(client, reply);
        }
    }

    private void Acknowledge(ProcessRef client, KvReply reply)
    {
        shown.Conflicts.Acknowledge(reply.Operation);
        Send(client, reply);
    }

    private int Merge(StampedWrite[] writes)
    {
        int count = 0;
        foreach (StampedWrite write in writes)
        {
            _clock.Observe(write.Stamp, Now);
            count += ApplyWrite(write, isAcceptance: false) ? 1 : 0;
        }

        return count;
    }

    private bool ApplyWrite(StampedWrite write, bool isAcceptance)
    {
        if (!_registers.Merge(write, shown.Conflicts, isAcceptance))
        {
            return false;
        }

        if (!isAcceptance)
        {
            Table?.Write(write.Key);
        }

        _log.Append(write);
        shown.Show(write.Key, write.Operation, isAcceptance);
        return true;
    }

    private void SendDifferences(ProcessRef peer, Compare compare)
    {
        int[] parts = [.. _registers.PartsThatDiffer(compare.Digest)];
        if (parts.Length > 0 && !IsCongested(peer))
        {
            StampedWrite[] writes = [.. parts.SelectMany(_registers.WritesOf)];
            Send(peer, new Differ(parts, writes));
        }
    }

    /// <summary>
    /// Merges a peer's writes and sends back the local writes that are newer or that the peer is missing.
    /// </summary>
    private void Reconcile(ProcessRef peer, Differ differ)
    {
        var theirs = new Dictionary<string, StampedWrite>(StringComparer.Ordinal);
        foreach (StampedWrite write in differ.Writes)
        {
            theirs[write.Key] = write;
        }

        StampedWrite[] newer =
        [
            .. differ
                .Parts.SelectMany(_registers.WritesOf)
                .Where(own => !theirs.TryGetValue(own.Key, out StampedWrite? their) || own.Beats(their)),
        ];
        int taken = Merge(differ.Writes);
        if (newer.Length > 0)
        {
            Send(peer, new Replicate(newer) { IsRepair = true });
        }

        if (taken + newer.Length > 0)
        {
            string detail = $"{taken} taken, {newer.Length} given";
            RecordRepair(MultiLeaderStore.Repaired, taken + newer.Length, detail);
        }
    }
}
