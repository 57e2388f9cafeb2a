using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Groups;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Consumers;

/// <summary>A consumer's loop: it polls, processes records in order, commits, and rebalances between polls.</summary>
internal sealed class PollLoop(GroupConfig groupConfig, ProcessRef self, TimerFactory createTimer)
    : IGroupListener
{
    /// <summary>How long a partition is paused before a poison record is retried.</summary>
    private static readonly SimDuration PoisonPause = 1.Seconds;

    private readonly PolledRecords _polledRecords = new();

    /// <summary>The offset after the last processed record of each partition.</summary>
    private readonly SortedList<int, long> _processedOffsets = [];
    private GroupCoordinatorClient _coordinatorClient = null!;
    private RecordFetcher _fetcher = null!;
    private IMessageProcessor _processor = null!;
    private OffsetCommitTracker _commits = null!;
    private MessageOutput? _output;
    private IReadOnlyList<int>? _pendingAssignment;
    private FetchedRecord _currentRecord;
    private SimTime _currentSince;
    private bool _mustJoin;
    private bool _isExpelled;
    private bool _hasLeft;
    private bool _isCommitDue;

    /// <summary>The number of the commit being awaited, or null if there is none.</summary>
    private long? _awaitedCommit;

    private ProcessTimer CommitTimer => field ??= createTimer("commit", OnCommitDue);

    private ProcessTimer MaxPollTimer => field ??= createTimer("poll-limit", Leave);

    public string Describe() => _commits.Describe(_processedOffsets);

    void IGroupListener.OnRebalance() => _mustJoin = true;

    void IGroupListener.OnAssigned(IReadOnlyList<int> partitions) => _pendingAssignment = partitions;

    void IGroupListener.OnExpelled()
    {
        _isExpelled = true;
        if (_output?.IsTransactional != true)
        {
            EndCommitWait(isCommitted: false);
        }
    }

    void IGroupListener.OnOffsets(IReadOnlyList<FetchPosition> offsets)
    {
        foreach (
            FetchPosition one in offsets.Where(one => _processedOffsets.GetValueOrDefault(one.Partition) < 0)
        )
        {
            long ahead = groupConfig.Tracker.DistanceTo(one);
            groupConfig.Meters.Mechanisms.RecordResume(self, one.Partition, ahead, groupConfig.CommitMode);
            ResetPosition(one.Partition, one.Offset);
            _commits.SetCommitted(one);
            _fetcher.StartFetching(one.Partition, one.Offset);
        }

        _fetcher.SendFetch();
    }

    void IGroupListener.OnCommitted(long commit, GroupError error)
    {
        _commits.EndCommit(commit, error);
        if (commit != _awaitedCommit)
        {
            return;
        }

        if (_output?.IsTransactional == true)
        {
            // Keep waiting until the transaction ends.
            _output.OnOffsetsCommitted(error == GroupError.None);
            return;
        }

        EndCommitWait(error == GroupError.None);
    }

    /// <summary>Connects the loop to its collaborators and joins the group.</summary>
    public void Begin(
        GroupCoordinatorClient coordinatorClient,
        RecordFetcher fetcher,
        IMessageProcessor processor,
        OffsetCommitTracker commits,
        MessageOutput? output
    )
    {
        _coordinatorClient = coordinatorClient;
        _fetcher = fetcher;
        _processor = processor;
        _commits = commits;
        _output = output;
        if (groupConfig.CommitMode == CommitRule.Auto)
        {
            CommitTimer.Set(groupConfig.CommitInterval);
        }

        groupConfig.Tracker.ReleaseAll(self);
        _coordinatorClient.Join();
    }

    /// <summary>Leaves the group after too long a time without a poll. The member rejoins after its work.</summary>
    private void Leave()
    {
        _coordinatorClient.Leave();
        ((IGroupListener)this).OnExpelled();
    }

    private void OnCommitDue()
    {
        _isCommitDue = true;
        CommitTimer.Set(groupConfig.CommitInterval);
    }

    /// <summary>Sets the next offset to process in a partition, for example after an offset reset.</summary>
    public void ResetPosition(int partition, long offset)
    {
        _processedOffsets[partition] = offset;
        groupConfig.Tracker.RecordPosition(partition, offset);
    }

    /// <summary>Processes the next record or, if none is left, commits, rebalances and polls again.</summary>
    public void Poll()
    {
        _output?.ResendFailed();
        if (_processor.IsBusy || _awaitedCommit is not null)
        {
            return;
        }

        if (_polledRecords.Count > 0)
        {
            ProcessNext();
            return;
        }

        if (CommitIfDue())
        {
            return;
        }

        if (self.Node.IsDraining)
        {
            if (!_hasLeft)
            {
                // Being expelled makes the member rejoin if the shutdown is cancelled.
                _hasLeft = _isExpelled = true;
                Revoke([.. _processedOffsets.Keys]);
                _coordinatorClient.Leave();
            }

            return;
        }

        if (_isExpelled)
        {
            _isExpelled = _hasLeft = _mustJoin = false;
            _pendingAssignment = null;
            _output?.AbortOpenTransaction();
            Revoke([.. _processedOffsets.Keys]);
            _coordinatorClient.Join();
        }
        else if (_pendingAssignment is { } assigned)
        {
            _pendingAssignment = null;
            ApplyAssignment(assigned);
        }
        else if (_mustJoin && !_coordinatorClient.IsJoining)
        {
            _mustJoin = false;
            if (groupConfig.IsEager)
            {
                Revoke([.. _processedOffsets.Keys]);
            }

            _coordinatorClient.Join();
        }

        ProcessFetchedRecords();
    }

    private void ProcessFetchedRecords()
    {
        MaxPollTimer.Set(groupConfig.PollIntervalMax);
        if (_output?.IsReady == false)
        {
            return;
        }

        List<FetchedRecord> taken = _fetcher.Take(groupConfig.MaxPollRecords);
        _fetcher.SendFetch();
        if (taken.Count == 0)
        {
            return;
        }

        _commits.RecordPoll(taken);
        _polledRecords.Fill(taken);
        if (groupConfig.CommitMode == CommitRule.Before)
        {
            Commit(_polledRecords.GetEndOffsets());
        }

        Poll();
    }

    /// <summary>Commits offsets if a commit is due. Returns true if the loop must wait.</summary>
    private bool CommitIfDue()
    {
        if (!_isExpelled && _output is { IsTransactional: true, Sender.Transaction.IsReady: false })
        {
            // The previous transaction has not ended, or the next one cannot start yet.
            return true;
        }

        bool isDue =
            groupConfig.CommitMode is CommitRule.After or CommitRule.Transaction
            || (
                groupConfig.CommitMode == CommitRule.Auto
                && (_isCommitDue || _mustJoin || _pendingAssignment is not null || self.Node.IsDraining)
            );

        if (isDue && _output is { IsTransactional: false, InFlightCount: > 0 })
        {
            return true; // Output may still fail.
        }

        // During a join, the coordinator accepts neither the old generation nor the new one.
        IReadOnlyList<FetchPosition> offsets =
            isDue && !_isExpelled && !_coordinatorClient.IsJoining
                ? _commits.UncommittedOffsets(_processedOffsets)
                : [];
        if (offsets.Count == 0)
        {
            return false;
        }

        _isCommitDue = false;
        Commit(offsets);
        return _awaitedCommit is not null;
    }

    private void Commit(IReadOnlyList<FetchPosition> offsets)
    {
        long commit = _commits.BeginCommit(offsets);
        if (_output?.IsTransactional == true)
        {
            _output.Commit(_coordinatorClient, commit, offsets);
        }
        else
        {
            _coordinatorClient.Commit(commit, offsets);
        }

        if (groupConfig.CommitMode != CommitRule.Auto)
        {
            _awaitedCommit = commit;
        }
    }

    /// <summary>Handles the end of a transaction. An abort rewinds to the start of the last poll.</summary>
    public void OnTransactionEnded(bool isCommitted)
    {
        _awaitedCommit = null;
        if (isCommitted)
        {
            return;
        }

        _processor.Stop();
        _polledRecords.Clear();
        _commits.StartNewReader();
        foreach (
            (int partition, long offset) in _polledRecords.StartOffsets.Where(entry =>
                _processedOffsets.ContainsKey(entry.Key)
            )
        )
        {
            ResetPosition(partition, offset);
            _commits.SetCommitted(new FetchPosition(partition, offset));
            _fetcher.StartFetching(partition, offset);
        }
    }

    private void ProcessNext()
    {
        while (_polledRecords.TryTake(out _currentRecord))
        {
            if (_processedOffsets.ContainsKey(_currentRecord.Partition))
            {
                _currentSince = self.World.Loop.Now;
                _processor.Begin(Message.Of(groupConfig.Log, _currentRecord));
                return;
            }
        }

        Poll();
    }

    public void OnProcessed(Message message, ProcessingResult end)
    {
        if (end == ProcessingResult.Done)
        {
            groupConfig.Meters.RecordProcessed(_currentRecord.AppendedAt, self.Node.Clock.Now);
            groupConfig.Meters.Mechanisms.RecordProcessing(self, self.World.Loop.Now - _currentSince);
        }
        else if (groupConfig.Options.OnPoison == PoisonRule.Retry)
        {
            groupConfig.Meters.Mechanisms.RecordPoison(PoisonRule.Retry, _currentRecord.Partition);
            _polledRecords.Pause(_currentRecord.Partition);
            _fetcher.Seek(
                _currentRecord.Partition,
                _currentRecord.Offset,
                self.Node.Clock.Monotonic + PoisonPause
            );
            _commits.StartNewReader();
            return;
        }
        else
        {
            groupConfig.Meters.RecordPoison(groupConfig.Options.OnPoison);
        }

        if (_processedOffsets.IndexOfKey(_currentRecord.Partition) is >= 0 and int place)
        {
            _processedOffsets.SetValueAtIndex(place, _currentRecord.Offset + 1);
            groupConfig.Tracker.RecordPosition(_currentRecord.Partition, _currentRecord.Offset + 1);
        }
    }

    private void ApplyAssignment(IReadOnlyList<int> assigned)
    {
        int[] lost = [.. _processedOffsets.Keys.Except(assigned)];
        int[] won = [.. assigned.Except(_processedOffsets.Keys)];
        Revoke(lost);
        foreach (int partition in won)
        {
            _processedOffsets.Add(partition, -1);
            groupConfig.Tracker.RecordOwner(partition, self);
        }

        _coordinatorClient.OwnedPartitions = [.. _processedOffsets.Keys];
        if (won.Length > 0)
        {
            _commits.StartNewReader();
            _coordinatorClient.FetchOffsets(won);
        }

        if (lost.Length > 0 && groupConfig.AssignmentStrategy == AssignRule.CooperativeSticky)
        {
            // Revoked partitions are reassigned in a second rebalance.
            _mustJoin = true;
        }
        else if (lost.Length > 0)
        {
            _coordinatorClient.ReportOwned();
        }
    }

    private void EndCommitWait(bool isCommitted)
    {
        if (_awaitedCommit is not null && !isCommitted && groupConfig.CommitMode == CommitRule.Before)
        {
            // The commit failed, so another member may receive these records.
            _polledRecords.Clear();
        }

        _awaitedCommit = null;
    }

    private void Revoke(int[] partitions)
    {
        foreach (int partition in partitions)
        {
            _processedOffsets.Remove(partition);
            _fetcher.StopFetching(partition);
            _commits.Forget(partition);
            _polledRecords.StartOffsets.Remove(partition);
            groupConfig.Tracker.Release(partition, self);
        }

        _coordinatorClient.OwnedPartitions = [.. _processedOffsets.Keys];
    }
}
