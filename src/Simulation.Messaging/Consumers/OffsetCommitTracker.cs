using System.Globalization;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Groups;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Consumers;

/// <summary>
/// Tracks a member's committed offsets, and records its polls and per-partition commits in the history.
/// </summary>
internal sealed class OffsetCommitTracker
{
    private readonly World _world;
    private readonly ProcessRef _self;
    private readonly GroupConfig _groupConfig;
    private readonly DataHistory? _history;
    private readonly SortedDictionary<int, long> _committedOffsets = [];
    private readonly SortedDictionary<long, PendingCommit> _pendingCommits = [];
    private readonly Stack<int> _idleProcesses = new();
    private int _readerProcess;
    private long _lastCommitNumber;

    public OffsetCommitTracker(GroupConfig groupConfig, World world, ProcessRef self)
    {
        _world = world;
        _self = self;
        _groupConfig = groupConfig;
        _history = groupConfig.ProcessorFactory is null
            ? DataHistory.OfMessages(world, groupConfig.Options.Of)
            : null;
        StartNewReader();
    }

    /// <summary>
    /// Starts a new history process. Called when the member's assignment changes or it seeks backwards.
    /// </summary>
    public void StartNewReader() => _readerProcess = _history?.Processes.Begin(_self) ?? 0;

    /// <summary>Records the result of a poll in the history.</summary>
    public void RecordPoll(List<FetchedRecord> taken)
    {
        if (_history is null)
        {
            return;
        }

        if (taken.Exists(one => one.Record.Identity is not null))
        {
            // The history has no send for a record that another component published.
            taken = taken.FindAll(one => one.Record.Identity is null);
        }

        var result = new Value[taken.Count];
        for (int place = 0; place < result.Length; place++)
        {
            FetchedRecord one = taken[place];
            result[place] = Value.Of(
                Value.Of(_groupConfig.Log.KeyOf(one.Partition)),
                Value.Of(one.Offset),
                one.Record.Value
            );
        }

        int operation = _history.Recorder.Invoke(
            _readerProcess,
            Functions.Poll,
            null,
            Value.Nil,
            _world.Loop.Now
        );
        _history.Recorder.Complete(operation, Outcome.Succeeded, Value.Of(result), _world.Loop.Now);
    }

    /// <summary>Formats the processed offset of each partition.</summary>
    public string Describe(SortedList<int, long> done) =>
        done.Count == 0
            ? "nothing"
            : string.Join(
                ", ",
                done.Select(entry =>
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{_groupConfig.Log.KeyOf(entry.Key)} to {entry.Value}"
                    )
                )
            );

    /// <summary>Returns the processed offsets that differ from the last committed ones.</summary>
    public IReadOnlyList<FetchPosition> UncommittedOffsets(IEnumerable<KeyValuePair<int, long>> done) =>
        [
            .. done.Where(entry =>
                    entry.Value >= 0 && entry.Value != _committedOffsets.GetValueOrDefault(entry.Key, -1)
                )
                .Select(entry => new FetchPosition(entry.Key, entry.Value)),
        ];

    /// <summary>Records the start of a commit and returns its number.</summary>
    public long BeginCommit(IReadOnlyList<FetchPosition> offsets)
    {
        foreach (FetchPosition one in offsets)
        {
            _committedOffsets[one.Partition] = one.Offset;
        }

        _lastCommitNumber++;
        if (_history is not null)
        {
            int[] processes = [.. offsets.Select(_ => RentProcess())];
            _pendingCommits.Add(
                _lastCommitNumber,
                new PendingCommit(
                    processes,
                    [
                        .. offsets.Select(
                            (one, place) =>
                                _history.Recorder.Invoke(
                                    processes[place],
                                    Functions.Settle,
                                    _groupConfig.Log.KeyOf(one.Partition),
                                    Value.Of(one.Offset),
                                    _world.Loop.Now
                                )
                        ),
                    ]
                )
            );
        }

        return _lastCommitNumber;
    }

    /// <summary>Records the coordinator's response to a commit.</summary>
    public void EndCommit(long number, GroupError error)
    {
        if (!_pendingCommits.Remove(number, out PendingCommit? open))
        {
            return;
        }

        // The former coordinator may have logged the commit, so the outcome is indeterminate.
        Outcome outcome = error switch
        {
            GroupError.None => Outcome.Succeeded,
            GroupError.NotCoordinator => Outcome.Lost,
            _ => Outcome.Refused,
        };
        for (int place = 0; place < open.Operations.Length; place++)
        {
            _history!.Recorder.Complete(
                open.Operations[place],
                outcome,
                Value.Of(_groupConfig.Name),
                _world.Loop.Now,
                error == GroupError.None ? null : error.ToString()
            );
            if (outcome != Outcome.Lost)
            {
                _idleProcesses.Push(open.Processes[place]);
            }
        }
    }

    /// <summary>Sets the offset that the group has already committed for a partition.</summary>
    public void SetCommitted(FetchPosition position) =>
        _committedOffsets[position.Partition] = position.Offset;

    /// <summary>Drops the committed offset of a revoked partition.</summary>
    public void Forget(int partition) => _committedOffsets.Remove(partition);

    private int RentProcess() =>
        _idleProcesses.TryPop(out int idle) ? idle : _history!.Processes.Begin(_self);

    private sealed record PendingCommit(int[] Processes, int[] Operations);
}
