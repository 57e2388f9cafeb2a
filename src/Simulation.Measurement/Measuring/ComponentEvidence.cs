using System.Globalization;
using Simulation.Histories;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Finds the work that a component's own metric rests on.</summary>
/// <param name="query">The window, and the workloads that can reach the component.</param>
internal sealed class ComponentEvidence(RunEvidence run, MetricQuery query, OwnedMetric owned)
{
    /// <summary>The number of equal slices of a window in which a filtered metric is tested for samples.</summary>
    private const int Slices = 10;

    /// <summary>A shorter time without work may be the gap between two requests.</summary>
    private static readonly SimDuration IdleMin = 1.Seconds;

    private ComponentMetric Metric => owned.Metric;

    private Window Window => query.Window;

    /// <summary>Returns what the metric examined.</summary>
    public Evidence Of(MetricCall call)
    {
        var evidence = new Evidence(Window.Start, Window.End) { WhyUnfinished = WhyUnfinished(call) };
        if (Metric.RequestCounters.Count > 0)
        {
            bool HasRequests(Window period) => Metric.RequestCounters.Any(name => IsAboveZero(name, period));
            return evidence with
            {
                WhyNone = HasRequests(Window) || run.Count(query).Sent > 0 ? null : MetricEvidence.NoRequest,
                WhyFaultUnseen = new UnseenFaults(run, query)
                {
                    HasOtherObservations = HasRequests,
                }.WhyOneIsUnseen(),
            };
        }

        bool isRequired = run.Facts.RequiredFaults.Contains(Window.Fault, StringComparer.Ordinal);
        return Metric.IsOfWork && isRequired && IsIdle()
            ? evidence with
            {
                WhyFaultUnseen =
                    $"During fault {Window.Fault}, {owned.Component} had no request, backlog or message, so the "
                    + "effect is unknown. To get a verdict, let the load run through the fault. To accept this, set "
                    + "'optional: true' on the fault.",
            }
            : evidence;
    }

    /// <summary>Returns whether the component had no request, backlog or message.</summary>
    private bool IsIdle()
    {
        // An empty backlog after the end of the load shows that the earlier work was done.
        Window period =
            Metric.IsBacklog ? new(SimTime.Zero, Window.End)
            : Window.Length < IdleMin ? new(Window.Start, Window.Start + IdleMin)
            : Window;

        // No client calls a consumer, so the requests to the components that it reads from count for it.
        IReadOnlyList<string> sources = run.Facts.ReachableFrom(owned.Component);
        string[] senders =
        [
            .. run
                .Workloads.Select(one => one.Name)
                .Where(name => run.Facts.UsedBy(name).Intersect(sources, StringComparer.Ordinal).Any()),
        ];
        MetricQuery requests = new([], period)
        {
            Workloads = query.Workloads is [] ? senders : query.Workloads,
        };
        return run.Count(requests).Sent == 0
            && !owned.All.Any(one => one.IsOfWork && IsAboveZero(one.Name, period));
    }

    /// <summary>Returns a reason if a duration has samples of fewer items than it leaves out.</summary>
    private string? WhyUnfinished(MetricCall call)
    {
        if (
            Metric is not { Shape: MetricShape.Samples, Unit: MetricUnit.Duration }
            || call.Aggregate == Aggregate.Rate
            || Measure(Metric.Name, [], Window) is not MetricReading.Samples { Values: var samples }
        )
        {
            return null;
        }

        long finished = samples.Count;
        long arrived =
            finished + CountWaitingAt(Window.End) - CountWaitingAt(Window.Start) - CountInTime(samples);
        long items = Math.Max(arrived, CountCalls(finished));
        return finished * 2L < items && !IsSampledThroughout(call)
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"Only {finished:N0} of the {items:N0} requests or messages for {owned.Component} finished in the "
                    + $"window, and {call.Metric} covers only those. Limit the check to another window."
            )
            : null;
    }

    /// <summary>Counts the items that were waiting or in service just before an instant.</summary>
    private long CountWaitingAt(SimTime time) =>
        time == SimTime.Zero
            ? 0
            : run
                .Facts.Series.OfType<LevelSeries>()
                .Where(one =>
                    one.Identity.Component == owned.Component && one.Identity.Metric == Metric.WaitingGauge
                )
                .Sum(one => one.PeakIn(new(time.Nanoseconds - 1), time));

    /// <summary>
    /// Counts the items that finished soon after the window and took no longer than its slowest sample. They were only
    /// in flight at its end, as they are in any slow component, so they hide no longer duration.
    /// </summary>
    private long CountInTime(IReadOnlyList<long> samples)
    {
        long slowest = samples.DefaultIfEmpty().Max();
        Window next = new(Window.End, Window.End + new SimDuration(slowest));
        return Measure(Metric.Name, [], next) is MetricReading.Samples later
            ? later.Values.Count(one => one <= slowest)
            : 0;
    }

    /// <summary>
    /// Counts the requests that the component answered or that got no reply from it. A component that hangs does not
    /// count its arrivals, so only its clients know them.
    /// </summary>
    private long CountCalls(long finished)
    {
        (long answered, long lost) = (0, 0);
        foreach (WorkloadRecord record in Metric.RequestCounters.Count > 0 ? run.RecordsOf(query) : [])
        {
            string target = run.Workloads.First(one => one.Name == record.History.Name).Target;
            foreach (Operation call in RunEvidence.CallsOf(record, query))
            {
                bool isHere = record.FailedIn.GetValueOrDefault(call.Index, target) == owned.Component;
                answered += call.IsAnswered ? 1 : 0;
                lost += call.Outcome == Outcome.Lost && isHere ? 1 : 0;
            }
        }

        return Math.Min(answered, finished) + lost;
    }

    /// <summary>Returns whether a filter selects a part of the component, such as a shard, that kept working.</summary>
    private bool IsSampledThroughout(MetricCall call)
    {
        SimDuration length = Window.Length / Slices;
        bool HasSample(int slice) =>
            Measure(
                Metric.Name,
                call.Filters,
                new(Window.Start + (length * slice), Window.Start + (length * (slice + 1)))
            )
                is MetricReading.Samples { Values.Count: > 0 };
        return call.Filters.Count > 0 && Enumerable.Range(0, Slices).Count(HasSample) * 2 > Slices;
    }

    private bool IsAboveZero(string name, Window period) =>
        Measure(name, [], period) switch
        {
            MetricReading.Total total => total.Value > 0,
            MetricReading.Levels levels => levels.Area > 0,
            MetricReading.Samples samples => samples.Values.Count > 0,
            _ => false,
        };

    private MetricReading? Measure(
        string name,
        IReadOnlyList<(string Key, string Value)> filters,
        Window period
    ) => ComponentMeasurement.Of(run.Facts, $"{owned.Component}.{name}", filters, period);
}
