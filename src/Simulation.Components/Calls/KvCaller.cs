using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// Asks the replicas of a key-value component on behalf of a process that lives in the world, as a client
/// would: the nearest first, after redirects, and another one after silence. Its process hands it the replies
/// and timers that are its own.
/// </summary>
/// <param name="line">How the process sends and sets timers.</param>
/// <param name="replicas">Whom to ask, the nearest first; at least one.</param>
/// <param name="patience">How long one attempt may go unanswered.</param>
/// <param name="route">What is known of where to go; null where any replica may be asked.</param>
internal sealed class KvCaller(
    CallLine line,
    ProcessRef[] replicas,
    SimDuration patience,
    Route? route = null
)
{
    private static readonly SimDuration RedirectBackOff = 20.Milliseconds;

    private readonly Dictionary<int, KvCall> _byOperation = [];
    private readonly Dictionary<ProcessTimer, KvCall> _byTimer = [];
    private readonly Stack<KvCall> _idle = new();
    private readonly Queue<KvCall> _unresolved = new();
    private readonly Route _route = route ?? Route.ToAny;
    private readonly ReplicaSelector _selector = new(
        line,
        line.Address.Index,
        replicas,
        route ?? Route.ToAny
    );

    /// <summary>How many calls wait for their end.</summary>
    public int OpenCount => _byOperation.Count;

    /// <summary>Whether a call with this operation is open.</summary>
    public bool IsOpen(int operation) => _byOperation.ContainsKey(operation);

    /// <summary>Begins a call.</summary>
    /// <param name="request">What to ask; no call with its operation is open here.</param>
    /// <param name="limit">How long until the caller gives up, attempts included; sooner where the request's own time
    /// is over.</param>
    /// <param name="state">Comes back with the end of the call.</param>
    public void Begin(KvRequest request, SimDuration limit, object? state)
    {
        if (!_idle.TryPop(out KvCall? call))
        {
            call = new KvCall(line.CreateTimer("call"));
            _byTimer.Add(call.Timer, call);
        }

        call.Request = request;
        call.State = state;
        limit = request.Within(limit, line.Now);
        call.Begin(line.Now + limit);
        _byOperation.Add(request.Operation, call);
        if (limit <= SimDuration.Zero)
        {
            call.Timer.Set(limit);
            return;
        }

        if (_route.IsFresh)
        {
            Ask(call, _selector.First(call));
            return;
        }

        call.Timer.Set(limit);
        _unresolved.Enqueue(call);
        _route.Ask();
    }

    /// <summary>Somebody says where to go; false where that is not for this caller.</summary>
    public bool TryTake(ProcessRef source, IDirections directions)
    {
        if (!_route.TryTake(source, directions))
        {
            return false;
        }

        AskUnresolved();
        return true;
    }

    /// <summary>Takes a call back whose attempt is known to have done nothing; null when it is not
    /// open.</summary>
    public KvCallEnd? Withdraw(int operation) =>
        _byOperation.TryGetValue(operation, out KvCall? call) ? End(call, null) : null;

    /// <summary>Takes a reply; true when it ended a call.</summary>
    public bool TryTake(ProcessRef source, KvReply reply, out KvCallEnd end)
    {
        end = default;
        if (!_byOperation.TryGetValue(reply.Operation, out KvCall? call))
        {
            return false;
        }

        if (reply.Status == KvStatus.Redirect || reply.IsDraining)
        {
            Follow(call, source, reply);
            return false;
        }

        if (reply.Status == KvStatus.Unknown)
        {
            // Another replica may still find out; this one is as good as it was.
            if (call.IsUnderWay(source))
            {
                call.Timer.Set(call.Pause(line.Now, RedirectBackOff));
            }

            return false;
        }

        _selector.OnServed(call, source);

        // What one replica refuses another may still do that was asked before and has not answered.
        call.Answer();
        bool isUnknown =
            reply.Status == KvStatus.Refused
            && call.UnansweredCount > 0
            && !KvFunctions.IsRead(call.Request!.Function);
        end = End(call, isUnknown ? null : reply);
        return true;
    }

    /// <summary>Takes a timer that ran out; false when it is none of the caller's, or no call ended.</summary>
    public bool TryExpire(ProcessTimer timer, out KvCallEnd end)
    {
        end = default;
        if (_route.Owns(timer))
        {
            if (_route.OnSilence())
            {
                AskUnresolved();
            }

            return false;
        }

        if (!_byTimer.TryGetValue(timer, out KvCall? call) || !IsOpen(call.Request!.Operation))
        {
            return false;
        }

        if (call.IsWaiting)
        {
            _selector.OnTimeout(call);
        }

        if (call.Expire(line.Now) != CallStep.GiveUp)
        {
            Ask(call, call.Asked is null ? _selector.First(call) : _selector.Next(call));
            return false;
        }

        // Nobody will say any more whether an unanswered attempt took effect.
        end = End(
            call,
            call.UnansweredCount > 0
                ? null
                : KvReply.Refused(call.Request.Operation, call.Reason ?? "nobody took it")
        );
        return true;
    }

    /// <summary>Whether a timer is one of the caller's.</summary>
    public bool Owns(ProcessTimer timer) => _byTimer.ContainsKey(timer) || _route.Owns(timer);

    private void AskUnresolved()
    {
        while (_unresolved.TryDequeue(out KvCall? call))
        {
            if (
                call.Asked is null
                && ReferenceEquals(_byOperation.GetValueOrDefault(call.Request!.Operation), call)
            )
            {
                Ask(call, _selector.First(call));
            }
        }
    }

    private void Ask(KvCall call, ProcessRef replica)
    {
        SimDuration wait = call.Ask(replica, line.Now, patience);
        line.Send(replica, call.Request!.Sent(line.Now));
        call.Timer.Set(wait);
    }

    private void Follow(KvCall call, ProcessRef source, KvReply reply)
    {
        call.Deny("no primary is known");
        ProcessRef? target = null;
        if (reply.IsDraining)
        {
            _selector.OnDraining(source);
        }
        else
        {
            target = _selector.Redirect(call, source, reply.Target, reply.Hint);
        }

        switch (call.Redirect(source, target, replicas.Length))
        {
            // A member that has joined since can be reached only by its name: to go there is no circle.
            case CallStep.Pause
                when target is not null && !replicas.Contains(target) && replicas.Contains(source):
            case CallStep.AskNamed:
                Ask(call, target!);
                break;
            case CallStep.Pause:
                call.Timer.Set(call.BackOff(line.Now, RedirectBackOff, !line.Hosts.AreAllUp));
                break;
        }
    }

    private KvCallEnd End(KvCall call, KvReply? reply)
    {
        call.Timer.Cancel();
        var end = new KvCallEnd(call.Request!, reply, call.State);
        _byOperation.Remove(call.Request!.Operation);
        call.State = null;
        _idle.Push(call);
        return end;
    }

    private sealed class KvCall(ProcessTimer timer) : RoutedCall
    {
        public override KvRequest? KeyRequest => Request;

        public ProcessTimer Timer => timer;

        public KvRequest? Request { get; set; }

        public object? State { get; set; }
    }
}

/// <summary>How a call ended.</summary>
/// <param name="Request">What was asked.</param>
/// <param name="Reply">The answer, never a redirect; null when nobody knows what became of it.</param>
/// <param name="State">What the caller gave along.</param>
internal readonly record struct KvCallEnd(KvRequest Request, KvReply? Reply, object? State);
