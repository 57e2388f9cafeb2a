using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Services.Dependencies;
using Simulation.Services.Jobs;
using Simulation.Services.Options;
using Simulation.Services.Policies;

namespace Simulation.Services.Handlers;

/// <summary>Makes the calls of a replica's steps, each under its own policy.</summary>
internal sealed class StepCalls
{
    private readonly ReplicaContext _replica;
    private readonly ServiceOptions _options;
    private readonly IReadOnlyList<Component> _components;
    private readonly CallIdAllocator _callIds;
    private readonly TimerPool<Action> _timers;
    private readonly Dictionary<string, int> _indexes;
    private readonly Dictionary<StepOptions, Target> _targetsByStep = new(ReferenceEqualityComparer.Instance);

    /// <summary>Creates the clients and policies for one incarnation of a replica.</summary>
    /// <param name="replica">The replica's context.</param>
    /// <param name="options">The service's options.</param>
    /// <param name="components">The components in the order of <see cref="ServiceOptions.Dependencies"/>.</param>
    public StepCalls(ReplicaContext replica, ServiceOptions options, IReadOnlyList<Component> components)
    {
        _replica = replica;
        _options = options with { Policy = null };
        _components = components;
        _callIds = CallIdAllocator.Of(replica.World);
        _timers = new TimerPool<Action>(replica.Line, "step", action => action());
        Calls = new ServiceCalls(replica, _options, components, OnAttemptsEnded);
        _indexes = components
            .Index()
            .ToDictionary(one => one.Item.Name, one => one.Index, StringComparer.Ordinal);
        ServiceRules = CreateRules(options.Policy, options.WrittenAttemptTimeout);
        foreach (CallSite site in options.Endpoints.SelectMany(one => CallSite.AllOf(one.Value)))
        {
            CallRules rules = site.Step.Policy is { } policy
                ? CreateRules(policy, policy.Timeout ?? options.WrittenCallTimeout)
                : ServiceRules;
            _targetsByStep[site.Step] = new Target(rules)
            {
                Dependency = _indexes[site.Step.Call!],
                Consistency = RequestConsistency.Of(site.Step.Reads, site.Step.Writes),
                Work = CreateWork(site.Step),
            };
            AssumeOneKey(site);
        }
    }

    /// <summary>The replica's outgoing calls.</summary>
    public ServiceCalls Calls { get; }

    /// <summary>The service's own policy.</summary>
    public CallRules ServiceRules { get; }

    /// <summary>The record of the replica's write steps.</summary>
    public StepWrites Writes => field ??= new StepWrites(_replica);

    /// <summary>Runs an action after a delay, unless the replica stops first.</summary>
    public void After(SimDuration delay, Action action) => _timers.Start(action, delay);

    /// <summary>Starts the call of a step. The callback receives the reason for a failure, or null.</summary>
    public void Begin(StepOptions step, StepScope scope, Action<string?> onEnded) =>
        Send(new OpenStep(step, scope, _targetsByStep[step], onEnded));

    /// <summary>Returns the index of a dependency, or null if the service does not call it.</summary>
    public int? FindDependency(string name) => _indexes.TryGetValue(name, out int index) ? index : null;

    /// <summary>Returns the component that a step calls.</summary>
    public Component CalledBy(StepOptions step) => _components[_targetsByStep[step].Dependency];

    /// <summary>
    /// Fills or invalidates a key of the cache that a step looks up, and then runs an action. Only a step with
    /// <c>await-fill</c> waits for the reply.
    /// </summary>
    public void UpdateCache(StepOptions step, StepScope scope, CacheUpdate update, Action onEnded)
    {
        var open = new OpenStep(step, scope, _targetsByStep[step], _ => onEnded()) { Update = update };
        if (step.AwaitFill && !scope.IsAbandoned)
        {
            Send(open);
            return;
        }

        KvRequest request = RequestOf(open, update);
        var job = new Job(_replica.Self, request, _replica.Line.Monotonic);
        Calls.Begin(
            new Call(job, open.Target.Dependency, request, replicaIndex: null, providesResponse: false)
            {
                Timeout = open.Target.Rules.Timeout ?? _options.CallTimeout,
            },
            policy: null
        );
        onEnded();
    }

    /// <summary>Cancels the calls that an abandoned request waits for.</summary>
    public void Cancel(EndpointRequest request)
    {
        Job[] open = [.. request.OpenCalls];
        Array.ForEach(open, job => job.IsAbandoned = true);
        Calls.Pools?.Cancel(request.Job);
        Array.ForEach(open, Calls.CancelCalls);
    }

    /// <summary>Reports a repeated read whose cost would differ if each repetition had its own key.</summary>
    private void AssumeOneKey(CallSite site)
    {
        Component called = CalledBy(site.Step);
        if (
            site is { MeanCount: > 1, Step: { Write: false, HitRatio: null } }
            && called is { CachedStore: not null } or { IsSharded: true }
        )
        {
            string effect = called.CachedStore is null ? "all go to one shard" : "they share one entry";
            RunNotes
                .Of(_replica.World)
                .Assume(
                    "repeat",
                    $"A request's repeated reads of '{called.Name}' have the same key, so {effect}. To read "
                        + "several keys, use a script."
                );
        }
    }

    private CallRules CreateRules(PolicyOptions? policy, SimDuration? timeout)
    {
        RandomStream random = _replica.Random.Split($"policy/{_targetsByStep.Count}");
        return policy is { NeedsPipeline: true }
            ? new CallRules(timeout, _replica.CreatePolicy(policy, random), Retries: null)
            : new CallRules(
                timeout,
                Pipeline: null,
                policy?.Retry is { } retry ? new(retry, random, _replica.Self) : null
            );
    }

    private StoreWork? CreateWork(StepOptions step) =>
        step is { StoreTime: null, StoreErrors: null }
            ? null
            : new(
                step.StoreTime,
                step.StoreErrors ?? default,
                _replica.Random.Split($"store/{_targetsByStep.Count}"),
                After
            );

    private void Send(OpenStep open)
    {
        Job parent = open.Scope.Request.Job;
        if (open.Scope.IsAbandoned)
        {
            open.OnEnded(parent.FailureReason);
            return;
        }

        KvRequest request = open.Update is { } update
            ? RequestOf(open, update) with
            {
                Waits = open.Scope.IsAsync ? default : parent.Request.Waits,
            }
            : RequestOf(open);
        var job = new Job(_replica.Self, request, _replica.Line.Monotonic)
        {
            Span = open.Scope.IsAsync ? null : parent.Span,
            Owner = open,
        };
        if (!open.Scope.IsAsync)
        {
            open.Scope.Request.OpenCalls.Add(job);
        }

        var call = new Call(job, open.Target.Dependency, request, replicaIndex: null, open.IsForwarding)
        {
            Timeout = open.Target.Rules.Timeout ?? _options.CallTimeout,
            AttemptIds = open.IsForwarding || open.Step.Write ? null : _callIds,
            FailsFast = open.Step.FailFast ?? open.Step.OnMiss.Count > 0,
            Redispatches = open.Step.Policy?.Redispatches,
            RefusedBy = open.RefusedBy,
            Work = open.Target.Work,
            HasConnection = open.Scope.Enclosing?.Holds(open.Step.Call!) == true,
        };
        open.Scope.Enclosing?.InnermostPool?.Open.Begin(call);
        open.Target.Rules.Send(Calls, call, open.Retries);
    }

    /// <summary>
    /// Returns the request for an attempt. A call that is not the client's operation gets a new ID, so that
    /// a reply cannot match another call or an earlier attempt.
    /// </summary>
    private KvRequest RequestOf(OpenStep open)
    {
        KvRequest received = open.Scope.Request.Job.Request;
        var endpoint = new EndpointContext(open.Step.Endpoint)
        {
            Seed = open.Scope.Seed,
            Entry = open.Scope.Request.Entry,
            Origin = received.Endpoint?.Origin,
        };
        RequestWaits waits = open.Scope.IsAsync ? default : received.Waits;
        RequestConsistency? consistency = open.Target.Consistency?.Over(received.Consistency)
            ?? received.Consistency;
        if (open.IsForwarding)
        {
            bool isIdempotent = _options.Idempotent && !KvFunctions.IsRead(received.Function);
            return received with
            {
                // A script's call without a body has nothing to write.
                Function = received is { Endpoint.IsFromScript: true, Argument.IsNil: true }
                    ? KvFunction.Read
                    : received.Function,
                Endpoint = endpoint,
                Waits = waits,
                Consistency = consistency,
                CallerTimeout = open.Target.Rules.Timeout ?? default,
                IsIdempotent = received.IsIdempotent || isIdempotent,
            };
        }

        int id = _callIds.Next();
        var read = new KvRequest(id, id, 1, KvFunction.Read, received.Key, Value.Nil, Value.Nil)
        {
            AskedAt = received.AskedAt,
            CallerTimeout = open.Target.Rules.Timeout ?? default,
            Deadline = open.Scope.IsAsync ? null : received.Deadline,
            CacheAccess = open.IsLookup ? CacheAccess.Lookup : CacheAccess.None,
            CacheStep = open.IsLookup ? open.CacheRules : default,
            Endpoint = endpoint,
            Waits = waits,
            Consistency = consistency,
        };
        return open.Step.Write ? AsOwnWrite(read, open) : read;
    }

    private KvRequest RequestOf(OpenStep open, CacheUpdate update)
    {
        int id = _callIds.Next();
        return new KvRequest(
            id,
            id,
            1,
            KvFunction.Read,
            open.Scope.Request.Job.Request.Key,
            update.Value,
            update.Lease
        )
        {
            CacheAccess = update.Access,
            CacheStep = open.CacheRules,
            CallerTimeout = open.Target.Rules.Timeout ?? default,
        };
    }

    /// <summary>Returns the write of a new key, which no client reads, and records it for the audit.</summary>
    private KvRequest AsOwnWrite(KvRequest read, OpenStep open)
    {
        int id = read.Operation;
        Writes.Sent(open.Step, open.Scope, id);
        return read with { Function = KvFunction.Write, Key = $"step/{-id}", Argument = Value.Of(-id) };
    }

    /// <summary>Handles the end of one attempt, or of all attempts of a Polly pipeline.</summary>
    private void OnAttemptsEnded(Call call, KvReply? reply)
    {
        if (call.Job.Owner is HandlerTask.PendingCall pending)
        {
            pending.Task.OnAttemptsEnded(pending, call, reply);
        }

        if (call.Job.Owner is not OpenStep open)
        {
            if (
                reply is null
                && call.Request
                    is { CacheAccess: CacheAccess.Fill or CacheAccess.Invalidate, CacheStep.AwaitsFill: null }
            )
            {
                CacheStepRules.CountUnawaited(_replica.World);
            }

            return;
        }

        Job parent = open.Scope.Request.Job;
        open.Scope.Request.OpenCalls.Remove(call.Job);
        open.Scope.Enclosing?.InnermostPool?.Open.End(call);
        parent.MayHaveTakenEffect |= call.Job.MayHaveTakenEffect && !open.Step.Write;
        if (reply is { Status: not KvStatus.Refused })
        {
            parent.Reply = open.IsForwarding ? reply : parent.Reply;
            if (open.IsLookup)
            {
                open.Scope.Enclosing!.LookupReply = reply;
            }
            else if (open is { Step.Write: false, Update: null })
            {
                open.Scope.Enclosing?.OnRead(open.Step.Call!, reply.Result);
            }

            open.OnEnded(null);
        }
        else if (
            !open.Scope.IsAbandoned
            && open.Target.Rules.Retries?.NextDelay(open.Retries, call.FailureOf(reply)) is { } delay
        )
        {
            open.RefusedBy = call.RefusedBy;
            After(delay, () => Send(open));
        }
        else
        {
            if (open.IsLookup)
            {
                open.Scope.Enclosing!.IsLookupRejected = call.IsRejected;
            }

            string reason = reply?.Reason ?? $"{open.Step.Call} did not answer";
            open.Scope.Request.FailedCalls.Add(
                (reason, reply?.FailedIn ?? CalledBy(open.Step).StoreFor(call.Request.Key).Name)
            );
            open.OnEnded(reason);
        }
    }

    /// <summary>The dependency and the policy of a step.</summary>
    private sealed record Target(CallRules Rules)
    {
        public int Dependency { get; init; }

        public RequestConsistency? Consistency { get; init; }

        public StoreWork? Work { get; init; }
    }

    /// <summary>A step's call that has not ended.</summary>
    private sealed record OpenStep(StepOptions Step, StepScope Scope, Target Target, Action<string?> OnEnded)
    {
        public RetryState Retries { get; } = new();

        /// <inheritdoc cref="Call.RefusedBy"/>
        public ProcessRef? RefusedBy { get; set; }

        /// <summary>The fill or delete that follows the step's lookup, or null for the step's own call.</summary>
        public CacheUpdate? Update { get; init; }

        public bool IsLookup => Update is null && Step is { OnMiss.Count: > 0, HitRatio: null };

        public CacheStepRules CacheRules =>
            new(OutwaitsRefusals: Step.FailFast == false, Step.WrittenAwaitFill);

        public bool IsForwarding => ReferenceEquals(Step, Scope.Request.Endpoint.ForwardingStep);
    }
}
