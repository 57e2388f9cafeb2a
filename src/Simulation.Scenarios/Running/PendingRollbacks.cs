using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Facts;

namespace Simulation.Scenarios.Running;

/// <summary>
/// Counts the writes that a former primary did not roll back during the run because it was still isolated, never
/// returned, or returned with an empty disk.
/// </summary>
internal static class PendingRollbacks
{
    /// <summary>Adds these writes to the ground truth of each primary-backup store.</summary>
    public static void Complete(IReadOnlyList<WorkloadRecord> records)
    {
        foreach (WorkloadRecord record in records)
        {
            foreach (GroundTruth? store in new[] { record.Truth, record.Origin })
            {
                if (store is { PrimaryBackupCopies: > 0 })
                {
                    store.CompleteRollbacks(
                        new SimTime(record.End.Nanoseconds - 1),
                        Unreplicated(record, store)
                    );
                }
            }
        }
    }

    /// <summary>Returns the lost writes that had reached some replicas, but not all.</summary>
    private static IEnumerable<int> Unreplicated(WorkloadRecord record, GroundTruth store)
    {
        WriteFates fates = record.FatesIn(store);
        foreach (Operation operation in record.History.Lend())
        {
            fates.Add(operation);
        }

        HashSet<int> lost = [.. fates.Lost.Select(write => write.Index)];
        return store
            .Log.Between(0, lost.Count == 0 ? 0 : store.Log.Count)
            .Where(change => lost.Contains(change.Write))
            .Select(change => (change.Write, change.Replica))
            .Distinct()
            .CountBy(copy => copy.Write)
            .Where(copies => copies.Value < store.PrimaryBackupCopies)
            .Select(copies => copies.Key);
    }
}
