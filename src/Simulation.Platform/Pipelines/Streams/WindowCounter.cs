using System.Runtime.InteropServices;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>The record count for a key in a window.</summary>
/// <param name="Window">The window's start in nanoseconds, or 0 if there are no windows.</param>
/// <param name="Key">The key, or the record's id if there are no windows.</param>
/// <param name="Total">The number of records so far.</param>
/// <param name="New">The number of records not included in an earlier result.</param>
/// <param name="Names">The history ids of all records, new ones last, or null if no history is
/// recorded.</param>
internal readonly record struct WindowResult(long Window, long Key, long Total, long New, Value[]? Names);

/// <summary>
/// Counts records by tumbling window and key, and emits a window when the watermark passes its end. Late
/// records update it until the allowed lateness expires. Without windows, each record is emitted immediately.
/// </summary>
internal sealed class WindowCounter(SimDuration? window, SimDuration lateness)
{
    private readonly long _windowSize = window?.Nanoseconds ?? 0;

    /// <summary>The open windows, by start time.</summary>
    private readonly SortedDictionary<long, Dictionary<long, Count>> _windows = [];

    private readonly List<WindowResult> _pendingResults = [];
    private (long Start, Dictionary<long, Count>? Counts) _lastUsedWindow;

    public long Watermark { get; private set; } = WatermarkGenerator.Unknown;

    /// <summary>Returns the start of the window that contains an event time.</summary>
    public static long WindowStartOf(long time, long length) =>
        time >= 0 ? time - time % length : -((-time + length - 1) / length * length);

    /// <summary>Adds records and returns the number dropped as late.</summary>
    public int Add(RecordBuffer records)
    {
        int late = 0;
        ReadOnlySpan<long> times = records.Times;
        ReadOnlySpan<long> keys = records.Keys;
        for (int index = 0; index < times.Length; index++)
        {
            if (_windowSize == 0)
            {
                _pendingResults.Add(
                    new WindowResult(0, keys[index], 1, 1, records.Names is { } names ? [names[index]] : null)
                );
            }
            else if (!TryAdd(times[index], keys[index], records.Names?[index]))
            {
                late++;
            }
        }

        return late;
    }

    /// <summary>Advances the watermark, firing and then closing windows.</summary>
    public void Advance(long watermark)
    {
        if (_windowSize == 0)
        {
            Watermark = watermark;
            return;
        }

        foreach ((long start, Dictionary<long, Count> counts) in _windows)
        {
            long end = start + _windowSize;
            if (end > watermark)
            {
                break;
            }

            if (end > Watermark)
            {
                foreach (long key in counts.Keys.Order())
                {
                    Emit(start, key, ref CollectionsMarshal.GetValueRefOrNullRef(counts, key));
                }
            }
        }

        Watermark = watermark;
        while (_windows.Count > 0 && _windows.Keys.First() is var first && IsClosed(first))
        {
            _windows.Remove(first);
            _lastUsedWindow = default;
        }
    }

    /// <summary>Returns and clears the pending results, in a deterministic order.</summary>
    public WindowResult[] TakeResults()
    {
        WindowResult[] results = [.. _pendingResults];
        _pendingResults.Clear();
        return results;
    }

    /// <summary>Serializes the state for a snapshot.</summary>
    public Value ToValue() =>
        Value.Of(
            Value.Of(Watermark),
            Value.Of([
                .. from window in _windows
                from key in window.Value.Keys.Order()
                let count = window.Value[key]
                select Value.Of(
                    Value.Of(window.Key),
                    Value.Of(key),
                    Value.Of(count.Total),
                    Value.Of(count.EmittedTotal),
                    count.Names is null ? Value.Nil : Value.Of([.. count.Names])
                ),
            ])
        );

    /// <summary>Restores a snapshot. Must be called before any record is added.</summary>
    public void Restore(Value snapshot)
    {
        Watermark = snapshot.Items[0].AsNumber;
        foreach (Value entry in snapshot.Items[1].Items)
        {
            ReadOnlySpan<Value> parts = entry.Items;
            CountsOf(parts[0].AsNumber)[parts[1].AsNumber] = new Count
            {
                Total = parts[2].AsNumber,
                EmittedTotal = parts[3].AsNumber,
                Names = parts[4].IsNil ? null : [.. parts[4].Items],
            };
        }
    }

    private bool IsClosed(long start) => start + _windowSize + lateness.Nanoseconds <= Watermark;

    private bool TryAdd(long time, long key, Value? name)
    {
        long start = WindowStartOf(time, _windowSize);
        if (IsClosed(start))
        {
            return false;
        }

        ref Count count = ref CollectionsMarshal.GetValueRefOrAddDefault(CountsOf(start), key, out _);
        count.Total++;
        if (name is { } known)
        {
            (count.Names ??= []).Add(known);
        }

        if (start + _windowSize <= Watermark)
        {
            Emit(start, key, ref count);
        }

        return true;
    }

    private void Emit(long start, long key, ref Count count)
    {
        _pendingResults.Add(
            new WindowResult(
                start,
                key,
                count.Total,
                count.Total - count.EmittedTotal,
                count.Names is null ? null : [.. count.Names]
            )
        );
        count.EmittedTotal = count.Total;
    }

    private Dictionary<long, Count> CountsOf(long start)
    {
        if (_lastUsedWindow.Counts is { } last && _lastUsedWindow.Start == start)
        {
            return last;
        }

        if (!_windows.TryGetValue(start, out Dictionary<long, Count>? counts))
        {
            counts = [];
            _windows.Add(start, counts);
        }

        _lastUsedWindow = (start, counts);
        return counts;
    }

    private struct Count
    {
        public long Total;
        public long EmittedTotal;
        public List<Value>? Names;
    }
}
