using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Recovery;
using Simulation.Results.Running;
using Simulation.Results.Slo;

namespace Simulation.Measurement.Measuring;

/// <summary>Finds the observations that the measurement of a metric examined.</summary>
internal sealed class MetricEvidence(RunEvidence run, MetricQuery query)
{
    private const string NoRead =
        "No operation read a key that had been written. Use both reads and writes, on fewer keys or for longer.";

    private const string NoWrite =
        "No store acknowledged a write of a workload. Put a store behind its target, add writes or a step with "
        + "'write: true', or fix their failures.";

    private const string NoWriteInWindow =
        "No matching write was acknowledged in the window. Widen the window, or extend the load.";

    public const string NoRequest =
        "No matching request was sent. Widen the window or the filters, or extend the load.";

    private Window Window => query.Window;

    /// <summary>The evidence without any objection.</summary>
    private Evidence Plain => new(Window.Start, Window.End);

    /// <summary>The counts of anomalies that could only be zero in the window. Stored results keep them.</summary>
    public IEnumerable<MetricDoubt> Doubts
    {
        get
        {
            static string[] Names(Func<MetricNature, bool> matches) =>
                [.. MetricCatalog.All.Where(metric => matches(metric.Nature!)).Select(metric => metric.Name)];

            if (run.Workloads.Count > 0 && !HasWrite())
            {
                yield return new(Names(nature => nature.IsOfWrites), NoWrite, IsModelGap: false);
            }

            if (
                run.Workloads.Any(one => one.Windows[0].Reads > 0)
                && run.Workloads.All(one => one.Windows[0].StaleReads == 0)
                && CountReads() == 0
            )
            {
                yield return new(Names(nature => nature.Basis == Basis.Reads), NoRead, IsModelGap: false);
            }
        }
    }

    /// <summary>Returns what a metric with some basis examined.</summary>
    public Evidence Of(Basis basis) =>
        basis switch
        {
            Basis.Activity => Plain,
            Basis.Throughput => Plain with { Requests = CountRequests() },
            Basis.Outcomes or Basis.Fractions => OfOutcomes(),
            Basis.Latencies => OfLatencies(),
            Basis.SloEvents => OfSlos(),
            Basis.Recoveries => OfRecoveries(),
            Basis.Reads => OfReads(CountReads()),
            Basis.Queries => OfReads(CountReads(StalenessMeasurement.IsQuery)),
            Basis.Writes => OfWrites(hasEarlier: false),
            Basis.WritesAtRisk => OfWrites(hasEarlier: Window.Fault is not null || HasFaultIn(Window.Start)),
            Basis.Rollbacks => OfWrites(hasEarlier: HasFaultIn(SimTime.Zero)),
            Basis.AllWrites => OfWrites(hasEarlier: true),
            Basis.Deletes => Plain with
            {
                WhyNone = ReachesEnd() || run.Count(query).Sent > 0 ? null : NoRequest,
            },
        };

    /// <summary>Returns what keeps the requests of the window from showing how well they were served.</summary>
    public Evidence OfService() =>
        Plain with
        {
            WhyFaultUnseen = new UnseenFaults(run, query).WhyOneIsUnseen(),
            WhyCutShort = WhyCutShort(),
        };

    /// <summary>Returns what the metric of a component or a script examined.</summary>
    public Evidence OfOwnMetric(MetricCall call)
    {
        if (run.Facts.Script is { } script && script.Find(call.Metric) is { IsCheck: true })
        {
            bool HasSamples(Window period) => script.Metrics.Any(one => one.In(one.Samples, period).Any());
            return Plain with
            {
                WhyFaultUnseen = new UnseenFaults(run, query)
                {
                    HasOtherObservations = HasSamples,
                }.WhyAllAreUnseen(),
            };
        }

        return run.Facts.FindComponentMetric(call.Metric) is { } metric
            ? new ComponentEvidence(run, query, metric).Of(call)
            : Plain;
    }

    private Evidence OfOutcomes() =>
        OfService() with
        {
            WhyNone = run.Count(query).Sent > 0 ? null : NoRequest,
            Requests = CountRequests(),
        };

    private Evidence OfLatencies()
    {
        RequestTally tally = run.Count(query);
        return OfOutcomes() with
        {
            Count = tally.Answered,
            Latencies = new(tally.Answered, tally.Sent),
            WhyCutShort = null,
        };
    }

    private Evidence OfSlos()
    {
        SloOutcome[] slos = [.. SloMeasurement.SlosOf(run, query)];
        string? workload = slos.Select(slo => SloMeasurement.IndicatorOf(run, slo).Workload)
            .Distinct(StringComparer.Ordinal)
            .ToList()
            is [var only]
            ? only
            : null;
        bool usesFinalWindow = !query.Has("alert") && SloMeasurement.IsWholeRun(run, Window);
        SloOutcome? idle = Array.Find(slos, slo =>
            !SloMeasurement.EventsOf(run, slo, Window).Any() || (usesFinalWindow && slo.AllowedBadCount == 0)
        );
        MetricEvidence counted = new(run, new(workload is null ? [] : [("workload", workload)], Window));
        return slos.Length == 0
            ? Plain
            : counted.OfOutcomes() with
            {
                Workload = workload,
                WhyNone = idle is null
                    ? null
                    : $"The SLO {idle.Name} counted no operation in its window. "
                        + "Check its 'workload' and 'good', or extend the load.",
            };
    }

    /// <summary>A recovery can outlast the window of its fault.</summary>
    private Evidence OfRecoveries() =>
        Plain with
        {
            End = run
                .Recoveries.RepetitionsIn(Window)
                .Select(one => one.Struck + one.Time ?? Window.End)
                .Append(Window.End)
                .Max(),
            WhyFaultUnseen = new UnseenFaults(run, query).WhyOneIsUnseen(),
        };

    private Evidence OfReads(int? count) =>
        Plain with
        {
            Reads = count,
            WhyNone = count == 0 ? NoRead : null,
            WhyFaultUnseen = new UnseenFaults(run, query).WhyAllAreUnseen(),
        };

    /// <summary>Returns what a count of writes examined.</summary>
    /// <param name="hasEarlier">Whether the writes that were sent before the window count too.</param>
    private Evidence OfWrites(bool hasEarlier)
    {
        // With an audit, a component may store a write although its request failed or was a read.
        bool isIndirect =
            run.Facts.Script is not null
            || ServerMeasurement.AppliesTo(run)
            || run.Facts.Audit?.Stores.Any(store => store.IsOfSteps) == true;
        bool MayWrite(RequestKind one) =>
            isIndirect
            || (
                !one.Has(RequestTraits.OnlyReads)
                && (one.Outcome == Outcome.Succeeded || run.Facts.Audit is not null)
            );

        bool coversAll = hasEarlier || (Window.Start == SimTime.Zero && ReachesEnd());
        return Plain with
        {
            WhyNone =
                !HasWrite() ? NoWrite
                : coversAll
                || run.Count(query with { Window = new(Window.Start, Window.End) }, MayWrite).Sent > 0
                    ? null
                : NoWriteInWindow,
        };
    }

    private bool ReachesEnd() => run.Facts.Records.All(record => Window.End >= record.End);

    private bool HasFaultIn(SimTime start) =>
        run
            .Facts.Faults.SelectMany(FaultTimeline.ActivationsOf)
            .Any(one => one.Start >= start && one.Start < Window.End);

    /// <summary>Counts the requests behind a script's calls. Returns null if the query says which it means.</summary>
    private RequestCounts? CountRequests()
    {
        if (
            query.Has(MetricQuery.UnitKey)
            || query.Has("op")
            || !run.RecordsOf(query).Any(record => record.Requests.CountsRuns)
        )
        {
            return null;
        }

        RequestCounts[] counts =
        [
            .. run.RecordsOf(query)
                .Select(record => record.Requests.Count(RunEvidence.Select(record, query, ofRequests: true))),
        ];
        return new(counts.Sum(one => one.All), counts.Sum(one => one.Failed), counts.Sum(one => one.Refused));
    }

    /// <summary>Returns a reason if the run stopped while far more requests failed than before.</summary>
    private string? WhyCutShort()
    {
        double FailedIn(Window window) =>
            run.Count(query with { Window = window }) is { Sent: > 0 } tally
                ? (double)tally.Failed / tally.Sent
                : 0;

        return
            run.Facts.StoppedBecause is not null
            && run.Facts.Records is [{ End: var end }, ..]
            && Window.End >= end
            && FailedIn(new(new SimTime((end - SimTime.Zero - 1.Seconds).Nanoseconds), end))
                > Math.Clamp(2 * FailedIn(Window), 0.1, 0.5)
            ? "The run stopped during an outage. Remove the stop condition, or limit the check with 'during'."
            : null;
    }

    /// <summary>Returns null if some of the workloads' reads are not checked for staleness.</summary>
    private int? CountReads() =>
        run.WorkloadsOf(query).All(one => one.AreReadsJudged)
            ? CountReads(StalenessMeasurement.IsRead)
            : null;

    /// <summary>Counts the first reads of written keys. The history is searched only if it may have some.</summary>
    private int CountReads(Func<string, bool> isRead) =>
        run.RecordsOf(query)
            .Where(record =>
                RunEvidence
                    .Select(record, query, ofRequests: false)
                    .Where(kind => isRead(kind.Function))
                    .Count()
                    .Answered > 0
                && record.Evidence.Written.HasWrite
            )
            .SelectMany(record =>
                RunEvidence
                    .CallsOf(record, query)
                    .Where(one => isRead(one.Function) && record.Evidence.Written.IsReadBy(one))
            )
            .Take(ReadCounts.Enough)
            .Count();

    private bool HasWrite() =>
        // An application may commit during any request, and the server reports whether it saw a commit.
        ServerMeasurement.AppliesTo(run)
            ? !StartUpTraffic.IsAll(run.WorkloadsOf(query))
            : run.WorkloadsOf(query).Any(workload => workload.AcknowledgedWrites > 0)
                || (
                    run.Facts.Audit is { } audit
                    && AuditMeasurement.StoresOf(audit, query).Any(store => store.Acknowledged > 0)
                );
}
