using System.Collections;
using System.Runtime.InteropServices;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>
/// The ordered log of a <see cref="GroundTruth"/>'s changes, including those of the settling phase.
/// </summary>
/// <remarks>
/// A component with a few frequently changing keys, such as log partitions, registers each replica's copy
/// with <see cref="AddCopy"/>. The state of those copies near the end of a long run can then be found without
/// reading the whole log. Other keys use no memory once their changes are archived.
/// </remarks>
public sealed class AppliedLog
{
    private readonly ChangeList _changes = new();

    /// <summary>The current state of each registered copy.</summary>
    private readonly List<Shown> _copyStates = [];
    private readonly Dictionary<int, (int Before, int[] Except)> _retractions = [];
    private bool _hasOtherKeys;
    private State? _latestState;

    /// <summary>The number of changes.</summary>
    public int Count => _changes.Count;

    /// <summary>Returns the number of changes at or before a time.</summary>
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

    /// <summary>
    /// Returns the changes from index <paramref name="start"/> up to, but excluding, <paramref name="end"/>.
    /// </summary>
    public IEnumerable<Applied> Between(int start, int end)
    {
        foreach (ArraySegment<Change> page in _changes.EnumeratePages(start, end))
        {
            foreach (Change change in page)
            {
                yield return ToApplied(change);
            }
        }
    }

    /// <summary>
    /// Returns each accepted write that replaced another one, among the first <paramref name="count"/>
    /// changes, unless the replacement was retracted.
    /// </summary>
    public IEnumerable<(int Write, int Replaced)> Replacements(int count)
    {
        int index = -1;
        foreach (ArraySegment<Change> page in _changes.EnumeratePages(0, count))
        {
            foreach (Change change in page)
            {
                index++;
                if (
                    change
                        is { IsAcceptance: true, Write: not Applied.Nothing, Replaced: not Applied.Nothing }
                    && !IsRetracted(change, index)
                )
                {
                    yield return (change.Write, change.Replaced);
                }
            }
        }
    }

    /// <summary>
    /// Returns the write visible on each replica after the first <paramref name="count"/> changes. An omitted
    /// copy had no value.
    /// </summary>
    public IReadOnlyList<Shown> ShownAfter(int count)
    {
        // Several checks ask for the final state.
        if (_latestState is not { } state || (state.Count, state.Copies) != (count, _copyStates.Count))
        {
            _latestState = state = new(count, _copyStates.Count, FindShownAfter(count));
        }

        return state.Shown;
    }

    private List<Shown> FindShownAfter(int count)
    {
        List<Shown> shown = [.. _copyStates];
        bool[] isRestored = new bool[shown.Count];
        foreach (
            Change change in _changes
                .EnumeratePages(count, shown.Count > 0 ? Count : 0)
                .SelectMany(page => page)
        )
        {
            if (change.Key is null && !isRestored[change.Owner])
            {
                isRestored[change.Owner] = true;
                shown[change.Owner] = shown[change.Owner] with { Write = change.Before };
            }
        }

        if (_hasOtherKeys)
        {
            AddOtherKeys(count, shown);
        }

        return shown;
    }

    /// <summary>
    /// Registers a replica's copy of a key and returns its number. The copy starts empty, and must be changed
    /// only through that number.
    /// </summary>
    public int AddCopy(int replica, string key)
    {
        _copyStates.Add(new Shown(replica, key, Applied.Nothing));
        return _copyStates.Count - 1;
    }

    /// <summary>Records a change to a registered copy. See <see cref="GroundTruth.Apply"/>.</summary>
    public void Apply(SimTime time, int copy, int write, int replaced, bool isAcceptance)
    {
        ref Shown shown = ref CollectionsMarshal.AsSpan(_copyStates)[copy];
        _changes.Add(new Change(time, copy, Key: null, write, replaced, shown.Write, isAcceptance));
        shown.Write = write;
    }

    internal void Apply(SimTime time, int replica, string key, int write, int replaced, bool isAcceptance)
    {
        _hasOtherKeys = true;
        _changes.Add(new Change(time, replica, key, write, replaced, Before: replaced, isAcceptance));
    }

    /// <summary>
    /// Declares that a write no longer preserves the writes that it has replaced so far, because a store lost it and
    /// has accepted it again. A later call for the same write takes the place of this one.
    /// </summary>
    /// <param name="except">The replaced writes that it still preserves.</param>
    public void RetractReplacements(int write, int[] except) => _retractions[write] = (Count, except);

    /// <summary>
    /// Returns a view of the changes from an index on. Without a count, the view includes future changes.
    /// </summary>
    internal IReadOnlyList<Applied> SliceFrom(int start, int? count = null) => new Slice(this, start, count);

    private bool IsRetracted(in Change change, int index) =>
        _retractions.TryGetValue(change.Write, out (int Before, int[] Except) retraction)
        && index < retraction.Before
        && !retraction.Except.Contains(change.Replaced);

    private void AddOtherKeys(int count, List<Shown> shown)
    {
        Dictionary<string, int> numbers = new(StringComparer.Ordinal);
        Dictionary<(int Key, int Replica), int> positions = [];
        foreach (ArraySegment<Change> page in _changes.EnumeratePages(0, count))
        {
            foreach (ref readonly Change change in page.AsSpan())
            {
                if (change.Key is { } key)
                {
                    int position =
                        GetOrAddNumber(positions, (GetOrAddNumber(numbers, key), change.Owner))
                        + _copyStates.Count;
                    CollectionsMarshal.SetCount(shown, Math.Max(shown.Count, position + 1));
                    shown[position] = new Shown(change.Owner, key, change.Write);
                }
            }
        }
    }

    private static int GetOrAddNumber<T>(Dictionary<T, int> numbers, T key)
        where T : notnull
    {
        ref int number = ref CollectionsMarshal.GetValueRefOrAddDefault(numbers, key, out bool isKnown);
        return number = isKnown ? number : numbers.Count - 1;
    }

    /// <summary>What the replicas showed after some changes, with the number of copies that were registered.</summary>
    private sealed record State(int Count, int Copies, IReadOnlyList<Shown> Shown);

    private Applied ToApplied(in Change change)
    {
        (int replica, string key) = change.Key is null
            ? (_copyStates[change.Owner].Replica, _copyStates[change.Owner].Key)
            : (change.Owner, change.Key);
        return new Applied(change.Time, replica, key, change.Write, change.Replaced, change.IsAcceptance);
    }

    /// <summary>
    /// A stored change. Its owner is a replica if it has a key, and a registered copy otherwise. A registered
    /// copy also stores its previous write, which may differ from the reported replaced write.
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
        private const int AcceptanceFlag = 1;
        private const int HasKeyFlag = 2;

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
                        + (change.Key is null ? 0 : HasKeyFlag)
                        + (change.IsAcceptance ? AcceptanceFlag : 0)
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
                string? key = (owner & HasKeyFlag) == 0 ? null : _keys.ReadName(ref reader);
                int before = key is null ? (int)(replaced + reader.Number()) : replaced;
                change = new(
                    new SimTime(time),
                    (int)(owner >> 2),
                    key,
                    write,
                    replaced,
                    before,
                    (owner & AcceptanceFlag) != 0
                );
            }
        }
    }

    private sealed class Slice(AppliedLog log, int start, int? count) : IReadOnlyList<Applied>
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

/// <summary>The write that is visible for a key on a replica, or <see cref="Applied.Nothing"/>.</summary>
public record struct Shown(int Replica, string Key, int Write);
