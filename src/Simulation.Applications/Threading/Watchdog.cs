using System.ComponentModel;
using System.Diagnostics;
using Simulation.Runtime;

namespace Simulation.Applications.Threading;

/// <summary>
/// Detects an application thread that keeps the turn, because it blocks outside the simulation or loops forever.
/// </summary>
/// <remarks>
/// Elapsed time alone proves nothing on a busy machine. A check counts only if the operating system reports that the
/// thread is asleep, and a loop is measured in CPU time.
/// </remarks>
internal sealed class Watchdog
{
    /// <summary>The number of consecutive checks, one each second, that must find the thread asleep.</summary>
    private const int SleepingChecksMax = 5;
    private static readonly TimeSpan CpuTimeMax = TimeSpan.FromSeconds(60);

    private long _stepCount = -1;
    private int _sleepingChecks;
    private TimeSpan? _cpuTimeAtStep;
    private TimeSpan _cpuTimeAtCheck;

    /// <summary>Checks the thread that has the turn. Returns a message if it is stuck, or else null.</summary>
    /// <param name="stepCount">A number that changes whenever the simulation makes progress.</param>
    public string? Check(SimThread thread, long stepCount)
    {
        if (stepCount != _stepCount || Debugger.IsAttached)
        {
            (_stepCount, _sleepingChecks, _cpuTimeAtStep) = (stepCount, 0, null);
            return null;
        }

        (bool isAsleep, TimeSpan cpuTime) = Inspect(thread);
        _cpuTimeAtStep ??= cpuTime;
        _sleepingChecks = isAsleep && cpuTime == _cpuTimeAtCheck ? _sleepingChecks + 1 : 0;
        _cpuTimeAtCheck = cpuTime;
        if (_sleepingChecks >= SleepingChecksMax)
        {
            return Describe(thread, "is blocked outside the simulation")
                + " Look for a blocking native call, a read from a pipe or device, or a static constructor that "
                + "waits for another thread.";
        }

        return cpuTime - _cpuTimeAtStep >= CpuTimeMax
            ? Describe(thread, $"has used {CpuTimeMax.TotalSeconds} s of CPU time without waiting")
                + " A loop that waits for another thread must sleep, yield or read a volatile field."
            : null;
    }

    private static string Describe(SimThread thread, string problem) =>
        $"{thread.Process.Address.Name}: {thread} {problem}."
        + (
            UserCodeRewriter.LastLocation is { } location
                ? $" The last application call was to {location}."
                : ""
        );

    /// <summary>Returns whether a thread is asleep, and its CPU time. Falls back to the process's CPU time.</summary>
    private static (bool IsAsleep, TimeSpan CpuTime) Inspect(SimThread thread)
    {
        using var process = Process.GetCurrentProcess();
        try
        {
            foreach (ProcessThread candidate in process.Threads)
            {
                if (unchecked((uint)candidate.Id) == thread.OSThreadId)
                {
                    return (IsAsleep(candidate), candidate.TotalProcessorTime);
                }
            }
        }
        catch (Exception failure) when (failure is InvalidOperationException or Win32Exception or IOException)
        {
            return (false, TimeSpan.Zero);
        }

        return (true, TimeSpan.FromSeconds((long)process.TotalProcessorTime.TotalSeconds));
    }

    /// <summary>Returns whether a thread waits for an event. On Linux, waiting for the disk does not count.</summary>
    private static bool IsAsleep(ProcessThread thread) =>
        OperatingSystem.IsLinux()
            ? File.ReadAllText($"/proc/self/task/{thread.Id}/stat").Split(") ")[^1].StartsWith('S')
            : thread.ThreadState == System.Diagnostics.ThreadState.Wait;
}
