using Simulation.Components.Stores.Levels;

namespace Simulation.Components;

/// <summary>The options of a component that can name the endpoint that it calls, under <c>endpoint</c>.</summary>
internal interface IEndpointCaller
{
    /// <summary>The called component, or null.</summary>
    string? Callee { get; }
}

/// <summary>The options of an endpoint or workload, which can name a function of the script under <c>run</c>.</summary>
internal interface IScriptedOptions
{
    /// <summary>Receives the calls that the function can make, before the options are validated.</summary>
    void SetScriptCalls(IReadOnlyList<EndpointCall> calls);
}

/// <summary>An endpoint of a service, as known before the world is built.</summary>
/// <param name="Name">The name within the service.</param>
/// <param name="Route">The label for reports, or null to use the name.</param>
/// <param name="Calls">The calls of its steps or function, in the order of the file.</param>
internal sealed record EndpointOutline(string Name, string? Route, IReadOnlyList<EndpointCall> Calls)
{
    /// <summary>The script's function that handles requests, or null.</summary>
    public string? Function { get; init; }

    /// <summary>The call that carries the client's operation, or null if all calls only read.</summary>
    public EndpointCall? Forwarded { get; } = Calls.FirstOrDefault(call => call.IsForwarded);
}

/// <summary>A step that calls a component.</summary>
/// <param name="Component">The called component.</param>
/// <param name="Endpoint">The called endpoint, or null for the first.</param>
/// <param name="Path">The keys and list indexes that lead from the service's options to the step.</param>
internal sealed record EndpointCall(string Component, string? Endpoint, IReadOnlyList<string> Path)
{
    /// <summary>Whether a script makes the call, instead of a step.</summary>
    public bool IsScripted { get; init; }

    /// <summary>Whether the call carries the client's operation.</summary>
    public bool IsForwarded { get; init; }

    /// <summary>Whether the call makes its own write. A call that does not forward otherwise only reads.</summary>
    public bool IsOwnWrite { get; init; }

    /// <summary>Whether the call fails instead of waiting for a new primary.</summary>
    public bool FailsFast { get; init; }

    /// <summary>The mean number of calls per request, excluding retries.</summary>
    public double MeanCount { get; init; } = 1;

    /// <summary>The components that are called only if this call is a cache miss. Empty for an ordinary call.</summary>
    public IReadOnlyList<string> CalledOnMiss { get; init; } = [];

    /// <summary>Whether a probability decides about a miss, instead of the contents of a cache.</summary>
    public bool HasHitRatio { get; init; }

    /// <summary>The consistency that the step requests for reads.</summary>
    public ReadOptions Reads { get; init; } = new();

    /// <summary>The consistency that the step requests for the client's write.</summary>
    public WriteOptions Writes { get; init; } = new();
}
