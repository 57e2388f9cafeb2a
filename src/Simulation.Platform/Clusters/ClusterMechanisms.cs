using Simulation.Components.Calls;
using Simulation.Components.Clusters.Objects;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Controllers;
using Simulation.Platform.Reconcilers;
using Simulation.Services.Policies;

namespace Simulation.Platform.Clusters;

/// <summary>Records for the report how committed changes affected the traffic of pods. No process reads it.</summary>
internal sealed class ClusterMechanisms(World world, string cluster, ClusterOptions options)
{
    /// <summary>The start-up time of a pod from which the report mentions it.</summary>
    private static readonly SimDuration SlowStartup = 15.Seconds;

    /// <summary>The creation time of each pod that has never been ready, by its UID.</summary>
    private readonly Dictionary<long, SimTime> _createdAt = [];
    private SimTime? _renewedAt;

    public void OnCommitted(CommittedChange change)
    {
        if (MechanismLog.In(world) is not { } log)
        {
            return;
        }

        switch (change.Before, change.After)
        {
            case (_, LeaseObject { Name: ControllerHost.LeaseName }):
                if (_renewedAt is null)
                {
                    log.Ending += RecordOutage;
                }

                RecordOutage();
                _renewedAt = world.Loop.Now;
                break;
            case (WorkerNode { IsReady: true }, WorkerNode { IsReady: false } node):
                RecordLostNode(log, node, change.Objects);
                break;
            case (null, Pod pod):
                _createdAt[pod.Uid] = world.Loop.Now;
                break;
            case (Pod pod, null):
                _createdAt.Remove(pod.Uid);
                break;
            case (Pod before, Pod after):
                RecordPod(log, before, after, change.Objects);
                break;
        }
    }

    /// <summary>Records the time since the controllers last renewed their lease, if it has expired.</summary>
    private void RecordOutage()
    {
        if (_renewedAt + options.LeaderElection.LeaseDuration is { } since && world.Loop.Now > since)
        {
            MechanismLog
                .In(world)!
                .AddPeriod(cluster, "controllers-down", Symptoms.Failures | Symptoms.Metrics, since)
                ?.Text =
                    "the control plane had no active controllers, so no endpoint was removed and no pod replaced";
        }
    }

    private void RecordLostNode(MechanismLog log, WorkerNode node, ObjectTable objects)
    {
        foreach (
            (string deployment, int count) in objects
                .OfKind(Pod.KindName)
                .Cast<Pod>()
                .Where(pod => pod.Node == node.Name)
                .CountBy(pod => pod.Deployment, StringComparer.Ordinal)
        )
        {
            log.Add($"{cluster}.{deployment}", "node-grace", Symptoms.Failures, count)?.Text =
                $"{Phrases.Some(count, "pod")} on {node.Name} stayed in the endpoints until the controllers had "
                + $"missed the node's heartbeats for {options.Nodes.Grace}";
        }
    }

    private void RecordPod(MechanismLog log, Pod before, Pod after, ObjectTable objects)
    {
        bool isDeleted = after.IsLeaving && !before.IsLeaving;
        bool isReady = after.IsReady && !before.IsReady;
        if (!isDeleted && !isReady)
        {
            return;
        }

        DeploymentOptions? settings = options
            .Deployments.FirstOrDefault(one => one.Key == after.Deployment)
            .Value;
        string component = $"{cluster}.{after.Deployment}";
        if (
            isReady
            && _createdAt.Remove(after.Uid, out SimTime created)
            && world.Loop.Now - created is var startup
            && startup >= SlowStartup
        )
        {
            log.Add(component, "slow-startup", Symptoms.Failures)?.Text =
                $"a new pod took {Phrases.Format(startup)} to become ready, and served nothing until then";
        }
        else if (isReady && settings is { Probe: null })
        {
            log.Add(component, "no-readiness-probe", new Explained(Error: ServiceErrors.Starting))?.Text =
                "without a readiness probe, a new pod got traffic as soon as its container ran";
        }
        else if (
            isDeleted
            && objects.Find(new ObjectKey(WorkerNode.KindName, after.Node ?? ""))
                is WorkerNode { TaintedSince: not null } node
        )
        {
            log.Add(cluster, "eviction-delay", Symptoms.Metrics)?.Text =
                $"a pod on {node.Name} was evicted and replaced {options.Eviction.After} after the node was marked "
                + "unreachable, as 'eviction.after' specifies";
        }
        else if (isDeleted && before.IsReady && settings?.PreStop == SimDuration.Zero)
        {
            const string Text =
                "without a preStop delay, a pod was stopped while callers still had its address";
            log.Add(component, "no-pre-stop", new Explained(Error: ServiceErrors.Stopping))?.Text = Text;
            log.Add(
                component,
                "no-pre-stop-refusal",
                new Explained(Error: Caller<KvCall>.ConnectionRefused)
            )?.Text = Text;
        }
    }
}
