using System.Runtime.InteropServices;
using Simulation.Checkers.Specifications;
using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Checkers.Linearizability;

/// <summary>Interns object states and memoizes the specification's transitions between them.</summary>
internal sealed class StateTable(ObjectHistory history)
{
    /// <summary>The result of an operation that is not legal in the given state.</summary>
    public const int IllegalState = -1;

    /// <summary>Represents every state that no read can observe before the next write.</summary>
    public const int UnobservableState = int.MaxValue;

    /// <summary>
    /// The limit on memoized transitions, list items and text, about 512 MiB. A search over large containers
    /// returns unknown at this limit instead of running out of memory.
    /// </summary>
    private const long MaxSize = 1 << 24;
    private const int CharactersPerItem = 16;

    private readonly Dictionary<(int State, int Operand), int> _transitionCache = [];
    private long _size;

    /// <summary>The state before the first operation.</summary>
    public const int InitialState = 0;

    /// <summary>Whether the memoized states have reached the memory limit.</summary>
    public bool IsFull => _size > MaxSize;

    /// <summary>The state after an operation, or <see cref="IllegalState"/>.</summary>
    public int Step(int state, int operation)
    {
        switch (history.Kinds[operation])
        {
            case EffectKind.Reads:
                return state == history.ExpectedValueIds[operation] ? state : IllegalState;
            case EffectKind.Differs:
                return state != history.ExpectedValueIds[operation] && state != UnobservableState
                    ? state
                    : IllegalState;
            case EffectKind.Writes:
                return history.WrittenValueIds[operation];
            case EffectKind.Replaces:
                return state == history.ExpectedValueIds[operation]
                    ? history.WrittenValueIds[operation]
                    : IllegalState;
            case EffectKind.Computes or EffectKind.Acts or EffectKind.Observes:
                return Compute(state, operation);
            default:
                throw new InvariantViolation("an operation in a search has an effect");
        }
    }

    private int Compute(int state, int operation)
    {
        if (state == UnobservableState)
        {
            return UnobservableState;
        }

        int operand = history.WrittenValueIds[operation];
        ref int next = ref CollectionsMarshal.GetValueRefOrAddDefault(
            _transitionCache,
            (state, operand),
            out bool isKnown
        );
        if (!isKnown)
        {
            Effect effect = new(history.Kinds[operation], Value.Nil, history.Values[operand]);
            (bool isLegal, Value result) = history.Specification.Step(history.Values[state], effect);
            int newState = history.Values.Count;
            next = isLegal ? history.Values.Intern(result) : IllegalState;
            _size += 2 + result.Items.Length;
            _size += next == newState ? result.AsText.AsSpan().Length / CharactersPerItem : 0;
        }

        return next;
    }
}
