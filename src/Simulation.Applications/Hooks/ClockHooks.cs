using System.Runtime.CompilerServices;
using Simulation.Applications.Processes;
using Simulation.Applications.Threading;
using Simulation.Kernel.Time;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>Makes clocks read the node's clock, and timers run on it. Every delay and timeout uses a timer.</summary>
internal static class ClockHooks
{
    private const string TimerQueue = "System.Threading.TimerQueue";
    private const string TimerType = "System.Threading.TimerQueueTimer, " + HookAttribute.CoreLibrary;
    private const long NanosecondsPerSecond = 1_000_000_000;

    private static readonly long TicksPerSecond = TimeProvider.System.TimestampFrequency;

    [Hook("System.DateTime", "get_UtcNow")]
    private static DateTime UtcNow() =>
        ApplicationProcess.Current.Host.StartDate.AddTicks(
            ReadClock().Now.Nanoseconds / TimeSpan.NanosecondsPerTick
        );

    [Hook("System.Diagnostics.Stopwatch", "GetTimestamp")]
    private static long Timestamp() =>
        TicksPerSecond == NanosecondsPerSecond
            ? Uptime()
            : (long)((Int128)Uptime() * TicksPerSecond / NanosecondsPerSecond);

    [Hook("System.Environment", "get_TickCount64")]
    private static long TickCount64() => Uptime() / 1_000_000;

    [Hook("System.Environment", "get_TickCount")]
    private static int TickCount() => unchecked((int)TickCount64());

    [Hook(TimerQueue, "UpdateTimer")]
    private static bool UpdateTimer(object queue, object timer, uint dueMilliseconds, uint periodMilliseconds)
    {
        DeleteTimer(queue, timer);
        Schedule(ApplicationProcess.Current, timer, dueMilliseconds, periodMilliseconds);
        return true;
    }

    [Hook(TimerQueue, "DeleteTimer")]
    private static void DeleteTimer(object queue, object timer)
    {
        if (ApplicationProcess.Current.Host.Timers.Remove(timer, out SimTimer? pending))
        {
            pending.Cancel();
        }
    }

    private static void Schedule(ApplicationProcess process, object timer, uint due, uint period) =>
        process.Host.Timers[timer] = process.Threads.SetTimer(process.Threads.DeadlineAfter(due)!.Value, () =>
        {
            if (period is 0 or uint.MaxValue)
            {
                process.Host.Timers.Remove(timer);
            }
            else
            {
                Schedule(process, timer, period, period);
            }

            WasQueued(timer) = true;
            process.Threads.Post(timer);
        });

    private static long Uptime() =>
        (ReadClock().Monotonic + ApplicationProcess.Current.FirstUptime).Nanoseconds;

    private static NodeClock ReadClock()
    {
        SimThread thread = SimThread.Current;
        thread.CountSpins(1);
        return thread.Process.Address.Node.Clock;
    }

    /// <summary>The flag that stops <see cref="CancellationTokenSource.TryReset"/> once a timer has fired.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_everQueued")]
    private static extern ref bool WasQueued([UnsafeAccessorType(TimerType)] object timer);
}
