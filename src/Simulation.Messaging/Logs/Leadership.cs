using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Cluster;

namespace Simulation.Messaging.Logs;

/// <summary>The kind of follower whose missing fetches hold back a high watermark.</summary>
internal enum SilentFollower
{
    None,

    /// <summary>A follower in the current or proposed ISR.</summary>
    InSync,

    /// <summary>A follower that has left the ISR, and is expected back.</summary>
    Rejoining,
}

/// <summary>What a partition's leader asks its broker about a follower outside the ISR.</summary>
internal interface IIsrAdmission
{
    /// <summary>Returns whether the current metadata has this incarnation registered, and not fenced.</summary>
    bool IsEligible(int follower, int incarnation);

    /// <summary>Returns whether a time is at most <c>replica.lag.time.max.ms</c> ago.</summary>
    bool IsWithinLagMax(SimTime time);
}

/// <summary>A partition leader's state: follower progress and the in-sync replicas (ISR).</summary>
/// <remarks>
/// Source: Kreps et al., NetDB 2011; KIP-497. While an ISR change is pending, replicas in either the old or
/// the new ISR count. So does a follower that is about to rejoin, as in Kafka's
/// <c>Partition.maybeIncrementLeaderHW</c>.
/// </remarks>
internal sealed class Leadership
{
    private readonly Follower[] _followers;
    private readonly int _leaderId;
    private readonly IIsrAdmission _admission;
    private IReadOnlyList<int> _inSyncReplicas;
    private IReadOnlyList<int>? _proposedIsr;

    /// <summary>Creates the state for a new leader.</summary>
    /// <param name="state">The partition's metadata.</param>
    /// <param name="start">The log end offset at the start of this epoch.</param>
    /// <param name="now">The current time. The followers in the ISR start as caught up.</param>
    /// <param name="admission">Decides which followers can rejoin the ISR.</param>
    public Leadership(PartitionState state, long start, SimTime now, IIsrAdmission admission)
    {
        _admission = admission;
        _leaderId = state.Leader;
        _inSyncReplicas = state.InSync;
        State = state;
        EpochStartOffset = start;
        _followers =
        [
            .. state
                .Replicas.Where(replica => replica != state.Leader)
                .Select(replica => new Follower(replica, now)
                {
                    LastCaughtUpAt = state.InSync.Contains(replica) ? now : null,
                }),
        ];
        MarkInSyncFollowers();
    }

    /// <summary>The partition's metadata.</summary>
    public PartitionState State { get; private set; }

    /// <summary>The first offset of this leader's epoch.</summary>
    public long EpochStartOffset { get; }

    /// <summary>The true time of the last write without <c>acks=all</c>, or null. Only reports use it.</summary>
    public SimTime? LastAckedAloneAt { get; set; }

    /// <summary>The size of the ISR.</summary>
    public int InSyncCount => _inSyncReplicas.Count;

    /// <summary>Whether every replica is in the ISR.</summary>
    public bool AreAllInSync => _inSyncReplicas.Count > _followers.Length;

    /// <summary>Whether the ISR is below <c>min.insync.replicas</c>.</summary>
    public bool IsUnderMinIsr => _inSyncReplicas.Count < State.MinInSync;

    /// <summary>Applies newer partition metadata within the same leader epoch.</summary>
    public void Update(PartitionState state)
    {
        if (state.Version > State.Version)
        {
            State = state;
            _inSyncReplicas = state.InSync;
            _proposedIsr = null;
            MarkInSyncFollowers();
        }
    }

    /// <summary>Returns the incarnation of a follower's last fetch, or 0 if it has not fetched.</summary>
    public int IncarnationOf(int broker) => Find(broker)?.Incarnation ?? 0;

    /// <summary>Records a follower's fetch.</summary>
    /// <param name="broker">The follower.</param>
    /// <param name="incarnation">The follower's incarnation.</param>
    /// <param name="offset">The fetch offset. The follower has all earlier records.</param>
    /// <param name="end">The leader's log end offset.</param>
    /// <param name="now">The leader's time.</param>
    public void RecordFetch(int broker, int incarnation, long offset, long end, SimTime now)
    {
        Follower? follower = Find(broker);
        if (follower is null || incarnation < follower.Incarnation)
        {
            return;
        }

        follower.Incarnation = incarnation;

        if (offset >= end)
        {
            follower.LastCaughtUpAt = now;
        }
        else if (offset >= follower.LeaderEndAtLastFetch)
        {
            follower.LastCaughtUpAt = follower.LastFetchAt;
        }

        follower.LogEndOffset = offset;
        follower.LeaderEndAtLastFetch = end;
        follower.LastFetchAt = now;
    }

    /// <summary>
    /// Returns whether the high watermark waits for a follower that has not fetched since a time. One in the ISR takes
    /// precedence.
    /// </summary>
    public SilentFollower FindSilentFollower(SimTime since)
    {
        SilentFollower found = SilentFollower.None;
        foreach (Follower follower in _followers)
        {
            if (follower.LastFetchAt < since && follower.IsInMaximalIsr)
            {
                return SilentFollower.InSync;
            }

            found = follower.LastFetchAt < since && IsRejoining(follower) ? SilentFollower.Rejoining : found;
        }

        return found;
    }

    /// <summary>Returns the smallest log end offset of the replicas that the high watermark waits for.</summary>
    /// <param name="own">The leader's durable log end offset.</param>
    public long MinInSyncEndOffset(long own)
    {
        long end = own;
        foreach (Follower follower in _followers)
        {
            if (follower.IsInMaximalIsr || IsRejoining(follower))
            {
                end = Math.Min(end, follower.LogEndOffset);
            }
        }

        return end;
    }

    /// <summary>
    /// Returns a new ISR to propose, or null if nothing changes or a change is already pending.
    /// </summary>
    /// <param name="watermark">The high watermark.</param>
    /// <param name="end">The leader's log end offset.</param>
    /// <param name="now">The leader's time.</param>
    /// <param name="lagMax">How long a follower can be behind and stay in the ISR.</param>
    /// <param name="mayShrink">Whether to remove lagging followers.</param>
    public IReadOnlyList<int>? ProposeIsr(
        long watermark,
        long end,
        SimTime now,
        SimDuration lagMax,
        bool mayShrink
    )
    {
        if (_proposedIsr is not null || (AreAllInSync && !mayShrink))
        {
            return null;
        }

        IReadOnlyList<int> proposedIsr = ComputeInSync(watermark, end, now, lagMax, mayShrink);
        if (proposedIsr.Count == _inSyncReplicas.Count && proposedIsr.All(_inSyncReplicas.Contains))
        {
            return null;
        }

        _proposedIsr = proposedIsr;
        MarkInSyncFollowers();
        return proposedIsr;
    }

    /// <summary>Drops a rejected proposal, so that a new one can be made.</summary>
    public void WithdrawProposal()
    {
        _proposedIsr = null;
        MarkInSyncFollowers();
    }

    private IReadOnlyList<int> ComputeInSync(
        long watermark,
        long end,
        SimTime now,
        SimDuration lagMax,
        bool mayShrink
    )
    {
        return [.. State.Replicas.Where(replica => replica == _leaderId || Belongs(Find(replica)!))];

        bool Belongs(Follower follower) =>
            _inSyncReplicas.Contains(follower.Broker)
                ? !mayShrink || follower.LogEndOffset >= end || now - follower.LastCaughtUpAt <= lagMax
                : follower.LogEndOffset >= Math.Max(watermark, EpochStartOffset)
                    && _admission.IsEligible(follower.Broker, follower.Incarnation);
    }

    /// <summary>
    /// Returns whether the high watermark waits for a follower outside the ISR. Under load, the follower could
    /// otherwise never reach it.
    /// </summary>
    private bool IsRejoining(Follower follower) =>
        follower.LastCaughtUpAt is { } caughtUpAt
        && _admission.IsEligible(follower.Broker, follower.Incarnation)
        && _admission.IsWithinLagMax(caughtUpAt);

    /// <summary>
    /// Marks the followers in the current or proposed ISR. A follower that drops out must fetch again before
    /// it can rejoin, because a stalled high watermark would otherwise readmit it.
    /// </summary>
    private void MarkInSyncFollowers()
    {
        foreach (Follower follower in _followers)
        {
            bool wasIn = follower.IsInMaximalIsr;
            follower.IsInMaximalIsr =
                _inSyncReplicas.Contains(follower.Broker) || _proposedIsr?.Contains(follower.Broker) == true;
            if (wasIn && !follower.IsInMaximalIsr)
            {
                follower.LogEndOffset = -1;
            }
        }
    }

    private Follower? Find(int broker)
    {
        foreach (Follower follower in _followers)
        {
            if (follower.Broker == broker)
            {
                return follower;
            }
        }

        return null;
    }

    /// <summary>The leader's view of one follower's progress.</summary>
    private sealed class Follower(int broker, SimTime now)
    {
        public int Broker => broker;

        /// <summary>Whether the follower is in the current or proposed ISR.</summary>
        public bool IsInMaximalIsr { get; set; }

        public int Incarnation { get; set; }

        public long LogEndOffset { get; set; } = -1;

        /// <summary>When the follower last had the whole log, or null if it never had in this epoch.</summary>
        public SimTime? LastCaughtUpAt { get; set; }

        /// <summary>The leader's log end offset at the follower's previous fetch.</summary>
        public long LeaderEndAtLastFetch { get; set; } = long.MaxValue;

        public SimTime LastFetchAt { get; set; } = now;
    }
}
