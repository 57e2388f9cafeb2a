using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Checkers.Specifications;

/// <summary>The way in which an operation depends on and changes an object's state.</summary>
public enum EffectKind
{
    /// <summary>The operation has no effect and observes nothing.</summary>
    None,

    /// <summary>Legal if the state equals the expected value. Leaves the state unchanged.</summary>
    Reads,

    /// <summary>Legal if the state differs from the expected value. Leaves the state unchanged.</summary>
    Differs,

    /// <summary>Always legal. Sets the state to the written value.</summary>
    Writes,

    /// <summary>Legal if the state equals the expected value. Sets the state to the written value.</summary>
    Replaces,

    /// <summary>Always legal. Computes the new state from the old state and the written value.</summary>
    Computes,

    /// <summary>
    /// The specification determines legality and the new state. The written value encodes the action and its
    /// result.
    /// </summary>
    Acts,

    /// <summary>Like <see cref="Acts"/>, but leaves the state unchanged.</summary>
    Observes,
}

/// <summary>The effect of an operation on an object's state.</summary>
/// <param name="Kind">The kind of effect, which determines how the two values are used.</param>
/// <param name="Expected">The value that the state must equal, or must not equal for
/// <see cref="EffectKind.Differs"/>.</param>
/// <param name="Written">The value written, or the operand of a computation.</param>
public readonly record struct Effect(EffectKind Kind, Value Expected, Value Written);

/// <summary>
/// The sequential specification of an object, called a model in Knossos and Porcupine. It defines correct
/// behaviour without concurrency.
/// </summary>
public abstract class Specification
{
    /// <summary>The name used in catalogues and reports, in kebab-case.</summary>
    public abstract string Name { get; }

    /// <summary>A one-sentence description of the object.</summary>
    public abstract string Summary { get; }

    /// <summary>The names of the supported functions.</summary>
    public abstract IReadOnlyList<string> Functions { get; }

    /// <summary>The state before the first operation.</summary>
    public abstract Value Initial { get; }

    /// <summary>
    /// Returns an operation's effect. An indeterminate operation has the effect that it would have if it
    /// succeeded. A failed operation has none, except for a compare-and-set that observed a different value.
    /// </summary>
    public abstract Effect EffectOf(Operation operation, FailedCas failedCas);

    /// <summary>
    /// Applies an effect to a state. Returns whether the effect is legal, and the new state.
    /// </summary>
    public (bool IsLegal, Value Next) Step(Value state, Effect effect) =>
        effect.Kind switch
        {
            EffectKind.None => (true, state),
            EffectKind.Reads => (state.Equals(effect.Expected), state),
            EffectKind.Differs => (!state.Equals(effect.Expected), state),
            EffectKind.Writes => (true, effect.Written),
            EffectKind.Replaces => (state.Equals(effect.Expected), effect.Written),
            EffectKind.Computes => (true, Compute(state, effect.Written)),
            EffectKind.Acts or EffectKind.Observes => Act(state, effect.Written) is { } next
                ? (true, next)
                : (false, state),
        };

    /// <summary>
    /// Returns whether computed updates alone, without a write, could lead from one state to another. Must
    /// return true if unsure.
    /// </summary>
    public virtual bool CanBecome(Value state, Value later) => true;

    /// <summary>Whether <see cref="CanBecome"/> tests for a string prefix, which a search can index.</summary>
    internal virtual bool AppendsText => false;

    /// <summary>Returns whether the specification supports every operation in a history.</summary>
    public virtual bool Understands(History history)
    {
        string? last = null;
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
        }

        return true;
    }

    /// <summary>Whether the object consists of parts that can be checked as independent objects.</summary>
    public virtual bool HasParts => false;

    /// <summary>
    /// Returns the part that an operation accesses. Called only if <see cref="HasParts"/> is true.
    /// </summary>
    public virtual Value PartOf(Operation operation) => Value.Nil;

    /// <summary>
    /// Returns the element that an effect concerns, or null if there is none. Removing all operations on an
    /// element must keep a valid history valid.
    /// </summary>
    public virtual Value? SubjectOf(Effect effect) => null;

    /// <summary>
    /// Returns the state after an <see cref="EffectKind.Acts"/> or <see cref="EffectKind.Observes"/> effect,
    /// or null if the effect is not legal.
    /// </summary>
    protected virtual Value? Act(Value state, Value action) =>
        throw new InvariantViolation($"{Name} does not implement Act");

    /// <summary>Returns the state after an <see cref="EffectKind.Computes"/> effect.</summary>
    protected virtual Value Compute(Value state, Value operand) =>
        throw new InvariantViolation($"{Name} does not implement Compute");
}
