using Simulation.Histories;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>
/// Finds the deleted values that a read returned, or that a replica holds at the end, after the store had forgotten
/// the delete. While a replica still has the tombstone, such a value is only stale.
/// </summary>
internal sealed class ResurrectedKeys
{
    private readonly WorkloadRecord _record;
    private readonly ShardRecord _shard;
    private readonly GroundTruth _truth;
    private readonly HashSet<int> _lostWrites;
    private readonly ILookup<string, Applied> _changesByKey;

    private ResurrectedKeys(RunEvidence run, WorkloadRecord record, ShardRecord shard)
    {
        _record = record;
        _shard = shard;
        _truth = record.ByOperation(shard.Truth);
        _lostWrites =
        [
            .. run
                .Workloads.Where(workload => workload.Data == record.Data)
                .SelectMany(workload => workload.LostWrites)
                .Select(write => write.Index),
        ];
        _changesByKey = _truth
            .Log.Between(0, _truth.Log.Count)
            .ToLookup(change => change.Key, StringComparer.Ordinal);
    }

    public static MetricDefinition Metric { get; } =
        MetricDefinition.BuiltIn(
            "resurrected_keys",
            [],
            MetricUnit.Count,
            "The number of deleted keys whose old value was read, or remains on a replica, after the delete was "
                + "lost or its tombstone was purged.",
            ["workload"],
            new(Subjects.Durability, Better.Lower, Basis.Deletes),
            Count
        ) with
        {
            FindExample = (run, query) => FindAll(run, query).MinBy(found => found.Time)?.ToExample(),
            IncludesWarmup = true,
        };

    private static MetricReading? Count(RunEvidence run, MetricQuery query)
    {
        if (!run.RecordsOf(query).Any(HasDeleted))
        {
            return null;
        }

        var count = new MetricReading.Total(
            FindAll(run, query).DistinctBy(one => (one.Data, one.Delete.Key)).Count()
        );
        string? hidden = run.RecordsOf(query).FirstOrDefault(record => record.Class is not null)?.WhyNoTruth;
        return (hidden ?? run.WhyLossesAreUnknown(query)) is { } reason
            ? new MetricReading.AtLeast(count, reason)
            : count;
    }

    private static bool HasDeleted(WorkloadRecord record) =>
        record.IsKept
        && record
            .History.Lend()
            .Any(one => one is { Function: Functions.Delete, Outcome: Outcome.Succeeded });

    private static IEnumerable<Resurrection> FindAll(RunEvidence run, MetricQuery query) =>
        from record in run.RecordsOf(query).Where(HasDeleted)
        let stores = record.Shards.Select(shard => new ResurrectedKeys(run, record, shard)).ToArray()
        from key in record.Whole.Operations.GroupBy(operation => operation.Key!, StringComparer.Ordinal)
        let store = Array.Find(stores, one => one.ChangesOf(key.Key).Any()) ?? stores.FirstOrDefault()
        from found in store?.Find(key, run.Facts.Records.Max(one => one.End)) ?? []
        where record.Asked(found.Delete) && found.Time >= query.Window.Start && found.Time <= query.Window.End
        select found;

    private IEnumerable<Applied> ChangesOf(string key) => _changesByKey[_truth.KeyPrefix + key];

    private IEnumerable<Resurrection> Find(IGrouping<string, Operation> key, SimTime end)
    {
        if (key.FirstOrDefault(operation => operation.Function == Functions.Delete) is not { } anyDelete)
        {
            yield break;
        }

        // A preloaded value precedes every operation, and reads record it as nil.
        Dictionary<Value, int> completionByValue = anyDelete.Argument.IsNil ? [] : new() { [Value.Nil] = -1 };
        Dictionary<int, Value> valueByWrite = new() { [Applied.Nothing] = Value.Nil };
        List<Operation> updates = [];
        foreach (Operation operation in key.Where(operation => operation.Outcome == Outcome.Succeeded))
        {
            if (operation.Function is Functions.Write or Functions.Cas)
            {
                Value written = operation.Argument.Items is [_, Value next] ? next : operation.Argument;
                valueByWrite[operation.Index] = written;
                completionByValue[written] = operation.CompletedOrder;
            }

            if (!operation.OnlyReads)
            {
                updates.Add(operation);
            }
            else if (ForgottenDeleteOf(operation.Result, operation.Invoked, isFinal: false) is { } delete)
            {
                yield return new(_record.Data, delete, operation.Invoked, operation);
            }
        }

        IReadOnlyList<int> homes = _truth.HomesOf?.Invoke(_truth.KeyPrefix + key.Key) ?? _shard.Replicas;
        foreach (int replica in homes.Intersect(_record.SurvivingReplicas))
        {
            if (
                valueByWrite.TryGetValue(WriteOn(replica, ChangesOf(key.Key)), out Value held)
                && ForgottenDeleteOf(held, end, isFinal: true) is { } delete
            )
            {
                yield return new(_record.Data, delete, end, Read: null);
            }
        }

        Operation? ForgottenDeleteOf(Value value, SimTime time, bool isFinal) =>
            completionByValue.TryGetValue(value, out int completed)
                ? FindForgottenDelete(updates, completed, time, isFinal)
                : null;
    }

    /// <summary>Returns a purged or lost delete after an event, unless a later update survives.</summary>
    private Operation? FindForgottenDelete(
        List<Operation> updates,
        int afterOrder,
        SimTime time,
        bool isFinal
    )
    {
        Operation? lost = null;
        for (int index = updates.Count - 1; index >= 0 && updates[index].InvokedOrder > afterOrder; index--)
        {
            Operation update = updates[index];
            bool isDelete = update.Function == Functions.Delete;
            if (isDelete && time - update.Completed >= _shard.Truth.TombstoneLifetime)
            {
                return update;
            }

            if (!_lostWrites.Contains(update.Index) || (!isFinal && IsOnRunningReplica(update, time)))
            {
                return null;
            }

            lost ??= isDelete && update.Completed < time ? update : null;
        }

        return lost;
    }

    private bool IsOnRunningReplica(Operation update, SimTime time) =>
        _shard.Replicas.Any(replica =>
            !_record.Outages.Any(outage =>
                outage.Node == replica && outage.Start <= time && !(outage.End <= time)
            )
            && WriteOn(replica, ChangesOf(update.Key!).TakeWhile(change => change.Time <= time))
                == update.Index
        );

    private static int WriteOn(int replica, IEnumerable<Applied> changes) =>
        changes
            .Where(change => change.Replica == replica)
            .Select(change => change.Write)
            .LastOrDefault(Applied.Nothing);

    /// <summary>A deleted key that has an older value again.</summary>
    /// <param name="Read">The read that returned the old value, or null if a replica holds it at the end.</param>
    private sealed record Resurrection(string Data, Operation Delete, SimTime Time, Operation? Read)
    {
        public FailureExample ToExample() =>
            new(
                $"For example, client {Delete.Process} deleted {Delete.Key} at {Delete.Completed}, but "
                    + (
                        Read is null
                            ? "a replica still has its old value"
                            : $"client {Read.Process} read its old value"
                    )
                    + $" at {Time}, when no running replica had the tombstone.",
                Time
            );
    }
}
