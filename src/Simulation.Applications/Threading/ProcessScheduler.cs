using System.Buffers.Binary;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Runtime;

namespace Simulation.Applications.Threading;

/// <summary>
/// The threads, ready work and timers of one simulated process. As an event, it runs the process until all its
/// threads wait.
/// </summary>
/// <param name="scheduler">The scheduler of the whole world.</param>
/// <param name="address">The process's address.</param>
/// <param name="owner">The process.</param>
/// <param name="seed">The seed for the order of ready work and for the process's entropy.</param>
internal sealed class ProcessScheduler(
    Scheduler scheduler,
    ProcessRef address,
    IThreadOwner owner,
    ulong seed
) : SimEvent
{
    /// <summary>The number of work items that may run at one instant before time must pass.</summary>
    private const int BurstLength = 100_000;

    /// <summary>The rate of work items for a process that is still busy after a burst.</summary>
    private const int ItemsPerMillisecond = 1_000;

    /// <summary>One in this many steps takes a random item instead of the oldest.</summary>
    private const int ReorderOdds = 4;
    private const long ReadyTag = -1;

    /// <summary>Thread pool work items, actions and threads that can continue, from <see cref="_head"/> on.</summary>
    private readonly List<object?> _ready = [];
    private readonly PriorityQueue<SimTimer, (long Due, long Order)> _timers = new();
    private readonly List<SimThread> _threads = [];
    private readonly NodeClock _clock = address.Node.Clock;
    private SplitMix _steps = new(seed);
    private SplitMix _entropy;
    private SplitMix _hashCodes;
    private int _head;
    private int _budget;
    private int _exitCode;
    private long _timerCount;
    private bool _isThrottled;
    private bool _isReadyEventPending;
    private SimTime _timerEventAt = SimTime.MaxValue;

    public Scheduler Scheduler => scheduler;

    public ProcessRef Address => address;

    public IThreadOwner Owner => owner;

    /// <summary>The time on the node's monotonic clock.</summary>
    public SimTime Now => _clock.Monotonic;

    /// <summary>The threads that have not ended, oldest first.</summary>
    public IReadOnlyList<SimThread> Threads => _threads;

    /// <summary>For each place in the code, the last call there that had to wait for a semaphore.</summary>
    public OrderedDictionary<string, Task> SemaphoreWaits { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether other work of the process could run now.</summary>
    public bool HasReadyWork => _head < _ready.Count;

    /// <summary>Whether the process has crashed or exited. It then runs no more work.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>Whether <see cref="UnwindThreads"/> has been called.</summary>
    public bool IsUnwinding { get; private set; }

    /// <summary>Writes random bytes for the application.</summary>
    public void FillWithEntropy(Span<byte> buffer)
    {
        Span<byte> word = stackalloc byte[sizeof(ulong)];
        for (int offset = 0; offset < buffer.Length; offset += word.Length)
        {
            BinaryPrimitives.WriteUInt64LittleEndian(word, _entropy.Next());
            word[..Math.Min(word.Length, buffer.Length - offset)].CopyTo(buffer[offset..]);
        }
    }

    /// <summary>Returns random bits for an identity hash code.</summary>
    public ulong NextHashCode() => _hashCodes.Next();

    /// <summary>Returns the deadline for a .NET timeout, or null if the timeout is infinite.</summary>
    public SimTime? DeadlineAfter(long milliseconds) =>
        milliseconds < 0 ? null : Now + new SimDuration(milliseconds * 1_000_000);

    /// <summary>Queues an <see cref="Action"/>, a thread pool work item, or a thread that can continue.</summary>
    public void Post(object work)
    {
        if (!HasEnded)
        {
            _ready.Add(work);
            ScheduleIfIdle();
        }
    }

    /// <summary>Starts a timer that is due at a time on the monotonic clock.</summary>
    public SimTimer SetTimer(SimTime due, Action callback)
    {
        var timer = new SimTimer(callback);
        if (!HasEnded)
        {
            _timers.Enqueue(timer, (due.Nanoseconds, _timerCount++));
            ScheduleIfIdle();
        }

        return timer;
    }

    /// <summary>Starts a background thread.</summary>
    public SimThread StartThread(string name, Action body)
    {
        SimThread thread = CreateThread(name, _ => body());
        Post(thread);
        return thread;
    }

    /// <summary>Registers a real thread that is about to start and will call <see cref="SimThread.Run"/>.</summary>
    public SimThread Add(Thread thread)
    {
        var added = new SimThread(this, thread);
        _threads.Add(added);
        return added;
    }

    public void Remove(SimThread thread) => _threads.Remove(thread);

    /// <summary>Returns the thread that runs the next step, or null if the process must wait.</summary>
    public SimThread? TakeNext()
    {
        if (HasEnded || _head == _ready.Count || _budget == 0)
        {
            return null;
        }

        // Each step has its own entropy, so that one-time initialization does not shift all later draws.
        _budget--;
        ulong draw = _steps.Next();
        _entropy = new SplitMix(_steps.Next());
        _hashCodes = new SplitMix(_steps.Next());
        object work = TakeReady(
            draw % ReorderOdds == 0 ? (int)((draw >> 8) % (ulong)(_ready.Count - _head)) : 0
        );
        if (work is SimThread thread)
        {
            return thread;
        }

        if (scheduler.IdleWorkers.TryPop(out SimThread? worker))
        {
            worker.Process = this;
            _threads.Add(worker);
        }
        else
        {
            worker = CreateThread(".NET TP Worker", created => created.RunWorkItems());
            PrivateThreadMembers.IsThreadPoolThread(worker.Thread) = true;
        }

        worker.WorkItem = work;
        return worker;
    }

    /// <summary>Schedules the next event after <see cref="TakeNext"/> has returned null.</summary>
    public void Sleep()
    {
        _exitCode = Environment.ExitCode;
        _isThrottled = HasReadyWork;
        if (_isThrottled)
        {
            SetTimer(Now + 1.Milliseconds, static () => { });
        }

        ScheduleIfIdle();
    }

    /// <summary>Stops running work. The threads stay blocked until <see cref="UnwindThreads"/> is called.</summary>
    public void End()
    {
        HasEnded = true;
        _ready.Clear();
        _head = 0;
        _timers.Clear();
    }

    /// <summary>Ends each thread with an exception. Must be called on the simulation thread.</summary>
    public void UnwindThreads()
    {
        IsUnwinding = true;
        while (_threads.Count > 0)
        {
            SimThread thread = _threads[^1];
            _threads.RemoveAt(_threads.Count - 1);
            scheduler.RunFromSimulationThread(thread);
        }
    }

    /// <summary>Runs the due timers and the ready work. A timer event's tag is the time of the event.</summary>
    public override void Fire(object? message, object? sender, long tag)
    {
        bool isStale = tag != ReadyTag && tag != _timerEventAt.Nanoseconds;
        if (HasEnded || isStale || address.Node.DeferIfPaused(this, message, sender, tag))
        {
            return;
        }

        if (tag == ReadyTag)
        {
            _isReadyEventPending = false;
        }
        else
        {
            _timerEventAt = SimTime.MaxValue;
        }

        // The exit code is a native variable, which no hook can replace.
        Environment.ExitCode = _exitCode;
        scheduler.Active = this;
        _budget = _isThrottled ? ItemsPerMillisecond : BurstLength;
        long now = Now.Nanoseconds;
        while (_timers.TryPeek(out SimTimer? timer, out var at) && at.Due <= now)
        {
            _timers.Dequeue();
            timer.Callback?.Invoke();
        }

        scheduler.RunActiveProcess();
    }

    private object TakeReady(int offset)
    {
        object work = _ready[_head + offset]!;
        _ready[_head + offset] = _ready[_head];
        _ready[_head++] = null;
        if (_head * 2 >= _ready.Count)
        {
            _ready.RemoveRange(0, _head);
            _head = 0;
        }

        return work;
    }

    private SimThread CreateThread(string name, Action<SimThread> body)
    {
        using var _ = HookTable.Suspend();
        SimThread? created = null;
        created = Add(
            new Thread(() => created!.Run(() => body(created))) { Name = name, IsBackground = true }
        );
        created.Thread.UnsafeStart();
        return created;
    }

    /// <summary>Schedules an event for the ready work or the next timer, unless the process is running.</summary>
    private void ScheduleIfIdle()
    {
        if (HasEnded || _isReadyEventPending || scheduler.Active == this)
        {
            return;
        }

        EventLoop loop = address.World.Loop;
        if (HasReadyWork && !_isThrottled)
        {
            _isReadyEventPending = true;
            loop.At(loop.Now, this, tag: ReadyTag);
            return;
        }

        while (_timers.TryPeek(out SimTimer? timer, out var at))
        {
            if (timer.Callback is null)
            {
                _timers.Dequeue();
                continue;
            }

            SimTime due =
                loop.Now + _clock.ToTrueDuration(new SimDuration(Math.Max(0, at.Due - Now.Nanoseconds)));
            if (due < _timerEventAt)
            {
                _timerEventAt = due;
                loop.At(due, this, tag: due.Nanoseconds);
            }

            return;
        }
    }
}
