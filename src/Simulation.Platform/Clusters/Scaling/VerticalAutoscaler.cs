using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;
using Simulation.Services.Scaling;

namespace Simulation.Platform.Clusters.Scaling;

/// <summary>
/// The configuration of a deployment's vertical pod autoscaler. Recommendations are capped at a node's
/// capacity.
/// </summary>
internal sealed record VerticalPlan(
    string Cluster,
    string Deployment,
    VpaOptions Options,
    PodRequests NodeAllocatable,
    UsageSource Source
);

/// <summary>
/// The vertical pod autoscaler. Recommends requests for new pods from observed usage, and evicts pods that
/// are far from the recommendation. A crash loses the samples but not the last recommendation.
/// </summary>
/// <remarks>
/// Source: Kubernetes, vertical pod autoscaler: recommender, updater and admission controller.
/// </remarks>
internal sealed class VerticalAutoscaler(IApiHost host, ApiClient api, VerticalPlan plan)
{
    private readonly ObjectKey _deploymentKey = new(Deployment.KindName, plan.Deployment);
    private readonly PodUsage _usage = new(plan.Options.Every);
    private readonly Dictionary<string, ReplicaUsage> _usageByPod = [];
    private readonly RequestRecommender _recommender = new(
        new RequestGoal(plan.Options.Percentile, plan.Options.Margin, plan.Options.HalfLife)
    );
    private ProcessTimer? _evaluateTimer;

    public void Start() => (_evaluateTimer ??= host.CreateTimer("resize", Evaluate)).Set(plan.Options.Every);

    public void Stop()
    {
        _evaluateTimer?.Cancel();
        _usage.Clear();
    }

    /// <summary>Records a kubelet's usage report. Returns false if it is for another deployment.</summary>
    public bool TryRecord(UsageReport report)
    {
        if (report.Request.Deployment != plan.Deployment)
        {
            return false;
        }

        _usage.Record(report, host.Now);
        foreach (PodReading reading in report.Pods)
        {
            if (api.View.Find(new ObjectKey(Pod.KindName, reading.Pod)) is not Pod pod)
            {
                continue;
            }

            ReplicaUsage replica = _usageByPod.GetValueOrDefault(pod.Name)
                ?? (_usageByPod[pod.Name] = _recommender.TrackReplica());
            if (_usage.SampleOf(pod, host.Now) is { } sample)
            {
                replica.Sample(sample.Since, sample.Millicores, reading.UsedBytes);
            }

            if (reading.KilledAtBytes is { } bytes)
            {
                replica.RecordOutOfMemory(host.Now, bytes);
            }
        }

        return true;
    }

    private static RequestRange CapRange(RequestRange range, long most) =>
        new(Math.Min(range.Target, most), Math.Min(range.Lower, most), range.Upper);

    private void Evaluate()
    {
        Start();
        Pod[] pods = [.. UsageSource.PodsOf(_deploymentKey, api.View)];
        plan.Source.RequestUsage(host, pods, new UsageRequest(plan.Deployment, IsForRequests: true));
        if (
            api.View.Find(_deploymentKey) is not Deployment deployment
            || _recommender.Recommend() is not { } uncapped
        )
        {
            return;
        }

        var range = new Recommendation(
            CapRange(uncapped.Processor, plan.NodeAllocatable.Cores),
            CapRange(uncapped.Memory, plan.NodeAllocatable.Memory.Bytes)
        );
        var advice = new VpaRecommendation(
            plan.Deployment,
            new PodRequests((int)range.Processor.Target, new ByteSize(range.Memory.Target))
        );
        RecordMetric("recommended-cpu", range.Processor.Target);
        RecordMetric("recommended-memory", range.Memory.Target);
        var known = (VpaRecommendation?)api.View.Find(advice.Key);
        if (plan.Options.Mode != VpaMode.Off && known?.Requests != advice.Requests)
        {
            api.Write(new ObjectWrite(known is null ? WriteVerb.Create : WriteVerb.Update, advice), _ => { });
        }

        if (plan.Options.Mode == VpaMode.Recreate && known is not null)
        {
            Evict(pods, deployment.Replicas, range, known.Requests);
        }
    }

    /// <summary>
    /// Evicts pods that are outside the recommended range and would be recreated with different requests.
    /// </summary>
    private void Evict(Pod[] pods, int replicas, Recommendation range, PodRequests next)
    {
        IEnumerable<Pod> due = pods.Where(pod =>
            pod.Requests != next
            && RequestUpdates.NeedsUpdate(
                pod.Requests.Cores,
                pod.Requests.Memory.Bytes,
                host.Now - pod.StartedAt,
                range
            )
        );
        int count = RequestUpdates.EvictableCount(replicas, pods.Count(pod => pod.Phase != PodPhase.Pending));
        foreach (Pod pod in due.Take(count))
        {
            api.Write(new ObjectWrite(WriteVerb.Evict, pod), _ => { });
        }
    }

    private void RecordMetric(string metric, long value) =>
        host.World.Metrics.Levels(plan.Cluster, metric, ("deployment", plan.Deployment)).Set(value);
}
