using Simulation.Components;
using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;
using Simulation.Services.Policies;

namespace Simulation.Services.Handlers;

/// <summary>A script's handling of one request. Its calls use the service's policy, pools and clients.</summary>
internal sealed class HandlerTask(ScriptHandlers handlers, EndpointRequest request, string name)
    : ScriptTask(handlers.Run, name, request.Endpoint.Options.Run!, handlers.Replica.Self)
{
    private readonly WriteIdentities _identities = new();

    /// <summary>The number of open calls and sleeps, after any of which the script may write.</summary>
    private int _openCount;
    private SessionToken? _tokens = request.Job.Request.Token as StoreTokens;

    private Job Job => request.Job;

    private CallRules Rules => handlers.Calls.ServiceRules;

    /// <summary>Whether no more calls may start, because the caller has abandoned the request.</summary>
    private bool IsAbandoned => Job.IsAbandoned && !HasEnded;

    private RequestWaits Waits => HasEnded ? default : Job.Request.Waits;

    public override double NextRandom() => handlers.Random.NextUnit();

    /// <summary>Handles the end of one attempt, or of all attempts of a Polly pipeline.</summary>
    public void OnAttemptsEnded(PendingCall pending, Call call, KvReply? reply)
    {
        request.OpenCalls.Remove(call.Job);
        OutgoingCall outgoing = pending.Outgoing;
        pending.IsInDoubt |= call.Job.MayHaveTakenEffect || reply is null;
        if (reply is { Status: not KvStatus.Refused })
        {
            End(pending, reply);
        }
        else if (
            outgoing.CanRetry
            && !IsAbandoned
            && Rules.Retries?.NextDelay(pending.Retries, call.FailureOf(reply)) is { } delay
        )
        {
            handlers.Calls.After(delay, () => Send(pending));
        }
        else
        {
            reply ??= call.Job.UnknownReply;
            Fail(
                pending,
                reply?.Reason ?? $"{outgoing.Target.Name} did not answer",
                reply?.FailedIn ?? outgoing.Target.StoreFor(call.Request.Key).Name
            );
        }
    }

    protected override void Transmit(OutgoingCall outgoing)
    {
        int dependency = handlers.Calls.FindDependency(outgoing.Target.Name)
            ?? throw Run.MistakeAt(
                outgoing.Call.Site,
                $"the handler does not name '{outgoing.Target.Name}': use the component's global variable directly"
            );
        outgoing.Entry = request.Entry;
        request.Entry.Reach(outgoing.Target.Name);
        AssignRoute(outgoing);
        _openCount++;
        Send(new PendingCall(this, outgoing, dependency));
    }

    protected override void After(SimDuration delay, Action action)
    {
        OpenWait wait = Waits.Begin(Process, "sleep()");
        _openCount++;
        Run.OnHandlerSleep(delay);
        handlers.Calls.After(delay, () =>
        {
            wait.End();
            _openCount--;
            action();
        });
    }

    protected override void OnEnded(Value result, ScriptFailure? failure)
    {
        Job.MayHaveTakenEffect |= _openCount > 0;
        Job.FailureReason ??= failure?.Reason;
        Job.FailedIn = failure?.Component;
        Job.Reply = failure is null
            ? KvReply.To(Job.Request, KvStatus.Done) with
            {
                Result = result,
                Token = _tokens,
            }
            : null;
        handlers.OnJobEnded(Job);
    }

    private void AssignRoute(OutgoingCall outgoing)
    {
        // The ledger does not have a step's call, so the step becomes part of the route.
        int? step = Job.Request.Endpoint is { IsFromScript: false, Seed: { } seed }
            ? request.Entry.NumberOfStep(seed)
            : null;
        outgoing.Identities = _identities;
        outgoing.Parent = step is null ? Job.Request.Operation : request.Entry.Operation;
        outgoing.Route = new WriteRoute(
            handlers.Replica.ServiceName,
            outgoing.Target.Name,
            step is null ? "" : $"step {step}",
            WriteKind.OfScript
        )
        {
            Workload = request.Entry.Workload,
        };
    }

    private void Send(PendingCall pending)
    {
        if (IsAbandoned)
        {
            Fail(pending, Job.FailureReason!, component: null);
            return;
        }

        OutgoingCall outgoing = pending.Outgoing;
        KvRequest sent = CreateAttempt(pending);
        var job = new Job(Process, sent, Process.Node.Clock.Monotonic)
        {
            Span = HasEnded ? null : Job.Span,
            Owner = pending,
        };
        request.OpenCalls.Add(job);
        var call = new Call(job, pending.Dependency, sent, replicaIndex: null, providesResponse: false)
        {
            Timeout = outgoing.Call.Options.Timeout ?? Rules.Timeout,
            CreateRetry = () => CreateAttempt(pending),
            CanRetry = outgoing.CanRetry,
            IsAudited = outgoing.IsDurable,
        };
        Rules.Send(handlers.Calls.Calls, call, pending.Retries);
    }

    private KvRequest CreateAttempt(PendingCall pending)
    {
        KvRequest attempt = pending.Outgoing.CreateAttempt();
        return attempt with
        {
            CallerTimeout = pending.Outgoing.Call.Options.Timeout ?? Rules.Timeout ?? default,
            Deadline = HasEnded ? null : Job.Request.Deadline,
            Waits = Waits,
            Consistency = attempt.Consistency?.Over(Job.Request.Consistency) ?? Job.Request.Consistency,
            Token = (_tokens as StoreTokens)?.Tokens.ElementAtOrDefault(pending.Dependency),
        };
    }

    private void Fail(PendingCall pending, string reason, string? component)
    {
        KvStatus status =
            pending.IsInDoubt && pending.Outgoing.MayWrite ? KvStatus.Unknown : KvStatus.Refused;
        End(pending, new KvReply(0, status, Value.Nil, null, reason) { FailedIn = component });
    }

    private void End(PendingCall pending, KvReply reply)
    {
        _openCount--;
        Job.MayHaveTakenEffect |=
            pending.Outgoing.MayWrite
            && (pending.IsInDoubt || reply is { Status: KvStatus.Done, ChangedNothing: false });
        if (reply.Token is { } token)
        {
            var received = new StoreTokens([.. new SessionToken?[pending.Dependency], token]);
            _tokens = _tokens?.Merge(received) ?? received;
        }

        pending.Outgoing.End(reply);
    }

    /// <summary>A call that has not ended.</summary>
    internal sealed class PendingCall(HandlerTask task, OutgoingCall outgoing, int dependency)
    {
        public HandlerTask Task => task;

        public OutgoingCall Outgoing => outgoing;

        public int Dependency => dependency;

        public RetryState Retries { get; } = new();

        /// <summary>Whether an attempt has ended without a definite outcome.</summary>
        public bool IsInDoubt { get; set; }
    }
}
