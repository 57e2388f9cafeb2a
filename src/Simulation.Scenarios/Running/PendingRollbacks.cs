using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Running;

/// <summary>
/// Counts the writes that a former primary did not roll back during the run because it was still isolated, never
/// returned, or returned with an empty disk.
/// </summary>
internal static class PendingRollbacks
{
    /// <summary>Adds these writes to the ground truth of a workload's primary-backup store.</summary>
    public static void Complete(WorkloadRecord record)
    {
        if (record.Truth is not { PrimaryBackupCopies: > 0 } truth)
        {
            return;
        }

        WriteFates fates = record.FatesIn(truth);
        foreach (Operation operation in record.History.Lend())
        {
            fates.Add(operation);
        }

        var store = new ReplicatedData(truth, record.Replicas, record.Outages);
        Complete(store, [.. fates.Lost.Select(write => write.Index)], record.End);
    }

    /// <summary>Adds these writes to a store's ground truth, if it is a primary-backup store.</summary>
    /// <param name="data">The store.</param>
    /// <param name="lost">The numbers of the acknowledged writes that it lost.</param>
    /// <param name="end">The end of the load.</param>
    public static void Complete(ReplicatedData data, HashSet<int> lost, SimTime end)
    {
        if (data.Truth.PrimaryBackupCopies > 0)
        {
            data.Truth.CompleteRollbacks(
                new SimTime(end.Nanoseconds - 1),
                lost.Count == 0 ? [] : UnreplicatedWrites(data, lost)
            );
        }
    }

    /// <summary>Returns the lost writes that would have survived if they had reached another replica.</summary>
    private static IEnumerable<int> UnreplicatedWrites(ReplicatedData data, HashSet<int> lost)
    {
        GroundTruth store = data.Truth;
        return store
            .Log.Between(0, store.Log.Count)
            .Where(change => lost.Contains(change.Write))
            .GroupBy(change => (change.Write, Key: store.HasIndependentShards ? change.Key : null))
            .Where(copies => copies.DistinctBy(copy => copy.Replica).Count() < store.PrimaryBackupCopies)
            .Where(copies =>
                (store.HomesOf?.Invoke(copies.First().Key) ?? data.Replicas)
                    .Except(copies.Select(copy => copy.Replica))
                    .Any(standby => Outlived(standby, copies.First(), data))
            )
            .Select(copies => copies.Key.Write);
    }

    /// <summary>
    /// Returns whether a standby kept its data, or at least took over from the primary that accepted a write.
    /// </summary>
    private static bool Outlived(int standby, Applied accepted, ReplicatedData data)
    {
        GroundTruth store = data.Truth;
        SimTime? DestroyedAt(int node) =>
            data
                .Outages.FirstOrDefault(outage =>
                    outage.Node == node
                    && outage.DestroysData
                    && (outage.IsPermanent || outage.Start >= accepted.Time)
                )
                ?.Start;

        if (DestroyedAt(standby) is not { } until)
        {
            return true;
        }

        SimTime since = DestroyedAt(accepted.Replica) ?? accepted.Time;
        return since < until
            && store
                .Log.Between(store.Log.CountUntil(since), store.Log.CountUntil(until))
                .Any(change => change.Replica == standby && change.IsAcceptance);
    }
}
