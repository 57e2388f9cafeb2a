using Simulation.Kernel.Time;
using Simulation.Language.Slo;
using Simulation.Measurement.Facts;
using Simulation.Results.Slo;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Evaluates SLOs and their burn-rate alerts for each second of a run.</summary>
internal static class SloMeasurer
{
    private const long Millionths = 1_000_000;
    private const long Thousandths = 1_000;

    /// <summary>Returns one outcome per SLO, in file order.</summary>
    /// <param name="cell">The cell that was run.</param>
    /// <param name="records">The workloads' recorded data.</param>
    /// <param name="componentAlerts">
    /// The alerts that components raised, which are listed with each SLO's own for comparison.
    /// </param>
    public static IReadOnlyList<SloOutcome> Measure(
        ScenarioCell cell,
        IReadOnlyList<WorkloadRecord> records,
        IReadOnlyList<AlertOutcome> componentAlerts
    ) =>
        [
            .. cell
                .Options.Slo.Select(slo => Measure(cell, slo, records))
                .Select(slo =>
                    componentAlerts.Count == 0
                        ? slo
                        : slo with
                        {
                            Alerts = [.. slo.Alerts, .. componentAlerts],
                        }
                ),
        ];

    /// <summary>Returns what an SLO counts.</summary>
    public static SloIndicator IndicatorOf(SloOptions slo, IReadOnlyList<WorkloadRecord> records)
    {
        (GoodEvent good, Func<WorkloadRecord, bool> includes) = SelectionOf(slo, records);
        return new(
            slo.Name,
            slo.Workload,
            (record, one) => includes(record) && good.IsEligible(one),
            good.IsGood
        )
        {
            CountsAllCalls = good.Function is null,
        };
    }

    /// <summary>Returns the operations and the workloads of an SLO. The name of an 'op' selects workloads.</summary>
    public static (GoodEvent Good, Func<WorkloadRecord, bool> Includes) SelectionOf(
        SloOptions slo,
        IReadOnlyList<WorkloadRecord> records
    )
    {
        GoodEvent good = GoodEvent.Parse(slo.Good, out _)!;
        bool isOwnName = records.Any(record => record.OperationName == good.Function);
        return (isOwnName ? good with { Function = null } : good, record =>
            (slo.Workload ?? record.History.Name) == record.History.Name
            && (!isOwnName || record.OperationName == good.Function)
        );
    }

    private static SloOutcome Measure(
        ScenarioCell cell,
        SloOptions slo,
        IReadOnlyList<WorkloadRecord> records
    )
    {
        (GoodEvent good, Func<WorkloadRecord, bool> includes) = SelectionOf(slo, records);
        var counts = EventCounts.Of(
            records
                .Where(includes)
                .SelectMany(record => record.History.Operations.Where(one => !record.IsAbandoned(one))),
            good,
            (int)ToSeconds(cell.Options.Duration),
            (int)ToSeconds(cell.Options.Warmup)
        );
        (long bad, long all) = counts.CountsBetween(
            (int)Math.Min(ToSeconds(cell.Options.Warmup), counts.Seconds),
            counts.Seconds
        );
        return new SloOutcome(
            slo.Name,
            slo.Good,
            slo.Objective,
            slo.Window,
            slo.Window > cell.Options.Duration,
            bad,
            all,
            BudgetUsed(counts, slo),
            [.. slo.Alerts.Select(alert => EvaluateAlert(counts, alert, BudgetMillionths(slo)))]
        )
        {
            AllowedBadCount =
                counts.TotalInWindow(ToSeconds(slo.Window)) * BudgetMillionths(slo) / Millionths,
        };
    }

    private static BudgetShare BudgetUsed(EventCounts counts, SloOptions slo)
    {
        (Int128 bad, Int128 all) = counts.CountsInWindow(counts.Seconds, ToSeconds(slo.Window));
        return new BudgetShare(
            all == 0 ? 0 : (long)(bad * Millionths * Millionths / (all * BudgetMillionths(slo)))
        );
    }

    /// <summary>Evaluates an alert at the end of each second.</summary>
    private static AlertOutcome EvaluateAlert(EventCounts counts, AlertOptions alert, long budget)
    {
        var spans = new List<AlertSpan>();
        bool isFiring = false;
        for (int second = 1; second <= counts.Seconds; second++)
        {
            bool burnsNow = ExceedsBurnRate(counts, second, alert, alert.Over[1], budget);
            if (!isFiring && burnsNow && ExceedsBurnRate(counts, second, alert, alert.Over[0], budget))
            {
                isFiring = true;
                spans.Add(new AlertSpan(SimTime.Zero + second.Seconds, null));
            }
            else if (isFiring && !burnsNow)
            {
                isFiring = false;
                spans[^1] = spans[^1] with { Resolved = SimTime.Zero + second.Seconds };
            }
        }

        return new AlertOutcome(alert.Name, alert.Burn, alert.Over, spans);
    }

    /// <summary>
    /// Returns whether the error ratio in a window is at least the alert's burn rate times the budget.
    /// </summary>
    private static bool ExceedsBurnRate(
        EventCounts counts,
        int second,
        AlertOptions alert,
        SimDuration window,
        long budget
    )
    {
        (Int128 bad, Int128 all) = counts.CountsInWindow(second, ToSeconds(window));
        return all > 0 && bad * Millionths * Thousandths >= alert.BurnThousandths!.Value * budget * all;
    }

    private static long BudgetMillionths(SloOptions slo) => Millionths - slo.Objective.Millionths;

    private static long ToSeconds(SimDuration length) => length.Nanoseconds / 1.Seconds.Nanoseconds;
}
