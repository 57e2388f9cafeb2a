using System.Runtime.InteropServices;
using Simulation.Histories;

namespace Simulation.Measurement.Facts;

/// <summary>
/// The first writes of each key of a history, which decide whether a read could have observed a write. An operation
/// without a key covers every key, and an unknown function both reads and writes.
/// </summary>
internal sealed class WrittenKeys
{
    private readonly Dictionary<Value, FirstWrites> _byKey = [];
    private readonly FailedCas _failedCas;
    private readonly bool _hasRealTime;
    private FirstWrites _ofAnyKey;
    private FirstWrites _withoutKey;

    /// <summary>Indexes the writes that may have taken effect, in one pass.</summary>
    public WrittenKeys(History history)
    {
        (_failedCas, _hasRealTime) = (history.FailedCas, history.HasRealTime);
        foreach (Operation operation in history.Lend().Where(one => one.Outcome != Outcome.Refused))
        {
            ReadOnlySpan<Value> steps = StepsOf(operation);
            if (steps.IsEmpty && !operation.OnlyReads && operation.Function != "contains")
            {
                Add(KeyOf(operation), operation);
            }

            foreach (Value step in steps)
            {
                if (step.Items is [{ AsText: not (Functions.StepRead or Functions.Read) }, var key, ..])
                {
                    Add(key.Copy(), operation);
                }
            }
        }
    }

    /// <summary>The number of keys that were written.</summary>
    public int Count => _byKey.Count;

    /// <summary>Whether any write may have taken effect.</summary>
    public bool HasWrite => _ofAnyKey.First is not null;

    /// <summary>Returns whether an operation read a key after another operation had begun to write it.</summary>
    public bool IsReadBy(Operation operation)
    {
        if (operation.Outcome != Outcome.Succeeded && !IsInformativeRefusal(operation))
        {
            return false;
        }

        ReadOnlySpan<Value> steps = StepsOf(operation);
        foreach (Value step in steps)
        {
            if (
                step.Items is [var function, var key, ..]
                && !IsUpdate(function.AsText)
                && WasWritten(key, operation)
            )
            {
                return true;
            }
        }

        // An update observes the state only if it returns something, such as whether the element was new.
        return steps.IsEmpty
            && (
                !IsUpdate(operation.Function)
                || !(operation.Result.IsNil || operation.Result == operation.Argument)
            )
            && WasWritten(KeyOf(operation), operation);
    }

    private static bool IsUpdate(string? function) =>
        function
            is Functions.Write
                or Functions.StepWrite
                or Functions.Put
                or Functions.Delete
                or Functions.Append
                or Functions.Add
                or Functions.Remove
                or Functions.Enqueue
                or "broadcast"
                or "push"
                or "insert";

    private static Value KeyOf(Operation operation) =>
        operation is { Key: { } key, Function: not (Functions.Query or Functions.Scan) }
            ? Value.Of(key)
            : Value.Nil;

    private static ReadOnlySpan<Value> StepsOf(Operation operation) =>
        operation.Function != Functions.Transaction ? []
        : operation is { Outcome: Outcome.Succeeded, Result.IsList: true } ? operation.Result.Items
        : operation.Argument.Items;

    /// <summary>An aborted update counts, because an abort is how a database prevents an anomaly.</summary>
    private bool IsInformativeRefusal(Operation operation) =>
        operation.Outcome == Outcome.Refused
        && operation.Function switch
        {
            Functions.Cas => _failedCas == FailedCas.ObservedDifference,
            Functions.Transaction => operation is { IsAnswered: true, OnlyReads: false },
            _ => operation.Error == Functions.QueueEmpty,
        };

    private void Add(Value key, Operation write)
    {
        ref FirstWrites writes = ref key.IsNil
            ? ref _withoutKey
            : ref CollectionsMarshal.GetValueRefOrAddDefault(_byKey, key, out _);
        writes = writes.With(write);
        _ofAnyKey = _ofAnyKey.With(write);
    }

    private bool WasWritten(Value key, Operation read)
    {
        int end = _hasRealTime ? read.CompletedOrder : int.MaxValue;
        FirstWrites writes = key.IsNil ? _ofAnyKey : _byKey.GetValueOrDefault(key);
        return writes.FirstExcept(read) < end || _withoutKey.FirstExcept(read) < end;
    }

    /// <summary>The invocation orders of the first two writers. A reader may itself be one of them.</summary>
    private readonly record struct FirstWrites(int? First, int? Second)
    {
        public FirstWrites With(Operation write) =>
            First is null || First == write.InvokedOrder
                ? new(write.InvokedOrder, Second)
                : new(First, Second ?? write.InvokedOrder);

        public int? FirstExcept(Operation read) => First == read.InvokedOrder ? Second : First;
    }
}
