using Simulation.Histories;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Scenarios.WrongData;

/// <summary>
/// Finds the transactions behind the difference between two totals. A value that was read is the sum of the changes in
/// its chain of versions, and the changes of a correct transfer cancel out.
/// </summary>
internal sealed class TotalTracer
{
    private readonly StoreEvidence _store;

    /// <summary>The first acceptance of each version.</summary>
    private readonly Dictionary<(int Write, string Key), Applied> _versions = [];

    public TotalTracer(StoreEvidence store)
    {
        _store = store;
        foreach (Applied change in store.Truth.Changes.Where(change => change.IsAcceptance))
        {
            _versions.TryAdd((change.Write, change.Key), change);
        }
    }

    /// <summary>Returns the sum of the values that a transaction read.</summary>
    public static long TotalOf(Operation read) => StepsOf(read, Functions.StepRead).Sum(step => step.Value);

    /// <summary>Returns the transactions and their amounts, or none unless those add up to the difference.</summary>
    public (OperationTrace Trace, long Amount)[] Trace(Operation first, Operation second)
    {
        ILookup<int, Change> before = ChangesSeenBy(first).ToLookup(change => change.Version.Write);
        ILookup<int, Change> after = ChangesSeenBy(second).ToLookup(change => change.Version.Write);
        (OperationTrace Trace, long Amount)[] found =
        [
            .. from write in before.Concat(after).Select(same => same.Key).Distinct().Order()
            let net = after[write].Sum(change => change.Amount)
            let amount = net - before[write].Sum(change => change.Amount)
            where amount != 0
            select (net == 0 ? Trace([.. before[write]], first) : Trace([.. after[write]], second), amount),
        ];
        return found.Sum(one => one.Amount) == TotalOf(second) - TotalOf(first) ? found : [];
    }

    private static IEnumerable<(string Key, long Value)> StepsOf(Operation? transaction, string function) =>
        from step in transaction?.Result.AsList ?? []
        where step.Items is [_, { AsText: not null }, { IsNumber: true }] && step.Items[0].AsText == function
        select (step.Items[1].AsText!, step.Items[2].AsNumber);

    private long? ValueOf(int write, string function, string key) =>
        StepsOf(_store.OperationOf(write), function)
            .Where(step => step.Key == key)
            .Select(step => (long?)step.Value)
            .FirstOrDefault();

    private IEnumerable<Change> ChangesSeenBy(Operation read)
    {
        HashSet<(int, string)> visited = [];
        foreach (
            Observed seen in _store
                .Truth.Observations.Where(one =>
                    one.Operation == read.Index && one.Step < read.Result.Items.Length
                )
                .Reverse()
                .DistinctBy(one => one.Step)
        )
        {
            string key = read.Result.Items[seen.Step].Items[1].AsText ?? "";
            int write = seen.Write;
            while (visited.Add((write, key)) && _versions.TryGetValue((write, key), out Applied version))
            {
                long? basis = ValueOf(write, Functions.StepRead, key);
                long? replaced = ValueOf(version.Replaced, Functions.StepWrite, key) ?? basis;
                yield return new(
                    version,
                    (ValueOf(write, Functions.StepWrite, key) - replaced) ?? 0,
                    basis,
                    replaced
                );
                write = version.Replaced;
            }
        }
    }

    private OperationTrace Trace(Change[] seen, Operation read)
    {
        Change change = Array.Find(seen, one => one.Basis != one.Replaced) ?? seen[0];
        Applied version = change.Version;
        Operation write = _store.OperationOf(version.Write)!;
        string name = StoreEvidence.Describe(write, version.Key);
        string? missing = StepsOf(write, Functions.StepWrite)
            .Select(step => step.Key)
            .FirstOrDefault(key => !Array.Exists(seen, one => one.Version.Key == key));
        if (missing is null || change.Basis != change.Replaced)
        {
            string update =
                $"{name} read {change.Basis} from {version.Key}, and {_store.At(version.Time)} overwrote the "
                + $"{change.Replaced} of transaction {version.Replaced}";
            return new(write, "lost-update", [update]);
        }

        string half =
            $"{name} changed {Place(version.Key)} by {change.Amount:+0;-0} {_store.At(version.Time)}";
        bool wasApplied = _versions.TryGetValue((write.Index, missing), out Applied other);
        NodeOutage? outage = OutageOfLeader(missing, write, wasApplied ? read : write)
            ?? OutageOfLeader(version.Key, write, write);
        string[] stopped = outage is null
            ? []
            :
            [
                $"it was sent {_store.At(write.Invoked)}, and its {_store.Role} {_store.NameOf(outage.Node)} "
                    + $"stopped {_store.At(outage.Start)}",
            ];
        (string mechanism, string rest) = wasApplied
            ? ("fractured-read", $"the read lacks its change {_store.At(other.Time)} to")
            : ("partial-commit", "never committed");
        return new(write, mechanism, [$"{half}, but {rest} {Place(missing)}", .. stopped], outage?.Fault);
    }

    /// <summary>Returns the first outage of a key's leader from one operation's start to another's end.</summary>
    private NodeOutage? OutageOfLeader(string key, Operation from, Operation to)
    {
        LeaderTerm[] terms = _store.TermsOf(key);
        return _store.Record.Outages.FirstOrDefault(outage =>
            outage.Start >= from.Invoked
            && outage.Start <= to.Completed
            && Array.Exists(terms, term => term.Node == outage.Node && term.Includes(outage.Start))
        );
    }

    private string Place(string key) =>
        _store.Store.Truth.ShardOf is { } shardOf ? $"{key} on {shardOf(key)}" : key;

    /// <summary>A version, its difference from the value that it replaced, and what its writer had read.</summary>
    private sealed record Change(Applied Version, long Amount, long? Basis, long? Replaced);
}
