using Simulation.Kernel;
using Simulation.Kernel.Storage;

namespace Simulation.Components.Logs.Records;

/// <summary>Where a leader's records end in a log.</summary>
/// <param name="Epoch">The leader's epoch.</param>
/// <param name="End">The offset behind its last record.</param>
internal readonly record struct EpochEnd(int Epoch, long End);

/// <summary>
/// A replica's copy of a partition: batches in the order of their offsets, and which leader each one is from. Two logs
/// are equal up to where the epochs of their leaders part.
/// </summary>
/// <remarks>Source: KIP-101, "Alter Replication Protocol to use Leader Epoch rather than High Watermark for
/// Truncation".</remarks>
internal sealed class PartitionLog
{
    private readonly DiskLog<RecordBatch> _file;
    private readonly List<RecordBatch> _read = [];

    /// <summary>The epochs that have records, each with the offset of its first one.</summary>
    private readonly List<(int Epoch, long First)> _epochs = [];

    /// <summary>Where the next record goes while there is none.</summary>
    private long _emptyAt;

    /// <summary>Reads what a disk has kept; what is damaged ends the log, as a broker finds by its checksums.</summary>
    public PartitionLog(DiskLog<RecordBatch> file)
    {
        _file = file;
        DamagedCount = file.CutDamaged();
        for (long position = file.First; position < file.End; position++)
        {
            NoteEpoch(file[position]);
        }

        FindEnds();
    }

    /// <summary>How many batches were cut off at the start, since they or some before them were damaged.</summary>
    public long DamagedCount { get; }

    /// <summary>The first offset that is still there.</summary>
    public long Start { get; private set; }

    /// <summary>The offset that the next record gets.</summary>
    public long End { get; private set; }

    /// <summary>The epoch of the last record; -1 without any.</summary>
    public int LastEpoch { get; private set; } = -1;

    /// <summary>All batches, from the first.</summary>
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

    /// <summary>The last batch; null without any.</summary>
    public RecordBatch? Last { get; private set; }

    /// <summary>Writes a batch behind all others.</summary>
    public void Append(RecordBatch batch)
    {
        Invariant.That(batch.FirstOffset >= End);
        _file.Append(batch);
        NoteEpoch(batch);
        Start = Last is null ? batch.FirstOffset : Start;
        Last = batch;
        End = batch.EndOffset;
    }

    /// <summary>Cuts off the batches that reach beyond an offset.</summary>
    public void CutTo(long end)
    {
        _emptyAt = Start;
        long position = _file.End;
        while (position > _file.First && _file[position - 1].EndOffset > end)
        {
            position--;
        }

        _file.CutFrom(position);
        FindEnds();
        _epochs.RemoveAll(epoch => epoch.First >= End);
        LastEpoch = _epochs.Count > 0 ? _epochs[^1].Epoch : -1;
    }

    /// <summary>Drops the batches at the front for which a test holds, but never the last of all.</summary>
    public void TrimWhile(Func<RecordBatch, bool> isOver)
    {
        long position = _file.First;
        while (position < _file.End - 1 && isOver(_file[position]))
        {
            position++;
        }

        _file.TrimBefore(position);
        FindEnds();
    }

    /// <summary>Drops all, and goes on at an offset: what comes next is not there any more.</summary>
    public void BeginAt(long offset)
    {
        _file.CutFrom(_file.First);
        _epochs.Clear();
        _emptyAt = offset;
        LastEpoch = -1;
        FindEnds();
    }

    /// <summary>Puts other batches in the place of all before an offset, as compaction does.</summary>
    public void ReplaceBefore(long end, IReadOnlyList<RecordBatch> batches)
    {
        List<RecordBatch> all = [.. batches, .. Batches.Where(batch => batch.FirstOffset >= end)];
        _file.CutFrom(_file.First);
        foreach (RecordBatch batch in all)
        {
            _file.Append(batch);
        }

        FindEnds();
    }

    /// <summary>
    /// Where the records of a leader end here; where it has none, those of the last leader before it.
    /// </summary>
    public EpochEnd EndOf(int epoch)
    {
        int place = _epochs.Count - 1;
        while (place >= 0 && _epochs[place].Epoch > epoch)
        {
            place--;
        }

        return place < 0 ? new EpochEnd(-1, Start)
            : place == _epochs.Count - 1 ? new EpochEnd(_epochs[place].Epoch, End)
            : new EpochEnd(_epochs[place].Epoch, _epochs[place + 1].First);
    }

    /// <summary>The batches from the one with an offset on, at least one where there is any.</summary>
    /// <param name="from">The offset; what is in its batch before it comes along.</param>
    /// <param name="end">Behind the last offset to read.</param>
    /// <param name="sizeMax">How many bytes are enough.</param>
    public RecordBatch[] Read(long from, long end, long sizeMax)
    {
        if (from >= end)
        {
            return [];
        }

        // Who keeps up asks for the last batch.
        if (Last is { } last && last.FirstOffset == from && sizeMax > 0)
        {
            return [last];
        }

        _read.Clear();
        long size = 0;
        for (long position = PositionOf(from); position < _file.End && size < sizeMax; position++)
        {
            RecordBatch batch = _file[position];
            if (batch.FirstOffset >= end)
            {
                break;
            }

            _read.Add(batch);
            size += batch.PayloadBytes;
        }

        return [.. _read];
    }

    /// <summary>The batch that ends at an offset; null where none does.</summary>
    public RecordBatch? EndingAt(long offset)
    {
        if (offset <= Start || offset > End)
        {
            return null;
        }

        RecordBatch batch = Last?.EndOffset == offset ? Last : _file[PositionOf(offset - 1)];
        return batch.EndOffset == offset ? batch : null;
    }

    /// <summary>The first position whose batch reaches beyond an offset.</summary>
    /// <remarks>Searches from the end in growing steps: most readers are near it, and old batches are packed.</remarks>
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

    private void FindEnds()
    {
        Start = _file.First < _file.End ? _file[_file.First].FirstOffset : _emptyAt;
        Last = _file.First < _file.End ? _file[_file.End - 1] : null;
        End = Last?.EndOffset ?? _emptyAt;
    }

    private void NoteEpoch(RecordBatch batch)
    {
        if (batch.LeaderEpoch > LastEpoch)
        {
            _epochs.Add((batch.LeaderEpoch, batch.FirstOffset));
            LastEpoch = batch.LeaderEpoch;
        }
    }
}
