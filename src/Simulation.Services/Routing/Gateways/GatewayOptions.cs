using Simulation.Components.Calls;
using Simulation.Components.Services.Balancing;
using Simulation.Components.Workloads;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Routing.Gateways;

/// <summary>Options for a component of kind <c>gateway</c>.</summary>
/// <remarks>
/// The defaults are from Envoy's v3 API: "Router" (timeout), "JWT authentication", "Rate limit" and
/// "Admission control".
/// </remarks>
internal sealed record GatewayOptions : IValidatedOptions, IReplicaLimits, IHasBackends
{
    [Option(
        "The nodes, zones, regions or clouds that host the replicas, with one replica per node.",
        Names = NameKind.Place,
        Default = "all nodes"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option("The routes. A request uses the first route that matches its key.")]
    public required IReadOnlyList<GatewayRoute> Routes { get; init; }

    [Option("The timeout for a call to a backend.", Min = "1ms")]
    [Decision(IsMain = true)]
    public SimDuration Timeout { get; init; } = 15.Seconds;

    [Option("How the gateway selects a replica of each backend.")]
    public BalancerOptions Balance { get; init; } = new();

    [Option("Validates client tokens. If off, all clients are accepted.")]
    public GatewayAuth? Auth { get; init; }

    [Option("Limits the request rate.")]
    public GatewayLimit? Limit { get; init; }

    [Option(
        "Whether a read shares the response of an in-flight read of the same key. A coalesced read may "
            + "miss a recent write."
    )]
    [Decision(IsMain = true)]
    public bool Coalesce { get; init; }

    [Option("Rejects requests that would probably fail, so that the backends can recover.")]
    [Decision]
    public GatewayShed? Shed { get; init; }

    /// <summary>Returns false with a rate limit, because more clients would change what it admits.</summary>
    bool IReplicaLimits.IsServedByAnyReplica(RequestType request, Node node) => Limit is null;

    /// <summary>Returns the cost of receiving the request and its backend's response.</summary>
    double IReplicaLimits.BusySecondsOf(RequestType request, Node node) => 2 * node.MessageCost.TotalSeconds;

    /// <summary>The distinct backends in route order.</summary>
    internal IReadOnlyList<string> Backends =>
        [.. Routes.SelectMany(route => route.AllBackends).Distinct(StringComparer.Ordinal)];

    IReadOnlyList<string> IHasBackends.Backends => Backends;

    /// <summary>All components that the gateway depends on.</summary>
    internal IReadOnlyList<string> Uses
    {
        get
        {
            IEnumerable<string?> names = [.. Backends, Auth?.KeysFrom, Limit?.Shared];
            return [.. names.OfType<string>().Distinct(StringComparer.Ordinal)];
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Routes.Count == 0)
        {
            yield return ("routes", "a gateway needs at least one route, such as [{to: shop}]");
        }

        for (int index = 1; index < Routes.Count; index++)
        {
            if (Routes.Take(index).FirstOrDefault(earlier => earlier.Covers(Routes[index])) is { } before)
            {
                yield return (
                    "routes",
                    $"the route for '{Routes[index].Keys}' is unreachable: "
                        + $"the earlier route for '{before.Keys}' matches all its keys"
                );
            }
        }
    }
}

/// <summary>A route from matching keys to a backend.</summary>
internal sealed record GatewayRoute : IValidatedOptions
{
    [Option("The key to match, or a prefix followed by a star, such as k1*.")]
    public string Keys { get; init; } = "*";

    [Option("The backend that provides the response.", Names = NameKind.Component)]
    public required string To { get; init; }

    [Option(
        "Additional backends that are called in parallel. The response waits for all of them and names "
            + "any that failed. A route with this option accepts only reads.",
        Names = NameKind.Component
    )]
    public IReadOnlyList<string> Together { get; init; } = [];

    /// <summary>All backends of the route.</summary>
    internal IReadOnlyList<string> AllBackends => [To, .. Together];

    private KeyPattern Pattern => new(Keys);

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (!Pattern.IsValid)
        {
            yield return ("keys", "must be a key, or a prefix followed by a star, such as k1*");
        }

        if (AllBackends.Distinct(StringComparer.Ordinal).Count() < AllBackends.Count)
        {
            yield return ("together", "a component may appear only once in 'to' and 'together'");
        }
    }

    /// <summary>Returns whether the route matches a key.</summary>
    internal bool Matches(string key) => Pattern.Matches(key);

    /// <summary>Returns whether the route matches every key that another route matches.</summary>
    internal bool Covers(GatewayRoute other) => Pattern.Covers(other.Pattern);
}

/// <summary>Options for <c>auth:</c>.</summary>
internal sealed record GatewayAuth
{
    [Option("The component that serves the keys used to validate tokens.", Names = NameKind.Component)]
    public required string KeysFrom { get; init; }

    [Option(
        "How long the signing keys are cached. After that, requests wait until the keys are fetched "
            + "again.",
        Min = "1ms"
    )]
    [Decision]
    public SimDuration Cached { get; init; } = 10.Minutes;

    [Option(
        "The timeout for fetching the signing keys, like Envoy's remote_jwks.http_uri.timeout.",
        Min = "1ms"
    )]
    public SimDuration Timeout { get; init; } = 1.Seconds;

    [Option("The clock skew that is tolerated before a valid token is rejected as expired or not yet valid.")]
    public SimDuration Skew { get; init; } = 60.Seconds;

    [Option("The lifetime of a client's token. Clients renew their tokens before they expire.", Min = "1s")]
    public SimDuration Life { get; init; } = 60.Minutes;
}

/// <summary>Options for <c>limit:</c>.</summary>
internal sealed record GatewayLimit : IValidatedOptions
{
    private readonly int? _burst;
    private readonly WithoutCount? _without;
    private readonly SimDuration? _timeout;

    [Option("The maximum sustained request rate.")]
    [Decision(IsMain = true)]
    public required Rate Rate { get; init; }

    [Option("The maximum burst of requests after an idle period. Does not apply with 'shared'.", Min = "1")]
    public int Burst
    {
        get => _burst ?? 20;
        init => _burst = value;
    }

    [Option("The scope of the limit: per client, per key, or all requests together.")]
    [Decision]
    public LimitedBy By { get; init; } = LimitedBy.Client;

    [Option(
        "A store that counts requests across all replicas, in fixed windows and without 'burst'. If off, "
            + "each replica has its own limit.",
        Names = NameKind.Component
    )]
    public string? Shared { get; init; }

    [Option(
        "The timeout of a call to the 'shared' store, like that of Envoy's rate limit filter.",
        Min = "1ms"
    )]
    public SimDuration Timeout
    {
        get => _timeout ?? 20.Milliseconds;
        init => _timeout = value;
    }

    [Option("Whether to allow or refuse requests while the 'shared' store is unavailable.")]
    [Decision]
    public WithoutCount Without
    {
        get => _without ?? WithoutCount.Allow;
        init => _without = value;
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate() => [];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        if (Shared is not null && _burst is not null)
        {
            yield return (
                "burst",
                "'burst' has no effect with 'shared', which counts in fixed windows: remove it, and write a longer "
                    + "window such as 'rate: 200/10s' to allow bursts"
            );
        }

        foreach (
            (string key, bool isSet) in new[]
            {
                ("timeout", _timeout is not null),
                ("without", _without is not null),
            }
        )
        {
            if (Shared is null && isSet)
            {
                yield return (
                    key,
                    $"'{key}' has no effect without 'shared': remove it, or name a store in 'shared'"
                );
            }
        }
    }
}

/// <summary>The scope of a rate limit.</summary>
internal enum LimitedBy
{
    /// <summary>One limit per client.</summary>
    Client,

    /// <summary>One limit per key.</summary>
    Key,

    /// <summary>One limit for all requests.</summary>
    All,
}

/// <summary>The behaviour of a rate limit while its shared counter is unavailable.</summary>
internal enum WithoutCount
{
    /// <summary>Requests are allowed (fail open).</summary>
    Allow,

    /// <summary>Requests are rejected (fail closed).</summary>
    Refuse,
}

/// <summary>Options for <c>shed:</c>.</summary>
internal sealed record GatewayShed : IValidatedOptions
{
    private static readonly Ratio DefaultBelow = new(950_000);
    private static readonly Ratio DefaultMost = new(800_000);

    [Option("The success rate below which the gateway starts to shed load.", Min = "1%", Max = "100%")]
    [Decision("95%")]
    public Ratio Below { get; init; } = DefaultBelow;

    [Option("The maximum percentage of requests that are rejected.", Max = "100%")]
    public Ratio Most { get; init; } = DefaultMost;

    [Option("The window over which the success rate is measured.", Min = "1s")]
    public SimDuration Window { get; init; } = 30.Seconds;

    [Option(
        "Uses Google's client-side throttling instead of 'below' and 'most'. Shedding starts when "
            + "requests exceed this multiple of the successful responses.",
        Min = "1",
        Max = "1000"
    )]
    public int? Throttle { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Throttle is not null && (Below != DefaultBelow || Most != DefaultMost))
        {
            yield return ("throttle", "'throttle' cannot be combined with 'below' or 'most'");
        }
    }
}
