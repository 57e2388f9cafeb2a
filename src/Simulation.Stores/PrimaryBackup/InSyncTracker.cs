using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// Chooses the backups that writes wait for, and keeps that choice in step with the arbiter's record.
/// </summary>
/// <remarks>
/// Invariant: every set that a candidate can read from a majority of the arbiter is true of every acknowledged write.
/// So writes wait for a set before it is proposed, it is proposed only once it has all earlier writes, and writes wait
/// for it until a majority has stored a later one. Source: Patroni documentation, "Replication modes".
/// </remarks>
internal sealed class InSyncTracker
{
    private readonly GroupMember _self;
    private readonly PrimaryBackupOptions _options;
    private readonly PrimaryTerm _term;

    /// <summary>
    /// The last set that a majority has stored, and all later proposals. The last has <see cref="Number"/>.
    /// </summary>
    private readonly List<InSyncSet> _binding;

    /// <summary>
    /// The backups in the order in which they would win the race to be chosen, or null if none is drawn.
    /// </summary>
    private readonly ProcessRef[]? _raceOrder;
    private readonly SimTime _start;
    private InSyncSet _wanted;
    private bool _isConfirmed;

    public InSyncTracker(GroupMember self, PrimaryTerm term)
    {
        _self = self;
        _options = self.Options;
        _term = term;
        _wanted = self.Group.Storage ?? InSyncSet.None;
        _binding = [_wanted];
        _start = self.Now;
        _raceOrder = _options.Rules.DrawsSyncBackups && ChoosesAmongBackups ? DrawRaceOrder() : null;
    }

    /// <summary>The latest set that was sent to the arbiter.</summary>
    public InSyncSet Proposed => _binding[^1];

    /// <summary>The number of <see cref="Proposed"/>.</summary>
    public long Number { get; private set; }

    /// <summary>Whether the primary never continues without a backup.</summary>
    private bool IsStrict =>
        _term.WaitsForBackups && _options is { Mode: ReplicationMode.SemiSync, GoAloneAfter: null };

    /// <summary>Whether writes wait for particular backups, although others could take their place.</summary>
    private bool ChoosesAmongBackups =>
        _options is { Mode: ReplicationMode.SemiSync, AcknowledgesByQuorum: false, SharedStorage: false }
        && _term.Backups.Count(backup => backup.CanAck) > _options.SyncBackups;

    /// <summary>Returns the position up to which the primary may acknowledge writes.</summary>
    public long CommitPosition(long ownEnd)
    {
        if (!_isConfirmed || (IsStrict && _wanted.Acks == 0))
        {
            return 0;
        }

        long end = Math.Min(ownEnd, SyncedEndOf(_wanted));
        foreach (InSyncSet set in _binding)
        {
            end = Math.Min(end, SyncedEndOf(set));
        }

        return end;
    }

    /// <summary>Records that a majority of the arbiter has stored the set with a number, or a later one.</summary>
    public void Confirm(long number)
    {
        Invariant.That(number <= Number);
        Invariant.That(_term.CommittedEnd <= Math.Max(_term.StartPosition, SyncedEndOf(Proposed)));
        _isConfirmed = true;
        _binding.RemoveRange(0, (int)Math.Max(0, _binding.Count - 1 - (Number - number)));
    }

    /// <summary>
    /// Proposes the wanted set if it has all acknowledged writes. Returns whether the arbiter must record it.
    /// </summary>
    public bool TryPropose()
    {
        if (
            ReferenceEquals(_wanted, Proposed)
            || SyncedEndOf(_wanted) < Math.Max(_self.Journal.AppliedCount, _term.StartPosition + 1)
        )
        {
            return false;
        }

        _binding.Add(_wanted);
        Number++;
        return true;
    }

    /// <summary>Replaces the backups that are unresponsive or stopping with others that have caught up.</summary>
    public void Review()
    {
        if (_options.SharedStorage || !_term.WaitsForBackups)
        {
            return;
        }

        BackupProgress[] chosen = Choose();
        int[] indexes = [.. chosen.Select(backup => backup.Index).Order()];
        bool suffices = chosen.Any(backup => backup.IsRemote || _options.AckAcross is null);
        if ((IsStrict && !suffices) || indexes.SequenceEqual(_wanted.Backups))
        {
            return;
        }

        foreach (BackupProgress backup in _term.Backups)
        {
            bool isInView = indexes.Contains(backup.Index);
            if (
                isInView != _wanted.Backups.Contains(backup.Index)
                && _self.Journal.AppliedCount > _term.StartPosition + 1
            )
            {
                _self.Context.Announce(
                    PrimaryBackupStore.ViewChanged,
                    $"{(isInView ? "with" : "without")} {backup.Address.Node.Name}"
                );
            }
        }

        int acks = _options.AcknowledgesByQuorum
            ? Math.Min(_options.SyncBackups, indexes.Length)
            : indexes.Length;
        _wanted = new InSyncSet(indexes, acks);
        if (ChoosesAmongBackups)
        {
            _self.Context.World.Roles.SetSynchronous(
                _self.Context.Address,
                [.. indexes.Select(index => _self.Group.Replicas[index])]
            );
        }
    }

    /// <summary>
    /// Orders the backups by their distance, and equally near ones by a stream that nothing else uses.
    /// </summary>
    private ProcessRef[] DrawRaceOrder()
    {
        ProcessRef primary = _self.Context.Address;
        RandomStream random = primary.World.Random.Split($"synchronous-standby/{primary.Name}/{_term.Epoch}");
        return CandidateOrder.SortByProximity(
            primary.Node.Place,
            number: 0,
            [.. _term.Backups.Select(backup => backup.Address).OrderBy(_ => random.NextBits())]
        );
    }

    private BackupProgress[] Choose()
    {
        SimTime now = _self.Now;
        SimDuration timeout = _options.BackupTimeout ?? _options.ViewTimeout;
        bool IsWanted(BackupProgress backup) => _wanted.Backups.Contains(backup.Index);

        // Patroni compares all standbys at once, so the first to answer in a new term does not keep its place for that.
        bool isRacing = _raceOrder is not null && now - _start < _options.HeartbeatInterval;
        int RankOf(BackupProgress backup) =>
            _raceOrder is null ? backup.Priority : -Array.IndexOf(_raceOrder, backup.Address);

        // An idle backup answers only heartbeats.
        bool IsResponsive(BackupProgress backup) =>
            now - backup.LastContactAt <= timeout
            || now - backup.LastContactAt <= _options.HeartbeatInterval * 2;

        BackupProgress[] usable =
        [
            .. _term
                .Backups.Where(backup =>
                    backup is { CanAck: true, IsStopping: false }
                    && backup.SyncedEnd > _term.StartPosition
                    && IsResponsive(backup)
                    && (IsWanted(backup) || backup.NextPosition >= _term.Shippable.End)
                )
                .OrderByDescending(backup =>
                    (backup.Priority > 0, IsWanted(backup) && !isRacing, RankOf(backup))
                ),
        ];
        if (_options.Mode == ReplicationMode.Sync)
        {
            return usable;
        }

        BackupProgress[] remote = [.. usable.Where(backup => backup.IsRemote)];
        return !_options.AcknowledgesByQuorum ? [.. remote.Take(1).Union(usable).Take(_options.SyncBackups)]
            : remote.Length > 0 ? remote
            : usable;
    }

    /// <summary>Returns the end of the log that enough backups of a set have synced.</summary>
    private long SyncedEndOf(InSyncSet set)
    {
        // This runs on every acknowledgement, and with few replicas counting is cheaper than sorting.
        long end = set.Acks == 0 ? long.MaxValue : 0;
        for (int one = 0; one < set.Backups.Count; one++)
        {
            long synced = SyncedEndOf(set.Backups[one]);
            int holders = 0;
            for (int other = 0; other < set.Backups.Count; other++)
            {
                holders += SyncedEndOf(set.Backups[other]) >= synced ? 1 : 0;
            }

            end = holders >= set.Acks ? Math.Max(end, synced) : end;
        }

        return end;
    }

    private long SyncedEndOf(int replica) =>
        _term.Backups[replica < _self.Index ? replica : replica - 1].SyncedEnd;
}
