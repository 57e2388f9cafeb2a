using System.ComponentModel;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;

namespace Simulation.Components.Services.Balancing;

/// <summary>The load balancing options under <c>balance:</c>.</summary>
[DefaultProperty(nameof(By))]
internal sealed record BalancerOptions : IValidatedOptions
{
    [Option(
        "The load balancing strategy. One of nearest (each caller keeps to one replica), round-robin, random, "
            + "least-requests, choices (the least loaded of a random sample), fastest (the better of two random "
            + "replicas by recent latency and outstanding requests), weighted, zone-aware (round robin within the "
            + "zone) or consistent-hash (by key)."
    )]
    [Decision]
    public BalancerStrategy By
    {
        get => WrittenBy ?? BalancerStrategy.RoundRobin;
        init => WrittenBy = value;
    }

    [Option("The number of random replicas that the choices strategy compares.", Min = "1", Max = "10000")]
    public int Choices { get; init; } = 2;

    [Option(
        "The percentage of traffic for each region, zone, cloud or node under the weighted strategy. The "
            + "replicas in a location split its traffic, and unlisted locations get none.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<KeyValuePair<string, Ratio>> Weights { get; init; } = [];

    [Option("Outlier detection, which temporarily ejects replicas that keep failing.")]
    [Decision]
    public OutlierOptions? Outliers { get; init; }

    [Option(
        "Health checks, which each caller runs. Unhealthy replicas get no requests, and a call fails at once "
            + "if all are unhealthy."
    )]
    [Decision]
    public CheckOptions? Check { get; init; }

    [Option(
        "How often a refused connection is tried again at the same replica, 1 s apart and within the call's "
            + "timeout, like HAProxy's 'retries'.",
        Min = "0",
        Max = "1000"
    )]
    public int Retries { get; init; }

    /// <summary>The <c>by</c> that the scenario sets, or null.</summary>
    internal BalancerStrategy? WrittenBy { get; private init; }

    /// <summary>Whether every option has its default value, even if the scenario writes it.</summary>
    /// <remarks>Setting <see cref="By"/> marks it as written, so both sides set it.</remarks>
    internal bool IsDefault =>
        this with { By = By } == new BalancerOptions { By = BalancerStrategy.RoundRobin };

    /// <summary>Whether the balancer ejects unhealthy replicas.</summary>
    internal bool EjectsReplicas => Outliers is not null || Check is not null;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if ((By == BalancerStrategy.Weighted) != Weights.Any(weight => weight.Value.Millionths > 0))
        {
            yield return ("by", "'by: weighted' and 'weights' go together: {canary: 10%, stable: 90%}");
        }
    }
}

/// <summary>A load balancing strategy.</summary>
internal enum BalancerStrategy
{
    /// <summary>Picks each replica in turn.</summary>
    RoundRobin,

    /// <summary>Picks the nearest replica.</summary>
    Nearest,

    /// <summary>Picks a random replica.</summary>
    Random,

    /// <summary>Picks the replica with the fewest outstanding requests from this caller.</summary>
    LeastRequests,

    /// <summary>Picks the replica with the fewest outstanding requests in a random sample.</summary>
    Choices,

    /// <summary>
    /// Picks the better of two random replicas, by recent latency and outstanding requests (peak EWMA).
    /// </summary>
    Fastest,

    /// <summary>Picks a random replica, weighted by location.</summary>
    Weighted,

    /// <summary>
    /// Uses round robin within the caller's zone, or over all replicas if the zone has none available.
    /// </summary>
    ZoneAware,

    /// <summary>Picks the replica that owns the key on a consistent hash ring.</summary>
    ConsistentHash,
}
