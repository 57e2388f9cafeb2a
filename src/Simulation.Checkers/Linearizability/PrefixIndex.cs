using Simulation.Histories;

namespace Simulation.Checkers.Linearizability;

/// <summary>
/// Finds the last observation of any string that starts with a given prefix. Such strings are adjacent in sorted order.
/// </summary>
internal sealed class PrefixIndex
{
    private readonly string[] _texts;
    private readonly RangeMaxTree _observations;

    /// <summary>The last observation of a value that is not a string, which matches every prefix.</summary>
    private readonly int _lastOfOtherValues = -1;

    /// <summary>Indexes the observed values.</summary>
    /// <param name="values">The interned values.</param>
    /// <param name="lastObservations">The last event that observes each value, or -1 if none does.</param>
    public PrefixIndex(ValueTable values, int[] lastObservations)
    {
        List<string> texts = [];
        List<int> events = [];
        for (int id = 0; id < lastObservations.Length; id++)
        {
            if (values[id].AsText is not { } text)
            {
                _lastOfOtherValues = Math.Max(_lastOfOtherValues, lastObservations[id]);
            }
            else if (lastObservations[id] >= 0)
            {
                texts.Add(text);
                events.Add(lastObservations[id]);
            }
        }

        _texts = [.. texts];
        int[] sortedEvents = [.. events];
        Array.Sort(_texts, sortedEvents, StringComparer.Ordinal);
        _observations = new RangeMaxTree(_texts.Length);
        for (int i = 0; i < _texts.Length; i++)
        {
            _observations.Set(i, sortedEvents[i]);
        }
    }

    /// <summary>Returns the last event that observes the state or an extension of it, or -1.</summary>
    public int LastObservationOf(Value state)
    {
        string prefix = state.AsText ?? "";
        int found = Array.BinarySearch(_texts, prefix, StringComparer.Ordinal);
        int start = found >= 0 ? found : ~found;
        int end = EndOfMatches(prefix, start);
        int last = start < end ? (int)_observations[_observations.IndexOfMax(start, end)] : -1;
        return Math.Max(last, _lastOfOtherValues);
    }

    /// <summary>Returns the index after the last match. The search gallops, because most ranges are short.</summary>
    private int EndOfMatches(string prefix, int start)
    {
        int end = start;
        for (int stride = 1; stride > 0; )
        {
            bool isMatch =
                end + stride <= _texts.Length
                && _texts[end + stride - 1].StartsWith(prefix, StringComparison.Ordinal);
            (end, stride) = isMatch ? (end + stride, stride * 2) : (end, stride / 2);
        }

        return end;
    }
}
