using Simulation.Components;
using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;

namespace Simulation.Platform.Clusters.Scaling;

/// <summary>
/// Requests the usage of a deployment's pods from a kubelet. <c>IsForRequests</c> is true for the vertical
/// autoscaler and false for the horizontal one.
/// </summary>
internal sealed record UsageRequest(string Deployment, bool IsForRequests);

/// <summary>
/// The autoscalers' metrics source: the kubelets by node name, and a check for a metrics outage.
/// </summary>
internal sealed record UsageSource(IReadOnlyDictionary<string, ProcessRef> Kubelets, Func<bool> IsUnavailable)
{
    /// <summary>Returns the pods of a deployment that are not terminating.</summary>
    public static IEnumerable<Pod> PodsOf(ObjectKey deployment, ObjectView view) =>
        view.OwnedBy(deployment)
            .SelectMany(set => view.OwnedBy(set.Key))
            .OfType<Pod>()
            .Where(pod => !pod.IsLeaving);

    /// <summary>Requests usage from the pods' kubelets, unless there is a metrics outage.</summary>
    public void RequestUsage(IApiHost host, IEnumerable<Pod> pods, UsageRequest request)
    {
        if (IsUnavailable())
        {
            return;
        }

        foreach (string node in pods.Select(pod => pod.Node).OfType<string>().Distinct())
        {
            host.Send(Kubelets[node], request);
        }
    }
}

/// <summary>A kubelet's measurement of one pod.</summary>
/// <param name="Pod">The pod's name.</param>
/// <param name="CpuTime">The CPU time since the process started.</param>
/// <param name="UsedBytes">The memory in use.</param>
/// <param name="KilledAtBytes">The previous process's memory use if it was OOM-killed, otherwise
/// null.</param>
internal readonly record struct PodReading(
    string Pod,
    SimDuration CpuTime,
    long UsedBytes,
    long? KilledAtBytes
)
{
    /// <summary>The number of requests that the process has received.</summary>
    public long RequestCount { get; init; }

    /// <summary>The number of requests that are queued, being processed or waiting for dependencies.</summary>
    public long InFlightCount { get; init; }

    /// <summary>Whether the process answers a scrape, which only the two request metrics need.</summary>
    public bool IsResponsive { get; init; }
}

/// <summary>A pod's latest reading, and its mean load since the previous one.</summary>
/// <remarks>Updated in place, because every pod reports several times a minute.</remarks>
internal sealed class PodSample(PodReading first, SimTime at)
{
    public PodReading Reading { get; private set; } = first;

    /// <summary>The time of the latest reading.</summary>
    public SimTime At { get; private set; } = at;

    /// <summary>The time of the previous reading.</summary>
    public SimTime Since { get; private set; }

    /// <summary>Whether the mean load is known, which takes two readings without a restart between them.</summary>
    public bool HasLoad { get; private set; }

    /// <summary>The mean CPU usage.</summary>
    public long Millicores { get; private set; }

    /// <summary>The request rate, in thousandths of a request per second.</summary>
    public long RequestsPerKilosecond { get; private set; }

    public void Update(in PodReading reading, SimTime now)
    {
        Int128 elapsed = (now - At).Nanoseconds;
        long cpuNanoseconds = (reading.CpuTime - Reading.CpuTime).Nanoseconds;
        long requests = reading.RequestCount - Reading.RequestCount;
        HasLoad = now > At && cpuNanoseconds >= 0 && requests >= 0;
        if (HasLoad)
        {
            Millicores = (long)(Math.BigMul(cpuNanoseconds, 1_000L) / elapsed);
            RequestsPerKilosecond = (long)(Math.BigMul(requests, 1_000.Seconds.Nanoseconds) / elapsed);
        }

        (Reading, Since, At) = (reading, At, now);
    }
}

/// <summary>A kubelet's reply to <see cref="UsageRequest"/>.</summary>
internal sealed record UsageReport(UsageRequest Request, IReadOnlyList<PodReading> Pods) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Payload.Sum(Pods, pod => pod.Pod.Length + (long)Payload.Number);
}

/// <summary>
/// Tracks the mean load of pods between their last two reports. A report expires after
/// <paramref name="maxAge"/>.
/// </summary>
internal sealed class PodUsage(SimDuration maxAge)
{
    private readonly Dictionary<string, PodSample> _samplesByPod = [];

    public void Record(UsageReport report, SimTime now)
    {
        for (int index = 0; index < report.Pods.Count; index++)
        {
            PodReading reading = report.Pods[index];
            if (_samplesByPod.TryGetValue(reading.Pod, out PodSample? sample))
            {
                sample.Update(reading, now);
            }
            else
            {
                _samplesByPod.Add(reading.Pod, new PodSample(reading, now));
            }
        }
    }

    /// <summary>Returns a pod's latest sample, or null if it has expired or there is none.</summary>
    public PodSample? SampleOf(Pod pod, SimTime now) =>
        _samplesByPod.TryGetValue(pod.Name, out PodSample? sample)
        && sample.HasLoad
        && now - sample.At <= maxAge
            ? sample
            : null;

    public void Clear() => _samplesByPod.Clear();
}
