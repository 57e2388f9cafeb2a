using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Controllers;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters;

/// <summary>Builds the initial objects of a run, with all pods that fit already running and ready.</summary>
internal static class InitialState
{
    /// <summary>The start time of the initial pods, which puts them past every start-up period.</summary>
    private static readonly SimTime StartTime = SimTime.Zero - 60.Minutes;

    public static ObjectState Create(ClusterOptions options, IReadOnlyList<Node> nodes)
    {
        var state = new ObjectState();
        WorkerNode[] workers = [.. nodes.Select(node => Add(state, CreateWorkerNode(node, options)))];
        foreach (Node node in nodes)
        {
            Add(state, new Heartbeat(node.Name));
        }

        var podIndex = new PodIndex();
        foreach ((string name, DeploymentOptions deployment) in options.Deployments)
        {
            Add(state, name, deployment, workers, podIndex, options);
        }

        return state;
    }

    /// <summary>Returns the API object for a worker node.</summary>
    public static WorkerNode CreateWorkerNode(Node node, ClusterOptions options) =>
        new(node.Name)
        {
            Zone = node.Place.Zone.Length > 0 ? node.Place.Zone : node.Place.Region,
            Place = node.Place,
            Allocatable = new PodRequests(options.Nodes.Cpu.Thousandths, options.Nodes.Memory),
            PodsMax = options.Nodes.Pods,
            IsSpot = !node.IsDedicated && options.Spot.Any(node.IsIn),
        };

    private static void Add(
        ObjectState state,
        string name,
        DeploymentOptions options,
        WorkerNode[] workers,
        PodIndex podIndex,
        ClusterOptions cluster
    )
    {
        Deployment deployment = Add(
            state,
            new Deployment(name)
            {
                Replicas = options.Replicas,
                Version = Cluster.FirstVersion,
                Requests = options.Requests.AsPodRequests,
                Gang = options.Gang,
                Rollout = options.Rollout,
                Budget = options.Budget?.AsBudget,
            }
        );
        ReplicaSet set = Add(
            state,
            DeploymentReconciler.CreateEmptyReplicaSet(deployment) with
            {
                Replicas = deployment.Replicas,
                MaxReplicas = deployment.Replicas + deployment.Rollout.MaxSurgeFor(deployment.Replicas),
            }
        );
        Pod[] pods =
        [
            .. Enumerable
                .Range(0, deployment.Replicas)
                .Select(_ => Add(state, ReplicaSetReconciler.CreatePod(set))),
        ];
        SchedulingRule rule = ClusterPlacement.RuleFor(cluster, name);
        Pod[] running =
        [
            .. AsRunning(
                [.. PodPlacement.PlaceAll(pods, deployment.Gang, workers, podIndex, rule)],
                workers,
                PodSlots.CountPerNode(cluster.Nodes, options)
            ),
        ];
        Array.ForEach(running, pod => Update(state, pod));
        Update(state, set with { AvailableCount = running.Length });
        Add(state, new EndpointSlice(name) { Addresses = [.. running.Select(pod => pod.Address)] });
    }

    /// <summary>Returns bound pods as ready, in the order of the slots that their kubelets will give them.</summary>
    private static IEnumerable<Pod> AsRunning(Pod[] bound, WorkerNode[] workers, int slotsPerNode)
    {
        ILookup<string?, Pod> podsByNode = bound.ToLookup(pod => pod.Node, StringComparer.Ordinal);
        return workers.SelectMany(
            (node, nodeIndex) =>
                podsByNode[node.Name]
                    .OrderBy(pod => pod.Name, StringComparer.Ordinal)
                    .Select(
                        (pod, index) =>
                            pod with
                            {
                                Phase = PodPhase.Running,
                                IsReady = true,
                                StartedAt = StartTime,
                                ReadySince = StartTime,
                                Address = nodeIndex * slotsPerNode + index,
                            }
                    )
        );
    }

    private static void Update(ObjectState state, ClusterObject changed) =>
        state.Apply(new ObjectWrite(WriteVerb.Update, changed), out _);

    private static T Add<T>(ObjectState state, T one)
        where T : ClusterObject => (T)state.Apply(new ObjectWrite(WriteVerb.Create, one), out _).Object!;
}
