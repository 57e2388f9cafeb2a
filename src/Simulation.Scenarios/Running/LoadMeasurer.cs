using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Language.Slo;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Measures the errors, latencies and backlogs that show whether a run kept up with its load.</summary>
internal static class LoadMeasurer
{
    /// <summary>The fraction of a shard's jobs from which a key explains its load. Retries add other jobs.</summary>
    private const double HotKeyShareMin = 0.4;

    /// <summary>The factor by which two counts of requests must differ, to allow for chance and rejections.</summary>
    private const double CountMargin = 1.25;

    private static readonly string RequestedAbort = $"{Functions.Aborted}: {AbortReason.Requested}";

    /// <summary>Returns the measurements of the time after the warm-up.</summary>
    public static LoadOutcome Measure(
        ScenarioCell cell,
        RunFacts facts,
        IReadOnlyList<ResourceLoad> resources
    )
    {
        var window = new Window(SimTime.Zero + cell.Options.Warmup, cell.End);
        List<Tally> tallies = [.. facts.Records.Select(record => Count(cell, facts, record, window))];
        return new LoadOutcome(
            window.Length,
            [
                .. from pair in tallies.Zip(cell.Workloads, facts.Records)
                where pair.First.Requests > 0
                select WithRuns(pair.First.ToOutcome(), pair.Third.Requests, window) with
                {
                    Endpoint = EndpointOf(pair.Second, cell),
                    Losses = facts.Audit is { } audit ? LossesOf(pair.Third.History, audit, window) : [],
                },
            ],
            [
                .. from slo in tallies.SelectMany(tally => tally.Slos)
                group slo by slo.Name into parts
                where parts.Any(part => part.Requests > 0)
                select new SloLoad(parts.Key, parts.Sum(part => part.Requests), parts.Sum(part => part.Bad)),
            ],
            WithDemand(resources, cell, facts, window),
            [.. cell.Components.SelectMany(component => BacklogsOf(component, cell, facts, window, tallies))]
        );
    }

    /// <summary>Adds to the resources what the clients did that can make their load uneven.</summary>
    private static ResourceLoad[] WithDemand(
        IReadOnlyList<ResourceLoad> resources,
        ScenarioCell cell,
        RunFacts facts,
        Window window
    )
    {
        KeyValuePair<string, int>[] keys = resources.Any(one => one.LeastShardUtilization is not null)
            ?
            [
                .. facts
                    .Records.SelectMany(record => record.History.InvokedIn(window.Start, window.End))
                    .Select(one => one.Key)
                    .OfType<string>()
                    .CountBy(key => key, StringComparer.Ordinal),
            ]
            : [];
        (string key, int count) = keys.DefaultIfEmpty().MaxBy(one => one.Value);
        double requests = keys.Sum(one => one.Value);
        ILookup<(string?, string), long> jobs = resources.ToLookup(
            one => (one.Component, one.Kind),
            one => one.Jobs
        );

        // The key must exceed an even share. If it exceeds the shard's jobs, something else serves it, such as a cache.
        bool IsHotAt(ResourceLoad shard) =>
            shard.LeastShardUtilization is not null
            && count > HotKeyShareMin * shard.Jobs
            && count > CountMargin * jobs[(shard.Component, shard.Kind)].Average()
            && count < CountMargin * shard.Jobs;
        return
        [
            .. resources.Select(one =>
                one with
                {
                    HotKey = IsHotAt(one) ? (key, count / requests) : null,
                    DoClientsRoam = cell.Workloads.All(workload => workload.Roam.Value >= 1),
                    DoClientsOnlyWrite = cell.Workloads.All(workload =>
                        workload.Mix is { Read.Millionths: 0, Query.Millionths: 0, Scan.Millionths: 0 }
                    ),
                }
            ),
        ];
    }

    /// <summary>Counts the arrivals and errors of a scripted workload by the runs of its function.</summary>
    private static WorkloadLoad WithRuns(WorkloadLoad calls, RequestLog requests, Window window)
    {
        if (requests.Runs is not { } runs)
        {
            return calls;
        }

        Tally tally = new(calls.Name, window, []);
        tally.AddAll(requests.Decided().InvokedIn(window.Start, window.End));
        WorkloadLoad decided = tally.ToOutcome();
        int arrivals = runs.Operations.Count - runs.CountBefore(window.Start);
        return arrivals == 0
            ? calls
            : calls with
            {
                Arrivals = arrivals,
                Decided = decided.Requests == 0 ? calls.Decided : decided.Decided,
                TopError = decided.TopError ?? calls.TopError,
            };
    }

    /// <summary>Ignores the last third of the window, whose writes may be in flight when the run ends.</summary>
    private static List<WriteLoss> LossesOf(History history, WriteAudit audit, Window window)
    {
        ILookup<int, WriteFinding> findings = audit
            .Findings.Where(one =>
                one is { Kind: WriteAnomaly.Lost or WriteAnomaly.Missed, WasPassedOn: false }
            )
            .Where(one => one.Workload == history.Name)
            .ToLookup(one => one.OriginIndex);
        (string Component, bool IsUndelivered)? LossOf(Operation one) =>
            findings[one.Index].FirstOrDefault() is { Component: var name } finding
                ? (name, finding.Kind == WriteAnomaly.Missed || audit.Find(name) is not { IsDataStore: true })
            : audit.Find(audit.DeadLetteredBy(history.Name, one.Index) ?? "") is { HasDownstream: true } queue
                ? (queue.Name, true)
            : null;
        var early = history.InvokedIn(window.Start, window.End - (window.Length / 3));
        var losses = early.Where(one => one.Outcome == Outcome.Succeeded).Select(LossOf).ToList();
        return
        [
            .. from same in losses.OfType<(string Component, bool IsUndelivered)>().CountBy(one => one)
            select new WriteLoss(
                same.Key.Component,
                (double)same.Value / losses.Count,
                same.Key.IsUndelivered
            ),
        ];
    }

    private static string? EndpointOf(WorkloadOptions workload, ScenarioCell cell) =>
        workload.Run is null && ComponentGraph.Find(cell.Components, workload.Target) is { } target
            ? target
                .Kind.EndpointOutlines(target.Options)
                .Where(endpoint => (workload.Endpoint ?? endpoint.Name) == endpoint.Name)
                .Select(endpoint => endpoint.Route ?? endpoint.Name)
                .FirstOrDefault()
            : null;

    private static Tally Count(ScenarioCell cell, RunFacts facts, WorkloadRecord record, Window window)
    {
        List<SloTally> slos =
        [
            .. from slo in cell.Options.Slo
            let selection = SloMeasurer.SelectionOf(slo, facts.Records)
            where selection.Includes(record)
            select new SloTally(slo.Name, selection.Good),
        ];
        var tally = new Tally(record.History.Name, window, slos);
        if (!record.Requests.IsOfJob)
        {
            tally.AddAll(RunEvidence.CallsOf(record, new([], window)));
        }

        return tally;
    }

    private static IEnumerable<BacklogLoad> BacklogsOf(
        PlannedComponent component,
        ScenarioCell cell,
        RunFacts facts,
        Window window,
        List<Tally> tallies
    )
    {
        foreach ((string metric, LevelSeries[] series) in BacklogMeasurer.GaugesOf(component, facts))
        {
            SimDuration third = window.Length / 3;
            double Mean(int index) =>
                series.Sum(one =>
                    (double)one.AreaIn(window.Start + (third * index), window.Start + (third * (index + 1)))
                ) / third.Nanoseconds;
            HashSet<string> connected = ComponentGraph.ConnectedTo(cell.Components, [component.Name]);
            long writes = cell
                .Workloads.Zip(tallies)
                .Where(pair => connected.Overlaps(pair.First.Callees))
                .Sum(pair => pair.Second.Writes);
            yield return new BacklogLoad(component.Name, metric, new(Mean(0), Mean(1), Mean(2)), writes);
        }
    }

    private sealed class SloTally(string name, GoodEvent good)
    {
        public string Name => name;

        public long Requests { get; private set; }

        public long Bad { get; private set; }

        public void Add(Operation operation)
        {
            if (good.IsEligible(operation))
            {
                Requests++;
                Bad += good.IsGood(operation) ? 0 : 1;
            }
        }
    }

    /// <summary>Counts the operations of one workload.</summary>
    private sealed class Tally(string name, Window window, List<SloTally> slos)
    {
        private readonly (double Sum, long Count)[] _latencyByThird = new (double, long)[3];
        private readonly SortedDictionary<string, long> _errors = new(StringComparer.Ordinal);
        private readonly NumberSorter _latencies = new();
        private long _aborted;

        public List<SloTally> Slos => slos;

        public long Requests { get; private set; }

        public long Writes { get; private set; }

        public void AddAll(IEnumerable<Operation> operations)
        {
            foreach (Operation operation in operations)
            {
                Add(operation);
            }
        }

        private void Add(Operation operation)
        {
            Requests++;
            Writes += operation.OnlyReads ? 0 : 1;
            bool isRollback =
                operation.Error == TransactionClient.RollbackError || operation.Error == RequestedAbort;
            _aborted += operation is { IsAborted: true, IsAnswered: true } && !isRollback ? 1 : 0;
            slos.ForEach(slo => slo.Add(operation));
            if (operation is not { IsAnswered: true, Completed: { } completed })
            {
                string error = FailureReason.Describe(operation.Error ?? "no reply");
                _errors[error] = _errors.GetValueOrDefault(error) + 1;
                return;
            }

            long latency = (completed - operation.Invoked).Nanoseconds;
            _latencies.Add(latency);
            long third = 3 * (operation.Invoked - window.Start).Nanoseconds / window.Length.Nanoseconds;
            _latencyByThird[third] = (_latencyByThird[third].Sum + latency, _latencyByThird[third].Count + 1);
        }

        public WorkloadLoad ToOutcome()
        {
            QueueTrend inFlight = new(InFlight(0), InFlight(1), InFlight(2));
            long failed = Requests - _latencies.Count;
            return new(
                name,
                Requests,
                failed,
                _aborted,
                Percentile(Aggregate.P50),
                Percentile(Aggregate.P99),
                inFlight
            )
            {
                TopError = _errors.OrderByDescending(error => error.Value).FirstOrDefault().Key,
            };
        }

        private double InFlight(int third) =>
            _latencyByThird[third] is { Count: > 0 } latency
                ? latency.Sum / latency.Count * Requests / window.Length.Nanoseconds
                : 0;

        private SimDuration? Percentile(Aggregate rank) =>
            OperationMeasurement.PercentileOf(_latencies.Sort(), rank);
    }
}
