using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Controllers;

/// <summary>The deployment controller. Scales each version's replica set as a rollout progresses.</summary>
internal sealed class DeploymentReconciler(IApiHost host) : IReconciler
{
    /// <summary>
    /// The event emitted when all pods of a deployment run its latest version. The detail names the deployment and
    /// the version. It is not emitted for the pods that a run starts with.
    /// </summary>
    public const string CompletedEvent = "rollout-completed";

    /// <summary>
    /// The event emitted when a rollout exceeds its progress deadline. The detail names the rollout.
    /// </summary>
    public const string StuckEvent = "rollout-stuck";

    private readonly Dictionary<string, Progress> _progressByDeployment = [];

    /// <summary>The deployments that got a new replica set during the run, so are past their initial state.</summary>
    private readonly HashSet<string> _updatedDeployments = [];

    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        if (view.Find(key) is not Deployment { IsLeaving: false, StableVersion: null } deployment)
        {
            return null;
        }

        ReplicaSet[] sets = [.. view.OwnedBy(key).OfType<ReplicaSet>().OrderBy(set => set.Uid)];
        if (Array.Find(sets, set => set.Version == deployment.Version) is not { } newest)
        {
            _updatedDeployments.Add(deployment.Name);
            writer.Create(CreateEmptyReplicaSet(deployment));
            return null;
        }

        if (sets.Length > 1)
        {
            _updatedDeployments.Add(deployment.Name);
        }

        foreach (ReplicaSet next in RolloutPlan.PlanNextStep(deployment, sets))
        {
            writer.Update(next);
        }

        return TrackProgress(deployment, newest, sets.Sum(set => set.Replicas) - newest.Replicas);
    }

    /// <summary>Discards the tracked progress of rollouts.</summary>
    public void Clear() => _progressByDeployment.Clear();

    /// <summary>Returns a replica set with zero replicas for the deployment's current version.</summary>
    public static ReplicaSet CreateEmptyReplicaSet(Deployment deployment) =>
        new($"{deployment.Name}-{deployment.Version}")
        {
            Owner = deployment.Key,
            Deployment = deployment.Name,
            Version = deployment.Version,
            Requests = deployment.Requests,
            Replicas = 0,
            Gang = deployment.Gang,
            ReadyFor = deployment.Rollout.ReadyFor,
            DesiredReplicas = deployment.Replicas,
        };

    /// <summary>
    /// Reports a completed or stuck rollout. Returns the time until the next check, or null.
    /// </summary>
    private SimDuration? TrackProgress(Deployment deployment, ReplicaSet newest, int oldCount)
    {
        Progress now = new(deployment.Version, newest.Replicas, newest.AvailableCount, oldCount, host.Now);
        bool isComplete = oldCount == 0 && newest.AvailableCount == deployment.Replicas;
        if (!_progressByDeployment.TryGetValue(deployment.Name, out Progress? before))
        {
            // Track a rollout that began under an earlier leader, but do not report one that has completed.
            before = now with { IsFinished = isComplete };
            _progressByDeployment.Add(deployment.Name, before);
        }
        else if (before with { Since = now.Since, IsFinished = false } != now)
        {
            bool isRollout = !before.IsFinished || before.Version != now.Version;
            if (isComplete && isRollout && _updatedDeployments.Contains(deployment.Name))
            {
                host.Announce(CompletedEvent, $"{deployment.Name} {deployment.Version}");
            }

            _progressByDeployment[deployment.Name] = before = now with
            {
                IsFinished = isComplete || !isRollout,
            };
        }

        if (before.IsFinished)
        {
            return null;
        }

        SimDuration left = before.Since + deployment.Rollout.Deadline - host.Now;
        if (left > SimDuration.Zero)
        {
            return left;
        }

        host.Announce(StuckEvent, $"{deployment.Name} {deployment.Version}");
        _progressByDeployment[deployment.Name] = before with { IsFinished = true };
        return null;
    }

    private sealed record Progress(
        string Version,
        int NewCount,
        int AvailableCount,
        int OldCount,
        SimTime Since
    )
    {
        /// <summary>Whether the rollout has no further events to emit.</summary>
        public bool IsFinished { get; init; }
    }
}
