using Simulation.Components.Stores;
using Simulation.Services.Jobs;
using Simulation.Services.Options;

namespace Simulation.Services.Handlers;

/// <summary>An endpoint of a running replica.</summary>
/// <param name="Options">The endpoint's options.</param>
/// <param name="ForwardingStep">The step that carries the client's operation to a store, or null for none.</param>
/// <param name="Seed">The seed of the endpoint's random choices, which is the same on all replicas.</param>
/// <param name="Meters">The endpoint's metrics.</param>
internal sealed record ServedEndpoint(
    EndpointOptions Options,
    StepOptions? ForwardingStep,
    ulong Seed,
    EndpointMeters Meters
);

/// <summary>A request that an endpoint is handling.</summary>
/// <param name="job">The request.</param>
/// <param name="entry">The request at the entry endpoint that caused this one, which may be this one.</param>
internal sealed class EndpointRequest(Job job, ServedEndpoint endpoint, EntryRequest entry)
{
    public Job Job => job;

    public ServedEndpoint Endpoint => endpoint;

    public EntryRequest Entry => entry;

    /// <summary>The calls in flight that the request waits for. Each has a separate job.</summary>
    public List<Job> OpenCalls { get; } = [];

    /// <summary>The calls that failed, including optional ones, each with the component in which it failed.</summary>
    public List<(string Reason, string? Component)> FailedCalls => field ??= [];
}

/// <summary>The context in which one step of a request runs.</summary>
/// <param name="Seed">The seed of the step's random choices, and of those of the endpoint that it calls.</param>
/// <param name="IsAsync">Whether the request does not wait for the step.</param>
internal readonly record struct StepScope(EndpointRequest Request, ulong Seed, bool IsAsync)
{
    /// <summary>The nearest step around this one that holds a connection or looks up a cache, or null.</summary>
    public EnclosingStep? Enclosing { get; init; }

    /// <summary>Whether the step must start no more calls, because the caller has abandoned the request.</summary>
    public bool IsAbandoned => !IsAsync && Request.Job.IsAbandoned;
}
