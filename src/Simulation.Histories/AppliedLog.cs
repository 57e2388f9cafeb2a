using System.Collections;
using System.Runtime.InteropServices;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>
/// The changes of a <see cref="GroundTruth"/> in order, those of its aftermath too. A component with few keys that
/// change all the time, such as the partitions of a log, has their copies numbered: what these showed near the end of a
/// long run is found without reading all of it. Other keys take no memory once their changes are packed.
/// </summary>
public sealed class AppliedLog
{
    private readonly ChangeList _changes = new();

    /// <summary>What the numbered copies show now.</summary>
    private readonly List<Shown> _copies = [];
    private bool _hasOtherKeys;

    /// <summary>How many changes there are.</summary>
    public int Count => _changes.Count;

    /// <summary>How many changes came before an instant, or at it.</summary>
    public int CountUntil(SimTime time)
    {
        int low = 0;
        int high = Count;
        while (low < high)
        {
            int middle = low + (high - low) / 2;
            (low, high) = _changes[middle].Time <= time ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    /// <summary>The changes from one place to before another.</summary>
    public IEnumerable<Applied> Between(int start, int end)
    {
        foreach (ArraySegment<Change> page in _changes.Pages(start, end))
        {
            foreach (Change change in page)
            {
                yield return ToApplied(change);
            }
        }
    }

    /// <summary>Of the first changes, the acceptances of a write in the place of another.</summary>
    public IEnumerable<(int Write, int Replaced)> Replacements(int count)
    {
        foreach (ArraySegment<Change> page in _changes.Pages(0, count))
        {
            foreach (Change change in page)
            {
                if (
                    change is
                    { IsAcceptance: true, Write: not Applied.Nothing, Replaced: not Applied.Nothing }
                )
                {
                    yield return (change.Write, change.Replaced);
                }
            }
        }
    }

    /// <summary>What replicas showed after the first changes; a copy that is left out showed nothing.</summary>
    public IReadOnlyList<Shown> ShownAfter(int count)
    {
        List<Shown> shown = [.. _copies];
        bool[] isEarlier = new bool[shown.Count];
        foreach (Change change in _changes.Pages(count, shown.Count > 0 ? Count : 0).SelectMany(page => page))
        {
            if (change.Key is null && !isEarlier[change.Owner])
            {
                isEarlier[change.Owner] = true;
                shown[change.Owner] = shown[change.Owner] with { Write = change.Before };
            }
        }

        if (_hasOtherKeys)
        {
            AddOtherKeys(count, shown);
        }

        return shown;
    }

    /// <summary>Numbers a replica's copy of a key, which has shown nothing and changes by its number alone.</summary>
    public int AddCopy(int replica, string key)
    {
        _copies.Add(new Shown(replica, key, Applied.Nothing));
        return _copies.Count - 1;
    }

    /// <summary>Does what <see cref="GroundTruth.Apply"/> does, for a numbered copy.</summary>
    public void Apply(SimTime time, int copy, int write, int replaced, bool isAcceptance)
    {
        ref Shown shown = ref CollectionsMarshal.AsSpan(_copies)[copy];
        _changes.Add(new Change(time, copy, Key: null, write, replaced, shown.Write, isAcceptance));
        shown.Write = write;
    }

    internal void Apply(SimTime time, int replica, string key, int write, int replaced, bool isAcceptance)
    {
        _hasOtherKeys = true;
        _changes.Add(new Change(time, replica, key, write, replaced, Before: replaced, isAcceptance));
    }

    /// <summary>The changes from a place on, as a list: so many, or all that there will be.</summary>
    internal IReadOnlyList<Applied> From(int start, int? count = null) => new Part(this, start, count);

    private void AddOtherKeys(int count, List<Shown> shown)
    {
        Dictionary<string, int> numbers = new(StringComparer.Ordinal);
        Dictionary<(int Key, int Replica), int> places = [];
        foreach (ArraySegment<Change> page in _changes.Pages(0, count))
        {
            foreach (ref readonly Change change in page.AsSpan())
            {
                if (change.Key is { } key)
                {
                    int place = NumberOf(places, (NumberOf(numbers, key), change.Owner)) + _copies.Count;
                    CollectionsMarshal.SetCount(shown, Math.Max(shown.Count, place + 1));
                    shown[place] = new Shown(change.Owner, key, change.Write);
                }
            }
        }
    }

    private static int NumberOf<T>(Dictionary<T, int> numbers, T what)
        where T : notnull
    {
        ref int number = ref CollectionsMarshal.GetValueRefOrAddDefault(numbers, what, out bool isKnown);
        return number = isKnown ? number : numbers.Count - 1;
    }

    private Applied ToApplied(in Change change)
    {
        (int replica, string key) = change.Key is null
            ? (_copies[change.Owner].Replica, _copies[change.Owner].Key)
            : (change.Owner, change.Key);
        return new Applied(change.Time, replica, key, change.Write, change.Replaced, change.IsAcceptance);
    }

    /// <summary>
    /// With a key, its owner is a replica. Without one it is a numbered copy, of which it is also known what it showed
    /// before: that need not be what the write was said to replace.
    /// </summary>
    private readonly record struct Change(
        SimTime Time,
        int Owner,
        string? Key,
        int Write,
        int Replaced,
        int Before,
        bool IsAcceptance
    );

    private sealed class ChangeList : ArchivedList<Change>
    {
        private const int Accepted = 1;
        private const int HasKey = 2;

        private readonly PackedValues _keys = new();

        protected override void Write(PackedWriter writer, ReadOnlySpan<Change> elements)
        {
            long time = 0;
            int write = 0;
            foreach (ref readonly Change change in elements)
            {
                writer.Number(change.Time.Nanoseconds - time);
                writer.Number(
                    4L * change.Owner
                        + (change.Key is null ? 0 : HasKey)
                        + (change.IsAcceptance ? Accepted : 0)
                );
                writer.Number((long)change.Write - write);
                writer.Number((long)change.Replaced - change.Write);
                if (change.Key is null)
                {
                    writer.Number((long)change.Before - change.Replaced);
                }
                else
                {
                    _keys.WriteName(writer, change.Key);
                }

                (time, write) = (change.Time.Nanoseconds, change.Write);
            }
        }

        protected override void Read(PackedReader reader, Span<Change> elements)
        {
            long time = 0;
            int write = 0;
            foreach (ref Change change in elements)
            {
                time += reader.Number();
                long owner = reader.Number();
                write = (int)(write + reader.Number());
                int replaced = (int)(write + reader.Number());
                string? key = (owner & HasKey) == 0 ? null : _keys.ReadName(ref reader);
                int before = key is null ? (int)(replaced + reader.Number()) : replaced;
                change = new(
                    new SimTime(time),
                    (int)(owner >> 2),
                    key,
                    write,
                    replaced,
                    before,
                    (owner & Accepted) != 0
                );
            }
        }
    }

    private sealed class Part(AppliedLog log, int start, int? count) : IReadOnlyList<Applied>
    {
        public int Count => count ?? log.Count - start;

        public Applied this[int index] =>
            (uint)index < (uint)Count
                ? log.ToApplied(log._changes[start + index])
                : throw new ArgumentOutOfRangeException(nameof(index));

        public IEnumerator<Applied> GetEnumerator() => log.Between(start, start + Count).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}

/// <summary>The write that a replica shows of a key, or <see cref="Applied.Nothing"/>.</summary>
public record struct Shown(int Replica, string Key, int Write);
