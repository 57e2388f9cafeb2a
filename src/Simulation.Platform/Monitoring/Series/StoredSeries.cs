namespace Simulation.Platform.Monitoring.Series;

/// <summary>
/// The samples of one series, with timestamps in milliseconds. After a staleness marker, the series has no
/// value until the next sample.
/// </summary>
internal sealed class StoredSeries(SeriesName name)
{
    /// <summary>
    /// The marker's bit pattern, which distinguishes it from an ordinary NaN that a rule may compute.
    /// </summary>
    private const long StaleBits = 0x7FF8_0000_0000_0002;

    /// <summary>The staleness marker.</summary>
    public static readonly double StaleMarker = BitConverter.Int64BitsToDouble(StaleBits);

    private (long Time, double Value)[] _samples = new (long, double)[8];
    private int _firstIndex;
    private int _endIndex;

    public LabelSet Labels => name.Labels;

    /// <summary>The number of stored samples and markers.</summary>
    public int Count => _endIndex - _firstIndex;

    /// <summary>Whether the latest entry is a staleness marker.</summary>
    public bool IsStale => Count > 0 && IsStaleMarker(_samples[_endIndex - 1].Value);

    /// <summary>Appends a sample. Returns false unless it is newer than all stored samples.</summary>
    public bool TryAppend(long time, double value)
    {
        if (Count > 0 && time <= _samples[_endIndex - 1].Time)
        {
            return false;
        }

        if (_endIndex == _samples.Length)
        {
            CompactOrGrow();
        }

        _samples[_endIndex++] = (time, value);
        return true;
    }

    /// <summary>Appends a staleness marker. Returns false if the series is empty or already stale.</summary>
    public bool MarkStale(long time) => Count > 0 && !IsStale && TryAppend(time, StaleMarker);

    /// <summary>
    /// Returns the latest value within the lookback window, or null if there is none or the series is stale.
    /// </summary>
    public double? ValueAt(long time, long lookback)
    {
        int index = IndexAfter(time) - 1;
        return
            index >= _firstIndex
            && _samples[index].Time > time - lookback
            && !IsStaleMarker(_samples[index].Value)
            ? _samples[index].Value
            : null;
    }

    /// <summary>Returns the samples in the range (after, until], without markers.</summary>
    public IEnumerable<(long Time, double Value)> SamplesBetween(long after, long until)
    {
        for (int index = IndexAfter(after); index < _endIndex && _samples[index].Time <= until; index++)
        {
            if (!IsStaleMarker(_samples[index].Value))
            {
                yield return _samples[index];
            }
        }
    }

    /// <summary>Deletes samples up to the given time, but always keeps the latest.</summary>
    public void Trim(long until)
    {
        while (Count > 1 && _samples[_firstIndex].Time <= until)
        {
            _firstIndex++;
        }
    }

    /// <summary>Returns the index of the first sample after the given time.</summary>
    private int IndexAfter(long time)
    {
        int low = _firstIndex;
        int high = _endIndex;
        while (low < high)
        {
            int middle = (low + high) / 2;
            if (_samples[middle].Time <= time)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low;
    }

    private void CompactOrGrow()
    {
        int count = Count;
        (long, double)[] samples =
            count * 2 > _samples.Length ? new (long, double)[_samples.Length * 2] : _samples;
        Array.Copy(_samples, _firstIndex, samples, 0, count);
        (_samples, _firstIndex, _endIndex) = (samples, 0, count);
    }

    private static bool IsStaleMarker(double value) => BitConverter.DoubleToInt64Bits(value) == StaleBits;
}
