using Simulation.Kernel;
using Simulation.Kernel.Storage;

namespace Simulation.Messaging.Logs.Records;

/// <summary>A leader epoch and the offset after its last record.</summary>
internal readonly record struct EpochEnd(int Epoch, long End);

/// <summary>
/// A replica's log: batches in offset order, and the start offset of each leader epoch. Two logs are
/// identical up to the point at which their epochs diverge.
/// </summary>
/// <remarks>
/// Source: KIP-101, "Alter Replication Protocol to use Leader Epoch rather than High Watermark for
/// Truncation".
/// </remarks>
internal sealed class PartitionLog
{
    private readonly DiskLog<RecordBatch> _file;
    private readonly List<RecordBatch> _readBuffer = [];

    /// <summary>The epochs that have records, each with the offset of its first one.</summary>
    private readonly List<(int Epoch, long First)> _epochs = [];

    /// <summary>The next offset while the log is empty.</summary>
    private long _nextOffsetIfEmpty;

    /// <summary>Recovers the log from disk, truncating it at the first corrupt batch.</summary>
    public PartitionLog(DiskLog<RecordBatch> file)
    {
        _file = file;
        DamagedCount = file.CutDamaged();
        for (long position = file.First; position < file.End; position++)
        {
            RecordEpoch(file[position]);
        }

        RefreshBounds();
    }

    /// <summary>The number of batches that recovery truncated because of corruption.</summary>
    public long DamagedCount { get; }

    /// <summary>The log start offset.</summary>
    public long StartOffset { get; private set; }

    /// <summary>The log end offset, which the next record gets.</summary>
    public long EndOffset { get; private set; }

    /// <summary>The epoch of the last record, or -1 if there is none.</summary>
    public int LastEpoch { get; private set; } = -1;

    /// <summary>All batches in offset order.</summary>
    public IEnumerable<RecordBatch> Batches
    {
        get
        {
            for (long position = _file.First; position < _file.End; position++)
            {
                yield return _file[position];
            }
        }
    }

    /// <summary>The last batch, or null if the log is empty.</summary>
    public RecordBatch? LastBatch { get; private set; }

    /// <summary>Appends a batch. An empty log starts at the batch, even if that is before its end offset.</summary>
    public void Append(RecordBatch batch)
    {
        Invariant.That(batch.FirstOffset >= EndOffset || LastBatch is null);
        _file.Append(batch);
        RecordEpoch(batch);
        StartOffset = LastBatch is null ? batch.FirstOffset : StartOffset;
        LastBatch = batch;
        EndOffset = batch.EndOffset;
    }

    /// <summary>
    /// Removes the batches that extend beyond an offset. If the offset is below the log start offset, the log
    /// restarts there.
    /// </summary>
    public void TruncateTo(long end)
    {
        _nextOffsetIfEmpty = Math.Min(StartOffset, end);
        long position = _file.End;
        while (position > _file.First && _file[position - 1].EndOffset > end)
        {
            position--;
        }

        _file.CutFrom(position);
        RefreshBounds();
        _epochs.RemoveAll(epoch => epoch.First >= EndOffset || LastBatch is null);
        LastEpoch = _epochs.Count > 0 ? _epochs[^1].Epoch : -1;
    }

    /// <summary>Removes leading batches that match a predicate, but never the last batch.</summary>
    public void TrimWhile(Func<RecordBatch, bool> isExpired)
    {
        long position = _file.First;
        while (position < _file.End - 1 && isExpired(_file[position]))
        {
            position++;
        }

        _file.TrimBefore(position);
        RefreshBounds();
    }

    /// <summary>Discards all batches and restarts the log at an offset.</summary>
    public void RestartAtOffset(long offset)
    {
        _file.CutFrom(_file.First);
        _epochs.Clear();
        _nextOffsetIfEmpty = offset;
        LastEpoch = -1;
        RefreshBounds();
    }

    /// <summary>Replaces all batches before an offset with their compacted form.</summary>
    public void ReplaceBefore(long end, IReadOnlyList<RecordBatch> batches)
    {
        List<RecordBatch> all = [.. batches, .. Batches.Where(batch => batch.EndOffset > end)];
        _file.CutFrom(_file.First);
        foreach (RecordBatch batch in all)
        {
            _file.Append(batch);
        }

        RefreshBounds();
    }

    /// <summary>
    /// Returns the end of a leader epoch, or of the latest earlier epoch if it has no records.
    /// </summary>
    public EpochEnd EndOfEpoch(int epoch)
    {
        int index = _epochs.Count - 1;
        while (index >= 0 && _epochs[index].Epoch > epoch)
        {
            index--;
        }

        return index < 0 ? new EpochEnd(-1, StartOffset)
            : index == _epochs.Count - 1 ? new EpochEnd(_epochs[index].Epoch, EndOffset)
            : new EpochEnd(_epochs[index].Epoch, _epochs[index + 1].First);
    }

    /// <summary>
    /// Reads batches starting with the one that contains an offset. Returns at least one if any is in range.
    /// </summary>
    /// <param name="from">The first offset to read. Its whole batch is returned.</param>
    /// <param name="end">The offset after the last one to read.</param>
    /// <param name="sizeMax">The size in bytes at which reading stops.</param>
    public RecordBatch[] Read(long from, long end, long sizeMax)
    {
        if (from >= end)
        {
            return [];
        }

        // Fast path: a caught-up reader fetches only the last batch.
        if (LastBatch is { } last && last.FirstOffset == from && sizeMax > 0)
        {
            return [last];
        }

        _readBuffer.Clear();
        long size = 0;
        for (long position = PositionOf(from); position < _file.End && size < sizeMax; position++)
        {
            RecordBatch batch = _file[position];
            if (batch.FirstOffset >= end)
            {
                break;
            }

            _readBuffer.Add(batch);
            size += batch.PayloadBytes;
        }

        return [.. _readBuffer];
    }

    /// <summary>Returns the batch that ends at an offset, or null if there is none.</summary>
    public RecordBatch? FindBatchEndingAt(long offset)
    {
        if (offset <= StartOffset || offset > EndOffset)
        {
            return null;
        }

        RecordBatch batch = LastBatch?.EndOffset == offset ? LastBatch : _file[PositionOf(offset - 1)];
        return batch.EndOffset == offset ? batch : null;
    }

    /// <summary>Returns the file position of the first batch that extends beyond an offset.</summary>
    /// <remarks>
    /// Uses exponential search from the end, because most readers are near it and old batches are packed.
    /// </remarks>
    private long PositionOf(long offset)
    {
        long position = _file.End;
        long low = _file.First;
        for (long step = 1; position - step >= low; step *= 2)
        {
            if (_file[position - step].EndOffset <= offset)
            {
                low = position - step + 1;
                break;
            }

            position -= step;
        }

        while (low < position)
        {
            long middle = low + (position - low) / 2;
            if (_file[middle].EndOffset > offset)
            {
                position = middle;
            }
            else
            {
                low = middle + 1;
            }
        }

        return position;
    }

    private void RefreshBounds()
    {
        StartOffset = _file.First < _file.End ? _file[_file.First].FirstOffset : _nextOffsetIfEmpty;
        LastBatch = _file.First < _file.End ? _file[_file.End - 1] : null;
        EndOffset = LastBatch?.EndOffset ?? _nextOffsetIfEmpty;
    }

    private void RecordEpoch(RecordBatch batch)
    {
        if (batch.LeaderEpoch > LastEpoch)
        {
            _epochs.Add((batch.LeaderEpoch, batch.FirstOffset));
            LastEpoch = batch.LeaderEpoch;
        }
    }
}
