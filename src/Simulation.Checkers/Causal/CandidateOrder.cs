using Simulation.Checkers.Sessions;

namespace Simulation.Checkers.Causal;

/// <summary>
/// A total order of a log's steps that respects causality and otherwise follows completion order. It explains most
/// reads of a real history. The others are called stale, and a checker needs to search only around them.
/// </summary>
internal sealed class CandidateOrder
{
    private readonly SessionLog _log;
    private readonly int[] _positionByStep;
    private readonly int[] _nextWriteByWrite;

    /// <summary>The writes, sorted by key and position.</summary>
    private readonly int[] _writes;
    private readonly int[] _writePositions;
    private readonly int[] _startByKey;

    private CandidateOrder(SessionLog log, int[] steps)
    {
        _log = log;
        _positionByStep = new int[log.Count];
        _nextWriteByWrite = new int[log.Count];
        _startByKey = new int[log.KeyCount + 1];
        for (int step = 0; step < log.Count; step++)
        {
            _startByKey[log.Keys[step] + 1] += log.IsWrite(step) ? 1 : 0;
        }

        for (int key = 0; key < log.KeyCount; key++)
        {
            _startByKey[key + 1] += _startByKey[key];
        }

        _writes = new int[_startByKey[^1]];
        _writePositions = new int[_writes.Length];
        int[] ends = _startByKey[1..];
        for (int position = steps.Length - 1; position >= 0; position--)
        {
            int step = steps[position];
            _positionByStep[step] = position;
            if (log.IsWrite(step))
            {
                int index = --ends[log.Keys[step]];
                _writes[index] = step;
                _writePositions[index] = position;
                _nextWriteByWrite[step] = WriteAt(log.Keys[step], index + 1);
            }
        }
    }

    /// <summary>Orders a log. Returns null if the causal order and the extra edges form a cycle.</summary>
    /// <param name="log">The steps.</param>
    /// <param name="extra">For each step, additional steps that must precede it, or null.</param>
    /// <param name="cycle">The cycle, if any.</param>
    public static CandidateOrder? Of(SessionLog log, List<int>?[]? extra, out List<int>? cycle) =>
        CausalOrder.Sort(log, Guarantee.CausalConvergence, extra, out cycle) is { } steps
            ? new CandidateOrder(log, steps)
            : null;

    public int PositionOf(int step) => _positionByStep[step];

    /// <summary>
    /// Returns the write that replaces the version that a step read or wrote, or <see cref="SessionLog.NoStep"/>.
    /// </summary>
    public int OverwriterOf(int step)
    {
        int version = _log.IsWrite(step) ? step : _log.SourceWrites[step];
        int key = _log.Keys[step];
        return version >= 0 ? _nextWriteByWrite[version] : WriteAt(key, _startByKey[key]);
    }

    /// <summary>Returns whether a read follows the write that replaces the version that it returned.</summary>
    public bool IsStale(int read) => HorizonOf(read) < PositionOf(read);

    /// <summary>
    /// Returns the horizon of each read of a session. A read can see all steps at positions before its horizon, because
    /// none of them replaces a version that this read or a later one returned. Horizons never decrease.
    /// </summary>
    public int[] HorizonsOf(int[] reads)
    {
        int[] horizons = new int[reads.Length];
        int horizon = int.MaxValue;
        for (int i = reads.Length - 1; i >= 0; i--)
        {
            horizon = Math.Min(horizon, HorizonOf(reads[i]));
            horizons[i] = horizon;
        }

        return horizons;
    }

    /// <summary>Returns a key's writes from one position up to, but not including, another.</summary>
    public ReadOnlySpan<int> WritesBetween(int key, int from, int to) =>
        _writes.AsSpan(FirstWriteFrom(key, from)..FirstWriteFrom(key, to));

    private int HorizonOf(int read) =>
        OverwriterOf(read) is >= 0 and int write
            ? Math.Min(PositionOf(write), PositionOf(read))
            : PositionOf(read);

    private int WriteAt(int key, int index) =>
        index < _startByKey[key + 1] ? _writes[index] : SessionLog.NoStep;

    private int FirstWriteFrom(int key, int position)
    {
        int start = _startByKey[key];
        int found = Array.BinarySearch(_writePositions, start, _startByKey[key + 1] - start, position);
        return found >= 0 ? found : ~found;
    }
}
