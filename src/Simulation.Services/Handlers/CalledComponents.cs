using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Services.Dependencies;
using Simulation.Services.Jobs;
using Simulation.Services.Options;

namespace Simulation.Services.Handlers;

/// <summary>The components that a service calls.</summary>
/// <param name="deployment">The service's deployment.</param>
/// <param name="options">The service's options.</param>
internal sealed class CalledComponents(ComponentDeployment deployment, ServiceOptions options)
{
    /// <summary>
    /// The components, in the order of <see cref="ServiceOptions.Dependencies"/>. Services with endpoints can call
    /// each other in a cycle, so read this only after all components are deployed.
    /// </summary>
    public IReadOnlyList<Component> All => field ??= [.. options.Dependencies.Select(deployment.Find)];

    /// <summary>The component whose data the service serves, or null if there is none.</summary>
    public Component? DataSource { get; } =
        (
            options.Calls.Count > 0
                ? options.Calls[^1]
                : CallSite
                    .OutlinesOf(options)
                    .FirstOrDefault(endpoint => deployment.EndpointsWithStore.Contains(endpoint.Name))
                    ?.Forwarded!.Component
        )
            is { } name
            ? deployment.Find(name)
            : null;

    /// <summary>Returns whether an endpoint forwards the client's operation to a store.</summary>
    public bool HasStoreBehind(string endpoint) => deployment.EndpointsWithStore.Contains(endpoint);

    /// <summary>Creates the handler that makes the calls of one incarnation of a replica.</summary>
    /// <param name="replica">The replica's context.</param>
    /// <param name="version">The options of the replica's version, which a rollout can change.</param>
    /// <param name="onJobEnded">Called when all of a request's calls have ended or one has failed.</param>
    public RequestHandler CreateHandler(
        ReplicaContext replica,
        ServiceOptions version,
        Action<Job> onJobEnded
    ) =>
        version.Endpoints.Count == 0
            ? new CallSequence(replica, version, All, onJobEnded)
            : new EndpointHandler(replica, version, this, onJobEnded);

    /// <summary>Returns the deployed service, which shares the ground truth of its data source.</summary>
    public Component CreateService(string description, IReadOnlyList<ProcessRef> replicas)
    {
        return new(deployment.Name, description, replicas, DataSource?.Truth ?? deployment.Truth)
        {
            Holders = DataSource?.Holders ?? replicas,
            AnswersProbes = true,
            ServesHttp = true,
            SupportsDeadlines = options.ObservesDeadlines,
            SupportsRpc = options.Rpc is not null,
            IsService = true,
            AddsServiceTime = options.Batch is null,
        };
    }
}
