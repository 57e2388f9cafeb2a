using System.Runtime.CompilerServices;
using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Explanations;

/// <summary>Writes everything that a script does to a <see cref="StepLog"/>. Only a repeated run has one.</summary>
internal sealed class StepRecorder(World world) : ScriptObserver
{
    /// <summary>The number of recent writes whose consumers are attributed to the request that wrote.</summary>
    private const int OriginsMax = 100_000;

    private readonly StepLog _log = [];
    private readonly ConditionalWeakTable<ScriptExecution, Activity> _activities = [];
    private readonly OrderedDictionary<(ProcessRef Process, int Incarnation), HashSet<Activity>> _waiting =
    [];

    /// <summary>The request behind a write's id, and behind the name of an execution that consumes the write.</summary>
    private readonly Dictionary<object, string> _origins = [];
    private readonly Queue<object> _originsByAge = [];
    private long _order;
    private SimTime _nextStopCheck;

    private SimTime Now => world.Loop.Now;

    /// <summary>Returns the log, in which the calls that are still open have an unknown outcome.</summary>
    public StepLog Finish()
    {
        RecordStops();
        foreach (Activity activity in _waiting.Values.SelectMany(all => all).OrderBy(one => one.Owner.Id))
        {
            Abandon(activity, Now);
        }

        return _log;
    }

    public override void OnStarted(ScriptExecution execution, Value argument)
    {
        if (execution.Cause is { } cause && _origins.TryGetValue(cause, out string? origin))
        {
            AddOrigin(execution.Name, origin);
        }

        string request = _origins.GetValueOrDefault(execution.Name, execution.Name);
        StepOwner owner = new(
            ++_order,
            request,
            execution.Function,
            CallSteps.Identify(argument),
            execution.Cause
        )
        {
            Replica = execution is ActorTask { IsForClient: false } ? execution.Process.Index : null,
        };
        _activities.Add(execution, new Activity(owner, execution.IsHandler));
    }

    public override void OnEnded(ScriptExecution execution, Value result, ScriptFailure? failure)
    {
        if (failure is not null)
        {
            _log.Add(
                Begin(execution, StepKind.Error, failure.Site) with
                {
                    Text = $"{execution.Function}() throws",
                }
            );
        }
    }

    public override void OnCallStarted(ScriptExecution execution, ScriptCall call)
    {
        Activity activity = ActivityOf(execution);
        ScriptStep step = CallSteps.WithRequest(
            Begin(execution, CallSteps.KindOf(call.Method), call.Site),
            call
        );
        activity.Calls[call] = step;
        if (call.Method == ScriptMethod.Transaction)
        {
            activity.Transactions[call] = new OpenTransaction(Now);
        }

        UpdateWaiting(execution, activity);
    }

    public override void OnAttempt(ScriptExecution execution, ScriptCall call, int operation)
    {
        Activity activity = ActivityOf(execution);
        activity.Transactions.GetValueOrDefault(call)?.Attempts.Add(operation);
        if (!call.IsRead && activity.Calls.TryGetValue(call, out ScriptStep? step))
        {
            activity.Calls[call] = step with { Attempts = [.. step.Attempts, operation] };
            AddOrigin(operation, step.Request);
        }
    }

    public override void OnCallEnded(ScriptExecution execution, ScriptCall call, KvReply reply)
    {
        Activity activity = ActivityOf(execution);
        activity.Calls.Remove(call, out ScriptStep? step);
        ScriptCall begin = call.Transaction ?? call;
        OpenTransaction? transaction = activity.Transactions.GetValueOrDefault(begin);
        step = CallSteps.WithReply(step!, call, reply) with
        {
            End = Now,
            Span = (transaction?.Start ?? step!.Start, Now),
        };
        if (transaction is not null && call.IsWrite && reply.Status == KvStatus.Done)
        {
            transaction.Writes.Add(step);
        }
        else if (call.Method != ScriptMethod.Transaction || reply.Status != KvStatus.Done)
        {
            _log.Add(step);
            foreach (ScriptStep read in CallSteps.ReadsOfRows(step, reply))
            {
                _log.Add(read with { Order = ++_order });
            }

            if (step.Kind == StepKind.Transaction && activity.Transactions.Remove(begin))
            {
                End(transaction!, call.Method == ScriptMethod.Commit ? reply.Status : KvStatus.Refused, Now);
            }
        }

        UpdateWaiting(execution, activity);
    }

    public override void OnSleep(ScriptExecution execution, SimDuration duration, ScriptSite site)
    {
        Activity activity = ActivityOf(execution);
        ScriptStep step = Begin(execution, StepKind.Sleep, site) with { Text = $"sleep({duration})" };
        activity.Sleeps.Enqueue(step, (Now + duration, step.Order));
        UpdateWaiting(execution, activity);
    }

    public override void OnWake(ScriptExecution execution)
    {
        Activity activity = ActivityOf(execution);
        _log.Add(activity.Sleeps.Dequeue() with { End = Now });
        UpdateWaiting(execution, activity);
    }

    public override void OnCheck(
        ScriptExecution execution,
        string name,
        bool holds,
        ScriptSite site,
        string? detail
    ) =>
        _log.Add(
            Begin(execution, StepKind.Check, site) with
            {
                Text = holds
                    ? ""
                    : $"check(\"{name}\") failed"
                        + (detail is null ? "" : $": {ScriptCallText.Shorten(detail)}"),
                Key = new StepKey(ScriptMetric.Prefix + name, ""),
                Status = holds ? KvStatus.Done : KvStatus.Refused,
            }
        );

    public override void OnCount(ScriptExecution execution, string name, string? id, ScriptSite site) =>
        _log.Add(
            Begin(execution, StepKind.Count, site) with
            {
                Text = id is null ? $"count(\"{name}\")" : $"count(\"{name}\", {ScriptCallText.Shorten(id)})",
                Key = new StepKey(ScriptMetric.Prefix + name, id ?? ""),
            }
        );

    private Activity ActivityOf(ScriptExecution execution) =>
        _activities.GetValue(execution, _ =>
            throw new InvariantViolation("an execution starts before it acts")
        );

    private ScriptStep Begin(ScriptExecution execution, StepKind kind, ScriptSite site)
    {
        if (Now >= _nextStopCheck)
        {
            _nextStopCheck = Now + 1.Milliseconds;
            RecordStops();
        }

        return new ScriptStep(kind, ActivityOf(execution).Owner, site, Now) { Order = ++_order };
    }

    private void AddOrigin(object key, string request)
    {
        if (_origins.TryAdd(key, request))
        {
            _originsByAge.Enqueue(key);
        }

        if (_origins.Count > OriginsMax)
        {
            _origins.Remove(_originsByAge.Dequeue());
        }
    }

    private void UpdateWaiting(ScriptExecution execution, Activity activity)
    {
        (ProcessRef, int) key = (execution.Process, execution.Incarnation);
        HashSet<Activity> waiting = _waiting.GetValueOrDefault(key) ?? (_waiting[key] = []);
        if (activity.Calls.Count + activity.Sleeps.Count > 0)
        {
            waiting.Add(activity);
        }
        else
        {
            waiting.Remove(activity);
        }
    }

    /// <summary>Ends the executions whose process has gone, which nothing reports.</summary>
    private void RecordStops()
    {
        for (int index = _waiting.Count - 1; index >= 0; index--)
        {
            ((ProcessRef process, int incarnation), HashSet<Activity> waiting) = _waiting.GetAt(index);
            if (waiting.Count == 0 || !process.IsAlive || process.Incarnation != incarnation)
            {
                _waiting.RemoveAt(index);
                foreach (Activity activity in waiting.OrderBy(one => one.Owner.Id))
                {
                    RecordStop(process, activity);
                }
            }
        }
    }

    private void RecordStop(ProcessRef process, Activity activity)
    {
        ScriptStep last = activity.OpenSteps.Last();
        SimTime? crash = process.DownSince
            ?? process.Node.Outages.Where(one => one.Start >= last.Start).Max(one => (SimTime?)one.Start);
        Abandon(activity, crash ?? Now);
        if (activity.IsHandler)
        {
            _log.Add(
                new ScriptStep(StepKind.Stop, activity.Owner, last.Site, crash ?? Now)
                {
                    Order = ++_order,
                    Text = $"{process.Name} {(crash is null ? "stopped" : "crashed")}",
                }
            );
        }
    }

    private void Abandon(Activity activity, SimTime time)
    {
        foreach (ScriptStep step in activity.OpenSteps)
        {
            _log.Add(
                step with
                {
                    End = time,
                    Span = (step.Start, time),
                    Text = step.Text + " did not return",
                    Status = KvStatus.Unknown,
                }
            );
        }

        foreach (OpenTransaction transaction in activity.Transactions.Values)
        {
            End(transaction, KvStatus.Unknown, time);
        }
    }

    private void End(OpenTransaction transaction, KvStatus status, SimTime time) =>
        transaction.Writes.ForEach(write =>
            _log.Add(
                write with
                {
                    Status = status,
                    Span = (transaction.Start, time),
                    Attempts = transaction.Attempts,
                }
            )
        );

    /// <summary>The steps that an execution has open.</summary>
    private sealed class Activity(StepOwner owner, bool isHandler)
    {
        public StepOwner Owner => owner;

        public bool IsHandler => isHandler;

        public Dictionary<ScriptCall, ScriptStep> Calls { get; } = [];

        public PriorityQueue<ScriptStep, (SimTime Due, long Order)> Sleeps { get; } = new();

        public OrderedDictionary<ScriptCall, OpenTransaction> Transactions { get; } = [];

        public IEnumerable<ScriptStep> OpenSteps =>
            Calls.Values.Concat(Sleeps.UnorderedItems.Select(one => one.Element)).OrderBy(step => step.Order);
    }

    /// <summary>A transaction, whose writes are logged when its outcome is known.</summary>
    private sealed record OpenTransaction(SimTime Start)
    {
        public List<int> Attempts { get; } = [];

        public List<ScriptStep> Writes { get; } = [];
    }
}
