using Simulation.Histories;

namespace Simulation.Checkers.Specifications;

/// <summary>
/// Several registers that are read and written atomically, like Knossos's multi-register. An operation is a
/// list of <c>[function, key, value]</c> steps.
/// </summary>
/// <param name="initial">The initial value of every register.</param>
internal sealed class MultiRegister(Value initial) : Specification
{
    /// <inheritdoc/>
    public override string Name => "multi-register";

    /// <inheritdoc/>
    public override string Summary =>
        "several registers that are read and written atomically; initially nil, or 0 if no read returns nil";

    /// <summary>
    /// Infers the initial value from a history: nil if any read returns nil, and 0 otherwise. Knossos
    /// histories do not record their initial value.
    /// </summary>
    public static MultiRegister For(History history)
    {
        bool findsNil = history.Operations.Any(operation =>
            operation.Outcome == Outcome.Succeeded
            && (operation.Result.IsList ? operation.Result : operation.Argument)
                .Items.ToArray()
                .Any(step =>
                    step.Items is [var function, _, { IsNil: true }] && function.AsText is "r" or "read"
                )
        );
        return new MultiRegister(findsNil ? Value.Nil : Value.Of(0));
    }

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions { get; } = [Histories.Functions.Transaction];

    /// <inheritdoc/>
    public override Value Initial { get; } = Value.Of([]);

    /// <inheritdoc/>
    public override bool Understands(History history) =>
        base.Understands(history)
        && history.Operations.All(operation =>
            AreSteps(operation.Argument) && (operation.Result.IsNil || AreSteps(operation.Result))
        );

    /// <inheritdoc/>
    public override Effect EffectOf(Operation operation, FailedCas failedCas)
    {
        if (operation.Outcome == Outcome.Refused)
        {
            return default;
        }

        Value steps =
            operation.Outcome != Outcome.Succeeded || operation.Result.IsNil
                ? operation.Argument
                : operation.Result;
        bool isKnown = operation.Outcome == Outcome.Succeeded;
        bool isOnlyReads = !steps.AsList!.Any(step => IsWrite(step.AsList!));
        return isOnlyReads && !isKnown ? default
            : isKnown ? new Effect(isOnlyReads ? EffectKind.Observes : EffectKind.Acts, Value.Nil, steps)
            : new Effect(
                EffectKind.Acts,
                Value.Nil,
                Value.Of([.. steps.AsList!.Where(step => IsWrite(step.AsList!))])
            );
    }

    /// <inheritdoc/>
    protected override Value? Act(Value state, Value action)
    {
        // The state is a list of [key, value] pairs for the keys written so far, sorted by key.
        SortedDictionary<string, Value> registers = new(StringComparer.Ordinal);
        foreach (Value pair in state.AsList!)
        {
            registers.Add(pair.AsList![0].ToString(), pair);
        }

        foreach (Value step in action.AsList!)
        {
            IReadOnlyList<Value> parts = step.AsList!;
            string key = parts[1].ToString();
            if (IsWrite(parts))
            {
                registers[key] = Value.Of(parts[1], parts[2]);
                continue;
            }

            Value current = registers.TryGetValue(key, out Value pair) ? pair.AsList![1] : initial;
            if (current != parts[2])
            {
                return null;
            }
        }

        return Value.Of([.. registers.Values]);
    }

    private static bool AreSteps(Value value) =>
        value.AsList is { } steps
        && steps.All(step => step.AsList is { Count: 3 } parts && (IsRead(parts) || IsWrite(parts)));

    private static bool IsRead(IReadOnlyList<Value> step) => step[0].AsText is "r" or "read";

    private static bool IsWrite(IReadOnlyList<Value> step) => step[0].AsText is "w" or "write";
}
