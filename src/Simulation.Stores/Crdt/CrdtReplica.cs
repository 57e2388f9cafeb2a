using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Stores.AntiEntropy;
using Simulation.Stores.MultiLeader;

namespace Simulation.Stores.Crdt;

/// <summary>
/// A replica that serves requests locally, broadcasts each changed state and periodically compares its state
/// with one peer. It acknowledges an update after syncing it.
/// </summary>
internal sealed class CrdtReplica(
    CrdtOptions options,
    int index,
    IReadOnlyList<ProcessRef> peers,
    CrdtTruth truth
) : AntiEntropyReplica(index, peers, options.AntiEntropyInterval, options.SyncInterval)
{
    private const long IncarnationsMax = 1L << 32;

    private readonly KeyStates _states = new();
    private readonly Queue<(long Ticket, ProcessRef Client, KvRequest Request)> _unsyncedUpdates = new();
    private readonly Dictionary<int, (long Sequence, bool IsSynced)> _lastUpdateByClient = [];
    private HybridClock _clock = null!;
    private StateLog<KeyState> _log = null!;
    private long _actorId;

    /// <inheritdoc/>
    public override string Describe() => $"{_states.Count} keys";

    /// <inheritdoc/>
    protected override void Recover()
    {
        // Each incarnation is a new actor, because the previous one may have broadcast updates that it never
        // synced.
        _actorId = ReplicaIndex * IncarnationsMax + Address.Incarnation;
        _clock = new HybridClock(Address.Node.Index);
        _log = new StateLog<KeyState>(Disk, "states", state => state.SizeBytes);
        foreach (KeyState kept in _log.ReadUndamaged())
        {
            Observe(kept.State);
            _states.Put(kept.Key, kept.State);
        }

        truth.OnStart(_states);
    }

    /// <inheritdoc/>
    protected override void OnPeerMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case Delta delta:
                Join(delta.States);
                break;
            case Compare compare:
                SendDifferences(source, compare);
                break;
            case Differ differ:
                Reconcile(source, differ);
                break;
            default:
                throw new InvariantViolation($"a CRDT replica received an unexpected message: {message}");
        }
    }

    /// <inheritdoc/>
    protected override object CreateSummary() => new Compare(_states.ToDigest());

    /// <inheritdoc/>
    protected override void SyncInBackground() => _log.SyncInBackground(_states.Count, _states.All);

    /// <inheritdoc/>
    protected override void OnSynced(long ticket)
    {
        while (
            _unsyncedUpdates.TryPeek(out (long Ticket, ProcessRef Client, KvRequest Request) waiting)
            && waiting.Ticket <= ticket
        )
        {
            _unsyncedUpdates.Dequeue();
            _lastUpdateByClient[waiting.Request.Client] = (waiting.Request.Sequence, true);
            truth.Acknowledge(waiting.Request.Operation);
            Send(waiting.Client, KvReply.Done(waiting.Request.Operation));
        }
    }

    /// <inheritdoc/>
    protected override void Serve(ProcessRef client, KvRequest request)
    {
        Lattice state = _states.Find(request.Key) ?? CrdtFunctions.CreateEmpty(options.Type);
        if (state is PnCounter counter && request is { Function: KvFunction.Read, NilMeansAbsent: true })
        {
            Value count = _states.Find(request.Key) is null ? Value.Nil : Value.Of(counter.Number);
            Send(client, KvReply.Done(request.Operation, count));
        }
        else if (!CrdtFunctions.Supports(options.Type, request.Function))
        {
            Send(client, KvReply.Refused(request.Operation, "the type has no such function"));
        }
        else if (KvFunctions.IsRead(request.Function))
        {
            Value value = CrdtFunctions.Read(options.Type, state);
            Send(
                client,
                state is LwwRegister register
                    ? ReadReply.Of(Address, request, value, register.Winner?.Operation)
                    : KvReply.Done(request.Operation, PreloadedData.Read(Address, request, value))
            );
        }
        else if (IsDuplicate(request))
        {
            if (_lastUpdateByClient[request.Client] == (request.Sequence, true))
            {
                Send(client, KvReply.Done(request.Operation));
            }
        }
        else if (
            request.Function == KvFunction.Cas
            && IsMismatch(request, CrdtFunctions.Read(options.Type, state))
        )
        {
            Send(client, KvReply.Mismatch(request.Operation));
        }
        else
        {
            Update(client, request, state);
        }
    }

    private bool IsDuplicate(KvRequest request) =>
        _lastUpdateByClient.TryGetValue(request.Client, out (long Sequence, bool IsSynced) latest)
        && latest.Sequence >= request.Sequence;

    private void Update(ProcessRef client, KvRequest request, Lattice state)
    {
        var changed = new KeyState(
            request.Key,
            CrdtFunctions.Update(state, request, _actorId, _clock.Stamp(Now))
        );
        truth.RecordUpdate(request, _actorId, state, changed.State);
        StoreState(changed, isOwn: true);
        _lastUpdateByClient[request.Client] = (request.Sequence, false);
        _unsyncedUpdates.Enqueue((_log.Sync(), client, request));
        SendToPeers(new Delta([changed]));
    }

    private bool StoreState(KeyState changed, bool isOwn)
    {
        if (!_states.Put(changed.Key, changed.State))
        {
            return false;
        }

        if (!isOwn)
        {
            Table?.Write(changed.Key);
        }

        _log.Append(changed);
        truth.ReportState(changed.Key, changed.State, isOwn);
        return true;
    }

    private int Join(KeyState[] states)
    {
        int count = 0;
        foreach (KeyState theirs in states)
        {
            Observe(theirs.State);
            Lattice? own = _states.Find(theirs.Key);
            KeyState joined =
                own is null || options.Planted == PlantedCrdtBug.ReplaceOnMerge
                    ? theirs
                    : theirs with
                    {
                        State = own.Join(theirs.State),
                    };
            truth.RecordJoin(own, theirs.State, joined.State);
            count += StoreState(joined, isOwn: false) ? 1 : 0;
        }

        return count;
    }

    private void Observe(Lattice state)
    {
        if (state is LwwRegister { Winner: { } winner })
        {
            _clock.Observe(winner.Stamp, Now);
        }
    }

    private void SendDifferences(ProcessRef peer, Compare compare)
    {
        int[] parts = [.. _states.DifferingBuckets(compare.Digest)];
        if (parts.Length > 0 && !IsCongested(peer))
        {
            KeyState[] states = [.. parts.SelectMany(_states.StatesInBucket)];
            Send(peer, new Differ(parts, states));
        }
    }

    /// <summary>Merges a peer's states and sends back the local states that still differ.</summary>
    private void Reconcile(ProcessRef peer, Differ differ)
    {
        var theirs = new Dictionary<string, ulong>(StringComparer.Ordinal);
        foreach (KeyState entry in differ.States)
        {
            theirs[entry.Key] = entry.State.Hash;
        }

        int taken = Join(differ.States);
        KeyState[] newer =
        [
            .. differ
                .Parts.SelectMany(_states.StatesInBucket)
                .Where(own => !theirs.TryGetValue(own.Key, out ulong hash) || own.State.Hash != hash),
        ];
        if (newer.Length > 0)
        {
            Send(peer, new Delta(newer) { IsRepair = true });
        }

        if (taken + newer.Length > 0)
        {
            string detail = $"{taken} taken, {newer.Length} given";
            RecordRepair(CrdtStore.Repaired, taken + newer.Length, detail);
        }
    }
}
