using System.Globalization;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Servers.Native;

/// <summary>Detects a thread of a server that will not return the turn. Each turn needs a new instance.</summary>
/// <remarks>Elapsed time proves nothing on a busy machine, so it reads the thread's state and CPU time.</remarks>
internal sealed class TurnMonitor(SimDuration cpuLimit)
{
    /// <summary>The real time between two checks.</summary>
    public const int IntervalMilliseconds = 250;

    private const int TicksPerSecond = 100;
    private const int SleepingChecksMax = 20;
    private const int LoadingChecksMax = 240;

    private long? _firstTicks;
    private long _lastTicks;
    private int _idleChecks;

    /// <summary>Returns what is wrong, as the end of a sentence about the server, or null to keep waiting.</summary>
    /// <param name="realPid">The process that has the turn, or zero if it has not loaded the library.</param>
    public string? Check(int realPid)
    {
        if (realPid == 0)
        {
            return ++_idleChecks < LoadingChecksMax
                ? null
                : "did not load simlab's library. It must be dynamically linked with glibc";
        }

        string[] fields = StatusOf(realPid);
        if (fields is [] or ["Z", ..])
        {
            return "crashed";
        }

        // The fields are utime and stime.
        long ticks = fields[11..13].Sum(field => long.Parse(field, CultureInfo.InvariantCulture));
        _firstTicks ??= ticks;
        _idleChecks = fields[0] == "S" && ticks == _lastTicks ? _idleChecks + 1 : 0;
        _lastTicks = ticks;
        return _idleChecks >= SleepingChecksMax ? "is blocked in a call that simlab does not simulate"
            : ticks - _firstTicks >= cpuLimit.TotalSeconds * TicksPerSecond
                ? $"used {cpuLimit} of CPU time without waiting. If that is expected, raise 'cpu-limit'"
            : null;
    }

    private static string[] StatusOf(int pid)
    {
        try
        {
            return File.ReadAllText($"/proc/{pid}/stat").Split(") ")[^1].Split(' ');
        }
        catch (IOException)
        {
            return [];
        }
    }
}
