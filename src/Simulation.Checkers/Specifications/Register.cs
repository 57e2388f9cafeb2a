using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Checkers.Specifications;

/// <summary>A register with read, write, delete and optionally compare-and-set. It is initially nil.</summary>
internal sealed class Register(bool hasCas) : Specification
{
    /// <inheritdoc/>
    public override string Name => hasCas ? "cas-register" : "register";

    /// <inheritdoc/>
    public override string Summary =>
        hasCas
            ? "a register with read, write and compare-and-set; initially nil"
            : "a register with read and write; initially nil";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions { get; } =
        hasCas
            ?
            [
                Histories.Functions.Read,
                Histories.Functions.Write,
                Histories.Functions.Cas,
                Histories.Functions.Delete,
            ]
            : [Histories.Functions.Read, Histories.Functions.Write, Histories.Functions.Delete];

    /// <inheritdoc/>
    public override Value Initial => Value.Nil;

    /// <summary>
    /// Returns whether the history is a register history. If reads return lists but no write stores one, the
    /// object is a collection instead.
    /// </summary>
    public override bool Understands(History history)
    {
        string? last = null;
        bool readsLists = false;
        bool writesLists = false;
        foreach (Operation operation in history.Operations)
        {
            if (!ReferenceEquals(last, operation.Function))
            {
                last = operation.Function;
                if (!Functions.Contains(last))
                {
                    return false;
                }
            }

            // A delete with a value may be conditional, or may remove an element.
            if (last == Histories.Functions.Delete && !operation.Argument.IsAbsent)
            {
                return false;
            }

            readsLists |= operation.Result.IsList;
            writesLists |=
                last == Histories.Functions.Cas
                    ? operation.Argument.Items is [_, { IsList: true }]
                    : operation.Argument.IsList;
        }

        return !readsLists || writesLists;
    }

    /// <inheritdoc/>
    public override Effect EffectOf(Operation operation, FailedCas failedCas)
    {
        bool isRefused = operation.Outcome == Outcome.Refused;
        switch (operation.Function)
        {
            case Histories.Functions.Read:
                return operation.Outcome == Outcome.Succeeded
                    ? new Effect(EffectKind.Reads, operation.Result, Value.Nil)
                    : default;
            case Histories.Functions.Write or Histories.Functions.Delete:
                return isRefused ? default : new Effect(EffectKind.Writes, Value.Nil, operation.Argument);
            case Histories.Functions.Cas:
                IReadOnlyList<Value> pair = operation.Argument.AsList ?? [];
                Invariant.That(pair.Count == 2);
                return !isRefused ? new Effect(EffectKind.Replaces, pair[0], pair[1])
                    : failedCas == FailedCas.ObservedDifference
                        ? new Effect(EffectKind.Differs, pair[0], Value.Nil)
                    : default;
            default:
                throw new InvariantViolation($"a register does not support {operation.Function}");
        }
    }
}
