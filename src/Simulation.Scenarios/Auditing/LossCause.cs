using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Auditing;

/// <summary>Explains why a store lost writes.</summary>
internal static class LossCause
{
    /// <summary>Returns a sentence on the first destroyed write, or null if the cause is unknown.</summary>
    /// <param name="first">The first appearance of a lost write, or null if no replica showed any of them.</param>
    /// <param name="dropCause">The setting that made the store drop messages, or null.</param>
    /// <param name="scan">The fates of the store's writes.</param>
    /// <param name="outages">The outages of all nodes, ordered by their start.</param>
    public static string? Describe(
        FlowNode store,
        Applied? first,
        string? dropCause,
        StoreScan scan,
        IReadOnlyList<NodeOutage> outages
    )
    {
        if (first is { } shown ? scan.FateOf(shown.Write) == WriteFate.Misordered : scan.HasMisorderedWrites)
        {
            return "A write that had finished earlier had a later timestamp and destroyed the value, as happens "
                + "with clock skew.";
        }

        if (first is not { } accepted)
        {
            return dropCause is not null ? $"The broker discarded the messages ({dropCause})."
                : store.LostBuffer is ({ } buffer, { } outage) ? DescribeBuffer(buffer, outage, scan)
                : "No replica ever stored the data.";
        }

        NodeOutage[] later = [.. outages.Where(outage => outage.Start >= accepted.Time)];
        NodeOutage?[] fatal =
        [
            .. (store.Truth.HomesOf?.Invoke(accepted.Key) ?? store.Replicas).Select(replica =>
                Array.Find(later, outage => outage.Node == replica && outage.DestroysData)
            ),
        ];
        if (!fatal.Contains(null) && fatal.MaxBy(outage => outage!.Start) is { } last)
        {
            return $"Every replica was destroyed {When(last)}.";
        }

        string node = NameOf(store, accepted.Replica);
        if (store.Truth.PrimaryBackupCopies > 1 && FindSuccessor(store.Truth, accepted) is { } next)
        {
            return $"Replication from {node} had not reached {NameOf(store, next.Replica)}, which had been "
                + $"chosen as primary by {WriteAudit.Rounded(next.Time)}.";
        }

        NodeOutage? crash = Array.Find(later, outage => outage.Node == accepted.Replica);
        if (
            FindOverwrite(store, accepted, scan.Survives) is { } winner
            && (crash is null || winner.Time < crash.Start)
        )
        {
            return $"A concurrent write to key {winner.Key} overwrote the value on {node} at "
                + $"{WriteAudit.Rounded(winner.Time)}.";
        }

        return crash is null ? null : $"The data was not yet durable when {node} was stopped {When(crash)}.";
    }

    /// <summary>
    /// Returns the first surviving write that took a lost write's place on its replica, or null. It cannot be based
    /// on the lost write, which would then count as superseded. Only a store that records no conflicts needs this.
    /// </summary>
    private static Applied? FindOverwrite(FlowNode store, Applied lost, Func<int, bool> survives) =>
        store.Deployed.IsDataStore && store.Truth is { PrimaryBackupCopies: 0, ClassifiesLosses: false }
            ? store
                .Truth.Log.Between(store.Truth.Log.CountUntil(lost.Time), store.Truth.Log.Count)
                .Where(change =>
                    change.Replica == lost.Replica && change.Key == lost.Key && survives(change.Write)
                )
                .Cast<Applied?>()
                .FirstOrDefault()
            : null;

    private static string DescribeBuffer(WriteBuffer buffer, NodeOutage outage, StoreScan scan)
    {
        int stored = buffer.Writes.Keys.Count(scan.Survives);
        return $"The write-behind buffer of {buffer.Component} had the only copy when it was stopped {When(outage)}."
            + (
                stored == 0
                    ? ""
                    : $" Of its {buffer.Writes.Count:N0} unconfirmed writes, {stored:N0} still reached the store."
            );
    }

    private static string When(NodeOutage outage) =>
        (outage.Fault is { } fault ? $"by fault '{fault}' " : "") + $"at {WriteAudit.Rounded(outage.Start)}";

    private static Applied? FindSuccessor(GroundTruth truth, Applied accepted)
    {
        IReadOnlyList<int>? group = truth.HomesOf?.Invoke(accepted.Key);
        return truth
            .Log.Between(truth.Log.CountUntil(accepted.Time), truth.Log.Count)
            .Where(change =>
                change.IsAcceptance
                && change.Replica != accepted.Replica
                && (group is null || truth.HomesOf!(change.Key).SequenceEqual(group))
            )
            .Cast<Applied?>()
            .FirstOrDefault();
    }

    private static string NameOf(FlowNode store, int replica) =>
        store.Deployed.Holders.FirstOrDefault(holder => holder.Node.Index == replica)?.Node.Name
        ?? "a replica";
}
