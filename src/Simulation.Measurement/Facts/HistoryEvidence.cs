using Simulation.Checkers;
using Simulation.Histories;

namespace Simulation.Measurement.Facts;

/// <summary>
/// Decides whether a history has anything that could have violated a model. The checkers give formal verdicts, which
/// also hold for a history that tests nothing. Each question takes at most two passes over the history.
/// </summary>
internal sealed class HistoryEvidence(History history)
{
    /// <summary>The reason and the remedy for a history in which nothing succeeded.</summary>
    public const string NoSuccess =
        "no operation succeeded, so there is nothing to check; fix the cause of the failures, or run longer";

    private const string NoRead =
        "no operation read a key that had been written; use both reads and writes, on fewer keys or for longer";

    private const string KeepSessions = "let each client send more operations, both reads and writes";

    private const string Insert = "insert";

    private bool? _hasSuccess;
    private int? _readCount;

    /// <summary>Whether any operation succeeded.</summary>
    public bool HasSuccess => _hasSuccess ??= Succeeded.Any();

    /// <summary>The keys that the history writes.</summary>
    public WrittenKeys Written => field ??= new WrittenKeys(history);

    private IEnumerable<Operation> Succeeded => history.Lend().Where(one => one.Outcome == Outcome.Succeeded);

    /// <summary>Returns the number of reads of written keys, or null if the model does not rest on reads.</summary>
    public int? ReadsFor(ConsistencyModel model) =>
        model switch
        {
            { Scope: ModelScope.Messages } => null,
            { Name: "fenced" or "mutually-exclusive" or "saga-atomic" or "total-queue" or "unique-ids" } =>
                null,
            { Name: "write-skew" } when history.Has(Insert) => null,
            { Name: "fresh-queries" } => Succeeded.Count(one => IsQuery(one) && Written.IsReadBy(one)),
            _ when !ConsistencyModels.Own.Contains(model) => null,
            _ => _readCount ??= history.Lend().Count(one => !IsQuery(one) && Written.IsReadBy(one)),
        };

    /// <summary>Returns why the history could not have violated a model and what to change, or null.</summary>
    public string? WhyUntested(ConsistencyModel model) =>
        model.Name switch
        {
            _ when !HasSuccess => NoSuccess,
            "fenced" when !HasCompetingWriters() =>
                "no two clients wrote under the same lock; use more clients or fewer keys",
            "total-queue"
                when !history
                    .Lend()
                    .Any(one => one is { Function: Functions.Enqueue, Outcome: not Outcome.Refused }) =>
                "no value was enqueued; add enqueues, or fix the cause of their failures",
            "write-skew" when history.Has(Insert) && !HasCompetingInserts() =>
                "no insert that succeeded had a rival for its key; try two inserts of each key",
            "unique-ids" when !Succeeded.Skip(1).Any() => "only one id was issued; generate more",
            _ when ReadsFor(model) == 0 => NoRead,
            "monotonic-reads" when !HasReadAfter(MayRead) => $"no session read twice; {KeepSessions}",
            "read-your-writes" when !HasReadAfter(one => one.Outcome != Outcome.Refused && !one.OnlyReads) =>
                $"no session read after it had written; {KeepSessions}",
            _ => null,
        };

    private static bool IsQuery(Operation operation) =>
        operation.Function is Functions.Query or Functions.Scan;

    private static bool MayRead(Operation operation) =>
        operation is { Outcome: Outcome.Succeeded, Function: not (Functions.Write or Functions.Put) };

    /// <summary>Returns whether a session read after one of some operations. A transaction may do both.</summary>
    private bool HasReadAfter(Func<Operation, bool> isEarlier)
    {
        HashSet<int> sessions = [];
        foreach (Operation operation in history.Lend())
        {
            if (
                MayRead(operation)
                && (operation.Function == Functions.Transaction || sessions.Contains(operation.Session))
            )
            {
                return true;
            }

            if (isEarlier(operation))
            {
                sessions.Add(operation.Session);
            }
        }

        return false;
    }

    /// <summary>Jepsen's write-skew workload has no reads. Only one of two inserts may commit.</summary>
    private bool HasCompetingInserts() =>
        history
            .Operations.GroupBy(one => (one.Key, one.Argument.Items is [var key, ..] ? key : Value.Nil))
            .Any(inserts => inserts.Skip(1).Any() && inserts.Any(one => one.Outcome == Outcome.Succeeded));

    private bool HasCompetingWriters()
    {
        Dictionary<string, int> firstWriters = new(StringComparer.Ordinal);
        return history
            .Lend()
            .Any(one =>
                one.Function == Functions.GuardedWrite
                && !firstWriters.TryAdd(one.Key ?? "", one.Process)
                && firstWriters[one.Key ?? ""] != one.Process
            );
    }
}
