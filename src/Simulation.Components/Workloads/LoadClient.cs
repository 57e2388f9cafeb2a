using Simulation.Components.Calls;
using Simulation.Components.Services.Policies;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>
/// A workload's client. It sends the planned operations, follows redirects, enforces the timeout and records the
/// history. An operation that starts while another is open uses a separate session. A session continues as a new
/// logical process after an indeterminate operation, and keeps its token.
/// </summary>
/// <typeparam name="TOpen">The state of an operation in flight.</typeparam>
internal abstract partial class LoadClient<TOpen>(Workload workload, int number) : Process
    where TOpen : OpenOperation
{
    private readonly Dictionary<int, TOpen> _operationsById = [];
    private readonly Stack<TOpen> _operationPool = new();
    private readonly List<Target> _targets = [];
    private RandomStream _jitterRandom = null!;
    private RetryBudget? _retryBudget;
    private Arrivals _arrivals = null!;
    private ClientMeters _meters = null!;

    protected Workload Workload => workload;

    protected WorkloadPlan Plan => workload.Plan;

    protected CallContext Calls { get; private set; } = null!;

    /// <summary>The workload's target.</summary>
    protected Target DefaultTarget => _targets[0];

    /// <inheritdoc/>
    public override string Describe() => $"{_operationsById.Count} open";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("client");
        Calls = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        AddTarget(workload.Replicas, workload.RouteOf, workload.Target);
        _jitterRandom = World.Random.Split($"workload/{Plan.Name}/jitter/{number}");
        _retryBudget = Plan.Retry?.Budget is { } share ? new RetryBudget(share) { Owner = Address } : null;
        _meters = new ClientMeters(World, Address);
        _arrivals = new Arrivals(World, workload, number, Address, CreateTimer, planned =>
            OnArrival(planned)
        );
        _arrivals.Start();
    }

    /// <inheritdoc/>
    protected sealed override void OnMessage(ProcessRef source, object message)
    {
        if (message is not IRoutingUpdate directions)
        {
            OnReply(source, message);
        }
        else if (
            Deliver(source, directions)
            && directions is IShardRedirect moved
            && FindOpen(moved.Operation) is { } open
        )
        {
            FollowRedirect(open, source, null, new RedirectHint(RedirectCause.WrongShard, moved.Directory));
        }
    }

    /// <summary>Handles a replica's reply.</summary>
    protected abstract void OnReply(ProcessRef source, object message);

    /// <summary>Returns the open operation whose request has an id, or null.</summary>
    protected virtual TOpen? FindOpen(int operation) => _operationsById.GetValueOrDefault(operation);

    /// <summary>Creates the operation state for a new session.</summary>
    protected abstract TOpen Create(ProcessTimer timer);

    /// <summary>Records an operation's invocation in the history and creates its request.</summary>
    protected abstract void Invoke(TOpen open, in PlannedOperation planned);

    /// <summary>Returns the value to record for an operation that did not succeed. Nil by default.</summary>
    protected virtual Value AttemptedValue(TOpen open) => Value.Nil;

    /// <summary>Whether a retry may go to a different replica.</summary>
    protected virtual bool CanChangeReplica(TOpen open) => true;

    /// <summary>
    /// Whether requests are self-contained, so that the duplicate-request fault can send them twice.
    /// </summary>
    protected virtual bool CanDuplicate => false;

    /// <summary>Called when an operation times out and definitely had no effect.</summary>
    protected virtual void Abandon(TOpen open) { }

    /// <summary>Completes an operation that <paramref name="source"/> served successfully.</summary>
    protected void Succeed(TOpen open, ProcessRef source, Value result)
    {
        open.Target.Selector.OnServed(open, source);
        if (open.Plan is null)
        {
            workload.OnServed?.Invoke(number, source);
        }

        End(open, Outcome.Succeeded, result, null);
    }

    /// <summary>
    /// Ends a refused operation without retrying. The outcome is indeterminate if an earlier attempt is unanswered.
    /// </summary>
    protected void Refuse(TOpen open, string reason)
    {
        open.RecordRefusal(reason);
        EndRefused(open);
    }

    /// <summary>Handles a refusal, retrying if the policy allows.</summary>
    protected void RefuseOrRetry(TOpen open, string reason)
    {
        open.RecordRefusal(reason);
        RetryOrEnd(open);
    }

    private void RetryOrEnd(TOpen open)
    {
        // A late refusal of an earlier attempt must not replace the retry that is already scheduled.
        bool isBackingOff = open is { IsWaiting: false, RetryCount: > 0 };
        if (!isBackingOff && !Retry(open))
        {
            EndRefused(open);
        }
    }

    /// <summary>Handles a reply with an indeterminate outcome, retrying if the policy allows.</summary>
    protected void OnIndeterminate(TOpen open, ProcessRef source, string reason)
    {
        if (open.IsAwaiting(source) && !Retry(open))
        {
            EndIndeterminate(open, reason);
        }
    }

    /// <summary>Ends an operation with an indeterminate outcome.</summary>
    protected void EndIndeterminate(TOpen open, string reason) =>
        End(open, Outcome.Lost, AttemptedValue(open), reason);

    /// <summary>Handles an arrival of the load. By default, starts its operation.</summary>
    protected virtual void OnArrival(in PlannedOperation planned) => Begin(planned);

    /// <summary>Called when an operation has ended. The next operation may reuse <paramref name="open"/>.</summary>
    protected virtual void OnEnded(TOpen open, Outcome outcome, Value result, string? error) =>
        ScheduleNextArrival();

    /// <summary>Adds an operation to the history, and names it in its timeline.</summary>
    private protected void RecordInvocation(TOpen open, string function, string? key, Value argument)
    {
        open.Operation = workload.Recorder.Invoke(open.Process, function, key, argument, World.Loop.Now);
        workload.Recorder.SetSession(open.Operation, open.Sessions is null ? open.Session : open.Process);
        open.Wait.Request.Timeline?.Function = function;
    }

    /// <summary>Starts the think time of a closed-loop workload.</summary>
    protected void ScheduleNextArrival() => _arrivals.OnEnded();

    /// <summary>Starts an operation.</summary>
    protected void Begin(in PlannedOperation planned) => Begin(TakeFromPool(), planned, Plan.Timeout);

    /// <summary>Starts an operation with state from <see cref="TakeFromPool"/>.</summary>
    protected void Begin(TOpen open, in PlannedOperation planned, SimDuration timeout)
    {
        open.Begin(Monotonic + timeout);
        open.WatchDuplicates(Address);
        open.ResetTries();
        open.InvokedAt = World.Loop.Now;
        open.Roam = planned.Roam;
        RequestWaits waits = workload.Waits?.Begin(Address) ?? default;
        open.Wait = waits.BeginCall(Address, open.Target.Route.AwaitedServer ?? TargetOf(open).Replicas[0]);
        Invoke(open, planned);
        _operationsById.Add(open.Operation, open);
        _meters.Begin();
        _retryBudget?.Earn();
        Dispatch(open);
    }

    /// <summary>Sends an operation's first attempt, as soon as the replicas are known.</summary>
    protected virtual void Dispatch(TOpen open) => TargetOf(open).Dispatch(open);

    /// <summary>Returns the state of an idle session.</summary>
    protected TOpen TakeFromPool() => _operationPool.TryPop(out TOpen? idle) ? idle : CreateOperation();

    private TOpen CreateOperation()
    {
        TOpen open = null!;
        open = Create(CreateTimer("operation", () => TargetOf(open).OnDue(open)));
        open.Target = DefaultTarget;
        BeginSession(open);
        return open;
    }

    private void BeginSession(TOpen open)
    {
        int process = workload.BeginProcess(Address);
        bool isSticky =
            workload.Target is { HasStickySessions: true } && Plan is { Roam.Millionths: 0, Function: null };
        open.BeginSession(process, isSticky ? new(process, () => workload.BeginProcess(Address)) : null);
    }

    private void GiveUp(TOpen open)
    {
        if (open.MayTakeEffect)
        {
            EndIndeterminate(open, "no answer in time");
            return;
        }

        Abandon(open);
        End(open, Outcome.Refused, AttemptedValue(open), open.Reason ?? "nobody took it");
    }

    /// <summary>
    /// Ends a refused operation. It is indeterminate if an earlier, unanswered attempt may have taken effect.
    /// </summary>
    private void EndRefused(TOpen open) =>
        End(open, open.MayTakeEffect ? Outcome.Lost : Outcome.Refused, AttemptedValue(open), open.Reason);

    /// <summary>Records an operation's completion.</summary>
    protected void End(TOpen open, Outcome outcome, Value result, string? error)
    {
        if (outcome == Outcome.Succeeded)
        {
            _meters.RecordSuccess(World.Loop.Now - open.InvokedAt);
            if (open.Wait.Request.Timeline is { } timeline)
            {
                workload.Responders.Add(open.Operation, timeline.Entries);
            }
        }

        open.Sessions?.EndOperation(workload.Recorder, open.Operation);
        workload.Recorder.Complete(open.Operation, outcome, result, World.Loop.Now, error);
        Trace(open.Operation, outcome, error ?? "ok", result);
        if (open.ForwardedFailure is { FailedIn: { } component } reply && reply.Reason == error)
        {
            workload.FailedIn[open.Operation] = component;
        }

        open.ForwardedFailure = null;
        workload.Waits?.End(open.Wait, outcome, error, open.RetryCount);
        _operationsById.Remove(open.Operation);
        _meters.End(outcome);
        open.Timer.Cancel();
        if (error == KvReply.SessionLost)
        {
            BeginSession(open);
        }
        else if (outcome == Outcome.Lost)
        {
            open.ContinueAs(workload.BeginProcess(Address));
        }

        _operationPool.Push(open);
        OnEnded(open, outcome, result, error);
    }

    /// <inheritdoc cref="ClientMeters.Trace"/>
    protected void Trace(int operation, Outcome outcome, string what, Value value) =>
        _meters.Trace(operation, outcome, what, value);
}
