using System.Collections.Concurrent;
using System.Reflection;

namespace Simulation.Kernel.Determinism;

/// <summary>
/// Captures the process's thread pool. Parks all workers and runs queued work items on the simulation thread,
/// in order, at the simulated time at which they were queued.
/// </summary>
/// <remarks>
/// This relies on private runtime fields, which <see cref="SelfCheck"/> verifies at startup. It makes Ask,
/// PipeTo, Task.Run and Polly deterministic. No other code may rely on the pool until <see cref="Dispose"/>
/// is called.
/// </remarks>
internal sealed class ThreadPoolPump : IDisposable
{
    private const BindingFlags AnyMember =
        BindingFlags.NonPublic | BindingFlags.Public | BindingFlags.Static | BindingFlags.Instance;

    private readonly ConcurrentQueue<object> _items;
    private readonly ConcurrentQueue<object> _highPriorityItems;
    private readonly Action<Task, Thread> _executeTask;
    private readonly ManualResetEvent _releaseWorkers = new(false);
    private readonly int _ownerThreadId = Environment.CurrentManagedThreadId;

    private ThreadPoolPump(
        ConcurrentQueue<object> items,
        ConcurrentQueue<object> highPriorityItems,
        Action<Task, Thread> execute
    )
    {
        _items = items;
        _highPriorityItems = highPriorityItems;
        _executeTask = execute;
    }

    /// <summary>Called with the work item of a wall-clock timer, which is a determinism violation.</summary>
    public Action<object>? RealTimerFired { get; set; }

    /// <summary>Whether the current thread captured the pool. Worlds on other threads cannot use the pool.</summary>
    public bool IsOwnedByCurrentThread => _ownerThreadId == Environment.CurrentManagedThreadId;

    /// <summary>
    /// Parks the workers and returns the pump. Returns null and a reason if the runtime does not support it.
    /// </summary>
    public static ThreadPoolPump? TryInstall(out string? reason)
    {
        object? pool = typeof(ThreadPool).GetField("s_workQueue", AnyMember)?.GetValue(null);
        var items =
            pool?.GetType().GetField("workItems", AnyMember)?.GetValue(pool) as ConcurrentQueue<object>;
        var urgent =
            pool?.GetType().GetField("highPriorityWorkItems", AnyMember)?.GetValue(pool)
            as ConcurrentQueue<object>;

        // .NET 11 has the second name. A user's program can also run this library on .NET 10.
        MethodInfo? execute = typeof(Task).GetMethod("ExecuteFromThreadPool", AnyMember)
            ?? typeof(Task).GetMethod("ExecuteDirectly", AnyMember);
        if (items is null || urgent is null || execute is null)
        {
            reason = "cannot find the thread pool's work queue in this .NET runtime";
            return null;
        }

        var pump = new ThreadPoolPump(items, urgent, execute.CreateDelegate<Action<Task, Thread>>());
        reason = pump.ParkWorkers() ? null : "the thread pool's workers could not be parked";
        return reason is null ? pump : null;
    }

    /// <summary>Runs the oldest queued item, if there is one.</summary>
    public bool RunOne()
    {
        if (!_items.TryDequeue(out object? item) && !_highPriorityItems.TryDequeue(out item))
        {
            return false;
        }

        if (item.GetType().FullName == "System.Threading.TimerQueue")
        {
            RealTimerFired?.Invoke(item);
        }

        (ExecutionContext? flow, SynchronizationContext? context) = (
            ExecutionContext.Capture(),
            SynchronizationContext.Current
        );
        if (item is Task task)
        {
            _executeTask(task, Thread.CurrentThread);
        }
        else
        {
            ((IThreadPoolWorkItem)item).Execute();
        }

        // As in the real pool, an item's AsyncLocal values must not reach the next item.
        SynchronizationContext.SetSynchronizationContext(context);
        if (flow is not null)
        {
            ExecutionContext.Restore(flow);
        }

        return true;
    }

    /// <summary>Unparks the thread pool's workers.</summary>
    public void Dispose() => _releaseWorkers.Set();

    private bool ParkWorkers()
    {
        int count = Environment.ProcessorCount;
        ThreadPool.SetMinThreads(count, 1);
        if (!ThreadPool.SetMaxThreads(count, 1))
        {
            return false;
        }

        using var parked = new CountdownEvent(count);
        for (int index = 0; index < count; index++)
        {
            ThreadPool.UnsafeQueueUserWorkItem(_ => Park(parked), null);
        }

        return parked.Wait(TimeSpan.FromSeconds(10));
    }

    private void Park(CountdownEvent parked)
    {
        parked.Signal();
        _releaseWorkers.WaitOne();
    }
}
