using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>A primary's view of the regions during one term, and the limits that they put on its commits.</summary>
/// <param name="self">The primary.</param>
internal sealed class RegionTracker(GroupMember self, PrimaryTerm term)
{
    private readonly RegionDirectory _directory = self.Group.Regions!;
    private readonly RegionTierOptions _options = self.Options.Regions!;
    private readonly ReplicaRegion _own = self.Group.Regions!.RegionOf(self.Index);
    private readonly Dictionary<ReplicaRegion, SimTime> _givenUpAt = [];

    /// <summary>Whether the primary has been replaced, or its region is no longer the write region.</summary>
    public bool IsReplaced => !_directory.IsCurrent(term.Epoch);

    /// <summary>Whether the primary has been replaced and can no longer commit.</summary>
    public bool IsFenced => IsReplaced && !_directory.EscapesFencing(self.Index);

    /// <summary>Whether another write would exceed a bound on the lag.</summary>
    public bool IsThrottled => LagLimit() <= self.Journal.End;

    /// <summary>
    /// The end of the writes that may be acknowledged. With strong consistency, the regions must know that they are
    /// committed, which takes a second round trip.
    /// </summary>
    public long AcknowledgedEnd =>
        _options.IsSynchronous
            ? ReachedByOnline(term.CommittedEnd, backup => backup.AppliedEnd)
            : term.CommittedEnd;

    private IEnumerable<ReplicaRegion> Others => _directory.Regions.Where(region => region != _own);

    /// <summary>Reports the progress of each region, and returns the position up to which to commit.</summary>
    public long AdvanceCommit(long durableEnd)
    {
        if (IsFenced)
        {
            return 0;
        }

        long end = Math.Min(durableEnd, ReachedBy(_own, backup => backup.SyncedEnd));
        end = _options.IsSynchronous
            ? ReachedByOnline(end, backup => backup.SyncedEnd)
            : Math.Min(end, Math.Max(LagLimit(), term.StartPosition + 1));
        if (IsReplaced)
        {
            return end;
        }

        bool advances = end > Math.Max(term.CommittedEnd, term.StartPosition);
        _directory.Committed = advances ? self.Journal.PositionAt(end) : _directory.Committed;
        foreach (ReplicaRegion region in _directory.Regions)
        {
            if (advances)
            {
                region.OnCommitted(term.CommittedEnd, _directory.Now);
            }

            long synced = Math.Min(durableEnd, ReachedBy(region, backup => backup.SyncedEnd));
            if (synced > term.StartPosition)
            {
                region.OnSynced(self.Journal.PositionAt(synced), _directory.Committed);
            }
        }

        return end;
    }

    /// <summary>Reports to the directory, takes silent regions offline and readmits those that caught up.</summary>
    public void Review()
    {
        if (IsReplaced)
        {
            return;
        }

        ReplicaRegion[] silent = [.. Others.Where(IsSilent)];
        _directory.OnPrimary(term);
        _directory.Review(self.Context.Random, isPrimaryCutOff: silent.Length > 0 || _directory.IsDeciding);
        if (IsReplaced || _options.Consistency < RegionConsistency.BoundedStaleness)
        {
            return;
        }

        bool mayShrink =
            _options.IsSynchronous
            && _directory.IsMajority(1 + Others.Except(silent).Count(one => one.IsOnline));
        foreach (ReplicaRegion region in Others)
        {
            if (silent.Contains(region))
            {
                SetOnline(region, region.IsOnline && !mayShrink && !IsGivenUp(region));
            }
            else if (
                region.Synced.Epoch == term.Epoch
                && region.LagAt(_directory.Now) <= self.Options.ViewTimeout
            )
            {
                _givenUpAt.Remove(region);
                SetOnline(region, isOnline: true);
            }
        }
    }

    /// <summary>Returns whether a successor may take over without loss, and if so promotes its region.</summary>
    public bool TryRelease(BackupProgress successor)
    {
        ReplicaRegion region = _directory.RegionOf(successor.Index);
        bool isReady = AcknowledgedEnd >= self.Journal.End && region.Synced.Covers(self.Journal.Position);
        if (isReady && region != _own && !IsReplaced)
        {
            _directory.MoveTo(region, isPlanned: true);
        }

        return isReady;
    }

    private void SetOnline(ReplicaRegion region, bool isOnline)
    {
        if (region.IsOnline != isOnline)
        {
            (region.IsOnline, region.OnlineFrom) = (isOnline, _directory.Committed);
            self.Context.Announce(
                PrimaryBackupStore.ViewChanged,
                $"{(isOnline ? "with" : "without")} {region.Name}"
            );
        }
    }

    private bool IsGivenUp(ReplicaRegion region)
    {
        if (_options.Decision is not { } decision || _directory.IsDeciding)
        {
            return false;
        }

        if (!_givenUpAt.TryGetValue(region, out SimTime time))
        {
            _givenUpAt[region] = time = _directory.Now + new SimDuration(decision.Draw(self.Context.Random));
        }

        return _directory.Now >= time;
    }

    private bool IsSilent(ReplicaRegion region) =>
        self.Now - new SimTime(ReachedBy(region, backup => backup.LastContactAt.Nanoseconds))
        > self.Options.ViewTimeout + self.Options.HeartbeatInterval;

    /// <summary>Returns the end of the log that may be committed without exceeding a bound on the lag.</summary>
    private long LagLimit()
    {
        if (_options is { MaxLag: null, MaxLagWrites: null } or { IsSynchronous: true })
        {
            return long.MaxValue;
        }

        long? LimitOf(ReplicaRegion region) =>
            region.LagAt(_directory.Now) >= _options.MaxLag
                ? 0
                : (region.Synced.End + _options.MaxLagWrites) ?? long.MaxValue;
        long? limit =
            _options.Consistency == RegionConsistency.BoundedStaleness
                ? Others.Where(region => region.IsOnline).Min(LimitOf)
                : Others.Max(LimitOf);
        return limit ?? long.MaxValue;
    }

    private long ReachedByOnline(long end, Func<BackupProgress, long> valueOf)
    {
        foreach (ReplicaRegion region in _directory.Regions)
        {
            end = region.IsOnline && region != _own ? Math.Min(end, ReachedBy(region, valueOf)) : end;
        }

        return end;
    }

    /// <summary>Returns the highest value that a region's majority has reached. The primary has reached any.</summary>
    private long ReachedBy(ReplicaRegion region, Func<BackupProgress, long> valueOf)
    {
        Span<long> values = stackalloc long[region.Voters.Length];
        for (int index = 0; index < values.Length; index++)
        {
            int voter = region.Voters[index];
            values[index] =
                voter == self.Index
                    ? long.MaxValue
                    : valueOf(term.Backups[voter < self.Index ? voter : voter - 1]);
        }

        values.Sort();
        return values[^region.Majority];
    }
}
