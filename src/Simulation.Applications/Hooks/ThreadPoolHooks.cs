using System.Runtime.CompilerServices;
using Simulation.Applications.Processes;
using Simulation.Applications.Threading;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>Gives each process its own work queue. A new worker starts whenever all others are blocked.</summary>
internal static class ThreadPoolHooks
{
    private const string Pool = "System.Threading.ThreadPool";
    private const string Queue = "System.Threading.ThreadPoolWorkQueue";

    /// <summary>For each registered wait, the event that ends it.</summary>
    private static readonly ConditionalWeakTable<RegisteredWaitHandle, ManualResetEvent> Registrations = [];

    private static ProcessEnvironment Current => ApplicationProcess.Current.Environment;

    [Hook(Queue, "Enqueue")]
    [Hook(Queue, "EnqueueAtHighPriority")]
    private static void Enqueue(object queue, object work) => SimThread.Current.Process.Post(work);

    /// <summary>Records the limits for the application to read. They do not restrict the workers.</summary>
    [Hook(Pool, "SetMinThreads")]
    private static bool SetMinThreads(int workers, int ports)
    {
        bool isValid = Math.Min(workers, ports) >= 0 && workers <= Current.MaxThreads.Workers;
        Current.MinThreads = isValid ? (workers, ports) : Current.MinThreads;
        return isValid;
    }

    [Hook(Pool, "SetMaxThreads")]
    private static bool SetMaxThreads(int workers, int ports)
    {
        bool isValid = Math.Min(workers, ports) > 0 && workers >= Current.MinThreads.Workers;
        Current.MaxThreads = isValid ? (workers, ports) : Current.MaxThreads;
        return isValid;
    }

    [Hook(Pool, "GetMinThreads")]
    private static void MinThreads(out int workers, out int ports) => (workers, ports) = Current.MinThreads;

    [Hook(Pool, "GetMaxThreads")]
    [Hook(Pool, "GetAvailableThreads")]
    private static void MaxThreads(out int workers, out int ports) => (workers, ports) = Current.MaxThreads;

    [Hook(Pool, "get_ThreadCount")]
    private static int ThreadCount() => 1;

    [Hook(Pool, "get_PendingWorkItemCount")]
    [Hook(Pool, "get_CompletedWorkItemCount")]
    [Hook("System.Threading.Timer", "get_ActiveCount")]
    [Hook("System.Threading.Monitor", "get_LockContentionCount")]
    private static long Statistic() => 0;

    /// <summary>Keeps the real pool from adding a thread when an application's worker blocks.</summary>
    [Hook(Pool, "NotifyThreadBlocked")]
    private static bool NotifyBlocked() => false;

    [Hook(Pool, "NotifyWorkItemProgress")]
    private static void NotifyProgress() { }

    [Hook(Pool, "RegisterWaitForSingleObject(WaitHandle,WaitOrTimerCallback,Object,UInt32,Boolean,Boolean)")]
    private static RegisteredWaitHandle RegisterWait(
        WaitHandle handle,
        WaitOrTimerCallback callback,
        object? state,
        uint timeout,
        bool runsOnce
    )
    {
        var registration = (RegisteredWaitHandle)
            RuntimeHelpers.GetUninitializedObject(typeof(RegisteredWaitHandle));
        var unregistered = new ManualResetEvent(false);
        Registrations.Add(registration, unregistered);
        SimThread.Current.Process.StartThread(".NET TP Wait", Wait);
        return registration;

        void Wait()
        {
            int index;
            while ((index = WaitHandle.WaitAny([unregistered, handle], unchecked((int)timeout))) != 0)
            {
                bool hasTimedOut = index == WaitHandle.WaitTimeout;
                SimThread.Current.Process.Post(() => callback(state, hasTimedOut));
                if (runsOnce)
                {
                    return;
                }

                SimThread.Current.Yield();
            }
        }
    }

    [Hook("System.Threading.RegisteredWaitHandle", "Unregister")]
    private static bool Unregister(RegisteredWaitHandle registration, WaitHandle? completion)
    {
        bool isRegistered = Registrations.Remove(registration, out ManualResetEvent? unregistered);
        unregistered?.Set();
        (completion as EventWaitHandle)?.Set();
        return isRegistered;
    }
}
