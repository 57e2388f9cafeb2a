using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Reports.Documents;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>A row of the requests during a fault.</summary>
/// <param name="Workload">The only workload that it counts, or null for several.</param>
/// <param name="Region">The only region that it counts, or null for several.</param>
internal sealed record ServedRow(MetricRow Row, string Fault, string? Workload, string? Region);

/// <summary>Builds the rows that lead the results: the requests that were served while each fault lasted.</summary>
internal static class ServedRows
{
    private const int FaultsMax = 3;
    private const int RowsMax = 6;

    /// <summary>The most faults that the setup lists. A row would otherwise name an unknown fault.</summary>
    private const int CandidatesMax = 6;

    /// <summary>The difference from which workloads, operations or regions get separate rows.</summary>
    private const double SpreadMin = 0.1;

    /// <summary>The fraction of requests that must outlast a fault without failures to get their own row.</summary>
    private const double LateMin = 0.1;

    private static readonly Claim Served = new("served")
    {
        Subjects = Subjects.Service,
        Better = Better.Higher,
    };

    /// <summary>Returns the rows of the worst faults, in the order of their start.</summary>
    public static IEnumerable<ServedRow> Of(Report report)
    {
        // The window of an instant fault is the rest of the run.
        string[] faults =
        [
            .. report
                .Runs.SelectMany(run => run.Faults)
                .Where(fault =>
                    fault is { IsOneOff: false, Status: not FaultStatus.NotApplied, Activations.Count: > 0 }
                )
                .OrderBy(fault => fault.Start)
                .Select(fault => fault.Id)
                .Distinct(StringComparer.Ordinal),
        ];
        if (faults.Length > CandidatesMax)
        {
            return [];
        }

        string[] worst =
        [
            .. faults
                .OrderBy(fault => report.Designs.Min(design => ShareOf(CountsOf(design.Runs[0], fault))))
                .Take(FaultsMax),
        ];
        return faults
            .Intersect(worst, StringComparer.Ordinal)
            .SelectMany(fault => Of(report, fault, RowsMax / worst.Length));
    }

    private static IEnumerable<ServedRow> Of(Report report, string fault, int rowsMax)
    {
        Count[][][] seeds =
        [
            .. report.Designs.Select(design => design.Seeds.Select(run => CountsOf(run, fault)).ToArray()),
        ];
        Count[][] designs = Array.ConvertAll(seeds, own => own[0]);
        Func<Count, string> division = ChooseDivision(designs, fault, rowsMax);
        bool hasLate = false;
        foreach (string label in LabelsOf(designs, division))
        {
            Count[][] cells = Array.ConvertAll(designs, counts =>
                Array.FindAll(counts, one => division(one) == label)
            );
            hasLate |= Array.Exists(cells, IsOnlyLate);
            string? Only(Func<Count, string> nameOf) =>
                cells.SelectMany(counts => counts).Select(nameOf).Distinct().ToArray() is [var only]
                    ? only
                    : null;
            yield return new(
                new(
                    label,
                    [
                        .. cells.Select(counts =>
                            IsOnlyLate(counts)
                            && Array.TrueForAll(counts, one => !one.Real.HasFlag(RealValue.MayBeLower))
                                ? "all, but late"
                                : CellOf(counts, ShareOf)
                        ),
                    ]
                )
                {
                    Ranges = [.. seeds.Select(own => RangeOf(own, one => division(one) == label))],
                },
                fault,
                Only(one => one.Workload),
                Only(one => one.Region)
            );
        }

        // Requests that only waited for the end of the fault did not fail, but the reader must know of them.
        if (hasLate)
        {
            yield return new(
                new(
                    $"answered only after '{fault}'",
                    [.. designs.Select(counts => CellOf(counts, LateShareOf))]
                ),
                fault,
                Workload: null,
                Region: null
            );
        }
    }

    private static string? RangeOf(Count[][] seeds, Predicate<Count> isInRow) =>
        SeedRanges.OfShares([
            .. seeds
                .Select(counts => Array.FindAll(counts, isInRow))
                .Where(own => own is [{ Real: RealValue.Same }, ..])
                .Select(ShareOf),
        ]);

    /// <summary>Returns the labels of the finest division that shows a difference and fits.</summary>
    private static Func<Count, string> ChooseDivision(Count[][] designs, string fault, int rowsMax)
    {
        static bool Differs<TKey>(IEnumerable<IEnumerable<Count>> groups, Func<Count, TKey> keyOf) =>
            groups.Any(counts =>
                counts.GroupBy(keyOf).Select(ShareOf).ToArray() is [_, _, ..] shares
                && shares.Max() - shares.Min() > SpreadMin
            );

        // Reads and writes are compared within a workload, and within a region, where a mean could hide them.
        IEnumerable<IEnumerable<Count>> workloads = designs.SelectMany(counts =>
            counts.GroupBy(one => one.Workload)
        );
        IEnumerable<IEnumerable<Count>> places = workloads.SelectMany(counts =>
            counts.GroupBy(one => one.Region)
        );
        (bool workload, bool kind, bool region) = (
            Differs(designs, one => one.Workload),
            Differs(workloads.Concat(places), one => one.IsRead),
            Differs(designs, one => one.Region)
        );
        (bool Workload, bool Kind, bool Region)[] divisions =
        [
            (workload, kind, region),
            (workload, kind && Differs(workloads, one => one.IsRead), false),
            (workload, false, region),
            (workload, false, false),
            (false, kind && Differs(designs, one => one.IsRead), false),
            (false, false, false),
        ];
        return divisions
            .Select<(bool Workload, bool Kind, bool Region), Func<Count, string>>(by =>
                one =>
                    (by.Workload ? $"{one.Workload}: " : "")
                    + (
                        !by.Kind ? ""
                        : one.IsRead ? "reads "
                        : "writes "
                    )
                    + $"served during '{fault}'"
                    + (by.Region ? $" in {one.Region}" : "")
            )
            .First(division => LabelsOf(designs, division).Length <= rowsMax);
    }

    private static string[] LabelsOf(Count[][] designs, Func<Count, string> division) =>
        [.. designs.SelectMany(counts => counts).Select(division).Distinct(StringComparer.Ordinal)];

    private static Count[] CountsOf(RunResult run, string id) =>
        [
            .. from fault in run.Faults
            where fault.Id == id && fault.Status != FaultStatus.NotApplied
            from workload in run.Workloads
            from window in workload.Windows.Skip(1)
            where window.Name == id
            let real = ClaimJudge.FindRealValue(
                Served with
                {
                    Workload = workload.Name,
                },
                new(window.Start, window.End),
                run.Gaps
            )
            let calls = workload.Requests.CallTable.In(PeriodsOf(fault, window))
            from region in window.Regions
            from isRead in (bool[])[true, false]
            let tally = calls.Where(kind => kind.Region == region.Region && kind.IsRead == isRead).Count()
            where tally.Sent > 0
            select new Count(workload.Name, region.Region, isRead, tally, real),
        ];

    /// <summary>Returns the time that the setup prints. The window of a restart also has its aftermath.</summary>
    private static IEnumerable<(SimTime Start, SimTime End)> PeriodsOf(
        FaultOutcome fault,
        WindowOutcome window
    ) =>
        fault is { Restarts: [] } or { Activations: [{ End: not null }] }
            ? window.Periods
            : from period in window.Periods
            let restart = fault.Restarts.LastOrDefault(one => one.Start <= period.Start)
            let activation = fault.Activations.Last(one => one.Start <= period.Start)
            let end = restart.Start == activation.Start && restart.End < period.End
                ? restart.End!.Value
                : period.End
            where end > period.Start
            select (period.Start, end);

    private static bool HasNoFailure(IEnumerable<Count> counts) =>
        counts.All(one => one.Requests.Failed == 0);

    /// <summary>Returns whether no request failed, but many were answered only after the fault.</summary>
    private static bool IsOnlyLate(Count[] counts) =>
        counts.Length > 0 && HasNoFailure(counts) && LateShareOf(counts) >= LateMin;

    /// <summary>Returns the metric <c>served</c>. Without a failure, the requests still in flight count too.</summary>
    private static double ShareOf(IEnumerable<Count> counts) =>
        HasNoFailure(counts)
            ? 1
            : (double)counts.Sum(one => (long)one.Requests.Served)
                / counts.Sum(one => (long)one.Requests.Sent);

    private static double LateShareOf(IEnumerable<Count> counts) =>
        (double)counts.Sum(one => (long)one.Requests.Answered - one.Requests.Served)
        / counts.Sum(one => (long)one.Requests.Sent);

    private static Cell CellOf(Count[] counts, Func<IEnumerable<Count>, double> shareOf) =>
        counts is []
            ? Figures.Nothing
            : HeadlineRow.Qualify(
                HeadlineRow.Format(shareOf(counts), MetricUnit.Ratio),
                shareOf(counts),
                MetricUnit.Ratio,
                counts.Aggregate(RealValue.Same, (all, one) => all | one.Real)
            );

    /// <summary>The reads or the writes of one workload and region during a fault, in one run.</summary>
    private sealed record Count(
        string Workload,
        string Region,
        bool IsRead,
        RequestTally Requests,
        RealValue Real
    );
}
