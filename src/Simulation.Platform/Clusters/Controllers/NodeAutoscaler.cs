using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Nodes;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Clusters.Scaling;
using Simulation.Platform.Reconcilers;
using Simulation.Services.Scaling;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>
/// The cluster autoscaler's configuration, with the capacity of a new node and the number of fixed nodes.
/// </summary>
internal sealed record NodeAutoscalerPlan(
    NodeAutoscalerOptions Options,
    NodeProvider Provider,
    PodRequests Allocatable,
    int PodsMax,
    int FixedCount
);

/// <summary>
/// The cluster autoscaler. Adds on-demand nodes for unschedulable pods. Drains and removes nodes whose pods
/// fit elsewhere, unless a disruption budget currently protects one of them.
/// </summary>
/// <remarks>Source: Kubernetes, cluster autoscaler, FAQ.</remarks>
internal sealed class NodeAutoscaler(
    IApiHost host,
    ApiClient api,
    Scheduler scheduler,
    PodIndex podIndex,
    NodeAutoscalerPlan plan
)
{
    private NodeScaler _scaler = new(plan.Options.ToScalingGoal(plan.FixedCount));
    private ProcessTimer? _scanTimer;

    /// <summary>Whether the cluster has fewer nodes than it may have.</summary>
    public bool CanAddNode => api.View.All(WorkerNode.KindName).Count < plan.Options.Max;

    public void Start()
    {
        _scaler = new NodeScaler(plan.Options.ToScalingGoal(plan.FixedCount));
        _scanTimer ??= host.CreateTimer("nodes", Scan);
        _scanTimer.Set(plan.Options.Every);
    }

    public void Stop() => _scanTimer?.Cancel();

    private static NodeResources ToNodeResources(PodRequests requests, int pods) =>
        new(requests.Cores, requests.Memory.Bytes, pods);

    private void Scan()
    {
        _scanTimer!.Set(plan.Options.Every);
        WorkerNode[] nodes = [.. api.View.All(WorkerNode.KindName).Cast<WorkerNode>()];
        foreach (
            WorkerNode node in nodes.Where(node => node.IsUnneeded && podIndex.PodsOn(node.Name).Count == 0)
        )
        {
            plan.Provider.Release(node.Name);
            Write(WriteVerb.Remove, new Heartbeat(node.Name));
            Write(WriteVerb.Remove, node);
        }

        int provisioningCount = plan.Provider.RequestedNodes.Count(name =>
            !Array.Exists(nodes, node => node.Name == name)
        );
        NodeResources[] pending =
        [
            .. scheduler
                .UnschedulablePods.Select(name => api.View.Find(new ObjectKey(Pod.KindName, name)))
                .OfType<Pod>()
                .Where(pod => !pod.IsSpot)
                .Select(pod => ToNodeResources(pod.Requests, 1)),
        ];
        int more = _scaler.CountNodesToAdd(
            host.Now,
            pending,
            ToNodeResources(plan.Allocatable, plan.PodsMax),
            provisioningCount,
            nodes.Length + provisioningCount
        );
        plan.Provider.Provision(more);
        if (more == 0)
        {
            ScaleDown(nodes);
        }
    }

    private void ScaleDown(WorkerNode[] nodes)
    {
        WorkerNode[] serving = [.. nodes.Where(node => !node.IsCordoned)];
        foreach (string name in _scaler.SelectNodesToRemove(host.Now, [.. serving.Select(UsageOf)]))
        {
            WorkerNode node = Array.Find(serving, one => one.Name == name)!;
            Write(WriteVerb.Update, node with { IsCordoned = true, IsDraining = true, IsUnneeded = true });
        }
    }

    private NodeUse UsageOf(WorkerNode node) =>
        new(
            node.Name,
            ToNodeResources(node.Allocatable, node.IsSpot ? 0 : node.PodsMax),
            [.. podIndex.PodsOn(node.Name).Select(pod => ToNodeResources(pod.Requests, 1))]
        )
        {
            IsPinned =
                !plan.Provider.RequestedNodes.Contains(node.Name)
                || podIndex
                    .PodsOn(node.Name)
                    .Any(pod => !pod.IsLeaving && !DisruptionBudget.AllowsEviction(pod, api.View.Objects)),
        };

    private void Write(WriteVerb verb, ClusterObject one) => api.Write(new ObjectWrite(verb, one), _ => { });
}
