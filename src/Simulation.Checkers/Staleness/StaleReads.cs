using System.Runtime.InteropServices;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Staleness;

/// <summary>A read that returned an overwritten value.</summary>
/// <param name="Overwrite">The index of the first write that overwrote the returned value and was
/// acknowledged before the read.</param>
/// <param name="Age">The time from that write's acknowledgement to the read's invocation. Never
/// negative.</param>
internal sealed record StaleRead(Operation Read, int Overwrite, SimDuration Age);

/// <summary>The stale reads in a history.</summary>
/// <param name="Reads">The total number of successful reads.</param>
/// <param name="Unknown">The number of reads whose staleness is unknown because their value was written more
/// than once or never.</param>
/// <param name="Stale">The stale reads, in invocation order.</param>
internal sealed record StaleReadsResult(int Reads, int Unknown, IReadOnlyList<StaleRead> Stale);

/// <summary>
/// Finds stale reads in a history. A read is stale if another write began after the write of its value completed, and
/// was acknowledged before the read began. A write without a reply completes when a read first returns it. The result
/// is a lower bound. A read of an absent key is attributed to the latest delete that it could have observed.
/// </summary>
/// <remarks>
/// Source: Golab, Li and Shah, "Analyzing Consistency Properties for Fun and Profit", PODC 2011.
/// </remarks>
internal static class StaleReads
{
    /// <summary>Checks all successful reads in O(n log n).</summary>
    /// <param name="truth">Returns the ground truth, if any. It can raise an age, but adds no stale read.</param>
    public static StaleReadsResult Find(History history, Func<GroundTruth?>? truth = null)
    {
        if (!history.Has(Functions.Read) && !history.Has(Functions.Get))
        {
            return new StaleReadsResult(0, 0, []);
        }

        Dictionary<string, Writes> byKey = new(StringComparer.Ordinal);
        int reads = 0;
        int initialReads = 0;
        foreach (Operation operation in history.Lend())
        {
            reads += IsRead(operation) ? 1 : 0;
            initialReads += IsRead(operation) && IsUnset(operation.Result) ? 1 : 0;
            if (WrittenValue(operation) is { } value)
            {
                ref Writes? writes = ref CollectionsMarshal.GetValueRefOrAddDefault(
                    byKey,
                    operation.Key ?? "",
                    out _
                );
                writes ??= new Writes();
                writes.Add(operation, value.Copy());
            }
        }

        if (byKey.Count == 0)
        {
            return new StaleReadsResult(reads, reads - initialReads, []);
        }

        foreach (Writes writes in byKey.Values)
        {
            writes.ComputeSuffixMinimums();
        }

        return CheckReads(history, byKey, new(() => LastAcceptances(history, truth?.Invoke())));
    }

    /// <summary>Returns when a replica last accepted each write that got no reply.</summary>
    private static Dictionary<int, SimTime> LastAcceptances(History history, GroundTruth? truth)
    {
        HashSet<int> open = [.. history.Lend().Where(HasNoReply).Select(one => one.Index)];
        Dictionary<int, SimTime> times = [];
        foreach (
            Applied change in truth?.Changes.Where(one => one.IsAcceptance && open.Contains(one.Write)) ?? []
        )
        {
            times[change.Write] = change.Time;
        }

        return times;
    }

    private static StaleReadsResult CheckReads(
        History history,
        Dictionary<string, Writes> byKey,
        Lazy<Dictionary<int, SimTime>> acceptances
    )
    {
        List<StaleRead> stale = [];
        int reads = 0;
        int unknown = 0;
        foreach (Operation read in history.Lend().Where(IsRead))
        {
            reads++;
            Writes? writes = byKey.GetValueOrDefault(read.Key ?? "");
            Source? source = writes?.SourceOf(read);
            bool isInitial = source is null && IsUnset(read.Result);
            if (!isInitial && source is null or { IsAmbiguous: true })
            {
                unknown++;
                continue;
            }

            int completedOrder = isInitial ? -1 : source!.Value.CompletedOrder;
            if (
                writes?.FirstAfter(completedOrder) is { } overwrite
                && overwrite.CompletedOrder < read.InvokedOrder
            )
            {
                if (
                    source?.OpenWrite is { } open
                    && acceptances.Value.TryGetValue(open, out SimTime accepted)
                    && writes.FirstAfter(accepted) is { } earlier
                    && earlier.Completed < overwrite.Completed
                )
                {
                    overwrite = earlier;
                }

                stale.Add(new StaleRead(read.Keep(), overwrite.Index, read.Invoked - overwrite.Completed));
            }
        }

        return new StaleReadsResult(reads, unknown, stale);
    }

    private static bool HasNoReply(Operation operation) => operation.CompletedOrder == int.MaxValue;

    private static bool IsRead(Operation operation) =>
        operation is { Outcome: Outcome.Succeeded, Function: Functions.Read or Functions.Get };

    /// <summary>Returns whether a read's result means that the key had not been written.</summary>
    private static bool IsUnset(Value value) => value.IsNil || value.AsText is "";

    private static Value? WrittenValue(Operation operation) =>
        operation switch
        {
            { Outcome: Outcome.Refused } => null,
            { Function: Functions.Write or Functions.Put or Functions.Delete } => operation.Argument,
            { Function: Functions.Cas } => operation.Argument.AsList![1],
            _ => null,
        };

    /// <summary>The writes to one key, stored compactly because a run can have millions.</summary>
    private sealed class Writes
    {
        /// <summary>Finds no equal write, so that a search ends after all writes of the same time.</summary>
        private static readonly Comparer<Write> ByInvocation = Comparer<Write>.Create(
            (one, sought) => one.Invoked <= sought.Invoked ? -1 : 1
        );

        private readonly Dictionary<Value, Source> _sourceByValue = [];
        private readonly List<Write> _acknowledgedWrites = [];

        /// <summary>The deletes, or null if there are none.</summary>
        private Deletes? _deletes;
        private bool _isPreloaded;

        /// <summary>
        /// For each suffix of the acknowledged writes, the index of the one that completed first.
        /// </summary>
        private int[] _firstCompletedFrom = [];

        public void Add(Operation operation, Value value)
        {
            if (operation.Function == Functions.Delete)
            {
                _isPreloaded = value == Value.Missing;
                (_deletes ??= new()).Add(operation);
            }
            else
            {
                ref Source source = ref CollectionsMarshal.GetValueRefOrAddDefault(
                    _sourceByValue,
                    value,
                    out bool isKnown
                );
                source = isKnown
                    ? source with
                    {
                        IsAmbiguous = true,
                    }
                    : new Source(operation.CompletedOrder, IsAmbiguous: false)
                    {
                        OpenWrite = HasNoReply(operation) ? operation.Index : null,
                    };
            }

            if (!HasNoReply(operation))
            {
                _acknowledgedWrites.Add(
                    new Write(
                        operation.Index,
                        operation.InvokedOrder,
                        operation.CompletedOrder,
                        operation.Invoked,
                        operation.Completed!.Value
                    )
                );
            }
        }

        /// <summary>Returns the write that a read returned. The reads must come in order of invocation.</summary>
        public Source? SourceOf(Operation read)
        {
            if (_sourceByValue.TryGetValue(read.Result, out Source source))
            {
                if (source.OpenWrite is not null && read.CompletedOrder < source.CompletedOrder)
                {
                    _sourceByValue[read.Result] = source with { CompletedOrder = read.CompletedOrder };
                }

                return _deletes is not null && IsUnset(read.Result)
                    ? source with
                    {
                        IsAmbiguous = true,
                    }
                    : source;
            }

            if (_deletes is null || !(_isPreloaded ? read.Result == Value.Missing : IsUnset(read.Result)))
            {
                return null;
            }

            int last = _deletes.LastCompletionFor(read);
            if ((last < 0 && _isPreloaded) || FirstAfter(last)?.CompletedOrder < read.InvokedOrder)
            {
                _deletes.CompleteOneBy(read);
                last = _deletes.LastCompletionFor(read);
            }

            return last < 0 ? null : new Source(last, IsAmbiguous: false);
        }

        public void ComputeSuffixMinimums()
        {
            _firstCompletedFrom = new int[_acknowledgedWrites.Count];
            int earliest = _acknowledgedWrites.Count - 1;
            for (int index = _acknowledgedWrites.Count - 1; index >= 0; index--)
            {
                bool isEarlier =
                    _acknowledgedWrites[index].CompletedOrder < _acknowledgedWrites[earliest].CompletedOrder;
                earliest = isEarlier ? index : earliest;
                _firstCompletedFrom[index] = earliest;
            }
        }

        /// <summary>Returns the first write to be acknowledged among those invoked after a time.</summary>
        public Write? FirstAfter(SimTime time) =>
            FirstFrom(
                ~_acknowledgedWrites.BinarySearch(default(Write) with { Invoked = time }, ByInvocation)
            );

        /// <summary>Returns the first write to be acknowledged among those invoked after an event.</summary>
        public Write? FirstAfter(int completedOrder)
        {
            int low = 0;
            int high = _acknowledgedWrites.Count;
            while (low < high)
            {
                int middle = (low + high) / 2;
                if (_acknowledgedWrites[middle].InvokedOrder > completedOrder)
                {
                    high = middle;
                }
                else
                {
                    low = middle + 1;
                }
            }

            return FirstFrom(low);
        }

        private Write? FirstFrom(int index) =>
            index < _acknowledgedWrites.Count ? _acknowledgedWrites[_firstCompletedFrom[index]] : null;
    }

    /// <summary>The first write of a value, and whether the value was written again.</summary>
    private readonly record struct Source(int CompletedOrder, bool IsAmbiguous)
    {
        /// <summary>The index of the write if it got no reply, and otherwise null.</summary>
        public int? OpenWrite { get; init; }
    }

    /// <summary>The deletes of one key. One without a reply takes effect once, as late as possible.</summary>
    private sealed class Deletes
    {
        /// <summary>Each acknowledged one's invocation, with the last completion among it and earlier ones.</summary>
        private readonly List<(int InvokedOrder, int LastCompletedOrder)> _acknowledged = [];
        private readonly Queue<int> _openInvocations = [];
        private int _lastSeenOrder = -1;

        public void Add(Operation delete)
        {
            if (HasNoReply(delete))
            {
                _openInvocations.Enqueue(delete.InvokedOrder);
                return;
            }

            int earlier = _acknowledged is [.., var last] ? last.LastCompletedOrder : -1;
            _acknowledged.Add((delete.InvokedOrder, Math.Max(earlier, delete.CompletedOrder)));
        }

        /// <summary>Returns the last completion of a delete that a read can have observed, or -1.</summary>
        public int LastCompletionFor(Operation read) =>
            ~_acknowledged.BinarySearch((read.CompletedOrder, -1)) is > 0 and var count
                ? Math.Max(_acknowledged[count - 1].LastCompletedOrder, _lastSeenOrder)
                : _lastSeenOrder;

        /// <summary>Explains a read by a delete without a reply, if one is left.</summary>
        public void CompleteOneBy(Operation read)
        {
            if (_openInvocations.TryPeek(out int invoked) && invoked < read.CompletedOrder)
            {
                _openInvocations.Dequeue();
                _lastSeenOrder = Math.Max(_lastSeenOrder, read.CompletedOrder);
            }
        }
    }

    /// <summary>An acknowledged write.</summary>
    private readonly record struct Write(
        int Index,
        int InvokedOrder,
        int CompletedOrder,
        SimTime Invoked,
        SimTime Completed
    );
}
