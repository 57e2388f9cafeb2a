using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Time;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Delivery;

/// <summary>
/// Syncs one commit wave by wave, and restarts from the first wave after a failure. As in Argo CD, a newer
/// commit waits for the sync to end, and the last wave does not have to become healthy.
/// </summary>
internal sealed class SyncOperation(
    Manifests manifests,
    IReadOnlyList<SyncWave> waves,
    GitOpsOptions options,
    Action<string> onRetry
)
{
    private readonly Dictionary<string, (int AvailableCount, SimTime Since)> _progress = [];
    private SimTime? _resumeAt;
    private int _waveIndex;
    private int _failureCount;
    private bool _isWaveApplied;

    public int Commit => manifests.Commit;

    /// <summary>The deployments being self-healed, or null if the sync is for a new commit.</summary>
    public string? HealedDeployments { get; init; }

    /// <summary>The reason why the sync was abandoned, or null.</summary>
    public string? Failure { get; private set; }

    /// <summary>Whether the sync has succeeded or was abandoned.</summary>
    public bool IsFinished => Failure is not null || _waveIndex == waves.Count;

    /// <summary>
    /// Makes as much progress as possible. Returns the delay before the next check, or null.
    /// </summary>
    public SimDuration? Advance(SimTime now, ObjectView view, ObjectWriter writer)
    {
        while (!IsFinished)
        {
            if (now < _resumeAt)
            {
                return _resumeAt.Value - now;
            }

            SyncWave wave = waves[_waveIndex];
            if (!_isWaveApplied)
            {
                List<ObjectWrite> writes =
                [
                    .. wave.Deployments.Select(name => manifests.PlanWrite(name, view)).OfType<ObjectWrite>(),
                ];
                if (writes.Count > 0)
                {
                    writes.ForEach(writer.Add);
                    return null;
                }

                (_isWaveApplied, _resumeAt) = (true, now + options.WaveDelay);
                _waveIndex += _waveIndex == waves.Count - 1 ? 1 : 0;
                continue;
            }

            (string Name, SimTime? Deadline)[] waiting =
            [
                .. wave
                    .Deployments.Where(name => wave.IsPruned ? HasPods(name, view) : !IsHealthy(name, view))
                    .Select(name => (name, DeadlineOf(name, now, view))),
            ];
            if (waiting.Length == 0)
            {
                (_waveIndex, _isWaveApplied) = (_waveIndex + 1, false);
            }
            else if (Array.Find(waiting, one => one.Deadline <= now).Name is { } degraded)
            {
                Fail(now, $"{degraded} is degraded");
            }
            else
            {
                return waiting.Min(one => one.Deadline) - now;
            }
        }

        return null;
    }

    /// <summary>Fails the current attempt, and schedules a retry if any remain.</summary>
    public void Fail(SimTime now, string cause)
    {
        if (++_failureCount > options.Retry.Max)
        {
            Failure = cause;
            return;
        }

        (_waveIndex, _isWaveApplied, _resumeAt) = (0, false, now + options.Retry.BackoffAfter(_failureCount));
        onRetry(cause);
    }

    private static bool HasPods(string name, ObjectView view) =>
        view.All(Pod.KindName)
            .Cast<Pod>()
            .Any(pod => pod.Deployment == name && pod.Owner?.Kind == ReplicaSet.KindName);

    private static bool IsHealthy(string name, ObjectView view) =>
        view.Find(new ObjectKey(Deployment.KindName, name)) is not Deployment live
        || (
            (live.StableVersion ?? live.Version) == live.Version
            && CountAvailable(live, view) >= live.Replicas
            && view.OwnedBy(live.Key).OfType<ReplicaSet>().Sum(set => set.Replicas) == live.Replicas
        );

    private static int CountAvailable(Deployment live, ObjectView view) =>
        view.OwnedBy(live.Key)
            .OfType<ReplicaSet>()
            .Where(set => set.Version == live.Version)
            .Sum(set => set.AvailableCount);

    /// <summary>
    /// Returns when a deployment becomes degraded: on an abort, or at its progress deadline. Returns null
    /// while it is being pruned or its rollout steps are progressing.
    /// </summary>
    private SimTime? DeadlineOf(string name, SimTime now, ObjectView view)
    {
        if (view.Find(new ObjectKey(Deployment.KindName, name)) is not Deployment live)
        {
            return null;
        }

        if (live.StableVersion is { } stable && stable != live.Version)
        {
            _progress.Remove(name);
            var rollout = (Rollout?)view.Find(new ObjectKey(Rollout.KindName, name));
            bool isStuck = rollout is { IsStuck: true } && rollout.CanaryVersion == live.Version;
            return isStuck || rollout?.AbortedVersion == live.Version ? now : null;
        }

        int availableCount = CountAvailable(live, view);
        if (
            !_progress.TryGetValue(name, out (int AvailableCount, SimTime Since) last)
            || availableCount > last.AvailableCount
        )
        {
            _progress[name] = last = (availableCount, now);
        }

        return last.Since + live.Rollout.Deadline;
    }
}
