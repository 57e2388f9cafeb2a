using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Checkers.Specifications;

/// <summary>A mutual exclusion lock, initially free.</summary>
internal sealed class Mutex : Specification
{
    internal const string Acquire = Histories.Functions.Acquire;

    internal const string Release = Histories.Functions.Release;

    private static readonly Value HeldState = Value.Of("held");

    /// <inheritdoc/>
    public override string Name => "mutex";

    /// <inheritdoc/>
    public override string Summary => "a lock with acquire and release; initially free";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions { get; } = [Acquire, Release];

    /// <inheritdoc/>
    public override Value Initial { get; } = Value.Of("free");

    /// <inheritdoc/>
    public override Effect EffectOf(Operation operation, FailedCas failedCas) =>
        (operation.Outcome, operation.Function) switch
        {
            (Outcome.Refused, _) => default,
            (_, Acquire) => new Effect(EffectKind.Replaces, Initial, HeldState),
            (_, Release) => new Effect(EffectKind.Replaces, HeldState, Initial),
            _ => throw new InvariantViolation($"a mutex does not support {operation.Function}"),
        };
}
