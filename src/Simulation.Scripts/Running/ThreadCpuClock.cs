using System.Runtime.InteropServices;

namespace Simulation.Scripts.Running;

/// <summary>Reads the CPU time of the calling thread, to which a suspended or busy machine adds nothing.</summary>
internal static class ThreadCpuClock
{
    private const int LinuxClock = 3;
    private const int MacClock = 16;
    private const nint WindowsCurrentThread = -2;

    /// <summary>The CPU time so far. It is that of the whole process if the thread's is not available.</summary>
    public static TimeSpan Now =>
        (OperatingSystem.IsWindows() ? OnWindows() : OnUnix()) ?? Environment.CpuUsage.TotalTime;

    private static TimeSpan? OnWindows() =>
        GetThreadTimes(WindowsCurrentThread, out _, out _, out long kernel, out long user) == 0
            ? null
            : new TimeSpan(kernel + user);

    private static TimeSpan? OnUnix() =>
        ReadClock(OperatingSystem.IsMacOS() ? MacClock : LinuxClock, out TimeSpec time) == 0
            ? new TimeSpan(
                (time.Seconds * TimeSpan.TicksPerSecond) + (time.Nanoseconds / TimeSpan.NanosecondsPerTick)
            )
            : null;

    [DllImport("libc", EntryPoint = "clock_gettime")]
    private static extern int ReadClock(int clock, out TimeSpec time);

    [DllImport("kernel32")]
    private static extern int GetThreadTimes(
        nint thread,
        out long created,
        out long exited,
        out long kernel,
        out long user
    );

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct TimeSpec(nint Seconds, nint Nanoseconds);
}
