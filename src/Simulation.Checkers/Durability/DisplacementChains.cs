using Simulation.Histories;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Durability;

/// <summary>Decides the fate of each write in a store that resolves conflicts, with bounded memory.</summary>
/// <remarks>
/// A version <i>displaces</i> another if a replica has both and prefers it. The displacement is <i>ordered</i> if the
/// replica was serving a write and one of the two was unacknowledged, or if their quorums order them. A
/// read-modify-write is ordered only after the version that it read. A write's <i>chain</i> leads through displacements
/// to a surviving version, and has no version that was acknowledged or given up before the write was sent.
/// </remarks>
internal sealed class DisplacementChains
{
    private const int MemoryMaxBytes = 8 << 20;
    private const int NoLink = -1;
    private const short NotReceived = -1;
    private const long NoChain = long.MinValue;
    private const long Never = long.MaxValue;

    private readonly SpillingArray<WriteState> _writes = new(new WriteState(), MemoryMaxBytes);
    private readonly SpillingArray<Link> _links = new(default, MemoryMaxBytes);
    private readonly Func<int, int> _indexOf;
    private int _linkCount;

    /// <summary>Finds the chains.</summary>
    /// <param name="calls">The callers' view of the writes, which extends the time that each was in flight.</param>
    /// <param name="survivors">The writes that a surviving node holds.</param>
    /// <param name="indexOf">Maps write numbers to dense, roughly chronological indexes.</param>
    public DisplacementChains(
        IReadOnlyList<ConflictEntry> log,
        IEnumerable<(int Write, SimTime Time)> calls,
        IEnumerable<int> survivors,
        Func<int, int> indexOf
    )
    {
        _indexOf = indexOf;
        ReadTimes(log, calls);
        foreach (ConflictEntry entry in log.Where(one => one.Displaced != Applied.Nothing))
        {
            AddLink(entry);
        }

        int latest = -1;
        foreach (int index in survivors.Select(indexOf))
        {
            _writes[index].ChainUntil = Never;
            _writes[index].OrderedChainUntil = Never;
            latest = Math.Max(latest, index);
        }

        // Most writes displace earlier ones, so going from last to first reads spilled tables about once.
        Stack<int> pending = [];
        for (int reached = latest; reached >= 0; reached--)
        {
            pending.Push(reached);
            while (pending.TryPop(out int winner))
            {
                ExtendChains(winner, reached, pending);
            }
        }
    }

    public WriteFate FateOf(int write)
    {
        WriteState state = _writes[_indexOf(write)];
        return state.Sent <= state.OrderedChainUntil ? WriteFate.Kept
            : state.Sent <= state.ChainUntil ? WriteFate.Overwritten
            : state.ChainUntil == NoChain ? WriteFate.Erased
            : WriteFate.Misordered;
    }

    /// <summary>
    /// Returns whether two writes are ordered even if they meet in the background. Majorities of the same replicas
    /// intersect, so the two cannot both be acknowledged without meeting. Within one region, that matters only for a
    /// write that missed its quorum: between two acknowledged ones, a write from another region may have won.
    /// </summary>
    private static bool QuorumsOrder(in WriteState winner, in WriteState loser) =>
        winner.MajorityOf > ConflictEntry.NoReplicas
        && winner.MajorityOf == loser.MajorityOf
        && (winner.MajorityOf == ConflictEntry.AllReplicas || winner.Acknowledged == Never);

    /// <summary>
    /// Takes the later of the store's and the caller's acknowledgement, because a cache or broker in between may
    /// acknowledge a write before the store receives it.
    /// </summary>
    private void ReadTimes(IReadOnlyList<ConflictEntry> log, IEnumerable<(int Write, SimTime Time)> calls)
    {
        foreach (ConflictEntry entry in log)
        {
            ref WriteState state = ref _writes[_indexOf(entry.Write)];
            state.Sent = Math.Min(state.Sent, entry.Time.Nanoseconds);
            state.IsDerived |= entry.Event == ConflictEvent.Derived;
            if (entry.Event == ConflictEvent.Acknowledged)
            {
                state.Acknowledged = entry.Time.Nanoseconds;
            }
            else if (entry.Event is ConflictEvent.Received or ConflictEvent.Derived)
            {
                state.GivenUp = entry.Time.Nanoseconds;

                // A retry in another region waits for other replicas.
                bool isConsistent = state.MajorityOf == NotReceived || state.MajorityOf == entry.MajorityOf;
                state.MajorityOf = isConsistent ? entry.MajorityOf : ConflictEntry.NoReplicas;
            }
        }

        foreach ((int Write, SimTime Time) call in calls)
        {
            ref WriteState state = ref _writes[_indexOf(call.Write)];
            state.Sent = Math.Min(state.Sent, call.Time.Nanoseconds);
            state.Acknowledged = Math.Max(state.Acknowledged, call.Time.Nanoseconds);
            state.GivenUp = Math.Max(state.GivenUp, call.Time.Nanoseconds);
            state.HasCaller = true;
        }
    }

    private void AddLink(ConflictEntry entry)
    {
        int loser = _indexOf(entry.Displaced);
        WriteState displaced = _writes[loser];
        ref WriteState winner = ref _writes[_indexOf(entry.Write)];
        bool isOrdered = winner.IsDerived
            ? entry.Event == ConflictEvent.Derived
            : QuorumsOrder(winner, displaced)
                || (
                    entry.Event == ConflictEvent.WonInRequest
                    && entry.Time.Nanoseconds <= Math.Max(winner.Acknowledged, displaced.Acknowledged)
                );
        if (winner.LastLink != NoLink && _links[winner.LastLink].Loser == loser)
        {
            _links[winner.LastLink].IsOrdered |= isOrdered;
        }
        else
        {
            _links[_linkCount] = new Link(loser, winner.LastLink, isOrdered);
            winner.LastLink = _linkCount++;
        }

        // A later repair must not hide a loss to another quorum, or to an older write with a wrong clock.
        if (
            winner.MajorityOf != displaced.MajorityOf
            || Math.Max(winner.Ended, winner.GivenUp) < displaced.Sent
        )
        {
            _writes[loser].MajorityOf = ConflictEntry.NoReplicas;
        }
    }

    /// <summary>Offers a write's chains to the writes that it displaced, and revisits those already scanned.</summary>
    private void ExtendChains(int index, int reached, Stack<int> pending)
    {
        WriteState winner = _writes[index];
        long until = Math.Min(winner.ChainUntil, winner.Ended);
        for (int link = winner.LastLink; link != NoLink; link = _links[link].Earlier)
        {
            long orderedUntil = _links[link].IsOrdered ? Math.Min(winner.OrderedChainUntil, until) : NoChain;
            ref WriteState loser = ref _writes[_links[link].Loser];
            if (
                _links[link].Loser >= reached
                && (until > loser.ChainUntil || orderedUntil > loser.OrderedChainUntil)
            )
            {
                pending.Push(_links[link].Loser);
            }

            loser.ChainUntil = Math.Max(loser.ChainUntil, until);
            loser.OrderedChainUntil = Math.Max(loser.OrderedChainUntil, orderedUntil);
        }
    }

    /// <summary>An element in the linked list of the writes that one write displaced.</summary>
    private record struct Link(int Loser, int Earlier, bool IsOrdered);

    /// <summary>What is known about a write. Times are in nanoseconds.</summary>
    private struct WriteState()
    {
        public long Sent = Never;
        public long Acknowledged = Never;

        /// <summary>When the store had received the write and its caller had stopped waiting.</summary>
        public long GivenUp;

        /// <summary>The latest time at which the write could have been sent and still have a chain.</summary>
        public long ChainUntil = NoChain;

        /// <summary>The same time for a chain in which every displacement is ordered.</summary>
        public long OrderedChainUntil = NoChain;
        public int LastLink = NoLink;
        public short MajorityOf = NotReceived;
        public bool IsDerived;
        public bool HasCaller;

        /// <summary>When the write ended. Otherwise, one that timed out would excuse all later losses.</summary>
        public readonly long Ended => Acknowledged == Never && HasCaller ? GivenUp : Acknowledged;
    }
}
