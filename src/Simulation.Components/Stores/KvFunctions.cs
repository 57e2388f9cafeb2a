using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Components.Stores;

/// <summary>The semantics of each key-value operation, and its name in a history.</summary>
internal static class KvFunctions
{
    /// <summary>Returns the operation's name in a history, following Jepsen's workloads.</summary>
    public static string NameOf(KvFunction function) =>
        function switch
        {
            KvFunction.Read or KvFunction.ReadCounter or KvFunction.ReadSet => Functions.Read,
            KvFunction.Write => Functions.Write,
            KvFunction.Cas => Functions.Cas,
            KvFunction.Delete => Functions.Delete,
            KvFunction.Increment or KvFunction.AddElement => Functions.Add,
            KvFunction.RemoveElement => Functions.Remove,
            KvFunction.Enqueue => Functions.Enqueue,
            KvFunction.Dequeue => Functions.Dequeue,
            KvFunction.GenerateId => Functions.Generate,
            KvFunction.Acquire => Functions.Acquire,
            KvFunction.Renew => Functions.Renew,
            KvFunction.Release => Functions.Release,
            KvFunction.GuardedWrite => Functions.GuardedWrite,
            KvFunction.Query => Functions.Query,
            KvFunction.Scan => Functions.Scan,
        };

    /// <summary>Whether the operation is read-only.</summary>
    public static bool IsRead(KvFunction function) =>
        function is KvFunction.Read or KvFunction.ReadCounter or KvFunction.ReadSet || IsOfManyKeys(function);

    /// <summary>Whether the operation is a query or a scan.</summary>
    public static bool IsOfManyKeys(KvFunction function) => function is KvFunction.Query or KvFunction.Scan;

    /// <summary>Whether the operation is a register read, write, delete or compare-and-set.</summary>
    public static bool IsOfRegister(KvFunction function) =>
        function is KvFunction.Read or KvFunction.Write or KvFunction.Cas or KvFunction.Delete;

    /// <summary>Whether the operation applies to a single key of any data type.</summary>
    public static bool IsOfOneKey(KvFunction function) =>
        IsOfRegister(function)
        || function
            is KvFunction.Increment
                or KvFunction.ReadCounter
                or KvFunction.AddElement
                or KvFunction.RemoveElement
                or KvFunction.ReadSet
                or KvFunction.GuardedWrite
                or KvFunction.Enqueue
                or KvFunction.Dequeue
                or KvFunction.GenerateId;

    /// <summary>Whether the operation applies to a single key or lock. Any store with one log can run it.</summary>
    internal static bool IsOfOneRow(KvFunction function) =>
        IsOfOneKey(function) || LockFunctions.IsOfLock(function);

    /// <summary>Returns the result of a read, given the key's current value.</summary>
    public static Value ReadFrom(Value current, KvFunction read) =>
        read switch
        {
            KvFunction.Read => current,
            KvFunction.ReadCounter => current.IsNil || current.IsAbsent ? Value.Of(0) : current,
            KvFunction.ReadSet => current.IsNil ? Value.Of([]) : current,
            _ => throw new InvariantViolation("only a read reads"),
        };

    /// <summary>Returns the effect of an update, given the key's current value.</summary>
    public static KvEffect Apply(Value current, KvRequest request) =>
        request.OfState is RowExpiry ? RowExpiry.EffectOn(current, request)
        : request.Stamp is null && !current.IsList ? ApplyToValue(current, request)
        : RowUpdate.Apply(current, request);

    /// <summary>Returns the effect of an update on a value that has no expiry.</summary>
    internal static KvEffect ApplyToValue(Value current, KvRequest request)
    {
        Value argument = request.Argument;
        return request.Function switch
        {
            KvFunction.Write or KvFunction.Delete => KvEffect.Changes(argument),
            KvFunction.Cas => current == request.Expected ? KvEffect.Changes(argument) : KvEffect.Mismatch,
            KvFunction.Increment => Add(current, argument, request.ReturnsValue),
            KvFunction.AddElement => ContainsItem(current, argument)
                ? KvEffect.Nothing
                : KvEffect.Changes(Value.Of([.. current.Items, argument])),
            KvFunction.RemoveElement => ContainsItem(current, argument)
                ? KvEffect.Changes(RemoveFromSet(current, argument))
                : KvEffect.Nothing,
            KvFunction.Enqueue => KvEffect.Changes(Value.Of([.. current.Items, argument])),
            KvFunction.Dequeue => current.Items is [Value first, .. var rest]
                ? KvEffect.Changes(Value.Of([.. rest]), first)
                : KvEffect.Mismatch,
            KvFunction.GenerateId => Add(current, Value.Of(1), returnsValue: true),
            _ when LockFunctions.Includes(request.Function) => LockFunctions.Apply(current, request),
            _ => throw new InvariantViolation("a read has no effect"),
        };
    }

    /// <summary>
    /// Removes a set element. This is a separate method so that other updates do not allocate its closure.
    /// </summary>
    private static Value RemoveFromSet(Value set, Value argument) =>
        Value.Of([.. set.AsList!.Where(item => item != argument)]);

    private static KvEffect Add(Value current, Value amount, bool returnsValue)
    {
        Value start = ReadFrom(current, KvFunction.ReadCounter);
        if (!start.IsNumber || !amount.IsNumber)
        {
            return KvEffect.NotAnInteger;
        }

        // The row keeps the size of the payload that came with the increment.
        Int128 sum = (Int128)start.AsNumber + amount.AsNumber;
        return sum < long.MinValue || sum > long.MaxValue
            ? KvEffect.NotAnInteger
            : KvEffect.Changes(
                Value.Of((long)sum, amount.Size!),
                returnsValue ? Value.Of((long)sum) : Value.Nil
            );
    }

    private static bool ContainsItem(Value current, Value item) => current.Items.Contains(item);
}

/// <summary>The effect of an update on a key.</summary>
/// <param name="Status">The status to return to the client.</param>
/// <param name="IsChange">Whether the key gets a new value.</param>
/// <param name="Next">The new value, if there is one.</param>
/// <param name="Result">The value to return to the client. Nil for most operations.</param>
internal readonly record struct KvEffect(KvStatus Status, bool IsChange, Value Next, Value Result)
{
    /// <summary>A success that changes nothing.</summary>
    public static KvEffect Nothing => new(KvStatus.Done, false, default, default);

    /// <summary>A failed compare-and-set, or a dequeue from an empty queue.</summary>
    public static KvEffect Mismatch => new(KvStatus.Mismatch, false, default, default);

    /// <summary>A refused increment of a value that is not an integer, or one that would overflow.</summary>
    internal static KvEffect NotAnInteger => new(KvStatus.Refused, false, default, default);

    /// <summary>Returns a success that sets a new value.</summary>
    public static KvEffect Changes(Value next, Value result = default) =>
        new(KvStatus.Done, true, next, result);

    /// <summary>Returns the client's reply.</summary>
    internal KvReply ToReply(KvRequest request) => new ApplyResult(Status, null, Result).ToReply(request);
}
