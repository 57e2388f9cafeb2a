using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters;
using Simulation.Platform.Clusters.Nodes;
using Simulation.Platform.Metering;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>The static configuration shared by all processes of a DAG pipeline.</summary>
internal sealed class DagLayout(
    World world,
    string name,
    IReadOnlyList<KeyValuePair<string, StepOptions>> steps
)
{
    public string Name => name;

    public IReadOnlyList<KeyValuePair<string, StepOptions>> Steps => steps;

    public DagMeters Meters { get; } = new(new MeterList(world.Metrics, name));

    /// <summary>
    /// Whether the pipeline runs when the registry requests a new version, instead of once at the start.
    /// </summary>
    public bool IsTriggered { get; init; }

    /// <summary>The registry that receives trained versions, or null.</summary>
    public ProcessRef? Registry { get; init; }

    /// <summary>The cluster that runs the workers as pods, or null if they run directly on nodes.</summary>
    public ClusterControl? Cluster { get; private set; }

    /// <summary>The pod template of each step, when running in a cluster.</summary>
    public SortedDictionary<string, StepPods> Pods { get; } = new(StringComparer.Ordinal);

    /// <summary>The workers: one per node, or one per pod slot.</summary>
    public List<ProcessRef> Workers { get; } = [];

    public ProcessRef Master { get; set; } = null!;

    /// <summary>Deploys one worker on each node.</summary>
    public void DeployOnNodes(IReadOnlyList<Node> nodes)
    {
        foreach (Node node in nodes)
        {
            int number = Workers.Count;
            Workers.Add(
                world.Deploy(node, $"{name}@{node.Name}", () =>
                    new DagWorker(number, this, savesOnNotice: false)
                )
            );
        }
    }

    /// <summary>Reserves pod slots in a cluster for all steps.</summary>
    public void DeployInCluster(ClusterControl cluster)
    {
        Cluster = cluster;
        var defaults = new DeploymentOptions();
        foreach ((string step, StepOptions options) in steps)
        {
            int first = Workers.Count;
            var template = new Pod($"{name}.{step}-")
            {
                Deployment = $"{name}.{step}",
                Version = Simulation.Platform.Clusters.Cluster.FirstVersion,
                Requests = options.Requests?.AsPodRequests ?? cluster.NodeAllocatable,
                IsSpot = options.Spot,
            };
            var plan = new PodPlan(
                Probe: null,
                defaults.Pull,
                options.EffectiveStopGrace,
                PreStop: SimDuration.Zero,
                (address, _) => new DagWorker(first + address, this, options.Checkpoint.OnNotice)
            );
            Pods.Add(step, new StepPods(template, first));
            Workers.AddRange(cluster.AddJob(template.Deployment, template.Requests, options.Workers, plan));
        }
    }
}
