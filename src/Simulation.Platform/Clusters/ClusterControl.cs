using Akka.Actor;
using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Controllers;
using Simulation.Platform.Clusters.Nodes;
using Simulation.Platform.Clusters.Scaling;
using Simulation.Platform.Clusters.Serving;
using Simulation.Platform.Reconcilers;
using Simulation.Services;
using Simulation.Services.Handlers;
using Simulation.Services.Options;

namespace Simulation.Platform.Clusters;

/// <summary>Deploys a cluster's processes, and gives other components and faults access to them.</summary>
/// <remarks>
/// <c>nodes</c> are the fixed worker nodes. <c>spare</c> are those that the cluster autoscaler can start.
/// </remarks>
internal sealed class ClusterControl(
    World world,
    string name,
    ClusterOptions options,
    IReadOnlyList<Node> nodes,
    IReadOnlyList<Node> spare
) : IClusterObserver
{
    private readonly Machine[] _machines =
    [
        .. nodes
            .Concat(spare)
            .Select(node => new Machine(node, InitialState.CreateWorkerNode(node, options))),
    ];
    private readonly SortedDictionary<string, DeployedPods> _deployments = new(StringComparer.Ordinal);
    private readonly Dictionary<string, PodPlan> _podPlansByJob = [];
    private readonly List<ProcessRef> _servers = [];
    private readonly ClusterMeters _meters = new(world, name, options.ControlPlane);
    private readonly ClusterChecker _checker = new(world, name);
    private readonly ObjectTable _committedObjects = new();
    private ManualChanges _manualChanges = null!;
    private long _revision;

    /// <summary>The initial objects, ordered by kind and name.</summary>
    public IReadOnlyList<ClusterObject> InitialObjects { get; private set; } = [];

    public string Name => name;

    /// <summary>The allocatable CPU and memory of one node.</summary>
    public PodRequests NodeAllocatable => _machines[0].Registration.Allocatable;

    public IReadOnlyList<ProcessRef> Servers => _servers;

    /// <summary>The fault state of the API servers.</summary>
    public ApiControl Api { get; } = new() { WatchLagByServer = new SimDuration[options.ControlPlane] };

    /// <summary>
    /// How each version changes a service's options. An unlisted version behaves like the first.
    /// </summary>
    public Dictionary<string, Func<ServiceOptions, ServiceOptions>> VersionOverrides { get; } = [];

    /// <summary>The number of active faults that make pod usage metrics unavailable.</summary>
    public int MetricsOutageCount { get; set; }

    /// <summary>The images that currently cannot be pulled, such as <c>web:v2</c>.</summary>
    public SortedSet<string> MissingImages { get; } = new(StringComparer.Ordinal);

    /// <summary>Callbacks invoked once for each committed change, except heartbeats.</summary>
    public List<Action<CommittedChange>> Observers { get; } = [];

    /// <summary>The names of the processes that emit this cluster's rollout and drain events.</summary>
    public HashSet<string> EventSources { get; } = new(StringComparer.Ordinal);

    /// <summary>Returns the named cluster, or null.</summary>
    public static ClusterControl? Find(World world, string name) =>
        world.Installed<ClusterControl>("cluster/" + name);

    /// <summary>
    /// Resolves a name such as <c>shop.web</c> to its cluster and deployment. Returns null if there is none.
    /// </summary>
    public static (ClusterControl Cluster, string Deployment)? FindByDeployment(World world, string component)
    {
        int dot = component.LastIndexOf('.');
        ClusterControl? cluster = dot < 0 ? null : Find(world, component[..dot]);
        return cluster?.PodsOf(component[(dot + 1)..]) is null ? null : (cluster, component[(dot + 1)..]);
    }

    /// <summary>Returns whether a node is a worker. An autoscaled node counts only while it is up.</summary>
    public bool IsWorker(string node) =>
        nodes.Any(one => one.Name == node)
        || spare.Any(one => one.Name == node && one.State != NodeState.Down);

    /// <summary>
    /// Edits an object as an administrator would, retrying until the change commits. Returns whether the
    /// object exists.
    /// </summary>
    public bool Edit(ObjectKey key, Func<ClusterObject, ClusterObject> change)
    {
        _manualChanges.Submit(key, change);
        return _committedObjects.Find(key) is not null;
    }

    /// <summary>Returns the committed state of an object, or null if the object does not exist.</summary>
    public ClusterObject? FindCommitted(ObjectKey key) => _committedObjects.Find(key);

    /// <summary>Sends a message to all running API servers and returns their number.</summary>
    public int SendToServers(object message)
    {
        ProcessRef[] running = [.. _servers.Where(server => server.IsUp)];
        foreach (ProcessRef server in running)
        {
            server.Tell(message, ActorRefs.NoSender);
        }

        return running.Length;
    }

    /// <summary>Returns whether a horizontal pod autoscaler sets a deployment's replica count.</summary>
    public bool HasHpa(string deployment) =>
        options.Deployments.Any(one => one.Key == deployment && one.Value.Hpa is not null);

    /// <summary>Returns the pods of a deployment, or null for an unknown name.</summary>
    public DeployedPods? PodsOf(string deployment) => _deployments.GetValueOrDefault(deployment);

    /// <summary>Deploys the control plane on the given nodes, and a kubelet on each worker.</summary>
    public void Deploy(IReadOnlyList<Node> controlNodes, ObjectState first)
    {
        world.Install("cluster/" + name, this);
        ObjectSnapshot snapshot = first.TakeSnapshot();
        (InitialObjects, _revision) = (snapshot.Objects, snapshot.Revision);
        _manualChanges = new ManualChanges(world, _servers, _committedObjects);
        Observers.AddRange(
            _checker.OnCommitted,
            _manualChanges.OnCommitted,
            new ClusterMechanisms(world, name, options).OnCommitted
        );
        foreach (ClusterObject one in InitialObjects)
        {
            _committedObjects.Put(one);
        }

        _checker.RecordInitialState(_committedObjects);
        _meters.RecordInitialState(snapshot);
        foreach (Pod pod in first.Objects.OfKind(Pod.KindName).Cast<Pod>())
        {
            _machines.FirstOrDefault(machine => machine.Node.Name == pod.Node)?.InitialPods.Add(pod);
        }

        DeployServers(controlNodes, snapshot);
        var kubeletsByNode = new Dictionary<string, ProcessRef>();
        DeployControllers(controlNodes, CreateControllerPlan(kubeletsByNode));
        DeployKubelets(kubeletsByNode);
    }

    /// <summary>
    /// Reserves pod slots for a deployment that runs <c>service</c> and calls the components in
    /// <c>called</c>.
    /// </summary>
    public DeployedPods AddDeployment(string deployment, ServiceOptions service, CalledComponents called)
    {
        DeploymentOptions own = options.Deployments.First(one => one.Key == deployment).Value;
        var pods = new DeployedPods(world, $"{name}.{deployment}");
        int slots = PodSlots.CountPerNode(options.Nodes, own);
        int[] first = new int[_machines.Length];
        for (int number = 0; number < _machines.Length; number++)
        {
            first[number] = pods.Slots.Count;
            pods.AddSlots(_machines[number], deployment, slots);
        }

        pods.InitializeEndpoints(
            [
                .. _machines.SelectMany(
                    (machine, number) =>
                        Enumerable.Range(
                            first[number],
                            machine.InitialPods.Count(pod => pod.Deployment == deployment)
                        )
                ),
            ],
            _servers
        );
        _podPlansByJob.Add(
            deployment,
            new PodPlan(own.Probe, own.Pull, own.StopGrace, own.PreStop, (address, version) =>
                new ServiceReplica(address, pods.Name, OptionsOf(version), called)
            )
            {
                Liveness = own.Liveness,
                Startup = own.Startup,
            }
        );
        _deployments.Add(deployment, pods);
        return pods;

        ServiceOptions OptionsOf(string version) =>
            (VersionOverrides.GetValueOrDefault(version)?.Invoke(service) ?? service) with
            {
                Version = version,
                StartupCpu = own.StartupCpu,
                CpuLimit = own.CpuLimit is { } limit ? new(limit, _meters.ThrottledTimeOf(deployment)) : null,
            };
    }

    /// <summary>Reserves pod slots for a job whose pods another component creates and deletes.</summary>
    /// <param name="job">The deployment name on its pods. It contains a dot, so it differs from real
    /// ones.</param>
    /// <param name="requests">The resource requests of each pod.</param>
    /// <param name="podsMax">The maximum number of concurrent pods.</param>
    /// <param name="plan">How the kubelet runs the pods.</param>
    /// <returns>The pod processes, indexed by pod address.</returns>
    public IReadOnlyList<ProcessRef> AddJob(string job, PodRequests requests, int podsMax, PodPlan plan)
    {
        var pods = new DeployedPods(world, job);
        foreach (Machine machine in _machines)
        {
            pods.AddSlots(
                machine,
                job,
                Math.Min(podsMax, PodSlots.CountFittingPods(options.Nodes, requests))
            );
        }

        _podPlansByJob.Add(job, plan);
        return pods.Slots;
    }

    private void DeployServers(IReadOnlyList<Node> controlNodes, ObjectSnapshot snapshot)
    {
        for (int number = 0; number < controlNodes.Count; number++)
        {
            int index = number;
            _servers.Add(
                world.Deploy(controlNodes[index], $"{name}.api@{controlNodes[index].Name}", () =>
                    new ApiServer(index, _servers, options.Api, Api, snapshot, this)
                )
            );
        }
    }

    private void DeployControllers(IReadOnlyList<Node> controlNodes, ControllerPlan controllers)
    {
        for (int number = 0; number < controlNodes.Count; number++)
        {
            int index = number;
            ProcessRef host = world.Deploy(
                controlNodes[index],
                $"{name}.controllers@{controlNodes[index].Name}",
                () => new ControllerHost(index, _servers, controllers)
            );
            EventSources.Add(host.Name);
        }
    }

    private void DeployKubelets(Dictionary<string, ProcessRef> kubeletsByNode)
    {
        var kubelets = new KubeletPlan(name, options.Nodes.Heartbeat, _podPlansByJob, MissingImages.Contains);
        for (int number = 0; number < _machines.Length; number++)
        {
            int index = number;
            Machine machine = _machines[index];
            machine.OnStarted = pod => _checker.OnStarted(pod, machine, _machines);
            kubeletsByNode.Add(
                machine.Node.Name,
                world.Deploy(machine.Node, $"{name}.kubelet@{machine.Node.Name}", () =>
                    new Kubelet(machine, index, _servers, kubelets)
                )
            );
        }
    }

    private ControllerPlan CreateControllerPlan(IReadOnlyDictionary<string, ProcessRef> kubeletsByNode) =>
        new ControllerPlan(
            name,
            options.Nodes,
            options.Eviction,
            options.Scheduler,
            deployment => ClusterPlacement.RuleFor(options, deployment),
            [
                .. options
                    .Deployments.Where(one => one.Value.Hpa is not null)
                    .Select(one => new AutoscalerPlan(
                        one.Key,
                        one.Value.Hpa!,
                        new UsageSource(kubeletsByNode, () => MetricsOutageCount > 0)
                    )),
            ],
            [
                .. options
                    .Deployments.Where(one => one.Value.Vpa is not null)
                    .Select(one => new VerticalPlan(
                        name,
                        one.Key,
                        one.Value.Vpa!,
                        NodeAllocatable,
                        new UsageSource(kubeletsByNode, () => MetricsOutageCount > 0)
                    )),
            ],
            CreateNodeScalerPlan(),
            options.LeaderElection
        );

    private NodeAutoscalerPlan? CreateNodeScalerPlan() =>
        options.NodeAutoscaler is { } own
            ? new NodeAutoscalerPlan(
                own,
                new NodeProvider(world, spare, own.Provision),
                NodeAllocatable,
                options.Nodes.Pods,
                nodes.Count
            )
            : null;

    /// <inheritdoc/>
    public void OnCommitted(ObjectChange change)
    {
        // Every store member reports each change, so ignore duplicates.
        if (change.Revision <= _revision)
        {
            return;
        }

        _revision = change.Revision;
        _meters.OnCommitted(change);
        if (change.Object is Heartbeat)
        {
            return;
        }

        var agreed = new CommittedChange(
            _committedObjects.Find(change.Object.Key),
            change.IsGone ? null : change.Object,
            _committedObjects
        );
        _committedObjects.Apply(change);
        foreach (Action<CommittedChange> witness in Observers)
        {
            witness(agreed);
        }
    }

    /// <inheritdoc/>
    public void OnPublished(int server, ObjectChange change)
    {
        _meters.OnPublished(server, change.Revision);
        if (change is { IsGone: false, Object: EndpointSlice slice })
        {
            PodsOf(slice.Name)?.Apply(slice);
        }
    }
}
