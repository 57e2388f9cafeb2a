using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Comparisons;

/// <summary>
/// Derives client metrics from the counts of a result that lacks their measurements, as those of earlier releases do.
/// </summary>
internal sealed class CountedMetrics
{
    private readonly WorkloadTotals[] _workloads;
    private readonly WindowOutcome[] _windows;
    private readonly MetricRequest _key;

    private CountedMetrics(IEnumerable<WorkloadTotals> all, MetricRequest key)
    {
        _key = key;
        _workloads = [.. all.Where(one => (key.Workload ?? one.Name) == one.Name)];
        _windows =
        [
            .. _workloads.SelectMany(one =>
                key.HasWindow
                    ? one.Windows.Skip(1).Where(each => each.Name == key.During)
                    : one.Windows.Take(1)
            ),
        ];
    }

    private long Succeeded => _windows.Sum(one => (long)one.Succeeded);

    private long Invoked => Succeeded + _windows.Sum(one => (long)one.Refused + one.Lost);

    private int Aborted => _workloads.Sum(one => one.Aborted);

    private long ThroughputCount =>
        !_key.HasWindow && _workloads.All(one => one.ThroughputCount is not null)
            ? _workloads.Sum(one => one.ThroughputCount!.Value)
            : Math.Max(0, Succeeded - Aborted);

    private long Reads => _windows.Sum(one => (long)one.Reads);

    /// <summary>Returns a metric for the whole run or during a fault, or null if the counts do not have it.</summary>
    /// <param name="key">A key as in <see cref="RunResult.Measurements"/>.</param>
    public static MetricValue? Find(IEnumerable<WorkloadTotals> workloads, MetricRequest key)
    {
        CountedMetrics counts = new(workloads, key);
        return counts._windows is [] || key.After is not null
            ? null
            : counts.OfRequests() ?? counts.OfReads() ?? (key.HasWindow ? null : counts.OfWrites());
    }

    /// <summary>Divides as measurements do, so that the same counts give exactly the same value.</summary>
    private static MetricValue Fraction(decimal part, long whole) =>
        whole > 0 ? new((double)(part / whole)) : MetricValue.Missing("No request started in the window.");

    private MetricValue? OfRequests()
    {
        RequestCounts[] runs = [.. _workloads.Select(one => one.OfService.Requests).OfType<RequestCounts>()];
        RequestCounts? requests =
            !_key.HasWindow && runs.Length == _workloads.Length
                ? new(runs.Sum(one => one.All), runs.Sum(one => one.Failed), runs.Sum(one => one.Refused))
                : null;
        Evidence plain = PlainEvidence() with { Requests = requests };
        Evidence served = plain with { WhyFaultUnseen = SharedReason(one => one.OfService.WhyFaultUnseen) };
        Evidence outcomes = served with { WhyCutShort = SharedReason(one => one.OfService.WhyCutShort) };
        Evidence latencies = served with { Count = Succeeded, Latencies = new(Succeeded, Invoked) };
        MetricValue Latency(long? nanoseconds) =>
            nanoseconds is null
                ? MetricValue.Missing("No request succeeded in the window.")
                : new(nanoseconds);
        RegionAvailability[] region =
        [
            .. _windows
                .SelectMany(one => one.Regions)
                .Where(one => _key.Expression == $"availability{{region={one.Region}}}"),
        ];
        (MetricValue? value, Evidence evidence) = _key.Expression switch
        {
            "availability" => (
                Fraction(Succeeded, Invoked),
                outcomes with
                {
                    ValueOfRequests = 1 - requests?.FailedFraction,
                }
            ),
            "error_rate" => (
                Fraction(Invoked - Succeeded, Invoked),
                outcomes with
                {
                    ValueOfRequests = requests?.FailedFraction,
                }
            ),
            // Throughput leaves out aborted transactions, which are counted only for the whole run.
            "throughput" when !_key.HasWindow || Aborted == 0 => (
                Fraction(ThroughputCount * 1e9m, (plain.End - plain.Start).Nanoseconds),
                plain
            ),
            "operations" => (new MetricValue(Invoked), PlainEvidence()),
            "refused" => (new MetricValue(_windows.Sum(one => one.Refused)), outcomes),
            "lost" => (new MetricValue(_windows.Sum(one => one.Lost)), outcomes),
            "p50(latency)" when _windows is [var only] => (Latency(only.LatencyP50?.Nanoseconds), latencies),
            "p99(latency)" when _windows is [var only] => (Latency(only.LatencyP99?.Nanoseconds), latencies),
            _ when region is not [] => (
                Fraction(region.Sum(one => one.Succeeded), region.Sum(one => one.Invoked)),
                PlainEvidence()
            ),
            _ => ((MetricValue?)null, plain),
        };
        return value is { } known ? known with { Evidence = evidence } : null;
    }

    private MetricValue? OfReads()
    {
        double? value = _key.Expression switch
        {
            "stale_reads" => _windows.Sum(one => one.StaleReads),
            "count(staleness)" => Reads,
            "max(staleness)" when !_key.HasWindow => _workloads.Max(one => one.StalenessMaxNanoseconds),
            _ => null,
        };
        Evidence evidence = PlainEvidence() with
        {
            WhyFaultUnseen = SharedReason(one => one.WhyReadsMissedFaults),
        };
        return value is null ? null
            : Reads > 0 && _workloads.All(one => one.AreReadsJudged)
                ? new MetricValue(value) { Evidence = evidence }
            : MetricValue.Missing("No reads were checked for staleness.");
    }

    private MetricValue? OfWrites()
    {
        int lost = _workloads.Sum(one => one.LostWrites);
        MetricValue Count(int count) => new(count) { Evidence = PlainEvidence() };
        return _key.Expression switch
        {
            "aborted" => Count(Aborted),
            not ("lost_writes" or LossSplit.DestroyedMetric or LossSplit.OverwrittenMetric) => null,
            "lost_writes" when !_workloads.All(one => one.AreAllLossesKnown) => MetricValue.Missing(
                "Not all lost writes are known."
            ) with
            {
                AtLeast = lost,
            },
            _ when _key.Workload is not null && lost == 0 && Reads >= Succeeded && _workloads[0].StoresData =>
                MetricValue.Missing("No write of the workload was acknowledged."),
            "lost_writes" => Count(lost),
            _ when _workloads.Any(one => one.LossSplit is null) => MetricValue.Missing(
                "The result does not record why writes were lost. Use lost_writes instead."
            ),
            LossSplit.DestroyedMetric => Count(_workloads.Sum(one => one.LossSplit!.Destroyed)),
            _ => Count(_workloads.Sum(one => one.LossSplit!.Overwritten)),
        };
    }

    private Evidence PlainEvidence() => new(_windows[0].Start, _windows[0].End);

    /// <summary>Returns a reason if every workload has one. Only the whole run has these facts.</summary>
    private string? SharedReason(Func<WorkloadTotals, string?> reason) =>
        !_key.HasWindow && _workloads.All(one => reason(one) is not null) ? reason(_workloads[0]) : null;
}
