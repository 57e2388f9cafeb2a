using System.Globalization;
using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Clusters.Scaling;
using Simulation.Platform.Clusters.Serving;
using Simulation.Platform.Reconcilers;
using Simulation.Services;

namespace Simulation.Platform.Clusters.Nodes;

/// <summary>
/// The configuration shared by all kubelets. <c>IsMissing</c> returns whether an image pull currently fails.
/// </summary>
internal sealed record KubeletPlan(
    string Cluster,
    SimDuration Heartbeat,
    IReadOnlyDictionary<string, PodPlan> Deployments,
    Func<string, bool> IsMissing
);

/// <summary>
/// Runs the pods bound to a node and reports their status. Pods keep running while the API servers are
/// unreachable or the kubelet is down. After a node crash, no pod starts until an API server responds.
/// </summary>
internal sealed class Kubelet(
    Machine machine,
    int number,
    IReadOnlyList<ProcessRef> servers,
    KubeletPlan plan
) : ApiProcess, IReconciler
{
    private const int WorkerCount = 100;
    private static readonly SimDuration RelistPeriod = 1.Seconds;

    private readonly SortedList<string, PodWorker> _podWorkers = new(StringComparer.Ordinal);
    private ApiClient _api = null!;
    private Controller _podController = null!;
    private ProcessTimer _heartbeatTimer = null!;
    private ProcessTimer _relistTimer = null!;
    private bool _isRegistered = true;

    /// <inheritdoc/>
    protected override ApiClient Api => _api;

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(CultureInfo.InvariantCulture, $"{_podWorkers.Count} pods");

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _api = new ApiClient(this, servers, number);
        _podController = new Controller(
            this,
            _api,
            this,
            new ControllerOptions { Workers = WorkerCount },
            new ControllerMeters(World.Metrics, plan.Cluster, "kubelet")
        );
        _api.OnUpdated = _podController.ProcessQueue;
        _api.View.OnChange = (before, after) => _podController.Add((after ?? before!).Key);
        _heartbeatTimer = CreateTimer("heartbeat", SendHeartbeat);
        _relistTimer = CreateTimer("relist", CheckProcesses);
        machine.OnProcessExit = () =>
        {
            if (!_relistTimer.IsSet)
            {
                _relistTimer.Set(RelistPeriod);
            }
        };
        bool isFirst = Address.Incarnation == 1;
        if (isFirst)
        {
            CreateTimer("begin", StartInitialPods).Set(SimDuration.Zero);
        }
        else
        {
            // The node may be new to the cluster. Registering an existing node has no effect.
            _isRegistered = false;
            AdoptContainers();
        }

        _heartbeatTimer.Set(
            isFirst ? new SimDuration(Random.NextBelow(plan.Heartbeat.Nanoseconds)) : SimDuration.Zero
        );
        _api.Watch([new Selection(Pod.KindName, machine.Node.Name)]);
    }

    /// <summary>Starts or stops a pod to match its spec, and writes its status.</summary>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        var pod = view.Find(key) as Pod;
        PodWorker? run = _podWorkers.GetValueOrDefault(key.Name);
        if (run is not null && pod is not null && run.Pod.Uid != pod.Uid)
        {
            // A new pod has the same name. It starts once this one has terminated.
            run.Stop();
            if (!run.IsTerminated)
            {
                return null;
            }

            _podWorkers.Remove(key.Name);
            run = null;
        }

        // A scheduler with a stale cache can overcommit the node. Reject the pod, so that its owner replaces
        // it.
        if (
            pod is { IsLeaving: false }
            && (
                run is not null
                || machine.Fits(
                    _podWorkers.Values.Where(one => !one.IsTerminated).Select(one => one.Pod).Append(pod)
                )
            )
        )
        {
            if (run is null)
            {
                run = AddPodWorker(pod);
                run.Start();
            }

            Pod withStatus = run.WithStatus(pod);
            if (withStatus != pod)
            {
                writer.Update(withStatus);
            }

            return null;
        }

        run?.Stop();
        if (run?.IsTerminated != false)
        {
            _podWorkers.Remove(key.Name);
            if (pod is not null)
            {
                writer.Remove(pod);
            }
        }

        return null;
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case UsageRequest request:
                ReportUsage(source, request);
                break;
            case ProbeResponse response:
                foreach (PodWorker run in _podWorkers.Values.ToArray())
                {
                    run.OnProbeResponse(response);
                }

                break;
            default:
                base.OnMessage(source, message);
                break;
        }
    }

    private void ReportUsage(ProcessRef source, UsageRequest request)
    {
        List<PodReading> pods = new(_podWorkers.Count);
        for (int index = 0; index < _podWorkers.Count; index++)
        {
            PodWorker run = _podWorkers.GetValueAtIndex(index);
            if (run.Pod.Deployment == request.Deployment && run.UsageReading is { } reading)
            {
                pods.Add(reading);
            }
        }

        Send(source, new UsageReport(request, pods));
    }

    private void StartInitialPods()
    {
        foreach (Pod pod in machine.InitialPods)
        {
            AddPodWorker(pod).StartWarm();
        }
    }

    /// <summary>Takes over the running containers, and checks later whether their pods still exist.</summary>
    private void AdoptContainers()
    {
        foreach (PodWorker previous in machine.RunningWorkers)
        {
            AddPodWorker(previous.Pod).Adopt(previous);
            _podController.Add(previous.Pod.Key);
        }
    }

    private PodWorker AddPodWorker(Pod pod)
    {
        var run = new PodWorker(
            this,
            machine,
            plan.Deployments[pod.Deployment],
            pod,
            plan.IsMissing,
            Requeue
        );
        _podWorkers.Add(pod.Name, run);
        return run;
    }

    private void Requeue(ObjectKey key)
    {
        _podController.Add(key);
        _podController.ProcessQueue();
    }

    private void SendHeartbeat()
    {
        _api.CheckTimeouts();
        var beat = new Heartbeat(machine.Node.Name) { RenewedAt = Now };
        if (!_isRegistered)
        {
            _api.Write(new ObjectWrite(WriteVerb.Create, beat), _ => { });
            _api.Write(new ObjectWrite(WriteVerb.Create, machine.Registration), result =>
                _isRegistered = result.Status is WriteStatus.Done or WriteStatus.Exists
            );
        }

        _api.Write(new ObjectWrite(WriteVerb.Update, beat), result =>
            _isRegistered &= result.Status != WriteStatus.NotFound
        );
        _heartbeatTimer.Set(plan.Heartbeat);
    }

    private void CheckProcesses()
    {
        foreach (PodWorker run in _podWorkers.Values.ToArray())
        {
            run.CheckProcess();
        }
    }
}
