using System.Runtime.InteropServices;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// Compares the sink's results with the ground truth: the same log processed without failures or delays.
/// </summary>
internal sealed class StreamAudit
{
    private readonly StreamMeters _meters;
    private readonly long _windowSize;
    private readonly long _allowedLateness;
    private readonly long[] _nextUnreadPosition;
    private readonly long[] _sinkWatermarks;
    private readonly SortedDictionary<long, Dictionary<long, Tally>> _windows = [];
    private readonly SortedSet<long> _uncheckedWindows = [];
    private long _checkedUntil = WatermarkGenerator.Unknown;

    public StreamAudit(StreamMeters meters, StreamSetting setting, int partitions)
    {
        _meters = meters;
        _windowSize = setting.Window?.Nanoseconds ?? 0;
        _allowedLateness = setting.AllowedLateness.Nanoseconds;
        _nextUnreadPosition = new long[partitions];
        _sinkWatermarks = [.. Enumerable.Repeat(WatermarkGenerator.Unknown, setting.Parallelism)];
    }

    /// <summary>Counts a record that a worker read. Returns false for a replay.</summary>
    public bool TryCountRead(int partition, in SourceRecord record)
    {
        if (record.Position < _nextUnreadPosition[partition])
        {
            return false;
        }

        _nextUnreadPosition[partition] = record.Position + 1;
        if (_windowSize > 0)
        {
            long start = WindowCounter.WindowStartOf(record.EventTime, _windowSize);
            TallyOf(start, record.Key).ReadCount++;
            if (start < _checkedUntil)
            {
                _meters.MissingRecords.Add();
            }
        }

        return true;
    }

    /// <summary>
    /// Counts a result that became visible. If <c>replaces</c> is set, it overwrites the previous result for
    /// its window and key.
    /// </summary>
    public void OnResult(in WindowResult result, bool replaces, SimTime now)
    {
        _meters.Results.Add();
        ref Tally tally = ref TallyOf(result.Window, result.Key);
        long before = Math.Max(0, tally.PublishedCount - (_windowSize > 0 ? tally.ReadCount : 1));
        tally.PublishedCount = replaces ? result.Total : tally.PublishedCount + result.New;
        long after = Math.Max(0, tally.PublishedCount - (_windowSize > 0 ? tally.ReadCount : 1));
        _meters.DuplicateRecords.Add(Math.Max(0, after - before));
        if (_windowSize > 0)
        {
            _meters.ResultDelay.Record(
                new SimDuration(Math.Max(0, now.Nanoseconds - result.Window - _windowSize))
            );
        }
    }

    /// <summary>
    /// Counts a transaction whose results are lost. With windows, the missing records are counted when they close.
    /// </summary>
    public void OnTransactionExpired(int resultCount)
    {
        _meters.TransactionsExpired.Add();
        _meters.MissingRecords.Add(_windowSize > 0 ? 0 : resultCount);
    }

    /// <summary>
    /// Records that the sink has a worker's results up to a watermark, and checks the windows that are now
    /// closed for all workers.
    /// </summary>
    public void OnSinkWatermark(int worker, long watermark)
    {
        _sinkWatermarks[worker] = Math.Max(_sinkWatermarks[worker], watermark);
        long all = _sinkWatermarks.Min();
        while (
            _windowSize > 0
            && all != WatermarkGenerator.Unknown
            && _uncheckedWindows.Count > 0
            && _uncheckedWindows.Min is var start
            && start + _windowSize + _allowedLateness <= all
        )
        {
            _uncheckedWindows.Remove(start);
            _checkedUntil = Math.Max(_checkedUntil, start + _windowSize);
            _meters.MissingRecords.Add(
                _windows[start].Values.Sum(tally => Math.Max(0, tally.ReadCount - tally.PublishedCount))
            );
        }
    }

    private ref Tally TallyOf(long start, long key)
    {
        if (!_windows.TryGetValue(start, out Dictionary<long, Tally>? tallies))
        {
            tallies = [];
            _windows.Add(start, tallies);
            if (start >= _checkedUntil)
            {
                _uncheckedWindows.Add(start);
            }
        }

        return ref CollectionsMarshal.GetValueRefOrAddDefault(tallies, key, out _);
    }

    private struct Tally
    {
        public long ReadCount;
        public long PublishedCount;
    }
}
