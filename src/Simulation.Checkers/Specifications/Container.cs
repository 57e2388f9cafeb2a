using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Checkers.Specifications;

/// <summary>The order in which a container returns its values.</summary>
internal enum ContainerOrder
{
    /// <summary>First in, first out: a queue.</summary>
    FirstIn,

    /// <summary>Last in, first out: a stack.</summary>
    LastIn,

    /// <summary>Smallest number first: a priority queue.</summary>
    Least,
}

/// <summary>
/// A queue, stack or priority queue that is initially empty. Removing from an empty container succeeds and
/// returns nil. An indeterminate removal may have removed the next value.
/// </summary>
/// <param name="order">The order in which values are removed.</param>
internal sealed class Container(ContainerOrder order) : Specification
{
    private static readonly Value PutTag = Value.Of("put");
    private static readonly Value TakeTag = Value.Of("take");

    /// <summary>The order in which values are removed.</summary>
    public ContainerOrder Order => order;

    /// <inheritdoc/>
    public override string Name =>
        order switch
        {
            ContainerOrder.FirstIn => "queue",
            ContainerOrder.LastIn => "stack",
            _ => "priority-queue",
        };

    /// <inheritdoc/>
    public override string Summary =>
        order switch
        {
            ContainerOrder.FirstIn => "a queue with enqueue and dequeue; initially empty",
            ContainerOrder.LastIn => "a stack with push and pop; initially empty",
            _ => "a priority queue of numbers with insert and pop-min; initially empty",
        };

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions { get; } =
        order switch
        {
            ContainerOrder.FirstIn => ["enqueue", "dequeue"],
            ContainerOrder.LastIn => ["push", "pop"],
            _ => ["insert", "pop-min"],
        };

    /// <inheritdoc/>
    public override Value Initial { get; } = Value.Of([]);

    /// <inheritdoc/>
    public override Effect EffectOf(Operation operation, FailedCas failedCas)
    {
        if (operation.Outcome == Outcome.Refused)
        {
            return default;
        }

        if (operation.Function == Functions[0])
        {
            return CreateEffect(EffectKind.Acts, operation.Argument, isPut: true);
        }

        Invariant.That(operation.Function == Functions[1]);
        return operation.Outcome == Outcome.Lost ? new Effect(EffectKind.Acts, Value.Nil, Value.Nil)
            : operation.Result.IsNil ? CreateEffect(EffectKind.Observes, Value.Nil, isPut: false)
            : CreateEffect(EffectKind.Acts, operation.Result, isPut: false);
    }

    /// <inheritdoc/>
    public override Value? SubjectOf(Effect effect) =>
        effect.Written.AsList is { } action && !action[1].IsNil ? action[1] : null;

    /// <inheritdoc/>
    protected override Value? Act(Value state, Value action)
    {
        IReadOnlyList<Value> items = state.AsList!;
        if (action.IsNil)
        {
            return items.Count == 0 ? state : WithoutNext(items);
        }

        Value value = action.AsList![1];
        return action.AsList[0] == PutTag ? WithItem(items, value)
            : items.Count == 0 ? (value.IsNil ? state : null)
            : items[^1] == value ? WithoutNext(items)
            : null;
    }

    /// <summary>Returns whether an encoded action is an insert.</summary>
    internal static bool IsPut(Value action) => action.AsList![0] == PutTag;

    private static Effect CreateEffect(EffectKind kind, Value value, bool isPut) =>
        new(kind, Value.Nil, Value.Of(isPut ? PutTag : TakeTag, value));

    /// <summary>Inserts a value, keeping the next value to be removed at the end of the list.</summary>
    private Value WithItem(IReadOnlyList<Value> items, Value value)
    {
        int index = order switch
        {
            ContainerOrder.FirstIn => 0,
            ContainerOrder.LastIn => items.Count,
            _ => items.Count(other => other.AsNumber > value.AsNumber),
        };
        return Value.Of([.. items.Take(index), value, .. items.Skip(index)]);
    }

    private static Value WithoutNext(IReadOnlyList<Value> items) =>
        Value.Of([.. items.Take(items.Count - 1)]);
}
