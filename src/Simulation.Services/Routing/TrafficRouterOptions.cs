using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Routing;

/// <summary>How a router selects the endpoint for a client.</summary>
internal enum RoutingStrategy
{
    /// <summary>The first healthy endpoint in order.</summary>
    Failover,

    /// <summary>In proportion to the endpoints' weights, as for canary releases and brown-outs.</summary>
    Weighted,

    /// <summary>The endpoint with the lowest network latency.</summary>
    Latency,

    /// <summary>The nearest endpoint by zone, region and cloud. Ties go to the first in order.</summary>
    Geo,
}

/// <summary>What a health check tests.</summary>
internal enum HealthCheckDepth
{
    /// <summary>Whether the process responds, without testing its dependencies.</summary>
    Shallow,

    /// <summary>A client-like read that passes through all dependencies.</summary>
    Deep,

    /// <summary>
    /// A deep check that also fails if the replica redirects, so that only a primary is healthy.
    /// </summary>
    [AlsoWritten("leader")]
    Primary,
}

/// <summary>The mechanism that moves traffic between endpoints.</summary>
internal enum TrafficMover
{
    /// <summary>The name servers, based on their health checks.</summary>
    HealthChecks,

    /// <summary>The control plane, based on the name servers' health checks.</summary>
    ControlPlane,
}

/// <summary>How clients learn their endpoint.</summary>
internal enum RoutingMode
{
    /// <summary>Clients query name servers and cache the answer for its TTL.</summary>
    Dns,

    /// <summary>The network routes clients, and a change reaches them once routes have converged.</summary>
    Anycast,
}

/// <summary>Options for a component of kind <c>traffic-router</c>.</summary>
internal sealed record TrafficRouterOptions : ITrafficRouterOptions, IValidatedOptions, IConditionalOptions
{
    private readonly RoutingStrategy? _strategy;

    [Option(
        "The component that receives the traffic, or several services or gateways, such as one for each site. "
            + "It may be omitted if exactly one service is not called by another component.",
        Names = NameKind.Component,
        Evident = ComponentPart.Front
    )]
    public required IReadOnlyList<string> Target { get; init; } = [];

    [Option(
        "The endpoints in priority order. Each is a node, zone, region or cloud, and consists of the "
            + "target's replicas there.",
        Names = NameKind.Place,
        Default = "the keys of 'weights', or with 'strategy' latency or geo, the target's regions"
    )]
    public required IReadOnlyList<string> Order { get; init; }

    [Option(
        "How the endpoint for a client is selected: failover, weighted, latency or geo. 'weights' implies weighted."
    )]
    [Decision]
    public RoutingStrategy Strategy
    {
        get => _strategy ?? (Weights.Count > 0 ? RoutingStrategy.Weighted : RoutingStrategy.Failover);
        init => _strategy = value;
    }

    [Option(
        "Each endpoint's percentage of traffic with 'strategy: weighted'. Unlisted endpoints get none.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<KeyValuePair<string, Ratio>> Weights { get; init; } = [];

    [Option("With 'strategy: weighted', whether a client stays on the same endpoint while it is healthy.")]
    public bool Sticky { get; init; }

    [Option(
        "With 'strategy: weighted', whether an endpoint's weight is reduced by its fraction of failed "
            + "health checks."
    )]
    public bool BrownOut { get; init; }

    [Option("The health check settings.")]
    public HealthCheckOptions Health { get; init; } = new();

    [Option(
        "What moves traffic with 'strategy: failover': health-checks, or the control-plane, which models "
            + "editing DNS records and cannot move traffic during a control plane outage."
    )]
    [Decision(IsOnlyIfSet = true)]
    public TrafficMover MovedBy { get; init; } = TrafficMover.HealthChecks;

    [Option(
        "With 'strategy: failover', the minimum time after a move before traffic fails back. This damps "
            + "flapping.",
        Min = "0s"
    )]
    [Decision("1m")]
    public SimDuration HoldDown { get; init; }

    [Option("How clients learn their endpoint: dns or anycast.")]
    [Decision(IsMain = true)]
    public RoutingMode Mode { get; init; } = RoutingMode.Dns;

    [Option("How long a client caches a DNS answer.", Min = "0s")]
    [AlsoWritten("ttl")]
    [Decision(IsMain = true)]
    public SimDuration DnsTtl { get; init; } = 30.Seconds;

    [Option("The percentage of clients that ignore the TTL and cache a DNS answer forever.", Max = "100%")]
    public Ratio IgnoreTtl { get; init; }

    [Option("Whether a client uses its expired DNS answer while no name server responds.")]
    [Decision]
    public bool ServeStale { get; init; } = true;

    [Option("How long a route change takes to reach the clients with 'mode: anycast'.")]
    public Distribution Convergence { get; init; } = Distribution.Constant(5_000_000_000);

    [Option(
        "The nodes, zones, regions or clouds that host name servers, with one per node. Each runs its "
            + "own health checks.",
        Names = NameKind.Place,
        Default = "one dedicated node"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    /// <inheritdoc/>
    IEnumerable<OptionCondition> IConditionalOptions.Conditions =>
        [
            OptionCondition.Requires("'mode: anycast'", Mode == RoutingMode.Anycast, "convergence"),
            OptionCondition.Requires(
                "'mode: dns'",
                Mode == RoutingMode.Dns,
                "dns-ttl",
                "ignore-ttl",
                "serve-stale"
            ),
            OptionCondition.Requires(
                "'strategy: failover'",
                Strategy == RoutingStrategy.Failover,
                "hold-down"
            ),
        ];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Target.Count == 0)
        {
            yield return ("target", "name at least one component");
        }

        if (Order.Count == 0)
        {
            yield return ("order", "name at least one endpoint");
        }

        if (Strategy == RoutingStrategy.Weighted && !Weights.Any(weight => weight.Value.Millionths > 0))
        {
            yield return (
                "weights",
                "'strategy: weighted' requires at least one positive weight, such as {aws-eu: 90%}"
            );
        }

        if (Strategy != RoutingStrategy.Weighted && (Weights.Count > 0 || Sticky || BrownOut))
        {
            yield return ("strategy", "'weights', 'sticky' and 'brown-out' require 'strategy: weighted'");
        }

        if (Strategy != RoutingStrategy.Failover && MovedBy == TrafficMover.ControlPlane)
        {
            yield return ("moved-by", "'moved-by: control-plane' requires 'strategy: failover'");
        }

        foreach ((string place, _) in Weights.Where(weight => !Order.Contains(weight.Key)))
        {
            yield return ("weights", $"'{place}' is not an endpoint: add it to 'order'");
        }
    }
}

/// <summary>Options for a router's health checks.</summary>
internal sealed record HealthCheckOptions : IValidatedOptions
{
    private readonly SimDuration? _timeout;

    [Option("How often each replica is checked.", Min = "1ms")]
    [AlsoWritten("inter", "interval")]
    [Decision(IsMain = true)]
    public SimDuration Every { get; init; } = 10.Seconds;

    [Option("The number of consecutive failed checks after which a replica is unhealthy.", Min = "1")]
    [AlsoWritten("fall", "failures")]
    [Decision("1", IsMain = true, ProlongsWait = true)]
    public int UnhealthyAfter { get; init; } = 3;

    [Option("The number of consecutive successful checks after which a replica is healthy again.", Min = "1")]
    [AlsoWritten("rise", "successes")]
    [Decision]
    public int HealthyAfter { get; init; } = 2;

    [Option(
        "The timeout of a check. It must not exceed 'every', which also limits the default.",
        Min = "1ms"
    )]
    [Decision]
    public SimDuration Timeout
    {
        get => _timeout ?? (Every < 2.Seconds ? Every : 2.Seconds);
        init => _timeout = value;
    }

    [Option(
        "The percentage of successful checks that are wrongly counted as failures.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio FalseAlarms { get; init; }

    [Option(
        "The percentage of failed checks that are wrongly counted as successes.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Misses { get; init; }

    [Option(
        "What a check tests. shallow: whether the process replies; a store that is not sharded, or a cache in front "
            + "of one, is checked deep instead. deep: a read of one key. primary: deep, and a replica that redirects "
            + "the read counts as unhealthy."
    )]
    [Decision(IsMain = true)]
    public HealthCheckDepth Depth { get; init; } = HealthCheckDepth.Shallow;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Timeout > Every)
        {
            yield return ("timeout", "must be at most 'every', so that a check ends before the next begins");
        }
    }
}
