using Simulation.Kernel.Time;
using Simulation.Runtime;

namespace Simulation.Applications.Threading;

/// <summary>
/// A thread of a simulated process. It is a real thread that runs only during its turn, and passes the turn on
/// whenever it would block.
/// </summary>
internal sealed class SimThread(ProcessScheduler process, Thread thread)
{
    /// <summary>The number of clock reads or spins after which a loop that never waits lets time pass.</summary>
    private const int SpinsPerMillisecond = 20_000;

    /// <summary>The number of spins that one yield counts for.</summary>
    private const int SpinsPerYield = 200;

    /// <summary>How often a thread may catch <see cref="ProcessEndedException"/> before it is abandoned.</summary>
    private const int UnwindAttemptsMax = 20;

    [ThreadStatic]
    private static SimThread? _current;

    private int _spinCount;
    private int _unwindCount;
    private bool _hasTimedOut;
    private bool _isInterrupted;

    /// <summary>The calling thread, which must belong to a simulated process.</summary>
    public static SimThread Current => _current!;

    /// <summary>The calling thread, or null if it is outside the simulation.</summary>
    public static SimThread? CurrentOrNull => _current;

    /// <summary>The thread's process. A thread pool worker belongs to the process of its current work item.</summary>
    public ProcessScheduler Process { get; set; } = process;

    public Thread Thread => thread;

    public Turn Turn { get; } = new();

    /// <summary>The thread's id in the operating system, once it has started.</summary>
    public ulong OSThreadId { get; private set; }

    /// <summary>Whether the application sees a background thread. The real thread always is one.</summary>
    public bool IsBackground { get; set; } = true;

    public bool IsWaiting { get; private set; }

    public bool HasEnded { get; private set; }

    /// <summary>The thread pool work item that the thread runs or is about to run, or null.</summary>
    public object? WorkItem { get; set; }

    /// <summary>The last operation with which the thread synchronized, and its place. Null if there was none.</summary>
    public string? LastSwitchPoint { get; set; }

    /// <summary>Runs the thread's code. Must be the first call on the real thread.</summary>
    public void Run(Action body)
    {
        _current = this;
        OSThreadId = PrivateThreadMembers.CurrentOSThreadId(null);
        Process.Scheduler.WaitForTurn(this);
        Process.Owner.OnThreadEntered();
        HookTable.IsEnabled = true;
        try
        {
            if (!Process.HasEnded)
            {
                body();
            }
        }
        catch (Exception exception)
        {
            Process.Owner.OnUnhandledException(exception);
        }

        HookTable.IsEnabled = false;
        HasEnded = true;
        Process.Remove(this);
        Process.Scheduler.Waiters.WakeAll(this);
        Process.Scheduler.Exit(this);
    }

    /// <summary>Runs thread pool work items until the run ends, or the process of one of them does.</summary>
    public void RunWorkItems()
    {
        while (WorkItem is not null)
        {
            Process.Owner.OnThreadEntered();
            _spinCount = 0;
            UserCodeRewriter.LastLocation = null;
            LastSwitchPoint = null;
            if (WorkItem is Action action)
            {
                action();
            }
            else
            {
                PrivateThreadMembers.DispatchWorkItem(null, WorkItem, thread);
            }

            WorkItem = null;
            PrivateThreadMembers.ResetThreadPoolThread(null, thread);
            if (!Process.HasEnded)
            {
                Process.Remove(this);
                Process.Scheduler.IdleWorkers.Push(this);
                Process.Scheduler.PassTurn(this);
            }
        }
    }

    /// <summary>Waits in simulated time until <see cref="Wake"/> is called. Returns false on timeout.</summary>
    /// <param name="deadline">The timeout on the process's monotonic clock, or null for none.</param>
    /// <exception cref="ProcessEndedException">The process has ended.</exception>
    public bool Block(SimTime? deadline)
    {
        ThrowIfInterrupted();
        Suspend(deadline);
        ThrowIfInterrupted();
        return !_hasTimedOut;
    }

    /// <summary>Makes the thread ready if it is waiting. Returns whether it was.</summary>
    public bool Wake()
    {
        if (!IsWaiting || Process.HasEnded)
        {
            return false;
        }

        IsWaiting = false;
        Process.Post(this);
        return true;
    }

    /// <summary>Makes the current or next wait throw <see cref="ThreadInterruptedException"/>.</summary>
    public void Interrupt()
    {
        _isInterrupted = true;
        Wake();
    }

    /// <summary>Lets the process's other ready work run first.</summary>
    public void Yield()
    {
        Preempt(wait: null);
        CountSpins(SpinsPerYield);
    }

    /// <summary>Takes the thread off the processor, which the application does not notice.</summary>
    /// <param name="wait">
    /// The time after which the thread continues, once all other work waits. With null, it only goes to the end of
    /// the queue.
    /// </param>
    public void Preempt(SimDuration? wait)
    {
        ThrowIfEnded();
        if (wait is { } duration)
        {
            Process.SetTimer(Process.Now + duration, () => Process.Post(this));
        }
        else
        {
            Process.Post(this);
        }

        Process.Scheduler.PassTurn(this);
        ThrowIfEnded();
    }

    /// <summary>Counts steps of a possible busy loop. Code takes no time, so such a loop would never end.</summary>
    public void CountSpins(int count)
    {
        _spinCount += count;
        if (_spinCount > SpinsPerMillisecond)
        {
            Suspend(Process.Now + 1.Milliseconds);
        }
    }

    /// <summary>Unwinds the thread if its process has ended.</summary>
    public void ThrowIfEnded()
    {
        if (!Process.HasEnded)
        {
            return;
        }

        // The first exception must wait until the process's files have been closed.
        if (!Process.IsUnwinding || ++_unwindCount > UnwindAttemptsMax)
        {
            Process.Scheduler.PassTurn(this);
        }

        throw new ProcessEndedException();
    }

    /// <summary>Returns the thread's name for messages.</summary>
    public override string ToString() =>
        WorkItem is not null ? $"a thread pool work item ({WorkItem.GetType().Name.Split('`')[0]})"
        : thread.Name is { } name ? $"the thread '{name}'"
        : "a thread without a name";

    private void Suspend(SimTime? deadline)
    {
        ThrowIfEnded();
        (IsWaiting, _hasTimedOut, _spinCount) = (true, false, 0);
        SimTimer? timer = deadline is { } due ? Process.SetTimer(due, TimeOut) : null;
        Process.Scheduler.PassTurn(this);
        timer?.Cancel();
        ThrowIfEnded();
    }

    private void TimeOut() => _hasTimedOut = Wake();

    private void ThrowIfInterrupted()
    {
        if (_isInterrupted)
        {
            _isInterrupted = false;
            throw new ThreadInterruptedException();
        }
    }
}
