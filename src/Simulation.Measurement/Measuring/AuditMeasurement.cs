using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Recovery;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures the anomalies that the write audit found.</summary>
internal static class AuditMeasurement
{
    /// <summary>The filter key that selects one component of the audit.</summary>
    public const string ComponentKey = "component";

    /// <summary>Returns the component that a query selects, or null if it covers the whole path.</summary>
    public static string? ComponentOf(MetricQuery question) =>
        question.Filters.FirstOrDefault(filter => filter.Key == ComponentKey).Value;

    /// <summary>Returns whether an expectation can be evaluated only with the audit.</summary>
    public static bool IsNeededBy(Expectation expectation) =>
        expectation is Expectation.Compare compare
        && (IsNeededBy(compare.Metric) || (compare.Divisor is { } divisor && IsNeededBy(divisor)));

    /// <summary>Counts the client operations that have an anomaly. Returns null if no write was acknowledged.</summary>
    public static MetricReading? Count(
        RunEvidence run,
        MetricQuery question,
        WriteAnomaly kind,
        LossKind? loss = null
    )
    {
        if (WhyUnavailable(run.Facts, question) is { } missing)
        {
            return new MetricReading.Untold(missing);
        }

        AuditedStore[] stores = [.. StoresOf(run.Facts.Audit!, question)];
        var count = new MetricReading.Total(
            WriteAudit.OnePerOrigin(Select(run, question, kind, loss)).Count()
        );
        return count.Value == 0 && Array.TrueForAll(stores, store => store.Acknowledged == 0) ? null
            : stores.Select(store => store.UnknownBecause).OfType<string>().FirstOrDefault() is { } reason
                ? new MetricReading.AtLeast(count, reason)
            : count;
    }

    /// <summary>Counts the missed writes. The count is a lower bound while writes are pending.</summary>
    public static MetricReading? CountMissed(RunEvidence run, MetricQuery question)
    {
        MetricReading? missed = Count(run, question, WriteAnomaly.Missed);
        return
            missed is MetricReading.Total total
            && (
                FindExample(run, question, WriteAnomaly.Pending)?.Description
                ?? DescribeEarlierMisses(run, question)
                ?? run.Facts.Script?.WhyWritesMayBeMissed
            )
                is { } reason
            ? new MetricReading.AtLeast(total, reason)
            : missed;
    }

    /// <summary>Returns why the audit cannot answer a query, or null if it can.</summary>
    public static string? WhyUnavailable(RunFacts facts, MetricQuery question) =>
        facts.Audit is not { } audit ? UnknownReasons.ReplicasNotRecorded
        : ComponentOf(question) is { } name && audit.Find(name) is null
            ? $"Component {name} stored no client writes. The audited components are: "
                + $"{string.Join(", ", audit.Stores.Select(store => store.Name).DefaultIfEmpty("none"))}."
        : null;

    /// <summary>Returns the components that a query covers.</summary>
    public static IEnumerable<AuditedStore> StoresOf(WriteAudit audit, MetricQuery question) =>
        audit.Stores.Where(store =>
            (
                store.IsOfSteps
                    ? ComponentOf(question) == store.Name
                    : question.Matches(ComponentKey, store.Name)
            ) && store.Workloads.Any(workload => question.Matches("workload", workload))
        );

    /// <summary>Explains the anomalies that a query counts. Returns null if there are none.</summary>
    public static FailureExample? FindExample(
        RunEvidence run,
        MetricQuery question,
        WriteAnomaly kind,
        LossKind? loss = null
    ) =>
        Select(run, question, kind, loss) is var findings
        && findings.Any()
        && run.Facts.Audit!.Explain(findings) is WriteExplanation explanation
            ? new FailureExample(explanation.Because, explanation.At) { WriteAnomaly = explanation }
            : null;

    /// <summary>Describes the missed writes that were sent between a window's fault and the previous one.</summary>
    private static string? DescribeEarlierMisses(RunEvidence run, MetricQuery question)
    {
        SimTime start = question.Window.Start;
        SimTime since = run.Facts.Faults.Where(fault => fault.End <= start && fault.Start < start)
            .Max(fault => fault.End)
            ?? SimTime.Zero;
        return
            question.Window.Fault is { } id
            && FindExample(run, question with { Window = new(since, start) }, WriteAnomaly.Missed)
                is { } earlier
            ? $"'{id}' may have dropped writes that were sent before it. {earlier.Description}"
            : null;
    }

    private static bool IsNeededBy(MetricCall call) =>
        call.Metric is "duplicates" or "missed_writes" or "orphaned_writes"
        || (
            MetricCatalog.Find(call.Metric) is { } metric
            && metric != TwoPrimaries.Metric
            && call.Filters.Any(filter => filter.Key == ComponentKey)
        );

    private static IEnumerable<WriteFinding> Select(
        RunEvidence run,
        MetricQuery question,
        WriteAnomaly kind,
        LossKind? loss
    ) =>
        loss is null
            ? Select(run, question, kind)
            : WriteAudit
                .OnePerOrigin(Select(run, question, kind))
                .Where(finding => finding.IsOverwritten == (loss == LossKind.Overwritten));

    /// <summary>
    /// Returns the findings for the operations sent in the window. A write is also lost in the window in which a
    /// fault destroyed it.
    /// </summary>
    private static IEnumerable<WriteFinding> Select(RunEvidence run, MetricQuery question, WriteAnomaly kind)
    {
        HashSet<(string, int)> earlier =
        [
            .. from workload in kind == WriteAnomaly.Lost ? run.WorkloadsOf(question) : []
            from write in run.Recoveries.EarlierWritesLostIn(question.Window, workload.Name)
            select (workload.Name, write.Index),
        ];
        bool isEndToEnd = kind == WriteAnomaly.Duplicated && ComponentOf(question) is null;
        return (run.Facts.Audit?.Findings ?? []).Where(finding =>
            finding.Kind == kind
            && (finding.AffectsDelivery || !isEndToEnd)
            && question.Matches("workload", finding.Workload)
            && question.Matches(ComponentKey, finding.Component)
            && (
                (
                    finding.Origin.Invoked >= question.Window.Start
                    && finding.Origin.Invoked < question.Window.End
                ) || earlier.Contains((finding.Workload, finding.OriginIndex))
            )
        );
    }
}
