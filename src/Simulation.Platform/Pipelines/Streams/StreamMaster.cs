using Simulation.Components.Calls;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Producers;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// The job manager. It starts all workers together, coordinates checkpoints, and restarts the job from the
/// last checkpoint when a worker is lost or checkpoints time out.
/// </summary>
/// <remarks>
/// Source of defaults: Apache Flink 2 documentation, <c>heartbeat.interval</c> and <c>heartbeat.timeout</c>.
/// </remarks>
internal sealed class StreamMaster(StreamLayout layout) : Process
{
    /// <summary>The event emitted when all workers are ready and the job starts running.</summary>
    public const string JobStartedEvent = "job-started";

    /// <summary>The event emitted when the job fails and must restart.</summary>
    public const string JobFailedEvent = "job-failed";

    /// <summary>The range of attempt numbers reserved for each incarnation of the master.</summary>
    private const long AttemptsPerIncarnation = 1_000_000;

    private static readonly SimDuration HeartbeatInterval = 10.Seconds;
    private static readonly SimDuration HeartbeatTimeout = 50.Seconds;

    /// <summary>
    /// Flink's <c>reset-backoff-threshold</c>: the running time after which the restart backoff resets.
    /// </summary>
    private static readonly SimDuration StableAfter = 60.Minutes;

    /// <summary>The interval at which unacknowledged commands are resent.</summary>
    private static readonly SimDuration RepeatInterval = 500.Milliseconds;

    private readonly StreamReport?[] _reports = new StreamReport?[layout.Setting.Parallelism];
    private readonly int[] _incarnations = new int[layout.Setting.Parallelism];
    private readonly SimTime[] _lastReportAt = new SimTime[layout.Setting.Parallelism];
    private StoreClient? _store;
    private CheckpointScheduler? _checkpoints;
    private StreamHistory? _history;
    private ProcessTimer _heartbeatTimer = null!;
    private ProcessTimer _restartTimer = null!;
    private JobCommand? _currentCommand;
    private SimTime _startedAt;
    private int _failureCount;
    private long _settledCheckpoint;
    private bool _isCompleting;

    private string LatestCheckpointKey => layout.Name + "/latest";

    /// <inheritdoc/>
    public override string Describe() =>
        _currentCommand is { } orders
            ? $"life {orders.Attempt}, checkpoint {orders.Complete.Number} complete"
            : "waiting";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("master");
        _history = StreamHistory.CreateIfRecorded(layout, Address);
        _heartbeatTimer = CreateTimer("heartbeat", OnHeartbeatTimer);
        _restartTimer = CreateTimer("next-attempt", Restart);
        if (layout.Store is not { } store)
        {
            StartAttempt(default);
            return;
        }

        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _store = new StoreClient(layout, store, Address, callContext);
        _checkpoints = new CheckpointScheduler(
            layout,
            Address.Node.Clock,
            (name, due) => CreateTimer(name, due),
            eventName => Announce(eventName),
            number => Broadcast(_currentCommand! with { Checkpoint = number }),
            () => FailJob("a checkpoint expired")
        );
        _store.Load(LatestCheckpointKey, Resume);
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (message is StreamReport report)
        {
            OnReport(report);
        }
        else
        {
            _store?.TryHandle(source, message);
        }
    }

    private bool HasFailed => layout.HasEnded || _restartTimer.IsSet;

    /// <summary>Starts from the checkpoint that the stored pointer names.</summary>
    private void Resume(Value pointer)
    {
        CheckpointId from = pointer.IsNil
            ? default
            : new CheckpointId(pointer.Items[0].AsNumber, pointer.Items[1].AsNumber);
        if (Address.Incarnation == 1)
        {
            StartAttempt(from);
            return;
        }

        // Writing the pointer back fences off any newer pointer that the previous master still has in flight.
        _store!.Save(LatestCheckpointKey, pointer, () => StartAttempt(from));
    }

    /// <summary>
    /// Restarts the job, but not while a pointer write is in flight. Restoring the previous checkpoint would
    /// abort the transactions that the new pointer commits.
    /// </summary>
    private void Restart()
    {
        if (_isCompleting)
        {
            _restartTimer.Set(RepeatInterval);
        }
        else
        {
            layout.Mechanisms.RecordRestart(_currentCommand!.Complete.Number);
            StartAttempt(_currentCommand.Complete);
        }
    }

    /// <summary>Starts a new attempt from a completed checkpoint.</summary>
    private void StartAttempt(CheckpointId from)
    {
        long attempt = _currentCommand is { } before
            ? before.Attempt + 1
            : Address.Incarnation * AttemptsPerIncarnation + 1;
        Array.Clear(_reports);
        Array.Fill(_lastReportAt, Monotonic);
        Broadcast(
            new JobCommand(
                attempt,
                from,
                IsRunning: false,
                Math.Max(from.Number, _currentCommand?.Checkpoint ?? 0),
                from
            )
        );
        _heartbeatTimer.Set(RepeatInterval);
    }

    private void Broadcast(JobCommand command)
    {
        _currentCommand = command;
        foreach (ProcessRef worker in layout.Workers)
        {
            Send(worker, command);
        }
    }

    private void OnReport(StreamReport report)
    {
        _lastReportAt[report.Worker] = Monotonic;
        if (_currentCommand is not { } orders || HasFailed)
        {
            return;
        }

        bool hasRestarted = orders.IsRunning && report.Incarnation > _incarnations[report.Worker];
        if (hasRestarted || (report.FailureReason is not null && report.Attempt == orders.Attempt))
        {
            FailJob(hasRestarted ? "a worker has started anew" : report.FailureReason!);
            return;
        }

        if (report.Attempt != orders.Attempt)
        {
            return;
        }

        _reports[report.Worker] = report;
        _incarnations[report.Worker] = report.Incarnation;
        if (!orders.IsRunning)
        {
            if (Array.TrueForAll(_reports, one => one?.IsReady == true))
            {
                _startedAt = Monotonic;
                Broadcast(orders with { IsRunning = true });
                Announce(JobStartedEvent);
                _checkpoints?.Start(orders.Checkpoint);
            }

            return;
        }

        if (
            _checkpoints?.PendingCheckpoint is { } pending
            && Array.TrueForAll(_reports, one => one!.Stored >= pending)
        )
        {
            CompleteCheckpoint(new CheckpointId(orders.Attempt, pending));
        }

        RecordSettledOffsets();
    }

    /// <summary>Completes a checkpoint that all workers have stored, by writing the pointer to it.</summary>
    private void CompleteCheckpoint(CheckpointId checkpoint)
    {
        _checkpoints!.OnAcknowledged();
        _isCompleting = true;
        _store!.Save(
            LatestCheckpointKey,
            Value.Of(Value.Of(checkpoint.Attempt), Value.Of(checkpoint.Number)),
            () =>
            {
                _isCompleting = false;
                Broadcast(_currentCommand! with { Complete = checkpoint });
                _checkpoints.OnCompleted();
                if (HasFailed)
                {
                    _checkpoints.Stop();
                }
            }
        );
    }

    private void FailJob(string reason)
    {
        Announce(JobFailedEvent, reason);
        _checkpoints?.Stop();
        _failureCount = Monotonic - _startedAt > StableAfter ? 0 : _failureCount;
        if (layout.Setting.RestartBackoff is { } backoff)
        {
            layout.Meters.Restarts.Add();
            _restartTimer.Set(backoff.DelayAfter(_failureCount++, Random));
        }
        else
        {
            // The workers stop for an attempt that never runs.
            layout.HasEnded = true;
            Broadcast(_currentCommand! with { Attempt = _currentCommand.Attempt + 1, IsRunning = false });
        }
    }

    /// <summary>Resends unacknowledged commands, sends heartbeats and detects worker timeouts.</summary>
    private void OnHeartbeatTimer()
    {
        JobCommand orders = _currentCommand!;
        bool isAllDone = true;
        for (int worker = 0; worker < _reports.Length; worker++)
        {
            if (orders.IsRunning && !HasFailed && Monotonic - _lastReportAt[worker] > HeartbeatTimeout)
            {
                FailJob("a worker is silent");
            }

            bool isDone =
                _reports[worker] is { } report && report.IsRunning == orders.IsRunning && orders.IsRunning;
            isAllDone &= isDone;
            if (!isDone || Monotonic - _lastReportAt[worker] >= HeartbeatInterval)
            {
                Send(layout.Workers[worker], orders);
            }
        }

        _heartbeatTimer.Set(isAllDone ? HeartbeatInterval : RepeatInterval);
    }

    /// <summary>Records the offsets that are settled because all their results are visible.</summary>
    private void RecordSettledOffsets()
    {
        long shown = _reports.Min(one => one!.VisibleCheckpoint);
        if (_history is null || shown <= _settledCheckpoint)
        {
            return;
        }

        _settledCheckpoint = shown;
        foreach ((int partition, long offset) in layout.SettledTracker!.Settle(shown))
        {
            _history.RecordSettled(layout.Broker!.KeyOf(partition), offset);
        }
    }
}
