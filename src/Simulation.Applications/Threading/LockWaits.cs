using Simulation.Kernel.Time;

namespace Simulation.Applications.Threading;

/// <summary>Something that one thread holds and another can wait for: a lock, or the end of a thread.</summary>
/// <param name="IsFree">Returns whether the wait is over. It is called on any thread.</param>
/// <param name="IsHeldHere">Returns whether the calling thread is the holder.</param>
internal sealed record Holdable(Func<bool> IsFree, Func<bool> IsHeldHere);

/// <summary>Threads of a process that wait for each other without a timeout.</summary>
/// <param name="Process">The process's name, such as <c>shop@n1</c>.</param>
/// <param name="Time">The true simulated time at which the last of them began to wait.</param>
/// <param name="Waits">One line for each thread, which says where it waits and for which of the others.</param>
internal sealed record Deadlock(string Process, SimTime Time, IReadOnlyList<string> Waits);

/// <summary>The threads of a world that wait for a lock, oldest first. It finds their deadlocks.</summary>
/// <remarks>
/// .NET reports only whether the calling thread holds a lock. So a thread that starts to wait records itself as the
/// holder for each waiter that it blocks, and wakes those waiters to do the same.
/// </remarks>
internal sealed class LockWaits
{
    private readonly List<Waiter> _waiters = [];
    private readonly List<Deadlock> _deadlocks = [];
    private long _waitCount;

    public IReadOnlyList<Deadlock> Deadlocks => _deadlocks;

    /// <summary>Blocks the current thread until a lock is free. Returns false on timeout.</summary>
    public bool Wait(Holdable target, SimTime? deadline)
    {
        var waiter = new Waiter(SimThread.Current, target, isEndless: deadline is null);
        _waiters.Add(waiter);
        _waitCount++;
        try
        {
            do
            {
                RecordAsHolder(waiter);
                RecordDeadlock(waiter);
                if (!waiter.Thread.Block(deadline))
                {
                    return false;
                }
            } while (!target.IsFree());

            return true;
        }
        finally
        {
            _waiters.Remove(waiter);
            _waiters.ForEach(other => other.Holder = other.Holder == waiter ? null : other.Holder);
        }
    }

    /// <summary>Wakes the threads whose lock is free. This polls, because leaving a lock has no hook.</summary>
    public void WakeIfFree()
    {
        foreach (Waiter waiter in _waiters)
        {
            if (waiter.Thread.IsWaiting && waiter.Target.IsFree())
            {
                waiter.Thread.Wake();
            }
        }
    }

    public bool IsWaiting(SimThread thread) => _waiters.Exists(waiter => waiter.Thread == thread);

    private void RecordAsHolder(Waiter holder)
    {
        holder.KnownWaitCount = _waitCount;
        foreach (Waiter other in _waiters)
        {
            if (other != holder && holder.IsEndless && other.IsEndless && other.Target.IsHeldHere())
            {
                other.Holder = holder;
                if (other.KnownWaitCount < _waitCount)
                {
                    other.Thread.Wake();
                }
            }
        }
    }

    private void RecordDeadlock(Waiter first)
    {
        List<Waiter> cycle = [];
        Waiter? next = first;
        for (; next is { IsReported: false } && !cycle.Contains(next); next = next.Holder)
        {
            cycle.Add(next);
        }

        if (next != first || cycle.Count == 0)
        {
            return;
        }

        cycle.ForEach(waiter => waiter.IsReported = true);
        IEnumerable<string> waits = cycle.Select(
            (waiter, index) =>
                $"Thread {index + 1} ({waiter.Thread.Thread.Name ?? "no name"}) waits for thread "
                + $"{((index + 1) % cycle.Count) + 1}"
                + (waiter.Thread.LastSwitchPoint is { } point ? $" at {point}." : ".")
        );
        ProcessScheduler process = first.Thread.Process;
        _deadlocks.Add(new Deadlock(process.Address.Name, process.Address.World.Loop.Now, [.. waits]));
    }

    private sealed class Waiter(SimThread thread, Holdable target, bool isEndless)
    {
        public SimThread Thread => thread;

        public Holdable Target => target;

        public bool IsEndless => isEndless;

        /// <summary>The waiting thread that holds the target, or null if none is known.</summary>
        public Waiter? Holder { get; set; }

        /// <summary>The number of waits that had begun when the thread last looked for its waiters.</summary>
        public long KnownWaitCount { get; set; }

        public bool IsReported { get; set; }
    }
}
