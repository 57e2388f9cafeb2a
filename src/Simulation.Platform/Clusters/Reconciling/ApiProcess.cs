using Simulation.Components;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Platform.Clusters.Reconciling;

/// <summary>The process services that an API client needs.</summary>
internal interface IApiHost : IProcessContext
{
    /// <summary>Opens a connection.</summary>
    Connection Open(ProcessRef target);
}

/// <summary>
/// The base class of processes that use the cluster's API. Create an <see cref="ApiClient"/> in
/// <c>OnStart</c>, and implement one <see cref="IReconciler"/> for each <see cref="Controller"/>.
/// </summary>
internal abstract class ApiProcess : ComposedProcess, IApiHost
{
    /// <summary>The API client, created when the process starts.</summary>
    protected abstract ApiClient Api { get; }

    Connection IApiHost.Open(ProcessRef target) => Connect(target);

    /// <inheritdoc/>
    protected override void OnConnected(Connection connection) => Api.OnConnected(connection);

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message) =>
        Api.OnMessage(connection, message);

    /// <inheritdoc/>
    protected override void OnReset(Connection connection) => Api.OnReset(connection);

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message) =>
        throw new InvariantViolation($"{GetType().Name} understands {message}");
}
