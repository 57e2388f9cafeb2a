using Simulation.Components.Clusters.Controllers;
using Simulation.Components.Clusters.Scaling;
using Simulation.Components.Clusters.Serving;
using Simulation.Components.Placement;
using Simulation.Kernel.Options;

namespace Simulation.Components.Clusters;

/// <summary>What a component of kind <c>cluster</c> takes.</summary>
public sealed record ClusterOptions : IValidatedOptions
{
    /// <summary>Where pods run.</summary>
    [Option(
        "The nodes (or all nodes of these regions, zones, clouds) on which pods run; empty: every node.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    /// <summary>Which nodes are spot nodes.</summary>
    [Option(
        "Those of its nodes that are spot nodes: they take only the steps of a pipeline that say 'spot: true'.",
        Names = NameKind.Place
    )]
    public IReadOnlyList<string> Spot { get; init; } = [];

    /// <summary>How many API servers there are.</summary>
    [Option(
        "How many API servers there are, each with a member of the store, on nodes of their own: most of them have to "
            + "live.",
        Min = "1",
        Max = "7"
    )]
    public int ControlPlane { get; init; } = 1;

    /// <summary>The rule that places the control plane, added nodes, and pods whose deployment sets none.</summary>
    [Option(
        "How to place the control plane, added nodes and pods: spread (the default; across clouds, regions and "
            + "zones) or in-order (pods are spread across nodes only). 'across' applies to the control plane only."
    )]
    public PlacementOptions Placement { get; init; } = new();

    /// <summary>How API servers answer.</summary>
    [Option("How API servers answer.")]
    public ApiOptions Api { get; init; } = new();

    /// <summary>What nodes have, and when they are lost.</summary>
    [Option("What nodes have room for, and when one is lost.")]
    public NodeOptions Nodes { get; init; } = new();

    /// <summary>When pods of lost nodes are replaced.</summary>
    [Option("When the pods of lost nodes are replaced.")]
    public EvictionOptions Eviction { get; init; } = new();

    /// <summary>How pods get nodes.</summary>
    [Option("How pods that fit nowhere wait.")]
    public SchedulerOptions Scheduler { get; init; } = new();

    /// <summary>How nodes come and go.</summary>
    [Option("How nodes come for pods that fit nowhere, and go; off: there are always those of 'runs-on'.")]
    public NodeAutoscalerOptions? NodeAutoscaler { get; init; }

    /// <summary>What runs there.</summary>
    [Option("What runs there, by name: 'web' of the cluster 'shop' is asked and called as 'shop.web'.")]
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
                    $"'{name}' cannot name a deployment: leave out dots, and a hyphen at the end"
                );
            }

            if (
                deployment.Requests.Cpu.Thousandths > Nodes.Cpu.Thousandths
                || deployment.Requests.Memory.Bytes > Nodes.Memory.Bytes
            )
            {
                yield return (
                    "deployments",
                    $"a pod of '{name}' asks for more than a node has: {Nodes.Cpu} cores and {Nodes.Memory}"
                );
            }
        }
    }
}
