using Simulation.Components.Stores;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Workloads;

/// <summary>The resolved configuration of a workload, including its operations, clients and timeouts.</summary>
internal sealed record WorkloadPlan
{
    /// <summary>The name, unique in the world. Client names and random streams are derived from it.</summary>
    public required string Name { get; init; }

    /// <summary>The kind of workload.</summary>
    public WorkloadKind Kind { get; init; } = KeyWorkloads.All[0];

    /// <summary>The script's function that runs for each arrival, or null.</summary>
    internal string? Function { get; init; }

    /// <inheritdoc cref="WorkloadOptions.RunsOnce"/>
    internal bool RunsOnce { get; init; }

    /// <summary>The settings for transaction workloads.</summary>
    public TransactionShape Shape { get; init; } = new();

    /// <summary>The settings for the <c>records</c> workload.</summary>
    public RecordShape Records { get; init; } = new();

    /// <summary>The settings for the <c>lock</c> workload, or null for another kind.</summary>
    internal LockPlan? Lock { get; init; }

    /// <summary>The size of a written value, or null for a plain number.</summary>
    public ByteSize? ValueSize { get; init; }

    /// <summary>The delay between a write's acknowledgement and its read in the <c>visibility</c> workload.</summary>
    public SimDuration ReadAfter { get; init; }

    /// <summary>The locations of the clients. Each client gets its own node, numbered in this order.</summary>
    public required IReadOnlyList<ClientGroup> Clients { get; init; }

    /// <summary>Whether the scenario leaves the number of clients open, so that the target may raise it.</summary>
    internal bool HasDefaultClients { get; init; }

    /// <summary>The called components whose replicas could share the load, if its few clients roamed.</summary>
    internal IReadOnlyList<string> StickyTargets { get; init; } = [];

    /// <summary>The open-loop or closed-loop arrival model.</summary>
    public required Arrival Arrival { get; init; }

    /// <summary>The number of keys; at least 1. By default, they are named <c>k0</c>, <c>k1</c> and so on.</summary>
    public required int KeyCount { get; init; }

    /// <inheritdoc cref="KeySpace.Stem"/>
    internal string KeyStem { get; init; } = KeySpace.DefaultStem;

    /// <summary>The names of the keys.</summary>
    internal KeySpace Keys => new(KeyStem, KeyCount);

    /// <summary>Whether every key has a value from the start, so that a read that finds none is wrong.</summary>
    internal bool IsPreloaded { get; init; }

    /// <summary>Whether the keys exist before the run, even if the workload's reads reach no store.</summary>
    internal bool HasPreloadedKeys { get; init; }

    /// <summary>Picks a key, from 0 to <see cref="KeyCount"/> - 1.</summary>
    public required Func<RandomStream, int> PickKey { get; init; }

    /// <summary>The relative frequency of each operation type.</summary>
    public OperationMix Mix { get; init; } = new();

    /// <summary>The timeout of an operation, including retries.</summary>
    public SimDuration Timeout { get; init; } = 1.Seconds;

    /// <summary>The retry policy for attempts that time out or are refused, or null for no retries.</summary>
    public RetryPlan? Retry { get; init; }

    /// <summary>Returns the plan with another timeout, of which each attempt gets its part by default.</summary>
    public WorkloadPlan WithTimeout(SimDuration timeout) =>
        this with
        {
            Timeout = timeout,
            Retry = Retry is null
                ? null
                : Retry with
                {
                    DefaultAttemptTimeout = SimDuration.Max(
                        timeout / (Retry.Count + 1L),
                        RetryOptions.ShortestDefaultWait
                    ),
                },
        };

    /// <summary>The producer settings for the <c>messages</c> workload.</summary>
    public ProducerOptions Producer { get; init; } = new();

    /// <summary>The endpoint that the clients call, or null for the first.</summary>
    internal Stores.EndpointContext? Endpoint { get; init; }

    /// <summary>The consistency that the clients request, or null for the store's settings.</summary>
    internal Stores.Levels.RequestConsistency? Consistency { get; init; }

    /// <summary>Whether a refused connection fails the attempt.</summary>
    internal bool FailsFast => WrittenFailFast ?? false;

    /// <summary>The <c>fail-fast</c> that the scenario sets, or null.</summary>
    internal bool? WrittenFailFast { get; init; }

    /// <summary>The transport between the clients and the target.</summary>
    public Transport Transport { get; init; } = Transport.Tcp;

    /// <summary>The fraction of operations that go to a random replica instead of the nearest.</summary>
    public Ratio Roam { get; init; }

    /// <inheritdoc cref="WorkloadOptions.HasRoam"/>
    internal bool HasRoam { get; init; }

    /// <summary>When the clients use a store's token-aware driver. Their own routing options replace it.</summary>
    internal Calls.DriverUse DriverUse =>
        HasRoam || Roam.Millionths > 0 || FailsFast
            ? Calls.DriverUse.Never
            : Calls.DriverUse.UnlessRedirected;

    /// <summary>The earliest time of an operation.</summary>
    public SimTime Start { get; init; }

    /// <summary>The time from which no new operations start. Operations in flight still complete.</summary>
    public required SimTime Stop { get; init; }

    /// <summary>The time from which every enqueue is replaced by a dequeue.</summary>
    public SimTime DrainFrom { get; init; } = SimTime.MaxValue;

    /// <summary>
    /// The zero-based indexes of the operations to run, or empty for all. The others are generated and skipped.
    /// Closed-loop operations are numbered round-robin across the clients.
    /// </summary>
    public IReadOnlyList<int> Only { get; init; } = [];

    /// <summary>
    /// The number of the workload's random stream. Another number gives different operations and arrival times,
    /// without affecting the rest of the world.
    /// </summary>
    public int Stream { get; init; }

    /// <summary>The state shared with other workloads that access the same data, or null if there are none.</summary>
    public DataShare? Share { get; init; }
}

/// <summary>A group of clients at one location.</summary>
/// <param name="Place">The location. Availability is reported by its region.</param>
/// <param name="Count">The number of clients; at least 1.</param>
internal sealed record ClientGroup(Place Place, int Count);

/// <summary>The weight of each operation type. Only the proportions matter.</summary>
public sealed record OperationMix
{
    /// <summary>The weight of reads.</summary>
    public Ratio Read { get; init; } = new(700_000);

    /// <summary>The weight of writes.</summary>
    public Ratio Write { get; init; } = new(300_000);

    /// <summary>The weight of compare-and-sets.</summary>
    public Ratio Cas { get; init; }

    /// <summary>The weight of deletes.</summary>
    public Ratio Delete { get; init; }

    /// <summary>The weight of queries by attribute.</summary>
    public Ratio Query { get; init; }

    /// <summary>The weight of range scans.</summary>
    public Ratio Scan { get; init; }

    /// <summary>Every operation with its weight. A workload kind replaces the first three with its own.</summary>
    internal (KvFunction Function, Ratio Weight)[] Weights =>
        [
            (KvFunction.Read, Read),
            (KvFunction.Write, Write),
            (KvFunction.Cas, Cas),
            (KvFunction.Delete, Delete),
            (KvFunction.Query, Query),
            (KvFunction.Scan, Scan),
        ];
}

/// <summary>The settings of the <c>records</c> workload.</summary>
internal sealed record RecordShape
{
    /// <summary>The number of distinct attribute values; at least 1.</summary>
    public int Attributes { get; init; } = 16;

    /// <summary>The number of keys in a scan; at least 1.</summary>
    public int Stretch { get; init; } = 10;
}

/// <summary>The settings of a transaction workload, named after Jepsen's options.</summary>
internal sealed record TransactionShape
{
    /// <summary>The minimum number of steps in a transaction; at least 1.</summary>
    public int MinLength { get; init; } = 1;

    /// <summary>The maximum number of steps in a transaction; at least <see cref="MinLength"/>.</summary>
    public int MaxLength { get; init; } = 4;

    /// <summary>The number of writes after which a key is replaced by a new one; at least 1.</summary>
    public int MaxWritesPerKey { get; init; } = 32;

    /// <summary>Whether all clients share one set of active keys.</summary>
    public bool HasCommonKeys { get; init; }

    /// <summary>Whether a <c>bank</c> transfer locks its accounts when it reads them.</summary>
    public bool ReadsForUpdate { get; init; }

    /// <summary>The total balance in the <c>bank</c> workload.</summary>
    public long Total { get; init; } = 100;

    /// <summary>The number of keys read together in the <c>long-fork</c> workload; at least 2.</summary>
    public int GroupSize { get; init; } = 2;

    /// <summary>
    /// Whether the client waits for each step before it sends the next, as in an interactive session. If false, it
    /// sends all known steps in one request.
    /// </summary>
    public bool IsStepByStep { get; init; } = true;

    /// <summary>Whether a step-by-step client buffers writes until its next read or its commit.</summary>
    internal bool BuffersWrites { get; init; }
}

/// <summary>
/// The retry policy for attempts that time out or are refused. A retry reuses the operation's sequence number.
/// </summary>
internal sealed record RetryPlan
{
    /// <summary>The maximum number of retries after the first attempt; at least 1.</summary>
    public int Count { get; init; } = 3;

    /// <summary>
    /// The timeout of one attempt. If it is set, it closes the attempt, so that a later reply is ignored. The default
    /// only starts the next attempt.
    /// </summary>
    public SimDuration AttemptTimeout
    {
        get => WrittenAttemptTimeout ?? DefaultAttemptTimeout;
        init => WrittenAttemptTimeout = value;
    }

    /// <summary>The time after which an attempt is sent again if it has no explicit timeout.</summary>
    internal SimDuration DefaultAttemptTimeout { get; init; } = RetryOptions.ShortestDefaultWait;

    /// <summary>The <see cref="AttemptTimeout"/> that was set, or null.</summary>
    internal SimDuration? WrittenAttemptTimeout { get; init; }

    /// <summary>Whether a timeout closes its attempt. The default must not fail a slow but healthy system.</summary>
    internal bool ClosesAttempts => WrittenAttemptTimeout is not null;

    /// <summary>
    /// Returns the timeout of the attempt after some retries, or null if it lasts until the deadline.
    /// </summary>
    internal SimDuration? TimeoutAfter(int retries) =>
        retries < Count ? AttemptTimeout : WrittenAttemptTimeout;

    /// <summary>The delay before the first retry. It doubles with each further retry.</summary>
    public SimDuration BackOff { get; init; } = 50.Milliseconds;

    /// <summary>Whether each delay is drawn between zero and the backoff (full jitter).</summary>
    public bool HasJitter { get; init; }

    /// <summary>
    /// The fraction of a client's operations that it can retry, beyond a reserve. Null for no limit.
    /// </summary>
    public Ratio? Budget { get; init; }

    /// <summary>Returns the delay before the next retry.</summary>
    /// <param name="retries">The number of retries so far.</param>
    /// <param name="jitter">The random stream for jitter.</param>
    internal SimDuration PauseAfter(int retries, RandomStream jitter)
    {
        SimDuration longest = BackOff * (1L << Math.Min(retries, 20));
        return HasJitter ? new SimDuration(jitter.NextBelow(longest.Nanoseconds + 1)) : longest;
    }
}

/// <summary>The arrival model of a workload, which is either open-loop or closed-loop.</summary>
/// <remarks>Source: Schroeder, Wierman, Harchol-Balter, "Open Versus Closed: A Cautionary Tale", NSDI 2006.</remarks>
internal closed record Arrival
{
    private Arrival() { }

    /// <summary>
    /// An open-loop model, in which operations start regardless of whether earlier ones have finished.
    /// </summary>
    /// <param name="Gap">The time between arrivals. An exponential distribution gives a Poisson process.</param>
    /// <param name="Spread">How arrivals are assigned to clients.</param>
    public sealed record Open(Distribution Gap, ClientSpread Spread = ClientSpread.Uniform) : Arrival
    {
        /// <summary>The change of the rate over time, or null for a constant rate.</summary>
        public RateCurve? Curve { get; init; }
    }

    /// <summary>
    /// A closed-loop model, in which each client waits for its operation to end and then for a think time before it
    /// starts the next.
    /// </summary>
    /// <param name="Think">The time between the end of an operation and the next.</param>
    public sealed record Closed(Distribution Think) : Arrival;
}

/// <summary>How the arrivals of an open-loop workload are assigned to clients.</summary>
internal enum ClientSpread
{
    /// <summary>Each arrival goes to a random client.</summary>
    Uniform,

    /// <summary>The clients take turns.</summary>
    RoundRobin,
}
