using System.Runtime.InteropServices;
using Simulation.Histories;

namespace Simulation.Checkers.Specials;

/// <summary>The delivery outcome of a queue's values, regardless of their order.</summary>
/// <param name="Lost">The acknowledged enqueues whose values were never dequeued, although the queue was
/// later found empty and indeterminate dequeues cannot account for all of them. In invocation order.</param>
/// <param name="Left">The other acknowledged enqueues whose values were never dequeued. They may still be in
/// the queue.</param>
/// <param name="Unexpected">The dequeues of values that were never enqueued.</param>
/// <param name="Duplicated">The dequeues of values that had already been dequeued as often as they were
/// enqueued.</param>
/// <param name="Recovered">The indeterminate enqueues whose values were dequeued.</param>
internal sealed record TotalQueueResult(
    IReadOnlyList<Operation> Lost,
    IReadOnlyList<Operation> Left,
    IReadOnlyList<Operation> Unexpected,
    IReadOnlyList<Operation> Duplicated,
    IReadOnlyList<Operation> Recovered
);

/// <summary>
/// Checks that every acknowledged value is dequeued, and that every dequeued value was enqueued.
/// </summary>
/// <remarks>
/// Source: Jepsen's total-queue checker, which allows duplicates because many queues guarantee only
/// at-least-once delivery.
/// </remarks>
internal static class TotalQueueCheck
{
    private const string Enqueue = "enqueue";
    private const string Dequeue = "dequeue";
    private const string Drain = "drain";

    /// <summary>Returns a verdict for each requested model, in linear time.</summary>
    internal static IReadOnlyList<Verdict> Check(Inquiry inquiry)
    {
        // Effects are allowed but ignored, because this checker covers only delivery.
        if (
            inquiry.History.Operations.Any(one =>
                one.Function is not (Enqueue or Dequeue or Drain or Functions.Effect)
            )
        )
        {
            return UniformVerdict.Undecided(
                inquiry,
                "the history has operations other than enqueue, dequeue and drain"
            );
        }

        TotalQueueResult result = Measure(inquiry.History);
        return result.Unexpected.Count > 0
                ? UniformVerdict.Violated(
                    inquiry,
                    "unexpected-value",
                    "a dequeued value was never enqueued",
                    result.Unexpected[0]
                )
            : result.Lost.Count > 0
                ? UniformVerdict.Violated(
                    inquiry,
                    "lost-value",
                    $"the queue was emptied, but {result.Lost.Count} acknowledged values were never dequeued",
                    result.Lost[0]
                )
            : result.Left.Count > 0
                ? UniformVerdict.Undecided(
                    inquiry,
                    $"{result.Left.Count} values were never dequeued, but may still be in the queue or have been "
                        + "removed by a dequeue with an unknown outcome"
                )
            : UniformVerdict.Holds(inquiry);
    }

    /// <summary>Classifies every value in a history. Each key is a separate queue.</summary>
    public static TotalQueueResult Measure(History history)
    {
        Dictionary<(string Key, Value Value), Queue<Operation>> enqueued = CollectEnqueueAttempts(history);
        List<Operation> unexpected = [];
        List<Operation> duplicated = [];
        HashSet<int> taken = [];
        foreach (Operation operation in history.Operations)
        {
            foreach (Value value in DequeuedBy(operation))
            {
                if (!enqueued.TryGetValue((operation.Key ?? "", value), out Queue<Operation>? same))
                {
                    unexpected.Add(operation);
                }
                else if (same.TryDequeue(out Operation? source))
                {
                    taken.Add(source.Index);
                }
                else
                {
                    duplicated.Add(operation);
                }
            }
        }

        HashSet<int> lost = FindLostEnqueues(history, [.. Enqueues(Outcome.Succeeded, isTaken: false)]);
        ILookup<bool, Operation> inQueue = Enqueues(Outcome.Succeeded, isTaken: false)
            .ToLookup(enqueue => lost.Contains(enqueue.Index));
        return new TotalQueueResult(
            [.. inQueue[true]],
            [.. inQueue[false]],
            unexpected,
            duplicated,
            [.. Enqueues(Outcome.Lost, isTaken: true)]
        );

        IEnumerable<Operation> Enqueues(Outcome outcome, bool isTaken) =>
            history.Operations.Where(operation =>
                operation.Function == Enqueue
                && operation.Outcome == outcome
                && taken.Contains(operation.Index) == isTaken
            );
    }

    private static Dictionary<(string Key, Value Value), Queue<Operation>> CollectEnqueueAttempts(
        History history
    )
    {
        Dictionary<(string Key, Value Value), Queue<Operation>> attempts = [];
        foreach (Operation operation in history.Operations)
        {
            if (operation.Function == Enqueue && operation.Outcome != Outcome.Refused)
            {
                ref Queue<Operation>? same = ref CollectionsMarshal.GetValueRefOrAddDefault(
                    attempts,
                    (operation.Key ?? "", operation.Argument),
                    out _
                );
                same ??= new Queue<Operation>();
                same.Enqueue(operation);
            }
        }

        return attempts;
    }

    private static ReadOnlySpan<Value> DequeuedBy(Operation operation) =>
        operation switch
        {
            { Outcome: not Outcome.Succeeded } or { Result.IsNil: true } => [],
            { Function: Dequeue } => new Value[] { operation.Result },
            { Function: Drain } => operation.Result.Items,
            _ => [],
        };

    /// <summary>
    /// Returns the indexes of the undelivered enqueues that completed before their queue was found empty. A
    /// queue is exempt if its indeterminate dequeues could have removed all of those values.
    /// </summary>
    private static HashSet<int> FindLostEnqueues(History history, Operation[] left)
    {
        Dictionary<string, int> lastEmpty = new(StringComparer.Ordinal);
        Dictionary<string, long> indeterminateDequeues = new(StringComparer.Ordinal);
        foreach (Operation operation in history.Operations)
        {
            string queue = operation.Key ?? "";
            if (FoundQueueEmpty(operation))
            {
                lastEmpty[queue] = operation.InvokedOrder;
            }
            else if (operation is { Function: Dequeue or Drain, Outcome: Outcome.Lost })
            {
                long most = operation.Function == Drain ? int.MaxValue : 1;
                indeterminateDequeues[queue] = indeterminateDequeues.GetValueOrDefault(queue) + most;
            }
        }

        return
        [
            .. left.GroupBy(enqueue => enqueue.Key ?? "", StringComparer.Ordinal)
                .Select(queue =>
                    (
                        Missing: queue.Where(enqueue =>
                            enqueue.CompletedOrder < lastEmpty.GetValueOrDefault(queue.Key, -1)
                        ),
                        Unseen: indeterminateDequeues.GetValueOrDefault(queue.Key)
                    )
                )
                .Where(queue => queue.Missing.Count() > queue.Unseen)
                .SelectMany(queue => queue.Missing)
                .Select(enqueue => enqueue.Index),
        ];
    }

    /// <summary>
    /// Returns whether an operation found the queue empty. A failed dequeue counts only if its error
    /// indicates that, because it may have failed in the network.
    /// </summary>
    private static bool FoundQueueEmpty(Operation operation) =>
        operation switch
        {
            { Outcome: Outcome.Succeeded, Function: Drain } => true,
            { Outcome: Outcome.Succeeded, Function: Dequeue } => operation.Result.IsNil,
            { Outcome: Outcome.Refused, Function: Dequeue } => operation.Error
                is Functions.QueueEmpty
                    or "exhausted"
                    or "queue-empty",
            _ => false,
        };
}
