using Akka.Actor;
using Simulation.Components.Clusters.Controllers;
using Simulation.Components.Clusters.Nodes;
using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Scaling;
using Simulation.Components.Clusters.Serving;
using Simulation.Components.Services;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Clusters;

/// <summary>A cluster as those see it that work with it, and faults: its processes, and what its pods run.</summary>
/// <param name="world">The world.</param>
/// <param name="name">The component's name.</param>
/// <param name="options">What the scenario says.</param>
/// <param name="nodes">The nodes on which pods run.</param>
/// <param name="spare">Those that may come.</param>
internal sealed class ClusterControl(
    World world,
    string name,
    ClusterOptions options,
    IReadOnlyList<Node> nodes,
    IReadOnlyList<Node> spare
) : IClusterWitness
{
    private readonly Machine[] _machines =
    [
        .. nodes.Concat(spare).Select(node => new Machine(node, FirstObjects.WorkerOf(node, options))),
    ];
    private readonly SortedDictionary<string, DeployedPods> _deployments = new(StringComparer.Ordinal);
    private readonly Dictionary<string, PodPlan> _plans = [];
    private readonly List<ProcessRef> _servers = [];
    private readonly ClusterMeters _meters = new(world, name, options.ControlPlane);
    private readonly ClusterJudge _judge = new(world, name);
    private readonly ObjectTable _agreed = new();
    private ManualChanges _manual = null!;
    private long _revision;

    /// <summary>The objects with which the run began, by kind and name.</summary>
    public IReadOnlyList<ClusterObject> First { get; private set; } = [];

    /// <summary>The component's name.</summary>
    public string Name => name;

    /// <summary>What pods may ask for on one node.</summary>
    public PodRequests NodeRoom => _machines[0].Registration.Room;

    /// <summary>The API servers.</summary>
    public IReadOnlyList<ProcessRef> Servers => _servers;

    /// <summary>What faults do to them.</summary>
    public ApiControl Api { get; } = new() { Lag = new SimDuration[options.ControlPlane] };

    /// <summary>How the versions of its services differ from the first; those that are not here do not.</summary>
    public Dictionary<string, Func<ServiceOptions, ServiceOptions>> Changes { get; } = [];

    /// <summary>How many faults keep everybody from knowing what pods use.</summary>
    public int MetricsOutages { get; set; }

    /// <summary>The images that cannot be pulled now, such as <c>web:v2</c>.</summary>
    public SortedSet<string> MissingImages { get; } = new(StringComparer.Ordinal);

    /// <summary>Are told once of each change that is agreed on, heartbeats aside.</summary>
    public List<Action<AgreedChange>> Witnesses { get; } = [];

    /// <summary>The cluster of a name; null where there is none.</summary>
    public static ClusterControl? In(World world, string name) =>
        world.Installed<ClusterControl>("cluster/" + name);

    /// <summary>The cluster of a deployment, and the name that this has there; null where there is none.</summary>
    public static (ClusterControl Cluster, string Deployment)? Of(World world, string component)
    {
        int dot = component.LastIndexOf('.');
        ClusterControl? cluster = dot < 0 ? null : In(world, component[..dot]);
        return cluster?.PodsOf(component[(dot + 1)..]) is null ? null : (cluster, component[(dot + 1)..]);
    }

    /// <summary>Whether pods run on a node: on one that comes and goes only while it is there.</summary>
    public bool Runs(string node) =>
        nodes.Any(one => one.Name == node)
        || spare.Any(one => one.Name == node && one.State != NodeState.Down);

    /// <summary>Has an object changed, as somebody does by hand: as soon as an API server takes it.</summary>
    /// <param name="key">The object.</param>
    /// <param name="change">What to make of its latest state.</param>
    /// <returns>Whether there is such an object.</returns>
    public bool Ask(ObjectKey key, Func<ClusterObject, ClusterObject> change)
    {
        _manual.Ask(key, change);
        return _agreed.Find(key) is not null;
    }

    /// <summary>Says something to all API servers that run; returns to how many.</summary>
    public int TellServers(object message)
    {
        ProcessRef[] running = [.. _servers.Where(server => server.Node.State == NodeState.Up)];
        foreach (ProcessRef server in running)
        {
            server.Tell(message, ActorRefs.NoSender);
        }

        return running.Length;
    }

    /// <summary>The pods of a deployment; null where there is none of that name.</summary>
    public DeployedPods? PodsOf(string deployment) => _deployments.GetValueOrDefault(deployment);

    /// <summary>Puts the processes on their nodes.</summary>
    /// <param name="homes">Those of the control plane.</param>
    /// <param name="first">The objects with which the run begins.</param>
    public void Deploy(IReadOnlyList<Node> homes, ObjectState first)
    {
        world.Install("cluster/" + name, this);
        ObjectSnapshot snapshot = first.Copy();
        (First, _revision) = (snapshot.Objects, snapshot.Revision);
        _manual = new ManualChanges(world, _servers, _agreed);
        Witnesses.AddRange(_judge.Take, _manual.Take);
        foreach (ClusterObject one in First)
        {
            _agreed.Put(one);
            _judge.Take(new AgreedChange(null, one, _agreed));
        }

        _meters.Begin(snapshot);
        foreach (Pod pod in first.Objects.Of(Pod.KindName).Cast<Pod>())
        {
            _machines.FirstOrDefault(machine => machine.Node.Name == pod.Node)?.First.Add(pod);
        }

        DeployServers(homes, snapshot);
        var agents = new Dictionary<string, ProcessRef>();
        DeployControllers(homes, PlanFor(agents));
        DeployAgents(agents);
    }

    /// <summary>Makes room for the pods of a deployment.</summary>
    /// <param name="deployment">Its name in the cluster.</param>
    /// <param name="service">What they run.</param>
    /// <param name="called">The components that they call.</param>
    public DeployedPods Add(string deployment, ServiceOptions service, IReadOnlyList<Component> called)
    {
        DeploymentOptions own = options.Deployments.First(one => one.Key == deployment).Value;
        var pods = new DeployedPods(world, $"{name}.{deployment}");
        // Resized pods may be smaller, so that more of them fit: there is room for two versions of all.
        int resizedMax = own.Vpa is null
            ? 0
            : Math.Min(options.Nodes.Pods, 2 * (own.Hpa?.Max ?? own.Replicas));
        int[] first = new int[_machines.Length];
        for (int number = 0; number < _machines.Length; number++)
        {
            first[number] = pods.Places.Count;
            pods.AddRoom(
                _machines[number],
                deployment,
                Math.Max(resizedMax, PodsPerNode(own.Requests.Asked))
            );
        }

        pods.Begin([
            .. _machines.SelectMany(
                (machine, number) =>
                    Enumerable.Range(first[number], machine.First.Count(pod => pod.Deployment == deployment))
            ),
        ]);
        _plans.Add(
            deployment,
            new PodPlan(
                own.Probe,
                own.Pull,
                own.StopGrace,
                own.PreStop,
                (address, version) =>
                    new ServiceReplica(
                        address,
                        pods.Name,
                        (Changes.GetValueOrDefault(version)?.Invoke(service) ?? service) with
                        {
                            Version = version,
                        },
                        called
                    )
            )
        );
        _deployments.Add(deployment, pods);
        return pods;
    }

    /// <summary>Makes room for the pods of a job, which another component creates and deletes.</summary>
    /// <param name="job">What its pods name as their deployment; it has a dot, which no deployment has.</param>
    /// <param name="requests">What each pod asks for.</param>
    /// <param name="podsMax">How many pods it has at a time.</param>
    /// <param name="plan">How they are run.</param>
    /// <returns>Where its pods are reached, by their addresses.</returns>
    public IReadOnlyList<ProcessRef> AddJob(string job, PodRequests requests, int podsMax, PodPlan plan)
    {
        var pods = new DeployedPods(world, job);
        foreach (Machine machine in _machines)
        {
            pods.AddRoom(machine, job, Math.Min(podsMax, PodsPerNode(requests)));
        }

        _plans.Add(job, plan);
        return pods.Places;
    }

    private int PodsPerNode(PodRequests requests) =>
        (int)
            Math.Min(
                Math.Min(options.Nodes.Pods, options.Nodes.Cpu.Thousandths / requests.Cores),
                options.Nodes.Memory.Bytes / requests.Memory.Bytes
            );

    private void DeployServers(IReadOnlyList<Node> homes, ObjectSnapshot snapshot)
    {
        for (int number = 0; number < homes.Count; number++)
        {
            int place = number;
            _servers.Add(
                world.Deploy(
                    homes[place],
                    $"{name}.api@{homes[place].Name}",
                    () => new ApiServer(place, _servers, options.Api, Api, snapshot, this)
                )
            );
        }
    }

    private void DeployControllers(IReadOnlyList<Node> homes, ControllerPlan controllers)
    {
        for (int number = 0; number < homes.Count; number++)
        {
            int place = number;
            world.Deploy(
                homes[place],
                $"{name}.controllers@{homes[place].Name}",
                () => new ControllerHost(place, _servers, controllers)
            );
        }
    }

    private void DeployAgents(Dictionary<string, ProcessRef> agents)
    {
        var kubelets = new KubeletPlan(name, options.Nodes.Heartbeat, _plans, MissingImages.Contains);
        for (int number = 0; number < _machines.Length; number++)
        {
            int place = number;
            Machine machine = _machines[place];
            machine.OnStarted = pod => _judge.OnStarted(pod, machine, _machines);
            agents.Add(
                machine.Node.Name,
                world.Deploy(
                    machine.Node,
                    $"{name}.kubelet@{machine.Node.Name}",
                    () => new Kubelet(machine, place, _servers, kubelets)
                )
            );
        }
    }

    private ControllerPlan PlanFor(IReadOnlyDictionary<string, ProcessRef> agents) =>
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
                        new UsageSource(agents, () => MetricsOutages > 0)
                    )),
            ],
            [
                .. options
                    .Deployments.Where(one => one.Value.Vpa is not null)
                    .Select(one => new VerticalPlan(
                        name,
                        one.Key,
                        one.Value.Vpa!,
                        NodeRoom,
                        new UsageSource(agents, () => MetricsOutages > 0)
                    )),
            ],
            NodePlan()
        );

    private NodeAutoscalerPlan? NodePlan() =>
        options.NodeAutoscaler is { } own
            ? new NodeAutoscalerPlan(
                own,
                new NodeProvider(world, spare, own.Provision),
                NodeRoom,
                options.Nodes.Pods,
                nodes.Count
            )
            : null;

    /// <inheritdoc/>
    public void OnAgreed(ObjectChange change)
    {
        // Every member of the store tells of it.
        if (change.Revision <= _revision)
        {
            return;
        }

        _revision = change.Revision;
        _meters.Take(change);
        if (change.Object is Heartbeat)
        {
            return;
        }

        var agreed = new AgreedChange(
            _agreed.Find(change.Object.Key),
            change.IsGone ? null : change.Object,
            _agreed
        );
        _agreed.Take(change);
        foreach (Action<AgreedChange> witness in Witnesses)
        {
            witness(agreed);
        }
    }

    /// <inheritdoc/>
    public void OnKnown(int server, ObjectChange change)
    {
        _meters.Show(server, change.Revision);
        if (change is { IsGone: false, Object: EndpointSlice slice })
        {
            PodsOf(slice.Name)?.Take(slice);
        }
    }
}
