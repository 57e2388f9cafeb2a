using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Real.Adapters;

/// <summary>A request for an operation on a single key.</summary>
/// <param name="Function">The operation.</param>
/// <param name="Argument">The value to write or add. Nil for a read.</param>
/// <param name="Expected">The value that a compare-and-set expects. Nil for other operations.</param>
public readonly record struct Demand(KvFunction Function, string Key, Value Argument, Value Expected)
{
    /// <summary>The timeout of this attempt, or null to use the workload's timeout.</summary>
    public SimDuration? Patience { get; init; }

    /// <summary>An ID that all attempts of a client's operation share, or null outside a workload.</summary>
    internal string? Identity { get; init; }
}

/// <summary>The result of an operation on a real system.</summary>
/// <param name="Outcome">Refused if the operation definitely had no effect, and lost if it is
/// indeterminate.</param>
/// <param name="Result">The value that was read or dequeued, or nil.</param>
/// <param name="Error">The reason for a failure, or null on success.</param>
public readonly record struct Answer(Outcome Outcome, Value Result, string? Error)
{
    /// <summary>The refusal of a request that was never sent because no connection was available.</summary>
    public static Answer Unsent { get; } = Refused("no connection available");

    /// <summary>The indeterminate result of a request that timed out.</summary>
    public static Answer Late { get; } = Lost("no answer in time");

    /// <summary>Whether a compare-and-set found another value or a dequeue found the queue empty.</summary>
    public bool IsMismatch => Error is Functions.CasMismatch or Functions.QueueEmpty;

    /// <summary>Returns the result of a failed comparison or, for a dequeue, of an empty queue.</summary>
    public static Answer Mismatch(KvFunction function) =>
        Refused(function == KvFunction.Dequeue ? Functions.QueueEmpty : Functions.CasMismatch);

    /// <summary>Returns the result of an operation that took effect.</summary>
    public static Answer Succeeded(Value result = default) => new(Outcome.Succeeded, result, null);

    /// <summary>
    /// Returns the result of an operation that definitely had no effect (Jepsen's <c>:fail</c>).
    /// </summary>
    public static Answer Refused(string error) => new(Outcome.Refused, default, error);

    /// <summary>
    /// Returns the result of an operation that may or may not take effect (Jepsen's <c>:info</c>).
    /// </summary>
    public static Answer Lost(string error) => new(Outcome.Lost, default, error);
}
