using Simulation.Kernel.Archives;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;

namespace Simulation.Kernel.Storage;

/// <summary>
/// A file of records that grows at the end, may be cut there, and may be trimmed at the front. Positions are
/// counted from 0 since the file was made, whatever was trimmed.
/// </summary>
/// <remarks>
/// To trim is to write what stays into a new file and to rename it: a sync that does not end leaves the old file whole,
/// as it leaves the <see cref="DiskCell{T}"/> with the image that lets the front go.
/// </remarks>
/// <typeparam name="T">A record; immutable.</typeparam>
public sealed class DiskLog<T> : DiskFile
{
    private readonly SpillingList<T> _records = new();
    private readonly DeferredCopy<T> _durable;
    private readonly DeferredCopy<T> _syncing;
    private long _first;
    private long _durableFirst;
    private long _unsyncedFrom;

    /// <summary>What the records from there on take; null where they have to be looked at again.</summary>
    private long? _unsyncedBytes;
    private long _syncingFirst;
    private long _syncingFrom;
    private readonly Func<T, T>? _garble;
    private readonly bool _isMirrored;
    private readonly Func<T, long>? _size;
    private SortedDictionary<long, T>? _damage;
    private SortedDictionary<long, T>? _durableDamage;
    private bool _isCut;
    private long _torn = -1;
    private long _durableTorn = -1;

    internal DiskLog(Func<T, T>? garble, bool isMirrored, Func<T, long>? size)
    {
        _durable = new DeferredCopy<T>(position => this[position]);
        _syncing = new DeferredCopy<T>(position => this[position]);
        _size = size;
        _garble = garble;
        _isMirrored = isMirrored;
    }

    /// <summary>The position of the first record that is still there.</summary>
    public long First => _first;

    /// <summary>The position that the next record will have.</summary>
    public long End => _first + _records.Count;

    internal override long RecordCount => _records.Count;

    internal override long UnsyncedBytes
    {
        get
        {
            if (_unsyncedBytes is { } known)
            {
                return known;
            }

            long size = 0;
            for (long position = _unsyncedFrom; _size is not null && position < End; position++)
            {
                size += _size(this[position]);
            }

            return size;
        }
    }

    internal override bool IsDirty => _isCut || _unsyncedFrom < End || _durableFirst != _first;

    /// <summary>
    /// The record at a position, from <see cref="First"/> to before <see cref="End"/>; what a reader that does
    /// not look at checksums takes for it, where it <see cref="IsDamaged"/>.
    /// </summary>
    public T this[long position] =>
        _damage is not null && _damage.TryGetValue(position, out T? read)
            ? read
            : _records[checked((int)(position - _first))];

    /// <summary>Whether the checksum of a record, over its content and its position, does not match.</summary>
    public bool IsDamaged(long position) => _damage?.ContainsKey(position) == true;

    /// <summary>The first damaged position; <see cref="End"/> when all records are sound.</summary>
    public long FirstDamaged => _damage is { Count: > 0 } ? _damage.Keys.First() : End;

    /// <summary>
    /// Whether nothing is wrong but that the file ends within its last record. Only a crash in the middle of a
    /// write does that, so that nobody has been told that the record was there.
    /// </summary>
    public bool IsOnlyTorn => _torn >= 0 && _torn == End - 1 && FirstDamaged == _torn;

    /// <summary>The records whose checksums match, in order: for what can be brought back from elsewhere.</summary>
    public IEnumerable<T> Sound()
    {
        for (long position = First; position < End; position++)
        {
            if (!IsDamaged(position))
            {
                yield return this[position];
            }
        }
    }

    /// <summary>
    /// Cuts the file before its first damaged record, for what must have no gaps; returns how many go.
    /// </summary>
    public long CutDamaged()
    {
        long count = End - FirstDamaged;
        if (count > 0)
        {
            CutFrom(FirstDamaged);
        }

        return count;
    }

    /// <summary>
    /// Lets old records of a long file leave the lab's memory, which nothing in the simulated world notices. A file
    /// keeps the first packer that it is given.
    /// </summary>
    public void SpillWith(RecordPacker<T> packer) => _durable.Records.Packer = _records.Packer ??= packer;

    /// <summary>Writes a record at the end.</summary>
    public void Append(T record)
    {
        _records.Add(record);
        _unsyncedBytes += _size?.Invoke(record) ?? 0;
    }

    /// <summary>
    /// Cuts the file so that it ends before a position; nothing when it ends there already.
    /// </summary>
    public void CutFrom(long position)
    {
        Invariant.That(position >= _first);
        if (position < End)
        {
            PrepareLoss();
            _records.KeepFirst((int)(position - _first));
            Forget(_damage, position, long.MaxValue);
            _unsyncedFrom = Math.Min(_unsyncedFrom, position);
            _isCut = true;
        }
    }

    /// <summary>
    /// Drops the records before a position; the file may then be empty and begin at the position.
    /// </summary>
    public void TrimBefore(long position)
    {
        int count = (int)Math.Min(_records.Count, position - _first);
        if (count > 0)
        {
            PrepareLoss();
            _records.RemoveFirst(count);
        }

        _first = Math.Max(_first, position);
        Forget(_damage, 0, _first);
        _unsyncedFrom = Math.Max(_unsyncedFrom, _first);
    }

    internal override void BeginSync()
    {
        _syncing.Clear();
        _syncingFirst = _first;
        _syncingFrom = _unsyncedFrom;
        _syncing.Add(_unsyncedFrom, (int)(End - _unsyncedFrom));
        _unsyncedFrom = End;
        _unsyncedBytes = 0;
        _isCut = false;
    }

    private bool IsRenaming => _syncingFirst > _durableFirst;

    internal override void EndSync(DiskDevice? device)
    {
        int kept = (int)Math.Max(0, Math.Min(_durable.Count, _syncingFrom - _durableFirst));
        if (kept < _durable.Count)
        {
            _durable.Records.KeepFirst(kept);
        }

        if (_syncingFirst > _durableFirst)
        {
            _durable.Records.RemoveFirst((int)Math.Min(_durable.Count, _syncingFirst - _durableFirst));
            _durableFirst = _syncingFirst;
        }

        _durableTorn = _durableTorn >= _syncingFrom ? -1 : _durableTorn;
        Forget(_durableDamage, _syncingFrom, long.MaxValue);
        Forget(_durableDamage, 0, _durableFirst);
        long from = _durableFirst + _durable.Count;
        Invariant.That(_syncing.Count == 0 || from == _syncingFrom);
        if (_syncing is { IsDeferred: true, Count: > 0 })
        {
            _durable.Add(from, _syncing.Count);
        }

        for (int place = 0; !_syncing.IsDeferred && place < _syncing.Count; place++)
        {
            _durable.Records.Add(_syncing.Records[place]);
        }

        _syncing.Clear();
        if (device is { HasRules: true })
        {
            Spoil(device, from);
        }
    }

    internal override void LoseSync()
    {
        if (IsRenaming)
        {
            WriteAgain();
            return;
        }

        long from = Math.Max(_syncingFrom, _durableFirst);
        int count = _syncing.Count;
        EndSync(null);
        for (int place = 0; place < count; place++)
        {
            Damage(from + place, Garbled(from + place));
        }
    }

    internal override void Tear(DiskRule rule)
    {
        // What was under way is torn together with what waited behind it.
        WriteAgain();
        BeginSync();
        int torn = rule.DrawTorn(_syncing.Count + 1);
        if (IsRenaming)
        {
            return;
        }

        if (torn < _syncing.Count)
        {
            _syncing.Records.KeepFirst(torn + 1);
        }

        EndSync(null);
        long last = _durableFirst + _durable.Count - 1;
        if (torn < _durable.Count && last >= _syncingFrom)
        {
            Damage(last, Garbled(last));
            _durableTorn = last;
        }
    }

    /// <summary>Leaves what a sync under way covers to the next one, as far as it was not trimmed since.</summary>
    private void WriteAgain()
    {
        if (_syncing.Count > 0)
        {
            _unsyncedFrom = Math.Max(_first, Math.Min(_unsyncedFrom, _syncingFrom));
            _unsyncedBytes = null;
            _syncing.Clear();
        }
    }

    internal override int Rot(Ratio share, RandomStream random)
    {
        int count = 0;
        for (long position = _durableFirst; position < _durableFirst + _durable.Count; position++)
        {
            if (share.Happens(random))
            {
                Damage(position, Garbled(position));
                count++;
            }
        }

        return count;
    }

    internal override void Crash()
    {
        _records.CopyFrom(_durable.Records);
        _first = _durableFirst;
        _unsyncedFrom = End;
        _unsyncedBytes = 0;
        _syncing.Clear();
        _isCut = false;
        _torn = _durableTorn;
        _damage = _durableDamage is null ? null : new SortedDictionary<long, T>(_durableDamage);
    }

    /// <summary>The file is about to lose records, which the disk may keep.</summary>
    private void PrepareLoss()
    {
        _durable.Complete();
        _syncing.Complete();
        _unsyncedBytes = null;
    }

    private static void Forget(SortedDictionary<long, T>? damage, long from, long end)
    {
        if (damage is { Count: > 0 })
        {
            Remove(damage, from, end);
        }
    }

    private static void Remove(SortedDictionary<long, T> damage, long from, long end)
    {
        foreach (long position in damage.Keys.Where(key => key >= from && key < end).ToArray())
        {
            damage.Remove(position);
        }
    }

    /// <summary>Decides what became of the records that have just been written.</summary>
    private void Spoil(DiskDevice device, long from)
    {
        for (long position = from; position < _durableFirst + _durable.Count; position++)
        {
            RecordFate fate = device.DecideRecord();
            if (fate == RecordFate.Misdirected && position > _durableFirst)
            {
                Damage(position - 1, _durable.Records[(int)(position - _durableFirst)]);
            }

            if (fate != RecordFate.Written)
            {
                Damage(position, Garbled(position));
            }
        }
    }

    private void Damage(long position, T read)
    {
        if (!_isMirrored)
        {
            (_durableDamage ??= [])[position] = read;
        }
    }

    private T Garbled(long position)
    {
        T whole = _durable.Records[(int)(position - _durableFirst)];
        return _garble is null ? whole : _garble(whole);
    }
}
