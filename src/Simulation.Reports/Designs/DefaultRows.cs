using Simulation.Kernel.Metrics;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Lists the default rows of the first table. No row is chosen because the designs differ in it.</summary>
/// <param name="served">The rows that precede these.</param>
internal sealed class DefaultRows(Report report, IReadOnlyList<ServedRow> served)
{
    private const int OtherWorkloadsMax = 3;
    private const int AskedMax = 4;
    private const int LeadingMax = 3;
    private const double ServedMin = 0.95;

    private readonly HeadlineRow[] _all = [.. HeadlineRow.Of(report).Where(row => row.IsMeasured)];

    /// <summary>Returns the requests, what the scenario asks, wrong data, the recovery and the leading rows.</summary>
    /// <param name="isBrief">Whether to limit the asked and the leading rows.</param>
    public IEnumerable<HeadlineRow> Select(bool isBrief)
    {
        HeadlineRow[] requests = [.. Requests()];
        HeadlineRow[] always = [.. WrongData(), .. Recovery()];
        HeadlineRow[] asked = [.. _all.Where(IsAsked).Except(requests)];
        HeadlineRow[] failed = [.. FailedAmong(asked)];
        IEnumerable<HeadlineRow> passed = asked
            .Except([.. failed, .. always])
            .Take(isBrief ? AskedMax - failed.Except(always).Count() : int.MaxValue);
        HeadlineRow[] rows = [.. requests.Union(failed).Union(passed).Union(always)];
        return rows.Concat(_all.Where(Leads).Except(rows).Take(isBrief ? LeadingMax : int.MaxValue));
    }

    /// <summary>Returns the row of a workload's metric over the whole run, or null if it was not measured.</summary>
    public static HeadlineRow? Find(
        Report report,
        string workload,
        string metric,
        double? percentile = null
    ) => FindAll(report, workload, metric, percentile).FirstOrDefault();

    /// <summary>Returns several rows if only some designs have further workloads, which changes the label.</summary>
    private static IEnumerable<HeadlineRow> FindAll(
        Report report,
        string workload,
        string metric,
        double? percentile = null
    ) =>
        HeadlineRow
            .Of(report)
            .Where(row =>
                row.Metric is { Fault: null, Claim: { IsPartial: false, Divisor: null } claim }
                && (claim.Metric, claim.Percentile) == (metric, percentile)
                && (claim.Workload ?? (ClientView.Workloads(report) is [var only] ? only : null)) == workload
                && row.IsMeasured
            )
            .DistinctBy(row => Array.FindIndex([.. row.Values], one => one is not null));

    private static IEnumerable<double> NumbersOf(HeadlineRow? row) =>
        row?.Values.Select(one => one?.Value).OfType<double>() ?? [];

    private static bool Leads(HeadlineRow row) =>
        row.Values.Any(one =>
            one?.Value > one?.LeadsAbove || one is { LeadsAbove: not null, Text: not null }
        );

    /// <summary>Returns the rows of the worst workload, and the availability of others that had failures.</summary>
    private IEnumerable<HeadlineRow> Requests()
    {
        (string Name, HeadlineRow Availability)[] workloads =
        [
            .. from name in ClientView.Workloads(report)
            let availability = Find(report, name, "availability")
            where availability is not null
            orderby Math.Round(NumbersOf(availability).Min(), 3), NumbersOf(Find(report, name, "latency", 99))
                .DefaultIfEmpty()
                .Max() descending
            select (name, availability),
        ];
        if (workloads is not [var (worst, _), .. var others])
        {
            return [];
        }

        return
        [
            .. FindAll(report, worst, "availability"),
            // The availability of a script counts its calls, and so can hide failed requests.
            .. _all.Where(row => row is { Metric.CountsRuns: true, HasContent: true }),
            // At a fixed rate that is served, the throughput is only the offered load.
            .. FindAll(report, worst, "throughput")
                .Where(row =>
                    row.Metric.HasVariableLoad || NumbersOf(workloads[0].Availability).Min() <= ServedMin
                ),
            .. FindAll(report, worst, "latency", 50),
            .. FindAll(report, worst, "latency", 99),
            .. others
                .Where(one =>
                    NumbersOf(one.Availability).Min() < 1 && served.All(row => row.Workload != one.Name)
                )
                .Take(OtherWorkloadsMax)
                .Select(one => one.Availability),
        ];
    }

    /// <summary>Returns whether the script or an expectation has a metric that no served row covers.</summary>
    private bool IsAsked(HeadlineRow row) =>
        row.Metric switch
        {
            { Fault: { } fault, Claim: { Metric: "availability" or "served", Divisor: null } claim } =>
                !served.Any(one =>
                    one.Fault == fault
                    && (claim.Workload ?? one.Workload) == one.Workload
                    && (claim.Region ?? one.Region) == one.Region
                ),
            { IsExpected: false, IsOfScript: true, Unit: MetricUnit.Count, Key: var name } => !report
                .Runs.SelectMany(run => run.Topology?.Faults ?? [])
                .Any(fault => fault.Triggers.Start == name || fault.Triggers.End == name),
            var metric => metric.IsExpected || metric.IsOfScript,
        };

    /// <summary>Returns the rows of failed expectations and of a script's failed checks.</summary>
    private static IEnumerable<HeadlineRow> FailedAmong(IEnumerable<HeadlineRow> asked) =>
        asked.Where(row => row.Values.Any(one => one?.HasFailed == true || HeadlineRow.IsFailedCheck(one)));

    private IEnumerable<HeadlineRow> WrongData() =>
        from row in _all
        where
            row.Metric.IsVerdict
            || row.Values.Any(one =>
                one is { IsAnomaly: true } or { IsWeakAnomaly: true }
                && one
                    is { Value: > 0 }
                        or { Range: not null }
                        or { Text: not (null or HeadlineOutcome.NoAnomalies) }
            )
        orderby row.Metric.IsVerdict descending
        select row;

    private IEnumerable<HeadlineRow> Recovery() =>
        from row in _all
        where
            row
                is {
                    HasContent: true,
                    Metric.Claim: { Metric: "rto" or "rpo", IsPartial: false, Workload: null }
                }
        orderby row.Metric.Claim.Metric == "rpo"
        select row;
}
