using Simulation.Checkers.Sessions;
using Simulation.Checkers.Specials.Logs;
using Simulation.Histories;

namespace Simulation.Checkers.Specials;

/// <summary>An anomaly in a log or in the processing of its records.</summary>
/// <param name="Name">The anomaly's name, as in <see cref="NamedAnomaly"/>.</param>
/// <param name="Count">The number of occurrences.</param>
/// <param name="Because">An explanation of the first occurrence.</param>
/// <param name="Operations">The operations that demonstrate the first occurrence, in invocation
/// order.</param>
internal sealed record LogAnomaly(
    string Name,
    int Count,
    string Because,
    IReadOnlyList<Operation> Operations
);

/// <summary>
/// Checks that all consumers see each partition as the same log, which contains every acknowledged record
/// once and in its producer's order.
/// </summary>
/// <remarks>
/// Based on Jepsen's Kafka workload. An offset holds the first record polled there or, if it was never
/// polled, the first record acknowledged there. Gaps between offsets are allowed, because transaction markers
/// occupy offsets and compaction removes records.
/// </remarks>
internal static class LogCheck
{
    /// <summary>Returns a verdict for each requested model, in linear time per consumer group.</summary>
    internal static IReadOnlyList<Verdict> Check(Inquiry inquiry)
    {
        IReadOnlyList<LogAnalysis> analyses = LogAnalysis.Of(inquiry.History);
        if (analyses[0].Problem is { } problem)
        {
            return UniformVerdict.Undecided(inquiry, problem);
        }

        return
        [
            .. inquiry.Models.Select(model =>
            {
                Verdict[] found =
                [
                    .. analyses.Select(analysis => CheckModel(inquiry.History, model, analysis)),
                ];
                return Array.Find(found, verdict => verdict is Verdict.Violated)
                    ?? Array.Find(found, verdict => verdict is Verdict.Undecided)
                    ?? new Verdict.Holds();
            }),
        ];
    }

    private static Verdict CheckModel(History history, string model, LogAnalysis analysis)
    {
        LogGuarantee guarantee = LogGuarantee.Of(model, analysis.HasEffects);
        if (analysis.IsQueue && !guarantee.AppliesToProcessing)
        {
            return new Verdict.Undecided("use the total-queue model to check delivery from a queue");
        }

        foreach (LogAnomalyKind fault in guarantee.Forbidden)
        {
            if (analysis.Findings[fault] > 0)
            {
                LogAnomaly found = Describe(history, analysis.Findings, fault);
                return new Verdict.Violated(found.Name, found.Because, found.Operations);
            }
        }

        return guarantee.MissingEvidence(analysis.Counts) is { } reason
            ? new Verdict.Undecided(reason)
            : new Verdict.Holds();
    }

    internal static LogAnomaly Describe(History history, LogFindings findings, LogAnomalyKind fault)
    {
        Operation[] operations = [.. findings.EvidenceOf(fault).Select(index => history.Operations[index])];
        LogLocation spot = findings.LocationOf(fault);
        IEnumerable<string> descriptions = operations.Select(one =>
            OperationFormatter.Describe(spot.TrimPoll(one), history.HasTimes)
        );
        return new LogAnomaly(
            LogAnomalyFormatter.NameOf(fault),
            findings[fault],
            LogAnomalyFormatter.FormatHeadline(fault, findings[fault])
                + $"{LogAnomalyFormatter.DescribeLocation(fault, spot)}: "
                + string.Join("; ", descriptions),
            operations
        );
    }
}
