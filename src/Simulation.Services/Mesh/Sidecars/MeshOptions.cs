using Simulation.Components;
using Simulation.Components.Services.Balancing;
using Simulation.Components.Stores;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>Options for a component of kind <c>mesh</c>.</summary>
/// <remarks>
/// The defaults are from Istio 1.24, "Destination Rule", "Virtual Service" and "pilot-discovery"
/// (PILOT_DEBOUNCE_AFTER, PILOT_DEBOUNCE_MAX); Linkerd 2, "Retries" and "Circuit Breaking"; and Envoy's v3
/// API, "Circuit breakers", "Outlier detection" and "Router".
/// </remarks>
internal sealed record MeshOptions : IValidatedOptions, IConditionalOptions
{
    private static readonly SimDuration DefaultHop = 660.Microseconds;

    private readonly bool? _locality;

    [Option(
        "The services and gateways in the mesh. Its rules apply only to calls between them.",
        Names = NameKind.Component
    )]
    public required IReadOnlyList<string> Of { get; init; }

    [Option(
        "The nodes, zones, regions or clouds that host the control plane, with one replica per node.",
        Names = NameKind.Place,
        Default = "one dedicated node"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "The product whose defaults apply. istio picks the less busy of two replicas and retries a failed "
            + "connection twice on other replicas. linkerd picks the faster of two connected replicas and does not "
            + "retry. envoy uses round-robin, does not retry and allows 1024 concurrent requests."
    )]
    public MeshProduct Like { get; init; } = MeshProduct.Istio;

    [Option(
        "How sidecars are modelled. With rules, each caller applies the rules at no cost. With "
            + "processes, each replica has a proxy that can crash (sidecar-crash), and every request and "
            + "response passes through two proxies."
    )]
    public SidecarMode Sidecars { get; init; }

    // Source: Istio 1.15, "Performance and Scalability". Proxies add 2.65 ms at the 90th percentile, which
    // is divided here over the four passes of a call.
    [Option(
        "The latency of one pass through a proxy with 'sidecars: processes'. A call makes four passes.",
        Min = "1us",
        Max = "10s"
    )]
    public SimDuration Hop { get; init; } = DefaultHop;

    [Option("Which failed calls are retried, and how often.")]
    public MeshRetryOptions Retries { get; init; } = new();

    [Option(
        "How long a try waits for a new connection to a dead or partitioned machine before it fails as a "
            + "connect-failure.",
        Min = "1ms",
        Default = "10s with istio, 5s with envoy, 1s with linkerd"
    )]
    public SimDuration? ConnectTimeout { get; init; }

    [Option("Outlier detection, which ejects failing replicas. Requires 'like: istio' or 'like: envoy'.")]
    public OutlierOptions? Outliers { get; init; }

    [Option("A circuit breaker that ejects failing replicas. Requires 'like: linkerd'.")]
    public MeshBreakerOptions? Breaker { get; init; }

    [Option(
        "The percentage of healthy replicas in a locality level below which its ejected replicas get traffic again. "
            + "No level panics while the levels' healthy percentages add up to 72%. With 0%, calls fail while all "
            + "replicas are ejected. Requires 'outliers'.",
        Max = "100%",
        Default = "50% with envoy, 0% with istio"
    )]
    public Ratio? Panic { get; init; }

    [Option(
        "Whether calls stay in the caller's zone, then its region, while at least 71% of the replicas "
            + "there are healthy. Applies to istio with 'outliers'."
    )]
    public bool Locality
    {
        get => _locality ?? true;
        init => _locality = value;
    }

    [Option(
        "The maximum number of concurrent requests from one caller to a component. Further requests are "
            + "rejected.",
        Min = "1",
        Default = "1024 with envoy, otherwise unlimited"
    )]
    public int? Requests { get; init; }

    [Option(
        "The maximum number of HTTP/1.1 connections from one caller to a component, including idle ones. Each carries "
            + "one request, and further requests wait. Every replica can have one connection beyond the limit. gRPC "
            + "calls share a connection, so they never wait.",
        Min = "1",
        Default = "1024 with envoy, otherwise unlimited"
    )]
    public int? Connections { get; init; }

    [Option(
        "The maximum number of requests from one caller to a component that wait for one of its 'connections'. "
            + "Further requests are rejected and not retried.",
        Min = "1",
        Default = "1024 with envoy, otherwise unlimited"
    )]
    public int? Pending { get; init; }

    [Option("The mutual TLS certificate settings. Certificates are checked when a connection opens.")]
    public CertificateOptions Certificates { get; init; } = new();

    [Option("How soon the control plane pushes changed endpoints and rules to callers.")]
    public PushOptions Push { get; init; } = new();

    [Option("A deliberate bug for testing the checkers.")]
    public PlantedMeshBug Planted { get; init; }

    /// <summary>The load balancer settings that the product implies.</summary>
    internal BalancerOptions Balance =>
        new()
        {
            By = Like switch
            {
                MeshProduct.Istio => BalancerStrategy.Choices,
                MeshProduct.Linkerd => BalancerStrategy.Fastest,
                _ => BalancerStrategy.RoundRobin,
            },
            Outliers = Breaker?.AsOutliers ?? Outliers,
        };

    /// <summary>The effective value of <see cref="Panic"/>.</summary>
    internal Ratio PanicBelow => Panic ?? (Like == MeshProduct.Envoy ? new Ratio(500_000) : Ratio.Zero);

    /// <summary>The effective value of <see cref="Requests"/>.</summary>
    internal int RequestsMax => Requests ?? DefaultLimit;

    /// <summary>The effective value of <see cref="Connections"/>.</summary>
    internal int ConnectionsMax => Connections ?? DefaultLimit;

    /// <summary>The effective value of <see cref="Pending"/>.</summary>
    internal int PendingMax => Pending ?? DefaultLimit;

    /// <summary>
    /// Whether the proxy has no default conditions. A Linkerd ServiceProfile's budget comes with its own.
    /// </summary>
    internal bool NeedsRetryConditions =>
        Like == MeshProduct.Envoy || (Like == MeshProduct.Linkerd && Retries.Budget is null);

    /// <summary>The effective value of <see cref="MeshRetryOptions.Max"/>.</summary>
    internal int RetriesMax =>
        Retries.Max
        ?? (
            Like == MeshProduct.Istio ? 2
            : Retries is { RetryOn: null, PerTryTimeout: null } ? 0
            : 1
        );

    /// <summary>The effective value of <see cref="MeshRetryOptions.AvoidTried"/>.</summary>
    internal bool AvoidsTriedReplicas => Retries.AvoidTried ?? Like == MeshProduct.Istio;

    /// <summary>The effective value of <see cref="ConnectTimeout"/>.</summary>
    internal SimDuration EffectiveConnectTimeout =>
        ConnectTimeout
        ?? Like switch
        {
            MeshProduct.Istio => 10.Seconds,
            MeshProduct.Envoy => 5.Seconds,
            _ => 1.Seconds,
        };

    /// <summary>Whether <see cref="Locality"/> applies. Istio fails over only with outlier detection.</summary>
    internal bool SupportsLocality => Like == MeshProduct.Istio && Outliers is not null;

    /// <summary>The fraction of the calls that may be retried, or null if there is no such limit.</summary>
    internal Ratio? CallBudget =>
        Like == MeshProduct.Linkerd || Retries.More is not null ? Retries.Budget : null;

    private int DefaultLimit => Like == MeshProduct.Envoy ? 1_024 : int.MaxValue;

    /// <summary>Whether Envoy's retry budget applies, which replaces <see cref="MeshRetryOptions.AtOnce"/>.</summary>
    private bool HasConcurrencyBudget =>
        Like != MeshProduct.Linkerd && Retries is { MinAtOnce: not null } or { Budget: not null, More: null };

    /// <summary>Returns the limit on one caller's concurrent retries, given its open tries.</summary>
    /// <remarks>Source: Envoy, <c>RetryBudgetImpl</c> in <c>resource_manager_impl.h</c>.</remarks>
    internal long RetriesAtOnce(long openTries) =>
        !HasConcurrencyBudget ? Retries.AtOnce ?? (Like == MeshProduct.Envoy ? 3 : int.MaxValue)
        : Planted == PlantedMeshBug.RetryOutsideBudget ? int.MaxValue
        : Math.Max(
            Retries.MinAtOnce ?? 3,
            openTries * (Retries.Budget?.Millionths ?? 200_000) / Ratio.One.Millionths
        );

    /// <inheritdoc/>
    IEnumerable<OptionCondition> IConditionalOptions.Conditions =>
        [
            OptionCondition.Requires(
                "'like: istio' or 'like: envoy'",
                Like != MeshProduct.Linkerd,
                "connections",
                "pending",
                "retries.min-at-once"
            ),
            OptionCondition.Requires(
                "'connections'",
                Like == MeshProduct.Linkerd || ConnectionsMax < int.MaxValue,
                "pending"
            ),
            new(
                !HasConcurrencyBudget,
                ["retries.at-once"],
                "with a retry budget, which replaces it",
                "use 'min-at-once'"
            ),
        ];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Of.Count == 0)
        {
            yield return ("of", "a mesh needs at least one member: list services or gateways");
        }

        if (Sidecars == SidecarMode.Rules && Hop != DefaultHop)
        {
            yield return ("hop", "'hop' requires 'sidecars: processes'");
        }

        if (Like == MeshProduct.Linkerd && Outliers is not null)
        {
            yield return ("outliers", "Linkerd does not support 'outliers': use 'breaker'");
        }

        if (Like != MeshProduct.Linkerd && Breaker is not null)
        {
            yield return ("breaker", "'breaker' requires 'like: linkerd': use 'outliers' instead");
        }

        if (Panic is not null && Outliers is null)
        {
            yield return ("panic", "'panic' requires 'outliers'");
        }

        if (
            RetriesMax == 0
            && Retries != new MeshRetryOptions { Max = Retries.Max, PerTryTimeout = Retries.PerTryTimeout }
        )
        {
            yield return (
                "retries",
                "retry limits have no effect without retries: set 'max', such as 'max: 2'"
            );
        }

        if (
            Retries.RetryOn is not null
            && RetryConditions.Of(this, isRpc: false).IsEmpty
            && RetryConditions.Of(this, isRpc: true).IsEmpty
        )
        {
            yield return (
                "retries",
                "no simulated failure meets the conditions in 'retry-on': add one such as connect-failure or 5xx"
            );
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        if (_locality is not null && !SupportsLocality)
        {
            yield return (
                "locality",
                "'locality' has no effect, and calls go to all zones: it requires 'like: istio' and 'outliers'"
            );
        }

        if (NeedsRetryConditions && RetriesMax > 0 && Retries.RetryOn is null)
        {
            yield return (
                "retries",
                "without 'retry-on', this proxy retries no server error: write 'retry-on: 5xx'"
            );
        }

        if (
            Retries.PerTryTimeout is not null
            && RetriesMax > 0
            && !RetryConditions.Of(this, isRpc: false).Matches(FailureKind.Timeout)
        )
        {
            yield return (
                "retries",
                "a try that exceeds 'per-try-timeout' is not retried: add reset, gateway-error or 5xx to 'retry-on'"
            );
        }
    }
}

/// <summary>Options for the <c>breaker:</c> of a mesh.</summary>
internal sealed record MeshBreakerOptions
{
    [Option("The number of consecutive failures after which a caller ejects a replica.", Min = "1")]
    public int Failures { get; init; } = 7;

    [Option(
        "The initial ejection time. A single call then probes the replica, and each failed probe doubles "
            + "the time.",
        Min = "1ms"
    )]
    public SimDuration From { get; init; } = 1.Seconds;

    [Option("The maximum ejection time.", Min = "1ms")]
    public SimDuration To { get; init; } = 60.Seconds;

    /// <summary>The equivalent outlier detection options.</summary>
    internal OutlierOptions AsOutliers =>
        new()
        {
            Failures = Failures,
            For = From,
            MaxFor = To,
            Max = Ratio.One,
        };
}

/// <summary>Options for the <c>certificates:</c> of a mesh.</summary>
internal sealed record CertificateOptions
{
    [Option("The lifetime of a certificate.", Min = "1s")]
    public SimDuration Life { get; init; } = (24 * 60).Minutes;

    [Option(
        "The percentage of a certificate's lifetime after which a member renews it.",
        Min = "1%",
        Max = "99%"
    )]
    public Ratio RenewAt { get; init; } = new(500_000);
}

/// <summary>Options for the <c>push:</c> of a mesh.</summary>
internal sealed record PushOptions
{
    [Option("How long the configuration must be unchanged before the control plane pushes it.", Min = "1ms")]
    public SimDuration Settle { get; init; } = 100.Milliseconds;

    [Option("The maximum delay before a change is pushed, even if changes continue.", Min = "1ms")]
    public SimDuration AtMost { get; init; } = 10.Seconds;
}

/// <summary>How sidecars are modelled.</summary>
internal enum SidecarMode
{
    /// <summary>Each caller applies the rules itself.</summary>
    Rules,

    /// <summary>A proxy process beside each replica.</summary>
    Processes,
}

/// <summary>The product whose defaults a mesh uses.</summary>
internal enum MeshProduct
{
    /// <summary>Istio.</summary>
    Istio,

    /// <summary>Linkerd 2.</summary>
    Linkerd,

    /// <summary>Envoy with its own defaults, not those of a control plane.</summary>
    Envoy,
}

/// <summary>A deliberate bug in a mesh, used to show that a checker detects it.</summary>
internal enum PlantedMeshBug
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>Retries ignore the retry budget.</summary>
    RetryOutsideBudget,
}
