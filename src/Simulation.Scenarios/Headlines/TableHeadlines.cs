using Simulation.Histories;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Headlines;

/// <summary>Derives <see cref="RunResult.TableHeadlines"/> from what a run has measured already.</summary>
/// <param name="measured">The run after its warm-up.</param>
internal sealed class TableHeadlines(ScenarioCell cell, RunResult run, Window measured)
{
    /// <summary>The multiple of an even share from which the busiest replica or shard leads.</summary>
    private const double UnevenFactor = 1.5;

    /// <summary>The share from which a service's replica leads. Scaling makes smaller ones uneven.</summary>
    private const double InstanceShareMin = 0.15;

    /// <summary>The number of requests below which an uneven share may be chance.</summary>
    private const int RequestsMin = 100;

    /// <summary>The fraction of failed requests above which an outage does not end.</summary>
    private const double OutageFraction = 0.01;

    private readonly HeadlineDoubts _doubts = new(cell, run);

    /// <summary>Returns the throughputs, the duplicates, the RTO and RPO, and the busiest members' shares.</summary>
    public IEnumerable<HeadlineOutcome> Measure(IEnumerable<MetricSeries> series) =>
        run
            .Workloads.Select(Throughput)
            .Append(Duplicates())
            .Concat(run.Faults.Count == 0 ? [] : [Rto(), Find("rpo", workload: null)])
            .Concat(BusiestMembers(series))
            .OfType<HeadlineOutcome>();

    private HeadlineOutcome? Duplicates() =>
        Find("duplicates", workload: null) is { } count
            ? count with
            {
                IsTotal = true,
                IsWeakAnomaly = true,
            }
            : null;

    private HeadlineOutcome? Rto() =>
        Find("rto", workload: null) is var rto && rto is { IsLowerBound: true } or { Text: not null }
            ? rto with
            {
                CouldNotEnd = run.Workloads.Any(FailsWithoutFault),
            }
            : rto;

    private bool FailsWithoutFault(WorkloadOutcome workload)
    {
        SimTime firstFault = run
            .Faults.SelectMany(one => one.Activations, (_, one) => one.Start)
            .Append(measured.End)
            .Min();
        if (firstFault <= measured.Start)
        {
            return false;
        }

        // A request that was still in flight may have failed because of the fault.
        RequestSelection before = workload.Requests.CallTable.In(measured.Start, firstFault);
        return before.Requests.Count(one => !one.IsAnswered && one.Ended < firstFault)
            > OutageFraction * before.Count().Sent;
    }

    /// <summary>Returns the throughput. That of a short workload covers only its own time.</summary>
    private HeadlineOutcome? Throughput(WorkloadOutcome workload) =>
        Find("throughput", run.Workloads.Count == 1 ? null : workload.Name) is { } whole
            ? whole with
            {
                Label = (run.Workloads.Count == 1 ? "" : workload.Name + ": ") + "throughput",
                Claim = whole.Claim with { Workload = workload.Name },
                Value = whole.Value / ActiveFractionOf(workload),
                HasVariableLoad =
                    workload.Windows.Any(window => window.SilentClients > 0)
                    || cell.Workloads.Any(one => one.Name == workload.Name && one.IsClosedLoop),
            }
            : null;

    /// <summary>Returns the part of the run in which a workload was meant to send, or was still waiting.</summary>
    private double ActiveFractionOf(WorkloadOutcome workload)
    {
        if (
            cell.Workloads.FirstOrDefault(one => one.Name == workload.Name) is not { } load
            || workload.History.Operations is not [.., Operation last]
        )
        {
            return 1;
        }

        // The period is the written one, because clients that a fault stopped have lost their throughput.
        SimTime start = SimTime.Zero + load.Starts;
        SimDuration? length = load.RunsOnce ? SimDuration.Zero : RunFacts.WrittenLengthOf(load);
        SimTime planned = start + length ?? measured.End;

        // The last reply ends a backlog, and a timeout shows that the clients were still waiting.
        SimTime end = new[] { planned, last.Completed ?? last.Invoked + load.Timeout }
            .Max()
            .NotAfter(measured.End);
        SimDuration active = end - (start > measured.Start ? start : measured.Start);
        return active > SimDuration.Zero ? active.TotalSeconds / measured.Length.TotalSeconds : 1;
    }

    /// <summary>Returns a stored measurement under the key that an expectation of it has, or null.</summary>
    private HeadlineOutcome? Find(string metric, string? workload)
    {
        if (!run.Measurements.TryGetValue(new(metric) { Workload = workload }, out MetricValue value))
        {
            return null;
        }

        MetricCall call = new(null, metric, workload is null ? [] : [("workload", workload)]);
        MetricExpression expression = new(call, MetricCatalog.Find(metric)!.Unit);
        Claim claim = Claims.Of(call, expression.Unit);
        bool isEndless = value.AtLeast is double.PositiveInfinity;
        return _doubts.Mark(
            new HeadlineOutcome(expression.Text, expression.Label, expression.Unit)
            {
                Claim = claim,
                Value = isEndless ? null : value.Value ?? value.AtLeast,
                Text = isEndless ? DeclaredHeadline.Never : null,
                IsLowerBound = value is { Value: null, AtLeast: not null } && !isEndless,
            },
            measured
        );
    }

    /// <summary>Returns the busiest member's share of each component's load. A fault makes any load uneven.</summary>
    private IEnumerable<HeadlineOutcome> BusiestMembers(IEnumerable<MetricSeries> series)
    {
        ILookup<(string, string), CountSeries> counters = series
            .OfType<CountSeries>()
            .ToLookup(one => (one.Identity.Component, one.Identity.Metric));
        return from component in run.Faults.Count == 0 ? cell.Components : []
            from metric in component.Kind.Metrics
            where metric.IsLoad
            from counter in counters[(component.Name, metric.Name)]
            group counter by (component.Name, component.Kind.HoldsData, Member: metric.Labels[0]) into same
            let loads = same.GroupBy(
                    one => one.Identity.Label(same.Key.Member),
                    (_, own) => own.Sum(one => one.SumIn(measured.Start, measured.End)),
                    StringComparer.Ordinal
                )
                .ToArray()
            where loads.Length > 1 && loads.Sum() >= RequestsMin
            let label = $"{same.Key.Name}: requests on the busiest {same.Key.Member}"
            select new HeadlineOutcome(label, label, MetricUnit.Ratio)
            {
                Value = (double)loads.Max() / loads.Sum(),
                LeadsAbove = Math.Max(UnevenFactor / loads.Length, same.Key.HoldsData ? 0 : InstanceShareMin),
                Component = same.Key.Name,
            };
    }
}
