using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Stores.AntiEntropy;
using Simulation.Stores.MultiLeader;

namespace Simulation.Stores.Causal;

/// <summary>
/// A replica that serves reads and writes locally once it has caught up with the client's session. It
/// broadcasts its writes immediately and periodically sends its version vector to one peer.
/// </summary>
internal sealed class CausalReplica(
    CausalOptions options,
    int index,
    IReadOnlyList<ProcessRef> peers,
    ShownWrites shown
) : AntiEntropyReplica(index, peers, options.AntiEntropyInterval, options.SyncInterval)
{
    private const int BatchMax = 256;

    private readonly LastWriterWins _registers = new();
    private readonly WriteLogs _logs = new(
        peers.Count,
        checksDependencies: options.Planted != PlantedCausalBug.SkipDependencies
    );
    private readonly SessionPolicy _sessionPolicy = new(peers.Count, options.Guarantees);
    private readonly List<(ProcessRef Client, KvRequest Request)> _waitingRequests = [];
    private readonly Queue<UnsyncedWrite> _unsyncedWrites = new();
    private readonly Dictionary<int, (long Sequence, KvReply? Reply)> _lastWriteByClient = [];
    private HybridStamp _latestVisibleStamp;
    private WriteJournal _journal = null!;
    private long _localWriteCount;
    private EarlierWrites? _earlierWrites;

    /// <inheritdoc/>
    public override string Describe() =>
        $"visible {_logs.Visible}, {_logs.EarlyCount} too early, {_waitingRequests.Count} clients wait";

    /// <inheritdoc/>
    protected override void Recover()
    {
        _journal = new WriteJournal(Disk, ReplicaIndex, Peers.Count);
        _journal.Recover(_registers, _logs);
        _localWriteCount = _logs.Visible[ReplicaIndex];
        _earlierWrites = Address.Node.WasWiped && Peers.Count > 1 ? new(Address, Peers.Count - 1) : null;
        foreach (StampedWrite write in _registers.All)
        {
            UpdateLatestVisible(write.Stamp);
        }

        shown.Replace(VisibleWriteOf, _registers.All.Select(write => write.Key));
    }

    /// <inheritdoc/>
    protected override void OnPeerMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case Propagate propagate:
                Receive(propagate.Writes);
                break;
            case Summary summary:
                SendMissingWrites(source, summary);
                _earlierWrites?.Report(source, summary.Visible[ReplicaIndex]);
                ServeWaiting();
                break;
            case BaseImage image:
                Install(image);
                break;
            default:
                throw new InvariantViolation($"a causal replica received an unexpected message: {message}");
        }
    }

    /// <inheritdoc/>
    protected override object CreateSummary()
    {
        _earlierWrites?.OnInterval();
        ServeWaiting();
        _journal.Compact(_logs);
        return new Summary(_logs.Visible, _journal.DurableVector);
    }

    /// <inheritdoc/>
    protected override void SyncInBackground() => _journal.SyncInBackground();

    /// <inheritdoc/>
    protected override void OnSynced(long ticket)
    {
        while (_unsyncedWrites.TryPeek(out UnsyncedWrite own) && own.Ticket <= ticket)
        {
            _unsyncedWrites.Dequeue();
            Publish(own);
        }

        _journal.OnSynced(ticket);
        ServeWaiting();
    }

    private int VisibleWriteOf(string key) => _registers.Find(key)?.Operation ?? Applied.Nothing;

    /// <inheritdoc/>
    protected override void Serve(ProcessRef client, KvRequest request)
    {
        if (!KvFunctions.IsOfRegister(request.Function))
        {
            Send(client, KvReply.Refused(request.Operation, KvReply.OnlyRegisters));
        }
        else if (!TryServe(client, request))
        {
            _waitingRequests.Add((client, request));
        }
    }

    /// <summary>
    /// Serves a request. Returns false if a write that the session depends on is not yet visible here.
    /// </summary>
    private bool TryServe(ProcessRef client, KvRequest request)
    {
        var token = request.Token as VectorToken;
        bool isRead = request.Function == KvFunction.Read;
        VersionVector neededWrites = isRead
            ? _sessionPolicy.BeforeRead(token)
            : _sessionPolicy.BeforeWrite(token);
        bool mayWrite = _earlierWrites?.AreAmong(_logs.Visible[ReplicaIndex]) != false;
        if (!_logs.Visible.Covers(neededWrites) || !(isRead || mayWrite))
        {
            return false;
        }

        if (isRead)
        {
            StampedWrite? current = _registers.Find(request.Key);
            Send(
                client,
                ReadReply.Of(
                    Address,
                    request,
                    current?.Value ?? Value.Nil,
                    current?.Operation,
                    TokenForReply(TokenAfterRead(token))
                )
            );
        }
        else
        {
            Write(client, request, token, neededWrites);
        }

        return true;
    }

    private void Write(ProcessRef client, KvRequest request, VectorToken? token, VersionVector neededWrites)
    {
        if (
            _lastWriteByClient.TryGetValue(request.Client, out (long Sequence, KvReply? Reply) latest)
            && latest.Sequence >= request.Sequence
        )
        {
            if (latest.Sequence == request.Sequence && latest.Reply is { } known)
            {
                Send(client, known with { Operation = request.Operation });
            }

            return;
        }

        StampedWrite? current = _registers.Find(request.Key);
        if (IsMismatch(request, current?.Value ?? Value.Nil))
        {
            Send(client, KvReply.Mismatch(request.Operation, TokenForReply(TokenAfterRead(token))));
            return;
        }

        shown.Conflicts.Receive(request, current?.Operation);
        HybridStamp stamp = CreateStamp(request, token, current);
        if (request.Function == KvFunction.Cas)
        {
            // A compare-and-set reads the value that it replaces, so it depends on that write.
            token = TokenAfterRead(token);
            neededWrites = _sessionPolicy.BeforeWrite(token);
        }

        _localWriteCount = Math.Max(_localWriteCount, _logs.Visible[ReplicaIndex]);
        var write = new LoggedWrite(
            ReplicaIndex,
            ++_localWriteCount,
            neededWrites,
            new StampedWrite(request.Key, request.Argument, request.Operation, stamp)
        );
        _lastWriteByClient[request.Client] = (request.Sequence, null);
        KvReply reply = KvReply.Done(
            request.Operation,
            token: TokenForReply(_sessionPolicy.AfterWrite(token, ReplicaIndex, write.Count, stamp))
        );
        StampedWrite? before = LatestWriteOf(request.Key);
        long ticket = _journal.Write(write);
        _unsyncedWrites.Enqueue(
            new UnsyncedWrite(ticket, write, before, client, request.Client, request.Sequence, reply)
        );
    }

    private VectorToken TokenAfterRead(VectorToken? token) =>
        _sessionPolicy.AfterRead(token, _logs.Visible, _latestVisibleStamp);

    /// <summary>
    /// Returns the timestamp that orders a write among concurrent writes. It is derived from the client's
    /// request, so a retry at another replica gets the same timestamp and does not count as a later write.
    /// </summary>
    /// <remarks>
    /// Source: Ladin et al. 1992, section 3. The client's front end identifies each update, and a replica
    /// that receives it twice applies it once.
    /// </remarks>
    private HybridStamp CreateStamp(KvRequest request, VectorToken? token, StampedWrite? current)
    {
        HybridStamp seen = token?.Latest ?? default;
        if (request.Function == KvFunction.Cas && current?.Stamp.CompareTo(seen) > 0)
        {
            seen = current.Stamp;
        }

        long issuedAt = (request.AskedAt ?? Now).Nanoseconds;
        return issuedAt > seen.Nanoseconds
            ? new HybridStamp(issuedAt, 0, request.Client)
            : new HybridStamp(seen.Nanoseconds, seen.Count + 1, request.Client);
    }

    private void UpdateLatestVisible(HybridStamp stamp)
    {
        if (stamp.CompareTo(_latestVisibleStamp) > 0)
        {
            _latestVisibleStamp = stamp;
        }
    }

    /// <summary>
    /// Returns the latest local write of a key, whether it is visible or still being synced.
    /// </summary>
    private StampedWrite? LatestWriteOf(string key)
    {
        StampedWrite? latest = _registers.Find(key);
        foreach (UnsyncedWrite own in _unsyncedWrites)
        {
            StampedWrite write = own.Write.Write;
            if (write.Key == key && (latest is null || write.Stamp.CompareTo(latest.Stamp) > 0))
            {
                latest = write;
            }
        }

        return latest;
    }

    private SessionToken? TokenForReply(VectorToken token) =>
        options.Planted == PlantedCausalBug.DropToken ? null : token;

    /// <summary>Makes a synced local write visible, broadcasts it and replies to the client.</summary>
    private void Publish(UnsyncedWrite own)
    {
        _logs.Receive(own.Write);
        ApplyReadyWrites(own);
        SendToPeers(new Propagate([own.Write]));
        _lastWriteByClient[own.Number] = (own.Sequence, own.Reply);
        shown.Conflicts.Acknowledge(own.Reply.Operation);
        Send(own.Client, own.Reply);
    }

    private void Receive(LoggedWrite[] writes)
    {
        foreach (LoggedWrite write in writes)
        {
            _logs.Receive(write);
        }

        ApplyReadyWrites(own: null);
        ServeWaiting();
    }

    /// <summary>Merges a peer's image, which replaces writes that no log has any more.</summary>
    private void Install(BaseImage image)
    {
        foreach (StampedWrite write in image.Winners)
        {
            UpdateLatestVisible(write.Stamp);
            if (_registers.Merge(write))
            {
                shown.Show(write.Key, write.Operation, isAcceptance: false);
            }
        }

        _logs.SkipTo(image.Applied);
        _journal.Install(CreateImage());
        Receive([]);
    }

    private BaseImage CreateImage() => new(_logs.Visible, [.. _registers.All]);

    /// <summary>Applies all writes whose dependencies are now visible.</summary>
    private void ApplyReadyWrites(UnsyncedWrite? own)
    {
        while (_logs.TryTakeNext(out LoggedWrite logged))
        {
            StampedWrite write = logged.Write;

            // A peer can return this replica's own writes, after it has lost them.
            if (logged.Origin != ReplicaIndex || logged.Count > _localWriteCount)
            {
                _journal.Append(logged);
                Table?.Write(write.Key);
            }

            UpdateLatestVisible(write.Stamp);
            bool isAcceptance = ReferenceEquals(own?.Write, logged);
            if (_registers.Merge(write, shown.Conflicts, isAcceptance))
            {
                int followed = own?.Latest?.Operation ?? Applied.Nothing;
                shown.Show(write.Key, write.Operation, isAcceptance, isAcceptance ? followed : null);
            }
            else if (isAcceptance && own?.Latest is { } latest && latest.Beats(write))
            {
                // The client issued this write before another write that arrived here first.
                shown.Precede(write.Key, write.Operation, latest.Operation);
            }
        }
    }

    private void ServeWaiting()
    {
        if (_waitingRequests.Count > 0)
        {
            _waitingRequests.RemoveAll(entry => TryServe(entry.Client, entry.Request));
        }
    }

    private void SendMissingWrites(ProcessRef peer, Summary summary)
    {
        _journal.SetPeerDurable(peer.Index - Peers[0].Index, summary.Durable);
        if (IsCongested(peer))
        {
            return;
        }

        // A peer that has never restarted has lost nothing, so its summary is merely an old one.
        if (peer.Incarnation > 1 && _logs.HasTrimmedPast(summary.Visible))
        {
            BaseImage image = CreateImage();
            RecordRepair(CausalStore.Repaired, image.Winners.Length, $"{image.Winners.Length} given");
            Send(peer, image);
        }
        else if (_logs.MissingFrom(summary.Visible, BatchMax) is [_, ..] missing)
        {
            RecordRepair(CausalStore.Repaired, missing.Length, $"{missing.Length} given");
            Send(peer, new Propagate(missing) { IsRepair = true });
        }
    }

    /// <summary>
    /// A local write that is being synced. <c>Latest</c> is the key's latest write at the time it arrived.
    /// </summary>
    private readonly record struct UnsyncedWrite(
        long Ticket,
        LoggedWrite Write,
        StampedWrite? Latest,
        ProcessRef Client,
        int Number,
        long Sequence,
        KvReply Reply
    ) { }
}
