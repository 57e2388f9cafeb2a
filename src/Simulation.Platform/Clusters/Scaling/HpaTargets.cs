using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Services.Scaling;

namespace Simulation.Platform.Clusters.Scaling;

/// <summary>Computes the replica count that the targets of a horizontal pod autoscaler require.</summary>
/// <remarks>Source: Kubernetes, pkg/controller/podautoscaler: horizontal.go and replica_calculator.go.</remarks>
internal static class HpaTargets
{
    /// <summary>
    /// Returns the highest count that any target requires, or null if the metrics are insufficient. A target without
    /// metrics prevents a scale-down but not a scale-up.
    /// </summary>
    public static int? Recommend(
        HpaOptions options,
        int desired,
        (Pod Pod, PodSample? Sample)[] pods,
        SimTime now
    )
    {
        List<int?> counts = [];
        if (options.TargetsCpu)
        {
            Add(options.Cpu, pod => pod.Requests.Cores, sample => sample.Millicores, ignoresStarting: true);
        }

        if (options.Memory is { } memory)
        {
            Add(memory, pod => pod.Requests.Memory.Bytes, sample => sample.Reading.UsedBytes);
        }

        if (options.RequestRate is { } rate)
        {
            long target = (long)
                Int128.Max(1, (Int128)rate.Events * 1_000.Seconds.Nanoseconds / rate.Per.Nanoseconds);
            Add(utilization: null, _ => target, sample => sample.RequestsPerKilosecond);
        }

        if (options.InFlight is { } inFlight)
        {
            Add(utilization: null, _ => inFlight, sample => sample.Reading.InFlightCount);
        }

        int? highest = counts.Max();
        return highest < desired && counts.Contains(null) ? null : highest;

        void Add(
            Ratio? utilization,
            Func<Pod, long> requestOf,
            Func<PodSample, long> usageOf,
            bool ignoresStarting = false
        )
        {
            ReplicaLoad[] loads = Array.ConvertAll(pods, one =>
            {
                PodSample? sample =
                    utilization is not null || one.Sample?.Reading.IsResponsive == true ? one.Sample : null;
                return new ReplicaLoad(
                    StateOf(one.Pod, sample, ignoresStarting, now),
                    sample is null ? 0 : usageOf(sample),
                    requestOf(one.Pod)
                );
            });
            counts.Add(
                !Array.Exists(loads, load => load.State == ReplicaState.Measured) ? null
                : utilization is { } target
                    ? ReplicaCalculator.Recommend(desired, loads, target, options.Tolerance)
                : ReplicaCalculator.RecommendForAverageValue(desired, loads, options.Tolerance)
            );
        }
    }

    /// <summary>Returns whether a pod has no metrics that count.</summary>
    public static bool HasUnmeasured(HpaOptions options, (Pod Pod, PodSample? Sample)[] pods, SimTime now) =>
        Array.Exists(pods, one =>
            StateOf(one.Pod, one.Sample, options.TargetsCpu, now) != ReplicaState.Measured
        );

    /// <summary>Returns the name of the quantity that the targets limit, for reports.</summary>
    public static string MetricOf(HpaOptions options) =>
        options is { Memory: null, RequestRate: null, InFlight: null } ? "CPU usage" : "load";

    private static ReplicaState StateOf(Pod pod, PodSample? sample, bool ignoresStarting, SimTime now) =>
        pod.Phase == PodPhase.Pending ? ReplicaState.Unready
        : sample is null ? ReplicaState.Missing
        : ignoresStarting
        && ReplicaLoad.IsStarting(now, pod.StartedAt, pod.IsReady, pod.ReadySince, sample.Since)
            ? ReplicaState.Unready
        : ReplicaState.Measured;
}
