using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;
using Simulation.Measurement.Facts;

namespace Simulation.KnownAnswers.Replication;

/// <summary>Runs every product in its smallest deployment against one battery of faults.</summary>
internal static class ProductConformance
{
    private const int Seeds = 10;

    /// <summary>Failed writes that are closer together than this belong to one outage.</summary>
    private const double FailureGapSeconds = 2;

    /// <summary>The stores that replace the product in the controls. Their replicas are their arbiter.</summary>
    private static readonly (NegativeControl Control, string Keys)[] Controls =
    [
        (new("The store uses simlab's default Raft timers instead of the product."), "protocol: raft"),
        (
            new("Replication lags by 5 s, no standby is promoted, and a handover is a crash."),
            "protocol: primary-backup, primary-backup: {lag: 5s, promotion: {by-hand: true}}"
        ),
        (
            new("Every write waits for both standbys."),
            "protocol: primary-backup, primary-backup: {mode: semi-sync, sync-backups: 2}"
        ),
    ];

    public static ControlledRow Row { get; } =
        new(
            "FAILOVER",
            "Each product runs in its smallest deployment with up to 20 writes a second. The primary crashes (RTO), a "
                + "standby crashes, the primary is isolated with its clients, hands over or is stopped, or the "
                + "arbiter loses its majority. Products for several regions run in three, and also lose the first. "
                + "The products are built from the same documents as most bounds, so this row checks the "
                + "calibration. validate-real compares some of them with real software.",
            string.Join(
                "; ",
                ConformanceRows.All.Select(row =>
                    $"{row.Name}: {string.Join(", ", row.Cells.Select(cell => cell.Source).Distinct())}"
                )
            ),
            experiment => ConformanceRows.All.SelectMany(row => Measure(row, experiment)),
            Controls[0].Control,
            [.. Controls[1..].Select(one => one.Control)]
        );

    /// <summary>Returns the cases of one product.</summary>
    internal static IEnumerable<KnownAnswer> Measure(ConformanceRow row, Experiment experiment) =>
        row
            .Cells.SelectMany(cell => Measure(row, cell, experiment))
            .Select(answer => answer with { Case = $"{row.Name}, {answer.Case}", IsCalibrated = true });

    private static IEnumerable<KnownAnswer> Measure(
        ConformanceRow row,
        ConformanceCell cell,
        Experiment experiment
    )
    {
        string scenario = ConformanceScenario.Of(
            row,
            cell,
            Array.Find(Controls, one => experiment.Applies(one.Control)).Keys
        );

        // A fault that has no effect, or none until it ends, involves no random timer.
        int seeds = Math.Min(
            experiment.Samples(Seeds),
            cell.MaxSeconds is <= 1 or ConformanceCell.WholeFault ? 2 : Seeds
        );
        (double Seconds, long Lost)[] results =
        [
            .. Enumerable
                .Range(1, seeds)
                .Select(seed => Measure(cell.Fault, experiment.Run(scenario, (ulong)seed).Records[0])),
        ];
        double[] times = [.. results.Select(result => result.Seconds).Order()];
        (string fault, string quantity) = Describe(cell.Fault);
        if (cell.MinSeconds > 0)
        {
            yield return new(
                $"{fault}shortest {quantity} s",
                cell.MinSeconds,
                Estimate.Quantile(times, 0),
                Tolerance.AtLeast
            );
        }

        if (double.IsFinite(cell.MaxSeconds))
        {
            yield return new(
                $"{fault}longest {quantity} s",
                cell.MaxSeconds,
                Estimate.Quantile(times, 1),
                Tolerance.Below
            );
        }

        if (cell.MedianSeconds is { } median)
        {
            // One seed cannot estimate a median, so it only has to be in the range.
            double bound = times.Length == 1 ? cell.MaxSeconds : median;
            yield return new(
                $"{fault}median {quantity} s",
                bound,
                Estimate.Quantile(times, 0.5),
                Tolerance.Below
            );
        }

        if ((cell.LosesNothing ? 1 : cell.LostWritesBelow) is { } limit)
        {
            var lost = new Estimate(results.Max(result => result.Lost), double.NaN, results.Length);
            yield return new($"{fault}lost writes", limit, lost, Tolerance.Below);
        }
    }

    private static (string Fault, string Quantity) Describe(ConformanceFault fault) =>
        fault switch
        {
            ConformanceFault.PrimaryCrash => ("", "RTO"),
            ConformanceFault.StandbyCrash => ("standby crashes, ", "outage"),
            ConformanceFault.IsolatedPrimary => ("primary isolated, ", "service"),
            ConformanceFault.Handover => ("handover, ", "outage"),
            ConformanceFault.GracefulStop => ("graceful stop, ", "outage"),
            ConformanceFault.RegionLoss => ("home region lost, ", "outage"),
            ConformanceFault.None => ("no fault, ", "median commit"),
            _ => ("arbiter lost, ", "service"),
        };

    private static (double Seconds, long Lost) Measure(ConformanceFault fault, WorkloadRecord record)
    {
        double end = SecondsOf(record.End);
        double[] acknowledged =
        [
            .. record
                .History.Operations.Where(write => write.Outcome == Outcome.Succeeded)
                .Select(write => SecondsOf(write.Completed!.Value))
                .Where(time => time < end)
                .Order(),
        ];
        double seconds = fault switch
        {
            ConformanceFault.None => MedianLatency(record),
            ConformanceFault.IsolatedPrimary or ConformanceFault.LostArbiter => Math.Max(
                0,
                acknowledged.LastOrDefault() - ConformanceScenario.FaultStartSeconds
            ),
            _ => Math.Max(
                acknowledged
                    .Append(end)
                    .Zip(acknowledged.Prepend(0), (later, earlier) => later - earlier)
                    .Max(),
                LongestRunOfFailures(record)
            ),
        };
        return (seconds, LostWrites.Find(record.History, record.Truth!, record.LiveReplicas).Count);
    }

    /// <summary>Returns the median latency in seconds. A failed write counts as taking the whole run.</summary>
    private static double MedianLatency(WorkloadRecord record)
    {
        double[] latencies =
        [
            .. record
                .History.Operations.Select(write =>
                    write.Outcome == Outcome.Succeeded
                        ? (write.Completed!.Value - write.Invoked).TotalSeconds
                        : SecondsOf(record.End)
                )
                .Order(),
        ];
        return latencies[latencies.Length / 2];
    }

    /// <summary>Returns the outage of one shard, during which the other shards still acknowledge writes.</summary>
    private static double LongestRunOfFailures(WorkloadRecord record)
    {
        (double longest, double first, double last) = (0, 0, double.NegativeInfinity);
        foreach (
            Operation write in record.History.Operations.Where(write => write.Outcome != Outcome.Succeeded)
        )
        {
            double time = SecondsOf(write.Invoked);
            (first, last) = (time - last < FailureGapSeconds ? first : time, time);
            longest = Math.Max(longest, last - first);
        }

        return longest;
    }

    private static double SecondsOf(SimTime time) => (time - SimTime.Zero).TotalSeconds;
}
