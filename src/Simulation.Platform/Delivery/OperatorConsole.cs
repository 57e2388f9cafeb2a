using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Delivery;

/// <summary>A manual edit of a deployment.</summary>
internal sealed record Edit(string Deployment, DesiredDeployment Wanted)
{
    /// <summary>Counts the edit once the cluster has accepted it.</summary>
    internal FaultEffect.Tally? Changed { get; init; }
}

/// <summary>
/// A console that edits the cluster directly, bypassing the repository, like <c>kubectl edit</c>.
/// </summary>
internal sealed class OperatorConsole(IReadOnlyList<ProcessRef> servers) : ApiProcess
{
    private ApiClient _api = null!;

    /// <inheritdoc/>
    protected override ApiClient Api => _api;

    /// <inheritdoc/>
    protected override void OnStart() => _api = new ApiClient(this, servers, 0);

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (message is not Edit edit)
        {
            base.OnMessage(source, message);
            return;
        }

        _api.Watch([]);
        _api.Write(new ObjectWrite(WriteVerb.Read, CreateDeployment(edit.Deployment)), read =>
        {
            if (read.Object is Deployment live)
            {
                _api.Write(new ObjectWrite(WriteVerb.Update, edit.Wanted.ApplyTo(live)), written =>
                    edit.Changed?.Add(written.Status == WriteStatus.Done ? 1 : 0)
                );
            }
        });
    }

    private static Deployment CreateDeployment(string name) =>
        new(name)
        {
            Replicas = 0,
            Version = "",
            Requests = default,
        };
}
