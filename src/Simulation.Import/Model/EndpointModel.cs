namespace Simulation.Import.Model;

/// <summary>An operation of a service.</summary>
/// <param name="name">The name in the scenario.</param>
/// <param name="route">The name in the input.</param>
internal sealed class EndpointModel(ServiceModel service, string name, string route)
{
    public ServiceModel Service => service;

    public string Name => name;

    public string Route => route;

    /// <summary>Other names for use in facts, which several endpoints can share.</summary>
    public HashSet<string> ShortNames { get; } = new(StringComparer.Ordinal);

    /// <summary>The quantiles of the time that a request spends outside its calls, in ascending order.</summary>
    public Sourced<long[]> ServiceTime { get; set; } = new([1_000_000]);

    /// <summary>The fraction of requests that fail although none of their required calls did.</summary>
    public double ErrorRatio { get; set; }

    /// <summary>Whether the operation changes the data of a database or cache.</summary>
    public bool Writes { get; set; }

    /// <summary>Whether the operation runs a procedure or script, whose statements the traces do not show.</summary>
    public bool IsProcedure { get; set; }

    public bool MayWrite => Writes || IsProcedure;

    public bool IsCommit { get; set; }

    /// <summary>The topic or queue that a broker's operation publishes to, or null.</summary>
    public string? Queue { get; set; }

    /// <summary>The called endpoints, once each.</summary>
    public List<Dependency> Dependencies { get; } = [];

    public List<Step> Steps { get; } = [];

    /// <summary>Returns the part of a route from which its name in the scenario is made.</summary>
    public static string StemOf(string route)
    {
        // The package and service of an RPC method, as in "shop.Cart/AddItem", would only repeat the service's name.
        string[] words = route.Split(" (");
        string stem =
            words[0].TrimStart('/').Split('/') is [var type, var method]
            && type.Contains('.', StringComparison.Ordinal)
            && !type.Contains(' ', StringComparison.Ordinal)
                ? method
                : words[0];
        return string.Join(' ', words[1..].Prepend(stem));
    }

    public bool IsNamed(string text) => text == Name || text == Route || ShortNames.Contains(text);

    /// <summary>Returns whether this endpoint is the other one or calls it, directly or not.</summary>
    public bool Reaches(EndpointModel other) => ReachedFrom([this]).Contains(other);

    /// <summary>Returns some endpoints and all that they call, directly or not.</summary>
    public static HashSet<EndpointModel> ReachedFrom(IEnumerable<EndpointModel> starts)
    {
        HashSet<EndpointModel> seen = [.. starts];
        Stack<EndpointModel> open = new(seen);
        while (open.TryPop(out EndpointModel? next))
        {
            foreach (Dependency dependency in next.Dependencies.Where(call => seen.Add(call.Target)))
            {
                open.Push(dependency.Target);
            }
        }

        return seen;
    }
}

/// <summary>How one endpoint calls another. Several steps can share a dependency.</summary>
internal sealed class Dependency(EndpointModel caller, EndpointModel target)
{
    public EndpointModel Caller => caller;

    public EndpointModel Target => target;

    public Edge Edge => new(caller.Service.Name, target.Service.Name);

    /// <summary>The evidence that the call is made. It is assumed for a candidate edge in a skeleton.</summary>
    public Sourced<bool> Exists { get; set; } = new(true, Source.Observed);

    /// <summary>Whether only its RPC interface identifies the callee, so a fact may also state the call.</summary>
    public bool IsByInterface { get; set; }

    /// <summary>The quantiles of the time that a call spends outside the callee.</summary>
    public long[] Delay { get; set; } = [];

    /// <summary>The 99th percentile of successful attempts, or null if there are none.</summary>
    public long? P99 { get; set; }

    /// <summary>Whether the caller continues without waiting. It is assumed for publishing a message.</summary>
    public Sourced<bool> IsAsync { get; set; } = new(false, Source.Observed);

    public Sourced<bool> IsOptional { get; set; } = new(false);

    /// <summary>The timeout of one attempt, or null for none.</summary>
    public Sourced<long?> Timeout { get; set; } = new(null);

    public Sourced<RetryPolicy?> Retry { get; set; } = new(null);

    /// <summary>The limit on concurrent calls as YAML, or null.</summary>
    public Sourced<string>? Bulkhead { get; set; }

    /// <summary>Whether a retried request decides again whether to make this call.</summary>
    public bool Redraws { get; set; }

    /// <summary>Whether the call goes to a database, and so takes a connection from a pool.</summary>
    public bool UsesPool { get; set; }

    /// <summary>Whether the call reads a cache whose misses may cause other calls.</summary>
    public bool IsLookup { get; set; }

    /// <summary>The stated services during whose calls this call's connection is held, or null.</summary>
    public Sourced<IReadOnlyList<string>>? HeldDuring { get; set; }

    /// <summary>The stated services that are called if this call misses, or null.</summary>
    public Sourced<IReadOnlyList<string>>? OnMiss { get; set; }

    /// <summary>The service to which a connection is stated to be held during this call, or null.</summary>
    public Sourced<ServiceModel>? Holds { get; set; }

    /// <summary>
    /// The database whose connection may still be held during this call, and the pool size that this would take in
    /// the traces. Null if there is none.
    /// </summary>
    public (ServiceModel Store, int Peak)? MayHold { get; set; }
}

/// <summary>The retries after the first attempt, and the backoff in scenario syntax or null for the default.</summary>
internal sealed record RetryPolicy(int Max, string? Backoff)
{
    public override string ToString() =>
        Backoff is null ? $"{{max: {Max}}}" : $"{{max: {Max}, backoff: \"{Backoff}\"}}";
}
