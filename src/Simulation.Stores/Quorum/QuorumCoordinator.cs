using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>
/// Sends client requests to the replicas that own the key and replies once a quorum has responded. With a
/// sloppy quorum, fallback replicas replace unresponsive owners.
/// </summary>
internal sealed class QuorumCoordinator
{
    /// <summary>The error of a request that misses its quorum.</summary>
    public const string TimedOut = "too few replicas answered";

    private readonly QuorumOptions _options;
    private readonly QuorumSender _sender;
    private readonly Siblings _siblings;
    private readonly HintedHandoff _handoff;
    private readonly ReadRepair _readRepair;
    private readonly NearestReads? _nearestReads;
    private readonly TimeoutQueue _fallbackTimeouts;
    private readonly Dictionary<SimDuration, TimeoutQueue> _timeouts = [];
    private readonly Dictionary<long, QuorumRequest> _inFlight = [];
    private long _lastId;

    /// <summary>Creates a coordinator.</summary>
    /// <param name="context">The replica that hosts the coordinator.</param>
    /// <param name="options">The quorum sizes and repair settings.</param>
    /// <param name="peers">The replicas.</param>
    /// <param name="siblings">Merges versions.</param>
    /// <param name="handoff">Stores hints for unresponsive owners.</param>
    /// <param name="conflicts">Reports the start and end of each write to the ground truth.</param>
    public QuorumCoordinator(
        IProcessContext context,
        QuorumOptions options,
        QuorumPeers peers,
        Siblings siblings,
        HintedHandoff handoff,
        ConflictRecorder conflicts
    )
    {
        Context = context;
        _options = options;
        Peers = peers;
        _siblings = siblings;
        _handoff = handoff;
        Conflicts = conflicts;
        _readRepair = new ReadRepair(context, peers);
        _nearestReads = options.Asks == QuorumReach.Nearest ? new(context, peers, options.Rules) : null;
        long actor = ((long)context.Address.Incarnation << 32) | (uint)peers.SelfIndex;
        ClientWrites = new ClientWrites(options.Versions, actor, context.Address.Node.Index);
        _fallbackTimeouts = new TimeoutQueue(
            context,
            "fallback",
            options.FallbackAfter,
            Find,
            SendToFallbacks
        );
        _sender = new QuorumSender(context, options, peers);
        LostMessages.Subscribe(context.Address, OnLost);

        // A late reply to an earlier incarnation must not match a new request.
        _lastId = (context.Address.Incarnation - 1L) << 32;
    }

    public IProcessContext Context { get; }

    public QuorumPeers Peers { get; }

    public ConflictRecorder Conflicts { get; }

    public ClientWrites ClientWrites { get; }

    public QuorumRules Rules => _options.Rules;

    /// <summary>The number of requests in flight.</summary>
    public int InFlightCount => _inFlight.Count;

    /// <summary>Handles a read, a plain write, or a compare-and-set that is not atomic.</summary>
    public void Serve(ProcessRef client, KvRequest request)
    {
        if (KvFunctions.IsRead(request.Function) && !Peers.CanRead(request))
        {
            Context.Send(client, KvReply.Refused(request.Operation, KvReply.Unavailable));
        }
        else if (KvFunctions.IsRead(request.Function))
        {
            Read(request, client);
        }
        else if (ClientWrites.TakeRepeated(request) is { } version)
        {
            // The version keeps its timestamp and clock, so it cannot overwrite a write that has followed it.
            Write(request, client, version);
        }
        else if (ClientWrites.IsDuplicate(request, out KvReply? known))
        {
            ClientWrites.AnswerDuplicate(Context, client, request, known);
        }
        else if (!Peers.CanWrite(request))
        {
            Context.Send(client, KvReply.Refused(request.Operation, KvReply.Unavailable));
        }
        else
        {
            ClientWrites.Begin(request);
            if (request.Function == KvFunction.Cas)
            {
                Read(request, client);
            }
            else
            {
                Conflicts.Receive(request, current: null, Peers.MajorityOf(request));
                Write(request, client, Apply(request, []).Next, ClientWrites.ContextOf(request));
            }
        }
    }

    /// <summary>Reads a key from a quorum, as one step of a request.</summary>
    public void Read(KvRequest request, QuorumRule rule, QuorumStep step) =>
        Read(
            new QuorumRequest(++_lastId, request, Context.Address, version: null, rule) { Step = step },
            usesDigests: true
        );

    /// <summary>Writes a version at the request's write level, as one step of the request.</summary>
    public void Write(KvRequest request, KeyVersion version, QuorumStep step) =>
        Write(request, Context.Address, version, step);

    /// <summary>Returns the effect of an update on a key's versions, at this coordinator's time.</summary>
    public KvEffect Apply(KvRequest request, KeyVersion[] versions) =>
        KvFunctions.Apply(
            Siblings.ValueOf(versions),
            Rules.Keys.Stamp(request, Context.Address, Context.Now)
        );

    /// <summary>Returns the reply to a read that has found some versions.</summary>
    public KvReply Answer(KvRequest request, KeyVersion[] versions) =>
        ReadReply.Of(
            Context.Address,
            request,
            Siblings.ValueOf(versions),
            Siblings.Shown(versions)?.Operation
        );

    /// <summary>Handles a replica's reply.</summary>
    /// <param name="replica">The replica's index.</param>
    /// <param name="id">The request ID.</param>
    /// <param name="read">The reply to a read, or null for a write.</param>
    public void OnReply(int replica, long id, GetDone? read)
    {
        if (read is not null)
        {
            _nearestReads?.OnReply(replica, read.Request);
        }

        if (Find(id) is not { } coordination)
        {
            return;
        }

        Invariant.That(read?.Request.Key == (coordination.Version is null ? coordination.Request.Key : null));
        coordination.RecordReply(replica, read?.Versions ?? []);
        if (!coordination.HasRepliedToClient && coordination.HasQuorum)
        {
            coordination.HasRepliedToClient = true;
            _nearestReads?.OnEnded(coordination);
            OnQuorumReached(coordination);
        }

        if (coordination.HasRepliedToClient && coordination.IsComplete)
        {
            End(coordination);
        }
    }

    /// <summary>Sends a write through another replica of a region, after its relay refused the connection.</summary>
    public void OnRelayRefused(RelayedPut relayed)
    {
        if (relayed.ForwardTo.Length > 0 && Find(relayed.Put.Id) is { } write)
        {
            _sender.Relay(write, relayed.ForwardTo);
        }
    }

    private QuorumRequest? Find(long id) => _inFlight.GetValueOrDefault(id);

    private void Read(KvRequest request, ProcessRef client) =>
        Read(
            new QuorumRequest(
                ++_lastId,
                request,
                client,
                version: null,
                Peers.RuleOf(request, isWrite: false)
            ),
            usesDigests: true
        );

    private void Read(QuorumRequest read, bool usesDigests)
    {
        Begin(read, Rules.ReadTimeout);
        if (_nearestReads is null)
        {
            _sender.Send(read, _sender.ChooseTargets(read));
        }
        else
        {
            _nearestReads.Begin(read, usesDigests);
        }
    }

    private void Write(KvRequest request, ProcessRef client, Value value, VectorClock seen) =>
        Write(request, client, ClientWrites.KeepNewVersion(request, value, seen, Context.Now));

    private void Write(KvRequest request, ProcessRef client, KeyVersion version, QuorumStep? step = null)
    {
        var write = new QuorumRequest(
            ++_lastId,
            request,
            client,
            version,
            Peers.RuleOf(request, isWrite: true)
        )
        {
            Step = step,
            Epoch = Peers.Ring.Epoch,
        };
        Begin(write, version.IsCounterShard ? Rules.CounterTimeout : null);
        _sender.Send(write, _sender.ChooseTargets(write));
        _handoff.AddHints(write.DownOwners, write);
    }

    /// <summary>Starts a request's timeouts. A longer timeout does not delay the suspicion of replicas.</summary>
    private void Begin(QuorumRequest coordination, SimDuration? timeout)
    {
        SimDuration first = timeout < _options.RequestTimeout ? timeout.Value : _options.RequestTimeout;
        coordination.ExtraTime = (timeout ?? first) - first;
        _inFlight.Add(coordination.Id, coordination);
        StartTimeout(coordination, first);
        if (_options.Quorum == QuorumKind.Sloppy)
        {
            _fallbackTimeouts.Add(coordination.Id);
        }
    }

    private void StartTimeout(QuorumRequest coordination, SimDuration timeout)
    {
        if (!_timeouts.TryGetValue(timeout, out TimeoutQueue? queue))
        {
            _timeouts[timeout] = queue = new TimeoutQueue(
                Context,
                "request-timeout",
                timeout,
                Find,
                OnTimeout
            );
        }

        queue.Add(coordination.Id);
    }

    /// <summary>Continues a request that has reached its quorum.</summary>
    private void OnQuorumReached(QuorumRequest coordination)
    {
        KvRequest request = coordination.Request;
        if (coordination.LacksData)
        {
            Read(
                new QuorumRequest(++_lastId, request, coordination.Client, version: null, coordination.Rule)
                {
                    Step = coordination.Step,
                },
                usesDigests: false
            );
        }
        else if (coordination.Version is null)
        {
            OnRead(coordination, coordination.MergeReplies(_siblings));
        }
        else if (coordination.Epoch < Peers.Ring.Epoch)
        {
            // A replica may have acknowledged the write after it streamed the key away.
            Write(request, coordination.Client, coordination.Version, coordination.Step);
        }
        else if (coordination.Step is { } step)
        {
            step.OnQuorum(coordination.Repaired ?? []);
        }
        else
        {
            Reply(
                coordination,
                coordination.Repaired is { } found ? Answer(request, found) : KvReply.Done(request.Operation)
            );
        }
    }

    private void OnRead(QuorumRequest read, KeyVersion[] merged)
    {
        Invariant.That(
            merged is not [.., { IsCounterShard: false }, _] || _options.Versions == VersionOrder.VectorClocks
        );
        KvRequest request = read.Request;
        KeyVersion? shown = Siblings.Shown(merged);
        VectorClock seen = Siblings.Context(merged);
        read.RecordChoice(shown, Conflicts);
        if (read.Step is not null || KvFunctions.IsRead(request.Function))
        {
            ClientWrites.SetContext(request, seen);
            if (
                _options is { ReadRepair: true, ReadRepairWaits: true }
                && _readRepair.Repair(read, merged, omitted: shown) is [_, ..] stale
            )
            {
                var repair = new QuorumRequest(
                    ++_lastId,
                    request,
                    read.Client,
                    shown,
                    new QuorumRule([stale.Count])
                )
                {
                    Repaired = merged,
                    Step = read.Step,
                };
                Begin(repair, Rules.ReadTimeout);
                _sender.Send(repair, stale);
            }
            else if (read.Step is { } step)
            {
                step.OnQuorum(merged);
            }
            else
            {
                Reply(read, Answer(request, merged));
            }
        }
        else if (shown?.Operation == request.Operation)
        {
            // An earlier attempt has already written the value.
            Reply(read, KvReply.Done(request.Operation));
        }
        else if (Apply(request, merged) is { IsChange: true } effect)
        {
            Conflicts.Receive(request, shown?.Operation, Peers.MajorityOf(request));
            Write(request, read.Client, effect.Next, seen);
        }
        else
        {
            Reply(read, KvReply.Mismatch(request.Operation));
        }
    }

    private void Reply(QuorumRequest coordination, KvReply reply)
    {
        if (!KvFunctions.IsRead(coordination.Request.Function))
        {
            ClientWrites.End(coordination.Request, reply);
            if (reply.Status == KvStatus.Done)
            {
                Conflicts.Acknowledge(reply.Operation);
            }
        }

        Context.Send(coordination.Client, reply.Answering(coordination.Request));
    }

    /// <summary>
    /// Finishes a request by repairing stale replicas or storing hints for unresponsive ones.
    /// </summary>
    private void End(QuorumRequest coordination)
    {
        _inFlight.Remove(coordination.Id);
        if (coordination.Epoch < Peers.Ring.Epoch)
        {
            _sender.SendToNewOwners(coordination);
        }

        if (coordination.Version is null)
        {
            if (_options is { ReadRepair: true, ReadRepairWaits: false })
            {
                _readRepair.Repair(coordination, coordination.MergeReplies(_siblings));
            }
        }
        else if (!coordination.IsRepair)
        {
            _handoff.AddHints(coordination.MissingOwners(), coordination);
        }
    }

    private void SendToFallbacks(QuorumRequest coordination)
    {
        Peers.Suspect(coordination.UnresponsiveReplicas());
        _sender.SendToFallbacks(coordination);
    }

    private void OnTimeout(QuorumRequest coordination)
    {
        Peers.Suspect(coordination.UnresponsiveReplicas());
        if (!coordination.HasRepliedToClient && coordination.ExtraTime > SimDuration.Zero)
        {
            StartTimeout(coordination, coordination.ExtraTime);
            coordination.ExtraTime = SimDuration.Zero;
            return;
        }

        _nearestReads?.OnTimeout(coordination);
        if (coordination is { HasRepliedToClient: false, Step: { } step })
        {
            step.OnTimeout();
        }
        else if (!coordination.HasRepliedToClient && (coordination.Version is null || coordination.IsRepair))
        {
            // Nothing new was written, so the failure is definite. A write that misses its quorum may still take
            // effect.
            Reply(coordination, KvReply.Refused(coordination.Request.Operation, TimedOut));
        }
        else if (!coordination.HasRepliedToClient && _options.CountsHints)
        {
            // Every owner has either replied or gets a hint.
            OnQuorumReached(coordination);
        }
        else if (!coordination.HasRepliedToClient)
        {
            ClientWrites.Keep(coordination.Request, coordination.Version!, hasTimedOut: true);
            ReportDropped(coordination, hasTimedOut: true);
        }

        coordination.HasRepliedToClient = true;
        End(coordination);
    }

    /// <summary>Notifies the client when so many messages are lost that its request cannot reach a quorum.</summary>
    private void OnLost(ProcessRef source, ProcessRef target, object message)
    {
        bool isOutgoing = ReferenceEquals(source, Context.Address);
        QuorumRequest? coordination = message switch
        {
            Put put when isOutgoing => Find(put.Id),
            RelayedPut relayed when isOutgoing && relayed.Coordinator == Peers.SelfIndex => Find(
                relayed.Put.Id
            ),
            Get get when isOutgoing => Find(get.Id),
            PutDone done when !isOutgoing => Find(done.Id),
            GetDone done when !isOutgoing => Find(done.Id),
            _ => null,
        };
        if (coordination is not { HasRepliedToClient: false, Step: null })
        {
            return;
        }

        int[] missed =
        [
            Peers.IndexOf(isOutgoing ? target : source),
            .. (message as RelayedPut)?.ForwardTo ?? [],
        ];
        if (!coordination.CanReachQuorumWithout(missed))
        {
            ReportDropped(coordination, hasTimedOut: false);
        }
    }

    private void ReportDropped(QuorumRequest coordination, bool hasTimedOut) =>
        LostMessages.Report(
            Context.Address,
            coordination.Client,
            new DroppedRequest(coordination.Request.Operation, hasTimedOut)
        );
}
