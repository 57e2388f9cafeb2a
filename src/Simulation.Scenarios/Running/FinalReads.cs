using Simulation.Histories;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Running;

/// <summary>Finds lost acknowledged writes by comparing a history with the final value of each key.</summary>
internal static class FinalReads
{
    /// <summary>Returns the writes that are definitely lost, and whether that list is complete.</summary>
    /// <param name="history">The clients' history.</param>
    /// <param name="last">The final value of each key. Missing keys are nil.</param>
    public static FoundLosses FindLosses(History history, IReadOnlyDictionary<string, Value> last)
    {
        if (history.Operations.Any(operation => operation.Function == Functions.Transaction))
        {
            return FindTransactionLosses(history, last);
        }

        List<Operation> lost = [];
        bool isComplete = true;
        foreach (
            IGrouping<string, Operation> key in history
                .Operations.Where(operation => operation.Key is not null)
                .GroupBy(operation => operation.Key!, StringComparer.Ordinal)
        )
        {
            (List<Operation> Lost, bool AreAll) found = FindLosses([.. key], last.GetValueOrDefault(key.Key));
            lost.AddRange(found.Lost);
            isComplete &= found.AreAll;
        }

        return new FoundLosses([.. lost.OrderBy(operation => operation.Index)], isComplete);
    }

    /// <summary>Returns the lost writes among the operations on one key, and whether those are all.</summary>
    public static (List<Operation> Lost, bool AreAll) FindLosses(List<Operation> operations, Value value) =>
        operations.Exists(operation => operation.Function == Functions.Enqueue)
            ? FindQueueLosses(operations, value)
        : operations.Exists(operation => operation.Function == Functions.Add)
            ? FindSetLosses(operations, value)
        : (FindRegisterLosses(operations, value), false);

    /// <summary>Finds lost appends. The result is incomplete if transactions also write registers.</summary>
    private static FoundLosses FindTransactionLosses(History history, IReadOnlyDictionary<string, Value> last)
    {
        Dictionary<string, HashSet<Value>> lists = last.Where(pair => pair.Value.IsList)
            .ToDictionary(
                pair => pair.Key,
                pair => pair.Value.Items.ToArray().ToHashSet(),
                StringComparer.Ordinal
            );
        bool IsMissing(Value step) =>
            step.Items is [{ AsText: Functions.StepAppend }, { AsText: { } key }, var element]
            && !(lists.TryGetValue(key, out HashSet<Value>? list) && list.Contains(element));

        IEnumerable<Value> steps = history.Operations.SelectMany(operation =>
            operation.Argument.AsList ?? []
        );
        return new FoundLosses(
            [
                .. history.Operations.Where(operation =>
                    operation.Outcome == Outcome.Succeeded && operation.Result.AsList!.Any(IsMissing)
                ),
            ],
            AreAll: steps.All(step => step.Items[0].AsText != Functions.StepWrite)
        );
    }

    /// <summary>
    /// Returns the acknowledged writes that started after the final value's write was acknowledged. Writes
    /// that were lost and then overwritten cannot be detected.
    /// </summary>
    private static List<Operation> FindRegisterLosses(List<Operation> operations, Value value)
    {
        // Every delete writes nil, so several operations can have written the value.
        List<Operation> sources = operations.FindAll(write =>
            write.Outcome != Outcome.Refused && ValueWrittenBy(write) == value
        );
        Operation? finalWrite = sources.MaxBy(write => write.CompletedOrder);
        if (sources.Exists(write => write.Outcome == Outcome.Lost) || (!value.IsNil && finalWrite is null))
        {
            // An indeterminate write may have taken effect after all the others.
            return [];
        }

        return
        [
            .. operations.Where(write =>
                write.Outcome == Outcome.Succeeded
                && ValueWrittenBy(write) is not null
                && (finalWrite is null || write.InvokedOrder > finalWrite.CompletedOrder)
            ),
        ];
    }

    /// <summary>
    /// Finds added elements that are missing from a set. Counters and sets with removals cannot be checked.
    /// </summary>
    private static (List<Operation> Lost, bool AreAll) FindSetLosses(List<Operation> operations, Value value)
    {
        if (value.IsNumber || operations.Exists(operation => operation.Function == Functions.Remove))
        {
            return ([], false);
        }

        HashSet<Value> present = [.. value.Items];
        return (
            [
                .. operations.Where(operation =>
                    operation is { Outcome: Outcome.Succeeded, Function: Functions.Add }
                    && !present.Contains(operation.Argument)
                ),
            ],
            true
        );
    }

    /// <summary>
    /// Finds elements that were neither dequeued nor left in the queue. Each indeterminate dequeue may
    /// account for one of them.
    /// </summary>
    private static (List<Operation> Lost, bool AreAll) FindQueueLosses(
        List<Operation> operations,
        Value value
    )
    {
        HashSet<Value> found = [.. value.Items];
        found.UnionWith(
            operations
                .Where(operation => operation is { Outcome: Outcome.Succeeded, Function: Functions.Dequeue })
                .Select(operation => operation.Result)
        );
        List<Operation> missing =
        [
            .. operations.Where(operation =>
                operation is { Outcome: Outcome.Succeeded, Function: Functions.Enqueue }
                && !found.Contains(operation.Argument)
            ),
        ];
        int indeterminateDequeues = operations.Count(operation =>
            operation is { Outcome: Outcome.Lost, Function: Functions.Dequeue }
        );
        return ([.. missing.Skip(indeterminateDequeues)], indeterminateDequeues == 0 || missing.Count == 0);
    }

    /// <summary>
    /// Returns the value that a write, delete or compare-and-set stores, or null for other operations.
    /// </summary>
    public static Value? ValueWrittenBy(Operation operation) =>
        operation.Function switch
        {
            Functions.Write => operation.Argument,
            Functions.Delete => Value.Nil,
            Functions.Cas => operation.Argument.Items[1],
            _ => (Value?)null,
        };
}
