using Simulation.Histories;

namespace Simulation.Checkers.Tests.Exhaustive;

/// <summary>
/// Decides linearizability and sequential consistency by trying every order of the operations and every
/// subset of the indeterminate ones.
/// </summary>
internal sealed class OrderOracle
{
    private readonly string _kind;
    private readonly Operation[] _operations;
    private readonly int[] _before;
    private readonly int _certain;

    private OrderOracle(string kind, History history, Func<Operation, Operation, bool> isBefore)
    {
        _kind = kind;
        _operations = [.. history.Operations.Where(operation => IsRelevant(operation, history.FailedCas))];
        _before = new int[_operations.Length];
        for (int i = 0; i < _operations.Length; i++)
        {
            _certain |= _operations[i].Outcome == Outcome.Lost ? 0 : 1 << i;
            for (int j = 0; j < _operations.Length; j++)
            {
                // An indeterminate operation may take effect at any later time or never, so it precedes
                // nothing.
                bool isFirst = _operations[j].Outcome != Outcome.Lost;
                _before[i] |= isFirst && isBefore(_operations[j], _operations[i]) ? 1 << j : 0;
            }
        }
    }

    /// <summary>
    /// Returns whether each operation could have taken effect atomically between invocation and completion.
    /// </summary>
    public static bool IsLinearizable(string kind, History history) =>
        new OrderOracle(kind, history, (one, other) => one.CompletedOrder < other.InvokedOrder).Try(
            0,
            [
                [],
                [],
            ]
        );

    /// <summary>
    /// Returns whether a total order that respects each client's order explains all results.
    /// </summary>
    public static bool IsSequential(string kind, History history) =>
        new OrderOracle(kind, history, (one, other) =>
            one.Process == other.Process && one.CompletedOrder < other.InvokedOrder
        ).Try(
            0,
            [
                [],
                [],
            ]
        );

    private static bool IsRelevant(Operation operation, FailedCas failedCas) =>
        operation.Outcome switch
        {
            Outcome.Succeeded => true,
            Outcome.Lost => !TinyObject.IsReadOnly(operation.Function),
            _ => operation.Function == "cas" && failedCas == FailedCas.ObservedDifference,
        };

    private bool Try(int done, List<long>[] states)
    {
        if ((_certain & ~done) == 0)
        {
            return true;
        }

        for (int i = 0; i < _operations.Length; i++)
        {
            bool isNext = (done >> i & 1) == 0 && (_before[i] & ~done) == 0;
            if (isNext && Next(_operations[i], states) is { } next && Try(done | 1 << i, next))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns the state after the operation, or null if its result is impossible in this state.
    /// </summary>
    private List<long>[]? Next(Operation operation, List<long>[] states)
    {
        int key = operation.Key == "y" ? 1 : 0;
        List<long>[] next = [.. states];
        next[key] = [.. states[key]];
        Value? result = TinyObject.Apply(_kind, next[key], operation.Function, operation.Argument);
        if (operation.Outcome == Outcome.Refused)
        {
            return result is null ? next : null;
        }

        return result is { } told && (operation.Outcome == Outcome.Lost || told == operation.Result)
            ? next
            : null;
    }
}
