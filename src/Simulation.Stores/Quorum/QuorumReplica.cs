using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Quorum;

/// <summary>
/// A replica that coordinates client requests, serves other coordinators, stores hints and runs anti-entropy.
/// </summary>
internal sealed class QuorumReplica(
    QuorumOptions options,
    int index,
    IReadOnlyList<ProcessRef> replicas,
    RingView ring,
    ShownWrites shown,
    UpdateHistory history
) : TableReplica, IExecutesOperations
{
    private readonly Queue<(long Ticket, ProcessRef Target, object Message)> _unsyncedReplies = new();
    private readonly Siblings _siblings = new(options.Versions);
    private QuorumPeers _peers = null!;
    private VersionStore _store = null!;
    private HintedHandoff _handoff = null!;
    private QuorumCoordinator _coordinator = null!;
    private MerkleExchange _merkleExchange = null!;
    private PaxosProposer _proposer = null!;
    private CounterWrites _counters = null!;
    private QuorumFrontend _frontend = null!;
    private PeriodicSync? _periodicSync;

    /// <summary>Adds and removes the ring's nodes. Null if no fault does that.</summary>
    public RingResharder? Resharder { get; init; }

    /// <summary>The store's record of the levels in use. Null if its product does not spread weak reads.</summary>
    public PartialQuorums? PartialQuorums { get; init; }

    /// <summary>The ring that the product's driver sees, or null for generic clients.</summary>
    public DriverRing? DriverRing { get; init; }

    public required GossipPaths Gossip { get; init; }

    public bool HasHints => _handoff is { Count: > 0 };

    private LateWrites LateWrites => field ??= new LateWrites(this, Dispatch);

    private RangeStreamer Streamer =>
        field ??= new RangeStreamer(this, Resharder!, _store, Acceptor, _handoff, ReplyAfterSync);

    /// <summary>The Paxos state. It is opened on first use, so that a store without Paxos has no such file.</summary>
    private PaxosAcceptor Acceptor => field ??= new PaxosAcceptor(Disk, _store);

    /// <inheritdoc/>
    public override string Describe() =>
        $"{_store.KeyCount} keys, {_handoff.Count} hints, {_coordinator.InFlightCount} requests";

    /// <inheritdoc/>
    bool IExecutesOperations.OnlyCoordinates(KvRequest write) =>
        write.Function == KvFunction.Increment || !ring.Current.OwnerSpanOf(write.Key).Contains(index);

    /// <inheritdoc/>
    protected override void OnStart()
    {
        if (Resharder?.IsActive(Address.Node) != false)
        {
            TakeRole("replica");
        }

        if (Address.Incarnation > 1)
        {
            DriverRing?.OnRestarted(index);
        }

        _peers = new QuorumPeers(index, replicas, ring, options, Address.Node.Clock, SendOrHandle)
        {
            PartialQuorums = PartialQuorums,
            Detector = options.Rules.GossipSilenceMax is { } silence
                ? new(index, replicas, Gossip, silence)
                : null,
        };
        _store = new VersionStore(Disk, _siblings, shown, options.TombstonesFor);
        _handoff = new HintedHandoff(this, _peers, options);
        _coordinator = new QuorumCoordinator(this, options, _peers, _siblings, _handoff, shown.Conflicts);
        _merkleExchange = new MerkleExchange(this, _peers, _store, options.AntiEntropyInterval)
        {
            Table = Table,
        };
        _proposer = new PaxosProposer(this, _peers, options.RequestTimeout);
        _counters = new CounterWrites(_coordinator, _store, history);
        _frontend = new QuorumFrontend(_coordinator, _proposer, _counters, history);
        _periodicSync = options.SyncInterval is { } interval ? new PeriodicSync(this, interval) : null;
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (message is KvRequest request)
        {
            Serve(source, request);
            return;
        }

        if (message is RepairRequest repair)
        {
            repair.Started?.Add();
            _merkleExchange.Repair();
            return;
        }

        if (message is StreamMessage stream)
        {
            Streamer.Handle(source, stream);
            return;
        }

        int peer = _peers.RecordContact(source);
        if (peer == index && message is PaxosPrepare or PaxosPropose or CounterWrite)
        {
            // The client's request has paid only for this replica's copy of a plain write or a commit.
            ReplicaCpu.ChargeOwnWrite(Address);
        }

        if (message is RelayedPut relayed)
        {
            foreach (int other in relayed.ForwardTo)
            {
                _peers.Send(other, relayed with { ForwardTo = [] });
            }

            (peer, message) = (relayed.Coordinator, relayed.Put);
        }

        if (message is not Put { CanBeMissed: true } put || peer == index || !LateWrites.TryHold(peer, put))
        {
            Dispatch(peer, message);
        }
    }

    /// <inheritdoc/>
    internal override void OnShutDown() => _handoff.Flush();

    private void Serve(ProcessRef client, KvRequest request)
    {
        if (DriverRing?.IsStarting(index) == true)
        {
            RefuseConnection(client, request);
            return;
        }

        PartialQuorums?.Record(request);
        if (KvFunctions.IsRead(request.Function) && PartialQuorums?.IsWeak(request, Address.Node) == true)
        {
            LateWrites.OnRead();
        }

        _frontend.Serve(client, request);
    }

    private void RefuseConnection(ProcessRef client, KvRequest request)
    {
        if (Address.SharesHostWith(client))
        {
            // A database's server passes this on to its client.
            Send(client, KvReply.Unreachable(request));
        }
        else
        {
            World.Network.Refuse(new Packet(client, Address, request, SizeBytes: 0));
        }
    }

    /// <summary>Keeps acknowledged updates whose commit is lost, because the next round completes them.</summary>
    protected override void OnSalvage()
    {
        foreach (PaxosState state in history.AcknowledgedByKey.Count > 0 ? Acceptor.States : [])
        {
            if (
                history.AcknowledgedByKey.TryGetValue(state.Key, out int write)
                && state.InProgress?.Operation == write
            )
            {
                _store.Restore(state.Key, state.InProgress);
            }
        }
    }

    private void Dispatch(int peer, object message)
    {
        if (options.Rules.DropsExpired && World.Loop.Now > (message as ExpiringRequest)?.ExpiresAt)
        {
            return;
        }

        if (Table is { } table)
        {
            HandleAfterAccess(table, peer, message);
        }
        else
        {
            Handle(peer, message);
        }
    }

    private void HandleAfterAccess(IReplicaTable table, int peer, object message)
    {
        void Continue() => Handle(peer, message);

        switch (message)
        {
            case Put { HintFor: < 0 } put:
                table.Write(put.Stored.Key, Continue);
                break;
            case PaxosPropose { Proposal.Version: not null } propose:
                table.Write(propose.Key, Continue);
                break;
            case Get get:
                table.Read(get.Key, Continue);
                break;
            case CounterWrite write:
                table.Read(write.Request.Key, Continue);
                break;
            default:
                Continue();
                break;
        }
    }

    private void Handle(int peer, object message)
    {
        _store.Purge(Now);
        Resharder?.Observe(index, message);
        ProcessRef source = replicas[peer];
        switch (message)
        {
            case Put put:
                OnPut(source, put);
                break;
            case PutDone done:
                _coordinator.OnReply(peer, done.Id, read: null);
                break;
            case Get get:
                KeyVersion[] versions = Read(get.Key);
                SendOrHandle(source, new GetDone(get.Id, versions) { Request = get });
                break;
            case GetDone done:
                _coordinator.OnReply(peer, done.Id, done);
                break;
            case PaxosPrepare prepare:
                Acknowledge(source, Acceptor.Prepare(prepare));
                break;
            case PaxosPropose propose:
                Acknowledge(source, Acceptor.Propose(propose));
                break;
            case PaxosVote vote:
                _proposer.OnVote(peer, vote);
                break;
            case CounterWrite write:
                _counters.Lead(peer, write);
                break;
            case CounterWritten written:
                _counters.End(written.Id, written.Reply);
                break;
            case HandOff handOff:
                OnHandOff(source, handOff);
                break;
            case HandedOff handedOff:
                _handoff.OnDelivered(peer, handedOff);
                break;
            case CompareTrees compare:
                _merkleExchange.Compare(peer, compare);
                break;
            case LeafContents contents:
                _merkleExchange.Reconcile(peer, contents);
                break;
            default:
                throw new InvariantViolation($"a quorum replica received an unexpected message: {message}");
        }
    }

    /// <inheritdoc/>
    protected override void OnRefused(ProcessRef target, object message)
    {
        if (message is RelayedPut relayed)
        {
            _coordinator.OnRelayRefused(relayed);
        }
    }

    /// <inheritdoc/>
    protected override void OnSynced(long ticket)
    {
        _periodicSync?.OnSynced(ticket);
        while (
            _unsyncedReplies.TryPeek(out (long Ticket, ProcessRef Target, object Message) waiting)
            && waiting.Ticket <= ticket
        )
        {
            _unsyncedReplies.Dequeue();
            SendOrHandle(waiting.Target, waiting.Message);
        }
    }

    /// <summary>Returns the versions of a key. The fallback of a sloppy quorum has only hints to answer from.</summary>
    private KeyVersion[] Read(string key) =>
        options is { Rules.HidesHints: true, Quorum: QuorumKind.Strict }
            ? _store.Find(key)
            : _siblings.Merge(_store.Find(key), _handoff.VersionsOf(key));

    /// <summary>Stores a write as the fallback of a sloppy quorum, which orders writes as an owner does.</summary>
    private void StandIn(Put put, bool isServing)
    {
        KeyVersion? held = Siblings.Shown([.. _handoff.VersionsOf(put.Stored.Key)]);
        _handoff.AddHint(put.HintFor, put.Stored);
        if (held is { IsCounterShard: false })
        {
            KeyVersion arriving = put.Stored.Version;
            KeyVersion winner = Siblings.Shown(_siblings.Merge([held], arriving))!;
            shown.Conflicts.Resolve(held.Operation, arriving.Operation, winner.Operation, isServing);
        }
    }

    private void OnPut(ProcessRef source, Put put)
    {
        if (put.HintFor >= 0)
        {
            StandIn(put, isServing: put.Id != 0 && !put.IsRepair && shown.Connects(Address, source));
        }
        else
        {
            // A replica that cannot reply takes no part in the write, which therefore does not preserve its value.
            _store.Merge(
                put.Stored,
                isAcceptance: put.Id != 0 && shown.Connects(Address, source),
                put.IsRepair
            );
            foreach (KeyVersion shard in put.OtherShards)
            {
                _store.Merge(put.Stored with { Version = shard }, isAcceptance: false);
            }

            if (put.Commit is { } chosen)
            {
                Acceptor.Commit(put.Stored.Key, chosen);
            }
        }

        Acknowledge(source, put.Id == 0 ? null : new PutDone(put.Id));
    }

    /// <summary>Syncs the disk and then sends a reply, if there is one. With periodic syncs, replies at once.</summary>
    private void Acknowledge(ProcessRef source, object? reply)
    {
        long? ticket = options.SyncInterval is null ? Disk.Sync() : null;
        if (reply is null)
        {
            return;
        }

        if (ticket is { } pending && options.Planted != PlantedQuorumBug.AcknowledgeBeforeSync)
        {
            _unsyncedReplies.Enqueue((pending, source, reply));
        }
        else
        {
            _periodicSync?.OnAcknowledged();
            SendOrHandle(source, reply);
        }
    }

    private void ReplyAfterSync(ProcessRef target, object reply) =>
        _unsyncedReplies.Enqueue((Disk.Sync(), target, reply));

    /// <summary>Applies hinted writes that this replica missed, and passes on those of keys that have moved.</summary>
    /// <remarks>Source: Cassandra's HintVerbHandler.</remarks>
    private void OnHandOff(ProcessRef source, HandOff handOff)
    {
        foreach (Hint hint in handOff.Hints.Where(hint => !_handoff.IsExpired(hint.Stored.Version)))
        {
            _store.Merge(hint.Stored, isAcceptance: false);
            Table?.Write(hint.Stored.Key);
            foreach (int owner in ring.SuccessorsOf(index, hint.Stored.Key))
            {
                _handoff.AddHint(owner, hint.Stored);
            }
        }

        Acknowledge(source, new HandedOff([.. handOff.Hints.Select(hint => hint.Id)]));
    }

    /// <summary>
    /// Sends a message. A message to this replica is handled immediately unless WARS latencies are
    /// configured.
    /// </summary>
    private void SendOrHandle(ProcessRef target, object message)
    {
        if (options.Legs is null && ReferenceEquals(target, Address))
        {
            OnMessage(target, message);
        }
        else
        {
            Send(target, message);
        }
    }
}
