using System.Globalization;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Recovery;
using Simulation.Results.Running;

namespace Simulation.Measurement.Facts;

/// <summary>The result of following every client write through the components of a run.</summary>
internal sealed class WriteAudit
{
    /// <summary>The components that the writes can reach and that store or process them, in flow order.</summary>
    public required IReadOnlyList<AuditedStore> Stores { get; init; }

    /// <summary>The anomalies. Those of one history are in the order of their client operations.</summary>
    public required IReadOnlyList<WriteFinding> Findings { get; init; }

    /// <summary>The number of writes that were acknowledged to each workload's clients.</summary>
    public required IReadOnlyDictionary<string, int> AcknowledgedByWorkload { get; init; }

    /// <summary>Tests whether a workload's message expired or was dead-lettered, given the operation's index.</summary>
    public required Func<string, int, bool> HasExpired { get; init; }

    /// <summary>Returns the component that dead-lettered a workload's operation, given its index, or null.</summary>
    public required Func<string, int, string?> DeadLetteredBy { get; init; }

    /// <summary>
    /// Returns a store's ground truth with the operation indexes of a workload's history as write numbers. The last
    /// argument leaves out the writes that a failover rolled back.
    /// </summary>
    public required Func<string, GroundTruth, bool, GroundTruth> Renumber { get; init; }

    /// <summary>Describes the write behind a finding if a script made it, and otherwise returns null.</summary>
    public Func<WriteFinding, string?> DescribeScriptWrite { get; set; } = _ => null;

    /// <summary>Returns the component with a name, or null if it is not audited.</summary>
    public AuditedStore? Find(string component) => Stores.FirstOrDefault(store => store.Name == component);

    /// <summary>Returns why the findings for a workload may be incomplete, or null if they are complete.</summary>
    public string? WhyIncomplete(string workload, IReadOnlyList<string>? except = null) =>
        Stores
            .Where(store =>
                store.Workloads.Contains(workload)
                && except?.Contains(store.Name, StringComparer.Ordinal) != true
            )
            .Select(store => store.UnknownBecause)
            .Concat(Stores.Select(store => store.WhyClassWritesMayBeLost))
            .FirstOrDefault(reason => reason is not null);

    /// <summary>Returns one finding for each of a workload's writes that any component lost.</summary>
    public IEnumerable<WriteFinding> LossesOf(string workload) =>
        OnePerOrigin(Findings.Where(one => one.Kind == WriteAnomaly.Lost && one.Workload == workload));

    /// <summary>
    /// Returns one finding for each client operation, given findings in the order of the audit. A write that was both
    /// overwritten and destroyed counts as destroyed.
    /// </summary>
    public static IEnumerable<WriteFinding> OnePerOrigin(IEnumerable<WriteFinding> findings)
    {
        WriteFinding? worst = null;
        foreach (WriteFinding finding in findings)
        {
            if (
                worst is not null
                && (worst.OriginIndex != finding.OriginIndex || worst.Workload != finding.Workload)
            )
            {
                yield return worst;
                worst = null;
            }

            worst = worst is null or { IsOverwritten: true } ? finding : worst;
        }

        if (worst is not null)
        {
            yield return worst;
        }
    }

    /// <summary>Returns the rows of the Writes table, or none if nothing was written.</summary>
    public IReadOnlyList<WritesOutcome> ToOutcomes()
    {
        IEnumerable<WriteFinding> FindingsOf(AuditedStore store) =>
            Findings.Where(finding => finding.Component == store.Name);
        bool IsInUse(AuditedStore store) =>
            store
                is { IsOfSteps: false }
                    and not {
                        Acknowledged: 0,
                        HasUpstream: false,
                        HasDownstream: false,
                        UnknownBecause: null
                    }
            || FindingsOf(store).Any();
        return Stores.All(store => store.Acknowledged == 0)
            ? []
            : [.. Stores.Where(IsInUse).Select(store => ToOutcome(store, FindingsOf(store)))];
    }

    /// <summary>Describes findings of one kind. There must be at least one.</summary>
    public WriteExplanation Explain(IEnumerable<WriteFinding> findings)
    {
        IEnumerable<string> parts = FindingLog
            .Group(findings, finding =>
                (finding.Kind, finding.Component, finding.Other, finding.ExpiryCause, finding.IsOverwritten)
            )
            .Values.Select(same => Describe([.. OnePerOrigin(same)]));
        WriteFinding first = findings.First();
        return new WriteExplanation(
            first.Kind.ToString().ToLowerInvariant(),
            string.Join(' ', parts),
            first.Origin.Completed ?? first.Origin.Invoked
        );
    }

    /// <summary>
    /// Returns a sentence for each component that lost writes of a workload after passing them on. Those writes
    /// count in <c>lost_writes</c>, but do not violate a delivery guarantee.
    /// </summary>
    public IEnumerable<string> DescribeDeliveredLosses(string workload) =>
        from finding in Findings
        where finding.WasPassedOn && finding.Workload == workload
        group finding by finding.Component into same
        let count = OnePerOrigin(same).Count()
        select count == 1
            ? $"1 other write was delivered before it was lost in {same.Key}."
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{count:N0} other writes were delivered before they were lost in {same.Key}."
            );

    /// <summary>Rounds a time down to whole milliseconds, for messages.</summary>
    public static SimTime Rounded(SimTime time) =>
        new(time.Nanoseconds - time.Nanoseconds % 1.Milliseconds.Nanoseconds);

    private WritesOutcome ToOutcome(AuditedStore store, IEnumerable<WriteFinding> findings)
    {
        OrderedDictionary<WriteAnomaly, FindingLog> byKind = FindingLog.Group(findings, finding =>
            finding.Kind
        );
        int? Count(WriteAnomaly kind, bool applies) =>
            byKind.TryGetValue(kind, out FindingLog? same) ? OnePerOrigin(same).Count()
            : applies ? 0
            : null;
        int lost = Count(WriteAnomaly.Lost, applies: false) ?? 0;
        int overwritten =
            lost == 0 ? 0 : OnePerOrigin(byKind[WriteAnomaly.Lost]).Count(one => one.IsOverwritten);
        return new WritesOutcome
        {
            Component = store.Name,
            Acknowledged = store.Acknowledged,
            Lost = lost,
            LossSplit = store.Truth.ClassifiesLosses ? new LossSplit(lost - overwritten, overwritten) : null,
            IsOfSteps = store.IsOfSteps,
            Duplicates = Count(WriteAnomaly.Duplicated, applies: false) ?? 0,
            Orphaned = Count(WriteAnomaly.Orphaned, store.HasUpstream),
            Missed = Count(WriteAnomaly.Missed, store.HasDownstream),
            Pending = Count(WriteAnomaly.Pending, store.HasDownstream),
            DeadLettered = store.DeadLettered,
            UnknownBecause = store.UnknownBecause,
            Explanations = [.. byKind.OrderBy(same => same.Key).Select(same => Explain(same.Value))],
        };
    }

    private string Describe(FindingLog same)
    {
        (WriteAnomaly kind, string component, _, _, _) = same[0];
        string other = same[0].Other;
        SimTime first = Rounded(same.Min(finding => finding.Origin.Invoked));
        SimTime last = Rounded(same.Max(finding => finding.Origin.Invoked));
        string count = same.Count.ToString("N0", CultureInfo.InvariantCulture);
        string example = DescribeScriptWrite(same[0])
            ?? $"{DescribeOperation(same[0].Origin)}, workload {same[0].Workload}";
        string writes =
            (same.Count == 1 ? "write" : "writes")
            + (first == last ? $" sent at {first}" : $" sent from {first} to {last}")
            + (same.Count == 1 ? $" ({example})" : $" (first: {example})");
        string? skipCause = Find(component)?.SkipCauses.GetValueOrDefault(other);
        string expiry = same[0].ExpiryCause is { } setting
            ? $"The messages expired ({setting}) without being processed. "
            : "";
        string were = same.Count == 1 ? "was" : "were";
        return kind switch
        {
            WriteAnomaly.Lost when same[0].IsOverwritten =>
                $"{count} acknowledged {writes} {were} lost in {component}. A concurrent write to the same key "
                    + "overwrote each value, because no client merges conflicting versions.",
            WriteAnomaly.Missed when same[0].IsOfStep =>
                $"{count} {writes} never took effect in {other}. A write step of {component} failed, but the "
                    + "request succeeded.",
            WriteAnomaly.Lost =>
                $"{count} acknowledged {writes} {were} lost in {component}. {Find(component)?.LossCause}".TrimEnd(),
            WriteAnomaly.Duplicated => $"{count} {writes} took effect more than once in {component}.",
            WriteAnomaly.Orphaned =>
                $"{count} {writes} took effect in {component} but {were} lost or never committed in {other}.",
            WriteAnomaly.Missed =>
                $"{count} {writes} reached {component} but will never reach {other}. {expiry}{skipCause}".TrimEnd(),
            _ => $"{count} {writes} reached {component} but had not reached {other} when the run ended.",
        };
    }

    private static string DescribeOperation(Operation write) =>
        write switch
        {
            { OnlyReads: true } => $"request {write.Index}",
            { Function: Functions.Send or Functions.Enqueue } => $"message {write.Argument}",
            { Function: Functions.Transaction } => $"transaction {write.Argument}",
            { Function: Functions.Delete } => $"delete of key {write.Key}",
            { Function: Functions.Write } => $"key {write.Key}, value {write.Argument}",
            { Function: Functions.Cas, Argument.Items: [_, Value written] } =>
                $"key {write.Key}, value {written}",
            _ => $"{write.Function} {write.Argument} on key {write.Key}",
        };
}

/// <summary>A component that stores writes, or applies their final effect.</summary>
internal sealed record AuditedStore
{
    public required string Name { get; init; }

    /// <summary>The number of client operations whose writes it acknowledged.</summary>
    public required int Acknowledged { get; init; }

    /// <summary>The number of client operations whose messages it dead-lettered.</summary>
    public int DeadLettered { get; init; }

    /// <summary>The workloads whose writes can reach it.</summary>
    public required IReadOnlyList<string> Workloads { get; init; }

    /// <summary>The ground truth of its data.</summary>
    public required GroundTruth Truth { get; init; }

    /// <summary>Whether it is a store, database or cache, as opposed to a broker or a consumer.</summary>
    public bool IsDataStore { get; init; }

    /// <summary>Whether it receives writes that another component has stored.</summary>
    public bool HasUpstream { get; init; }

    /// <summary>Whether it is a service that is audited only for its write steps.</summary>
    public bool IsOfSteps { get; init; }

    /// <summary>Whether its writes must be passed on to another component.</summary>
    public bool HasDownstream { get; init; }

    /// <summary>The numbers of the acknowledged writes that it showed and lost.</summary>
    public IReadOnlySet<int> LostNumbers { get; init; } = new HashSet<int>();

    /// <summary>A sentence that explains the first destroyed write, or null if it is absent or unknown.</summary>
    public string? LossCause { get; init; }

    /// <summary>Sentences that explain why writes were not passed on, by the component that they missed.</summary>
    public required IReadOnlyDictionary<string, string?> SkipCauses { get; init; }

    /// <summary>Why its findings may be incomplete, or null if they are complete.</summary>
    public string? UnknownBecause { get; init; }

    /// <summary>Why it may have lost a write of a class, or null. Any workload may have caused that write.</summary>
    public string? WhyClassWritesMayBeLost { get; init; }
}
