using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Checkers.Specifications;

/// <summary>
/// A set with add, remove and contains operations, initially empty. Each element is checked as an independent
/// object.
/// </summary>
internal sealed class ElementSet : Specification
{
    private static readonly Value PresentState = Value.Of("true");

    /// <inheritdoc/>
    public override string Name => "set";

    /// <inheritdoc/>
    public override string Summary => "a set with add, remove and contains; initially empty";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions { get; } = ["add", "remove", "contains"];

    /// <inheritdoc/>
    public override Value Initial { get; } = Value.Of("false");

    /// <inheritdoc/>
    public override bool HasParts => true;

    /// <inheritdoc/>
    public override Value PartOf(Operation operation) => operation.Argument;

    /// <inheritdoc/>
    public override bool Understands(History history) =>
        base.Understands(history)
        && history.Operations.Any(operation => operation.Function is "remove" or "contains");

    /// <inheritdoc/>
    public override Effect EffectOf(Operation operation, FailedCas failedCas) =>
        (operation.Outcome, operation.Function) switch
        {
            (Outcome.Refused, _) => default,
            (_, "add") => new Effect(EffectKind.Writes, Value.Nil, PresentState),
            (_, "remove") => new Effect(EffectKind.Writes, Value.Nil, Initial),
            (Outcome.Succeeded, "contains") => new Effect(EffectKind.Reads, operation.Result, Value.Nil),
            (_, "contains") => default,
            _ => throw new InvariantViolation($"a set does not support {operation.Function}"),
        };
}
