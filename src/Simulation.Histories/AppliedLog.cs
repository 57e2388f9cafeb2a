using System.Collections;
using System.Runtime.InteropServices;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>
/// The changes of a <see cref="GroundTruth"/> in order, those of its aftermath too. It knows what each replica shows of
/// each key after the last one, so that what was shown near the end of a long run is found without reading all of it.
/// </summary>
public sealed class AppliedLog
{
    private readonly ChangeList _changes = new();
    private readonly GrowingList<Shown> _copies = new();

    /// <summary>For each replica, where its copies of keys stand among all.</summary>
    private readonly List<Dictionary<string, int>?> _places = [];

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

    /// <summary>What replicas showed after the first changes, of each of their copies.</summary>
    public IEnumerable<Shown> ShownAfter(int count)
    {
        Dictionary<int, int> earlier = [];
        foreach (Change change in _changes.Pages(count, Count).SelectMany(page => page))
        {
            earlier.TryAdd(change.Copy, change.Before);
        }

        return _copies.Select(
            (copy, place) => earlier.TryGetValue(place, out int write) ? copy with { Write = write } : copy
        );
    }

    /// <summary>The number of a replica's copy of a key, which shows nothing at first.</summary>
    public int CopyOf(int replica, string key)
    {
        while (_places.Count <= replica)
        {
            _places.Add(null);
        }

        Dictionary<string, int> places = _places[replica] ??= new(StringComparer.Ordinal);
        ref int place = ref CollectionsMarshal.GetValueRefOrAddDefault(places, key, out bool isKnown);
        if (!isKnown)
        {
            place = _copies.Count;
            _copies.Add(new Shown(replica, key, Applied.Nothing));
        }

        return place;
    }

    /// <summary>Does what <see cref="GroundTruth.Apply"/> does, for whoever has the number of the copy.</summary>
    public void Apply(SimTime time, int copy, int write, int replaced, bool isAcceptance)
    {
        ref Shown shown = ref _copies[copy];
        _changes.Add(new Change(time, copy, write, replaced, shown.Write, isAcceptance));
        shown.Write = write;
    }

    /// <summary>The changes from a place on, as a list: so many, or all that there will be.</summary>
    internal IReadOnlyList<Applied> From(int start, int? count = null) => new Part(this, start, count);

    private Applied ToApplied(in Change change)
    {
        ref Shown copy = ref _copies[change.Copy];
        return new(change.Time, copy.Replica, copy.Key, change.Write, change.Replaced, change.IsAcceptance);
    }

    /// <summary>A change of a copy; what the copy showed before need not be what it was said to replace.</summary>
    private readonly record struct Change(
        SimTime Time,
        int Copy,
        int Write,
        int Replaced,
        int Before,
        bool IsAcceptance
    );

    private sealed class ChangeList : ArchivedList<Change>
    {
        protected override void Write(PackedWriter writer, ReadOnlySpan<Change> elements)
        {
            Change last = default;
            foreach (Change change in elements)
            {
                writer.Number(change.Time.Nanoseconds - last.Time.Nanoseconds);
                writer.Number(2L * change.Copy + (change.IsAcceptance ? 1 : 0));
                writer.Number((long)change.Write - last.Write);
                writer.Number((long)change.Replaced - change.Write);
                writer.Number((long)change.Before - change.Replaced);
                last = change;
            }
        }

        protected override void Read(PackedReader reader, Span<Change> elements)
        {
            long time = 0;
            int write = 0;
            foreach (ref Change change in elements)
            {
                time += reader.Number();
                long copy = reader.Number();
                write = (int)(write + reader.Number());
                int replaced = (int)(write + reader.Number());
                int before = (int)(replaced + reader.Number());
                change = new(new SimTime(time), (int)(copy >> 1), write, replaced, before, (copy & 1) == 1);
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
