using Simulation.Histories;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>
/// Combines the verdict on a history with the write audit, which sees the whole path. A delivery guarantee holds
/// only if every verdict that applies does.
/// </summary>
internal static class DeliveryVerdicts
{
    private const string ExactlyOnce = "exactly-once";
    private const string AtLeastOnce = "at-least-once";
    private const string AtMostOnce = "at-most-once";
    private const string SagaAtomic = "saga-atomic";

    /// <summary>Returns whether the audit decides a model.</summary>
    public static bool IsDeliveryModel(string model) => model is ExactlyOnce or AtLeastOnce or AtMostOnce;

    /// <summary>Returns the verdict on a model, given the verdict on the history alone.</summary>
    public static ModelOutcome Combine(ModelOutcome ofHistory, WorkloadRecord record)
    {
        if (record.Audit is not { } audit || ofHistory.Judgement == Judgement.Failed)
        {
            return ofHistory;
        }

        IEnumerable<WriteFinding> findings = audit.Findings.Where(one =>
            one.AffectsDelivery && one.Workload == ofHistory.Workload
        );
        if (ofHistory.Model == SagaAtomic)
        {
            return Pending(ofHistory, audit, findings) ?? ofHistory;
        }

        if (!IsDeliveryModel(ofHistory.Model))
        {
            return ofHistory;
        }

        ModelOutcome ofAudit = Violation(ofHistory, audit, findings)
            ?? Unknown(ofHistory, WhyUndecided(audit, ofHistory.Workload))
            ?? Pending(ofHistory, audit, findings)
            ?? ofHistory with
            {
                Judgement = Judgement.Held,
                Because = "",
            };
        return ofAudit.Judgement == Judgement.Held && IsOfMessages(record.History) ? ofHistory : ofAudit;
    }

    /// <summary>
    /// Returns a history in which the sends that were compacted, expired or dead-lettered are indeterminate, so that
    /// the audit alone decides whether they were delivered. Returns null if there are none.
    /// </summary>
    public static History? WithoutExpiredSends(WorkloadRecord record)
    {
        bool HasExpired(Operation send) =>
            send is { Function: Functions.Send or Functions.Enqueue, Outcome: Outcome.Succeeded }
            && record.Audit!.HasExpired(record.History.Name, send.Index);
        return record.Audit is not null && record.Whole.Lend().Any(HasExpired)
            ? record.Whole with
            {
                Operations = record
                    .Whole.Operations.Select(one =>
                        HasExpired(one) ? one with { Outcome = Outcome.Lost, Result = Value.Nil } : one
                    )
                    .ToArray(),
            }
            : null;
    }

    /// <summary>Returns whether the history checkers can decide a delivery guarantee for a workload.</summary>
    private static bool IsOfMessages(History history) =>
        history.Has(Functions.Send) || history.Has(Functions.Enqueue);

    private static ModelOutcome? Violation(
        ModelOutcome asked,
        WriteAudit audit,
        IEnumerable<WriteFinding> findings
    )
    {
        FindingLog violations =
        [
            .. findings.Where(finding =>
                finding.Kind == WriteAnomaly.Duplicated
                    ? asked.Model != AtLeastOnce
                    : finding.Kind != WriteAnomaly.Pending && asked.Model != AtMostOnce
            ),
        ];
        if (violations is not [WriteFinding first, ..])
        {
            return null;
        }

        (WriteAnomaly Kind, WriteExplanation Explanation)[] anomalies =
        [
            .. violations.GroupBy(one => one.Kind, (kind, same) => (kind, audit.Explain([.. same]))),
        ];
        IEnumerable<string> sentences = anomalies.SelectMany(one =>
            (one.Kind == WriteAnomaly.Lost ? audit.DescribeDeliveredLosses(asked.Workload) : []).Prepend(
                one.Explanation.Because
            )
        );
        return asked with
        {
            Judgement = Judgement.Failed,
            Anomaly = first.Kind switch
            {
                WriteAnomaly.Duplicated => "twice",
                WriteAnomaly.Missed when first is { ExpiryCause: null, IsOfStep: false } =>
                    "lost-after-commit",
                _ => "lost",
            },
            Because =
                (
                    first.Kind == WriteAnomaly.Lost
                        ? "Not every write is in effect at the end of its path. "
                        : ""
                ) + string.Join(' ', sentences),
            Operations = [first.Origin],
            WriteAnomalies = [.. anomalies.Select(one => one.Explanation)],
        };
    }

    private static string? WhyUndecided(WriteAudit audit, string workload) =>
        !audit.Stores.Any(store => store.Workloads.Contains(workload))
            ? "No component stored the writes, so there is nothing to check."
        : audit.AcknowledgedByWorkload.GetValueOrDefault(workload) == 0
            ? "No write was acknowledged, so there is nothing to check."
        : audit.WhyIncomplete(workload);

    private static ModelOutcome? Pending(
        ModelOutcome asked,
        WriteAudit audit,
        IEnumerable<WriteFinding> findings
    ) =>
        findings.Where(finding => finding.Kind == WriteAnomaly.Pending) is var pending
        && pending.Any()
        && audit.Explain(pending) is var anomaly
            ? Unknown(asked with { WriteAnomalies = [anomaly] }, anomaly.Because)
            : null;

    private static ModelOutcome? Unknown(ModelOutcome asked, string? reason) =>
        reason is null ? null : asked with { Judgement = Judgement.Unknown, Because = reason };
}
