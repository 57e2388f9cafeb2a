using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// The client with which a store's server calls its other servers. They keep connections and heartbeats among
/// themselves, so it waits for a slow replica, and tries another as soon as the request or the replica is lost.
/// </summary>
internal sealed class PeerCaller : KvCaller
{
    private readonly SimDuration _checkInterval;

    /// <summary>Creates the client of one replica group.</summary>
    /// <param name="checkInterval">The interval between checks whether an attempt is lost.</param>
    public PeerCaller(
        CallContext context,
        ProcessRef[] replicas,
        SimDuration checkInterval,
        Action<KvCallResult> onEnded
    )
        : base(context, replicas, onEnded)
    {
        _checkInterval = checkInterval;
        LostMessages.Subscribe(context.Address, OnLost);
    }

    /// <summary>
    /// How long a call continues while no replica works on it, as during a failover. Null means until its timeout.
    /// </summary>
    public SimDuration? OutageTimeout { get; init; }

    /// <summary>Sends an open call's request again because the server's own client has retried it.</summary>
    public void Repeat(KvRequest retry)
    {
        KvCall call = Find(retry.Operation)!;
        SentCopies copies = CopiesOf(call);
        if (retry.ReplacesEarlierTries)
        {
            call.Request = retry;
            copies.Clear();
        }

        if (call.IsWaiting)
        {
            copies.Remove(call.LastTarget!);
            copies.TryAdd(call.LastTarget!);
            call.AddDuplicates(1);
            Context.Send(call.LastTarget!, MessageFor(call));
        }
    }

    public override bool TryHandle(ProcessRef source, KvReply reply)
    {
        if (Find(reply.Operation) is { } call && call.Request.Accepts(reply.TryId))
        {
            CopiesOf(call).Remove(source);
        }

        return base.TryHandle(source, reply);
    }

    public override void OnDue(KvCall call)
    {
        if (
            call.IsWaiting
            && CopiesOf(call).IsInProgressAt(Context.Address, call.LastTarget!, Selector.ReplicasFor(call))
            && call.KeepWaiting(Now, _checkInterval) is { } wait
        )
        {
            call.Timer.Set(wait);
        }
        else
        {
            base.OnDue(call);
        }
    }

    /// <summary>Leaves refusals to the server, which wraps its requests.</summary>
    protected override bool TryHandleRefusal(ProcessRef target, object message) => false;

    protected override KvCall Create(ProcessTimer timer) => new PeerCall(timer);

    protected override void OnBegun(KvCall call)
    {
        call.LimitOutage(Now, OutageTimeout);
        CopiesOf(call).Clear();
    }

    protected override void Transmit(KvCall call, ProcessRef replica)
    {
        bool isSent = CopiesOf(call).TryAdd(replica);
        SimDuration wait = call.StartAttempt(replica, Now, _checkInterval, isSent);
        if (isSent)
        {
            Context.Send(replica, MessageFor(call));
        }

        call.Timer.Set(wait);
    }

    protected override bool TryContinue(KvCall call)
    {
        SendAttempt(call, PickNext(call));
        return true;
    }

    private static SentCopies CopiesOf(KvCall call) => ((PeerCall)call).Copies;

    private void OnLost(ProcessRef source, ProcessRef target, object message)
    {
        switch (message)
        {
            case KvRequest request
                when ReferenceEquals(source, Context.Address) && Find(request.Operation) is { } call:
                CopiesOf(call).Remove(target);
                break;
            case KvReply reply
                when ReferenceEquals(target, Context.Address) && Find(reply.Operation) is { } call:
                if (!CopiesOf(call).Remove(source))
                {
                    // The tail of a chain replies to a write that its head has received.
                    CopiesOf(call).Clear();
                }

                break;
            case DroppedRequest dropped when Find(dropped.Operation) is { } call:
                if (CopiesOf(call).Remove(source) && dropped.HasTimedOut && call.IsAwaiting(source))
                {
                    call.TimeOut(Now);
                }

                break;
        }
    }

    private sealed class PeerCall(ProcessTimer timer) : KvCall(timer)
    {
        public SentCopies Copies { get; } = new();
    }
}
