using Simulation.Kernel.Events;
using Simulation.Runtime;

namespace Simulation.Applications.Threading;

/// <summary>
/// Passes the turn among the simulation thread and the application threads of one world. Exactly one of them runs at
/// any time, so they share all state without locks.
/// </summary>
/// <remarks>
/// A context switch costs more than most steps. So the thread that has the turn chooses its successor itself, and
/// also fires the following events for as long as they only run application processes.
/// </remarks>
internal sealed class Scheduler(EventLoop loop)
{
    private readonly Turn _simulationTurn = new();
    private readonly Queue<Action> _deferredActions = new();
    private readonly Watchdog _watchdog = new();
    private bool _isChoosing;
    private long _stepCount;
    private SimThread? _runningThread;
    private Thread? _exitingThread;
    private volatile bool _isStuck;

    /// <summary>The process whose event is firing, or null.</summary>
    public ProcessScheduler? Active { get; set; }

    public WaitList Waiters { get; } = new();

    public LockWaits Locks { get; } = new();

    /// <summary>The idle thread pool workers. All processes share them, which avoids most context switches.</summary>
    public Stack<SimThread> IdleWorkers { get; } = new();

    /// <summary>Returns what a blocked thread is waiting for, and where.</summary>
    public string DescribeWait(SimThread thread)
    {
        string wait = Waiters.SignalOf(thread) switch
        {
            null => Locks.IsWaiting(thread) ? "waits for a lock" : "sleeps",
            SimThread => "waits for another thread",
            { } signal when signal.GetType() == typeof(object) => "waits for a task, a lock or a signal",
            { } signal => $"waits on a {signal.GetType().Name}",
        };
        return thread.LastSwitchPoint is { } point ? $"{wait}, last at {point}" : wait;
    }

    /// <summary>Ends the idle workers after the run. Must be called on the simulation thread.</summary>
    public void StopIdleWorkers()
    {
        while (IdleWorkers.TryPop(out SimThread? worker))
        {
            RunFromSimulationThread(worker);
        }
    }

    /// <summary>Runs an action on the simulation thread as soon as the active process waits.</summary>
    public void Defer(Action action)
    {
        _deferredActions.Enqueue(action);
        if (_runningThread is null && Active is null)
        {
            RunDeferredActions();
        }
    }

    /// <summary>Runs the active process until all its threads wait. Must be an event's last action.</summary>
    public void RunActiveProcess()
    {
        if (_isChoosing)
        {
            // ChooseNext fired the event, and continues with the process.
            return;
        }

        try
        {
            if (ChooseNext() is { } first)
            {
                RunFromSimulationThread(first);
            }

            RunDeferredActions();
        }
        catch (Exception failure)
        {
            loop.Fail(failure);
        }
    }

    /// <summary>
    /// Gives a thread the turn, and waits until it returns to the simulation thread. Fails the run with an
    /// <see cref="ApplicationBlockedException"/> if the watchdog finds a thread that is stuck.
    /// </summary>
    public void RunFromSimulationThread(SimThread thread)
    {
        if (_isStuck)
        {
            return;
        }

        Grant(thread);
        while (!_simulationTurn.WaitOneSecond())
        {
            if (_runningThread is { } running && _watchdog.Check(running, _stepCount) is { } diagnosis)
            {
                _isStuck = true;
                loop.Fail(new ApplicationBlockedException(diagnosis));
                return;
            }
        }

        JoinExitingThread();
    }

    /// <summary>Passes the turn on, and returns when the calling thread has it again.</summary>
    public void PassTurn(SimThread current)
    {
        using var _ = HookTable.Suspend();
        ParkIfStuck(current);
        string? location = UserCodeRewriter.LastLocation;
        UserCodeRewriter.LastLocation = null;
        SimThread? next = ChooseNext();
        if (next != current)
        {
            Grant(next);
            WaitForTurn(current);
        }

        UserCodeRewriter.LastLocation = location;
    }

    public void WaitForTurn(SimThread current)
    {
        current.Turn.Wait();
        JoinExitingThread();
    }

    /// <summary>Passes the turn on from a thread that is about to end.</summary>
    public void Exit(SimThread current)
    {
        ParkIfStuck(current);
        _exitingThread = current.Thread;
        Grant(ChooseNext());
    }

    /// <summary>Returns the thread that runs next, or null for the simulation thread.</summary>
    private SimThread? ChooseNext()
    {
        while (Active is { } process)
        {
            _stepCount++;
            Locks.WakeIfFree();
            if (process.TakeNext() is { } next)
            {
                return next;
            }

            Active = null;
            process.Sleep();
            if (_deferredActions.Count == 0)
            {
                _isChoosing = true;
                while (Active is null && loop.TryFireNext<ProcessScheduler>())
                {
                    // An event that is out of date activates no process.
                }

                _isChoosing = false;
            }
        }

        return null;
    }

    private void Grant(SimThread? thread)
    {
        _stepCount++;
        _runningThread = thread;
        (thread?.Turn ?? _simulationTurn).Grant();
    }

    /// <summary>Waits until a thread that has passed on its last turn is gone, so that no code sees it alive.</summary>
    private void JoinExitingThread()
    {
        _exitingThread?.Join();
        _exitingThread = null;
    }

    /// <summary>Stops a thread permanently if it returns after the watchdog has ended its run.</summary>
    private void ParkIfStuck(SimThread current)
    {
        if (_isStuck)
        {
            current.Turn.Wait();
        }
    }

    private void RunDeferredActions()
    {
        while (_deferredActions.TryDequeue(out Action? action))
        {
            action();
        }
    }
}
