using System.Runtime.CompilerServices;
using Simulation.Applications.Threading;
using Simulation.Kernel.Time;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>
/// Makes monitors and wait handles wait in simulated time. All other blocking primitives are built on them. Both keep
/// their real state, which a thread only ever tests without waiting.
/// </summary>
internal static class WaitHooks
{
    private const string MonitorType = "System.Threading.Monitor";
    private const string SemaphoreType = "System.Threading.SemaphoreSlim";
    private const string HandleType = "System.Threading.WaitHandle";

    private static WaitList Waiters => SimThread.Current.Process.Scheduler.Waiters;

    private static LockWaits Locks => SimThread.Current.Process.Scheduler.Locks;

    /// <summary>
    /// Waits until the framework can take the lock at once. Monitors are such locks too. A wait with a timeout
    /// cannot deadlock, and uses a wait handle.
    /// </summary>
    [Hook("System.Threading.Lock", "TryEnterSlow", RunsBefore = true)]
    private static void AwaitLock(Lock gate, int timeout)
    {
        if (timeout == Timeout.Infinite && !gate.IsHeldByCurrentThread && !IsFree(gate))
        {
            Locks.Wait(new Holdable(() => IsFree(gate), () => gate.IsHeldByCurrentThread), deadline: null);
        }
    }

    [Hook(MonitorType, "Wait(Object,Int32)", When = nameof(IsOwner))]
    private static bool Wait(object gate, int timeout)
    {
        SimTime? deadline = DeadlineAfter(timeout);
        int depth = 0;
        for (; Monitor.IsEntered(gate); depth++)
        {
            Monitor.Exit(gate);
        }

        try
        {
            return Waiters.Wait(gate, deadline);
        }
        finally
        {
            for (; depth > 0; depth--)
            {
                Monitor.Enter(gate);
            }
        }
    }

    [Hook(MonitorType, "Pulse(Object)", When = nameof(IsOwner))]
    private static void Pulse(object gate) => Waiters.WakeOne(gate);

    [Hook(MonitorType, "PulseAll(Object)", When = nameof(IsOwner))]
    private static void PulseAll(object gate) => Waiters.WakeAll(gate);

    [Hook(HandleType, "WaitOneNoCheck")]
    private static bool WaitOne(WaitHandle handle, int timeout) =>
        WaitFor(() => handle.WaitOne(0) ? 0 : WaitHandle.WaitTimeout, timeout, handle is Mutex) == 0;

    [Hook(HandleType, "WaitMultiple(ReadOnlySpan`1")]
    private static int WaitMultiple(ReadOnlySpan<WaitHandle> span, bool needsAll, int timeout)
    {
        WaitHandle[] handles = span.ToArray();
        return WaitFor(TryAcquire, timeout, handles.Any(handle => handle is Mutex));

        int TryAcquire() =>
            !needsAll ? WaitHandle.WaitAny(handles, 0)
            : WaitHandle.WaitAll(handles, 0) ? 0
            : WaitHandle.WaitTimeout;
    }

    [Hook(HandleType, "SignalAndWait(WaitHandle,WaitHandle,Int32)")]
    private static bool SignalAndWait(WaitHandle signal, WaitHandle handle, int timeout)
    {
        (signal as EventWaitHandle)?.Set();
        (signal as Semaphore)?.Release();
        (signal as Mutex)?.ReleaseMutex();
        return handle.WaitOne(timeout);
    }

    [Hook("System.Threading.EventWaitHandle", "Set()")]
    private static bool Set(EventWaitHandle handle)
    {
        using var _ = HookTable.Suspend();
        bool result = handle.Set();
        Waiters.WakeAll(WaitList.AnyHandle);
        return result;
    }

    [Hook("System.Threading.Semaphore", "ReleaseCore")]
    private static int Release(Semaphore semaphore, int count)
    {
        using var _ = HookTable.Suspend();
        int previousCount = semaphore.Release(count);
        Waiters.WakeAll(WaitList.AnyHandle);
        return previousCount;
    }

    /// <summary>Wakes the waiting threads in a later step, when the handle has changed.</summary>
    [Hook("System.Threading.EventWaitHandle", "Set(SafeWaitHandle)", RunsBefore = true)]
    private static void WakeLater() =>
        SimThread.Current.Process.Post(() => Waiters.WakeAll(WaitList.AnyHandle));

    /// <summary>Wakes the waiting threads, which try to take the mutex when this step has ended.</summary>
    [Hook("System.Threading.Mutex", "ReleaseMutex", RunsBefore = true)]
    private static void Wake() => Waiters.WakeAll(WaitList.AnyHandle);

    /// <summary>Records where a call waits for a semaphore, because no thread shows that.</summary>
    [Hook(SemaphoreType, nameof(CreateAndAddAsyncWaiter))]
    private static object AddWaiter(SemaphoreSlim semaphore)
    {
        using var _ = HookTable.Suspend();
        object waiter = CreateAndAddAsyncWaiter(semaphore);
        if (
            SimThread.Current.LastSwitchPoint is { } point
            && point.StartsWith("SemaphoreSlim.WaitAsync", StringComparison.Ordinal)
        )
        {
            SimThread.Current.Process.SemaphoreWaits[point] = (Task)waiter;
        }

        return waiter;
    }

    private static bool IsFree(Lock gate)
    {
        bool isFree = !gate.IsHeldByCurrentThread && gate.TryEnter();
        if (isFree)
        {
            gate.Exit();
        }

        return isFree;
    }

    private static bool IsOwner(object? gate) => gate is not null && Monitor.IsEntered(gate);

    /// <summary>
    /// Waits until an attempt to acquire handles succeeds, and returns its result. The signalling thread makes the
    /// attempt for the waiter, so that a second signal or a reset cannot undo the first. Only a mutex must be
    /// acquired by the waiter itself.
    /// </summary>
    private static int WaitFor(Func<int> tryAcquire, int timeout, bool hasMutex)
    {
        SimTime? deadline = DeadlineAfter(timeout);
        int result = Attempt();
        if (result == WaitHandle.WaitTimeout && timeout == 0)
        {
            SimThread.Current.CountSpins(1);
            return result;
        }

        while (
            result == WaitHandle.WaitTimeout
            && Waiters.Wait(WaitList.AnyHandle, deadline, hasMutex ? null : IsAcquired)
        )
        {
            result = hasMutex ? Attempt() : result;
        }

        return result;

        int Attempt()
        {
            using var _ = HookTable.Suspend();
            return tryAcquire();
        }

        bool IsAcquired()
        {
            try
            {
                result = Attempt();
            }
            catch (ObjectDisposedException)
            {
                // A handle that is disposed during a wait is never signalled.
            }

            return result != WaitHandle.WaitTimeout;
        }
    }

    private static SimTime? DeadlineAfter(int timeout)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(timeout, Timeout.Infinite);
        return SimThread.Current.Process.DeadlineAfter(timeout);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    [return: UnsafeAccessorType(SemaphoreType + "+TaskNode, " + HookAttribute.CoreLibrary)]
    private static extern object CreateAndAddAsyncWaiter(SemaphoreSlim semaphore);
}
