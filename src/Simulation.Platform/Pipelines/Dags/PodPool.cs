using System.Globalization;
using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Clusters.Serving;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>The pod template of a step, and the index of the worker whose pod has address 0.</summary>
internal sealed record StepPods(Pod Template, int FirstWorker);

/// <summary>
/// Runs workers as pods of a cluster, like a Job controller. Each attempt of a step gets new pods. Pods of
/// earlier attempts or of a crashed master are deleted.
/// </summary>
internal sealed class PodPool : IWorkerPool, IReconciler
{
    private const string JobKind = "job";

    private readonly DagLayout _layout;
    private readonly IApiHost _host;
    private readonly Controller _controller;
    private readonly List<Attempt> _attempts = [];
    private readonly string?[] _stepByWorker;
    private readonly HashSet<string> _deployments;
    private int _attemptCount;
    private bool _hasChanged;

    /// <summary>Starts watching pods, and calls <c>onChange</c> when the pipeline's pods change.</summary>
    public PodPool(IApiHost host, DagLayout layout, Action onChange)
    {
        (_host, _layout) = (host, layout);
        _stepByWorker = new string?[layout.Workers.Count];
        _deployments = [.. layout.Pods.Values.Select(step => step.Template.Deployment)];
        Api = new ApiClient(host, layout.Cluster!.Servers, 0);
        _controller = new Controller(
            host,
            Api,
            this,
            new ControllerOptions { Workers = layout.Steps.Count, WritesTogether = true },
            new ControllerMeters(host.World.Metrics, layout.Cluster.Name, layout.Name)
        );
        Api.View.OnChange = (before, after) => OnPodChanged((Pod)(after ?? before!), isGone: after is null);
        Api.OnUpdated = () =>
        {
            _controller.ProcessQueue();
            if (_hasChanged)
            {
                _hasChanged = false;
                onChange();
            }
        };
        Api.Watch([new Selection(Pod.KindName)]);
    }

    /// <summary>The master's API client.</summary>
    public ApiClient Api { get; }

    /// <inheritdoc/>
    public int AllocatedCount =>
        _attempts.Sum(one => one.Workers?.Length ?? PodsOf(one).Count(pod => pod.Node is not null));

    /// <summary>
    /// Pings the API server while steps are active, because a watch alone does not detect a dead server. Must
    /// be called every few seconds.
    /// </summary>
    public void KeepAlive()
    {
        Api.CheckTimeouts();
        if (_attempts.Count > 0 || !Api.View.IsComplete)
        {
            Api.Write(new ObjectWrite(WriteVerb.Read, new LeaseObject(_layout.Name)), _ => { });
        }
    }

    /// <summary>The running steps that have lost a pod.</summary>
    public IEnumerable<string> StepsWithLostPods =>
        _attempts.Where(one => one.HasLostPod).Select(one => one.Step);

    /// <inheritdoc/>
    public string? StepOf(int worker) => _stepByWorker[worker];

    /// <inheritdoc/>
    public int[] WorkersOf(string step) => AttemptOf(step)?.Workers ?? [];

    /// <inheritdoc/>
    public void RequestWorkers(string step, int count, bool isGang)
    {
        Pod template = _layout.Pods[step].Template;
        string job = string.Create(
            CultureInfo.InvariantCulture,
            $"{template.Deployment}-{_host.Address.Incarnation}-{++_attemptCount}"
        );
        _attempts.Add(
            new Attempt(
                step,
                count,
                template with
                {
                    Owner = new ObjectKey(JobKind, job),
                    Gang = isGang ? count : 1,
                }
            )
        );
        ReconcileNow(_attempts[^1]);
    }

    /// <inheritdoc/>
    public void Release(string step)
    {
        Attempt attempt = AttemptOf(step)!;
        Array.ForEach(WorkersOf(step), worker => _stepByWorker[worker] = null);
        _attempts.Remove(attempt);
        ReconcileNow(attempt);
    }

    /// <summary>Returns the steps whose pods have all become ready, according to the cluster.</summary>
    public IReadOnlyList<string> Allocate(Func<int, bool> isAlive)
    {
        List<string> complete = [];
        foreach (Attempt attempt in _attempts.Where(one => one.Workers is null))
        {
            if (!PodsOf(attempt).All(pod => pod.IsReady))
            {
                continue;
            }

            // After a node restart, two pods may report the same address until both have been updated.
            int first = _layout.Pods[attempt.Step].FirstWorker;
            int[] workers = [.. PodsOf(attempt).Select(pod => first + pod.Address).Distinct()];
            if (workers.Length == attempt.Count)
            {
                attempt.Workers = workers;
                attempt.RunningPodUids.UnionWith(PodsOf(attempt).Select(pod => pod.Uid));
                Array.ForEach(workers, worker => _stepByWorker[worker] = attempt.Step);
                complete.Add(attempt.Step);
            }
        }

        return complete;
    }

    /// <summary>
    /// Creates the missing pods of an attempt that has not started, and deletes surplus pods.
    /// </summary>
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        Attempt? attempt = _attempts.Find(one => one.Job == key);
        Pod[] pods = [.. view.OwnedBy(key).Cast<Pod>().Where(pod => !pod.IsLeaving)];
        IEnumerable<Pod> surplus = pods.Where(pod => attempt?.RunningPodUids.Contains(pod.Uid) != true);
        if (attempt is { Workers: null })
        {
            surplus = pods.OrderBy(pod => pod.Node is null).Skip(attempt.Count);
            for (int count = pods.Length; count < attempt.Count; count++)
            {
                writer.Create(attempt.Template);
            }
        }

        foreach (Pod pod in surplus)
        {
            writer.Delete(pod);
        }

        return null;
    }

    private Attempt? AttemptOf(string step) => _attempts.Find(one => one.Step == step);

    private IEnumerable<Pod> PodsOf(Attempt attempt) =>
        Api.View.OwnedBy(attempt.Job).Cast<Pod>().Where(pod => !pod.IsLeaving);

    private void ReconcileNow(Attempt attempt)
    {
        _controller.Add(attempt.Job);
        _controller.ProcessQueue();
    }

    private void OnPodChanged(Pod pod, bool isGone)
    {
        if (!_deployments.Contains(pod.Deployment))
        {
            return;
        }

        _hasChanged = true;
        _controller.Add(pod.Owner!.Value);
        if (isGone && _attempts.Find(one => one.RunningPodUids.Contains(pod.Uid)) is { } attempt)
        {
            attempt.HasLostPod = true;
        }
    }

    private sealed class Attempt(string step, int count, Pod template)
    {
        public string Step => step;

        public int Count => count;

        public Pod Template => template;

        public ObjectKey Job => template.Owner!.Value;

        /// <summary>The attempt's workers, or null until all its pods are ready.</summary>
        public int[]? Workers { get; set; }

        /// <summary>The UIDs of the workers' pods.</summary>
        public HashSet<long> RunningPodUids { get; } = [];

        public bool HasLostPod { get; set; }
    }
}
