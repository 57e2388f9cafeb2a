namespace Simulation.Scenarios.Explanations;

/// <summary>Finds the rows that another execution inserted into, or deleted from, the range of a scan.</summary>
internal sealed class Phantoms(StepLog log, WriteEvidence evidence, ScriptStep failure)
{
    /// <summary>The number of latest scans, and of latest writes, that are examined.</summary>
    private const int StepsMax = 50_000;

    /// <summary>The number of nearby steps that are compared with a step.</summary>
    private const int NeighboursMax = 64;

    private ScriptStep[] Scans => field ??= Latest(step => step.LastKey is not null);

    private ScriptStep[] Writes => field ??= Latest(step => step.IsUpdate && evidence.TookEffect(step));

    /// <summary>Returns a phantom that bears on the failing request's steps or keys, or null.</summary>
    public StepAnomaly? Find(ScriptStep[] own, HashSet<StepKey> keys) =>
        Scans is []
            ? null
            : FindChangedResult(own)
                ?? FindSkew(keys)
                ?? FindUncopiedRow(
                    own.LastOrDefault(step =>
                        step is { LastKey: not null } or { Kind: StepKind.Read, Rows: [] }
                    )
                );

    /// <summary>Returns whether a scan returned a key, or null if it did not cover the key.</summary>
    private static bool? Finds(ScriptStep scan, StepKey key) =>
        scan.Key.Component == key.Component
        && string.CompareOrdinal(scan.Key.Name, key.Name) <= 0
        && string.CompareOrdinal(key.Name, scan.LastKey) <= 0
            ? Array.BinarySearch(scan.Rows, key.Name, StringComparer.Ordinal) >= 0
            : null;

    /// <summary>Returns whether a scan shows a key as it was before a concurrent or later insert or delete.</summary>
    private static bool Misses(ScriptStep scan, ScriptStep write) =>
        write.Owner.Id != scan.Owner.Id
        && write.Span.To > scan.Span.From
        && Finds(scan, write.Key) == IsDelete(write);

    private static bool IsDelete(ScriptStep write) => write.Value == ScriptStep.Absent;

    private static string Describe(ScriptStep write) =>
        $"{write.Request} {(IsDelete(write) ? "deleted" : "inserted")} {write.Key}";

    private static StepAnomaly Create(string name, string text, params ScriptStep[] steps) =>
        new(AnomalyPattern.Phantom, steps[^1], steps, () => new(name, text));

    private ScriptStep[] Latest(Func<ScriptStep, bool> matches) =>
        [.. log.Where(step => step.Order < failure.Order && matches(step)).TakeLast(StepsMax)];

    private StepAnomaly? FindChangedResult(ScriptStep[] own)
    {
        ScriptStep[] scans = [.. own.Where(step => step.LastKey is not null).Reverse().Take(NeighboursMax)];
        return (
            from first in scans
            from write in Writes
            where Misses(first, write)
            from second in scans
            where
                second.Order > first.Order
                && write.Start <= second.End
                && Finds(second, write.Key) == !IsDelete(write)
            select Create(
                "Phantom read",
                $"{first.Request} scanned a range twice, and {Describe(write)} between the scans.",
                first,
                write,
                second
            )
        ).FirstOrDefault();
    }

    /// <summary>Finds two executions that each changed a range which the other had scanned.</summary>
    private StepAnomaly? FindSkew(HashSet<StepKey> keys)
    {
        ILookup<long, ScriptStep> scansByExecution = Scans.ToLookup(scan => scan.Owner.Id);
        ScriptStep[] writes = Array.FindAll(Writes, write => scansByExecution.Contains(write.Owner.Id));
        IEnumerable<ScriptStep> ScansBehind(ScriptStep write, ScriptStep missed) =>
            scansByExecution[write.Owner.Id]
                .TakeWhile(scan => scan.Order < write.Order)
                .Where(scan => Misses(scan, missed));
        return (
            from index in Enumerable.Range(0, writes.Length)
            let write = writes[index]
            from other in writes[Math.Max(0, index - NeighboursMax)..index]
            where
                other.Owner.Id != write.Owner.Id
                && other.Key != write.Key
                && (keys.Contains(write.Key) || keys.Contains(other.Key))
            from scan in ScansBehind(write, other)
            from theirs in ScansBehind(other, write)
            select Create(
                "Phantom write skew",
                $"{Describe(other)} and {Describe(write)}, each after a scan that missed the other's change.",
                theirs,
                other,
                write,
                scan
            )
        ).LastOrDefault();
    }

    /// <summary>Finds a row that a store lacks, because the scan that filled the store did not return it.</summary>
    private StepAnomaly? FindUncopiedRow(ScriptStep? read)
    {
        if (read is null)
        {
            return null;
        }

        ScriptStep[] copies = Array.FindAll(Writes, write => write.Key.Component == read.Key.Component);
        HashSet<long> copiers = [.. copies.Select(write => write.Owner.Id)];
        HashSet<StepKey> copied = [.. copies.Select(write => write.Key)];
        IEnumerable<ScriptStep> lacking =
            from write in Writes.GroupBy(one => one.Key, (_, same) => same.Last())
            let key = read.Key with
            {
                Name = write.Key.Name,
            }
            where
                !IsDelete(write)
                && !copied.Contains(key)
                && (
                    read.Kind == StepKind.Scan
                        ? Finds(read, key) == false
                        : read.Key == key && read.Seen == ScriptStep.Absent
                )
            select write;
        return (
            from write in lacking.Take(NeighboursMax)
            let scan = Array.FindLast(Scans, one =>
                copiers.Contains(one.Owner.Id) && Finds(one, write.Key) is not null
            )
            where scan is not null && Finds(scan, write.Key) == false
            let isLate = Misses(scan, write)
            select Create(
                isLate ? "Phantom row" : "Missed row",
                Describe(write)
                    + (
                        isLate
                            ? $" too late for the scan of {scan.Request}"
                            : $", but a later scan of {scan.Request} did not return it"
                    )
                    + $", and no call copied it to {read.Key.Component}.",
                write,
                read,
                scan
            )
        ).FirstOrDefault();
    }
}
