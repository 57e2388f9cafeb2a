using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Clusters.Serving;
using Simulation.Platform.Monitoring;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Delivery;

/// <summary>
/// Polls the repository, syncs the cluster to it and runs progressive rollouts. Progress is stored in cluster
/// objects, so the server resumes after a crash.
/// </summary>
internal sealed class DeliveryServer(
    string name,
    GitOpsOptions options,
    ClusterControl cluster,
    InitialManifests initial,
    ProcessRef repository,
    IReadOnlyDictionary<string, ProcessRef> monitors,
    DeliveryMeters meters
) : ApiProcess
{
    private readonly Dictionary<string, AnalysisRun> _analysisRuns = [];
    private readonly Dictionary<long, AnalysisRun> _pendingQueries = [];
    private ApiClient _api = null!;
    private SyncReconciler _syncReconciler = null!;
    private Controller _syncController = null!;
    private Controller _rolloutController = null!;
    private ProcessTimer _pollTimer = null!;
    private ProcessTimer _timeoutTimer = null!;
    private long _queryCount;

    /// <inheritdoc/>
    protected override ApiClient Api => _api;

    private ObjectKey StatusKey => new(SyncedCommit.KindName, name);

    /// <inheritdoc/>
    public override string Describe() => $"knows {_syncReconciler.KnownCommitCount} commits";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _api = new ApiClient(this, cluster.Servers, 0) { OnUpdated = ProcessQueues };
        _api.View.OnChange = OnChanged;
        _syncReconciler = new SyncReconciler(this, options, initial, meters);
        _syncController = CreateController("sync", _syncReconciler);
        _syncController.OnWritten = _syncReconciler.OnWritten;
        _rolloutController = CreateController("steps", new RolloutReconciler(this, options, RunAnalysis));
        _pollTimer = CreateTimer("poll", PollRepository);
        _timeoutTimer = CreateTimer("check", CheckTimeouts);
        // A wave is pruned only after the previous wave's pods are gone.
        Selection[] pods = options.Prune ? [new(Pod.KindName)] : [];
        _api.Watch([
            new(SyncedCommit.KindName),
            new(Deployment.KindName),
            new(ReplicaSet.KindName),
            new(Rollout.KindName),
            new(EndpointSlice.KindName),
            .. pods,
        ]);
        CheckTimeouts();
        PollRepository();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case HeadResponse latest:
                OnCommitCount(latest.Count);
                break;
            case QueryResponse answer:
                if (_pendingQueries.Remove(answer.Number, out AnalysisRun? run))
                {
                    run.RecordResult(answer.IsGood);
                }

                break;
            default:
                base.OnMessage(source, message);
                break;
        }
    }

    private Controller CreateController(string controller, IReconciler reconciler) =>
        new(
            this,
            _api,
            reconciler,
            new ControllerOptions(),
            new ControllerMeters(World.Metrics, name, controller)
        );

    private void PollRepository()
    {
        Send(repository, new HeadRequest());
        long more = options.Jitter > SimDuration.Zero ? Random.NextBelow(options.Jitter.Nanoseconds) : 0;
        _pollTimer.Set(options.Poll + new SimDuration(more));
    }

    /// <summary>Periodically fails over from an unresponsive API server.</summary>
    private void CheckTimeouts()
    {
        _api.CheckTimeouts();
        _timeoutTimer.Set(10.Seconds);
    }

    private void OnCommitCount(int count)
    {
        meters.RecordNewCommits(options.Commits, count);
        if (_syncReconciler.ObserveCommits(count))
        {
            _syncController.Add(StatusKey);
            ProcessQueues();
        }
    }

    private void OnChanged(ClusterObject? before, ClusterObject? after)
    {
        ClusterObject changed = after ?? before!;
        _syncController.Add(StatusKey);
        string deployment = changed is ReplicaSet set ? set.Deployment : changed.Name;
        if (
            changed is not (SyncedCommit or Pod)
            && options.Strategies.Any(one => one.Deployment == deployment)
        )
        {
            _rolloutController.Add(new ObjectKey(Rollout.KindName, deployment));
        }
    }

    private void ProcessQueues()
    {
        _syncController.ProcessQueue();
        _rolloutController.ProcessQueue();
    }

    /// <summary>
    /// Sends the next analysis query if it is due. Returns the current result and the delay until the next
    /// check.
    /// </summary>
    private (AnalysisVerdict Verdict, SimDuration Again) RunAnalysis(string analysis, string attempt)
    {
        AnalysisOptions settings = options.Analyses.First(one => one.Key == analysis).Value;
        if (!_analysisRuns.TryGetValue(attempt, out AnalysisRun? run))
        {
            _analysisRuns.Add(attempt, run = new AnalysisRun(settings, Now));
        }

        if (run.Verdict == AnalysisVerdict.Open && run.NextQueryAt <= Now)
        {
            run.OnQuerySent(Now);
            _pendingQueries.Add(++_queryCount, run);
            Send(
                monitors[settings.Monitoring],
                new QueryRequest(_queryCount, settings.Query, settings.SuccessQuery)
            );
            return (AnalysisVerdict.Open, 1.Seconds);
        }

        return (run.Verdict, run.NextQueryAt - Now);
    }
}
