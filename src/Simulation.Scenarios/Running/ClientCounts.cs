using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Counts the calls of a workload for the whole run, for each fault and for each second.</summary>
/// <param name="run">The workload's recorded data, with its stale reads.</param>
internal sealed class ClientCounts(WorkloadRecord run)
{
    private const string WholeRunName = "whole run";

    private readonly RequestTable _calls = run.Requests.CallTable;
    private readonly SimTime[] _staleReads =
    [
        .. run
            .StaleReads.Select(stale => stale.Read)
            .Where(read => read is { Function: Functions.Read, Outcome: Outcome.Succeeded })
            .DistinctBy(read => read.Index)
            .Select(read => read.Invoked),
    ];

    /// <summary>Returns the number of transactions that were aborted after the warm-up.</summary>
    public int CountAborted() => _calls.In(run.Start, SimTime.MaxValue).Count().Aborted;

    /// <summary>Returns the whole run, followed by the active periods of each fault, without the warm-up.</summary>
    public IReadOnlyList<WindowOutcome> CountWindows(IReadOnlyList<FaultOutcome> faults) =>
        [
            Count(WholeRunName, new Window(run.Start, run.End)),
            .. faults.Select(fault =>
            {
                SimTime start = fault.Start.NotBefore(run.Start);
                return Count(
                    fault.Id,
                    new Window(start, (fault.End ?? run.End).NotBefore(start)).WhileActive(fault)
                );
            }),
        ];

    /// <summary>Returns one entry for each second, from the start of the run to the end of the load.</summary>
    public IReadOnlyList<SecondOutcome> CountSeconds() =>
        [.. Enumerable.Range(0, (int)(run.End.Nanoseconds / 1.Seconds.Nanoseconds)).Select(CountSecond)];

    private SecondOutcome CountSecond(int second)
    {
        // A second is counted only once, so the table need not remember it.
        RequestSelection calls = new(
            _calls,
            [(SimTime.Zero + second.Seconds, SimTime.Zero + (second + 1).Seconds)]
        );
        RequestTally all = calls.Count();
        IReadOnlyList<long> latencies = RequestSelection.SortLatencies(calls);
        return new(
            second,
            all.Answered,
            all.Refused,
            all.Lost,
            OperationMeasurement.PercentileOf(latencies, Aggregate.P50),
            OperationMeasurement.PercentileOf(latencies, Aggregate.P99),
            [.. run.Regions.Select(region => AvailabilityIn(region, calls))]
        );
    }

    private WindowOutcome Count(string name, Window window)
    {
        RequestSelection calls = _calls.In(window.Periods);
        RequestTally all = calls.Count();
        IReadOnlyList<long> latencies = RequestSelection.SortLatencies(calls);
        return new(
            name,
            window.Start,
            window.End,
            all.Answered,
            all.Refused,
            all.Lost,
            OperationMeasurement.PercentileOf(latencies, Aggregate.P50),
            OperationMeasurement.PercentileOf(latencies, Aggregate.P99),
            calls
                .Where(kind => kind is { Function: Functions.Read, Outcome: Outcome.Succeeded })
                .Count()
                .Sent,
            _staleReads.Count(window.Contains),
            [.. run.Regions.Select(region => AvailabilityIn(region, calls))]
        )
        {
            SilentClients = run.ClientOutages.Count(outages =>
                outages.Any(outage =>
                    window.Parts.Any(part => outage.Start < part.End && !(outage.End <= part.Start))
                )
            ),
            Clients = run.ClientOutages.Count,
            ServedByRegion = [.. run.Regions.Select(region => CountIn(region, calls).Served)],
            Periods = window.Periods,
        };
    }

    private static RegionAvailability AvailabilityIn(string region, RequestSelection calls)
    {
        RequestTally tally = CountIn(region, calls);
        return new(region, tally.Answered, tally.Sent);
    }

    private static RequestTally CountIn(string region, RequestSelection calls) =>
        calls.Where(kind => kind.Region == region).Count();
}
