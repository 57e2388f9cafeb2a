using Simulation.Components.Calls;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Events;

/// <summary>
/// An application's client for the event store. It tries the last known leader, follows redirects and moves
/// to the next replica if the request or the replica is lost. Event IDs make retries idempotent.
/// </summary>
/// <param name="callContext">Sends messages and creates timers.</param>
/// <param name="replicas">The replicas, nearest first. Must not be empty.</param>
internal sealed class EventStoreClient(
    CallContext callContext,
    ProcessRef[] replicas,
    Action<StoreCallResult> onEnded
)
{
    private static readonly SimDuration LossCheckInterval = 250.Milliseconds;

    private readonly Dictionary<int, LogCall> _callsByNumber = [];
    private readonly Stack<LogCall> _idleCalls = new();
    private readonly ReplicaChoice _replicaChoice = new(
        replicas,
        callContext.Hosts,
        callContext.Address.Index
    );

    /// <summary>Starts a call.</summary>
    /// <param name="request">The request, with a unique call number.</param>
    /// <param name="limit">The overall timeout, including retries.</param>
    /// <param name="state">Returned with the result of the call.</param>
    /// <param name="waits">Records where the client's request waits.</param>
    public void Begin(EventRequest request, SimDuration limit, object? state, RequestWaits waits = default)
    {
        if (!_idleCalls.TryPop(out LogCall? call))
        {
            if (_callsByNumber.Count == 0)
            {
                LostMessages.Subscribe(callContext.Address, OnLost);
            }

            call = CreateCall();
        }

        call.Request = request;
        call.State = state;
        call.Begin(callContext.Monotonic + limit);
        call.WatchDuplicates(callContext.Address);
        call.Wait = waits.BeginCall(callContext.Address, replicas[0]);
        call.Copies.Clear();
        _callsByNumber.Add(request.Call, call);
        SendAttempt(
            call,
            request is ReadStream { IsAnywhere: true }
                ? _replicaChoice.PickNearest()
                : _replicaChoice.PickFirst(isRead: false)
        );
    }

    /// <summary>Handles a reply. Returns true if it completed a call.</summary>
    public bool TryHandle(ProcessRef source, EventReply reply, out StoreCallResult end)
    {
        end = default;
        if (!_callsByNumber.TryGetValue(reply.Call, out LogCall? call))
        {
            return false;
        }

        if (reply is not EventReply.NotLeading elsewhere)
        {
            callContext.Hosts.OnServed(source, isRead: false);
            if (call.RedirectCount > 0)
            {
                _replicaChoice.OnServed(isRead: false, source, wasRedirected: true);
            }

            end = End(call, reply);
            return true;
        }

        call.Copies.Remove(source);
        call.RecordRefusal("nobody leads");
        switch (call.Redirect(source, elsewhere.Leader, replicas.Length))
        {
            case CallStep.AskNamed:
                SendAttempt(call, elsewhere.Leader!);
                break;
            case CallStep.Pause:
                _replicaChoice.ForgetLeader(isRead: false, source);
                call.Timer.Set(
                    call.BackOff(
                        callContext.Monotonic,
                        callContext.Hosts.Options.Backoff,
                        !callContext.Hosts.AreAllUp
                    )
                );
                break;
        }

        return false;
    }

    private LogCall CreateCall()
    {
        LogCall call = null!;
        return call = new(callContext.CreateTimer("call", () =>
            {
                if (Expire(call, out StoreCallResult end))
                {
                    onEnded(end);
                }
            }));
    }

    private bool Expire(LogCall call, out StoreCallResult end)
    {
        end = default;
        if (
            call.IsWaiting
            && call.Copies.IsInProgressAt(callContext.Address, call.LastTarget!, replicas)
            && call.KeepWaiting(callContext.Monotonic, LossCheckInterval) is { } wait
        )
        {
            call.Timer.Set(wait);
            return false;
        }

        if (call.IsWaiting)
        {
            _replicaChoice.OnTimeout(call.LastTarget!, isRead: false);
        }

        if (call.Expire(callContext.Monotonic) != CallStep.GiveUp)
        {
            SendAttempt(call, _replicaChoice.PickAfter(call.LastTarget!));
            return false;
        }

        end = End(call, null);
        return true;
    }

    private void SendAttempt(LogCall call, ProcessRef replica)
    {
        bool isSent = call.Copies.TryAdd(replica);
        call.Timer.Set(call.StartAttempt(replica, callContext.Monotonic, LossCheckInterval, isSent));
        if (isSent)
        {
            callContext.Send(replica, call.Request);
        }
    }

    private void OnLost(ProcessRef source, ProcessRef target, object message)
    {
        if (message is EventRequest request)
        {
            _callsByNumber.GetValueOrDefault(request.Call)?.Copies.Remove(target);
        }
        else if (message is EventReply reply)
        {
            _callsByNumber.GetValueOrDefault(reply.Call)?.Copies.Remove(source);
        }
    }

    private StoreCallResult End(LogCall call, EventReply? reply)
    {
        call.Timer.Cancel();
        call.Wait.End(reply is null ? OpenWait.NoReply : null);
        _idleCalls.Push(call);
        _callsByNumber.Remove(call.Request.Call);
        return new StoreCallResult(reply, call.IsInDoubt, call.State);
    }

    private sealed class LogCall(ProcessTimer timer) : OpenCall<ProcessRef>
    {
        public EventRequest Request { get; set; } = null!;

        public object? State { get; set; }

        public ProcessTimer Timer => timer;

        public SentCopies Copies { get; } = new();
    }
}

/// <summary>The result of a call.</summary>
/// <param name="Reply">The reply, or null after a timeout.</param>
/// <param name="IsIndeterminate">After a timeout, whether the append may have taken effect or still can.</param>
/// <param name="State">The state that the caller passed in.</param>
internal readonly record struct StoreCallResult(EventReply? Reply, bool IsIndeterminate, object? State);
