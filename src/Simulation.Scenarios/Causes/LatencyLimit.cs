using Simulation.Components.Waits;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Causes;

/// <summary>Samples the successful requests that exceed an expectation's limit on latency, in case it fails.</summary>
internal sealed class LatencyLimit
{
    /// <summary>The maximum number of diagnoses for each workload.</summary>
    private const int SamplesMax = 400;

    private readonly SimDuration _limit;
    private readonly SimDuration _interval;
    private readonly string? _workload;
    private readonly string? _region;
    private readonly string? _operation;
    private readonly List<Sample> _samples = [];
    private readonly Dictionary<string, Sample> _latestByWorkload = new(StringComparer.Ordinal);

    private LatencyLimit(PlannedExpectation expectation, Expectation.Compare compare, SimDuration duration)
    {
        string? Filter(string key) => compare.Metric.Filters.FirstOrDefault(one => one.Key == key).Value;
        Expectation = expectation;
        (_limit, _interval) = (compare.Limit.ToDuration(), duration / SamplesMax);
        (_workload, _region, _operation) = (Filter("workload"), Filter("region"), Filter("op"));
    }

    public PlannedExpectation Expectation { get; }

    /// <summary>Returns a limit for each expectation that bounds the clients' latency from above.</summary>
    public static LatencyLimit[] Of(ScenarioCell cell) =>
        [
            .. from planned in cell.Expectations
            let compare = planned.Expectation as Expectation.Compare
            where compare is { Metric.Metric: "latency", IsUpperBound: true, Limit.Unit: MetricUnit.Duration }
            select new LatencyLimit(planned, compare, cell.Options.Duration),
        ];

    /// <summary>Observes a request that has just succeeded.</summary>
    /// <param name="ownName">The name that the workload gives its operation, or null.</param>
    public void Observe(
        string workload,
        string? ownName,
        RequestTimeline request,
        SimTime end,
        Diagnoser diagnoser
    )
    {
        if (
            end - request.Start < _limit
            || (_workload is not null && _workload != workload)
            || (_operation is not null && _operation != request.Function && _operation != ownName)
            || (_region is not null && _region != request.Client!.Node.Place.Region)
        )
        {
            return;
        }

        if (!_latestByWorkload.TryGetValue(workload, out Sample? latest) || end - latest.End > _interval)
        {
            latest = new(workload, request.Start, end, diagnoser.Diagnose(request, end, hasFailed: false));
            _latestByWorkload[workload] = latest;
            _samples.Add(latest);
        }

        latest.Count++;
    }

    /// <summary>Returns the most common cause in a window, or null if no sample lies in it.</summary>
    public DelayOutcome? Explain(Window window, ProcessGroups groups, OverloadFinder overloads)
    {
        static double CountOf(IEnumerable<Sample> samples) => samples.Sum(one => one.Count);
        List<Sample> all = _samples.FindAll(one => one.Start >= window.Start && one.Start < window.End);
        if (all.GroupBy(one => one.Diagnosis.Cause).MaxBy(CountOf) is not { } main)
        {
            return null;
        }

        Sample first = main.GroupBy(one => one.Diagnosis.Fault?.Id, StringComparer.Ordinal)
            .MaxBy(CountOf)!
            .First();
        CauseTally tally = new(first.Diagnosis, regions: [""]);
        foreach (Sample sample in main)
        {
            tally.Add(sample.Start, region: 0, sample.End, hasFailed: false, retryCount: 0);
            tally.Learn(sample.Diagnosis);
        }

        return new(
            overloads.Explain(tally.ToOutcome(first.Workload, _limit, groups), tally),
            CountOf(main) / CountOf(all)
        );
    }

    private sealed record Sample(string Workload, SimTime Start, SimTime End, Diagnosis Diagnosis)
    {
        /// <summary>The number of requests that the sample represents, which are those up to the next sample.</summary>
        public long Count { get; set; }
    }
}
