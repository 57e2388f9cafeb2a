using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>Triggers checkpoints and times them out, with at most one in progress.</summary>
internal sealed class CheckpointScheduler
{
    /// <summary>The event emitted when a checkpoint is triggered.</summary>
    public const string BegunEvent = "checkpoint-begun";

    /// <summary>The event emitted when a checkpoint completes.</summary>
    public const string CompletedEvent = "checkpoint-complete";

    /// <summary>The event emitted when a checkpoint times out.</summary>
    public const string FailedEvent = "checkpoint-failed";

    private readonly StreamLayout _layout;
    private readonly NodeClock _clock;
    private readonly Action<string> _emitEvent;
    private readonly Action<long> _startCheckpoint;
    private readonly Action _failJob;
    private readonly ProcessTimer _intervalTimer;
    private readonly ProcessTimer _timeoutTimer;
    private long _lastCheckpoint;
    private long _consecutiveFailures;
    private SimTime _startedAt;

    /// <summary>
    /// Creates a stopped scheduler. It calls <c>begin</c> with the number of each checkpoint to trigger, and
    /// <c>failJob</c> when too many have timed out.
    /// </summary>
    public CheckpointScheduler(
        StreamLayout layout,
        NodeClock clock,
        Func<string, Action, ProcessTimer> createTimer,
        Action<string> emitEvent,
        Action<long> startCheckpoint,
        Action failJob
    )
    {
        _layout = layout;
        _clock = clock;
        _emitEvent = emitEvent;
        _startCheckpoint = startCheckpoint;
        _failJob = failJob;
        _intervalTimer = createTimer("checkpoint", Trigger);
        _timeoutTimer = createTimer("checkpoint-timeout", OnTimeout);
    }

    /// <summary>The checkpoint that is waiting for acknowledgements, or null.</summary>
    public long? PendingCheckpoint { get; private set; }

    /// <summary>Starts scheduling checkpoints, numbered after <c>last</c>.</summary>
    public void Start(long last)
    {
        _lastCheckpoint = last;
        _consecutiveFailures = 0;
        _intervalTimer.Set(_layout.Setting.Checkpoint.Every!.Value);
    }

    /// <summary>
    /// Cancels the timeout once all workers have acknowledged. Only the pointer remains to be stored.
    /// </summary>
    public void OnAcknowledged()
    {
        PendingCheckpoint = null;
        _timeoutTimer.Cancel();
    }

    /// <summary>Records that the checkpoint is complete, and schedules the next.</summary>
    public void OnCompleted()
    {
        _consecutiveFailures = 0;
        _layout.Meters.Checkpoints.Add();
        _layout.Meters.CheckpointTime.Record(_clock.Monotonic - _startedAt);
        _emitEvent(CompletedEvent);
        ScheduleNext();
    }

    /// <summary>Stops scheduling after a job failure.</summary>
    public void Stop()
    {
        PendingCheckpoint = null;
        _intervalTimer.Cancel();
        _timeoutTimer.Cancel();
    }

    private void Trigger()
    {
        _startedAt = _clock.Monotonic;
        PendingCheckpoint = ++_lastCheckpoint;
        _timeoutTimer.Set(_layout.Setting.Checkpoint.Timeout);
        _emitEvent(BegunEvent);
        _startCheckpoint(_lastCheckpoint);
    }

    private void OnTimeout()
    {
        PendingCheckpoint = null;
        _layout.Meters.CheckpointsFailed.Add();
        _emitEvent(FailedEvent);
        if (++_consecutiveFailures > _layout.Setting.Checkpoint.TolerableFailures)
        {
            _failJob();
        }
        else
        {
            ScheduleNext();
        }
    }

    private void ScheduleNext()
    {
        SimDuration left = _startedAt + _layout.Setting.Checkpoint.Every!.Value - _clock.Monotonic;
        SimDuration pause = _layout.Setting.Checkpoint.MinPause;
        _intervalTimer.Set(left > pause ? left : pause);
    }
}
