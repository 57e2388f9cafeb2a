using Simulation.Components.Placement;
using Simulation.Kernel.Options;
using Simulation.Platform.Clusters.Controllers;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Clusters.Scaling;
using Simulation.Platform.Clusters.Serving;

namespace Simulation.Platform.Clusters;

/// <summary>The options of a <c>cluster</c> component.</summary>
internal sealed record ClusterOptions : IValidatedOptions
{
    [Option(
        "The worker nodes, given by node, zone, region or cloud.",
        Default = "all nodes",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "The worker nodes that are spot nodes. They run only pipeline steps with 'spot: true'.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> Spot { get; init; } = [];

    [Option(
        "The number of control plane nodes, each with an API server and an etcd member. A majority must "
            + "be up.",
        Min = "1",
        Max = "7"
    )]
    public int ControlPlane { get; init; } = 1;

    [Option(
        "How to place the control plane, added nodes and pods: spread (across clouds, regions and zones) "
            + "or in-order (pods are spread across nodes only). 'across' applies to the control plane only."
    )]
    public PlacementOptions Placement { get; init; } = new();

    [Option("The API servers' request limits, list cost and compaction interval.")]
    public ApiOptions Api { get; init; } = new();

    [Option("The lease timings with which the controller manager and scheduler elect a leader.")]
    public LeaderElectionOptions LeaderElection { get; init; } = new();

    [Option("The capacity of worker nodes, and how node failures are detected.")]
    public NodeOptions Nodes { get; init; } = new();

    [Option("The delay and rate limits for evicting pods from failed nodes.")]
    public EvictionOptions Eviction { get; init; } = new();

    [Option("The scheduler's backoff for unschedulable pods.")]
    public SchedulerOptions Scheduler { get; init; } = new();

    [Option(
        "The cluster autoscaler, which adds nodes for unschedulable pods and removes unneeded ones. If "
            + "off, the nodes are fixed."
    )]
    public NodeAutoscalerOptions? NodeAutoscaler { get; init; }

    [Option(
        "The deployments, by name. Other components refer to deployment 'web' of cluster 'shop' as "
            + "'shop.web'."
    )]
    public IReadOnlyList<KeyValuePair<string, DeploymentOptions>> Deployments { get; init; } = [];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        foreach ((string name, DeploymentOptions deployment) in Deployments)
        {
            if (name.Contains('.') || name.EndsWith('-'))
            {
                yield return (
                    "deployments",
                    $"'{name}' is not a valid deployment name: it must not contain a dot or end with a "
                        + "hyphen"
                );
            }

            if (
                deployment.Requests.Cpu.Thousandths > Nodes.Cpu.Thousandths
                || deployment.Requests.Memory.Bytes > Nodes.Memory.Bytes
            )
            {
                yield return (
                    "deployments",
                    $"a pod of '{name}' requests more than a node has: {Nodes.Cpu} cores and {Nodes.Memory}"
                );
            }
        }
    }
}
