using Simulation.Components.Clusters.Objects;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Controllers;
using Simulation.Platform.Reconcilers;
using Simulation.Services.Policies;

namespace Simulation.Platform.Delivery;

/// <summary>
/// Emits sync and rollout events and checks their invariants. It observes committed changes, so each write
/// counts once even if it was retried or its response was lost.
/// </summary>
internal sealed class DeliveryChecker(
    World world,
    string name,
    GitOpsOptions options,
    DeliveryMeters meters,
    Action<string, string> announce
)
{
    public const string AbortedEvent = "rollout-aborted";

    private const string SyncedEvent = "synced";
    private const string DriftHealedEvent = "drift-healed";
    private const string SyncFailedEvent = "sync-failed";
    private const string PrunedEvent = "pruned";
    private const string PromotedEvent = "rollout-promoted";

    private readonly HashSet<string> _rolloutDeployments =
    [
        .. options.Strategies.Select(one => one.Deployment),
    ];
    private readonly Dictionary<string, (string Version, SimTime Since)> _abortedRollouts = [];
    private readonly Dictionary<string, SimTime> _rolloutStarts = [];
    private readonly LevelSeries _servingAbortedGauge = world.Metrics.Levels(name, "astray");

    /// <summary>The events that this class emits.</summary>
    public static IReadOnlyList<string> Events { get; } =
    [SyncedEvent, DriftHealedEvent, AbortedEvent, PromotedEvent, SyncFailedEvent, PrunedEvent];

    public void OnCommitted(CommittedChange change)
    {
        switch (change.Before, change.After)
        {
            case (SyncedCommit before, SyncedCommit after) when after.Name == name:
                OnCommitted(before, after);
                break;
            case (Deployment gone, null) when options.CommittedDeployments.Contains(gone.Name):
                Emit(PrunedEvent, "pruned", gone.Name);
                CheckInvariant(options.Prune, "deleted-without-prune");
                break;
            case (Deployment { StableVersion: { } stable }, Deployment after)
                when stable != after.StableVersion && _rolloutDeployments.Contains(after.Name):
                Emit(PromotedEvent, "promotions", $"{after.Name} {after.Version}");
                announce(DeploymentReconciler.CompletedEvent, $"{after.Name} {after.Version}");
                var rollout = (Rollout?)change.Objects.Find(new ObjectKey(Rollout.KindName, after.Name));
                CheckInvariant(rollout?.AbortedVersion != after.Version, "promoted-after-abort");
                break;
            case (Rollout before, Rollout after) when _rolloutDeployments.Contains(after.Name):
                OnCommitted(before, after, change.Objects);
                break;
            case (_, EndpointSlice slice) when _abortedRollouts.ContainsKey(slice.Name):
                TrackRollback(slice.Name, change.Objects);
                break;
        }
    }

    private void OnCommitted(SyncedCommit before, SyncedCommit after)
    {
        if (after.Failure is { } cause)
        {
            Emit(SyncFailedEvent, "sync-failures", $"commit {after.Number}: {cause}");
        }
        else if (after.Healed is { } deployments)
        {
            Emit(DriftHealedEvent, "heals", deployments);
            MechanismLog
                .In(world)
                ?.Add(name, $"self-heal-{deployments}", Symptoms.Metrics)
                ?.Text =
                    $"self-heal reverted a change of {deployments} that was not in Git, "
                    + "made by hand or by an autoscaler";
        }
        else
        {
            Emit(SyncedEvent, "syncs", $"commit {after.Number}");
            CheckInvariant(after.Number > before.Number, "synced-twice");
        }
    }

    private void OnCommitted(Rollout before, Rollout after, ObjectTable objects)
    {
        if (
            after.CanaryVersion is not null
            && after.CanaryVersion != before.CanaryVersion
            && after.AbortedVersion == before.AbortedVersion
        )
        {
            _rolloutStarts[after.Name] = world.Loop.Now;
        }

        if (after.IsStuck && !before.IsStuck)
        {
            announce(DeploymentReconciler.StuckEvent, $"{after.Name} {after.CanaryVersion}");
        }

        if (after.AbortedVersion is { } bad && before.AbortedVersion != bad)
        {
            Emit(AbortedEvent, "aborts", $"{after.Name} {bad}");
            MechanismLog
                .In(world)
                ?.AddPeriod(
                    $"{options.Cluster}.{after.Name}",
                    "failed-analysis",
                    new Explained(Symptoms.Failures, ServiceErrors.Application),
                    _rolloutStarts.GetValueOrDefault(after.Name, world.Loop.Now)
                )
                ?.Text =
                    $"the release {bad} had {DescribeExposure(after.Name, bad, objects)} when its analysis failed "
                    + "and the rollout was aborted";
            _abortedRollouts[after.Name] = (bad, world.Loop.Now);
            TrackRollback(after.Name, objects);
        }
        else if (
            after.CanaryVersion is { } retried
            && _abortedRollouts.GetValueOrDefault(after.Name).Version == retried
        )
        {
            _abortedRollouts.Remove(after.Name);
            _servingAbortedGauge.Set(_abortedRollouts.Count);
        }
    }

    private static string DescribeExposure(string deployment, string version, ObjectTable objects)
    {
        if (
            objects.Find(new ObjectKey(EndpointSlice.KindName, deployment)) is EndpointSlice
            {
                Split: { } split
            }
        )
        {
            return $"{split.Weight} of the traffic";
        }

        Pod[] ready =
        [
            .. objects
                .OfKind(Pod.KindName)
                .Cast<Pod>()
                .Where(pod => pod.Deployment == deployment && pod is { IsReady: true, IsLeaving: false }),
        ];
        return $"{ready.Count(pod => pod.Version == version)} of {Phrases.Some(ready.Length, "ready pod")}";
    }

    private void TrackRollback(string deployment, ObjectTable objects)
    {
        (string version, SimTime since) = _abortedRollouts[deployment];
        var slice = (EndpointSlice)objects.Find(new ObjectKey(EndpointSlice.KindName, deployment))!;
        IEnumerable<int> stable = objects
            .OfKind(Pod.KindName)
            .Cast<Pod>()
            .Where(pod => pod.Deployment == deployment && pod.Version != version)
            .Select(pod => pod.Address);
        if (!slice.Addresses.Except(stable).Any())
        {
            _abortedRollouts.Remove(deployment);
            meters.RecordElapsed("rollback-time", since);
        }

        _servingAbortedGauge.Set(_abortedRollouts.Count);
    }

    private void Emit(string eventName, string metric, string detail)
    {
        meters.Increment(metric);
        announce(eventName, detail);
    }

    private void CheckInvariant(bool holds, string rule) =>
        world.Metrics.Counts(name, "violations", ("rule", rule)).Add(holds ? 0 : 1);
}
