using System.Globalization;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>An entry of a scenario's <c>workload:</c>.</summary>
public sealed partial record WorkloadOptions : IValidatedOptions, IScriptedOptions
{
    private const int ClientCountMax = 1_000_000;

    [Option(
        "The workload's name, which must be unique in the scenario. Expectations refer to its history by this "
            + "name.",
        Default = "load, load-2 and so on"
    )]
    public required string Name { get; init; }

    [Option(
        "The kind of workload. For a kv-store: register, cas-register, counter, set, queue, unique-ids, "
            + "causal-pairs, visibility or lock. For a sharded database: records. For a database: multi-register, "
            + "list-append, rw-register, bank, long-fork or write-skew. For a message-broker: messages."
    )]
    public string Kind { get; init; } = "register";

    [Option(
        "The function of the 'script' that runs for each arrival, instead of 'kind' and 'mix'. It receives "
            + "{id, client, region, key}. It can call any component, and each call is one operation. Without "
            + "'rate' and 'think', it runs once at 'starts', like a migration.",
        Default = "none"
    )]
    public string? Run { get; init; }

    [Option(
        "The component that the clients call. A workload that runs a function once may omit it.",
        Default = "the only component"
    )]
    public required string Target { get; init; }

    [Option(
        "The endpoint that the clients call, if the target or the service behind it has 'endpoints'.",
        Default = "the first endpoint"
    )]
    public string? Endpoint { get; init; }

    [Option(
        "The number of clients in each region or zone, such as {eu: 6, us: 4}, or a total that is spread evenly over "
            + "the regions. The clients of a region are in none of its zones. Write a zone whose name several regions "
            + "share as eu/a. Without a topology, the only region is 'lab'.",
        Names = NameKind.Region,
        Default = "one client in each region, or one for each replica of a .NET application or of a target of "
            + "which the 'rate' would keep one replica more than half busy",
        Min = "1",
        Max = "1000000"
    )]
    public IReadOnlyList<KeyValuePair<string, int>> Clients { get; init; } = [];

    [Option(
        "The total arrival rate of an open-loop workload. Operations start regardless of whether earlier ones "
            + "have finished. Set either this or 'think'. "
            + "'stages: [{for: 30s, to: 400/s}]' changes it over time.",
        Min = "0/s"
    )]
    [MainFact]
    public Rate? Rate { get; init; }

    [Option(
        "The stages in which an open-loop rate ramps up or down, each like {for: 30s, to: 1000/s}. They begin "
            + "at 'starts', and the last rate continues afterwards."
    )]
    public IReadOnlyList<LoadStage> Stages { get; init; } = [];

    [Option(
        "The arrival process of an open-loop workload. 'poisson' has random intervals, and 'constant' equal "
            + "ones."
    )]
    public ArrivalPattern Arrival { get; init; } = ArrivalPattern.Poisson;

    [Option("The time at which the workload starts.")]
    public SimDuration Starts { get; init; }

    [Option("The duration for which new operations start.", Default = "until the end of the run")]
    public SimDuration? Lasts { get; init; }

    [Option(
        "The drain period at the end of the workload. For kind queue, every enqueue becomes a dequeue so that "
            + "the queue empties. For kind messages, producers stop so that consumers can catch up."
    )]
    public SimDuration Drain { get; init; }

    [Option(
        "The zero-based indexes of the operations to run. Skipping operations does not change the others. "
            + "'simlab shrink' sets this.",
        Min = "0",
        Default = "all operations"
    )]
    public IReadOnlyList<int> Only { get; init; } = [];

    [Option(
        "The number of the workload's random stream. Another number gives different operations and arrival "
            + "times, without changing faults, network or nodes.",
        Min = "0"
    )]
    public int Stream { get; init; }

    [Option(
        "The think time of a closed-loop workload, which each client waits between a reply and its next "
            + "operation. Set either this or 'rate'."
    )]
    public Distribution? Think { get; init; }

    [Option(
        "The workload's keys: their number, names and distribution, and whether they exist before the run."
    )]
    public KeyOptions Keys { get; init; } = new();

    [Option(
        "The percentages of reads, writes, compare-and-sets, deletes, queries and scans, which must total 100%.",
        Default = "the usual mix of the workload's kind"
    )]
    public MixOptions? Mix { get; init; }

    [Option(
        "The consistency of the workload's reads, such as {from: nearest} or {level: majority}. "
            + "'mix: {read: 80%, write: 20%}' sets their share."
    )]
    public ReadOptions Reads { get; init; } = new();

    [Option(
        "The consistency of the workload's writes, such as {ack: 1} or {ack: majority}. "
            + "'mix: {read: 80%, write: 20%}' sets their share."
    )]
    public WriteOptions Writes { get; init; } = new();

    [Option(
        "A name for the workload's single operation, such as place-order, for use in 'slo' and 'expect'. The "
            + "operation is a write unless 'mix' selects another type."
    )]
    public string? Op { get; init; }

    [Option(
        "The size of each written value, record, or list or set element. It affects latency, queues, traffic "
            + "and cost wherever the value is sent or copied. It is also the default entry-size and record-size of "
            + "caches and databases. Counters and ids stay numbers. If off, a value is an 8-byte number, and caches "
            + "and databases use their own sizes. With 'run', it is the size of the preloaded values."
    )]
    public ByteSize? Value { get; init; }

    [Option("The minimum number of steps in a transaction.", Min = "1", Max = "1000", Default = "1")]
    public int? MinTxnLength { get; init; }

    [Option("The maximum number of steps in a transaction.", Min = "1", Max = "1000", Default = "4")]
    public int? MaxTxnLength { get; init; }

    [Option("The number of writes after which a key is replaced by a new one.", Min = "1", Default = "32")]
    public int? MaxWritesPerKey { get; init; }

    [Option(
        "Whether closed-loop clients share one set of active keys, for kinds list-append, rw-register and "
            + "commands. If true, at most 'count' keys are in use, which increases contention. If false, each "
            + "client replaces keys independently.",
        Default = "false"
    )]
    public bool? CommonKeys { get; init; }

    [Option(
        "The total balance for kind bank, which is initially split evenly across the accounts.",
        Min = "1",
        Default = "100"
    )]
    public int? Total { get; init; }

    [Option(
        "Whether a transfer of kind bank locks its accounts in key order, like SELECT ... FOR UPDATE. "
            + "Without it, transfers overwrite each other under read-committed.",
        Default = "false"
    )]
    [Decision]
    public bool? ForUpdate { get; init; }

    [Option(
        "The number of keys that are read together, for kind long-fork.",
        Min = "2",
        Max = "100",
        Default = "2"
    )]
    public int? GroupSize { get; init; }

    [Option(
        "The number of distinct attribute values, for kind records.",
        Min = "1",
        Max = "10000",
        Default = "16"
    )]
    public int? Attributes { get; init; }

    [Option("The number of consecutive keys in a scan, for kind records.", Min = "1", Default = "10")]
    public int? Stretch { get; init; }

    [Option(
        "The delay between a write's acknowledgement and the read of its key, for kind visibility.",
        Default = "0s"
    )]
    public SimDuration? ReadAfter { get; init; }

    [Option(
        "Whether a client waits for each step of a transaction before it sends the next. If false, it sends "
            + "all known steps in one request."
    )]
    public bool StepByStep { get; init; } = true;

    [Option(
        "The percentage of operations that go to a random replica instead of the nearest. With 'fail-fast', "
            + "they also go to dead replicas.",
        Min = "0%",
        Max = "100%"
    )]
    [MainFact("100%")]
    public Ratio Roam
    {
        get;
        init => (field, HasRoam) = (value, true);
    }

    /// <summary>Whether the scenario sets <see cref="Roam"/>, even if to zero.</summary>
    internal bool HasRoam { get; private init; }

    /// <summary>Whether each client waits for a response before it sends its next request.</summary>
    internal bool IsClosedLoop => this is { Rate: null, Stages: [], RunsOnce: false };

    [Option(
        "The timeout of an operation, including retries. An operation that gets no reply in time counts as "
            + "failed, with an unknown outcome. Without 'rate', the default is at least ten times the latency "
            + "that the clients and the service times imply.",
        Max = "365d"
    )]
    [MainFact]
    public SimDuration Timeout
    {
        get => WrittenTimeout ?? 1.Seconds;
        init => WrittenTimeout = value;
    }

    /// <summary>The <c>timeout</c> that the scenario sets, or null.</summary>
    internal SimDuration? WrittenTimeout { get; private init; }

    [Option(
        "The producer's batching, acknowledgement and retry settings, for kind messages.",
        Default = "{}"
    )]
    public ProducerOptions? Producer { get; init; }

    [Option("The retry policy for attempts that time out or are refused. If off, clients do not retry.")]
    [Decision("off")]
    public RetryOptions? Retry { get; init; }

    [Option(
        "Whether a refused connection fails the attempt. If false, the client keeps trying replicas until "
            + "'timeout'.",
        Default = "false for a store or broker, and an HTTP client tries each replica once"
    )]
    public bool? FailFast { get; init; }

    [Option(
        "The transport between clients and the component. 'tcp' retransmits a lost message after 200 ms and "
            + "doubles the delay each time. 'datagrams' never retransmits."
    )]
    public Transport Transport { get; init; } = Transport.Tcp;

    /// <summary>Whether the workload is a one-off job, whose function runs once at <see cref="Starts"/>.</summary>
    internal bool RunsOnce => this is { Run: not null, Rate: null, Think: null };

    /// <summary>The calls that the function in <see cref="Run"/> can make.</summary>
    internal IReadOnlyList<EndpointCall> ScriptCalls { get; private set; } = [];

    /// <summary>The target, and the other components that the clients call.</summary>
    internal IEnumerable<string> Callees =>
        ScriptCalls.Select(call => call.Component).Prepend(Target).Distinct(StringComparer.Ordinal);

    /// <inheritdoc/>
    void IScriptedOptions.SetScriptCalls(IReadOnlyList<EndpointCall> calls) => ScriptCalls = calls;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if ((Rate is null) == (Think is null) && !RunsOnce)
        {
            yield return (
                "rate",
                "a workload needs exactly one of 'rate' (open loop) and 'think' (closed loop)"
            );
        }

        if (Stages.Count > 0 && Rate is null)
        {
            yield return ("stages", "'stages' requires an initial 'rate'");
        }

        if (Mix is { TotalMillionths: not 1_000_000 and var all })
        {
            yield return (
                "mix",
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"the percentages in 'mix' add up to {all / 10_000m:0.####}%, not 100%"
                )
            );
        }

        if (Op is not null && Mix is { IsSingleKind: false })
        {
            yield return ("op", "'op' requires a 'mix' with one operation type, such as {write: 100%}");
        }

        foreach ((string Key, string Message) problem in ValidateClients())
        {
            yield return problem;
        }
    }

    private IEnumerable<(string Key, string Message)> ValidateClients()
    {
        if (Kind == "visibility" && (Think is null || Keys.Count < Clients.Sum(group => (long)group.Value)))
        {
            yield return (
                "kind",
                "a workload of kind 'visibility' needs a 'think' time and at least one key per client"
            );
        }

        if (Clients.Sum(group => (long)group.Value) > ClientCountMax)
        {
            yield return ("clients", $"a workload can have at most {ClientCountMax} clients");
        }

        if (RunsOnce && Clients.Sum(group => (long)group.Value) > 1)
        {
            yield return ("clients", "a workload without 'rate' or 'think' runs once, so it has one client");
        }

        if (Timeout <= SimDuration.Zero)
        {
            yield return ("timeout", "the timeout must be greater than zero");
        }
    }

    /// <summary>Returns the keys that are invalid for a workload kind, each with an error message.</summary>
    public IEnumerable<(string Key, string Message)> MisfitsOf(WorkloadKind kind) =>
        WorkloadValidation.Validate(this, kind);
}

/// <summary>The transport between clients and a component.</summary>
public enum Transport
{
    /// <summary>Independent messages, which are not retransmitted.</summary>
    Datagrams,

    /// <summary>TCP connections, each with one request in flight at a time.</summary>
    Tcp,
}

/// <summary>The arrival process of an open-loop workload.</summary>
public enum ArrivalPattern
{
    /// <summary>Exponentially distributed intervals.</summary>
    Poisson,

    /// <summary>Equal intervals.</summary>
    Constant,
}
