using Simulation.Checkers.Specifications;

namespace Simulation.Checkers.Linearizability;

/// <summary>
/// Indexes the values that later operations observe, so that a search can prune configurations that cannot
/// produce them.
/// </summary>
internal sealed class Lookahead
{
    private readonly ObjectHistory _history;
    private readonly int[] _lastObservation;
    private readonly List<int> _lastUseByState = [];
    private readonly int[] _observedValues = [];
    private readonly PrefixIndex? _prefixes;
    private readonly int[] _nextRead = [];
    private readonly int[] _writesBefore = [];

    private const int NotComputed = -2;

    public Lookahead(ObjectHistory history)
    {
        _history = history;
        _lastObservation = new int[history.Values.Count];
        Array.Fill(_lastObservation, -1);
        for (int i = 0; i < history.Count; i++)
        {
            bool isWrite = history.Kinds[i] == EffectKind.Writes;
            HasComputations |= history.Kinds[i] == EffectKind.Computes;
            HasPartialReads |=
                history.Kinds[i] is EffectKind.Differs or EffectKind.Acts or EffectKind.Observes;
            HasOpenWrites |= isWrite && history.IsOpen(i);
            int expected = history.ExpectedValueIds[i];
            if (expected >= 0)
            {
                _lastObservation[expected] = Math.Max(
                    _lastObservation[expected],
                    history.CompletionEvents[i]
                );
            }
        }

        if (HasComputations)
        {
            _nextRead = new int[history.Events.Length + 1];
            _writesBefore = new int[history.Events.Length + 1];
            Scan();
        }

        if (HasComputations && history.Specification.AppendsText)
        {
            _prefixes = new PrefixIndex(history.Values, _lastObservation);
        }
        else if (HasComputations)
        {
            _observedValues =
            [
                .. Enumerable
                    .Range(0, _lastObservation.Length)
                    .Where(value => _lastObservation[value] >= 0)
                    .OrderByDescending(value => _lastObservation[value]),
            ];
        }
    }

    /// <summary>Whether any operation computes the new state from the old one, as an append does.</summary>
    public bool HasComputations { get; }

    /// <summary>Whether any write never completes.</summary>
    public bool HasOpenWrites { get; }

    private bool HasPartialReads { get; }

    /// <summary>
    /// Returns whether an operation that has not completed by a position may observe the value.
    /// </summary>
    public bool IsObservedAfter(int value, int position) =>
        HasComputations || HasPartialReads || _lastObservation[value] > position;

    /// <summary>Returns the first read invoked at or after a position, or -1.</summary>
    public int NextRead(int position) => _nextRead[position];

    /// <summary>
    /// Returns whether a read can return its recorded value, given the state at a position. Assumes that no
    /// pending write takes effect.
    /// </summary>
    public bool CanSatisfyRead(int state, int read, int position) =>
        _writesBefore[_history.CompletionEvents[read]] > _writesBefore[position]
        || (state != StateTable.UnobservableState && CanBecome(state, _history.ExpectedValueIds[read]));

    /// <summary>
    /// Returns the completion of the last read whose value is reachable from a state by computed updates. If
    /// any operation observes only part of the state, such as a failed compare-and-set, every state matters
    /// until the end.
    /// </summary>
    public int LastUse(int state)
    {
        if (state == StateTable.UnobservableState)
        {
            return -1;
        }

        while (_lastUseByState.Count <= state)
        {
            _lastUseByState.Add(NotComputed);
        }

        if (_lastUseByState[state] == NotComputed)
        {
            _lastUseByState[state] = HasPartialReads ? int.MaxValue : ComputeLastUse(state);
        }

        return _lastUseByState[state];
    }

    private int ComputeLastUse(int state)
    {
        if (_prefixes is not null)
        {
            return _prefixes.LastObservationOf(_history.Values[state]);
        }

        for (int i = 0; i < _observedValues.Length; i++)
        {
            if (CanBecome(state, _observedValues[i]))
            {
                return _lastObservation[_observedValues[i]];
            }
        }

        return -1;
    }

    private bool CanBecome(int state, int value) =>
        _history.Specification.CanBecome(_history.Values[state], _history.Values[value]);

    private void Scan()
    {
        int[] events = _history.Events;
        for (int at = 0; at < events.Length; at++)
        {
            bool isWrite = events[at] >= 0 && _history.Kinds[events[at]] == EffectKind.Writes;
            _writesBefore[at + 1] = _writesBefore[at] + (isWrite ? 1 : 0);
        }

        _nextRead[events.Length] = -1;
        for (int at = events.Length - 1; at >= 0; at--)
        {
            bool isRead = events[at] >= 0 && _history.Kinds[events[at]] == EffectKind.Reads;
            _nextRead[at] = isRead ? events[at] : _nextRead[at + 1];
        }
    }
}
