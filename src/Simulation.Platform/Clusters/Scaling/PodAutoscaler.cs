using Simulation.Components.Clusters.Objects;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;
using Simulation.Services.Scaling;

namespace Simulation.Platform.Clusters.Scaling;

/// <summary>The configuration and metrics source of a deployment's horizontal pod autoscaler.</summary>
internal sealed record AutoscalerPlan(string Deployment, HpaOptions Options, UsageSource Source);

/// <summary>
/// The horizontal pod autoscaler. Scales a deployment by the load that kubelets report. It does not
/// scale while metrics are unavailable.
/// </summary>
/// <remarks>Source: Kubernetes, "Horizontal Pod Autoscaling"; metrics-server.</remarks>
internal sealed class PodAutoscaler(
    IApiHost host,
    ApiClient api,
    AutoscalerPlan plan,
    Action<string> onScaled,
    Action<int, int, (string? Reason, bool IsBlocked)> onDecided
)
{
    private readonly ObjectKey _deploymentKey = new(Deployment.KindName, plan.Deployment);
    private readonly PodUsage _usage = new(plan.Options.MetricsEvery * 2);
    private HorizontalScaler _scaler = new(plan.Options.Goal);
    private ProcessTimer? _evaluateTimer;
    private ProcessTimer? _scrapeTimer;

    public void Start()
    {
        _scaler = new HorizontalScaler(plan.Options.Goal, HpaTargets.MetricOf(plan.Options));
        _scrapeTimer ??= host.CreateTimer("scrape", Scrape);
        _evaluateTimer ??= host.CreateTimer("scale", Evaluate);
        _scrapeTimer.Set(SimDuration.Zero);
        _evaluateTimer.Set(plan.Options.Every);
    }

    /// <summary>Stops scaling and discards the collected metrics.</summary>
    public void Stop()
    {
        _scrapeTimer?.Cancel();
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
        return true;
    }

    private IEnumerable<Pod> ListPods() => UsageSource.PodsOf(_deploymentKey, api.View);

    private void Scrape()
    {
        _scrapeTimer!.Set(plan.Options.MetricsEvery);
        plan.Source.RequestUsage(host, ListPods(), new UsageRequest(plan.Deployment, IsForRequests: false));
    }

    private void Evaluate()
    {
        _evaluateTimer!.Set(plan.Options.Every);
        if (api.View.Find(_deploymentKey) is not Deployment { IsLeaving: false } deployment)
        {
            return;
        }

        SimTime now = host.Now;
        (Pod, PodSample?)[] pods = [.. ListPods().Select(pod => (pod, _usage.SampleOf(pod, now)))];
        int count = _scaler.Decide(
            now,
            deployment.Replicas,
            plan.Source.IsUnavailable()
                ? null
                : HpaTargets.Recommend(plan.Options, deployment.Replicas, pods, now),
            HpaTargets.HasUnmeasured(plan.Options, pods, now)
        );
        onDecided(deployment.Replicas, count, _scaler.Obstacle);
        if (
            count > deployment.Replicas
            && plan.Options is { Memory: null, RequestRate: null, InFlight: null }
        )
        {
            string component = $"{host.Address.Owner?.Root}.{plan.Deployment}";
            MechanismLog
                .In(host.World)
                ?.Add(component, "scaling-step", Symptoms.OverloadBehind, count: 0)
                ?.Text =
                    $"each step multiplies the replicas by CPU usage over the target of {plan.Options.Goal.Target}, "
                    + $"and busy pods cannot show more demand; usage is sampled every {plan.Options.MetricsEvery}";
        }

        if (count != deployment.Replicas)
        {
            api.Write(new ObjectWrite(WriteVerb.Update, deployment with { Replicas = count }), result =>
            {
                if (result.Status == WriteStatus.Done)
                {
                    _scaler.RecordScaleEvent(now, deployment.Replicas, count);
                    onScaled($"{plan.Deployment} {deployment.Replicas} -> {count}");
                }
            });
        }
    }
}
