using Simulation.Checkers.Specifications;
using Simulation.Histories;

namespace Simulation.Checkers.Linearizability;

/// <summary>Wraps the specification of a single-valued object to give it a different initial state.</summary>
internal sealed class InitialStateOverride(Specification inner, Value initial) : Specification
{
    /// <summary>The maximum number of initial states worth trying.</summary>
    private const int MaxInitialStates = 64;

    /// <summary>Represents every value that no operation expects.</summary>
    private static readonly Value UnexpectedValue = Value.Of("\uFFFF");

    /// <inheritdoc/>
    public override string Name => inner.Name;

    /// <inheritdoc/>
    public override string Summary => inner.Summary;

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions => inner.Functions;

    /// <inheritdoc/>
    public override Value Initial => initial;

    internal override bool AppendsText => inner.AppendsText;

    /// <summary>
    /// Returns one specification for each initial state that the effects can distinguish. Returns none if
    /// there are too many, or if the object is not single-valued.
    /// </summary>
    public static List<InitialStateOverride> ForAllInitialStates(
        Specification inner,
        IReadOnlyList<Effect> effects
    )
    {
        if (inner is not (Register or TextStore or Specifications.Mutex or ElementSet))
        {
            return [];
        }

        HashSet<Value> starts = [UnexpectedValue];
        Queue<Value> queue = new(
            effects
                .Where(effect => effect.Kind is EffectKind.Reads or EffectKind.Replaces or EffectKind.Differs)
                .Select(effect => effect.Expected)
        );
        string[] added =
        [
            .. effects
                .Where(effect => effect.Kind == EffectKind.Computes)
                .Select(effect => effect.Written.AsText ?? "")
                .Where(text => text.Length > 0)
                .Distinct(StringComparer.Ordinal),
        ];
        while (queue.TryDequeue(out Value found) && starts.Count <= MaxInitialStates)
        {
            if (!starts.Add(found) || found.AsText is not { } text)
            {
                continue;
            }

            // The initial state may be a prefix of the value read, with the rest appended by the operations.
            foreach (string suffix in added.Where(suffix => text.EndsWith(suffix, StringComparison.Ordinal)))
            {
                queue.Enqueue(Value.Of(text[..^suffix.Length]));
            }
        }

        return starts.Count > MaxInitialStates
            ? []
            : [.. starts.Select(start => new InitialStateOverride(inner, start))];
    }

    /// <inheritdoc/>
    public override Effect EffectOf(Operation operation, FailedCas failedCas) =>
        inner.EffectOf(operation, failedCas);

    /// <inheritdoc/>
    public override bool CanBecome(Value state, Value later) => inner.CanBecome(state, later);

    /// <inheritdoc/>
    protected override Value Compute(Value state, Value operand) =>
        inner.Step(state, new Effect(EffectKind.Computes, Value.Nil, operand)).Next;
}
