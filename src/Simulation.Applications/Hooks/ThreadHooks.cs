using System.Reflection;
using System.Runtime.CompilerServices;
using Simulation.Applications.Threading;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>Makes an application's threads cooperative.</summary>
internal static class ThreadHooks
{
    private const string Type = "System.Threading.Thread";
    private const string StartHelper = "System.Threading.Thread+StartHelper, " + HookAttribute.CoreLibrary;

    /// <summary>The simulated thread for each real thread that an application has started.</summary>
    private static readonly ConditionalWeakTable<Thread, SimThread> Started = [];

    /// <summary>The field that holds what a thread runs, until the thread has started.</summary>
    private static readonly FieldInfo HelperField = typeof(Thread).GetField(
        "_startHelper",
        BindingFlags.Instance | BindingFlags.NonPublic
    )!;

    /// <summary>Makes the new thread wait for its turn before it runs the application's code.</summary>
    [Hook(Type, "StartCore", RunsBefore = true)]
    private static void Start(Thread thread)
    {
        SimThread.Current.ThrowIfEnded();
        if (Find(thread) is not null || HelperField.GetValue(thread) is not { } helper)
        {
            // The thread has been started before, so .NET throws.
            return;
        }

        (Delegate start, object? argument, ExecutionContext? context) = (
            StartOf(helper),
            ArgumentOf(helper),
            ContextOf(helper)
        );
        bool isBackground = thread.IsBackground;
        thread.IsBackground = true;
        SimThread simulated = SimThread.Current.Process.Add(thread);
        simulated.IsBackground = isBackground;
        Started.Add(thread, simulated);
        ContextOf(helper) = null;
        StartOf(helper) = new ThreadStart(() => simulated.Run(() => Run(start, argument, context)));
        simulated.Process.Post(simulated);
    }

    [Hook(Type, "Join(Int32)", When = nameof(IsSimulated))]
    private static bool Join(Thread thread, int timeout)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(timeout, Timeout.Infinite);
        SimThread target = Find(thread)!;
        ProcessScheduler process = SimThread.Current.Process;
        var end = new Holdable(() => target.HasEnded, () => SimThread.Current == target);
        return target.HasEnded || process.Scheduler.Locks.Wait(end, process.DeadlineAfter(timeout));
    }

    [Hook(Type, "Interrupt()", When = nameof(IsSimulated))]
    private static void Interrupt(Thread thread) => Find(thread)!.Interrupt();

    [Hook(Type, "get_IsBackground", When = nameof(IsRunning))]
    private static bool IsBackground(Thread thread) => Find(thread)!.IsBackground;

    [Hook(Type, "set_IsBackground", When = nameof(IsRunning))]
    private static void SetBackground(Thread thread, bool value) => Find(thread)!.IsBackground = value;

    [Hook(Type, "get_ThreadState", When = nameof(IsSimulated))]
    private static ThreadState State(Thread thread) =>
        Find(thread) is { HasEnded: false } running
            ? (running.IsWaiting ? ThreadState.WaitSleepJoin : ThreadState.Running)
                | (running.IsBackground ? ThreadState.Background : ThreadState.Running)
            : ThreadState.Stopped;

    [Hook(Type, "Sleep(Int32)")]
    private static void Sleep(int timeout)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(timeout, Timeout.Infinite);
        SimThread thread = SimThread.Current;
        if (timeout == 0)
        {
            thread.Yield();
        }
        else
        {
            thread.Block(thread.Process.DeadlineAfter(timeout));
        }
    }

    [Hook(Type, "Yield")]
    private static bool Yield()
    {
        SimThread.Current.Yield();
        return true;
    }

    [Hook(Type, "SpinWait")]
    private static void SpinWait() => SimThread.Current.CountSpins(1);

    [Hook(Type, "GetCurrentProcessorId")]
    private static int ProcessorId() => 0;

    private static bool IsSimulated(Thread thread) => Find(thread) is not null;

    private static bool IsRunning(Thread thread) => Find(thread) is { HasEnded: false };

    private static SimThread? Find(Thread thread) =>
        Started.TryGetValue(thread, out SimThread? started)
            ? started
            : SimThread.Current.Process.Threads.FirstOrDefault(other => other.Thread == thread);

    private static void Run(Delegate start, object? argument, ExecutionContext? context)
    {
        if (context is not null)
        {
            ExecutionContext.Restore(context);
        }

        if (start is ThreadStart plain)
        {
            plain();
        }
        else
        {
            ((ParameterizedThreadStart)start)(argument);
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_start")]
    private static extern ref Delegate StartOf([UnsafeAccessorType(StartHelper)] object helper);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_startArg")]
    private static extern ref object? ArgumentOf([UnsafeAccessorType(StartHelper)] object helper);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_executionContext")]
    private static extern ref ExecutionContext? ContextOf([UnsafeAccessorType(StartHelper)] object helper);
}
