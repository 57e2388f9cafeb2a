using System.Runtime.InteropServices;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Causes;

/// <summary>An interval in which a request waited for one thing and for nothing behind it.</summary>
/// <param name="Entry">The index of the wait.</param>
/// <param name="From">The start of the interval.</param>
/// <param name="To">The end of the interval.</param>
/// <param name="Weight">Its length, plus the backoff that followed if the wait has failed.</param>
internal readonly record struct PathSegment(int Entry, SimTime From, SimTime To, SimDuration Weight);

/// <summary>Finds the waits that determined when and how a request ended. One instance serves many requests.</summary>
/// <remarks>
/// The walk goes backwards from the end of a call. At each instant it follows the inner wait that ended last, so
/// parallel calls and abandoned attempts that delayed nothing are left out.
/// </remarks>
internal sealed class CriticalPath(ProcessGroups groups, RunHistory history)
{
    /// <summary>The limit on the steps of one walk, which repeated calls between the same processes multiply.</summary>
    private const int VisitsMax = 256;

    private readonly List<WaitEntry> _entries = [];

    /// <summary>For each entry, the called process on whose behalf it waits.</summary>
    private readonly List<ProcessRef> _owners = [];
    private readonly List<int> _ancestors = [];
    private readonly List<PathSegment> _segments = [];
    private readonly List<(int Entry, int Depth, SimTime From, SimTime To)> _visits = [];
    private ProcessRef _client = null!;
    private SimTime _start;
    private SimTime _end;

    /// <summary>The request's waits, in the order in which they started.</summary>
    public ReadOnlySpan<WaitEntry> Entries => CollectionsMarshal.AsSpan(_entries);

    /// <summary>The result of the last <see cref="Explain"/>, the latest first. It is never empty.</summary>
    public ReadOnlySpan<PathSegment> Segments => CollectionsMarshal.AsSpan(_segments);

    /// <summary>Loads a request that has at least one wait.</summary>
    public void Load(RequestTimeline timeline, SimTime end)
    {
        (_client, _start, _end) = (timeline.Client!, timeline.Start, end);
        _entries.Clear();
        _owners.Clear();
        _entries.AddRange(timeline.Entries);
        for (int index = 0; index < _entries.Count; index++)
        {
            _owners.Add(OwnerOf(index));
            SetImpliedEnd(index);
        }
    }

    /// <summary>
    /// Follows a failure to the call at which it arose, and fills <see cref="Segments"/> with the waits behind that
    /// call. Returns the call's index, or null if the request was slow or a call timed out.
    /// </summary>
    public int? Explain(bool hasFailed)
    {
        Reset();
        (int parent, SimTime from, SimTime to) = (-1, _start, _end);
        int? origin = null;
        while (hasFailed && LatestFailure(parent, from, to) is >= 0 and int child)
        {
            ref readonly WaitEntry entry = ref Entries[child];
            if (FailureReason.Of(entry.Failure!).Class == ErrorClass.Timeout)
            {
                origin = null;
                break;
            }

            _ancestors.Add(child);
            (origin, parent, from, to) = (child, child, Max(entry.Start, from), Min(entry.End, to));
        }

        Walk(parent, from, to, depth: 0);
        if (_segments.Count == 0)
        {
            _segments.Add(new PathSegment(Math.Max(parent, 0), from, to, SimDuration.Zero));
        }

        return origin;
    }

    /// <summary>Returns the waits on the whole critical path, each followed by those inside it.</summary>
    /// <param name="cause">A wait that is included even if it took no time, as a call that fails fast does.</param>
    public List<(int Entry, int Depth, SimTime From, SimTime To)> Waterfall(int cause)
    {
        Reset();
        Walk(parent: -1, _start, _end, depth: 0);
        List<(int Entry, int Depth, SimTime From, SimTime To)> waits = [.. Enumerable.Reverse(_visits)];
        if (Entries[cause] is { Start: var time } entry && entry.End == time)
        {
            int parent = waits.FindLastIndex(one =>
                one.From <= time && time <= one.To && IsChild(cause, one.Entry)
            );
            int next = waits.FindIndex(parent + 1, one => one.From >= time);
            waits.Insert(
                next < 0 ? waits.Count : next,
                (cause, parent < 0 ? 0 : waits[parent].Depth + 1, time, time)
            );
        }

        return waits;
    }

    /// <summary>Returns whether the request also waited until a time in a queue of another shard.</summary>
    /// <param name="formedBy">The time by which that queue must have formed.</param>
    public bool QueuesAtOtherShard(ProcessGroup shard, SimTime formedBy, SimTime time) =>
        _entries.Exists(entry =>
            entry.Detail is QueueBacklog queue
            && queue.Since <= formedBy
            && entry.Start <= time
            && entry.End >= time
            && groups.Of(queue.Owner) is { IsShard: true } other
            && other != shard
            && other.Component == shard.Component
        );

    private static SimTime Min(SimTime one, SimTime other) => one < other ? one : other;

    private static SimTime Max(SimTime one, SimTime other) => one > other ? one : other;

    private void Reset()
    {
        _ancestors.Clear();
        _segments.Clear();
        _visits.Clear();
    }

    /// <summary>A process that nothing has called works for the last called process of its component.</summary>
    private ProcessRef OwnerOf(int index)
    {
        ProcessRef at = Entries[index].At;
        ProcessRef? colleague = null;
        for (int earlier = index - 1; earlier >= 0 && !ReferenceEquals(at, _client); earlier--)
        {
            if (Entries[earlier] is { Kind: WaitKind.Attempt, Target: var target })
            {
                if (ReferenceEquals(target, at))
                {
                    return at;
                }

                colleague ??= groups.Of(target).Component == groups.Of(at).Component ? target : null;
            }
        }

        return colleague ?? at;
    }

    /// <summary>Ends a wait whose process has stopped, and a local wait that the request has left.</summary>
    private void SetImpliedEnd(int index)
    {
        ref WaitEntry entry = ref CollectionsMarshal.AsSpan(_entries)[index];
        if (!ReferenceEquals(entry.At, _client))
        {
            SimTime? stopped = history.OutageOf(entry.At, entry.Start, Min(entry.End, _end))?.Start;
            if (stopped is not null || (entry.IsOpen && !entry.At.IsAlive))
            {
                (entry.End, entry.Failure) = (Max(stopped ?? entry.Start, entry.Start), null);
                return;
            }
        }

        if (!entry.IsOpen || entry.Kind is WaitKind.Call or WaitKind.Attempt)
        {
            return;
        }

        SimTime end = SimTime.MaxValue;
        for (int other = 0; other < _entries.Count; other++)
        {
            ref readonly WaitEntry one = ref Entries[other];
            if (other > index && ReferenceEquals(one.At, entry.At))
            {
                end = Min(end, one.Start);
                break;
            }

            if (other < index && one.Kind == WaitKind.Attempt && ReferenceEquals(one.Target, entry.At))
            {
                end = one is { Failure: null } && one.End >= entry.Start ? one.End : SimTime.MaxValue;
            }
        }

        entry.End = end;
    }

    private bool IsChild(int index, int parent) =>
        (
            parent < 0
                ? ReferenceEquals(_owners[index], _client)
                : Entries[parent].Kind == WaitKind.Attempt
                    && ReferenceEquals(_owners[index], Entries[parent].Target)
        ) && !_ancestors.Contains(index);

    /// <summary>Returns the last inner wait that failed in an interval, or -1.</summary>
    private int LatestFailure(int parent, SimTime from, SimTime to)
    {
        int index = _entries.Count - 1;
        while (
            index >= 0
            && !(
                Entries[index] is { Failure: not null, End: var end }
                && end >= from
                && end <= to
                && IsChild(index, parent)
            )
        )
        {
            index--;
        }

        return index;
    }

    /// <summary>Returns the inner wait from an index on that ended last in an interval, or -1.</summary>
    private int LatestChild(int parent, SimTime from, SimTime to, int first)
    {
        int latest = -1;
        for (int index = first; index < _entries.Count; index++)
        {
            ref readonly WaitEntry entry = ref Entries[index];
            if (
                entry.Start < to
                && entry.End > from
                && entry.End > entry.Start
                && (latest < 0 || Min(entry.End, to) >= Min(Entries[latest].End, to))
                && IsChild(index, parent)
            )
            {
                latest = index;
            }
        }

        return latest;
    }

    private void Walk(int parent, SimTime from, SimTime to, int depth)
    {
        while (_visits.Count < VisitsMax && LatestChild(parent, from, to, first: 0) is >= 0 and int child)
        {
            ref readonly WaitEntry entry = ref Entries[child];
            (SimTime start, SimTime end) = (Max(entry.Start, from), Min(entry.End, to));
            if (
                entry.Kind == WaitKind.Call
                && LatestChild(parent, start, end, child + 1) is >= 0 and int attempt
            )
            {
                // A call to a whole component covers only the time between its attempts.
                start = Min(Entries[attempt].End, end);
                (child, start) = start == end ? (attempt, Max(Entries[attempt].Start, from)) : (child, start);
            }

            bool isBackoff = Entries[child].Failure is not null;
            AddSegment(isBackoff ? -1 : parent, end, to);
            int first = _segments.Count;
            _ancestors.Add(child);
            Walk(child, start, end, depth + 1);
            _ancestors.RemoveAt(_ancestors.Count - 1);
            _visits.Add((child, depth, start, end));
            if (isBackoff)
            {
                AddBackoff(first, to - end);
            }

            to = start;
            if (to == from)
            {
                return;
            }
        }

        AddSegment(parent, from, to);
    }

    private void AddSegment(int entry, SimTime from, SimTime to)
    {
        if (entry >= 0 && to > from)
        {
            _segments.Add(new PathSegment(entry, from, to, to - from));
        }
    }

    /// <summary>Adds a backoff to the longest segment of the failed call, whose segments start at an index.</summary>
    private void AddBackoff(int first, SimDuration backoff)
    {
        int longest = first;
        for (int index = first + 1; index < _segments.Count; index++)
        {
            longest = _segments[index].Weight > _segments[longest].Weight ? index : longest;
        }

        _segments[longest] = _segments[longest] with { Weight = _segments[longest].Weight + backoff };
    }
}
