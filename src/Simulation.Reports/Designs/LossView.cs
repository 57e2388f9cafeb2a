using Simulation.Reports.Documents;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>One kind of lost write, as tables show it.</summary>
/// <param name="Label">The name in most tables.</param>
/// <param name="ShortLabel">The name in a table that counts only writes.</param>
internal sealed record LossView(string Metric, string Label, string ShortLabel, Func<LossSplit, int> Count)
{
    private const string TotalLabel = "lost writes";

    private static readonly LossView Destroyed = new(
        LossSplit.DestroyedMetric,
        "destroyed writes",
        "destroyed",
        split => split.Destroyed
    );
    private static readonly LossView Overwritten = new(
        LossSplit.OverwrittenMetric,
        "concurrent overwrites",
        "overwritten",
        split => split.Overwritten
    );

    /// <summary>
    /// Returns the kinds that replace the total in a table. There are none if nothing was lost or a split is unknown.
    /// </summary>
    public static LossView[] KindsOf(IEnumerable<LossSplit?> splits) =>
        Sum(splits) switch
        {
            { Overwritten: > 0 } => [Destroyed, Overwritten],
            { Destroyed: > 0 } => [Destroyed],
            _ => [],
        };

    /// <summary>Returns the kinds if a table needs both. A single kind equals the total, and keeps that name.</summary>
    private static LossView[] SeveralKindsOf(IEnumerable<LossSplit?> splits) =>
        KindsOf(splits) is [_, _] both ? both : [];

    /// <summary>Returns the losses of all seeds, or null if their kinds are unknown.</summary>
    public static LossSplit? SplitOf(ClientView view) =>
        Sum(ClientView.OutcomesOf(view.Design, view.Workload).Select(outcome => outcome.LossSplit));

    /// <summary>Returns the columns for the lost writes of a workload.</summary>
    public static IEnumerable<(string Heading, Func<ClientView, Cell> Cell)> ColumnsOf(
        IEnumerable<ClientView> views
    ) =>
        Columns(
            views,
            SplitOf,
            (view, count) => view with { LostWrites = count },
            view =>
                RealBound.LostWrites.Qualify(
                    Cell.BadIf(view.LostWrites > 0, view.LostCount),
                    view is { CanLoseWrites: true, AreAllLossesKnown: true } ? view.LostWrites : null,
                    view.Design,
                    view.Workload
                )
        );

    /// <summary>Returns the columns for the writes that a fault lost.</summary>
    public static IEnumerable<(string Heading, Func<RecoveryView, Cell> Cell)> ColumnsOf(
        IEnumerable<RecoveryView> views
    ) =>
        Columns(
            views,
            view => view.Worst.LossSplit,
            (view, count) => view with { Worst = view.Worst with { LostWrites = count } },
            view =>
                RealBound.LostWrites.Qualify(
                    Cell.BadIf(view.Worst.LostWrites > 0, view.LostText),
                    view.Worst.AreAllLossesKnown ? view.Worst.LostWrites : null,
                    view.Design,
                    view.Workload
                )
        );

    /// <summary>Returns a function that lists a run's headlines, with the kinds in place of each total.</summary>
    public static Func<RunResult, IEnumerable<HeadlineOutcome>> HeadlinesOf(Report report)
    {
        var kinds = report
            .JudgedRuns.SelectMany(run => run.Headlines)
            .GroupBy(
                one => one.Key,
                one => one.TableRow is null ? one.LossSplit : null,
                StringComparer.Ordinal
            )
            .ToDictionary(same => same.Key, SeveralKindsOf, StringComparer.Ordinal);
        return run =>
            run.Headlines.SelectMany(total =>
                    kinds[total.Key].Select(kind => kind.HeadlineOf(total, run)).DefaultIfEmpty(total)
                )
                .DistinctBy(one => one.Key, StringComparer.Ordinal);
    }

    private static IEnumerable<(string, Func<T, Cell>)> Columns<T>(
        IEnumerable<T> rows,
        Func<T, LossSplit?> splitOf,
        Func<T, int, T> withCount,
        Func<T, Cell> cellOf
    ) =>
        SeveralKindsOf(rows.Select(splitOf))
            .Select<LossView, (string, Func<T, Cell>)>(kind =>
                (kind.Label.Replace(' ', '\n'), row => cellOf(withCount(row, kind.Count(splitOf(row)!))))
            )
            .DefaultIfEmpty((TotalLabel, cellOf));

    private static LossSplit? Sum(IEnumerable<LossSplit?> splits) =>
        splits.Aggregate<LossSplit?, LossSplit?>(new(0, 0), (sum, next) =>
            sum is null || next is null
                ? null
                : new(sum.Destroyed + next.Destroyed, sum.Overwritten + next.Overwritten)
        );

    /// <summary>Derives this kind's headline from the total, or from the one that an expectation has added.</summary>
    private HeadlineOutcome HeadlineOf(HeadlineOutcome total, RunResult run)
    {
        string key = run.Workloads.Count == 1 ? Metric : $"{Metric}{{workload={total.Claim.Workload}}}";
        HeadlineOutcome? expected = run.Headlines.FirstOrDefault(one => one.Key == key);
        return (expected ?? total with { SeriesKey = this == Destroyed ? total.SeriesKey : null }) with
        {
            Key = key,
            Label = run.Workloads.Count == 1 ? Label : $"{total.Claim.Workload}: {Label}",
            Claim = total.Claim with { Metric = Metric },
            Value = Count(total.LossSplit!),
            IsAnomaly = true,
        };
    }
}
