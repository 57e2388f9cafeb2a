using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Services;
using Simulation.Components.Services.Balancing;
using Simulation.Components.Workloads;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Services.Policies;
using Simulation.Services.Rpc;
using Simulation.Services.Scaling;

namespace Simulation.Services.Options;

/// <summary>Options for a component of kind <c>service</c>.</summary>
internal sealed record ServiceOptions : IValidatedOptions, IConditionalOptions, IReplicaLimits
{
    private static readonly Distribution DefaultServiceTime = Distribution.Constant(1_000_000);

    /// <summary>The keys that apply only to outgoing calls.</summary>
    private static readonly string[] CallerKeys =
    [
        "call-order",
        "balance",
        "call-timeout",
        "forward-session-tokens",
        "rpc.pick",
        "rpc.resolver",
        "rpc.keep-alive",
        "rpc.keep-alive-timeout",
        "rpc.reconnect",
    ];

    [Option(
        "The nodes, zones, regions or clouds over which the replicas are spread.",
        Names = NameKind.Place,
        Default = "all nodes"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "The number of replicas, on nodes chosen by 'placement'. With 'autoscale', this is the initial "
            + "number.",
        Min = "1",
        Max = "100000",
        Default = "the number of nodes, or 'autoscale.min' if set"
    )]
    [Decision("2", "3", IsMain = true)]
    public int? Replicas { get; init; }

    [Option("How to place the replicas" + PlacementOptions.Choices)]
    public PlacementOptions Placement { get; init; } = new();

    [Option("Scales the number of replicas with the load.")]
    public AutoscaleOptions? Autoscale { get; init; }

    [Option(
        "Adds servers that are switched off. They start when a router first finds a site unhealthy in which the "
            + "service runs, and then stay on."
    )]
    public ColdOptions? Cold { get; init; }

    [Option(
        "The number of requests that a replica processes concurrently.",
        Min = "1",
        SuggestedFor = "concurrency"
    )]
    [Decision(IsMain = true)]
    public int Workers { get; init; } = 1;

    [Option("The processing time of one request on a healthy node, excluding calls to other components.")]
    public Distribution ServiceTime { get; init; } = DefaultServiceTime;

    [Option(
        "The maximum throughput of a replica, with a constant processing time per request. An "
            + "alternative to 'service-time'.",
        Default = "determined by 'service-time' and 'workers'"
    )]
    public Rate? Capacity { get; init; }

    [Option("Processes requests in batches, as a model server does. Replaces 'workers' and 'service-time'.")]
    public BatchOptions? Batch { get; init; }

    [Option("The queue for requests that arrive while all of a replica's workers are busy.")]
    public QueueOptions Queue { get; init; } = new();

    [Option(
        "The components that the service calls for each request. The last one receives the writes and "
            + "provides the response. The others receive only reads.",
        Names = NameKind.Component
    )]
    public IReadOnlyList<string> Calls { get; init; } = [];

    [Option(
        "The service's endpoints by name, each with its own processing time and steps. They share each replica's "
            + "workers and queue. An alternative to 'calls'."
    )]
    public IReadOnlyList<KeyValuePair<string, EndpointOptions>> Endpoints { get; init; } = [];

    [Option(
        "Each replica's connection pools, by the name of the called component. Every attempt of a call takes a "
            + "connection, unless a step holds one with 'hold'. A key-router gets one pool for each of its stores.",
        Names = NameKind.Component
    )]
    public IReadOnlyList<KeyValuePair<string, PoolOptions>> Pools { get; init; } = [];

    [Option(
        "How the dependencies are called: one after another (sequential), all at once (parallel), or all "
            + "replicas of each (fan-out)."
    )]
    [Decision]
    public CallOrder CallOrder { get; init; } = CallOrder.Sequential;

    [Option(
        "What a worker does during downstream calls. With free, it takes the next request, as in "
            + "asynchronous code. With held, it blocks, as with a thread per request, so a slow dependency can "
            + "exhaust the workers. Only the 'workers' target of 'autoscale' counts blocked time as load."
    )]
    [Decision(IsOnlyIfSet = true, Alternative = "held", AlternativeNeeds = ["workers"])]
    public WaitingWorkers WhileWaiting { get; init; } = WaitingWorkers.Free;

    [Option("How the service selects a replica of each component that it calls.")]
    public BalancerOptions Balance { get; init; } = new();

    [Option(
        "The timeout of one call, including redirects. A policy may set a shorter one.",
        Default = "1s, or the policy's 'timeout' if that is longer"
    )]
    [Decision(IsMain = true)]
    public SimDuration CallTimeout
    {
        get => WrittenCallTimeout ?? (Policy?.Timeout is { } own && own > 1.Seconds ? own : 1.Seconds);
        init => WrittenCallTimeout = value;
    }

    /// <summary>The <c>call-timeout</c> that the scenario sets, or null.</summary>
    internal SimDuration? WrittenCallTimeout { get; private init; }

    /// <summary>The shorter of the policy's timeout and the call timeout, or null if neither is set.</summary>
    internal SimDuration? WrittenAttemptTimeout =>
        Policy?.Timeout is { } own && own <= CallTimeout ? own : WrittenCallTimeout;

    [Option(
        "Whether each write carries the client's idempotency key, so that a retried write applies only once. "
            + "The last entry of 'calls' must be a store, a database or an event-store. Without it, most "
            + "products apply a retried write again."
    )]
    [Decision]
    public bool Idempotent { get; init; }

    [Option(
        "Whether a store's session token travels to and from the service's caller, as in a cookie. If false, "
            + "each replica keeps one token for each store, as the Cosmos DB SDK does, so a client that "
            + "changes replicas loses its session guarantees."
    )]
    [Decision]
    public bool ForwardSessionTokens { get; init; }

    [Option(
        "How the service handles its callers' deadlines. With ignore, it keeps processing abandoned "
            + "requests. With propagate, as in gRPC, an expired or cancelled request leaves the queue and "
            + "starts no new calls, and deadlines and cancellations are passed downstream."
    )]
    [Decision]
    public DeadlineRule Deadline { get; init; } = DeadlineRule.Ignore;

    [Option(
        "Accepts calls over gRPC, and uses gRPC to call services that also set 'rpc'. Clients and other "
            + "dependencies are unaffected. If off, requests are sent without modelling connections."
    )]
    public RpcOptions? Rpc { get; init; }

    [Option("The Polly resilience pipeline around each call. If off, each call is attempted once.")]
    [Decision]
    public PolicyOptions? Policy { get; init; }

    [Option("Limits a replica's memory, and so its number of in-flight requests.")]
    public MemoryOptions? Memory { get; init; }

    [Option(
        "The percentage of requests that fail with an internal error after being processed.",
        Max = "100%"
    )]
    public Ratio Errors { get; init; }

    [Option("How long a replica rejects requests after it starts.")]
    public Distribution ColdStart { get; init; } = Distribution.Constant(0);

    /// <summary>The code version reported to monitoring, or empty if there is only one.</summary>
    internal string Version { get; init; } = "";

    /// <summary>The CPU limit of a pod, or null for none.</summary>
    internal CpuLimit? CpuLimit { get; init; }

    /// <summary>The CPU time that a new container uses in the background.</summary>
    internal SimDuration StartupCpu { get; init; }

    /// <summary>The time after start-up at which this version crashes, or null if it does not.</summary>
    internal SimDuration? CrashAfter { get; init; }

    /// <summary>Counts the requests that reach this version, or null if they are not counted.</summary>
    internal CountSeries? Arrivals { get; init; }

    /// <summary>The components in 'calls', or those that the endpoints call.</summary>
    internal IReadOnlyList<string> Dependencies =>
        Endpoints.Count == 0
            ? Calls
            :
            [
                .. CallSite
                    .OutlinesOf(this)
                    .SelectMany(one => one.Calls)
                    .Select(call => call.Component)
                    .Distinct(),
            ];

    /// <summary>Whether the service observes its callers' deadlines.</summary>
    internal bool ObservesDeadlines => Deadline == DeadlineRule.Propagate || Rpc is not null;

    /// <summary>Whether the service passes deadlines to its dependencies.</summary>
    internal bool PropagatesDeadlines =>
        Deadline == DeadlineRule.Propagate || Rpc?.Deadline == RpcDeadline.Inherit;

    /// <summary>The effective processing time of one request.</summary>
    internal Distribution EffectiveServiceTime =>
        Capacity is { } rate ? Distribution.Constant(rate.Interval.Nanoseconds * Workers) : ServiceTime;

    bool IReplicaLimits.HasDefaultLimit =>
        this is { Capacity: null, Batch: null, Workers: 1 }
        && ReferenceEquals(ServiceTime, DefaultServiceTime)
        && Endpoints.All(one => one.Value.ServiceTime is null);

    bool IReplicaLimits.IsServedByAnyReplica(RequestType request, Node node) => true;

    double IReplicaLimits.ServiceSecondsOf(RequestType request) => ServiceSecondsOf(request);

    private double ServiceSecondsOf(RequestType request) =>
        (
            Endpoints
                .Where(one => request.Endpoint is null || one.Key == request.Endpoint)
                .Select(one => one.Value.ServiceTime)
                .FirstOrDefault()
            ?? EffectiveServiceTime
        ).EstimateMeanSeconds();

    double IReplicaLimits.BusySecondsOf(RequestType request, Node node)
    {
        (double seconds, int threads) = Batch is { } batch
            ? (batch.Time.Of(batch.Max).TotalSeconds / batch.Max, batch.Instances)
            : (ServiceSecondsOf(request), Workers);
        return Math.Max(
            seconds / Math.Min(threads, node.Processor?.Cores ?? threads),
            node.MessageCost.TotalSeconds * (1 + Dependencies.Count)
        );
    }

    private string CallSetting => Endpoints.Count == 0 ? "'calls'" : "a step with 'call'";

    /// <inheritdoc/>
    IEnumerable<OptionCondition> IConditionalOptions.Conditions =>
        [
            OptionCondition.Requires(CallSetting, Dependencies.Count > 0, CallerKeys),
            OptionCondition.Requires(CallSetting, Dependencies.Count > 0, "while-waiting") with
            {
                Remedy = $"set {CallSetting}. Without that, it only makes health checks wait for a worker",
            },
            .. ServiceEndpoints.ConditionsOf(this),
            OptionCondition.Requires(
                "'by: choices'",
                Balance.By == BalancerStrategy.Choices,
                "balance.choices"
            ),
            OptionCondition.Requires("'limit'", Queue.Limit is not null, "queue.when-full"),
            OptionCondition.Requires(
                "'when-full: crash'",
                Memory?.WhenFull == WhenMemoryFull.Crash,
                "memory.restart-after"
            ),
        ];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Capacity is not null && !ReferenceEquals(ServiceTime, DefaultServiceTime))
        {
            yield return ("capacity", "set either 'capacity' or 'service-time', not both");
        }

        if (Batch is { } batch)
        {
            foreach ((string Key, string Message) conflict in BatchConflicts(batch))
            {
                yield return conflict;
            }
        }

        if (
            Autoscale is { } scale
            && Replicas is { } replicas
            && (replicas < scale.Min || replicas > scale.Max)
        )
        {
            yield return ("replicas", "must be between 'autoscale.min' and 'autoscale.max'");
        }

        if (Cold is not null && (Autoscale is not null || Replicas is not null))
        {
            yield return (
                "cold",
                $"'cold' runs one replica on each server: remove '{(Autoscale is null ? "replicas" : "autoscale")}'"
            );
        }

        if (Cold is { RunsOn: [] } or { Servers: [_, ..] })
        {
            yield return ("cold", "'cold' needs 'servers' or 'runs-on', and a component of kind service");
        }

        if (Cold is not null && Placement != new PlacementOptions())
        {
            yield return ("cold", "'cold' runs one replica on each server: remove 'placement'");
        }

        if (Rpc is not null && Deadline == DeadlineRule.Propagate)
        {
            yield return (
                "deadline",
                "'deadline: propagate' cannot be combined with 'rpc': use 'rpc: {deadline: inherit}'"
            );
        }

        if (Idempotent && Dependencies.Count == 0)
        {
            yield return ("idempotent", "'idempotent' has no effect without 'calls'");
        }

        if (Policy is not null && Dependencies.Count == 0)
        {
            yield return ("policy", "'policy' has no effect without 'calls'");
        }

        foreach (
            (string Key, string Message) conflict in ServiceEndpoints
                .Validate(this)
                .Concat(ServicePools.Validate(this))
        )
        {
            yield return conflict;
        }
    }

    private IEnumerable<(string Key, string Message)> BatchConflicts(BatchOptions batch)
    {
        if (Workers != 1)
        {
            yield return ("workers", "'workers' has no effect with 'batch': use 'batch.instances'");
        }

        if (Capacity is not null || !ReferenceEquals(ServiceTime, DefaultServiceTime))
        {
            string key = Capacity is null ? "service-time" : "capacity";
            yield return (key, $"'{key}' has no effect with 'batch': use 'batch.time'");
        }

        if (WhileWaiting == WaitingWorkers.Held)
        {
            yield return (
                "while-waiting",
                "'while-waiting: held' cannot be combined with 'batch': remove 'while-waiting'"
            );
        }

        if (batch.Delay > SimDuration.Zero && Queue.Limit < batch.Max)
        {
            yield return (
                "queue",
                $"'limit' must be at least {batch.Max}, because requests wait in the queue until a "
                    + $"batch is full"
            );
        }
    }
}

/// <summary>What a worker does while its request waits for other components.</summary>
internal enum WaitingWorkers
{
    /// <summary>The worker processes other requests.</summary>
    Free,

    /// <summary>The worker blocks until the request's calls have ended.</summary>
    Held,
}

/// <summary>How a service handles its callers' deadlines.</summary>
internal enum DeadlineRule
{
    /// <summary>The service keeps processing abandoned requests.</summary>
    Ignore,

    /// <summary>The service stops work on abandoned requests and passes deadlines downstream.</summary>
    Propagate,
}

/// <summary>The order in which a service calls its dependencies.</summary>
internal enum CallOrder
{
    /// <summary>One after the other.</summary>
    Sequential,

    /// <summary>All at once.</summary>
    Parallel,

    /// <summary>All replicas of all dependencies at once.</summary>
    FanOut,
}
