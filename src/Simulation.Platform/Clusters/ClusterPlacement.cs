using Simulation.Components;
using Simulation.Components.Clusters.Objects;
using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Platform.Clusters.Controllers;
using Simulation.Platform.Reconcilers;
using Simulation.Services;

namespace Simulation.Platform.Clusters;

/// <summary>Interprets the <c>placement</c> keys of a cluster and of its deployments.</summary>
internal static class ClusterPlacement
{
    /// <summary>Returns what each <c>placement</c> key in a cluster applies to.</summary>
    public static IEnumerable<PlacementNeed> NeedsOf(ClusterOptions options)
    {
        yield return new(options.Placement, options.RunsOn, options.ControlPlane, "control-plane")
        {
            HasSeveralGroups = true,
        };
        foreach ((string name, DeploymentOptions deployment) in options.Deployments)
        {
            var need = new PlacementNeed(
                deployment.Placement ?? new(),
                deployment.RunsOn.Count > 0 ? deployment.RunsOn : options.RunsOn,
                deployment.Hpa?.Max ?? deployment.Replicas,
                deployment.Hpa is null ? "replicas" : "hpa.max"
            )
            {
                Path = ["deployments", name],
                Excluded = options.Spot,
                NodesMax = options.NodeAutoscaler?.Max ?? 0,
                HasSeveralGroups = true,
            };
            yield return need;
            yield return need with
            {
                Path = [.. need.Path, Service.Kind.Name],
                Unused = "the scheduler places pods by the deployment's own 'placement'",
            };
        }
    }

    /// <summary>Returns the rule for the pods of a deployment. Pods of jobs and operators follow the cluster.</summary>
    public static SchedulingRule RuleFor(ClusterOptions options, string deployment)
    {
        DeploymentOptions? own = options.Deployments.FirstOrDefault(entry => entry.Key == deployment).Value;
        return new(
            own?.Placement ?? new PlacementOptions { Rule = options.Placement.Rule },
            own?.RunsOn ?? []
        );
    }

    /// <summary>Adds the control plane and the initial pods to the run's placement table.</summary>
    public static void RecordPlacement(
        ComponentDeployment cluster,
        IReadOnlyList<Node> controlPlane,
        Node[] workers,
        ObjectState first
    )
    {
        PlacedReplicas.Record(
            cluster.World,
            cluster.Name,
            "control plane",
            ReplicaGroup.WithMajority(controlPlane)
        );
        Dictionary<string, Node> byName = workers.ToDictionary(node => node.Name, StringComparer.Ordinal);
        IEnumerable<Pod> pods = first.Objects.All.OfType<Pod>().Where(pod => pod.Node is not null);
        foreach (
            IGrouping<string, Node> nodes in pods.GroupBy(pod => pod.Deployment, pod => byName[pod.Node!])
        )
        {
            PlacedReplicas.Record(
                cluster.World,
                $"{cluster.Name}.{nodes.Key}",
                "deployment",
                new ReplicaGroup([.. nodes])
            );
        }
    }

    /// <summary>Returns the place of each control plane node. In order, they are evenly spaced among workers.</summary>
    public static IEnumerable<Place> PlaceControlPlane(ClusterOptions options, Node[] workers)
    {
        int count = options.ControlPlane;
        Node[] spaced =
        [
            .. Enumerable.Range(0, count).Select(index => workers[index * workers.Length / count]),
        ];
        Node[] chosen =
            count >= workers.Length
                ? spaced
                : ReplicaPlacement.Choose([.. spaced.Union(workers)], count, options.Placement);
        return chosen.Select(node => node.Place);
    }
}
