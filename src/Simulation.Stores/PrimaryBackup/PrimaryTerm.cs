using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>The primary's in-memory state for one epoch.</summary>
/// <param name="start">The position of the epoch's marker record.</param>
/// <param name="backups">The other members in index order.</param>
/// <remarks>
/// Invariants:
/// <list type="bullet">
/// <item>The primary applies records in log order, and only up to <see cref="CommitPosition"/> or a write that has
/// met its own level. A waiting client gets its acknowledgement only after its record is applied.</item>
/// <item>The primary applies nothing in this epoch until the marker at <see cref="StartPosition"/> is committed,
/// which also commits the records that it inherited.</item>
/// </list>
/// </remarks>
internal sealed class PrimaryTerm(long epoch, long start, IReadOnlyList<BackupProgress> backups)
{
    private readonly Queue<(long Position, ProcessRef Client)> _waitingClients = new();
    private readonly HashSet<int> _pendingOperationIds = [];
    private BackupProgress[] _voters = [.. backups.Where(backup => backup.Votes)];

    /// <summary>The local time at which the demotion delay began, or null if it is not running.</summary>
    private SimTime? _demotingSince;

    public long Epoch => epoch;

    /// <summary>
    /// The position of the epoch's marker record. The primary commits nothing until that record is committed.
    /// </summary>
    public long StartPosition => start;

    public IReadOnlyList<BackupProgress> Backups => backups;

    /// <summary>
    /// The indexes of the replicas that have all committed records, primary first. Sent to the witnesses.
    /// </summary>
    public IReadOnlyList<int> ViewMembers { get; private set; } = [];

    /// <summary>The number of times that <see cref="ViewMembers"/> has changed.</summary>
    public long ViewNumber { get; private set; }

    /// <summary>Returns the position up to which the primary may acknowledge writes.</summary>
    /// <param name="options">The options that select the replication mode.</param>
    /// <param name="durableEnd">The end of the primary's synced log.</param>
    public long CommitPosition(PrimaryBackupOptions options, long durableEnd) =>
        Regions is not null ? Regions.AdvanceCommit(durableEnd)
        : Link?.InSync is { } inSync ? inSync.CommitPosition(durableEnd)
        : WaitsForBackups ? CommitRule.CommitPosition(options, durableEnd, backups)
        : durableEnd;

    /// <summary>
    /// Removes unresponsive backups from the view. Writes continue without them once the witnesses have the
    /// new view.
    /// </summary>
    public void UpdateView(GroupMember self, SimDuration timeout)
    {
        IReadOnlyList<BackupProgress> unresponsive = RemoveUnresponsive(self.Now, timeout);
        foreach (BackupProgress backup in unresponsive)
        {
            self.Context.Announce(PrimaryBackupStore.ViewChanged, $"without {backup.Address.Node.Name}");
        }

        RefreshView(self.Index);
        foreach (
            BackupProgress witness in backups.Where(backup => backup.IsWitness && unresponsive.Count > 0)
        )
        {
            witness.IsInView = false;
        }
    }

    /// <summary>Removes the backups that have timed out from the view and returns them.</summary>
    public IReadOnlyList<BackupProgress> RemoveUnresponsive(SimTime now, SimDuration timeout)
    {
        BackupProgress[] silent =
        [
            .. backups.Where(backup =>
                backup is { IsInView: true, IsWitness: false } && now - backup.LastContactAt > timeout
            ),
        ];
        foreach (BackupProgress backup in silent)
        {
            backup.IsInView = false;
        }

        return silent;
    }

    /// <summary>Recomputes which replicas have all committed records.</summary>
    /// <param name="self">The primary's index.</param>
    public void RefreshView(int self)
    {
        int[] members =
        [
            self,
            .. backups
                .Where(backup => backup is { IsInView: true, IsWitness: false } && backup.SyncedEnd > start)
                .Select(backup => backup.Index),
        ];
        if (!members.SequenceEqual(ViewMembers))
        {
            ViewMembers = members;
            ViewNumber++;
        }
    }

    /// <summary>The highest <see cref="CommitPosition"/> so far, or the applied position at the start.</summary>
    public long CommittedEnd { get; set; }

    public WriteLevels Levels { get; set; } = null!;

    /// <summary>The progress of the regions, or null if the group has one tier.</summary>
    public RegionTracker? Regions { get; set; }

    /// <summary>Whether the promotion has completed.</summary>
    public bool IsPromoted { get; set; }

    public TermOrigin Origin { get; init; }

    /// <summary>The renewals at the arbiter, or null if the members elect the primary.</summary>
    public ArbiterLink? Link { get; set; }

    /// <summary>Whether the primary has stopped serving in order to ship its last records before a stop.</summary>
    public bool IsFlushing { get; set; }

    /// <summary>A handover that waits for a suitable backup, and the local time at which it is given up.</summary>
    public (IReadOnlyList<string> Places, SimTime Deadline)? Request { get; set; }

    /// <summary>Whether the handover in progress is a fail-back.</summary>
    public bool IsFailingBack { get; set; }

    /// <summary>
    /// Whether the successor may claim the role at the arbiter. This term can then never serve again.
    /// </summary>
    public bool IsReleased { get; set; }

    /// <summary>Whether writes wait for backups according to the replication mode.</summary>
    public bool WaitsForBackups { get; init; } = true;

    /// <summary>Whether the primary has learned of a successor.</summary>
    public bool IsReplaced { get; private set; }

    /// <summary>The target of a handover in progress, during which writes are rejected.</summary>
    public BackupProgress? Successor { get; set; }

    /// <summary>The local time at which the handover is abandoned.</summary>
    public SimTime HandOverDeadline { get; set; }

    /// <summary>
    /// The time since which a replica at the preferred location has been caught up, or null if none is.
    /// </summary>
    public SimTime? PreferredSince { get; set; }

    /// <summary>
    /// The end of the records that may be shipped, and the true time at which it was set. Later ones wait for the lag.
    /// </summary>
    public (long End, SimTime? AsOf) Shippable { get; set; } = (start + 1, null);

    /// <summary>Like <see cref="Shippable"/>, for the regions that replicate asynchronously.</summary>
    public (long End, SimTime? AsOf) ShippableToRegions { get; set; }

    public (long End, SimTime? AsOf) ShippableTo(BackupProgress backup, ReplicaJournal journal) =>
        backup.IsDeferred ? ShippableToRegions
        : backup.IsStorage ? (journal.End, null)
        : Shippable;

    /// <summary>
    /// Returns whether to ignore a message from a later epoch because the demotion delay has not elapsed, or
    /// because an operator has replaced this primary without fencing it.
    /// </summary>
    /// <param name="message">The received message.</param>
    /// <param name="self">The primary.</param>
    public bool DelaysDemotion(object message, GroupMember self)
    {
        if (
            self.Group.OrderReplacing(epoch) is { } order
            && (order.LeavesOldPrimary || order.RejoinsOldPrimary)
            && IsFromForcedEpoch(message, self.Group)
        )
        {
            return order.LeavesOldPrimary;
        }

        SimDuration demotedAfter = self.Options.DemotedAfter;
        if (demotedAfter == SimDuration.Zero || IsReleased)
        {
            return false;
        }

        if (SuccessorEpochIn(message) <= epoch)
        {
            return false;
        }

        IsReplaced = true;
        _demotingSince = CanBeDemoted(self) ? _demotingSince ?? self.Now : null;
        return _demotingSince is not { } since || self.Now - since < demotedAfter;
    }

    /// <summary>Counts a backup that a forced promotion had removed as a voter again.</summary>
    public void RestoreVoter(BackupProgress backup)
    {
        backup.IsRemoved = false;
        _voters = [.. backups.Where(one => one.Votes)];
    }

    private static long SuccessorEpochIn(object message) =>
        message switch
        {
            AppendRecords ship => ship.Epoch,
            FailsafeCall call => call.Epoch,
            FullCopy copy => copy.Epoch,
            Diverged diverged => diverged.Epoch,
            RenewalRefused refusal => refusal.SuccessorEpoch,
            _ => 0,
        };

    private bool IsFromForcedEpoch(object message, PrimaryBackupGroup group) =>
        group.ForcedIn(message is StatusRequest request ? request.Fence : SuccessorEpochIn(message))?.Epoch
        > epoch;

    /// <summary>
    /// Returns false if monitors decide, and none that may act has a connection to this primary and the latest.
    /// </summary>
    /// <remarks>Source: <c>sentinelRefreshInstanceInfo</c> in Redis 7.0, which acts on the reply to INFO.</remarks>
    private static bool CanBeDemoted(GroupMember self)
    {
        Network network = self.Context.World.Network;
        ProcessRef successor = self.Group.Replicas[self.Group.LastPrimary.Index];
        return self.Options.Arbiter.By != ArbiterKind.Monitors
            || self.Group.Arbiter!.Members.Any(monitor =>
                monitor.IsListening
                && monitor.CurrentProcess is not ArbiterMember { Sentinel.Tilt.IsActive: true }
                && network.Connects(monitor, self.Context.Address)
                && network.Connects(monitor, successor)
            );
    }

    public BackupProgress? FindBackup(ProcessRef address)
    {
        foreach (BackupProgress backup in backups)
        {
            if (ReferenceEquals(backup.Address, address))
            {
                return backup;
            }
        }

        return null;
    }

    /// <summary>
    /// Registers a client that waits for a record. Returns false if the reply to a pending try serves it.
    /// </summary>
    public bool TryAddWaiter(KvRequest request, long position, ProcessRef client)
    {
        if (!_pendingOperationIds.Add(request.Operation) && !ReceivedRetries.NeedsOwnReply(client, request))
        {
            return false;
        }

        _waitingClients.Enqueue((position, client));
        return true;
    }

    /// <summary>
    /// Removes and returns the client that waits for an applied record, or null if there is none.
    /// </summary>
    public ProcessRef? RemoveWaiter(long position, int operation)
    {
        if (
            !_waitingClients.TryPeek(out (long Position, ProcessRef Client) first)
            || first.Position > position
        )
        {
            return null;
        }

        Invariant.That(first.Position == position);
        _waitingClients.Dequeue();
        _pendingOperationIds.Remove(operation);
        return first.Client;
    }

    /// <summary>Returns whether the primary has been out of contact with a majority for too long.</summary>
    public bool HasLostMajority(PrimaryBackupOptions options, SimTime now)
    {
        if (Regions is not null)
        {
            return Regions.IsFenced
                || now - LastMajorityContact(now) > (options.StepDownAfter ?? options.ElectionTimeout);
        }

        if (
            options.StepDownAfter is not { } limit
            || options.Planted == PlantedBug.KeepAcknowledgingOnMinority
        )
        {
            return false;
        }

        if (Link is null)
        {
            return now - LastMajorityContact(now) > limit;
        }

        // A primary that was paused has not tried to renew its lease meanwhile, so no attempt has failed.
        return IsRenewalOverdue(options, now)
            && (!options.Rules.TimesEachRenewal || now - Link.AttemptStart > limit);
    }

    /// <summary>Returns whether the arbiter may have replaced a primary that has not stepped down yet.</summary>
    public bool HasExpiredLease(PrimaryBackupOptions options, SimTime now) =>
        options is { Rules.TimesEachRenewal: true, Planted: not PlantedBug.KeepAcknowledgingOnMinority }
        && now - Link?.RenewedAt >= options.ArbiterTimeout
        && IsRenewalOverdue(options, now);

    private bool IsRenewalOverdue(PrimaryBackupOptions options, SimTime now) =>
        options.Arbiter.Interval + options.StepDownAfter is { } lease
        && now - Link!.RenewedAt > lease
        && !Link.IsBypassed
        && Link.Failsafe?.Holds(lease) != true;

    /// <summary>Returns the number of backups with data that have responded in this term and within a time.</summary>
    public int CountInContact(SimTime now, SimDuration within) =>
        backups.Count(backup =>
            backup is { SyncedEnd: > 0, IsDisconnected: false } && now - backup.LastContactAt <= within
        );

    /// <summary>
    /// Returns the latest time at which the primary was known to be in contact with a majority, including
    /// itself.
    /// </summary>
    public SimTime LastMajorityContact(SimTime now)
    {
        // This runs on every read, and with few replicas counting is cheaper than sorting.
        int needed = (_voters.Length + 1) / 2;
        SimTime? heardAt = null;
        foreach (BackupProgress candidate in _voters)
        {
            int count = 0;
            foreach (BackupProgress backup in _voters)
            {
                count += backup.LastSeenAt >= candidate.LastSeenAt ? 1 : 0;
            }

            bool isLater = heardAt is null || candidate.LastSeenAt > heardAt;
            heardAt = count >= needed && isLater ? candidate.LastSeenAt : heardAt;
        }

        return heardAt ?? now;
    }
}
