using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Components.Waits;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Delivery;

/// <summary>
/// Syncs deployments to the repository once per commit, and again after drift if self-healing is on.
/// </summary>
internal sealed class SyncReconciler(
    IApiHost host,
    GitOpsOptions options,
    InitialManifests initial,
    DeliveryMeters meters
) : IReconciler
{
    /// <summary>
    /// The event emitted when a failed sync attempt will be retried. The detail is the cause.
    /// </summary>
    public const string RetriedEvent = "sync-retried";

    private static readonly SyncRetryOptions SelfHealBackoff = new()
    {
        Backoff = 2.Seconds,
        Factor = 3,
        MaxBackoff = 300.Seconds,
    };

    private Manifests _latestManifests = new(options, initial, 0);
    private SyncOperation? _operation;
    private long _startRevision;
    private bool _hasPolled;
    private (SimTime Since, string Deployment)? _drift;

    /// <summary>The number of commits seen so far.</summary>
    public int KnownCommitCount => _latestManifests.Commit;

    /// <summary>Records the repository's commit count. Returns whether it was not yet known.</summary>
    public bool ObserveCommits(int count)
    {
        bool hasNewCommits = count > KnownCommitCount;
        _latestManifests = hasNewCommits ? new Manifests(options, initial, count) : _latestManifests;
        bool isFirstPoll = !_hasPolled;
        _hasPolled = true;
        return hasNewCommits || isFirstPoll;
    }

    /// <summary>
    /// Fails the attempt if a write was lost or rejected. After a conflict, the object is only read and
    /// written again.
    /// </summary>
    public void OnWritten(WriteStatus status)
    {
        if (status is WriteStatus.Lost or WriteStatus.Overloaded && _operation is { IsFinished: false })
        {
            _operation.Fail(
                host.Now,
                status == WriteStatus.Lost ? "a write got no answer" : "a write was refused"
            );
        }
    }

    /// <inheritdoc/>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        if (view.Find(key) is not SyncedCommit synced)
        {
            writer.Create(new SyncedCommit(key.Name));
            return null;
        }

        // After a crash, wait for a poll. Otherwise self-heal would revert the commit of an interrupted sync.
        if (!_hasPolled || KnownCommitCount < synced.Number)
        {
            return null;
        }

        string[] drifted =
        [
            .. _latestManifests.Names.Where(name => _latestManifests.PlanWrite(name, view) is not null),
        ];
        meters.SetDrift(drifted.Length);
        RecordDrift(KnownCommitCount == synced.Number ? drifted.FirstOrDefault() : null);
        if (synced.Revision != _startRevision)
        {
            (_operation, _startRevision) = (null, synced.Revision);
        }

        SimDuration? again = _operation is null ? StartSync(synced, drifted, writer) : null;
        again ??= _operation?.Advance(host.Now, view, writer);
        if (_operation is { IsFinished: true } ended)
        {
            writer.Update(
                synced with
                {
                    Number = ended.Commit,
                    Failure = ended.Failure,
                    Healed = ended.HealedDeployments,
                    HealCount = ended.HealedDeployments is null ? 0 : synced.HealCount + 1,
                    FinishedAt = host.Now,
                }
            );
        }

        return again;
    }

    /// <summary>Records for the report how long a deployment differs from Git without self-heal.</summary>
    private void RecordDrift(string? deployment)
    {
        if (
            options.SelfHeal
            || deployment == _drift?.Deployment
            || MechanismLog.In(host.World) is not { } log
        )
        {
            return;
        }

        EndDrift();
        _drift = deployment is null ? null : (host.World.Loop.Now, deployment);
        log.Ending -= EndDrift;
        log.Ending += EndDrift;
    }

    private void EndDrift()
    {
        if (_drift is var (since, deployment))
        {
            MechanismLog
                .In(host.World)!
                .AddPeriod($"{options.Cluster}.{deployment}", "unhealed-drift", Symptoms.Failures, since)
                ?.Text =
                    "the deployment differed from Git, and without self-heal only the next commit restores it";
        }
    }

    /// <summary>Starts a sync if one is due. Returns the remaining self-heal backoff, or null.</summary>
    private SimDuration? StartSync(SyncedCommit synced, string[] drifted, ObjectWriter writer)
    {
        if (KnownCommitCount == synced.Number)
        {
            return SelfHeal(
                synced,
                options.SelfHeal && synced.Failure is null
                    ? [.. drifted.Where(_latestManifests.IsManaged)]
                    : []
            );
        }

        if (_latestManifests.IsEmpty && options.Prune && !options.AllowEmpty)
        {
            writer.Update(
                synced with
                {
                    Number = KnownCommitCount,
                    Failure = "it would delete everything",
                    Healed = null,
                }
            );
        }
        else
        {
            _operation = new SyncOperation(
                _latestManifests,
                _latestManifests.WavesOf(_latestManifests.Names),
                options,
                Retry
            );
        }

        return null;
    }

    /// <summary>
    /// Reverts drift, with an increasing time since the last sync because another controller may keep changing the
    /// object.
    /// </summary>
    /// <remarks>Source: Argo CD, controller/appcontroller.go, <c>selfHealRemainingBackoff</c>.</remarks>
    private SimDuration? SelfHeal(SyncedCommit synced, string[] drifted)
    {
        if (drifted.Length == 0)
        {
            return null;
        }

        SimDuration left = synced.FinishedAt + SelfHealBackoff.BackoffAfter(synced.HealCount) - host.Now;
        if (synced.HealCount > 0 && left > SimDuration.Zero)
        {
            return left;
        }

        _operation = new SyncOperation(_latestManifests, _latestManifests.WavesOf(drifted), options, Retry)
        {
            HealedDeployments = string.Join(" ", drifted),
        };
        return null;
    }

    private void Retry(string cause)
    {
        meters.Increment("sync-retries");
        host.Announce(RetriedEvent, cause);
    }
}
