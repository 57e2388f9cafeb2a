using System.Runtime.CompilerServices;
using Akka.Dispatch;
using Simulation.Kernel.Determinism;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Events;

/// <summary>
/// The single-threaded discrete-event loop. It runs all ready work, advances the clock to the next event and
/// fires that event. Several actor systems may share one loop.
/// </summary>
public sealed class EventLoop
{
    private const int BatchLength = 256;

    private readonly EventQueue _queue = new();
    private IRunnable?[] _runQueue = new IRunnable?[256];
    private int _runQueueHead;
    private int _runQueueCount;
    private Exception? _failure;
    private volatile bool _isCancelled;
    private SimTime _lastBatchAt;

    /// <summary>The time up to which the loop is running, or null if it is running until a condition.</summary>
    private SimTime? _limit;

    internal EventLoop() => Tripwires = new Tripwires(Environment.CurrentManagedThreadId);

    /// <summary>The true simulated time. Code that runs on a node must use the node's clock instead.</summary>
    public SimTime Now { get; private set; }

    /// <summary>The number of events fired since the last reset.</summary>
    public long EventCount { get; private set; }

    /// <summary>The number of scheduled events that have not fired yet.</summary>
    internal int PendingCount => _queue.Count;

    /// <summary>Whether any work is ready to run at the current time.</summary>
    internal bool HasRunnable => _runQueueCount > 0;

    /// <summary>The detector for determinism violations.</summary>
    internal Tripwires Tripwires { get; }

    /// <summary>Runs thread pool work items on this loop. Null if this thread has not captured the pool.</summary>
    internal ThreadPoolPump? Pump { get; set; }

    /// <summary>Schedules an event at a time that must not be in the past.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void At(
        SimTime time,
        SimEvent happening,
        object? message = null,
        object? sender = null,
        long tag = 0
    )
    {
        Invariant.That(time >= Now);
        _queue.Push(time, happening, message, sender, tag);
    }

    /// <summary>Schedules an event after a delay in true simulated time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void After(
        SimDuration delay,
        SimEvent happening,
        object? message = null,
        object? sender = null,
        long tag = 0
    ) => At(Now + delay, happening, message, sender, tag);

    /// <summary>Schedules a message delivery or another internal event after a delay.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void After(SimDuration delay, IEventTarget target, object? message, object? sender, long tag)
    {
        Invariant.That(delay >= SimDuration.Zero);
        _queue.Push(Now + delay, target, message, sender, tag);
    }

    /// <summary>Runs all events up to and including a time, then sets the clock to that time.</summary>
    public void RunUntil(SimTime limit)
    {
        _limit = limit;
        Drain();
        while (RunBatch(limit))
        {
            // RunBatch does the work.
        }

        Invariant.That(limit >= Now);
        Now = limit;
    }

    /// <summary>Called between batches of events while time advances. It must not change the run.</summary>
    internal Action? BatchStarting { get; set; }

    /// <summary>Runs events until the condition is true or no events remain. Returns whether it is true.</summary>
    public bool RunUntil(Func<bool> condition)
    {
        _limit = null;
        Drain();
        while (_queue.Count > 0 && !condition())
        {
            RunBatch(condition);
        }

        return condition();
    }

    /// <summary>
    /// Fires the next event if the loop would fire it next anyway and its target has the given type. Returns
    /// whether it did. The current event must have no work left. The caller may be on another thread, if the
    /// simulation thread is waiting for it.
    /// </summary>
    internal bool TryFireNext<TTarget>()
        where TTarget : IEventTarget
    {
        bool isNext =
            _queue.Count > 0
            && _runQueueCount == 0
            && _failure is null
            && !_isCancelled
            && _queue.NextTime <= _limit
            && _queue.NextTarget is TTarget;
        if (isNext)
        {
            Step();
        }

        return isNext;
    }

    /// <summary>Cancels the run from another thread. The loop then throws, and cannot be used again.</summary>
    internal void Cancel() => _isCancelled = true;

    /// <summary>Whether the run was cancelled from another thread.</summary>
    internal bool IsCancelled => _isCancelled;

    /// <summary>Records an exception thrown inside an actor. The loop rethrows it and stops the run.</summary>
    public void Fail(Exception failure) => _failure ??= failure;

    /// <summary>Queues work to run at the current time, after the work that is already queued.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Enqueue(IRunnable work)
    {
        if (!Tripwires.IsOnSimulationThread())
        {
            Tripwires.ReportForeignThread(work);
            return;
        }

        if (_runQueueCount == _runQueue.Length)
        {
            GrowRunQueue();
        }
        unchecked
        {
            _runQueue[(_runQueueHead + _runQueueCount++) & (_runQueue.Length - 1)] = work;
        }
    }

    /// <summary>Runs all work that is ready at the current time.</summary>
    internal void Drain()
    {
        do
        {
            while (_runQueueCount > 0)
            {
                RunNext();
                if (_isCancelled)
                {
                    throw new RunCalledOff(Now);
                }
            }
        } while (Pump is not null && Pump.RunOne());

        if (_failure is not null)
        {
            ThrowFailure();
        }
    }

    /// <summary>
    /// Reports leaked events: those that are still pending, were not cancelled and belong to no process.
    /// </summary>
    internal void ReportLeakedEvents()
    {
        while (_queue.Count > 0)
        {
            if (_queue.Pop().Event is ILeakCheckedEvent { IsCancelled: false } leaked)
            {
                Tripwires.ReportLeakedEvent(leaked);
            }
        }
    }

    /// <summary>Clears the queues and resets the clock for the next run on this thread.</summary>
    internal void Reset()
    {
        _queue.Clear();
        Array.Clear(_runQueue);
        _runQueueHead = 0;
        _runQueueCount = 0;
        _failure = null;
        BatchStarting = null;
        Now = SimTime.Zero;
        EventCount = 0;
    }

    /// <summary>
    /// Stops a cancelled run whose time still advances. A run that is stuck at one instant is left to
    /// <see cref="Cancel"/>, so that its caller can first find the process that causes it.
    /// </summary>
    private void ThrowIfStopRequested()
    {
        if (Now != _lastBatchAt)
        {
            _lastBatchAt = Now;
            BatchStarting?.Invoke();
            RunCancellation.ThrowIfRequested();
        }
    }

    /// <summary>
    /// Runs a batch of events and returns whether more may be due. The loop is split into batches so that the
    /// JIT compiler sees a frequently called method and optimizes it.
    /// </summary>
    private bool RunBatch(SimTime limit)
    {
        if (_isCancelled)
        {
            throw new RunCalledOff(Now);
        }

        ThrowIfStopRequested();
        for (int left = BatchLength; left > 0; left--)
        {
            if (_queue.Count == 0 || _queue.NextTime > limit)
            {
                return false;
            }

            Step();
            Drain();
        }

        return true;
    }

    private void RunBatch(Func<bool> condition)
    {
        ThrowIfStopRequested();
        for (int left = BatchLength; left > 0 && _queue.Count > 0 && !condition(); left--)
        {
            Step();
            Drain();
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Step()
    {
        Now = _queue.NextTime;
        EventQueue.Scheduled next = _queue.Pop();
        EventCount++;
        next.Event.Fire(next.Message, next.Sender, next.Tag);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void RunNext()
    {
        unchecked
        {
            IRunnable work = _runQueue[_runQueueHead]!;
            _runQueue[_runQueueHead] = null;
            _runQueueHead = (_runQueueHead + 1) & (_runQueue.Length - 1);
            _runQueueCount--;
            work.Run();
        }
    }

    private void GrowRunQueue()
    {
        var grown = new IRunnable?[_runQueue.Length * 2];
        for (int index = 0; index < _runQueueCount; index++)
        {
            grown[index] = _runQueue[(_runQueueHead + index) & (_runQueue.Length - 1)];
        }

        _runQueue = grown;
        _runQueueHead = 0;
    }

    private void ThrowFailure()
    {
        Exception failure = _failure!;
        _failure = null;
        throw new SimulationFailure(failure, Now);
    }
}

/// <summary>
/// Thrown when simulated code throws. This is a bug in simlab or in a component, never an injected fault.
/// </summary>
internal sealed class SimulationFailure(Exception cause, SimTime at)
    : Exception($"At {at}: {cause.Message}", cause)
{
    /// <summary>The simulated time of the failure.</summary>
    public SimTime At { get; } = at;
}

/// <summary>Thrown when a run is cancelled from another thread because it exceeded a time or resource limit.</summary>
internal sealed class RunCalledOff(SimTime at) : Exception($"Run cancelled at {at}");
