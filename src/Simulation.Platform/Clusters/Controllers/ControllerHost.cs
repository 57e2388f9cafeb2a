using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Clusters.Scaling;
using Simulation.Platform.Clusters.Serving;
using Simulation.Platform.Reconcilers;
using Simulation.Services;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>The configuration of a cluster's controllers.</summary>
/// <remarks>
/// <c>PlacementOf</c> maps a deployment name to its placement rule. <c>NodeAutoscaler</c> is null if
/// disabled.
/// </remarks>
internal sealed record ControllerPlan(
    string Cluster,
    NodeOptions Nodes,
    EvictionOptions Eviction,
    SchedulerOptions Scheduler,
    Func<string, SchedulingRule> PlacementOf,
    IReadOnlyList<AutoscalerPlan> Autoscalers,
    IReadOnlyList<VerticalPlan> VerticalAutoscalers,
    NodeAutoscalerPlan? NodeAutoscaler,
    LeaderElectionOptions LeaderElection
)
{
    public DrainLog Drains { get; } = new();
}

/// <summary>
/// The controller manager and scheduler on one control plane node. Only the lease holder is active. Each
/// instance tries the API server on its own node first.
/// </summary>
internal sealed class ControllerHost(int index, IReadOnlyList<ProcessRef> servers, ControllerPlan plan)
    : ApiProcess,
        IFailsOver
{
    /// <summary>The role of control plane nodes.</summary>
    public const string Role = "control-plane";

    /// <summary>The name of the leader lease.</summary>
    public const string LeaseName = "controllers";

    /// <summary>The event emitted when an instance acquires the leader lease.</summary>
    public const string ElectedEvent = "controllers-elected";

    /// <summary>The event emitted when a node has sent no heartbeat within the grace period.</summary>
    public const string NodeLostEvent = "node-lost";

    private static readonly Selection[] WatchedKinds =
    [
        new(WorkerNode.KindName),
        new(Heartbeat.KindName),
        new(Deployment.KindName),
        new(ReplicaSet.KindName),
        new(EndpointSlice.KindName),
        new(Pod.KindName),
        new(VpaRecommendation.KindName),
    ];

    private readonly PodIndex _podIndex = new();
    private readonly List<Controller> _controllers = [];
    private ApiClient _api = null!;
    private LeaderElection _election = null!;
    private NodeMonitor _nodeMonitor = null!;
    private Scheduler _scheduler = null!;
    private Controller _nodeController = null!;
    private Controller _schedulerController = null!;
    private Controller _replicaSetController = null!;
    private Controller _deploymentController = null!;
    private Controller _endpointController = null!;
    private Controller _gcController = null!;
    private Controller _drainController = null!;
    private DeploymentReconciler _deploymentReconciler = null!;
    private PodAutoscaler[] _autoscalers = [];
    private VerticalAutoscaler[] _verticalAutoscalers = [];
    private NodeAutoscaler? _nodeAutoscaler;
    private ProcessTimer _checkTimer = null!;
    private bool _hasFreedCapacity;

    /// <summary>Whether a pod is starting, or is on a lost node while another node is left.</summary>
    public bool IsFailingOver =>
        _election.IsLeading
        && _api.View.All(WorkerNode.KindName).Any(node => IsRunning(node.Name))
        && _api.View.All(Pod.KindName).Cast<Pod>().Any(IsOnItsWay);

    /// <inheritdoc/>
    protected override ApiClient Api => _api;

    /// <inheritdoc/>
    public override string Describe() => _election.IsLeading ? "acts" : "waits for the lease";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole(Role);
        _api = new ApiClient(this, servers, index) { OnUpdated = ProcessQueues };
        _api.View.OnChange = OnChanged;
        CountSeries evictions = World.Metrics.Counts(plan.Cluster, "evictions");
        _nodeMonitor = new NodeMonitor(
            this,
            plan.Nodes,
            plan.Eviction,
            _podIndex,
            node => Announce(NodeLostEvent, node),
            evictions
        );
        _scheduler = new Scheduler(plan.Scheduler, _podIndex, plan.PlacementOf);
        var together = new ControllerOptions { Workers = 5, WritesTogether = true };
        _nodeController = AddController("node", _nodeMonitor, together);
        _schedulerController = AddController(
            "scheduler",
            _scheduler,
            new ControllerOptions { WritesTogether = true }
        );
        _replicaSetController = AddController(
            "replica-set",
            new ReplicaSetReconciler(this, _podIndex),
            together
        );
        _deploymentReconciler = new DeploymentReconciler(this);
        _deploymentController = AddController("deployment", _deploymentReconciler, together);
        _drainController = AddController(
            "drain",
            new Drainer(this, _podIndex, plan.Drains),
            new ControllerOptions()
        );
        _endpointController = AddController("endpoint", new EndpointReconciler(), together);
        _gcController = AddController("garbage", new GarbageCollector(), together);
        _checkTimer = CreateTimer("check", RunPeriodicChecks);
        _nodeAutoscaler = plan.NodeAutoscaler is { } nodes
            ? new NodeAutoscaler(this, _api, _scheduler, _podIndex, nodes)
            : null;
        _autoscalers =
        [
            .. plan.Autoscalers.Select(one => new PodAutoscaler(
                this,
                _api,
                one,
                what => Announce(Service.Scaled, what),
                (from, to, obstacle) =>
                    Inactions.Of(World).RecordScaling($"{plan.Cluster}.{one.Deployment}", from, to, obstacle)
            )),
        ];
        _verticalAutoscalers =
        [
            .. plan.VerticalAutoscalers.Select(one => new VerticalAutoscaler(this, _api, one)),
        ];
        _api.Watch([]);
        _election = new LeaderElection(this, _api, LeaseName, plan.LeaderElection, OnElected);
        _election.Start();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (
            message is not UsageReport report
            || !(
                report.Request.IsForRequests
                    ? Array.Exists(_verticalAutoscalers, one => one.TryRecord(report))
                    : Array.Exists(_autoscalers, one => one.TryRecord(report))
            )
        )
        {
            base.OnMessage(source, message);
        }
    }

    private bool IsOnItsWay(Pod pod) =>
        pod switch
        {
            { IsLeaving: true } => false,
            { Node: null } => _nodeAutoscaler?.CanAddNode == true
                || !_scheduler.UnschedulablePods.Contains(pod.Name),
            _ => !IsRunning(pod.Node)
                || (pod is { IsReady: false, RestartCount: 0 } && pod.ReadySince <= pod.StartedAt),
        };

    private bool IsRunning(string node) => World.Topology.Find(node)?.Processes.Any(Address.Reaches) == true;

    private Controller AddController(string name, IReconciler reconciler, ControllerOptions options)
    {
        var controller = new Controller(
            this,
            _api,
            reconciler,
            options,
            new ControllerMeters(World.Metrics, plan.Cluster, name)
        );
        _controllers.Add(controller);
        return controller;
    }

    private void OnElected(bool isLeading)
    {
        if (isLeading)
        {
            Announce(ElectedEvent);
            _api.Watch(WatchedKinds);
            _checkTimer.Set(plan.Nodes.Checked);
            Array.ForEach(_autoscalers, one => one.Start());
            Array.ForEach(_verticalAutoscalers, one => one.Start());
            _nodeAutoscaler?.Start();
            return;
        }

        // Behave like a restart, because all cached state may be stale.
        _checkTimer.Cancel();
        Array.ForEach(_autoscalers, one => one.Stop());
        Array.ForEach(_verticalAutoscalers, one => one.Stop());
        _nodeAutoscaler?.Stop();
        _api.Reset();
        _podIndex.Clear();
        _nodeMonitor.Clear();
        _scheduler.Clear();
        _deploymentReconciler.Clear();
        foreach (Controller controller in _controllers)
        {
            controller.Clear();
        }
    }

    private void RunPeriodicChecks()
    {
        if (_api.View.IsComplete)
        {
            _nodeMonitor.CheckHeartbeats(_api.View, _nodeController);
            _nodeController.ProcessQueue();
        }

        foreach (string name in _scheduler.UnschedulablePods)
        {
            if (_api.View.Find(new ObjectKey(Pod.KindName, name)) is Pod pod)
            {
                Inactions
                    .Of(World)
                    .Record(
                        $"{plan.Cluster}.{pod.Deployment}",
                        "could not start a pod",
                        "no node had room for it"
                    );
            }
        }

        _checkTimer.Set(plan.Nodes.Checked);
    }

    private void ProcessQueues()
    {
        if (_hasFreedCapacity)
        {
            _hasFreedCapacity = false;
            _scheduler.RequeueUnschedulable(_schedulerController);
        }

        foreach (Controller controller in _controllers)
        {
            controller.ProcessQueue();
        }
    }

    private void OnChanged(ClusterObject? before, ClusterObject? after)
    {
        ClusterObject changed = after ?? before!;
        if (
            after?.Owner is { Kind: Deployment.KindName or ReplicaSet.KindName } owner
            && _api.View.Find(owner) is null
        )
        {
            // The owner may have been deleted before this instance became leader, or before the object was
            // created.
            _gcController.Add(owner);
        }

        switch (changed)
        {
            case Heartbeat:
                _nodeMonitor.OnHeartbeat(changed.Name);
                return;
            case Pod pod:
                OnChanged(before as Pod, pod, isGone: after is null);
                return;
            case WorkerNode node:
                OnChanged(before as WorkerNode, node);
                return;
            case Deployment:
                _deploymentController.Add(changed.Key);
                _endpointController.Add(new ObjectKey(EndpointSlice.KindName, changed.Name));
                break;
            case ReplicaSet set:
                _replicaSetController.Add(changed.Key);
                _deploymentController.Add(set.Owner!.Value);
                break;
            case EndpointSlice:
                _endpointController.Add(changed.Key);
                break;
        }

        if (after is null)
        {
            _gcController.Add(changed.Key);
        }
    }

    private void OnChanged(Pod? before, Pod pod, bool isGone)
    {
        // A pod whose binding was assumed but never written also held capacity.
        bool heldCapacity = _podIndex.NodeOf(pod.Key) is not null;
        _podIndex.Update(pod.Key, isGone ? null : pod);
        _replicaSetController.Add(pod.Owner!.Value);
        if (pod.Node is null)
        {
            _schedulerController.Add(pod.Key);
        }

        if (heldCapacity && _podIndex.NodeOf(pod.Key) is null)
        {
            _hasFreedCapacity |= _scheduler.UnschedulableCount > 0;
        }

        if (
            pod.Node is { } node
            && _api.View.Find(new ObjectKey(WorkerNode.KindName, node))
                is WorkerNode { IsDraining: true } drained
            && (isGone ? _podIndex.PodsOn(node).Count == 0 : pod.IsEvicted && before?.IsEvicted != true)
        )
        {
            _drainController.Add(drained.Key);
        }

        bool affectsEndpoints =
            isGone
            || before?.IsReady != pod.IsReady
            || before.IsLeaving != pod.IsLeaving
            || before.Address != pod.Address;
        if (affectsEndpoints)
        {
            _endpointController.Add(new ObjectKey(EndpointSlice.KindName, pod.Deployment));
        }
    }

    private void OnChanged(WorkerNode? before, WorkerNode node)
    {
        _nodeController.Add(node.Key);
        _drainController.Add(node.Key);
        _hasFreedCapacity |= _scheduler.UnschedulableCount > 0;
        if (before is not null && before.IsReady != node.IsReady)
        {
            foreach (Pod pod in _podIndex.PodsOn(node.Name))
            {
                _replicaSetController.Add(pod.Owner!.Value);
                _endpointController.Add(new ObjectKey(EndpointSlice.KindName, pod.Deployment));
            }
        }
    }
}
