using System.Globalization;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Configuration;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Chain;

/// <summary>
/// A chain replica, which receives updates from its predecessor, syncs them and forwards them.
/// </summary>
internal sealed class ChainReplica(
    ChainOptions options,
    bool isCraq,
    int index,
    IReadOnlyList<ProcessRef> peers,
    NamedRegisters registers,
    ReplicaTruth truth
) : TableReplica, IExecutesOperations
{
    private readonly List<(ProcessRef Client, KvRequest Request)> _delayedRequests = [];
    private ChainLog _log = null!;
    private ChainMembership _membership = null!;
    private SuccessorLink _successorLink = null!;
    private VersionQueries _versionQueries = null!;
    private ProcessTimer _tickTimer = null!;

    private long Epoch => _membership.Chain.Epoch;

    /// <summary>The head replies to the mover, because it is the last member to apply a step.</summary>
    private MoveEndpoint Moves =>
        field ??= new(
            this,
            () => _membership is { IsHead: true, HasLease: true } && _log.IsComplete ? Epoch : null,
            step =>
                _log.Append(new ChainEntry(_log.LastSequence + 1, new ChainMove(step).ToRequest(), Address)),
            _log.StateMachine.Export
        );

    /// <inheritdoc/>
    public override string Describe() =>
        $"{_membership.Chain}, last {_log.LastSequence} durable "
        + $"{_log.DurableSequence} committed {_log.CommittedSequence}"
        + (_membership.HasLease ? "" : ", no lease");

    bool IExecutesOperations.Redirects(KvRequest request) => !CanServe(request);

    /// <inheritdoc/>
    protected override void OnSalvage() => Commit(_log.LastSequence, isTail: false);

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _log = new ChainLog(Disk);
        if (_log.DamagedCount > 0)
        {
            Announce(RaftStore.DamageFound, _log.DamagedCount.ToString(CultureInfo.InvariantCulture));
        }

        _membership = new ChainMembership(
            this,
            options,
            index,
            peers.Count,
            registers.Connect(index, Address, (target, message) => Send(target, message)),
            _log,
            OnConfigurationChanged,
            CommitAsTail
        );
        _successorLink = new SuccessorLink(this, options, peers, _membership, _log);
        _versionQueries = new VersionQueries(SendToPeer, _membership);
        truth.SwitchTo(_log.StateMachine);
        TakeRole(ChainStore.ReplicaRole);
        _tickTimer = CreateTimer("heartbeat", Tick);
        _tickTimer.Set(options.HeartbeatInterval);
        _membership.RefreshConfiguration();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case KvRequest request when Table is { } table && CanServe(request):
                table.Serve(source, request, Serve);
                break;
            case KvRequest request:
                Serve(source, request);
                break;
            case MoveMessage move:
                Moves.Handle(source, move);
                break;
            case KvReply reply:
                _membership.OnMasterReply(reply);
                break;
            case ChainMessage fromPeer:
                OnPeerMessage(source.Index - peers[0].Index, fromPeer);
                break;
            default:
                throw new InvariantViolation($"a chain replica received an unexpected message: {message}");
        }
    }

    /// <inheritdoc/>
    protected override void OnSynced(long ticket)
    {
        _log.OnSynced(ticket);
        _successorLink.ForwardUpdates();
        CommitAsTail();
        Acknowledge();
    }

    private void Tick()
    {
        _membership.Maintain();
        if (_membership is { HasConfiguration: true, IsMember: true } && !_log.IsDamaged)
        {
            if (_membership.Successor is { } successor)
            {
                SendToPeer(successor, new ChainMessage.Ping(Epoch));
                _successorLink.ConnectOrResend();
            }

            Acknowledge();
            _versionQueries.Resend();
            if (Disk.MayCompact)
            {
                _log.Compact(options.SnapshotAfter);
            }
        }

        _tickTimer.Set(options.HeartbeatInterval);
    }

    private void OnPeerMessage(int source, ChainMessage message)
    {
        _membership.OnPeerMessage(source, message.Epoch);
        if (!_membership.HasConfiguration || message.Epoch != Epoch || _log.IsDamaged)
        {
            return;
        }

        switch (message)
        {
            case ChainMessage.Ping:
                break;
            case ChainMessage.Connect when source == _membership.Predecessor:
                SendToPeer(
                    source,
                    new ChainMessage.Connected(Epoch, _log.HasState ? _log.LastSequence : null)
                );
                break;
            case ChainMessage.Connected connected when source == _membership.Successor:
                _successorLink.OnConnected(connected);
                break;
            case ChainMessage.Install install when source == _membership.Predecessor:
                Install(install.Snapshot, install.UpTo);
                break;
            case ChainMessage.Forward forward when source == _membership.Predecessor:
                _log.Receive(forward.Entries);
                break;
            case ChainMessage.Acknowledge acknowledge when source == _membership.Successor:
                OnAcknowledged(acknowledge);
                break;
            case ChainMessage.VersionQuery query when _membership.IsTail:
                _versionQueries.EnqueueQuery(source, query);
                CommitAsTail();
                break;
            case ChainMessage.VersionAnswer answer:
                OnVersionReply(answer);
                break;
            default:
                throw new InvariantViolation("replicas in the same epoch must agree on the chain order");
        }
    }

    private bool CanServe(KvRequest request) =>
        KvFunctions.IsRead(request.Function)
            ? _membership.IsTail || (isCraq && _membership.IsMember && _log.HasState)
            : _membership.IsHead;

    private void Serve(ProcessRef client, KvRequest request)
    {
        bool isRead = KvFunctions.IsRead(request.Function);
        if (!CanServe(request))
        {
            int target = isRead ? _membership.Chain.Tail : _membership.Chain.Head;
            Redirect(client, request, peers[target]);
        }
        else if (!_membership.HasLease || !_log.IsComplete)
        {
            Redirect(client, request, null);
        }
        else if (!isRead)
        {
            Update(client, request);
        }
        else if (_membership is { IsTail: true, IsActive: false })
        {
            _delayedRequests.Add((client, request));
        }
        else if (_membership.IsTail || !_log.IsDirty(request.Key))
        {
            ReplyToRead(client, request);
        }
        else
        {
            _versionQueries.StartQuery(client, request);
        }
    }

    /// <summary>
    /// Redirects a request. With CRAQ every member serves reads, so clients must not stay with the tail.
    /// </summary>
    private void Redirect(ProcessRef client, KvRequest request, ProcessRef? target) =>
        Send(
            client,
            isCraq && KvFunctions.IsRead(request.Function)
                ? KvReply.RedirectOnce(request.Operation, target)
                : KvReply.Redirect(request.Operation, target)
        );

    private void Update(ProcessRef client, KvRequest request)
    {
        if (KeyRules.Generic.RefusalOf(request) is { } refusal)
        {
            Send(client, KvReply.Refused(request.Operation, refusal));
        }
        else if (
            !request.ReplacesEarlierTries
            && _log.StateMachine.RecordedResultOf(request) is { Status: not null } known
        )
        {
            Send(client, known.ToReply(request));
        }
        else if (ReceivedRetries.NeedsOwnReply(client, request) || !_log.IsPending(request))
        {
            _log.Append(
                new ChainEntry(_log.LastSequence + 1, KeyRules.Generic.Stamp(request, Address, Now), client)
            );
        }
    }

    /// <summary>
    /// Completes a CRAQ read. This replica has every committed update, because updates pass it before the
    /// tail.
    /// </summary>
    private void OnVersionReply(ChainMessage.VersionAnswer answer)
    {
        if (!_versionQueries.TryTake(answer, out (ProcessRef Client, KvRequest Request) read))
        {
            return;
        }

        Commit(answer.Committed, isTail: false);
        if (_membership.HasLease)
        {
            ReplyToRead(read.Client, read.Request);
        }
        else
        {
            Redirect(read.Client, read.Request, null);
        }
    }

    /// <summary>Serves the reads that were waiting for the tail to become active.</summary>
    private void ServeDelayed()
    {
        if (_delayedRequests.Count > 0)
        {
            (ProcessRef Client, KvRequest Request)[] delayed = [.. _delayedRequests];
            _delayedRequests.Clear();
            ServeAll(delayed);
        }
    }

    private void ServeAll(IReadOnlyList<(ProcessRef Client, KvRequest Request)> waiting)
    {
        foreach ((ProcessRef client, KvRequest request) in waiting)
        {
            Serve(client, request);
        }
    }

    private void ReplyToRead(ProcessRef client, KvRequest request) =>
        Send(client, _log.StateMachine.ReplyToRead(Address, request));

    /// <summary>
    /// Handles a new configuration by reconnecting to the successor and retrying pending reads.
    /// </summary>
    private void OnConfigurationChanged()
    {
        ChainConfiguration chain = _membership.Chain;
        _successorLink.Reset();
        _log.DropOutOfOrder();
        if (chain.Find(index) is { } member && member.Joined != _log.JoinEpoch)
        {
            Register[] before = [.. _log.StateMachine.Registers];
            if (_log.IsDamaged)
            {
                Announce(RaftStore.DamageRepaired);
            }

            _log.DiscardState(member.Joined);
            truth.OnReplaced(before, _log.StateMachine);
        }

        TakeRole(
            !_membership.IsMember ? ""
            : _membership.IsTail ? ChainStore.TailRole
            : _membership.IsHead ? ChainStore.HeadRole
            : ChainStore.ReplicaRole
        );
        if (_membership.IsHead && chain.Epoch > 0)
        {
            Announce(ChainStore.Reconfigured, chain.ToString());
        }

        _successorLink.ConnectOrResend();
        ServeAll(_versionQueries.TakeAll());
        ServeDelayed();
        CommitAsTail();
        Acknowledge();
    }

    private void Install(RaftSnapshot snapshot, long upTo)
    {
        if (_log.HasState && _log.LastSequence >= snapshot.Last.Index)
        {
            return;
        }

        Register[] before = [.. _log.StateMachine.Registers];
        _log.Install(snapshot, upTo);
        truth.OnReplaced(before, _log.StateMachine);
        Announce(ChainStore.StateInstalled, $"{snapshot.Last.Index} updates");
    }

    /// <summary>Reports the durable and committed positions to the predecessor.</summary>
    private void Acknowledge()
    {
        if (_membership.Predecessor is { } predecessor)
        {
            SendToPeer(
                predecessor,
                new ChainMessage.Acknowledge(
                    Epoch,
                    _log.HasState ? _log.DurableSequence : 0,
                    _log.CommittedSequence
                )
            );
        }
    }

    /// <summary>
    /// Commits all durable updates if this replica is the tail and the leases of removed replicas have
    /// expired.
    /// </summary>
    private void CommitAsTail()
    {
        if (_membership is { HasConfiguration: true, IsTail: true, IsActive: true } && _log.IsComplete)
        {
            long before = _log.CommittedSequence;
            Commit(_log.DurableSequence, isTail: true);
            _versionQueries.ReplyToAll(_log.CommittedSequence);
            ServeDelayed();
            if (_log.CommittedSequence > before)
            {
                Acknowledge();
            }
        }
    }

    private void OnAcknowledged(ChainMessage.Acknowledge acknowledge)
    {
        if (!_successorLink.OnAcknowledged(acknowledge.Durable))
        {
            return;
        }

        long before = _log.CommittedSequence;
        Commit(acknowledge.Committed, isTail: false);
        if (_log.CommittedSequence > before)
        {
            Acknowledge();
        }
    }

    private void Commit(long upTo, bool isTail)
    {
        while (_log.CommitNext(upTo) is { } entry)
        {
            if (entry.Request.OfState is ChainMove move)
            {
                truth.OnMoved(_log.StateMachine.Apply(move.Step));
                Moves.OnDurable(move.Step);
                continue;
            }

            ApplyResult result = _log.StateMachine.Apply(entry.Request);
            if (result.Replaced is { } replaced)
            {
                truth.OnApplied(entry.Request, replaced);
                if (Table is { } table && !_membership.IsHead)
                {
                    table.Write(entry.Request.Key);
                }
            }

            if (isTail && result.Status is not null)
            {
                Send(entry.Client, result.ToReply(entry.Request));
            }
        }
    }

    private void SendToPeer(int target, ChainMessage message) => Send(peers[target], message);
}
